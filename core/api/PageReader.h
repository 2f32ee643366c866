// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads a page of messages and writes it as a JSON array, in steps small enough that a page of the largest
// messages is never in memory twice, and ends it early rather than answer with hundreds of megabytes.
#pragma once

#include <functional>
#include <variant>

#include "core/api/Failures.h"
#include "core/api/LongAnswers.h"
#include "core/base/JsonWriter.h"
#include "core/base/Result.h"
#include "core/front/feed/FeedNotices.h"
#include "core/messaging/Store.h"

namespace dsmsg::api {

/// Positions are seqs or delivery seqs, by the order that was asked for.
struct WrittenPage
{
    std::optional<std::uint64_t> last; ///< of the messages written; none: there were none
    /// Where to go on when `more`; may be ahead of `last` when a filter skipped a lot.
    std::optional<std::uint64_t> next;
    bool more = false;         ///< not everything was read
    std::uint64_t through = 0; ///< Page::scannedThrough of the last step
    front::GapFinder gaps;     ///< between the messages written
};

class PageReader
{
public:
    using Query = std::variant<messaging::PageQuery, messaging::DeliveryQuery>;

    /// Both references outlive this object. It must not move after the first writeMore(). `account`: see
    /// LongAnswers::admitLarge().
    PageReader(messaging::MessageReader& reader, const LongAnswers& answers, Query query,
               std::uint64_t account = 0);

    /// Appends the next elements to the array that `json` has begun in `body`. False: the page is complete.
    Result<bool> writeMore(std::string& body, JsonWriter& json);
    const WrittenPage& written() const { return written_; }

private:
    template <class OneQuery>
    Result<bool> readStep(OneQuery& query, std::string& body, JsonWriter& json);
    template <class OneQuery, class Page>
    bool writeStep(OneQuery& query, const Page& page, std::string& body, JsonWriter& json);
    void makeRoom(std::string& body, std::size_t bytesMax) const;

    messaging::MessageReader& reader_;
    const LongAnswers& answers_;
    std::uint64_t account_;
    Query query_;
    std::uint32_t left_; ///< messages that the page may still take
    std::uint32_t count_ = 0; ///< messages written so far
    /// Writes large messages that the step before has read.
    std::function<bool(std::string&, JsonWriter&)> writeRead_;
    WrittenPage written_;
};

/// An answer with a page that is being written. It must not move: the writer refers to the body.
struct PageAnswer
{
    explicit PageAnswer(PageReader reader)
        : page(std::move(reader))
    {
        json.beginObject().key("messages").beginArray();
    }
    PageAnswer(const PageAnswer&) = delete;
    PageAnswer& operator=(const PageAnswer&) = delete;

    PageReader page;
    Response response;
    JsonWriter json{response.body};
};

} // namespace dsmsg::api
