// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/sessions/Retained.h"

#include <algorithm>

namespace dsmsg::messaging {

namespace {

std::string retainedKey(const queues::QueueRows& rows, std::string_view topic)
{
    return rows.key(0, 'r').append(topic);
}

} // namespace

/// "0" is the character after "/".
std::string nextToTry(const TopicFilter& filter, const std::string& topic)
{
    std::string parents; // the levels that match, each with its "/"
    Levels given(topic);
    for (Levels wanted(filter.text()); !wanted.atEnd() && !given.atEnd();) {
        const std::string_view level = wanted.next();
        const std::string_view found = given.next();
        if (level == "#")
            break;
        if (level == "+" || level == found) {
            parents.append(found) += '/';
            if (wanted.atEnd() && !given.atEnd())
                return parents.replace(parents.size() - 1, 1, "0");
            continue;
        }
        for (std::string next : {parents + std::string(level), parents + std::string(level) + '/'}) {
            if (next > topic)
                return next;
        }
        return parents.empty() ? "\xff" : parents.replace(parents.size() - 1, 1, "0");
    }
    return topic + '\0';
}

Seq retainedOf(const queues::QueueRows& rows, std::string_view topic)
{
    return Seq(numberIn(rows.find(retainedKey(rows, topic)).value_or("")));
}

void setRetained(queues::QueueRows& rows, std::string_view topic, Seq seq)
{
    if (!seq)
        return rows.erase(retainedKey(rows, topic));
    std::string value;
    appendNumber(value, seq.value);
    rows.put(retainedKey(rows, topic), value);
}

RetainedPage findRetained(const queues::QueueRows& rows, const TopicFilter& filter, std::string from,
                          std::size_t rowsMax)
{
    RetainedPage page;
    for (; rowsMax > 0; --rowsMax) {
        const auto row = rows.first(retainedKey(rows, from), queues::QueueRows::listBytes);
        if (!row)
            return page;
        const std::string topic(row->key.substr(queues::QueueRows::listBytes));
        if (filter.matches(topic))
            page.seqs.emplace_back(numberIn(row->value));
        from = nextToTry(filter, topic);
    }
    page.next = std::move(from);
    return page;
}

} // namespace dsmsg::messaging
