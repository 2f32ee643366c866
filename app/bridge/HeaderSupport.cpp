// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/HeaderSupport.h"

#include <memory>

namespace dsmsg::bridge {

namespace {

constexpr std::chrono::seconds checkLasts{5};
/// How long a rejection of headers is remembered. Each one stalls the bridge while the client retries.
constexpr std::chrono::minutes rejectionLasts{5};

/// An invalid message. A node that reads headers rejects its headers; an earlier version rejects its id.
client::Call::Request headersProbe()
{
    const QByteArray body = R"({"headers":1,"msg_id":")" + QByteArray(257, 'x') + R"("})";
    return {client::HttpRequest::Method::Post, QStringLiteral("/send"), {}, body};
}

/// Recognises how releases 0.1 and 0.2 reject the probe. A node that is down gives false.
bool ignoresHeaders(const Result<QByteArray>& answer)
{
    return !answer && answer.error().text.contains("msg_id is longer than");
}

} // namespace

void HeaderSupport::check(const std::function<void(Result<void>)>& done)
{
    struct Probes
    {
        qsizetype awaited = 0;
        bool isAnyAnswered = false;
    };
    obstacle_.clear();
    const auto probes = std::make_shared<Probes>(Probes{client_.endpoints().size()});
    for (const QUrl& node : client_.endpoints()) {
        const auto receive = [this, node, probes, done](const Result<QByteArray>& answer) {
            if (probes->awaited == 0)
                return;
            probes->isAnyAnswered |= answer || answer.error().kind == Error::Kind::Invalid;
            if (ignoresHeaders(answer))
                obstacle_ = QStringLiteral("%1 runs an earlier version, which keeps no headers. Upgrade it")
                                .arg(node.toString(QUrl::RemoveUserInfo));
            probes->awaited = obstacle_.isEmpty() ? probes->awaited - 1 : 0;
            if (probes->awaited > 0)
                return;
            if (!probes->isAnyAnswered)
                return done(answer.error());
            validity_.setRemainingTime(checkLasts);
            done({});
        };
        client_.requestFrom(node, headersProbe(), receive);
    }
}

bool HeaderSupport::noteRejection(const client::SendResult& result)
{
    if (result.outcome == client::SendOutcome::Refused || result.code != Code::NeedsUpgrade)
        return false;
    isProven_ = false;
    obstacle_ = result.reason;
    validity_.setRemainingTime(rejectionLasts);
    return true;
}

} // namespace dsmsg::bridge
