// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/example/ExampleJobs.h"

#include <array>

#include <QJsonDocument>
#include <QJsonObject>

#include "app/monitor/example/ExampleNames.h"

namespace dsmsg::monitor {

namespace {

constexpr int firstOrderNumber = 1000;
constexpr int invoicePages = 3;
constexpr Milliseconds timeOfPage{1000};
constexpr Milliseconds timeOfMail{400};
constexpr int busyMailboxEvery = 5;
constexpr int wrongAddressEvery = 150; ///< five minutes; the first one comes within seconds

client::QueueQuery exampleWorker(const QString& queue, const char* name)
{
    client::QueueQuery query;
    query.queue = queue;
    query.atOnce = 3;
    query.worker = QLatin1String(name);
    return query;
}

client::Draft exampleJob(const QString& queue, const QString& payload)
{
    client::Draft draft;
    draft.sender = QStringLiteral("example-shop");
    draft.recipient = queue;
    draft.payload = payload.toUtf8();
    draft.ttl = exampleNames::keptSeconds; // no rule of retention removes a dead job
    return draft;
}

int orderNumberOf(const client::QueueJob& job)
{
    return QJsonDocument::fromJson(job.message.payload).object().value(u"order").toInt();
}

QString customerOfOrder(int order)
{
    static constexpr std::array names{"anna", "ben", "cleo", "dev", "emma", "farid", "greta"};
    return QLatin1String(names.at(static_cast<std::size_t>(order) % names.size())) +
           QLatin1String("@example.com");
}

} // namespace

ExampleJobs::ExampleJobs(client::Client& client)
    : client_(client)
    , printer_(client.work(exampleWorker(exampleNames::invoices, "printer-1"),
                           [this](const client::QueueJob& job) { print(job, 1); }))
    , mailer_(client.work(exampleWorker(exampleNames::mail, "mailer-1"), [this](const client::QueueJob& job) {
        QTimer::singleShot(timeOfMail, this, [this, job] { sendMail(job); });
    }))
{
}

void ExampleJobs::order(int beat)
{
    const int order = firstOrderNumber + beat;
    const QString payload = QStringLiteral(R"({"order":%1,"customer":"%2","euro":%3})")
                                .arg(order)
                                .arg(customerOfOrder(order))
                                .arg(12 + beat % 17 * 7);
    client_.send(exampleJob(exampleNames::invoices, payload), [](const client::SendResult&) {});
}

void ExampleJobs::print(const client::QueueJob& job, int page)
{
    if (page <= invoicePages) {
        printer_->reportProgress(
            job.lease, QStringLiteral(R"({"page":%1,"of":%2})").arg(page).arg(invoicePages).toUtf8());
        return QTimer::singleShot(timeOfPage, this, [this, job, page] { print(job, page + 1); });
    }
    const int order = orderNumberOf(job);
    const QString mail = QStringLiteral(R"({"order":%1,"to":"%2","attach":"invoice-%1.pdf"})")
                             .arg(order)
                             .arg(customerOfOrder(order));
    client::QueueResult result;
    result.result =
        QStringLiteral(R"({"file":"invoice-%1.pdf","pages":%2})").arg(order).arg(invoicePages).toUtf8();
    result.send = {exampleJob(exampleNames::mail, mail)};
    printer_->settle(job.lease, result);
}

void ExampleJobs::sendMail(const client::QueueJob& job)
{
    using Do = client::QueueResult::Do;
    const int order = orderNumberOf(job);
    const int beat = order - firstOrderNumber;
    client::QueueResult result;
    if (beat % wrongAddressEvery == 2)
        result = {Do::Dead, QStringLiteral("550 there is no mailbox %1").arg(customerOfOrder(order))};
    else if (beat % busyMailboxEvery == 0 && job.attempt == 1)
        result = {Do::Retry, QStringLiteral("451 the mail server is busy")};
    else
        result.result = R"({"answer":"250 accepted"})";
    mailer_->settle(job.lease, result);
}

void ExampleJobs::end()
{
    printer_->stop();
    mailer_->stop();
}

} // namespace dsmsg::monitor
