// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a retention rule would remove now, shown before the rule is set. Reads a page at a time, so that the
// caller can do other work in between, and changes nothing.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "core/base/Result.h"
#include "core/state/retention/RetentionScan.h"

namespace dsmsg::messaging {

struct RetentionEffect
{
    std::uint64_t messages = 0;
    std::uint64_t bytes = 0;                         ///< by contentBytes()
    std::optional<UnixTime> oldest;                  ///< receive_ts; none: nothing is removed
    std::optional<UnixTime> newest;                  ///< same
    std::map<std::string, std::uint64_t> recipients; ///< message counts, for up to recipientsMax recipients
    std::uint64_t ofOthers = 0;                      ///< messages of further recipients
    bool complete = false;                           ///< false: the counts are lower bounds
    std::string waits;                               ///< why removal by age is delayed; empty: it is not
};

class RetentionPreview
{
public:
    static constexpr std::size_t recipientsMax = 1000;

    /// `reader` outlives this. `now`: the time by which the leader removes; `kept`: of the applied state.
    RetentionPreview(MessageReader& reader, RetentionRule rule, UnixTime now, const KeptMessages& kept);

    RetentionPreview(const RetentionPreview&) = delete;
    RetentionPreview& operator=(const RetentionPreview&) = delete;

    /// Reads a page. False: that was the last one.
    Result<bool> step(Holders& holders);
    UnixTime time() const { return walk_.now; }
    const RetentionEffect& effect() const { return effect_; }

private:
    void count(const Page& page);
    bool take(const Page& page, Holders& holders);

    MessageReader& reader_;
    const RetentionRule rule_;
    RetentionScan::Walk walk_;
    bool counting_; ///< the recipient's messages must be counted before the oldest are judged
    Seq after_;
    LastValues last_;
    RetentionEffect effect_;
};

} // namespace dsmsg::messaging
