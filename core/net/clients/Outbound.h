// SPDX-License-Identifier: GPL-3.0-or-later
//
// Notes about sockets on their way to another thread. Those of one turn of the event loop go in one call,
// with their bytes in one string.
#pragma once

#include <QObject>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace dsmsg::net {

template <class Kind>
class Outbound final : public QObject
{
public:
    struct Note
    {
        std::uint64_t socket = 0;
        Kind kind{};
        std::uint64_t number = 0; ///< its meaning depends on the kind
        std::size_t length = 0;   ///< of its bytes
    };
    using Take = std::function<void(const Note& note, std::string_view bytes)>;

    /// `take` gets the notes in order, in the thread of `receiver`, as long as `receiver` exists.
    Outbound(QObject& receiver, Take take)
        : receiver_(receiver)
        , take_(std::move(take))
    {
    }

    void add(std::uint64_t socket, Kind kind, std::uint64_t number = 0, std::string_view bytes = {})
    {
        if (!std::exchange(isPosted_, true)) {
            QMetaObject::invokeMethod(
                this,
                [this] {
                    isPosted_ = false;
                    flush();
                },
                Qt::QueuedConnection);
        }
        notes_.push_back({socket, kind, number, bytes.size()});
        bytes_ += bytes;
        if (notes_.size() >= notesMax || bytes_.size() >= bytesMax)
            flush();
    }

    void flush()
    {
        if (notes_.empty())
            return;
        QMetaObject::invokeMethod(
            &receiver_,
            [take = take_, notes = std::exchange(notes_, {}), all = std::exchange(bytes_, {})] {
                std::string_view bytes = all;
                for (const Note& note : notes) {
                    take(note, bytes.substr(0, note.length));
                    bytes.remove_prefix(note.length);
                }
            },
            Qt::QueuedConnection);
    }

private:
    // At these limits the batch is sent early, so that both threads work in parallel.
    static constexpr std::size_t notesMax = 128;
    static constexpr std::size_t bytesMax = 128 * std::size_t{1024};

    QObject& receiver_;
    const Take take_;
    std::vector<Note> notes_;
    std::string bytes_;
    bool isPosted_ = false;
};

} // namespace dsmsg::net
