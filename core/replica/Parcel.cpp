// SPDX-License-Identifier: GPL-3.0-or-later
//
// A sequence of CBOR items (RFC 8742). Each type says once what it consists of, for the way out and for the
// way in.
#include "core/replica/Parcel.h"

#include <algorithm>
#include <concepts>
#include <type_traits>

#include "core/base/Cbor.h"

namespace dsmsg::replica {

namespace {

// The greatest value of each enumeration.
constexpr AckLevel lastOf(AckLevel)
{
    return AckLevel::All;
}
constexpr Unavailable::Fate lastOf(Unavailable::Fate)
{
    return Unavailable::Fate::Committed;
}
constexpr Denied::Cause lastOf(Denied::Cause)
{
    return Denied::Cause::Conflict;
}
constexpr messaging::Credential::Kind lastOf(messaging::Credential::Kind)
{
    return messaging::Credential::Kind::Vouched;
}
constexpr messaging::CorrectionMethod lastOf(messaging::CorrectionMethod)
{
    return messaging::CorrectionMethod::Hybrid;
}

class Out
{
public:
    explicit Out(std::size_t bytes)
        : writer_(bytes)
    {
    }
    std::string take() { return writer_.take(); }

    void item(bool value) { writer_.boolean(value); }
    void item(std::uint64_t value) { writer_.unsignedInteger(value); }
    void item(Duration value) { writer_.integer(value.count()); }
    void item(UnixTime value) { item(value.time_since_epoch()); }
    void item(const std::string& value) { writer_.bytes(value); }
    void item(const messaging::Properties& value) { messaging::writeProperties(writer_, value); }
    template <class Tag>
    void item(Counter<Tag> value)
    {
        item(value.value);
    }
    template <class T>
    void item(const std::optional<T>& value)
    {
        if (value)
            item(*value);
        else
            writer_.null();
    }
    template <class T>
    void item(const Constant<T>& value)
    {
        item(*value);
    }
    template <class T>
    void item(const std::vector<T>& values)
    {
        writer_.array(values.size());
        for (const T& value : values)
            item(value);
    }
    template <class... Types>
    void item(const std::variant<Types...>& value)
    {
        item(std::uint64_t{value.index()});
        std::visit([this](const auto& one) { item(one); }, value);
    }
    template <class T>
    void item(const T& value)
    {
        if constexpr (std::is_enum_v<T>)
            item(static_cast<std::uint64_t>(value));
        else
            parts(*this, value);
    }

private:
    CborWriter writer_;
};

/// After the first value out of its range nothing more is read.
class In
{
public:
    explicit In(std::string_view data)
        : reader_(data)
    {
    }
    bool finished() const { return reader_.finished(); }
    void fail() { reader_.fail(); }

    void item(bool& value) { value = reader_.boolean(); }
    void item(std::uint64_t& value) { value = reader_.unsignedInteger(); }
    void item(Duration& value)
    {
        // Sums of a few such times fit 64 bits.
        constexpr std::int64_t most = std::int64_t{1} << 61;
        const std::int64_t microseconds = reader_.integer();
        if (microseconds < -most || microseconds > most)
            return reader_.fail();
        value = Duration(microseconds);
    }
    void item(UnixTime& value)
    {
        Duration sinceEpoch{};
        item(sinceEpoch);
        value = UnixTime(sinceEpoch);
    }
    void item(std::string& value) { value = reader_.bytes(); }
    void item(messaging::Properties& value) { value = messaging::readProperties(reader_); }
    template <class Tag>
    void item(Counter<Tag>& value)
    {
        item(value.value);
    }
    template <class T>
    void item(std::optional<T>& value)
    {
        if (!reader_.skipNull())
            item(value.emplace());
    }
    template <class T>
    void item(Constant<T>& value)
    {
        T read;
        item(read);
        value = std::move(read);
    }
    template <class T>
    void item(std::vector<T>& values)
    {
        // Grows with what is there, whatever the count says.
        for (std::uint64_t left = reader_.array(); left > 0 && reader_.ok(); --left)
            item(values.emplace_back());
    }
    template <class... Types>
    void item(std::variant<Types...>& value)
    {
        const std::uint64_t index = reader_.unsignedInteger();
        std::uint64_t at = 0;
        const bool known = ((at++ == index && (item(value.template emplace<Types>()), true)) || ...);
        if (!known)
            reader_.fail();
    }
    template <class T>
    void item(T& value)
    {
        if constexpr (std::is_enum_v<T>) {
            const std::uint64_t number = reader_.unsignedInteger();
            if (number > static_cast<std::uint64_t>(lastOf(value)))
                return reader_.fail();
            value = static_cast<T>(number);
        } else {
            parts(*this, value);
        }
    }

private:
    CborReader reader_;
};

struct ForQueue
{
    std::uint64_t message = 0; ///< which one
    std::string key;
    std::optional<UnixTime> at;
    std::optional<Duration> delay;
};

template <class T, class Meant>
concept A = std::same_as<std::remove_const_t<T>, Meant>;

void items(auto& io, auto&... values)
{
    (io.item(values), ...);
}

void parts(auto& io, A<timesync::StatedClock> auto& clock)
{
    items(io, clock.offset, clock.error);
}

void parts(auto& io, A<Submission> auto& submission)
{
    auto& draft = submission.draft;
    items(io, submission.token, submission.ack, draft.msgId, draft.sender, draft.recipient, draft.payload,
          draft.ts, draft.clock, draft.ttl);
}

void parts(auto& io, A<Receipt> auto& receipt)
{
    items(io, receipt.term, receipt.index, receipt.durableOn);
}

void parts(auto& io, A<Echo> auto& message)
{
    auto& correction = message.correction;
    items(io, message.msgId, message.originalTs, message.receiveTs, correction.appliedOffset,
          correction.halfWidth, correction.method, correction.verified);
}

void parts(auto& io, A<Accepted> auto& accepted)
{
    items(io, accepted.seq, accepted.message, accepted.committed, accepted.duplicate, accepted.receipt,
          accepted.leaderUrl, accepted.expired, accepted.differs);
}

void parts(auto& io, A<Redirected> auto& redirected)
{
    items(io, redirected.leaderUrl);
}

void parts(auto& io, A<Unavailable> auto& unavailable)
{
    items(io, unavailable.fate, unavailable.reason, unavailable.diskFull, unavailable.passing,
          unavailable.seq, unavailable.receipt);
}

void parts(auto& io, A<Denied> auto& denied)
{
    items(io, denied.cause, denied.reason);
}

void parts(auto& io, A<messaging::Credential> auto& credential)
{
    items(io, credential.kind);
    if (credential.kind == messaging::Credential::Kind::Token)
        items(io, credential.secretHash);
}

void parts(auto&, A<TokensAsked> auto&)
{
}

void parts(auto& io, A<TokensTold> auto& told)
{
    items(io, told.applied, told.fingerprint);
}

void parts(auto& io, A<Outcome> auto& outcome)
{
    items(io, outcome.token, outcome.result);
}

void parts(auto& io, A<ForQueue> auto& one)
{
    items(io, one.message, one.key, one.at, one.delay);
}

/// What earlier versions do not know of messages follows all of them, where there is any.
void parts(Out& out, const Forwarded& forwarded)
{
    items(out, forwarded.again, forwarded.submissions);
    std::vector<ForQueue> forQueues;
    for (std::uint64_t i = 0; i < forwarded.submissions.size(); ++i) {
        const Draft& draft = forwarded.submissions[i].draft;
        if (!draft.key.empty() || draft.at || draft.delay)
            forQueues.push_back({i, draft.key, draft.at, draft.delay});
    }
    if (!forQueues.empty() || forwarded.withCredentials)
        out.item(forQueues);
    if (!forwarded.withCredentials)
        return;
    for (const Submission& submission : forwarded.submissions)
        out.item(submission.credential);
    const auto isTagged = [](const Submission& one) { return messaging::latestOf(one.draft).isTagged(); };
    if (std::ranges::none_of(forwarded.submissions, isTagged))
        return;
    for (const Submission& submission : forwarded.submissions)
        out.item(static_cast<const messaging::Properties&>(submission.draft));
}

void parts(In& in, Forwarded& forwarded)
{
    items(in, forwarded.again, forwarded.submissions);
    std::vector<ForQueue> forQueues;
    if (!in.finished())
        in.item(forQueues);
    for (ForQueue& one : forQueues) {
        if (one.message >= forwarded.submissions.size())
            return in.fail();
        Draft& draft = forwarded.submissions[one.message].draft;
        draft.key = std::move(one.key);
        draft.at = one.at;
        draft.delay = one.delay;
    }
    forwarded.withCredentials = !in.finished();
    for (Submission& submission : forwarded.submissions) {
        submission.credential.kind = messaging::Credential::Kind::Vouched;
        if (forwarded.withCredentials)
            in.item(submission.credential);
    }
    if (in.finished())
        return;
    for (Submission& submission : forwarded.submissions)
        in.item(static_cast<messaging::Properties&>(submission.draft));
}

void parts(auto& io, A<Returned> auto& returned)
{
    items(io, returned.outcomes);
}

std::size_t bytesOf(const Parcel& parcel)
{
    std::size_t bytes = 64;
    if (const auto* forwarded = std::get_if<Forwarded>(&parcel)) {
        for (const Submission& submission : forwarded->submissions)
            bytes += 96 + messaging::carriedBytes(submission.draft);
    } else if (const auto* returned = std::get_if<Returned>(&parcel)) {
        bytes += 192 * returned->outcomes.size();
    }
    return bytes;
}

} // namespace

std::string encode(const Parcel& parcel)
{
    Out out(bytesOf(parcel));
    out.item(parcel);
    return out.take();
}

Result<Parcel> decode(std::string_view data)
{
    In in(data);
    Parcel parcel;
    in.item(parcel);
    if (!in.finished())
        return Error{Error::Kind::Invalid, "A node sent a parcel that is damaged or of a later version."};
    return parcel;
}

} // namespace dsmsg::replica
