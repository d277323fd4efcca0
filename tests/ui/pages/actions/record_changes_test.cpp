// The rows of a preview name their record when an action changes several.
#include "tests/support/test_main.h"
#include "ui/records/actions/record_changes.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QTest>

using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class RecordChangesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aReservationIsNamedAfterItsOperation_data()
    {
        QTest::addColumn<QString>("object");
        QTest::addColumn<QString>("title");
        QTest::newRow("payment") << "payment" << "Payment";
        QTest::newRow("refund") << "refund" << "Refund";
        QTest::newRow("withdrawal") << "withdrawal" << "Withdrawal";
    }

    void aReservationIsNamedAfterItsOperation()
    {
        QFETCH(QString, object);
        QFETCH(QString, title);
        const auto change = [](const QString& of, const char* id, const char* name, const char* from, const char* to) {
            return QJsonObject{
                {u"object"_s, of},         {u"id"_s, QLatin1String(id)},       {u"name"_s, QLatin1String(name)},
                {u"field"_s, u"status"_s}, {u"before"_s, QLatin1String(from)}, {u"after"_s, QLatin1String(to)}};
        };
        const QJsonArray changes{change(object, "a", "A-1", "Unknown", "Completed"),
                                 change(object, "b", "", "Unknown", "Failed"),
                                 change(u"reservation"_s, "a", "", "Active", "Finalized"),
                                 change(u"reservation"_s, "b", "", "Active", "Released")};
        QStringList labels;
        for (const ChangeRow& row : actions::recordChangesOf({{u"changes"_s, changes}}, u"TRY"_s).rows)
            labels << row.label;
        QCOMPARE(labels, QStringList({title + u" · A-1"_s, title, u"Reservation · A-1"_s, u"Reservation"_s}));
    }
};

TEKIL_TEST(RecordChangesTest)
#include "record_changes_test.moc"
