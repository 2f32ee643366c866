// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/node/PreviewRetention.h"

namespace dsmsg::node {

namespace {

/// Less than a client waits for an answer.
constexpr std::chrono::seconds longest{3};

struct Reading
{
    Reading(std::unique_ptr<messaging::MessageReader> source, const messaging::RetentionRule& rule,
            UnixTime now, const messaging::KeptMessages& kept, messaging::RetentionPreview::Spared spared)
        : reader(std::move(source))
        , preview(*reader, rule, now, kept, std::move(spared))
    {
    }

    std::unique_ptr<messaging::MessageReader> reader;
    messaging::RetentionPreview preview;
    const std::chrono::steady_clock::time_point end = std::chrono::steady_clock::now() + longest;
    std::function<void(Result<messaging::RetentionEffect>)> answer;
};

void readOn(QObject* context, const std::shared_ptr<Reading>& reading)
{
    const auto more = reading->preview.step();
    if (!more)
        return reading->answer(more.error());
    if (!*more || std::chrono::steady_clock::now() >= reading->end)
        return reading->answer(reading->preview.effect());
    QMetaObject::invokeMethod(
        context, [context, reading] { readOn(context, reading); }, Qt::QueuedConnection);
}

} // namespace

std::weak_ptr<const void> previewRetention(QObject* context, std::unique_ptr<messaging::MessageReader> reader,
                                           const messaging::RetentionRule& rule, UnixTime now,
                                           messaging::RetentionPreview::Spared spared,
                                           std::function<void(Result<messaging::RetentionEffect>)> answer)
{
    const auto state = reader->applied();
    if (!state) {
        answer(state.error());
        return {};
    }
    const auto reading =
        std::make_shared<Reading>(std::move(reader), rule, now, state->kept, std::move(spared));
    reading->answer = std::move(answer);
    readOn(context, reading);
    return reading;
}

} // namespace dsmsg::node
