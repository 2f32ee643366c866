// SPDX-License-Identifier: GPL-3.0-or-later
//
// The kinds of sources of webhooks, so that a form asks only for the settings that a kind has.
#pragma once

#include <QObject>
#include <QVariantMap>
#include <QtQml/qqmlregistration.h>

namespace dsmsg::monitor {

class HookSources : public QObject
{
    Q_OBJECT
    QML_ELEMENT
    QML_SINGLETON
    Q_PROPERTY(QStringList names READ names CONSTANT)

public:
    using QObject::QObject;

    static QStringList names();
    /// {namesHeader, signsUrl, checksAddress, signsWithSeveral, hasPublicKey}, each true or false; empty: no
    /// such kind.
    Q_INVOKABLE static QVariantMap traits(const QString& name);
};

} // namespace dsmsg::monitor
