// SPDX-License-Identifier: GPL-3.0-or-later
#include <QTest>

#include "core/base/PlainText.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace std::string_literals;

class TestPlainText : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void isReadAsItWasSaved_data()
    {
        QTest::addColumn<std::string>("saved");
        QTest::addColumn<std::string>("text");
        QTest::newRow("UTF-8") << "Gr\xc3\xbc\xc3\x9f"
                                  "e\r\n"s
                               << "Gr\xc3\xbc\xc3\x9f"
                                  "e\r\n"s;
        QTest::newRow("nothing") << ""s
                                 << ""s;
        QTest::newRow("one letter") << "a"s
                                    << "a"s;
        QTest::newRow("UTF-8 with a mark") << "\xef\xbb\xbfhi"s
                                           << "hi"s;
        QTest::newRow("a mark further on is text") << "a\xef\xbb\xbf"s
                                                   << "a\xef\xbb\xbf"s;
        QTest::newRow("UTF-16 little endian") << "\xff\xfeh\0\xfc\0"s
                                              << "h\xc3\xbc"s;
        QTest::newRow("UTF-16 big endian") << "\xfe\xff\0h\0\xfc"s
                                           << "h\xc3\xbc"s;
        QTest::newRow("UTF-16 without a mark") << "h\0\xfc\0"s
                                               << "h\xc3\xbc"s;
        QTest::newRow("UTF-16 big endian without a mark") << "\0h\0\xfc"s
                                                          << "h\xc3\xbc"s;
    }

    void isReadAsItWasSaved()
    {
        QFETCH(std::string, saved);
        QFETCH(std::string, text);
        const auto read = plainText(saved);
        QVERIFY2(read.ok(), read.ok() ? "" : read.error().text.c_str());
        QCOMPARE(*read, text);
    }

    void comesInPiecesOfAnySize()
    {
        const std::string utf8 = "{\"p\":\"\xf0\x9f\x90\x98\"}\n{}\n"; // the emoji is two UTF-16 units
        const QString text = QString::fromStdString(utf8);
        QStringEncoder little(QStringConverter::Utf16LE, QStringConverter::Flag::WriteBom);
        QStringEncoder big(QStringConverter::Utf16BE);
        for (const std::string& saved :
             {utf8, QByteArray(little(text)).toStdString(), QByteArray(big(text)).toStdString()}) {
            for (const std::size_t size : {1U, 3U, 100U}) {
                PlainTextPieces pieces;
                std::string read;
                for (std::size_t at = 0; at < saved.size(); at += size)
                    read += *pieces.add(std::string_view(saved).substr(at, size));
                QCOMPARE(read + *pieces.add({}), utf8);
            }
        }
        PlainTextPieces cutOff;
        QVERIFY(cutOff.add("\xff\xfeh\0i"s).ok());
        QVERIFY(!cutOff.add({}).ok());
    }

    void isNotGuessed()
    {
        const auto codePage = plainText("one\ntwo\nGr\xfc\xdf"
                                        "e\n");
        QVERIFY(!codePage.ok());
        QVERIFY2(codePage.error().text.starts_with("line 3 is not UTF-8"), codePage.error().text.c_str());
        QVERIFY(!plainText("\xff\xfeh\0i"s).ok());        // cut off within a letter
        QVERIFY(!plainText("\xff\xfe\x00\xd8h\0"s).ok()); // half of a surrogate pair
    }
};

DSMSG_SUITE(TestPlainText)
#include "tst_plain_text.moc"
