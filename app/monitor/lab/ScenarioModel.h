// SPDX-License-Identifier: GPL-3.0-or-later
//
// The scenarios to choose from: the bundled ones, then a person's own, each a file below $XDG_DATA_HOME.
#pragma once

#include <QtQml/qqmlregistration.h>

#include "app/monitor/lab/Scenario.h"
#include "app/monitor/rows/Rows.h"

namespace dsmsg::monitor {

class ScenarioModel : public dsmsg::monitor::RowModel
{
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("FaultLab.scenarios")
    Q_PROPERTY(QString lastSaved READ lastSaved NOTIFY countChanged) ///< its id

public:
    static constexpr int ownMax = 100;

    explicit ScenarioModel(QString folder = ownFolder(), QObject* parent = nullptr);
    static QString ownFolder();

    /// Reads the own ones; again after each change.
    Q_INVOKABLE void reload();
    /// What is wrong with it, or "" when it was saved. `id` empty: a new one.
    Q_INVOKABLE QString save(const QString& id, const QString& json);
    Q_INVOKABLE void remove(const QString& id);        ///< a user-defined scenario
    Q_INVOKABLE QString json(const QString& id) const; ///< as a starting point for a user-defined one
    Q_INVOKABLE int rowOf(const QString& id) const;    ///< -1: none

    const Scenario* find(const QString& id) const;
    QString lastSaved() const { return lastSaved_; }

private:
    QString fileOf(const QString& id) const;

    const QString folder_;
    Rows<Scenario> scenarios_;
    QString lastSaved_;
};

} // namespace dsmsg::monitor
