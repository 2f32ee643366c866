// SPDX-License-Identifier: GPL-3.0-or-later
#include "qml/Ui/TextExcerpt.h"

#include <algorithm>

#include <QEvent>
#include <QQuickTextDocument>
#include <QScopedValueRollback>
#include <QTextDocument>

namespace dsmsg::ui {

namespace {

struct TextBounds
{
    qsizetype characters;
    qsizetype lines;
};
constexpr TextBounds editable{12'000, 400};
constexpr TextBounds excerpt{4'000, 150};

/// The length of the longest beginning within the bounds.
qsizetype lengthWithin(QStringView text, TextBounds bounds)
{
    const qsizetype end = std::min(text.size(), bounds.characters);
    for (qsizetype at = 0; at < end; ++at) {
        const bool endsLine = text[at].direction() == QChar::DirB || text[at] == QChar::LineSeparator;
        if (endsLine && --bounds.lines == 0)
            return at;
    }
    return end < text.size() && text[end].isLowSurrogate() ? end - 1 : end;
}

bool isEditable(QStringView text)
{
    return lengthWithin(text, editable) == text.size();
}

} // namespace

void TextExcerpt::setEditor(QObject* editor)
{
    editor_ = editor;
    editor_->installEventFilter(this);
    Q_EMIT editorChanged();
}

/// A read-only TextEdit of Qt 6.4 claims every key, so that no shortcut of the window works while it has the
/// focus.
bool TextExcerpt::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() != QEvent::ShortcutOverride || !watched->property("readOnly").toBool())
        return false;
    event->ignore();
    return true;
}

/// toPlainText() would turn spaces that do not break into ordinary ones.
QString TextExcerpt::written() const
{
    const QTextDocument* document =
        editor_->property("textDocument").value<QQuickTextDocument*>()->textDocument();
    return document->toRawText().replace(QChar::ParagraphSeparator, QLatin1Char('\n'));
}

void TextExcerpt::setText(const QString& text)
{
    if (text == text_)
        return;
    text_ = text;
    cut_ = !isEditable(text);
    shown_ = cut_ ? text.left(lengthWithin(text, excerpt)) : text;
    {
        const QScopedValueRollback showing(showing_, true);
        Q_EMIT shownChanged();
    }
    Q_EMIT textChanged();
}

void TextExcerpt::takeEdit()
{
    if (showing_ || cut_)
        return;
    const QString now = written();
    if (now == text_)
        return;
    text_ = now;
    Q_EMIT textChanged();
    Q_EMIT edited();
}

bool TextExcerpt::hasRoomFor(const QString& added) const
{
    return !cut_ && isEditable(text_ + added);
}

void TextExcerpt::replace(int from, int to, const QString& added)
{
    QString now = written();
    if (cut_ && to - from < now.size())
        return;
    setText(now.replace(from, to - from, added));
    Q_EMIT edited();
}

} // namespace dsmsg::ui
