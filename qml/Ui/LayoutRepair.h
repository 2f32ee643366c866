// SPDX-License-Identifier: GPL-3.0-or-later
//
// Works around a fault of the layouts of Qt 6.4. A layout whose items have changed is laid out anew before
// the next frame. If it is moved or resized before that, it is laid out at once with its old items, and
// counts as done. A layout inside another one then stays so: a new item lies on the first one, and a text
// that has grown runs out of its box. So whenever a layout of the window moves, this has those inside it laid
// out again.
#pragma once

#include <QPointer>
#include <QQuickItem>
#include <QQuickWindow>
#include <QSet>
#include <QtQml/qqmlregistration.h>

namespace dsmsg::ui {

class LayoutRepair : public QObject
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QQuickWindow* window READ window WRITE setWindow REQUIRED)

public:
    using QObject::QObject;

    QQuickWindow* window() const { return window_; }
    void setWindow(QQuickWindow* window);

private:
    void findLayouts(QQuickItem* item);
    void watch(QQuickItem* layout);

    QPointer<QQuickWindow> window_;
    QSet<const QObject*> watched_;
};

} // namespace dsmsg::ui
