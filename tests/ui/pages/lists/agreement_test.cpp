// Every list and total reads the record, and every count is that of the rows that it stands for.
#include "tests/ui/pages/lists/every_list.h"
#include "ui/records/operation/operation.h"
#include "ui/toolkit/widgets/inputs/controls.h"

#include <QRegularExpression>

using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class AgreementTest : public ConsoleTest {
    Q_OBJECT

    std::string sql(const std::string& text) const { return m_console->sql(text); }
    QString text(const std::string& query) const { return QString::fromStdString(sql(query)); }
    ListPage* list(const QString& page, const QString& filter = {}) const
    {
        m_window->showPage(page);
        m_window->page()->showFiltered(filter);
        m_window->page()->refreshNow();
        settle();
        return static_cast<ListPage*>(m_window->page());
    }
    static QString cell(const ListPage* list, const QString& id, const QString& column)
    {
        return list->model()->index(list->model()->rowOf(id), list->model()->columnOf(column)).data().toString();
    }
    void declineLate(const std::string& id) const
    {
        sql("select * from tekil.finish_operations('{" + id
            + "}', '{1}', '{null}', '{declined}', '{null}', "
              "'{do_not_honor}', '{200}', array['{}'], '00000000-0000-7000-8000-0000000000ff', '{t}')");
    }
    void postDifference(const std::string& id) const
    {
        const std::string number = sql("select min(case_id) from tekil.reconciliation_case where operation_id = '" + id
                                       + "'");
        m_console->seed().approve("finance1", m_console->seed().request("operations1", "book_difference", number));
        QCOMPARE(m_console->seed().executeActions(), "executed");
    }
    // Runs the engine's job until it has counted and summarized every payment.
    bool rollUp() const
    {
        sql("select tekil.roll_up_insights(1000)");
        sql("select tekil.summarize_payments(1)");
        return sql("select counted_from = '-infinity' and not exists (select from tekil.insight_change) "
                   "and payments = (select count(*) from tekil.payment) from tekil.insight_progress")
               == "t";
    }
    // Compares the Payments list, the list behind the Overview, the search box and Insights with console.record.
    void expectAgreement() const
    {
        QTRY_VERIFY_WITH_TIMEOUT(rollUp(), kWait);
        for (const QString& id : text("select string_agg(operation_id::text, ' ') from tekil.payment "
                                      "where invoice_id not like 'filler%'")
                                     .split(u' ')) {
            const Operation record = operationOf(
                jsonOf(text("select to_jsonb(r) from console.record r where record_id = '" + id.toStdString() + "'")));
            const QString status = statusWord(record.shownStatus).word;
            const QString amount = amountText(record.amount()).section(u' ', 0, 0);
            for (const ListPage* page : {list(u"payments"_s), list(u"requests"_s, u"flow:operations"_s)}) {
                QCOMPARE(cell(page, id, u"state"_s).remove(u", money held"_s), status);
                QCOMPARE(cell(page, id, u"amount"_s), amount);
            }
            QVERIFY2(list(u"payments"_s, u"amount:"_s + amount)->model()->rowOf(id) >= 0, qPrintable(amount));
            const FindHit hit = search(m_window, id, u"record"_s).value(0);
            QCOMPARE(hit.detail.section(u" · "_s, 0, 0) + hit.amount, status + amountText(record.amount()));
        }
        const std::string period = "array[0]::bigint[], array[extract(epoch from now())::bigint]";
        const QString insights = text("select concat_ws(' ', completed, failed, volume_minor) from console.insights("
                                      + period + ", '', '', '', '')");
        QCOMPARE(insights,
                 text("select concat_ws(' ', count(*) filter (where is_paid), count(*) filter (where not is_paid), "
                      "sum(amount_minor) filter (where is_paid)) from (select amount_minor, shown_status = "
                      "'CorrectedCompleted' or status = 'Completed' and shown_status <> 'CorrectedFailed' as is_paid "
                      "from console.record where kind = 'payment') r"));
        QCOMPARE(list(u"payments"_s, u"state:completed"_s)->model()->rowCount(), insights.section(u' ', 0, 0).toInt());
        QCOMPARE(list(u"payments"_s, u"state:failed"_s)->model()->rowCount(), insights.section(u' ', 1, 1).toInt());
        int declined = 0;
        for (const QString& reason :
             text("select string_agg(code || ' ' || payments, ',') from console.insight_reasons(" + period
                  + ", '', '', '')")
                 .split(u',')) {
            const int rows
                = list(u"payments"_s, u"state:failed reason:"_s + reason.section(u' ', 0, 0))->model()->rowCount();
            QCOMPARE(rows, reason.section(u' ', 1).toInt());
            declined += rows;
        }
        QCOMPARE(declined, insights.section(u' ', 1, 1).toInt());
    }

private Q_SLOTS:
    void everyListAndTotalFollowsEveryKindOfCorrection()
    {
        PaymentSeed& seed = m_console->seed();
        const std::string declined = seed.payment("Completed", "late decline", 82'000, "k1");
        const std::string smaller = seed.payment("Completed", "other amount", 77'701, "k2");
        const std::string charged = seed.payment("Failed", "late charge", 12'300, "k3");
        seed.payment("Failed", "failed", 4'500, "k4");
        for (int filler = 0; filler < 64; ++filler) // enough for a segment of the filters' summaries
            seed.payment("Completed", "filler" + std::to_string(filler), 100);
        sql("update tekil.payment set created_at = created_at - interval '1 hour'");
        m_window = m_console->signIn(u"operations1"_s);
        expectAgreement();
        QVERIFY(sql("select count(*) from tekil.payment_segment") != "0");

        declineLate(declined);
        m_console->settlement().file("friday.csv",
                                     {{"sale", smaller, "bank-77", 70'000}, {"sale", charged, "BNK-3", 12'300}});
        const QString id = QString::fromStdString(declined);
        QCOMPARE(cell(list(u"payments"_s), id, u"state"_s), u"Completed, money held"_s);
        expectAgreement();

        for (const std::string& payment : {declined, smaller, charged})
            postDifference(payment);
        QCOMPARE(cell(list(u"payments"_s), id, u"state"_s), u"Failed (corrected)"_s);
        QCOMPARE(cell(list(u"payments"_s), QString::fromStdString(smaller), u"amount"_s), u"700.00"_s);
        expectAgreement();

        seed.approve("finance1", seed.request("operations1", "reverse_payment",
                                              seed.payment("Completed", "failed refund", 9'900, "k5"), 300));
        seed.executeActions();
        seed.endRefunds("declined");
        expectAgreement();

        sql("select tekil.reset_insights()"); // counting afresh gives the same
        expectAgreement();
    }

    void everyListAndChipCountsItsRows()
    {
        seedEveryList(*m_console);
        sql("analyze tekil.payment, tekil.account");
        m_window = m_console->signIn(u"auditor1"_s);
        static const QRegularExpression number(u"[0-9]+"_s);
        int compared = 0;
        for (const PlacedList& placed : listsOf(m_window, {})) {
            placed.show(m_window);
            const ListPage* list = placed.list;
            QList<Chip*> chips = list->scopes() ? list->scopes()->findChildren<Chip*>() : QList<Chip*>{nullptr};
            for (Chip* chip : std::as_const(chips)) {
                if (chip)
                    chip->click();
                settle();
                const QString rows = QString::number(list->model()->rowCount());
                for (const QString& shown : {list->statusParts().value(0), chip ? chip->text() : QString()})
                    for (const QRegularExpressionMatch& count : number.globalMatch(shown)) {
                        QVERIFY2(count.captured() == rows,
                                 qPrintable(list->id() + u": "_s + shown + u", rows: "_s + rows));
                        ++compared;
                    }
            }
        }
        QVERIFY2(compared >= 15, qPrintable(QString::number(compared)));
    }
};

TEKIL_TEST(AgreementTest)
#include "agreement_test.moc"
