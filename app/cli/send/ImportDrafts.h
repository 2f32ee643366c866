// SPDX-License-Identifier: GPL-3.0-or-later
//
// The messages of a table, a JSON list or an export of the monitor, read by the same code as in the monitor.
// The whole file is read first, so that all bad lines are known before anything is sent.
#pragma once

#include "app/cli/send/Drafts.h"
#include "app/drafts/ImportReader.h"

namespace dsmsg::cli {

class ImportDrafts : public Drafts
{
public:
    enum class Doubt
    {
        Ask, ///< asks for confirmation; in a script nothing is sent
        Allow,
        Show ///< a dry run: shows the messages, and then whether a real run would send them
    };
    /// `path`: "-" is stdin. `common`: defaults for fields that a message lacks. Prints notes about the file
    /// on stderr. Null: the file cannot be read, or is not to be sent.
    static std::unique_ptr<Drafts> read(const QString& path, client::Draft common, Doubt doubt);

    ImportDrafts(drafts::ImportedFile file, client::Draft common, Doubt doubt);

    Next next(client::Draft& draft) override;
    QString nameOf(quint64 number) const override;
    qint64 done() const override { return qint64(at_); }
    qint64 total() const override { return qint64(file_.drafts.size()); }

private:
    const drafts::ImportedFile file_;
    const client::Draft common_;
    bool owesRefusal_; ///< the real run would stop before the first message
    std::size_t at_ = 0;
};

} // namespace dsmsg::cli
