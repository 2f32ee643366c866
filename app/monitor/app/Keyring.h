// SPDX-License-Identifier: GPL-3.0-or-later
//
// Tokens in the desktop's keyring, cached in memory for this run. Where there is no keyring, as without a
// D-Bus session, a token lasts as long as the program, and `problem` says so.
#pragma once

#include <functional>

#include <QByteArray>
#include <QHash>
#include <QObject>
#include <QtQml/qqmlregistration.h>

namespace QKeychain {
class Job;
}

namespace dsmsg::monitor {

class Keyring : public QObject
{
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("Session.keyring")
    Q_PROPERTY(QString problem READ problem NOTIFY problemChanged) ///< in words; "" none so far

public:
    using QObject::QObject;

    /// `receiver` gets the token of that entry, empty when there is none. At once when it was used in this
    /// run, else later, in this thread; never when `owner` is destroyed before.
    void read(const QString& entry, QObject* owner, const std::function<void(const QByteArray&)>& receiver);
    void write(const QString& entry, const QByteArray& token);
    void remove(const QString& entry);
    QString problem() const { return problem_; }

Q_SIGNALS:
    void problemChanged();

private:
    void start(QKeychain::Job& job, const QString& entry);
    void note(const QKeychain::Job& job);

    QHash<QString, QByteArray> held_; ///< by entry
    QString problem_;
};

} // namespace dsmsg::monitor
