// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/work/WorkConcerns.h"

#include <algorithm>

#include <QCoreApplication>

#include "qml/Ui/Format.h"

namespace dsmsg::monitor::work {

namespace {

using ui::Format;

constexpr qsizetype namedMax = 2; ///< of one kind
constexpr qsizetype detailMax = 240;
constexpr double oldJobS = 15 * 60;
constexpr double farBehind = 1000; ///< messages
constexpr double farBehindS = 60;
constexpr double endsVerySoonS = 3 * 86'400;

QVariantMap argument(const char* name, const QString& value)
{
    return {{QLatin1String(name), value}};
}

Concern ofQueue(Concern::Kind kind, const QueueLoad& queue, const QString& text, const QString& detail)
{
    return {.kind = kind,
            .text = text.arg(quoted(queue.name)),
            .detail = detail,
            .place = QStringLiteral("queues"),
            .arguments = argument("queue", queue.name)};
}

Concern ofList(Concern::Kind kind, const char* show, const QString& text)
{
    return {.kind = kind,
            .text = text,
            .place = QStringLiteral("queues"),
            .arguments = argument("show", QLatin1String(show))};
}

class Survey
{
    Q_DECLARE_TR_FUNCTIONS(WorkConcerns)

public:
    explicit Survey(const View& view)
        : view_(view)
    {
    }

    QList<Concern> run()
    {
        deadJobs();
        noWorkers();
        growing();
        oldJobs();
        paused();
        inboxes();
        bridges();
        disks();
        expiries();
        unseen();
        std::ranges::stable_sort(all_, {}, [](const Concern& one) {
            return std::pair(-static_cast<int>(one.severity), one.kind);
        });
        return std::move(all_);
    }

private:
    void add(QList<Concern> ofKind, const QString& summary)
    {
        if (!ofKind.isEmpty())
            ofKind.first().summary = summary;
        all_ += ofKind;
    }

    /// The queues for which `measure` is above 0, the greatest first.
    template <class Measure>
    QList<QueueLoad> ranked(const Measure& measure) const
    {
        QList<QueueLoad> queues = view_.queues.queues;
        queues.removeIf([&](const QueueLoad& queue) { return std::invoke(measure, queue) <= 0; });
        std::ranges::stable_sort(queues, std::greater(), measure);
        return queues;
    }

    /// Neither a pause nor missing workers explain its backlog.
    bool isWorkedOn(const QueueLoad& queue) const
    {
        const bool lacksWorkers = view_.unattended.count > 0 && queue.idleS >= idleLeastS;
        return !queue.paused && !lacksWorkers;
    }

    static QString waiting(const QueueLoad& queue)
    {
        return counted(queue.waiting, tr("1 job waits"), tr("%1 jobs wait"));
    }

    void deadJobs()
    {
        const QList<QueueLoad> queues = ranked(&QueueLoad::dead);
        if (queues.isEmpty())
            return;
        const auto jobs = [](double dead) { return counted(dead, tr("1 dead job"), tr("%1 dead jobs")); };
        const QueueLoad& worst = queues.first();
        QList<Concern> found{ofQueue(Concern::DeadJobs, worst, tr("%1 in %2").arg(jobs(worst.dead)),
                                     tr("They do not run again until they are revived."))};
        found.first().arguments.insert(QStringLiteral("state"), QStringLiteral("dead"));
        const QueueTotals& totals = view_.queues.totals;
        if (totals.queuesWithDead > 1)
            found.append(ofList(
                Concern::DeadJobs, "dead",
                tr("%1 in %2")
                    .arg(jobs(totals.dead - worst.dead),
                         counted(totals.queuesWithDead - 1, tr("1 other queue"), tr("%1 other queues")))));
        add(found, jobs(totals.dead));
    }

    void noWorkers()
    {
        const QueuePage& page = view_.unattended;
        if (page.queues.isEmpty())
            return;
        const QueueLoad& worst = page.queues.first();
        QList<Concern> found{
            ofQueue(Concern::NoWorkers, worst, tr("%1 has no workers"),
                    tr("%1. No worker has asked for %2.").arg(waiting(worst), Format::seconds(worst.idleS)))};
        if (page.count > 1)
            found.append(ofList(Concern::NoWorkers, "idle",
                                counted(page.count - 1, tr("1 other queue has no workers"),
                                        tr("%1 other queues have no workers"))));
        add(found, counted(page.count, tr("1 queue without workers"), tr("%1 queues without workers")));
    }

    void growing()
    {
        const QList<QueueLoad> queues = ranked(
            [this](const QueueLoad& queue) { return queue.paused ? 0 : view_.growth.value(queue.name); });
        QList<Concern> found;
        for (const QueueLoad& queue : queues.mid(0, namedMax))
            found.append(ofQueue(Concern::Growing, queue, tr("The backlog of %1 grows"),
                                 tr("%1, and %2 more each minute.")
                                     .arg(waiting(queue), Format::count(view_.growth.value(queue.name)))));
        if (queues.size() > namedMax)
            found.append(ofList(Concern::Growing, "worst", tr("More backlogs grow")));
        add(found, queues.size() == 1 ? tr("a growing backlog") : tr("growing backlogs"));
    }

    void oldJobs()
    {
        const QList<QueueLoad> queues = ranked([this](const QueueLoad& queue) {
            const bool explained = !isWorkedOn(queue) || view_.growth.contains(queue.name);
            return queue.waiting > 0 && queue.oldestS >= oldJobS && !explained ? queue.oldestS : 0;
        });
        QList<Concern> found;
        for (const QueueLoad& queue : queues.mid(0, 1))
            found.append(
                ofQueue(Concern::OldJobs, queue, tr("Jobs wait long in %1"),
                        tr("%1. The oldest is %2 old.").arg(waiting(queue), Format::seconds(queue.oldestS))));
        if (queues.size() > 1)
            found.append(ofList(Concern::OldJobs, "worst", tr("Jobs wait long in other queues, too")));
        add(found, tr("jobs that wait long"));
    }

    void paused()
    {
        const auto held = [](const QueueLoad& queue) { return queue.paused ? queue.waiting : 0; };
        const QList<QueueLoad> queues = ranked(held);
        for (const QueueLoad& queue : queues.mid(0, namedMax)) {
            all_.append(ofQueue(Concern::Paused, queue, tr("%1 is paused"), waiting(queue) + u'.'));
            all_.last().severity = VerdictSeverity::Neutral;
        }
    }

    void inboxes()
    {
        QList<InboxLoad> behind = view_.inboxes.inboxes;
        behind.removeIf([](const InboxLoad& inbox) {
            return inbox.waiting < farBehind || (inbox.oldestS >= 0 && inbox.oldestS < farBehindS);
        });
        const QString unread =
            view_.inboxes.counted ? tr("%1 messages are unread.") : tr("Up to %1 messages are unread.");
        QList<Concern> found;
        for (const InboxLoad& inbox : behind.mid(0, namedMax))
            found.append({.kind = Concern::InboxBehind,
                          .text = tr("The inbox %1 is far behind").arg(quoted(inbox.name)),
                          .detail = unread.arg(Format::count(inbox.waiting)),
                          .place = QStringLiteral("queues"),
                          .arguments = argument("inbox", inbox.name)});
        if (behind.size() > namedMax)
            found.append(ofList(Concern::InboxBehind, "inboxes", tr("More inboxes are far behind")));
        add(found, behind.size() == 1 ? tr("an inbox far behind") : tr("inboxes far behind"));
    }

    /// The overview lists all bridges below the concerns.
    void bridges()
    {
        QList<Concern> stuck;
        QList<Concern> refusing;
        for (const Bridge& bridge : view_.bridges) {
            Concern concern{.place = QStringLiteral("bridge"), .arguments = argument("name", bridge.name)};
            if (!bridge.works) {
                concern.kind = Concern::StuckBridge;
                concern.severity = VerdictSeverity::Critical;
                concern.text = tr("The bridge %1 is stuck").arg(quoted(bridge.name));
                concern.detail = bridge.trouble.isEmpty() ? tr("It does not report. Is dsmsg-bridge running?")
                                                          : quoted(bridge.trouble, detailMax);
                stuck.append(concern);
            } else if (bridge.setAside > 0) {
                concern.kind = Concern::SetAside;
                concern.text = tr("The bridge %1 has set messages aside").arg(quoted(bridge.name));
                concern.detail =
                    counted(bridge.setAside, tr("1 message was refused."), tr("%1 messages were refused."));
                refusing.append(concern);
            }
        }
        add(stuck.mid(0, namedMax),
            counted(double(stuck.size()), tr("1 stuck bridge"), tr("%1 stuck bridges")));
        add(refusing.mid(0, namedMax), tr("messages that a bridge has set aside"));
    }

    /// The disks fill at similar rates, so only the one that will be full first is named.
    void disks()
    {
        constexpr double verySoonS = 3600;
        const auto first = std::ranges::min_element(view_.disks, {}, &FillingDisk::fullInS);
        if (first == view_.disks.end())
            return;
        add({{.kind = Concern::DiskFills,
              .severity = first->fullInS < verySoonS ? VerdictSeverity::Critical : VerdictSeverity::Warning,
              .text = tr("The disk of %1 is full in %2")
                          .arg(quoted(first->node), Format::seconds(first->fullInS)),
              .detail = quoted(first->advice, detailMax),
              .place = QStringLiteral("storage")}},
            counted(double(view_.disks.size()), tr("1 disk that fills"), tr("%1 disks that fill")));
    }

    static QString subjectOf(const Expiry& expiry)
    {
        if (expiry.kind == u"token")
            return tr("A token");
        const bool ofPeers = expiry.kind.startsWith(u"peer_");
        if (expiry.kind.endsWith(u"authority"))
            return ofPeers ? tr("The authority for peers") : tr("The certificate authority");
        return (ofPeers ? tr("The peer certificate of %1") : tr("The certificate of %1"))
            .arg(quoted(expiry.node));
    }

    void expiries()
    {
        QList<Expiry> soonest = view_.expiries;
        std::ranges::stable_sort(soonest, {}, &Expiry::endsTs);
        QList<Concern> found;
        QStringList subjects; // every node warns of the same token and authority
        for (const Expiry& expiry : soonest) {
            const QString subject = subjectOf(expiry);
            if (subjects.contains(subject))
                continue;
            subjects.append(subject);
            const double leftS = expiry.endsTs - view_.nowTs;
            found.append(
                {.kind = Concern::Expires,
                 .severity = leftS < endsVerySoonS ? VerdictSeverity::Critical : VerdictSeverity::Warning,
                 .text = leftS > 0 ? tr("%1 expires in %2").arg(subject, Format::seconds(leftS))
                                   : tr("%1 has expired").arg(subject),
                 .detail = quoted(expiry.warning, detailMax),
                 .place = expiry.kind == u"token" ? QStringLiteral("access") : QStringLiteral("node"),
                 .arguments = argument("name", expiry.node)});
        }
        all_ += found.mid(0, 2 * namedMax);
    }

    void note(const QString& text, const QString& detail)
    {
        all_.append({.severity = VerdictSeverity::Neutral, .text = text, .detail = detail});
    }

    void unseen()
    {
        const QueuePage& queues = view_.queues;
        const InboxPage& inboxes = view_.inboxes;
        if (queues.sight == Sight::Hidden)
            note(tr("The queues are hidden from this token"), quoted(queues.problem, detailMax));
        else if (queues.sight == Sight::Failed)
            note(tr("The leader does not list its queues"), quoted(queues.problem, detailMax));
        else if (!queues.whole)
            note(tr("Only some queues can be seen"), tr("Nothing is known of the others."));
        if (queues.older)
            note(tr("The leader runs an older version"),
                 tr("It does not say which queues lack workers, or when certificates and tokens expire."));
        if (inboxes.sight == Sight::Hidden)
            note(tr("The inboxes are hidden from this token"), quoted(inboxes.problem, detailMax));
        else if (inboxes.sight == Sight::Failed)
            note(tr("The leader does not list its inboxes"), quoted(inboxes.problem, detailMax));
        else if (!inboxes.whole)
            note(tr("Only some inboxes can be seen"), tr("Nothing is known of the others."));
    }

    const View& view_;
    QList<Concern> all_;
};

} // namespace

QList<Concern> concernsOf(const View& view)
{
    return Survey(view).run();
}

QString counted(double number, const QString& one, const QString& many)
{
    return number == 1 ? one : many.arg(Format::count(number));
}

} // namespace dsmsg::monitor::work
