// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/access/Passwords.h"

#include <sys/resource.h>
#include <unistd.h>

#include "core/base/NewSecret.h"
#include "core/front/access/PasswordHash.h"
#include "core/front/access/Tickets.h"

namespace dsmsg::front {

namespace {

// Limits on wrong passwords, for each user.
constexpr std::chrono::seconds guessPeriod{60};
constexpr std::ptrdiff_t guessesPerAddress = 10;
constexpr std::size_t guessesMax = 100;

constexpr std::size_t bytesPerCheck = 512; ///< the memory of a pending check, without its password
constexpr std::size_t checkBytesMax = std::size_t{64} << 20;

} // namespace

Passwords::Passwords(const Clock& clock)
    : clock_(clock)
    , salt_(newSecret())
{
    threads_.setObjectName(QStringLiteral("dsmsg-password"));
    threads_.setMaxThreadCount(std::max(1, QThread::idealThreadCount() - 1));
}

void Passwords::runAside(std::function<void()> work, std::function<void()> then)
{
    threads_.start([this, work = std::move(work), then = std::move(then)]() mutable {
        ::setpriority(PRIO_PROCESS, static_cast<id_t>(::gettid()), 10); // Linux ignores Qt's priorities
        work();
        QMetaObject::invokeMethod(this, std::move(then), Qt::QueuedConnection);
    });
}

void Passwords::forgetOldGuesses()
{
    const Instant now = clock_.now();
    if (now - swept_ < std::chrono::seconds(1))
        return;
    swept_ = now;
    for (auto user = guesses_.begin(); user != guesses_.end();) {
        user->second.remove_if(
            [now](const Guess& guess) { return guess.waiting.empty() && guess.at + guessPeriod <= now; });
        user = user->second.empty() ? guesses_.erase(user) : std::next(user);
    }
}

/// At the limit of guesses even the right password is refused, or the answers would still reveal it.
void Passwords::check(const messaging::Token& user, const std::string& password, const std::string& address,
                      Then<bool> then)
{
    forgetOldGuesses();
    std::list<Guess>& guesses = guesses_[user.name];
    const std::string digest = secretHashOf(salt_ + user.passwordHash + password);
    if (guesses.size() >= guessesMax ||
        std::ranges::count(guesses, address, &Guess::address) >= guessesPerAddress)
        return then(Failure{Code::Unavailable,
                            "too many wrong passwords were tried for this user; try again in a minute"});
    if (const auto known = right_.find(user.name); known != right_.end() && known->second == digest)
        return then(true);
    const auto same = std::ranges::find(guesses, digest, &Guess::digest);
    if (same != guesses.end() && same->waiting.empty())
        return then(false);
    if (heldBytes_ >= checkBytesMax)
        return then(Failure{Code::Unavailable, "too many passwords wait to be checked; try again"});
    const std::size_t bytes = bytesPerCheck + password.size();
    heldBytes_ += bytes;
    Then<bool> waiter = [this, bytes, then = std::move(then)](const Outcome<bool>& outcome) {
        heldBytes_ -= bytes;
        then(outcome);
    };
    if (same != guesses.end())
        return same->waiting.push_back(std::move(waiter));
    guesses.push_back({digest, address, clock_.now(), {std::move(waiter)}});
    const auto isRight = std::make_shared<bool>();
    runAside([isRight, hash = user.passwordHash, password] { *isRight = matchesPassword(hash, password); },
             [this, isRight, name = user.name, digest] { checked(name, digest, *isRight); });
}

void Passwords::checked(const std::string& user, const std::string& digest, bool isRight)
{
    std::list<Guess>& guesses = guesses_[user];
    const auto guess = std::ranges::find(guesses, digest, &Guess::digest);
    const std::vector<Then<bool>> waiting = std::exchange(guess->waiting, {});
    if (isRight) {
        guesses.erase(guess);
        if (right_.size() > messaging::usersMax) // more entries than users: some are of deleted users
            right_.clear();
        right_[user] = digest;
    }
    for (const Then<bool>& then : waiting)
        then(isRight);
}

} // namespace dsmsg::front
