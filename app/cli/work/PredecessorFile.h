// SPDX-License-Identifier: GPL-3.0-or-later
//
// A temporary file with all predecessors of a job and their results, as a JSON array. Only the first ones
// come with the job. The others are fetched page by page, and go straight into the file.
#pragma once

#include <QTemporaryFile>

#include "core/client/QueueAdmin.h"

namespace dsmsg::cli {

class PredecessorFile : public QObject
{
public:
    /// Gets why the file is not complete; empty: it is.
    using Done = std::function<void(const QString& problem)>;

    PredecessorFile(client::Client& client, const QString& queue, quint64 seq, Done done);

    /// `done` is called once, perhaps at once, and may destroy this object. That also removes the file.
    void fill(const client::QueueJob& job);
    QString path() const { return file_.fileName(); }

private:
    void add(const client::RelatedPage& page);
    void finish(const QString& problem);

    const client::QueueAdmin queue_;
    const quint64 seq_;
    Done done_;
    QTemporaryFile file_;
    bool isEmpty_ = true;
};

} // namespace dsmsg::cli
