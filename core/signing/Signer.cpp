// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/signing/Signer.h"

#include "core/signing/Addresses.h"
#include "core/signing/Crypto.h"
#include "core/signing/Patterns.h"

namespace dsmsg::signing {

namespace {

Parts partsOf(const Outgoing& request)
{
    return {request.headers, request.contentType, request.body};
}

bool removeHeader(Outgoing& request, std::string_view name)
{
    return std::erase_if(request.headers, [name](const auto& header) { return header.first == name; }) != 0;
}

/// Writes `text` to each place. In the body it only replaces an existing value, and is not escaped.
void put(Outgoing& request, std::string_view places, const std::string& text)
{
    for (const std::string_view place : markedIn(places, "|")) {
        if (const std::string name = headerOf(place); !name.empty()) {
            removeHeader(request, name);
            if (const std::string alias = aliasOf(name); removeHeader(request, alias))
                request.headers.emplace_back(alias, text);
            request.headers.emplace_back(name, text);
        } else if (const std::string_view old = partsOf(request).at(place).raw; !old.empty()) {
            request.body.replace(std::size_t(old.data() - request.body.data()), old.size(), text);
        }
    }
}

/// Sets the id header, unless the source has set it: handlers detect duplicates by the source's id. If the id
/// is signed, the header and its alias get the same value.
void putId(const Kind& kind, Outgoing& request)
{
    if (headerOf(kind.id).empty())
        return;
    if (const std::string own = partsOf(request).firstAt(kind.id); own.empty())
        put(request, kind.id, request.id);
    else if (kind.signs.contains(kind.id))
        put(request, kind.id, own);
}

/// Completes the query of the request's url, and returns it without user and password.
std::string restoreUrl(const Kind& kind, Outgoing& request)
{
    const Parts parts = partsOf(request);
    Address address(request.url);
    std::string query(address.query);
    const auto add = [&query](const std::string& more) {
        query.append(query.empty() || more.empty() ? "" : "&").append(more);
    };
    if (const std::string kept = asQuery(parts.header(keptQueryHeader)); kept != query)
        add(kept);
    if (!kind.bodyHash.empty() && !parts.hasForm() && markedIn(query, "&", kind.bodyHash).empty())
        add(std::string(kind.bodyHash) + '=' + sha256Hex(request.body));
    removeHeader(request, keptQueryHeader);

    address.query = query;
    address.path = address.path.empty() ? "/" : address.path;
    std::string url = address.text();
    request.url = std::string(url).insert(address.scheme.size(), address.user);
    return url;
}

/// Replaces the second signatures that the request has.
void renewSeconds(const Kind& kind, const std::string& key, std::string_view url, Outgoing& request)
{
    for (const Second& second : kind.seconds) {
        const Parts parts = partsOf(request);
        if (parts.firstAt(second.place) != second.value || !removeHeader(request, second.header))
            continue;
        const std::string text = signedText({.name = kind.name, .signs = second.signs}, parts, {}, url);
        const std::string proof = second.hash.empty() ? sha256Hex(key + text)
                                                      : encoded(hmacOf(second.hash, key, text), Digits::Hex);
        request.headers.emplace_back(second.header, std::string(second.mark) + proof);
    }
}

void putSignatures(const Kind& kind, std::span<const std::string> secrets, UnixTime now, Outgoing& request)
{
    const std::string time =
        std::to_string(now.time_since_epoch() / (Duration(std::chrono::seconds(1)) / kind.ticksPerSecond));
    const std::string url = kind.signsUrl() ? restoreUrl(kind, request) : std::string();
    putId(kind, request);
    put(request, kind.time, time);
    const Parts parts = partsOf(request);
    const std::string text = signedText(kind, parts, time, unescaped(url, kind.unescapes));

    std::string list = kind.timeMark.empty() ? "" : std::string(kind.timeMark) + time;
    const std::size_t afterTime = list.size();
    for (const std::string& secret : kind.separators.empty() ? secrets.first(1) : secrets) {
        const std::string key = keyOf(kind, secret);
        if (key.empty())
            continue; // a previous secret, from before the kind was changed
        const std::string proof = kind.proof == Proof::Plain ? key : hmacOf(hashFor(kind, parts), key, text);
        // A receiver that reads "name=value" into a map sees only the last signature: the current one.
        list.insert(afterTime == 0 ? list.size() : afterTime,
                    std::string(list.empty() ? "" : kind.separators).append(kind.mark) +
                        encoded(proof, kind.digits));
    }
    put(request, kind.signature, list);
    renewSeconds(kind, keyOf(kind, secrets.front()), url, request);
}

/// Whether the kind would send `secret` as it is, although its mark says that it is a signing key.
bool wouldRevealKey(const Kind& kind, std::string_view secret)
{
    return kind.proof == Proof::Plain && secret.starts_with(kindNamed("standard")->keyMark);
}

/// Signs as the twin too, for the same id. A secret that is sent as it is counts only with the twin's mark.
void putTwin(const Kind& kind, std::span<const std::string> secrets, UnixTime now, Outgoing& request)
{
    const Kind* const twin = kindNamed(kind.twin);
    if (twin == nullptr || !flawOfSecret(*twin, secrets.front()).empty() ||
        (kind.proof == Proof::Plain && !secrets.front().starts_with(twin->keyMark)))
        return;
    put(request, twin->id, partsOf(request).firstAt(kind.id));
    putSignatures(*twin, secrets, now, request);
}

} // namespace

Result<void> sign(std::string_view kind, std::span<const std::string> secrets, UnixTime now,
                  Outgoing& request)
{
    if (std::string flaw = flawOfSigner(kind, secrets.empty() ? "" : secrets.front()); !flaw.empty())
        return Error{Error::Kind::Invalid, std::move(flaw)};
    const Kind& row = *kindNamed(kind);
    if (!secrets.empty() && wouldRevealKey(row, secrets.front())) {
        putId(row, request);
        putTwin(row, secrets, now, request);
        return {};
    }
    if (!row.hasPublicKey()) {
        putSignatures(row, secrets, now, request);
        putTwin(row, secrets, now, request);
    }
    if (partsOf(request).firstAt(row.signature).empty())
        return Error{
            Error::Kind::Invalid,
            "only an event that came with a signature of " + std::string(kind) +
                " can go out in that form, and no test event; pass its headers on, or sign as standard"};
    return {};
}

std::string flawOfSigner(std::string_view kind, std::string_view secret)
{
    const Kind* const row = kindNamed(kind);
    if (row == nullptr)
        return "sign must be one of " + kindsInWords();
    if (row->signature.empty())
        return "a signature of " + std::string(kind) +
               " has no fixed header, and does not expire; sign as standard, and pass the source's header on";
    if (wouldRevealKey(*row, secret) && row->twin.empty())
        return "with the signature " + std::string(kind) +
               ", the secret itself is sent, so it must not be a signing key (whsec_); give the secret token "
               "that the handler checks (--secret-file)";
    if (wouldRevealKey(*row, secret))
        return flawOfSecret(*kindNamed(row->twin), secret);
    return row->hasPublicKey() ? std::string() : flawOfSecret(*row, secret);
}

} // namespace dsmsg::signing
