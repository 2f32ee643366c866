// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/screenshots/PictureCheck.h"

#include <QColor>
#include <QFont>
#include <QQuickWindow>
#include <QVariant>
#include <algorithm>
#include <vector>

namespace dsmsg::monitor {

namespace {

constexpr int cell = 8;

QString words(const QRect& rect)
{
    return QStringLiteral("%1 x %2 at %3, %4")
        .arg(rect.width())
        .arg(rect.height())
        .arg(rect.x())
        .arg(rect.y());
}

/// The colour of a rectangle; nullopt: it has several.
std::optional<QRgb> onlyColour(const QImage& picture, const QRect& rect)
{
    const QRgb first = picture.pixel(rect.topLeft());
    for (int y = rect.top(); y <= rect.bottom(); ++y)
        for (int x = rect.left(); x <= rect.right(); ++x)
            if (picture.pixel(x, y) != first)
                return std::nullopt;
    return first;
}

using ColourGrid = std::vector<std::vector<std::optional<QRgb>>>;

ColourGrid coloursOf(const QImage& picture, const QRect& area)
{
    const auto columns = static_cast<std::size_t>(area.width() / cell);
    ColourGrid grid(static_cast<std::size_t>(area.height() / cell),
                    std::vector<std::optional<QRgb>>(columns));
    for (std::size_t row = 0; row < grid.size(); ++row)
        for (std::size_t column = 0; column < columns; ++column)
            grid[row][column] = onlyColour(picture, {area.x() + static_cast<int>(column) * cell,
                                                     area.y() + static_cast<int>(row) * cell, cell, cell});
    return grid;
}

bool isText(const QQuickItem* item)
{
    return item->inherits("QQuickText");
}

QString nameOf(const QQuickItem* item)
{
    return QString::fromLatin1(item->metaObject()->className()).section(QLatin1Char('_'), 0, 0);
}

bool isTitle(const QQuickItem* item, double textScale)
{
    const auto font = item->property("font").value<QFont>();
    constexpr int headingPixels = 16;
    return font.weight() >= QFont::DemiBold || font.pixelSize() >= headingPixels * textScale;
}

/// The bounding box of the item's letters, ignoring any clipping.
QRectF lettersOf(const QQuickItem* text)
{
    const QRectF painted(text->property("leftPadding").toReal(), 0, text->property("contentWidth").toReal(),
                         text->property("contentHeight").toReal());
    const double slack = text->width() - painted.width();
    const int alignment = text->property("effectiveHorizontalAlignment").toInt();
    const double left = alignment == Qt::AlignRight ? slack : alignment == Qt::AlignHCenter ? slack / 2 : 0;
    const int vertical = text->property("verticalAlignment").toInt();
    const double over = text->height() - painted.height();
    const double top = vertical == Qt::AlignBottom ? over : vertical == Qt::AlignVCenter ? over / 2 : 0;
    return text->mapRectToScene(QRectF(left, top, painted.width(), painted.height()));
}

QRectF inkOf(const QQuickItem* text)
{
    return lettersOf(text).intersected(visibleRect(text));
}

/// The panel around an item; null: none.
const QQuickItem* panelOf(const QQuickItem* item)
{
    for (item = item->parentItem(); item != nullptr; item = item->parentItem())
        for (const QMetaObject* type = item->metaObject(); type != nullptr; type = type->superClass())
            if (QByteArray(type->className()).startsWith("Panel_QML"))
                return item;
    return nullptr;
}

/// Whether horizontal scrolling reveals the rest of the item.
bool scrollsSideways(const QQuickItem* item)
{
    for (item = item->parentItem(); item != nullptr; item = item->parentItem())
        if (item->inherits("QQuickFlickable") && item->property("contentWidth").toReal() > item->width())
            return true;
    return false;
}

QRectF rectInParent(const QQuickItem* item)
{
    return {item->position(), item->size()};
}

/// Names an item by its type and the first text in it.
QString describedItem(QQuickItem* item)
{
    for (const QQuickItem* part : visibleItems(item))
        if (const QString text = part->property("text").toString(); isText(part) && !text.isEmpty())
            return QStringLiteral("%1 '%2'").arg(nameOf(item), text);
    return nameOf(item);
}

/// An opaque rectangle hides what was drawn before it.
bool hides(const QQuickItem* item, const QRectF& rect)
{
    return item->inherits("QQuickRectangle") && item->opacity() == 1 &&
           item->property("color").value<QColor>().alpha() == 255 && visibleRect(item).contains(rect);
}

} // namespace

QRect greatestBlank(const QImage& picture, const QRect& area)
{
    const ColourGrid grid = coloursOf(picture, area);
    const std::size_t columns = grid.empty() ? 0 : grid.front().size();
    std::vector<int> runs(columns, 0); // how many cells of the same colour end here, going up
    QRect best;
    for (std::size_t row = 0; row < grid.size(); ++row) {
        for (std::size_t column = 0; column < columns; ++column) {
            const auto& colour = grid[row][column];
            const bool goesOn = colour && row > 0 && grid[row - 1][column] == colour;
            runs[column] = !colour ? 0 : goesOn ? runs[column] + 1 : 1;
        }
        for (std::size_t first = 0; first < columns; ++first) {
            int height = runs[first];
            for (std::size_t last = first; last < columns && runs[last] > 0; ++last) {
                if (grid[row][last] != grid[row][first])
                    break;
                height = std::min(height, runs[last]);
                const int width = static_cast<int>(last - first + 1);
                if (width * height * cell * cell > best.width() * best.height())
                    best = QRect(area.x() + static_cast<int>(first) * cell,
                                 area.y() + (static_cast<int>(row) - height + 1) * cell, width * cell,
                                 height * cell);
            }
        }
    }
    return best;
}

QStringList blankRegions(const QImage& picture, const QRect& area, double share)
{
    const QRect blank = greatestBlank(picture, area);
    if (blank.width() * blank.height() <= share * area.width() * area.height())
        return {};
    return {QStringLiteral("nothing is in a region of %1").arg(words(blank))};
}

QStringList blankDrawings(const QImage& picture, QQuickItem* root)
{
    QStringList found;
    for (QQuickItem* item : visibleItems(root)) {
        if (!item->inherits("QQuickPaintedItem") && !item->inherits("dsmsg::monitor::PaintedOffThread"))
            continue;
        const QRect rect = visibleRect(item).toAlignedRect().intersected(picture.rect());
        if (rect.width() >= 96 && rect.height() >= 24 && onlyColour(picture, rect))
            found.append(QStringLiteral("%1 is blank (%2)").arg(nameOf(item), words(rect)));
    }
    return found;
}

QStringList elidedTitles(QQuickItem* root, double textScale)
{
    QStringList found;
    for (const QQuickItem* item : visibleItems(root))
        if (isText(item) && isTitle(item, textScale) && item->property("truncated").toBool())
            found.append(QStringLiteral("the title '%1' is cut off").arg(item->property("text").toString()));
    return found;
}

QStringList collidingTexts(QQuickItem* root)
{
    constexpr double touch = 3;
    const QList<QQuickItem*> items = visibleItems(root);
    QList<std::pair<qsizetype, QRectF>> inks; // by their places in `items`
    for (qsizetype at = 0; at < items.size(); ++at)
        if (isText(items[at]) && !items[at]->property("text").toString().isEmpty())
            inks.append({at, inkOf(items[at])});
    QStringList found;
    for (qsizetype i = 0; i < inks.size(); ++i)
        for (qsizetype j = i + 1; j < inks.size(); ++j) {
            const QRectF both = inks[i].second.intersected(inks[j].second);
            const auto lower = items.begin() + inks[i].first;
            const auto upper = items.begin() + inks[j].first;
            if (both.width() > touch && both.height() > touch &&
                std::none_of(lower, upper, [&](const QQuickItem* item) { return hides(item, both); }))
                found.append(
                    QStringLiteral("'%1' and '%2' are drawn over each other")
                        .arg((*lower)->property("text").toString(), (*upper)->property("text").toString()));
        }
    return found;
}

QStringList misplacedItems(QQuickItem* root)
{
    constexpr double over = 4;
    QStringList found;
    for (QQuickItem* layout : visibleItems(root)) {
        if (!layout->inherits("QQuickLayout"))
            continue;
        const QQuickItem* box = layout->parentItem();
        if (box->inherits("QQuickRectangle") && rectInParent(layout).bottom() > box->height() + 1)
            found.append(QStringLiteral("%1 runs out of its box").arg(describedItem(layout)));
        QList<QQuickItem*> items = layout->childItems();
        items.removeIf([](const QQuickItem* item) { return !item->isVisible() || item->size().isEmpty(); });
        for (qsizetype i = 0; i < items.size(); ++i) {
            if (rectInParent(items[i]).bottom() > layout->height() + over)
                found.append(QStringLiteral("%1 runs out of its layout").arg(describedItem(items[i])));
            for (qsizetype j = 0; j < i; ++j) {
                const QRectF both = rectInParent(items[i]).intersected(rectInParent(items[j]));
                if (both.width() > over && both.height() > over)
                    found.append(QStringLiteral("%1 lies on %2")
                                     .arg(describedItem(items[i]), describedItem(items[j])));
            }
        }
    }
    return found;
}

QStringList textsOutOfPanels(QQuickItem* root)
{
    constexpr double over = 1;
    QStringList found;
    for (const QQuickItem* item : visibleItems(root)) {
        const QQuickItem* panel = isText(item) ? panelOf(item) : nullptr;
        if (panel == nullptr || item->property("text").toString().isEmpty())
            continue;
        const QRectF inside = visibleRect(panel).adjusted(-over, -over, over, over);
        const QRectF ink = inkOf(item);
        if (!ink.isEmpty() && (ink.right() > inside.right() || ink.bottom() > inside.bottom()))
            found.append(QStringLiteral("'%1' runs out of its panel").arg(item->property("text").toString()));
    }
    return found;
}

QStringList clippedTexts(QQuickItem* root)
{
    constexpr double over = 1;
    QStringList found;
    for (const QQuickItem* item : visibleItems(root)) {
        const QString text = item->property("text").toString();
        if (!isText(item) || text.isEmpty() || scrollsSideways(item))
            continue;
        const QRectF letters = lettersOf(item);
        const QRectF seen = clippedRect(item, letters);
        // Three letters are about as wide as the font is high.
        const bool illegible = item->property("truncated").toBool() && letters.width() < letters.height();
        if (illegible || (!seen.isEmpty() && seen.width() < letters.width() - over))
            found.append(QStringLiteral("of '%1' a part is missing").arg(text));
    }
    return found;
}

QList<QQuickItem*> visibleItems(QQuickItem* root)
{
    QList<QQuickItem*> found;
    if (root == nullptr || !root->isVisible() || root->opacity() == 0)
        return found;
    if (!visibleRect(root).isEmpty())
        found.append(root);
    for (QQuickItem* child : root->childItems())
        found.append(visibleItems(child));
    return found;
}

QRectF visibleRect(const QQuickItem* item)
{
    return clippedRect(item, item->mapRectToScene(QRectF(0, 0, item->width(), item->height())));
}

QRectF clippedRect(const QQuickItem* item, QRectF rect)
{
    for (const QQuickItem* parent = item->parentItem(); parent != nullptr; parent = parent->parentItem())
        if (parent->clip())
            rect = rect.intersected(parent->mapRectToScene(QRectF(0, 0, parent->width(), parent->height())));
    if (item->window() != nullptr)
        rect = rect.intersected(QRectF(QPointF(), item->window()->size()));
    return rect;
}

} // namespace dsmsg::monitor
