// The console translates the engine's settlement errors by code. tests/lint/wording.py checks that it knows every code.
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "ui/records/files/stored_reason.h"
#include "ui/shell/appearance.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace tekil::ui;
using namespace tekil::ui::reconciliation;

namespace {

QJsonObject reportIn(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? QJsonDocument::fromJson(file.readAll())[u"report"].toObject()
                                          : QJsonObject();
}

} // namespace

class ReasonsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { setLanguage(Language::Turkish); }
    void cleanup() { setLanguage(Language::English); }

    void rejectsAndFindingsOfTheSampleFilesAreTranslated()
    {
        const QDir folder(QString::fromStdString(tekil::test::sourceDirectory() + "/tests/data/settlement"));
        int count = 0;
        for (const QString& name : folder.entryList({u"*.expected.json"_s})) {
            const QJsonObject report = reportIn(folder.filePath(name));
            for (const QString& list : {u"rejects"_s, u"findings"_s})
                for (const QJsonArray items = report[list].toArray(); const QJsonValue item : items) {
                    const StoredReason reason(u"untranslated"_s, item[u"reason"].toObject());
                    QVERIFY2(reason.text() != u"untranslated"_s, qPrintable(name));
                    ++count;
                }
        }
        QVERIFY(count > 50);
    }

    void argumentsAreNestedAndNeverTranslated()
    {
        const StoredReason reason = StoredReason::fromColumns(
            u"whatever the engine wrote"_s,
            uR"({"code":"at_line","args":["5",{"code":"amount_invalid","args":["%2 fee",)"
            uR"({"code":"number_two_signs","args":[]}]}]})"_s);
        QCOMPARE(reason.text(), u"Satır 5: \"%2 fee\" geçerli bir tutar değil: iki işaret içeriyor"_s);
        QCOMPARE(reason.line(), 5);
        QVERIFY(reason.has(u"number_two_signs"_s));
        QVERIFY(!reason.has(u"file_empty"_s));
    }

    void rowsOfEarlierReleasesKeepTheirEnglish()
    {
        const StoredReason reason = StoredReason::fromColumns(u"line 4: the file is empty"_s, {});
        QCOMPARE(reason.text(), u"line 4: the file is empty"_s);
        QCOMPARE(reason.line(), 4);
    }

    void aCodeOfANewerEngineFallsBackToEnglish()
    {
        const StoredReason reason = StoredReason::fromColumns(
            u"line 4: something new"_s, uR"({"code":"at_line","args":["4",{"code":"new","args":[]}]})"_s);
        QCOMPARE(reason.text(), u"line 4: something new"_s);
    }
};

TEKIL_TEST(ReasonsTest)
#include "reasons_test.moc"
