// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/token/Rotate.h"

#include <QFile>
#include <QJsonDocument>

#include "app/cli/calls/Members.h"
#include "app/cli/calls/OneRequest.h"
#include "app/cli/output/Texts.h"
#include "app/cli/process/Interrupt.h"
#include "app/cli/token/SecretFile.h"
#include "app/cli/token/TokenOptions.h"
#include "app/cli/token/TokenText.h"
#include "core/base/NewSecret.h"

namespace dsmsg::cli {

namespace rotateParts {

using Method = client::HttpRequest::Method;

constexpr double marginSeconds = 60; ///< of the overlap that a rotation needs, beyond its timeout

class Rotation
{
public:
    Rotation(const CommandLine& line, client::Client::Options options)
        : line_(line)
        , options_(std::move(options))
        , name_(line.positional().at(1))
    {
    }

    /// Rotates the token. The previous secret must outlast the command: a repeated request may send it, and
    /// programs send it until their file is replaced. So a shorter overlap is set in a second step.
    int run(QJsonObject body)
    {
        secret_ = textAt(body, "token").toUtf8();
        if (const int code = prepare(); code != ExitCode::Ok)
            return code;
        const double needed = double(options_.limits.total.count()) / 1000 + marginSeconds;
        const double overlap = body.value(u"overlap").toDouble(needed);
        if (overlap < needed)
            body[u"overlap"] = needed;
        body[u"token"] = QString::fromLatin1(secret_);
        if (const int code = ask(Method::Post, tokenPath(name_) + "/rotate"_L1, body); code != ExitCode::Ok) {
            explainFailure(code);
            return code;
        }
        int code = keepSecret();
        if (code == ExitCode::Ok && overlap < needed)
            code = shortenOverlap(overlap);
        report();
        return code;
    }

private:
    int ask(Method method, const QString& path, const QJsonObject& body)
    {
        if (interrupt_.came())
            return ExitCode::Interrupted;
        client::Client client(options_);
        return runOneRequest(
            client, {method, path, QString(), compact(body)}, client::Client::To::Leader,
            [this](const QByteArray& answer) { answer_ = QJsonDocument::fromJson(answer).object(); });
    }

    /// The name of the token with this secret; empty: it is not valid, or no node confirms it.
    QString ownerOf(const QByteArray& secret) const
    {
        client::Client::Options options = options_;
        options.access.token = secret;
        options.access.tokenFile.clear();
        client::Client client(options);
        QString owner;
        client.request({Method::Get, u"/whoami"_s, {}, {}}, client::Client::To::AnyNode,
                       [&owner](const Result<QByteArray>& answer) {
                           if (answer)
                               owner = QJsonDocument::fromJson(*answer).object().value(u"name").toString();
                           QCoreApplication::exit();
                       });
        QCoreApplication::exec();
        return owner;
    }

    int prepare()
    {
        if (const int code = ask(Method::Get, u"/whoami"_s, {}); code != ExitCode::Ok)
            return code;
        isOwn_ = textAt(answer_, "name") == name_;
        if (line_.isSet("secret-file"))
            return ExitCode::Ok;
        if (!line_.isSet("out")) {
            secret_ = QByteArray::fromStdString(newSecret());
            return ExitCode::Ok;
        }
        client::Access former;
        former.tokenFile = line_.text("out");
        if (const QString owner = former.refresh() ? ownerOf(former.token) : QString();
            !owner.isEmpty() && owner != name_)
            return line_.wrongUsage(
                filled("%1 has the token %2, which is not %3; name another file with --out", former.tokenFile,
                       printable(owner), printable(name_)));
        auto file = SecretFile::prepare(line_.text("out"));
        if (!file) {
            complain(filled("the token is not rotated: %1", file.error().text));
            return ExitCode::Refused;
        }
        file_ = std::move(*file);
        secret_ = file_->secret;
        return ExitCode::Ok;
    }

    void explainFailure(int code) const
    {
        if (line_.isSet("secret-file"))
            return; // the command can be repeated as it is
        if (code == ExitCode::Refused && !(file_ && file_->isResumed)) {
            if (file_)
                QFile::remove(file_->pending);
        } else if (file_) {
            complain(
                filled("the cluster may have the new secret, which is in %1. Repeat this command: it uses "
                       "that secret again. If your own token is refused by then, use --token-file %1",
                       file_->pending));
        } else {
            complain(u"the cluster may have the new secret, which follows on stdout. Try it with dsmsg "
                     "whoami before you rotate again, because that would end the previous secret"_s);
            printSecret();
        }
    }

    int keepSecret() const
    {
        const auto replaced = file_ ? file_->replace() : Result<void>();
        if (replaced)
            return ExitCode::Ok;
        complain(filled("the token is rotated, but its new secret may still be in %1: %2", file_->pending,
                        replaced.error().text));
        return ExitCode::Refused;
    }

    int shortenOverlap(double seconds)
    {
        if (isOwn_) {
            options_.access.token = secret_;
            options_.access.tokenFile.clear();
        }
        const int code = ask(Method::Put, tokenPath(name_), objectWith({{"overlap", seconds}}));
        if (code != ExitCode::Ok)
            complain(u"the token is rotated, but the overlap may be longer than you asked for. "
                     "dsmsg token set NAME --overlap DURATION shortens it"_s);
        return code;
    }

    void printSecret() const
    {
        const QJsonObject object = objectWith({{"token", QString::fromLatin1(secret_)}});
        print(line_.isSet("json") ? compact(object) : secret_);
    }

    void report()
    {
        answer_.remove(u"token");
        const bool isShown = !file_ && !line_.isSet("secret-file");
        if (isShown)
            answer_[u"token"] = QString::fromLatin1(secret_);
        if (line_.isSet("json"))
            print(compact(answer_));
        else if (isShown)
            print(secret_);
        if (isShown)
            complain(u"keep this token: it is not shown again"_s);
        const QString end = overlapOf(answer_);
        complain(end.isEmpty() ? u"the previous secret is refused from now on"_s
                               : "the previous secret is valid until "_L1 + end);
        if (isOwn_)
            complain(
                u"a restore of an earlier backup brings back only the previous secret, so make a new backup"_s);
    }

    const CommandLine& line_;
    client::Client::Options options_;
    const QString name_;
    Interrupt interrupt_{[] { QCoreApplication::exit(ExitCode::Interrupted); }};
    bool isOwn_ = false; ///< the token in use is the one that is rotated
    std::optional<SecretFile> file_;
    QByteArray secret_;
    QJsonObject answer_; ///< to the last request that has succeeded
};

} // namespace rotateParts

int rotateToken(const CommandLine& line, client::Client::Options options, QJsonObject body)
{
    return rotateParts::Rotation(line, std::move(options)).run(std::move(body));
}

} // namespace dsmsg::cli
