// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/messaging/jobs/Endpoint.h"

#include <QUrl>

#include "core/base/HeaderText.h"
#include "core/messaging/jobs/Jobs.h"
#include "core/signing/Kind.h"
#include "core/signing/Signer.h"

namespace dsmsg::messaging {

namespace {

constexpr std::uint32_t statusGone = 410;
/// The fewest failures in a row for disableAfter to apply: two, days apart, do not prove a lasting outage.
constexpr std::uint64_t failuresToDisable = 5;
constexpr std::uint32_t usualEndpointConcurrency = 10;
constexpr std::size_t fixedHeaderBytesMax = 8192;

bool isWebAddress(const std::string& text)
{
    const QUrl url(QString::fromStdString(text), QUrl::StrictMode);
    return url.isValid() && !url.host().isEmpty() && url.port() != 0 &&
           (url.scheme() == u"https" || url.scheme() == u"http");
}

/// Why an endpoint may not be configured with this header; null: it may.
const char* flawOfFixedHeader(std::string name, std::string_view value)
{
    std::ranges::transform(name, name.begin(), toLowerAscii);
    if (name.empty() ||
        name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_.") != std::string::npos)
        return "needs a name of letters, digits, - _ and dots";
    if (name.starts_with("proxy-") ||
        isOneOf(name, {"host", "connection", "keep-alive", "te", "trailer", "transfer-encoding", "upgrade",
                       "expect", "content-length", "content-encoding", "accept-encoding", "webhook-id",
                       "webhook-timestamp", "webhook-signature", "webhook-topic"}))
        return "is set by the deliverer; leave it out";
    const bool isPlain = std::ranges::all_of(value, [](char c) { return c >= ' ' && c <= '~'; });
    return isPlain ? nullptr : "needs a value of printable ASCII, on one line";
}

} // namespace

std::string queueOfEndpoint(std::string_view name)
{
    return std::string(endpointPrefix).append(name);
}

bool Endpoint::signsWithSeveral() const
{
    const signing::Kind* kind = signing::kindNamed(sign);
    return kind != nullptr && !kind->separators.empty();
}

std::string Endpoint::receiver() const
{
    constexpr int httpPort = 80;
    constexpr int httpsPort = 443;
    const QUrl parsed(QString::fromStdString(url));
    std::string host = parsed.host(QUrl::EncodeUnicode).toStdString();
    if (host.ends_with('.'))
        host.pop_back();
    const int port = parsed.port(httpsPort);
    return port == httpPort || port == httpsPort ? host : host + ':' + std::to_string(port);
}

std::string Endpoint::encoded() const
{
    CborWriter writer;
    writeRecord(writer, *this);
    return writer.take();
}

Endpoint Endpoint::decoded(std::string_view bytes)
{
    CborReader reader(bytes);
    return readRecord<Endpoint>(reader);
}

void EndpointHealth::note(const Attempt& attempt)
{
    ++attempts;
    if (!attempt.answer.isGiven()) // the deliverer has failed, and not the receiver
        return;
    if (isFromWrongClock(lastAttempt, attempt.ended))
        clearFailures();
    lastAttempt = attempt.ended;
    lastStatus = attempt.answer.status;
    throttledUntil = std::max(throttledUntil, lastAttempt + attempt.answer.pause);
    if (throttledUntil == lastAttempt)
        throttledUntil = {};
    if (attempt.outcome == outcomes::done) {
        lastSuccess = lastAttempt;
        failingSince = {};
        failures = 0;
    } else if (failures++ == 0) {
        failingSince = lastAttempt;
    }
}

void EndpointHealth::clearFailures()
{
    failures = 0;
    failingSince = throttledUntil = {};
}

std::string EndpointHealth::whyDisable(const QueueRule& rule, UnixTime certain) const
{
    if (failures > 0 && lastStatus == statusGone)
        return "the receiver has answered 410 Gone; give the endpoint another url and resume it, or remove it";
    if (failures < failuresToDisable)
        return {};
    const Duration most = Endpoint::decoded(rule.endpoint).disableAfter;
    if (most == Duration::zero() || std::min(lastAttempt, certain) < failingSince + most)
        return {};
    return std::to_string(failures) +
           " attempts in a row have failed, for longer than disable_after; mend the receiver, and resume the endpoint";
}

/// The backoff is the one that Standard Webhooks suggests. In total it exceeds the usual disableAfter, so a
/// receiver that is down is disabled before any of its events is dead.
QueueRule usualEndpointRule(const std::string& queue)
{
    using namespace std::chrono_literals;
    QueueRule rule;
    rule.backoff = {5s, 5min, 30min, 2h, 5h, 10h, 14h, 20h, 24h};
    rule.attempts = static_cast<std::uint32_t>(rule.backoff.size()) + 1;
    rule.concurrency = usualEndpointConcurrency;
    if (auto own = TopicFilter::parse(queue))
        rule.filter = std::move(*own);
    return rule;
}

std::string flawOf(const Endpoint& endpoint, const QueueRule& rule)
{
    if (!isWebAddress(endpoint.url))
        return "url must be an address such as https://example.com/events, with a space as %20 and | as %7C";
    if (rule.filters.empty() || !rule.filter)
        return R"(filters must name the topics that the endpoint gets, such as ["orders/+/paid"]; "#" matches all)";
    for (const std::string& text : rule.filters) {
        if (const auto filter = TopicFilter::parse(text); !filter)
            return "the filter \"" + text + "\" is invalid: " + filter.error().text;
        if (text.contains('*'))
            return "* is not a wildcard in a filter; separate topic levels with /, and write + for one level or # for the rest";
    }
    if (rule.concurrency == 0 || rule.concurrency > endpointConcurrencyMax)
        return "the concurrency of an endpoint must be from 1 to " + std::to_string(endpointConcurrencyMax);
    std::size_t bytes = 0;
    for (std::size_t i = 0; i + 1 < endpoint.headers.size(); i += 2) {
        if (const char* flaw = flawOfFixedHeader(endpoint.headers[i], endpoint.headers[i + 1]))
            return "the header \"" + endpoint.headers[i] + "\" " + flaw;
        bytes +=
            endpoint.headers[i].size() + endpoint.headers[i + 1].size() + std::string_view(": \r\n").size();
    }
    if (bytes > fixedHeaderBytesMax)
        return "headers may have at most " + std::to_string(fixedHeaderBytesMax) +
               " bytes together; leave some out";
    return signing::flawOfSigner(endpoint.sign, endpoint.secret);
}

} // namespace dsmsg::messaging
