// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/messaging/Repeats.h"

namespace dsmsg::messaging {

std::uint32_t handlingMark(const Properties& properties)
{
    const Boxed<JobOptions>& job = properties.job;
    // A unique name becomes the key of its job, so the key of a draft may differ from that of its message.
    const std::string& order = job && !job->unique.empty() ? job->unique : properties.key;
    const std::string_view name = job ? std::string_view(job->name) : std::string_view();
    if (order.empty() && name.empty() && properties.group.empty() && !properties.priority)
        return 0;
    std::string joined(1, static_cast<char>(properties.priority.value_or(0)));
    return crc32(joined.append(order).append(1, '\0').append(name).append(1, '\0').append(properties.group));
}

Fingerprint fingerprintOf(const StoredMessage& first, const Fingerprint& repeat)
{
    return {first.marks().value_or(repeat.marks),
            first.expired ? repeat.handling : handlingMark(first.message)};
}

Difference differenceOf(const Fingerprint& first, const Fingerprint& repeat)
{
    if (first.marks.recipient != repeat.marks.recipient)
        return Difference::Recipient;
    return first.marks == repeat.marks && first.handling == repeat.handling ? Difference::None
                                                                            : Difference::Content;
}

std::string idBelongsToAnother(const std::string& msgId, Difference difference)
{
    return "another message has the id \"" + msgId +
           "\", so this one was not stored; give each message its own id" +
           (difference == Difference::Content ? ", or set keep_first if your retries may differ" : "");
}

} // namespace dsmsg::messaging
