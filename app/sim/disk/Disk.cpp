// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/disk/Disk.h"

#include "core/base/Assert.h"

namespace dsmsg::testing {

void Disk::become(const Disk& other)
{
    names_.clear();
    for (const auto& [name, file] : other.names_) {
        const auto copy = std::make_shared<DiskFile>(*file);
        copy->sync();
        names_.emplace(name, copy);
    }
    syncNames();
}

Disk::File Disk::find(const std::string& name) const
{
    const auto found = names_.find(name);
    return found == names_.end() ? nullptr : found->second;
}

std::vector<std::string> Disk::names() const
{
    std::vector<std::string> names;
    for (const auto& [name, file] : names_)
        names.push_back(name);
    return names;
}

Disk::File Disk::create(const std::string& name)
{
    const auto file = std::make_shared<DiskFile>();
    change({{name, file}});
    return file;
}

bool Disk::rename(const std::string& from, const std::string& to)
{
    const File file = find(from);
    if (file)
        change({{from, nullptr}, {to, file}});
    return file != nullptr;
}

bool Disk::remove(const std::string& name)
{
    const bool there = find(name) != nullptr;
    if (there)
        change({{name, nullptr}});
    return there;
}

void Disk::change(const Change& change)
{
    perform(names_, change);
    changes_.push_back(change);
}

void Disk::perform(Names& names, const Change& change)
{
    for (const auto& [name, file] : change) {
        if (file)
            names.insert_or_assign(name, file);
        else
            names.erase(name);
    }
}

void Disk::syncNames()
{
    synced_ = names_;
    changes_.clear();
}

void Disk::cutPower()
{
    changes_.resize(random_.below(changes_.size() + 1));
    for (const Change& change : changes_)
        perform(synced_, change);
    changes_.clear();
    names_ = synced_;
    for (const auto& [name, file] : names_)
        file->cutPower(random_);
}

Disk::Bit Disk::anyBit()
{
    std::vector<std::string> written;
    for (const auto& [name, file] : names_) {
        if (file->size() > 0)
            written.push_back(name);
    }
    DSMSG_ASSERT(!written.empty(), "only what is written can be damaged");
    const std::string& name = written[random_.below(written.size())];
    return {name, random_.below(names_[name]->size()), static_cast<int>(random_.below(8))};
}

bool Disk::flip(const Bit& bit)
{
    const File file = find(bit.file);
    const bool there = file && bit.at < file->size();
    if (there)
        file->flipBit(bit.at, bit.number);
    return there;
}

bool Disk::mayGrow(const DiskFile& file, std::size_t bytes, std::size_t at)
{
    return at + bytes <= file.size() || take(bytesLeft_, at + bytes - file.size());
}

bool Disk::take(std::uint64_t& left, std::uint64_t count)
{
    const bool enough = count <= left;
    if (enough && left != endless)
        left -= count;
    return enough;
}

} // namespace dsmsg::testing
