// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads ahead in another source, to find out whether its messages are a graph that fits into one request. If
// they are not, it passes them on unchanged. A pipe may never end, so it waits for one only briefly.
#pragma once

#include <list>

#include <QTimer>

#include "app/cli/send/Drafts.h"

namespace dsmsg::cli {

class GraphDrafts : public Drafts
{
public:
    explicit GraphDrafts(std::unique_ptr<Drafts> source);

    std::optional<QList<client::Draft>> takeGraph() override;
    Next next(client::Draft& draft) override;
    QString nameOf(quint64 number) const override { return source_->nameOf(number); }
    qint64 done() const override { return source_->done(); }
    qint64 total() const override { return source_->total(); }

private:
    /// One answer of the source.
    struct Read
    {
        client::Draft draft;
        Next next = Next::End;
        quint64 taken = 0;
        QString problem;
    };

    Read& readOne();
    QList<client::Draft> conclude();

    const std::unique_ptr<Drafts> source_;
    std::list<Read> ahead_;
    qsizetype bytes_ = 0; ///< of the request that would carry `ahead_`
    bool isGraph_ = false;
    bool isLooking_ = true;
    QTimer timeout_; ///< for the end of a pipe
};

} // namespace dsmsg::cli
