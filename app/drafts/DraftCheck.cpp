// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/drafts/DraftCheck.h"

#include <QCoreApplication>

#include "app/drafts/DraftMaker.h"
#include "app/drafts/TypedPayload.h"
#include "core/base/UnixSeconds.h"
#include "core/client/HeadersJson.h"

namespace dsmsg::drafts {

namespace {

constexpr double ttlSecondsMin = 1e-6; ///< times are sent in microseconds
constexpr double ttlSecondsMax = 5e11;
constexpr double delaySecondsMax = 2e12;
constexpr std::uint32_t payloadDepthMax = 256;

/// Each function returns the flaw in words, or nothing.
class DraftRules
{
    Q_DECLARE_TR_FUNCTIONS(DraftCheck)

public:
    static QString ofNames(const client::Draft& draft)
    {
        for (const auto& [field, name] :
             {std::pair("msg_id", &draft.msgId), std::pair("id_space", &draft.idSpace),
              std::pair("sender", &draft.sender), std::pair("recipient", &draft.recipient),
              std::pair("key", &draft.key), std::pair("group", &draft.group)}) {
            if (!name->isValidUtf16())
                return tr("%1 holds half of a surrogate pair").arg(QLatin1String(field));
            if (name->toUtf8().size() > DraftMaker::nameBytesMax)
                return tr("%1 is longer than %2 bytes")
                    .arg(QLatin1String(field))
                    .arg(DraftMaker::nameBytesMax);
        }
        for (const auto& [name, text] : draft.headers)
            if (!name.isValidUtf16() || !text.isValidUtf16())
                return tr("%1 holds half of a surrogate pair").arg(QLatin1String("headers"));
        if (draft.recipient == QLatin1String(".") || draft.recipient == QLatin1String(".."))
            return tr("a recipient cannot be named '%1'; choose another name").arg(draft.recipient);
        return {};
    }

    static QString ofUnits(const client::Draft& draft)
    {
        for (const auto& time : {draft.ts, draft.at})
            if (const std::string why = whyNotSeconds(time.value_or(0)); !why.empty())
                return QStringLiteral("the time %1 is %2")
                    .arg(QString::number(*time, 'f', 0), QString::fromStdString(why));
        return {};
    }

    static QString ofLifetime(const client::Draft& draft, double now)
    {
        if (draft.ttl && (*draft.ttl < ttlSecondsMin || *draft.ttl > ttlSecondsMax))
            return tr("ttl must be a positive number of seconds, at most 5e11");
        if (draft.delay && (*draft.delay < 0 || *draft.delay > delaySecondsMax))
            return tr("delay must be a number of seconds from 0 to 2e12");
        if (draft.delay && draft.at)
            return tr("give delay or at, not both");
        if (draft.ttl && (draft.delay >= draft.ttl || draft.at >= now + *draft.ttl))
            return tr("ttl ends before the message is due; ttl counts from the arrival, so make it longer");
        return {};
    }

    static QString ofPayload(const QByteArray& payload)
    {
        constexpr qsizetype usualBytesMax = 32 << 20; // the default of --max-payload-bytes
        if (payload.size() > usualBytesMax && storedBytes(payload) > usualBytesMax)
            return tr("the payload is larger than 32 MiB");
        JsonValue value;
        if (payload.size() > 2 * qsizetype(payloadDepthMax) &&
            !JsonScanner(client::viewOf(payload), payloadDepthMax).value(value))
            return tr("the payload is nested deeper than %1 levels").arg(payloadDepthMax);
        return {};
    }
};

} // namespace

Result<void> checkDraft(const client::Draft& draft, UnixTime now)
{
    for (const QString& flaw :
         {DraftRules::ofNames(draft), DraftRules::ofUnits(draft),
          DraftRules::ofLifetime(draft, toSeconds(now)), DraftRules::ofPayload(draft.payload)})
        if (!flaw.isEmpty())
            return Error{Error::Kind::Invalid, flaw.toStdString()};
    return client::checkHeaders(draft.headers);
}

} // namespace dsmsg::drafts
