// SPDX-License-Identifier: GPL-3.0-or-later
//
// Imports a file: reads it, shows what is in it, and sends it when it is told to. Messages without an id get
// one made of the file's contents and the line, so that a file imported twice, or half and then whole, is
// stored once. Ids that are there stay, so that a copy of another cluster's messages can be completed later.
#pragma once

#include <atomic>
#include <memory>

#include <QUrl>
#include <QtQml/qqmlregistration.h>

#include "app/drafts/ImportReader.h"
#include "app/monitor/publish/SendRun.h"
#include "app/monitor/rows/Rows.h"

namespace dsmsg::monitor {

using drafts::BadLine;

class Publisher;

/// Lines that could not be read, and messages that were not stored, with their lines.
class ImportProblems : public dsmsg::monitor::RowModel
{
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("DraftImport.problems")

public:
    static constexpr int capacity = 1000;
    explicit ImportProblems(QObject* parent = nullptr);

    void add(const QList<BadLine>& lines); ///< what is beyond the capacity is left out
    void clear() { lines_.clear(); }

private:
    Rows<BadLine> lines_;
};

class DraftImport : public QObject
{
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("Session.draftImport")
    Q_PROPERTY(State state READ state NOTIFY changed)
    Q_PROPERTY(QString fileName READ fileName NOTIFY changed)
    Q_PROPERTY(QString format READ format NOTIFY changed)
    Q_PROPERTY(QString error READ error NOTIFY changed)         ///< why it Failed
    Q_PROPERTY(double progress READ progress NOTIFY progressed) ///< share of 1
    Q_PROPERTY(double messages READ messages NOTIFY changed)    ///< that can be sent
    Q_PROPERTY(double badLines READ badLines NOTIFY changed)
    Q_PROPERTY(double unaddressed READ unaddressed NOTIFY changed) ///< messages that name no recipient
    Q_PROPERTY(QString notes READ notes NOTIFY changed) ///< what to know before sending, a sentence a line
    Q_PROPERTY(
        QVariantList samples READ samples NOTIFY changed) ///< the first: {line, sender, recipient, payload}
    Q_PROPERTY(dsmsg::monitor::ImportProblems* problems READ problems CONSTANT)
    Q_PROPERTY(double sent READ sent NOTIFY progressed)
    Q_PROPERTY(double stored READ stored NOTIFY progressed)
    Q_PROPERTY(double rejected READ rejected NOTIFY progressed)
    Q_PROPERTY(double unknown READ unknown NOTIFY progressed)
    Q_PROPERTY(QString summary READ summary NOTIFY progressed)

public:
    enum State
    {
        Empty,
        Reading,
        Ready, ///< read, waits for send()
        Sending,
        Done,
        Failed
    };
    Q_ENUM(State)

    /// `publisher` outlives it.
    explicit DraftImport(Publisher& publisher, QObject* parent = nullptr);
    ~DraftImport() override;

    Q_INVOKABLE void read(const QUrl& file);
    Q_INVOKABLE void send();
    Q_INVOKABLE void cancel(); ///< of reading or sending
    Q_INVOKABLE void clear();

    State state() const { return state_; }
    QString fileName() const { return fileName_; }
    QString format() const { return file_ ? file_->format : QString(); }
    QString error() const { return error_; }
    double progress() const { return progress_; }
    double messages() const { return file_ ? double(file_->drafts.size()) : 0; }
    double badLines() const { return file_ ? double(file_->badCount) : 0; }
    double unaddressed() const { return file_ ? double(file_->unaddressed) : 0; }
    QString notes() const
    {
        return file_ ? (file_->notes + file_->doubts).join(QLatin1Char('\n')) : QString();
    }
    QVariantList samples() const;
    ImportProblems* problems() { return &problems_; }
    double sent() const { return double(figures_.sent); }
    double stored() const { return double(figures_.stored); }
    double duplicates() const { return double(figures_.duplicates); }
    double rejected() const { return double(figures_.notStored); }
    double unknown() const { return double(figures_.unknown); }
    QString summary() const;

Q_SIGNALS:
    void changed();
    void progressed();

private:
    void enter(State state);
    void haveRead(std::shared_ptr<const drafts::ImportedFile> file);
    void told(const load::Figures& figures);

    Publisher& publisher_;
    std::shared_ptr<std::atomic<bool>> cancelled_;
    std::shared_ptr<const drafts::ImportedFile> file_;
    ImportProblems problems_;
    State state_ = Empty;
    QString fileName_;
    QString error_;
    double progress_ = 0;
    load::Figures figures_;
    SendRun run_; ///< the last member, so that it is destroyed before the members that it uses
};

} // namespace dsmsg::monitor
