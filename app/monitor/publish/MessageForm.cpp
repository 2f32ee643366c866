// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/publish/MessageForm.h"

#include <algorithm>

#include "app/drafts/JsonCheck.h"
#include "app/monitor/cluster/Requests.h"
#include "app/monitor/publish/CurlSend.h"
#include "app/monitor/publish/FormFields.h"

namespace dsmsg::monitor {

namespace {

constexpr int checkAfterMs = 120;
constexpr qsizetype previewMax = 2000; ///< characters
constexpr qsizetype curlPayloadMax = 2 << 20; ///< bytes; the line is made anew after each edit

} // namespace

MessageForm::MessageForm(QObject* parent)
    : QObject(parent)
    , random_(systemSeed())
{
    checkSoon_.setSingleShot(true);
    checkSoon_.setInterval(checkAfterMs);
    connect(&checkSoon_, &QTimer::timeout, this, &MessageForm::checkNow);
    connect(this, &MessageForm::edited, &checkSoon_, qOverload<>(&QTimer::start));
    checkNow();
}

const QList<std::pair<QString, QString MessageForm::*>>& MessageForm::keptTexts()
{
    static const QList<std::pair<QString, QString MessageForm::*>> texts{
        {QStringLiteral("sender"), &MessageForm::sender_},
        {QStringLiteral("recipient"), &MessageForm::recipient_},
        {QStringLiteral("text"), &MessageForm::text_},
        {QStringLiteral("msg_id"), &MessageForm::msgId_},
        {QStringLiteral("ttl"), &MessageForm::ttl_},
        {QStringLiteral("key"), &MessageForm::key_},
        {QStringLiteral("group"), &MessageForm::group_},
        {QStringLiteral("priority"), &MessageForm::priority_},
        {QStringLiteral("delay"), &MessageForm::delay_},
        {QStringLiteral("at"), &MessageForm::at_},
        {QStringLiteral("headers"), &MessageForm::headers_},
        {QStringLiteral("id_space"), &MessageForm::idSpace_},
        {QStringLiteral("content_type"), &MessageForm::contentType_}};
    return texts;
}

std::variant<drafts::DraftMaker, drafts::MessageProblem> MessageForm::read() const
{
    const auto headers = readHeadersText(headers_);
    if (!headers)
        return drafts::MessageProblem{drafts::MessageProblem::Part::Names,
                                      QString::fromStdString(headers.error().text)};
    drafts::PayloadTemplate::Own own;
    for (auto it = variables_.cbegin(); it != variables_.cend(); ++it)
        own.insert(it.key(), it.value().toString());
    return drafts::DraftMaker::of({.sender = sender_,
                                   .recipient = recipient_,
                                   .msgId = msgId_,
                                   .payload = text_,
                                   .json = json_,
                                   .ts = ts_,
                                   .ttl = ttl_,
                                   .ack = client::Ack(ack_),
                                   .variables = own,
                                   .key = key_,
                                   .headers = *headers,
                                   .group = group_,
                                   .idSpace = idSpace_,
                                   .priority = priority_,
                                   .delay = delay_,
                                   .at = at_,
                                   .contentType = contentType_,
                                   .literal = literal_});
}

std::variant<client::Draft, drafts::MessageProblem> MessageForm::make(Random& random)
{
    const auto written = read();
    if (const auto* problem = std::get_if<drafts::MessageProblem>(&written))
        return *problem;
    const auto& maker = std::get<drafts::DraftMaker>(written);
    hasVariables_ = maker.hasVariables();
    auto made = maker.makeChecked({next_, SystemClock().wall(), random});
    if (const auto* draft = std::get_if<client::Draft>(&made); draft != nullptr && draft->recipient.isEmpty())
        return drafts::MessageProblem{
            drafts::MessageProblem::Part::Names,
            tr("Enter a recipient: a queue, an inbox or a topic. \"all\" is every inbox.")};
    return made;
}

drafts::DraftMaker MessageForm::maker() const
{
    const auto written = read();
    const auto* maker = std::get_if<drafts::DraftMaker>(&written);
    return maker ? *maker : drafts::DraftMaker();
}

Result<client::Draft> MessageForm::take()
{
    auto made = make(random_);
    if (const auto* problem = std::get_if<drafts::MessageProblem>(&made)) {
        checkNow();
        return Error{Error::Kind::Invalid, problem->text.toStdString()};
    }
    ++next_;
    checkSoon_.start();
    return std::get<client::Draft>(std::move(made));
}

void MessageForm::checkNow()
{
    checkSoon_.stop();
    Random random = random_; // the preview is what take() gives next
    auto made = make(random);
    const auto* problem = std::get_if<drafts::MessageProblem>(&made);
    problem_ = problem ? problem->text : QString();
    problemIn_ = problem ? Part(problem->part) : Nothing;
    problemPosition_ = problem ? problem->position : -1;
    preview_.clear();
    curl_.clear();
    previewBytes_ = 0;
    if (const auto* draft = std::get_if<client::Draft>(&made)) {
        previewBytes_ = int(draft->payload.size());
        const QString text = QString::fromUtf8(draft->payload.left(4 * previewMax + 4));
        preview_ = text.size() > previewMax ? text.left(previewMax) + QChar(0x2026) : text;
        if (!node_.isEmpty() && draft->payload.size() <= curlPayloadMax)
            curl_ = curlSend(node_, *draft, access_);
    }
    Q_EMIT checked();
}

void MessageForm::setNode(const QUrl& node, const client::Access& access)
{
    if (node_ == node && isSameAccess(access_, access))
        return;
    access_ = access;
    node_ = node;
    checkSoon_.start();
    Q_EMIT nodeChanged();
}

void MessageForm::show(const client::Draft& draft)
{
    fromMap(formFieldsOf(draft));
}

QVariantMap MessageForm::toMap() const
{
    QVariantMap map{{QStringLiteral("json"), json_},
                    {QStringLiteral("literal"), literal_},
                    {QStringLiteral("ack"), int(ack_)},
                    {QStringLiteral("variables"), variables_}};
    for (const auto& [name, member] : keptTexts())
        map.insert(name, this->*member);
    return map;
}

void MessageForm::fromMap(const QVariantMap& map)
{
    for (const auto& [name, member] : keptTexts())
        this->*member = map.value(name).toString();
    ts_ = map.value(QStringLiteral("ts")).toString();
    json_ = map.value(QStringLiteral("json")).toBool();
    literal_ = map.value(QStringLiteral("literal")).toBool();
    ack_ = Ack(std::clamp(map.value(QStringLiteral("ack")).toInt(), int(Configured), int(All)));
    variables_ = map.value(QStringLiteral("variables")).toMap();
    next_ = 1;
    Q_EMIT edited();
    checkNow();
}

void MessageForm::clear()
{
    fromMap({});
    receipt_.clear();
}

QString MessageForm::setVariable(const QString& name, const QString& value)
{
    if (!drafts::PayloadTemplate::isOwnName(name))
        return tr("A name consists of letters, digits, _ and -. It must begin with a letter, and must not "
                  "be a built-in name.");
    QVariantMap variables = variables_;
    variables.insert(name, value);
    setVariables(variables);
    return {};
}

void MessageForm::removeVariable(const QString& name)
{
    QVariantMap variables = variables_;
    variables.remove(name);
    setVariables(variables);
}

QString MessageForm::prettyText() const
{
    // Only what the editor can write back without changing a number: QJsonDocument would turn 1.0 into 1.
    return drafts::indentedJson(text_);
}

QVariantList MessageForm::builtinVariables() const
{
    QVariantList list;
    for (const auto& builtin : drafts::PayloadTemplate::builtins())
        list.append(QVariantMap{{QStringLiteral("example"), builtin.example},
                                {QStringLiteral("text"), builtin.text}});
    return list;
}

} // namespace dsmsg::monitor
