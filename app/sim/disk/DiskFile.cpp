// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/disk/DiskFile.h"

#include <algorithm>
#include <map>

namespace dsmsg::testing {

namespace {

void place(std::string& content, std::string_view bytes, std::size_t at)
{
    if (content.size() < at + bytes.size())
        content.resize(at + bytes.size());
    std::ranges::copy(bytes, content.begin() + static_cast<std::ptrdiff_t>(at));
}

} // namespace

std::size_t DiskFile::read(char* to, std::size_t bytes, std::size_t at) const
{
    return at < now_.size() ? now_.copy(to, bytes, at) : 0;
}

void DiskFile::write(std::string_view bytes, std::size_t at)
{
    place(now_, bytes, at);
    changes_.push_back({at, std::string(bytes), now_.size()});
}

void DiskFile::resize(std::size_t bytes)
{
    const std::size_t cutOff = now_.size() > bytes ? now_.size() - bytes : 0;
    now_.resize(bytes);
    changes_.push_back({bytes, std::string(cutOff, '\0'), bytes});
}

void DiskFile::sync()
{
    for (const Change& change : changes_)
        place(synced_, change.bytes, change.at);
    synced_.resize(now_.size());
    changes_.clear();
}

void DiskFile::flipBit(std::size_t at, int bit)
{
    const auto flipped = static_cast<char>(now_[at] ^ (1 << bit));
    now_[at] = flipped;
    if (at < synced_.size())
        synced_[at] = flipped;
}

void DiskFile::cutPower(Random& random)
{
    // Keeps all changes, none, a prefix, or random sectors. The last is the harshest, but it hides bugs that
    // show only when most of the data survives.
    const std::uint64_t mood = random.below(8);
    if (mood == 0) {
        changes_.clear();
    } else if (mood == 1 || mood == 2) {
        changes_.resize(random.below(changes_.size() + 1));
    } else if (mood > 3) {
        return cutSectors(random);
    }
    const std::size_t size = changes_.empty() ? synced_.size() : changes_.back().fileSize;
    for (const Change& change : changes_)
        place(synced_, change.bytes, change.at);
    synced_.resize(size);
    now_ = synced_;
    changes_.clear();
}

void DiskFile::cutSectors(Random& random)
{
    const auto eachSector = [this](const auto& visit) {
        for (const Change& change : changes_) {
            const std::size_t end = change.at + change.bytes.size();
            for (std::size_t at = change.at; at < end;) {
                const std::size_t next = std::min(end, (at / sectorBytes + 1) * sectorBytes);
                visit(at, std::string_view(change.bytes).substr(at - change.at, next - at));
                at = next;
            }
        }
    };
    std::map<std::size_t, std::uint64_t> writes; // to each sector
    eachSector([&](std::size_t at, std::string_view) { ++writes[at / sectorBytes]; });
    for (auto& [sector, count] : writes)
        count = random.below(count + 1);
    const std::size_t reached = random.below(changes_.size() + 1);
    const std::size_t size = reached == 0 ? synced_.size() : changes_[reached - 1].fileSize;
    eachSector([&](std::size_t at, std::string_view bytes) {
        std::uint64_t& left = writes[at / sectorBytes];
        if (left == 0)
            return;
        --left;
        place(synced_, bytes, at);
    });
    synced_.resize(size);
    now_ = synced_;
    changes_.clear();
}

} // namespace dsmsg::testing
