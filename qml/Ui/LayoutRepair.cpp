// SPDX-License-Identifier: GPL-3.0-or-later
#include "qml/Ui/LayoutRepair.h"

#include <QLibraryInfo>
#include <QVersionNumber>

namespace dsmsg::ui {

namespace {

bool isLayoutItem(const QQuickItem* item)
{
    return item != nullptr && item->inherits("QQuickLayout");
}

/// An outermost layout is laid out at its polish in any case.
void polishInnerLayouts(QQuickItem* layout)
{
    if (isLayoutItem(layout->parentItem()))
        layout->polish();
    const QList<QQuickItem*> children = layout->childItems();
    for (QQuickItem* child : children) {
        if (isLayoutItem(child))
            polishInnerLayouts(child);
    }
}

} // namespace

void LayoutRepair::setWindow(QQuickWindow* window)
{
    if (window_)
        window_->disconnect(this);
    window_ = window;
    // Nothing announces a new item, so each frame looks for them.
    if (window != nullptr && QLibraryInfo::version() < QVersionNumber(6, 6))
        connect(window, &QQuickWindow::afterAnimating, this, [this] { findLayouts(window_->contentItem()); });
}

void LayoutRepair::findLayouts(QQuickItem* item)
{
    const QList<QQuickItem*> children = item->childItems();
    if (children.isEmpty() || !item->isVisible())
        return;
    if (!watched_.contains(item) && isLayoutItem(item))
        watch(item);
    for (QQuickItem* child : children)
        findLayouts(child);
}

void LayoutRepair::watch(QQuickItem* layout)
{
    watched_.insert(layout);
    connect(layout, &QObject::destroyed, this, [this](const QObject* gone) { watched_.remove(gone); });
    for (const auto moved : {&QQuickItem::xChanged, &QQuickItem::yChanged, &QQuickItem::widthChanged,
                             &QQuickItem::heightChanged})
        connect(layout, moved, this, [layout] { polishInnerLayouts(layout); });
    if (isLayoutItem(layout->parentItem())) // it may have moved before it was found
        layout->polish();
}

} // namespace dsmsg::ui
