// SPDX-License-Identifier: GPL-3.0-or-later
//
// The key of an output is its job and the hash of its queue. After it come the rows of its parts, by part and
// piece, and those of the holders, by the hash of an id.
#include "core/queues/state/StagedOutputs.h"

#include <algorithm>

#include "core/messaging/KeyNumbers.h"

namespace dsmsg::queues {

namespace {

constexpr char outputList = '9';
constexpr char partRows = 'p';
constexpr char holderRows = 'h';
constexpr std::size_t pieceBytes = std::size_t{32} << 10;

void writeIfSet(CborWriter& writer, std::optional<Duration> time)
{
    time ? writer.integer(time->count()) : writer.null();
}

std::optional<Duration> readIfSet(CborReader& reader)
{
    return reader.skipNull() ? std::nullopt : std::optional(Duration(reader.integer()));
}

std::string keyOfHolder(std::string output, const messaging::IdHash& id)
{
    output += holderRows;
    return output.append(id.bytes.begin(), id.bytes.end());
}

} // namespace

std::string packDrafts(std::span<const messaging::Draft> drafts)
{
    CborWriter writer;
    for (const messaging::Draft& draft : drafts) {
        for (const std::string* text : {&draft.msgId, &draft.sender, &draft.recipient, &draft.payload})
            writer.bytes(*text);
        messaging::writeProperties(writer, draft);
        writeIfSet(writer, draft.delay);
        writeIfSet(writer, draft.ts ? std::optional(draft.ts->time_since_epoch()) : std::nullopt);
        writeIfSet(writer, draft.clock ? std::optional(draft.clock->offset) : std::nullopt);
        if (draft.clock)
            writer.integer(draft.clock->error.count());
    }
    return writer.take();
}

std::vector<messaging::Draft> StagedOutputs::nextPart(const StagedOutput& output) const
{
    std::string packed;
    const std::string part = keyOfPart(output, output.stored);
    for (Seq piece; const auto bytes = rows_.find(withSeq(part, piece)); ++piece)
        packed += *bytes;
    std::vector<messaging::Draft> drafts;
    CborReader reader(packed);
    while (reader.ok() && !reader.finished()) {
        messaging::Draft& draft = drafts.emplace_back();
        for (std::string* text : {&draft.msgId, &draft.sender, &draft.recipient, &draft.payload})
            *text = reader.bytes();
        static_cast<messaging::Properties&>(draft) = messaging::readProperties(reader);
        draft.delay = readIfSet(reader);
        if (const auto ts = readIfSet(reader))
            draft.ts = UnixTime(*ts);
        if (const auto offset = readIfSet(reader))
            draft.clock = {*offset, Duration(reader.integer())};
    }
    if (!reader.ok())
        rows_.damaged();
    return drafts;
}

std::string StagedOutputs::keyOf(const StagedOutput& output) const
{
    return withSeq(rows_.key(0, outputList, output.job.value), Seq(messaging::hashOf(output.queue)));
}

std::string StagedOutputs::keyOfPart(const StagedOutput& output, std::uint64_t part) const
{
    return withSeq(keyOf(output) + partRows, Seq(part));
}

void StagedOutputs::load()
{
    outputs_.clear();
    for (auto row = rows_.first(rows_.key(0, outputList)); row;
         row = rows_.first(keyOf(outputs_.back()) + '\xff', QueueRows::listBytes)) {
        const std::string key(row->key);
        CborReader reader(row->value);
        StagedOutput& output = outputs_.emplace_back(StagedOutput{std::string(reader.bytes()), {}});
        for (std::uint64_t* number : {&output.job.value, &output.key, &output.parts, &output.stored,
                                      &output.bytes, &output.flow.value})
            *number = reader.unsignedInteger();
        output.changed = UnixTime(messaging::readDuration(reader, messaging::timeMax));
        if (!reader.finished() || keyOf(output) != key)
            return rows_.damaged();
    }
}

void StagedOutputs::put(const StagedOutput& output)
{
    CborWriter writer;
    writer.bytes(output.queue);
    for (const std::uint64_t number :
         {output.job.value, output.key, output.parts, output.stored, output.bytes, output.flow.value})
        writer.unsignedInteger(number);
    writer.integer(output.changed.time_since_epoch().count());
    rows_.put(keyOf(output), writer.buffer());
    load();
}

const StagedOutput* StagedOutputs::find(std::string_view queue, Seq job) const
{
    const auto found = std::ranges::find_if(
        outputs_, [&](const StagedOutput& output) { return output.job == job && output.queue == queue; });
    return found != outputs_.end() ? &*found : nullptr;
}

Seq StagedOutputs::holderOf(const StagedOutput& output, const messaging::IdHash& id) const
{
    return Seq(messaging::numberIn(rows_.find(keyOfHolder(keyOf(output), id)).value_or("")));
}

void StagedOutputs::noteHolder(const StagedOutput& output, const messaging::IdHash& id, Seq holder)
{
    rows_.put(keyOfHolder(keyOf(output), id), withSeq({}, holder));
}

void StagedOutputs::eraseAll(const std::string& prefix)
{
    while (const auto row = rows_.first(prefix))
        rows_.erase(std::string(row->key));
}

void StagedOutputs::drop(const StagedOutput& output)
{
    eraseAll(keyOf(output));
    load();
}

void StagedOutputs::add(const OutputStep& step, Seq flow, UnixTime stamp)
{
    StagedOutput output{step.queue, step.job, step.key};
    if (step.part == 0)
        eraseAll(keyOf(output));
    else if (const StagedOutput* known = find(step.queue, step.job))
        output = *known;
    const std::string part = keyOfPart(output, output.parts++);
    for (std::size_t piece = 0; piece * pieceBytes < step.drafts.size(); ++piece)
        rows_.put(withSeq(part, Seq(piece)),
                  std::string_view(step.drafts).substr(piece * pieceBytes, pieceBytes));
    output.bytes += step.drafts.size();
    output.flow = flow;
    output.changed = stamp;
    put(output);
}

bool StagedOutputs::advance(StagedOutput output)
{
    eraseAll(keyOfPart(output, output.stored++));
    const bool isLast = output.stored >= output.parts;
    isLast ? drop(output) : put(output);
    return isLast;
}

} // namespace dsmsg::queues
