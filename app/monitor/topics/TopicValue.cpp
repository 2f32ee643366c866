// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/topics/TopicValue.h"

#include <algorithm>

#include "app/monitor/cluster/ApiCall.h"
#include "app/monitor/messages/PayloadText.h"
#include "app/monitor/topics/ValueText.h"
#include "core/client/BodyJson.h"
#include "core/client/JsonText.h"

namespace dsmsg::monitor {

namespace {

constexpr qsizetype topicPreviewBytes = 200;

TopicValue topicValueOf(const client::JsonObject& message, TopicPage::Keep keep)
{
    const client::Body body = client::bodyOf(client::bytesOf(message["payload"].raw));
    // Any sender can write these headers, but a node honours them only for messages of MQTT.
    const bool isMqtt = message["id_space"].raw == R"("mqtt")";
    const client::JsonObject headers(isMqtt ? message["headers"].raw : std::string_view("{}"));
    TopicValue value;
    value.topic = client::textOf(message["recipient"]);
    value.seq = client::counter(message["seq"]);
    value.at = client::numberOf(message["receive_ts"]).value_or(0);
    value.size = body.bytes.size();
    value.retained = !headers["mqtt-retain"].missing();
    if (isPlainText(body.bytes)) {
        const PayloadView beginning = rawText(body.bytes, topicPreviewBytes);
        value.preview = beginning.text.simplified() + (beginning.whole ? QString() : QStringLiteral("…"));
    } else {
        value.binaryType = QString::fromLatin1(body.contentType);
    }
    if (keep == TopicPage::Keep::Whole) {
        value.qos = isMqtt ? client::textOf(headers["mqtt-qos"]).toInt() : -1;
        value.publisher = client::textOf(isMqtt ? headers["mqtt-client"] : message["sender"]);
        value.body = body.bytes;
        value.numbers = numbersInValue(body.bytes);
    }
    return value;
}

qsizetype endOfDigits(QStringView text, qsizetype at)
{
    while (at < text.size() && text[at] >= u'0' && text[at] <= u'9')
        ++at;
    return at;
}

} // namespace

TopicPage readTopicPage(const client::HttpReply& reply, TopicPage::Keep keep)
{
    TopicPage page;
    page.status = reply.status;
    page.bytes = reply.body.size();
    JsonScanner scanner = client::scannerOf(client::viewOf(reply.body));
    client::JsonObject rest;
    client::JsonObject message;
    const auto takeMessage = [&] {
        if (!message.scan(scanner))
            return false;
        page.values.push_back(topicValueOf(message, keep));
        return true;
    };
    const auto takeMember = [&](std::string_view name) {
        return name == "messages" ? client::eachElement(scanner, takeMessage) : rest.add(name, scanner);
    };
    if (reply.status != 200 || !client::eachMember(scanner, takeMember)) {
        page.error = ApiCall::errorOf(reply);
        return page;
    }
    std::ranges::sort(page.values, std::greater(), &TopicValue::seq);
    page.next = std::max(client::counter(rest["next_after"]), client::counter(rest["next_before"]));
    page.nextRetained = client::textOf(rest["next"]);
    page.clusterId = client::textOf(rest["cluster_id"]);
    return page;
}

bool NaturalOrder::operator()(QStringView a, QStringView b) const
{
    // Finds the first difference. If it is within numbers, the one with fewer digits comes first.
    for (qsizetype at = 0; at < a.size() && at < b.size(); ++at) {
        if (a[at] == b[at])
            continue;
        const qsizetype endA = endOfDigits(a, at);
        const qsizetype endB = endOfDigits(b, at);
        const bool inNumber = (endA > at && endB > at) || (at > 0 && endOfDigits(a, at - 1) >= at);
        return inNumber && endA != endB ? endA < endB : a[at] < b[at];
    }
    return a.size() < b.size();
}

} // namespace dsmsg::monitor
