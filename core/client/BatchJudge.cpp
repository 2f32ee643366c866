// SPDX-License-Identifier: MIT
#include "core/client/BatchJudge.h"

#include <algorithm>

#include "core/client/JsonText.h"

namespace dsmsg::client {

namespace {

/// Converts `result` into the reply to a single POST /send.
HttpReply aloneReply(const HttpReply& reply, const JsonObject& result)
{
    HttpReply alone = reply;
    if (const QString status = textOf(result["status"]); !status.isEmpty())
        alone.status = status == QLatin1String("ok")                               ? 200
                       : textOf(result["reason_code"]) == QLatin1String("no_room") ? 507
                       : status == QLatin1String("bad_request")
                           ? int(std::clamp(numberOf(result["code"]).value_or(400), 400.0, 499.0))
                           : 503;
    alone.body = bytesOf(result.raw());
    return alone;
}

/// Splits the reply to a batch into one reply for each message. Empty: the body has no list of results.
std::vector<HttpReply> aloneReplies(const HttpReply& reply)
{
    std::vector<HttpReply> all;
    HttpReply bare = reply;
    bare.body.clear();
    JsonScanner scanner = scannerOf(viewOf(reply.body));
    JsonObject result;
    JsonObject others;
    const auto next = [&] {
        if (!result.scan(scanner))
            return false;
        all.push_back(aloneReply(bare, result));
        return true;
    };
    const bool valid = eachMember(scanner, [&](std::string_view name) {
        return name == "results" ? eachElement(scanner, next) : others.add(name, scanner);
    });
    return valid ? all : std::vector<HttpReply>();
}

} // namespace

Call::Request batchRequest(const QByteArrayList& messages, const QString& query)
{
    return {HttpRequest::Method::Post, QStringLiteral("/send/batch"), query,
            "{\"messages\":[" + messages.join(',') + "]}"};
}

BatchJudge::BatchJudge(std::vector<Call::Judge> judges, Until until)
    : judges_(std::move(judges))
    , until_(until)
    , settled_(judges_.size())
    , lackedRoom_(judges_.size())
{
}

Call::Verdict BatchJudge::judge(const HttpReply& reply)
{
    const std::vector<HttpReply> alone = aloneReplies(reply);
    const bool each = alone.size() == judges_.size();
    // A 401 does not count: without a valid token, half of the batch would be refused too.
    refusedWhole_ = !each && reply.status != 401 && isRefusal(reply);
    if (refusedWhole_)
        return Call::Verdict::Finish;
    HttpReply whole = reply;
    if (reply.status == 200)
        whole.body.clear(); // else it would count as the answer to each message
    for (std::size_t i = 0; i < judges_.size(); ++i) {
        if (settled_[i] && !lackedRoom_[i])
            continue;
        const HttpReply& own = each ? alone[i] : whole;
        settled_[i] = judges_[i](own) == Call::Verdict::Finish;
        lackedRoom_[i] = lacksRoom(own);
    }
    const auto enough = until_ == Until::All ? std::ssize(judges_) : 1;
    return std::ranges::count(settled_, true) >= enough ? Call::Verdict::Finish : Call::Verdict::Retry;
}

} // namespace dsmsg::client
