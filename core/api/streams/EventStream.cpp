// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/streams/EventStream.h"

#include <algorithm>

#include "core/api/json/MessageJson.h"
#include "core/api/json/NoticeJson.h"
#include "core/base/JsonWriter.h"

namespace dsmsg::api {

namespace {

/// How soon a browser connects again; its own default is several seconds.
constexpr std::string_view retryHint = "retry: 1000\n";

/// One line: a payload may have been sent with line ends between its tokens, where a space means the same.
void appendLine(std::string& out, std::string_view json)
{
    const std::size_t begin = out.size();
    out += json;
    if (json.find_first_of("\r\n") != std::string_view::npos)
        std::replace_if(
            out.begin() + static_cast<std::ptrdiff_t>(begin), out.end(),
            [](char c) { return c == '\r' || c == '\n'; }, ' ');
}

} // namespace

EventStream::EventStream(const Parts& parts, front::FeedOrder order)
    : parts_(parts)
    , order_(order)
{
    parts_.streams.insert(this);
}

EventStream::~EventStream()
{
    parts_.streams.erase(this);
}

std::optional<front::Failure> EventStream::subscribe(const front::Client& client, front::FeedWish wish)
{
    auto subscribed = client.subscribe(std::move(wish), *this);
    if (auto* failure = std::get_if<front::Failure>(&subscribed))
        return std::move(*failure);
    subscription_ = std::get<0>(std::move(subscribed));
    return std::nullopt;
}

void EventStream::begin(http::StreamWriter& writer)
{
    writer_ = &writer;
    // The id at once: who is cut off before the first message must not begin at another "now".
    parts_.output = retryHint;
    appendId(subscription_->position());
    parts_.output += "\n";
    if (const auto renumbered = subscription_->renumbered())
        appendNotice("renumbered", *renumbered);
    flush();
    if (writer_ != nullptr) // writing can end the stream
        subscription_->resume();
}

void EventStream::drained()
{
    if (writer_ != nullptr && writer_->unsent() <= parts_.limits.streamBufferBytesMax / 2)
        subscription_->resume();
}

void EventStream::ended()
{
    writer_ = nullptr;
    subscription_.reset();
}

void EventStream::beat(std::chrono::steady_clock::time_point now, Milliseconds silence)
{
    // What is held will tell the client as well, once it takes it.
    if (writer_ == nullptr || now - lastWrite_ < silence || writer_->unsent() != 0)
        return;
    parts_.output = ": nothing new\n";
    appendId(subscription_->position());
    parts_.output += "\n";
    flush();
}

bool EventStream::ready() const
{
    return writer_ != nullptr &&
           writer_->unsent() + parts_.output.size() < parts_.limits.streamBufferBytesMax;
}

void EventStream::deliver(const front::FeedItem& item)
{
    appendId(item.position());
    parts_.output += "data: ";
    appendLine(parts_.output, item.rendered(messageAsJson));
    parts_.output += "\n\n";
}

/// The notice has an id, so that a client that resumes from it is not told of the same gap again.
void EventStream::removed(const front::Gap& gap)
{
    appendId(gap.firstKept - 1);
    appendNotice("gap", gap);
}

void EventStream::beyondEnd(const front::BeyondEnd& beyond)
{
    appendNotice("beyond_end", beyond);
}

template <class Notice>
void EventStream::appendNotice(std::string_view type, const Notice& notice)
{
    parts_.output.append("event: ").append(type).append("\ndata: ");
    JsonWriter json(parts_.output);
    writeNotice(json, notice);
    parts_.output += "\n\n";
}

void EventStream::flush()
{
    if (writer_ != nullptr && !parts_.output.empty()) {
        lastWrite_ = std::chrono::steady_clock::now();
        writer_->write(parts_.output);
    }
    parts_.output.clear();
}

/// The event has no id, so the client resumes after the last message that it got, here or at another node.
void EventStream::broken(const Error& error)
{
    parts_.output = "event: ended\ndata: ";
    JsonWriter(parts_.output).beginObject().field("reason", error.text).endObject();
    parts_.output += "\n\n";
    flush();
    if (writer_ != nullptr)
        writer_->finish();
}

void EventStream::appendId(std::uint64_t position)
{
    parts_.output += order_ == front::FeedOrder::Seq ? "id: s:" : "id: d:";
    parts_.output += std::to_string(position);
    parts_.output += '\n';
}

} // namespace dsmsg::api
