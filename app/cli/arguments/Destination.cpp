// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/arguments/Destination.h"

#include <algorithm>

#include <QFileInfo>

#include "app/cli/arguments/Profiles.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "core/client/Endpoints.h"

namespace dsmsg::cli {

namespace destinationParts {

bool isSecure(const QUrl& url)
{
    return url.scheme() == "https"_L1;
}

enum class Source
{
    Nowhere,
    Option,
    Environment,
    Profile
};
struct Choice
{
    Source source = Source::Nowhere;
    QString text{};
};

/// Takes a setting from the option, the environment or the profile. `profileNamed`: --profile was given.
Choice choose(const std::optional<QString>& typed, const char* variable, const QString& inProfile,
              bool profileNamed)
{
    if (typed)
        return {Source::Option, *typed};
    const QString environment = qEnvironmentVariable(variable);
    if (!inProfile.isEmpty() && (profileNamed || environment.isEmpty()))
        return {Source::Profile, inProfile};
    return environment.isEmpty() ? Choice() : Choice{Source::Environment, environment};
}

/// Whether all of `nodes` are among `known`, by whichever scheme.
bool areAmong(const QList<QUrl>& nodes, const QList<QUrl>& known)
{
    return std::ranges::all_of(nodes, [&known](const QUrl& node) {
        return std::ranges::any_of(known, [&node](const QUrl& other) {
            return other.host() == node.host() && other.port(80) == node.port(80);
        });
    });
}

/// Whether DSMSG_NODES names these nodes and uses https. Such a node may be typed without its scheme.
bool areSecureElsewhere(const QList<QUrl>& nodes)
{
    const auto known = client::parseEndpoints(qEnvironmentVariable("DSMSG_NODES"));
    return known && areAmong(nodes, *known) && std::ranges::any_of(*known, isSecure);
}

Result<QByteArray> tokenIn(const QString& path)
{
    const QFileInfo file(path);
    if (client::withoutTokens(path) != path && !file.exists())
        return Error{Error::Kind::Invalid, "write the token into a file, and give the name of the file"};
    if (file.isFile() && (file.permissions() & (QFile::ReadGroup | QFile::ReadOther)) != 0)
        complain(filled("others can read the token in %1: chmod 600 '%1'", path));
    return client::readTokenFile(path);
}

} // namespace destinationParts

Result<Destination> findDestination(const Named& named)
{
    using namespace destinationParts;
    if (named.profile && named.profile->isEmpty())
        return Error{Error::Kind::Invalid, "--profile is empty; name a profile, or leave the option out"};
    const auto read = readProfile(named.profile.value_or(qEnvironmentVariable("DSMSG_PROFILE")));
    if (!read)
        return read.error();
    Profile profile = *read;
    Destination found;
    const bool chosen = named.profile.has_value();
    const Choice nodes = choose(named.nodes, "DSMSG_NODES", profile.nodes, chosen);
    const auto endpoints = client::parseEndpoints(
        nodes.source == Source::Nowhere ? QString::fromLatin1(defaultNodes) : nodes.text);
    if (!endpoints)
        return endpoints.error();
    found.nodes = *endpoints;
    found.access.alwaysEncrypted = areSecureElsewhere(found.nodes);
    if (!profile.nodes.isEmpty()) {
        const auto own = client::parseEndpoints(profile.nodes);
        if (!own)
            return own.error();
        if (!chosen && !areAmong(found.nodes, *own))
            profile = Profile();
        else
            found.access.alwaysEncrypted |= std::ranges::any_of(*own, isSecure);
    }

    if (const Choice ca = choose(named.ca, "DSMSG_CA", profile.ca, chosen); !ca.text.isEmpty()) {
        auto authorities = client::readAuthorities(ca.text);
        if (!authorities)
            return authorities.error();
        found.access.authorities = std::move(*authorities);
    }
    const Choice token = choose(named.tokenFile, "DSMSG_TOKEN", profile.tokenFile, chosen);
    if (token.source != Source::Nowhere) {
        const bool isItself = token.source == Source::Environment;
        auto secret = isItself ? client::readToken(token.text.toUtf8()) : tokenIn(token.text);
        if (!secret)
            return Error{Error::Kind::Invalid, (isItself ? "DSMSG_TOKEN: " : "") + secret.error().text};
        found.access.token = std::move(*secret);
        if (!isItself)
            found.access.tokenFile = token.text;
    }
    found.nodes = found.access.resolve(found.nodes);
    return found;
}

} // namespace dsmsg::cli
