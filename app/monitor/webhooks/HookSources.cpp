// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/webhooks/HookSources.h"

#include "core/signing/Kind.h"

namespace dsmsg::monitor {

QStringList HookSources::names()
{
    QStringList names;
    for (const signing::Kind& kind : signing::kinds())
        names.append(QString::fromUtf8(kind.name.data(), qsizetype(kind.name.size())));
    names.sort();
    return names;
}

QVariantMap HookSources::traits(const QString& name)
{
    const signing::Kind* kind = signing::kindNamed(name.toStdString());
    if (kind == nullptr)
        return {};
    return {{QStringLiteral("namesHeader"), kind->signature.empty()},
            {QStringLiteral("signsUrl"), kind->signsUrl()},
            {QStringLiteral("checksAddress"), kind->getCheck() != nullptr},
            {QStringLiteral("signsWithSeveral"), !kind->separators.empty()},
            {QStringLiteral("hasPublicKey"), kind->hasPublicKey()}};
}

} // namespace dsmsg::monitor
