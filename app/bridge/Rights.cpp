// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/Rights.h"

#include <QStringList>
#include <QVariant>

namespace dsmsg::bridge {

Rights::Rights()
{
    token_.grants = {{messaging::Act::Administer}};
}

Rights::Rights(const QJsonObject& token)
{
    token_.name = token[u"name"].toString().toStdString();
    for (const QString& right : token[u"allow"].toVariant().toStringList())
        if (const auto grant = messaging::readGrant(right.toStdString())) // a later version may have others
            token_.grants.push_back(*grant);
}

bool Rights::maySendAs(const QString& sender) const
{
    const std::string name = sender.toStdString();
    return name.empty() || name == messaging::unnamedSender || name == token_.name ||
           token_.may(messaging::Act::SendAs, name);
}

std::string Rights::whyNotReadAll(const std::optional<messaging::TopicFilter>& filter) const
{
    return token_.whyNotReadAll(filter.value_or(messaging::TopicFilter::all()));
}

} // namespace dsmsg::bridge
