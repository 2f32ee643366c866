// SPDX-License-Identifier: GPL-3.0-or-later
//
// The cluster that a file is applied to or exported from: its settings, its things, and blocking requests.
#pragma once

#include <array>
#include <memory>
#include <optional>

#include "app/cli/apply/Things.h"
#include "app/cli/process/ExitCode.h"
#include "core/client/Client.h"
#include "core/messaging/Token.h"

namespace dsmsg::cli::applyParts {

struct Request
{
    QString route;  ///< such as "PUT /queue/{name}"
    QString name{}; ///< for that place in the path
    QString query{};
    Settings body{};
};

class Target
{
public:
    /// Asks the cluster for its settings, and for the rights of the token.
    explicit Target(client::Client::Options options);

    /// The members of the answer. A failure is printed, and no further request is sent. With `refusal`, a
    /// refusal is written there instead.
    Settings ask(const Request& request, QString* refusal = nullptr);
    Settings get(const char* path);
    /// Has a node judge the request, without a change.
    Settings check(const Request& request, QString& refusal);
    /// Goes on with another token.
    void useToken(const QString& secret);

    enum class Extent
    {
        Wanted,
        All
    };
    /// The things that the token may change: all, or at least those that `wanted` depends on.
    Things inventory(const Things& wanted, Extent extent);

    /// Whether the audit has a removal of the thing. Only an administrator may ask.
    bool wasRemoved(const Thing& thing);

    /// The types of the kind's settings, without quotes.
    const Settings& typesOf(const Kind& kind) const { return types_.at(kind.index()); }
    /// The defaults of all settings that the cluster shows, except the thing's names and whether it is
    /// paused.
    Settings defaultsOf(const Thing& thing) const;

    const messaging::Token& token() const { return token_; }
    bool isOpen() const { return isOpen_; }
    /// How many more queues and endpoints the token may make; negative: it has no limit.
    qint64 spareQueues() const { return spareQueues_; }
    bool ok() const { return exitCode_ == ExitCode::Ok; }
    ExitCode exitCode() const { return exitCode_; }

private:
    /// The entries of all pages.
    QStringList list(const char* path, const QString& name, const char* members);
    void addThings(Things& all, const Kind& kind, const QString& queue);

    client::Client::Options options_;
    std::unique_ptr<client::Client> client_;
    ExitCode exitCode_ = ExitCode::Ok;
    std::array<Settings, kindCount> types_;
    std::array<Settings, kindCount> defaults_;
    messaging::Token token_;
    std::optional<QStringList> removals_; ///< as in "DELETE /tokens/a?"; none: the audit is not read yet
    bool isOpen_ = false;
    qint64 spareQueues_ = -1;
};

} // namespace dsmsg::cli::applyParts
