// SPDX-License-Identifier: GPL-3.0-or-later
//
// The text of a TextBox, and the part of it that its editor gets. Qt lays out all of an editor's text at
// once, and needs quadratic time for a line without a space: a minute for 1 MiB. So a large text stays here,
// and the editor shows its beginning, which cannot be changed.
#pragma once

#include <QObject>
#include <QString>
#include <QtQml/qqmlregistration.h>

namespace dsmsg::ui {

class TextExcerpt : public QObject
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QObject* editor READ editor WRITE setEditor NOTIFY editorChanged REQUIRED) ///< a TextEdit
    Q_PROPERTY(QString text READ text WRITE setText NOTIFY textChanged)
    Q_PROPERTY(QString shown READ shown NOTIFY shownChanged) ///< for the editor; typing does not change it
    Q_PROPERTY(bool cut READ cut NOTIFY shownChanged)        ///< `shown` is only the beginning

public:
    using QObject::QObject;

    /// Takes over the user's edits from the editor.
    Q_INVOKABLE void takeEdit();
    /// Whether the editor can take `added` beside the text.
    Q_INVOKABLE bool hasRoomFor(const QString& added) const;
    /// Replaces the editor's characters in [from, to), bypassing the editor. A range that covers all of them
    /// replaces the whole text.
    Q_INVOKABLE void replace(int from, int to, const QString& added);

    QObject* editor() const { return editor_; }
    void setEditor(QObject* editor);
    QString text() const { return text_; }
    void setText(const QString& text);
    QString shown() const { return shown_; }
    bool cut() const { return cut_; }

Q_SIGNALS:
    void editorChanged();
    void textChanged();
    void shownChanged();
    void edited(); ///< by the person

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QString written() const;

    QObject* editor_ = nullptr;
    QString text_;
    QString shown_;
    bool cut_ = false;
    bool showing_ = false; ///< the editor changes because it gets `shown`
};

} // namespace dsmsg::ui
