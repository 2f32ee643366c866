// SPDX-License-Identifier: GPL-3.0-or-later
//
// The controls as a person uses them: ui/controls/*.qml, run by Qt Quick Test.
#include <QQmlEngine>
#include <QQuickStyle>
#include <QQuickWindow>
#include <QStringListModel>
#include <QtQuickTest>

#include "tests/support/Paths.h"

/// A list that is reset when it changes.
class Names : public QStringListModel
{
    Q_OBJECT

public:
    using QStringListModel::QStringListModel;
    Q_INVOKABLE void fill(int count) { setStringList(QStringList(count, QStringLiteral("name"))); }
};

class Setup : public QObject
{
    Q_OBJECT

public Q_SLOTS:
    static void applicationAvailable()
    {
        QQuickWindow::setGraphicsApi(QSGRendererInterface::Software);
        QQuickStyle::setStyle(QStringLiteral("Fusion"));
    }
    static void qmlEngineAvailable(QQmlEngine* engine)
    {
        engine->addImportPath(QStringLiteral("qrc:/qt/qml"));
        qmlRegisterSingletonInstance("Dsmsg.Test", 1, 0, "Names", new Names(engine));
    }
};

int main(int argc, char** argv)
{
    Setup setup;
    const QByteArray folder = dsmsg::test::sourcePath("tests/ui/controls").toLocal8Bit();
    return quick_test_main_with_setup(argc, argv, "controls", folder.constData(), &setup);
}

#include "tst_controls.moc"
