// Runs each test function under the C locale and the Turkish one, whose comma and dotless i must change nothing.
#pragma once

#include <QTest>

#include <clocale>

namespace tekil::test {

class BothLocalesTest : public QObject {
    Q_OBJECT

protected Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<QByteArray>("locale");
        QTest::newRow("C") << QByteArray("C");
        QTest::newRow("tr_TR.UTF-8") << QByteArray("tr_TR.UTF-8");
    }
    void init()
    {
        QFETCH_GLOBAL(QByteArray, locale);
        QVERIFY2(std::setlocale(LC_ALL, locale.constData()) != nullptr, "generate the locale tr_TR.UTF-8");
    }
    void cleanup() { std::setlocale(LC_ALL, "C"); }
};

} // namespace tekil::test
