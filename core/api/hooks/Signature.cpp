// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/hooks/Signature.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <QByteArray>
#include <array>
#include <set>

#include "core/api/hooks/Delivery.h"
#include "core/base/Json.h"

namespace dsmsg::api {

namespace {

using messaging::Hook;
using messaging::HookKind;

/// The largest difference between the signed time and our clock, as in Stripe, Slack and Standard Webhooks.
constexpr std::chrono::seconds signedTimeTolerance{300};

// OpenSSL, because Qt 6.4 hashes several times more slowly, and clients need no token to have a body hashed.
QByteArray hmacOf(const std::string& hash, const std::string& key, const std::string& text)
{
    std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
    unsigned size = 0;
    const void* const bytes = text.data();
    if (HMAC(EVP_get_digestbyname(hash.c_str()), key.data(), int(key.size()),
             static_cast<const unsigned char*>(bytes), text.size(), digest.data(), &size) == nullptr)
        return {};
    return QByteArrayView(digest.data(), size).toByteArray();
}

QByteArray sha256Of(std::string_view text)
{
    std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
    unsigned size = 0;
    EVP_Digest(text.data(), text.size(), digest.data(), &size, EVP_sha256(), nullptr);
    return QByteArrayView(digest.data(), size).toByteArray();
}

/// Compares in constant time.
bool spells(std::string_view shown, const QByteArray& right)
{
    return !right.isEmpty() && std::ssize(shown) == right.size() &&
           CRYPTO_memcmp(shown.data(), right.data(), shown.size()) == 0;
}

bool isDigest(std::string_view shown, const QByteArray& digest, HookKind::Digits digits)
{
    if (digits != HookKind::Digits::Any)
        return spells(shown, digits == HookKind::Digits::Hex ? digest.toHex() : digest.toBase64());
    constexpr std::size_t markMax = 16; // as in "sha256=" or "v1="
    if (const std::size_t mark = shown.find('='); mark < markMax)
        shown.remove_prefix(mark + 1);
    return spells(shown, digest.toHex()) || spells(shown, digest.toHex().toUpper()) ||
           spells(shown, digest.toBase64());
}

/// What follows `mark` in each element of `list` that begins with it.
std::vector<std::string_view> markedIn(std::string_view list, std::string_view separators,
                                       std::string_view mark)
{
    std::vector<std::string_view> found;
    while (!list.empty()) {
        const std::size_t end = std::min(list.find_first_of(separators), list.size());
        if (const std::string_view element = withoutBlanks(list.substr(0, end));
            !element.empty() && element.starts_with(mark))
            found.push_back(element.substr(mark.size()));
        list.remove_prefix(std::min(end + 1, list.size()));
    }
    return found;
}

class SignedRequest
{
public:
    SignedRequest(const Hook& hook, const Request& request)
        : hook_(hook)
        , kind_(*messaging::hookKindNamed(hook.from))
        , request_(request)
        , header_(kind_.header.empty() ? hook.header : kind_.header)
    {
        std::ranges::transform(header_, header_.begin(), toLowerAscii);
        const std::string_view list = deliveryHeader(request, header_);
        signatures_ = markedIn(list, kind_.separators, kind_.mark);
        if (!kind_.time.empty())
            time_ = deliveryHeader(request, kind_.time);
        else if (const auto times = markedIn(list, kind_.separators, "t="); !times.empty())
            time_ = times.front();
    }

    std::string flaw(UnixTime now) const
    {
        if (signatures_.empty())
            return "the request has no signature in the header " + header_ +
                   (kind_.mark.empty() ? "" : ", after " + std::string(kind_.mark)) +
                   "; give the source its secret, and let proxies pass the header on";
        if (!isSigned(now))
            return std::string(
                       "the signature does not match: the source has another secret, or a proxy has changed the ") +
                   (signs("{url}")
                        ? "body or the address. If the address, give the hook the public one as url"
                        : "body");
        if (signs("{url}") && !hasSignedBody())
            return "the signature does not cover this body: it is no form, and the query has not its bodySHA256";
        return signs("{time}") ? flawOfTime(now) : std::string();
    }

private:
    bool signs(std::string_view part) const { return kind_.signs.find(part) != std::string_view::npos; }

    std::string hash() const
    {
        if (!signs("{url}"))
            return hook_.hash.empty() ? "sha256" : hook_.hash;
        const auto named =
            markedIn(request_.header("x-twilio-webhooks-signature-settings"), ",", "algorithm=");
        return !named.empty() && sameIgnoringCase(named.front(), "HMAC_SHA256") ? "sha256" : "sha1";
    }

    bool isSigned(UnixTime now) const
    {
        std::vector<std::string> keys;
        for (const std::string& secret :
             {hook_.secret, hook_.previousEnds > now ? hook_.previous : std::string()}) {
            if (auto key = messaging::signingKeyOf(kind_, secret); key && !key->empty())
                keys.push_back(std::move(*key));
        }
        const std::string rest = signedText();
        for (const std::string& url : urls()) {
            const std::string text = url + rest;
            for (const std::string& key : keys) {
                const QByteArray digest = hmacOf(hash(), key, text);
                if (std::ranges::any_of(signatures_, [&](std::string_view shown) {
                        return isDigest(shown, digest, kind_.digits);
                    }))
                    return true;
            }
        }
        return false;
    }

    /// HookKind::signs, without its {url}.
    std::string signedText() const
    {
        std::string text;
        for (std::string_view rest = kind_.signs; !rest.empty();) {
            const std::string_view part = rest.substr(0, rest.starts_with('{') ? rest.find('}') + 1 : 1);
            rest.remove_prefix(part.size());
            if (part == "{body}")
                text += request_.body;
            else if (part == "{time}")
                text += time_;
            else if (part == "{id}")
                text += deliveryHeader(request_, "webhook-id");
            else if (part == "{form}")
                text += sortedForm();
            else if (part != "{url}")
                text += part;
        }
        return text;
    }

    std::string sortedForm() const
    {
        const messaging::Headers fields =
            formFieldsOf(hasFormBody(request_) ? request_.body : std::string_view());
        std::string text;
        for (const auto& [name, value] : std::set(fields.begin(), fields.end()))
            text.append(name).append(value);
        return text;
    }

    /// What {url} may stand for: Twilio signs an address with its port or without. One empty text for other
    /// kinds.
    std::set<std::string> urls() const
    {
        if (!signs("{url}"))
            return {std::string()};
        const std::string own = std::string(request_.header("host")) + request_.rawPath;
        const std::string query = request_.query.empty() ? "" : '?' + request_.query;
        std::set<std::string> all;
        for (const std::string& url : hook_.url.empty()
                                          ? std::vector{"https://" + own, "http://" + own}
                                          : std::vector{hook_.url.substr(0, hook_.url.find('?'))}) {
            const std::size_t host = url.find("//") + 2;
            const std::size_t path = std::min(url.find('/', host), url.size());
            const std::size_t colon = url.find_last_of(":]/", path - 1);
            std::string other = url;
            if (colon >= host && url[colon] == ':')
                other.erase(colon, path - colon);
            else
                other.insert(path, url.starts_with("https") ? ":443" : ":80");
            all.insert({url + query, other + query});
        }
        return all;
    }

    bool hasSignedBody() const
    {
        const auto sums = markedIn(request_.query, "&", "bodySHA256=");
        return sums.empty() ? hasFormBody(request_) || request_.body.empty()
                            : spells(sums.front(), sha256Of(request_.body).toHex());
    }

    std::string flawOfTime(UnixTime now) const
    {
        const auto signedAt = decodeCounter(time_);
        const auto here =
            std::uint64_t(std::chrono::floor<std::chrono::seconds>(now).time_since_epoch().count());
        if (!signedAt)
            return "the signed time is no number of seconds since 1970";
        const std::uint64_t apart = std::max(here, *signedAt) - std::min(here, *signedAt);
        if (apart <= std::uint64_t(signedTimeTolerance.count()))
            return {};
        return "the signature is right, but its time is " + std::to_string(apart) + " s " +
               (*signedAt < here ? "behind" : "ahead of") + " this node's clock, and " +
               std::to_string(signedTimeTolerance.count()) +
               " s are allowed; check the clocks, or have the source deliver it again";
    }

    const Hook& hook_;
    const HookKind& kind_;
    const Request& request_;
    std::string header_;
    std::vector<std::string_view> signatures_;
    std::string_view time_;
};

} // namespace

std::string flawOfSignature(const messaging::Hook& hook, const Request& request, UnixTime now)
{
    return SignedRequest(hook, request).flaw(now);
}

} // namespace dsmsg::api
