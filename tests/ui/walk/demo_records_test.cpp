// Over the demo's history: every page says the same about a record, and search finds every identifier on screen.
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "tests/ui/walk/confined_demo.h"
#include "tests/ui/walk/operators.h"
#include "ui/pages/books/reports/report.h"
#include "ui/pages/inbox/approvals/request_detail.h"
#include "ui/records/history/key_history_view.h"
#include "ui/shell/appearance.h"
#include "ui/toolkit/widgets/panels/inspector_header.h"

#include <QTabBar>

using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class DemoRecordsTest : public QObject {
    Q_OBJECT

    QStringList listed(const std::string& query) const
    {
        return QString::fromStdString(m_demo->sql("select string_agg(x::text, ' ') from (" + query + ") q (x)"))
            .split(u' ', Qt::SkipEmptyParts);
    }
    // The oldest record of each kind and status that traffic no longer changes, and the partial captures.
    QStringList unusualRecords() const
    {
        return listed(
            "(select distinct on (kind, shown_status, amount_minor = requested_minor) record_id from console.record "
            "where created_at < now() - interval '5 min' and status <> 'Processing' "
            "order by kind, shown_status, amount_minor = requested_minor, created_at)");
    }
    QStringList keysWithEveryKindOfEvent() const
    {
        return listed(
            "select distinct on (e.kind) e.operation_id from tekil.key_event e join tekil.payment using (operation_id) "
            "where e.at < now() - interval '5 min' and status <> 'Unknown' order by e.kind, e.at");
    }
    // The kinds of a record's events, oldest first, and a retry as often as it came.
    QStringList storedEvents(const payments::PaymentRecord& record) const
    {
        const std::string events = R"(
            with r as (select * from console.record where record_id = '@'),
            child as (select refund_id as id, merchant_key as key, created_at from tekil.refund
                       where '@' in (operation_id, refund_id) and merchant_key is not null
                      union all
                      select operation_id, merchant_key, created_at from tekil.payment_step
                       where payment_id = '@' and operation_id <> '@' and merchant_key is not null),
            e (at, place, kind, facts) as (
                select k.at, k.event_id, k.kind, k.facts from r join tekil.key_history k using (merchant_id, idempotency_key)
                 where r.kind <> 'refund'
                union all
                select k.at, k.event_id, k.kind, k.facts from r join tekil.key_history k on k.operation_id = r.payment_id
                 where r.kind = 'refund' and k.facts ->> 'refundId' = '@'
                union all select created_at, 0, 'claimed', '{}' from child
                union all
                select k.at, k.event_id, k.kind, k.facts from child c join tekil.key_event k on k.idempotency_key = c.key
                 where k.kind in ('replay', 'duplicate', 'mismatch')
                union all select at, event_id, kind, facts from tekil.key_event where facts ->> 'firstOperationId' = '@'
                union all
                select q.at, 0, 'refusal', jsonb_build_object('times', q.times)
                  from r join tekil.refused_request q using (merchant_id, idempotency_key)
                union all
                select p.created_at, 0, 'invoice_payment', '{}' from r join tekil.payment p
                    on (p.merchant_id, p.invoice_id) = (r.merchant_id, r.reference) and p.operation_id <> '@'
                 where r.kind = 'payment'
                union all select at, 0, 'correction', '{}' from tekil.correction where object_id = '@'
                union all
                select at, 0, 'report', '{}' from tekil.judged_report
                 where '@' in (owner_id, object_id) and verdict in ('contradiction', 'stale')
                union all
                select t, 9e18, 'dispute', '{}' from tekil.dispute d, unnest(array[opened_at, closed_at] || array(
                    select posted_at from tekil.dispute_posting p join tekil.ledger_transaction using (transaction_id)
                     where p.dispute_id = d.dispute_id)) t
                 where '@' in (d.operation_id, d.dispute_id) and t is not null)
            select kind from e, generate_series(1, coalesce((facts ->> 'times')::int, 1)) order by at, place)";
        return listed(QString::fromStdString(events).replace(u'@', record.operationId).toStdString());
    }
    payments::PaymentRecord open(const QString& id) const
    {
        m_window->showPage(u"record"_s);
        m_window->page()->open(id);
        settle();
        return recordIn(m_window.get())->record().value_or(payments::PaymentRecord{});
    }
    // "Status 1.00 TRY" of the current list's row for a record.
    QString rowOf(const QString& id) const
    {
        settle();
        const RecordModel* model = static_cast<ListPage*>(m_window->page())->model();
        for (int row = 0; row < model->rowCount(); ++row)
            if (model->recordId(row).endsWith(id))
                return model->index(row, model->columnOf(u"state"_s)).data().toString() + u' '
                       + amountText(model->raw(row, model->columnOf(u"amount"_s)).value<Amount>());
        return u"not listed"_s;
    }
    bool isInStatement(const payments::PaymentRecord& record) const
    {
        const QDate day = QDateTime::fromMSecsSinceEpoch(record.completedUs / 1'000, QTimeZone::utc()).date();
        const TableExport table = reports::reportTable(reports::Report::Statement,
                                                       {day, day, QTimeZone::utc(), record.accountId});
        bool isListed = false;
        m_window->session()->ask(Lane::Read, {table.limitedTo(10'000)}, m_window.get(), [&](const Answer& got) {
            for (const Row& row : got.rows.value(0)) {
                const QVariantList cells = table.cells(row);
                isListed = isListed
                           || (cells.contains(record.invoice) && std::ranges::any_of(cells, [&](const QVariant& cell) {
                                   return std::abs(cell.value<Amount>().minor)
                                          == record.effectiveMinor - record.cost.adjustedMinor;
                               }));
            }
        });
        settle();
        return isListed;
    }
    // The ids, keys and references in the first rows of the visible tables.
    void collectIdentifiers(const QString& where, QMap<QString, QString>& identifiers) const
    {
        constexpr int kRows = 3;
        settle();
        for (const RecordTable* table : m_window->findChildren<RecordTable*>()) {
            const RecordModel* model = table->model();
            for (int column = 0; table->isVisible() && column < model->columnCount(); ++column) {
                const Column& spec = model->columns().at(column);
                if (spec.kind != ColumnKind::Id && spec.kind != ColumnKind::Key && spec.id != u"invoice"
                    && spec.id != u"reference")
                    continue;
                for (int row = 0; row < std::min(kRows, model->rowCount()); ++row)
                    if (const QString text = model->raw(row, column).toString(); !text.isEmpty())
                        identifiers.insert(spec.kind == ColumnKind::Id ? text.right(8) : text, where + u'/' + spec.id);
            }
        }
    }

    std::unique_ptr<walk::ConfinedDemo> m_demo;
    std::unique_ptr<MainWindow> m_window;

private Q_SLOTS:
    void initTestCase()
    {
        m_demo = std::make_unique<walk::ConfinedDemo>();
        applyAppearance(Language::English);
        m_window = std::make_unique<MainWindow>(m_demo->place(), QString(), m_demo->engine(), allPages());
        m_window->setAttribute(Qt::WA_DeleteOnClose, false);
        m_window->show();
        walk::signInAs(m_window.get(), u"finance"_s);
        m_window->session()->setPaused(true); // the traffic would keep it reading
    }
    void anHourOfLiveTrafficIsASmallPartOfASeededDay()
    {
        const std::string live = "from tekil.payment where currency = 'TRY' and stage is null and created_at > (select "
                                 "max(started_at) from tekil.engine_instance)";
        QTRY_COMPARE_WITH_TIMEOUT(m_demo->sql("select count(*) >= 3 " + live), "t", 120'000);
        QCOMPARE(m_demo->sql("select avg(amount_minor) * 1200 * 3 < (select sum(amount_minor) / 30 from tekil.payment "
                             "where currency = 'TRY') "
                             + live),
                 "t");
    }

    void paymentsAreFilteredByTheSourceOfNotCharged()
    {
        m_window->showPage(u"payments"_s);
        const auto count = [this](const QString& reason) {
            m_window->page()->showFiltered(u"created:..-2d state:failed reason:"_s + reason);
            settle();
            return static_cast<ListPage*>(m_window->page())->model()->rowCount();
        };
        QCOMPARE(count(u"not_charged/operator"_s), 1);
        QCOMPARE(count(u"not_charged/settlement"_s), count(u"not_charged"_s) - 1);
        m_window->page()->showFiltered({});
    }

    void cleanupTestCase()
    {
        m_window.reset();
        m_demo.reset();
    }

    void listSearchRecordCustomerAndReportAgree()
    {
        QSet<QString> statuses;
        for (const QString& id : unusualRecords()) {
            const payments::PaymentRecord record = open(id);
            const QString status = statusWord(record.shownStatus).word, amount = amountText(record.amount());
            const QString both = status + u' ' + amount,
                          header = m_window->page()->findChild<InspectorHeader*>()->accessibleName();
            QVERIFY2(header.startsWith(status) && header.endsWith(amount), qPrintable(header));
            const FindHit hit = search(m_window.get(), id, u"record"_s).value(0);
            QCOMPARE(hit.detail.section(u" · "_s, 0, 0) + u' ' + hit.amount, both);
            m_window->showPage(record.kind + u's');
            m_window->page()->showFiltered(record.kind == u"dispute" ? u"all"_s : u"id:"_s + id);
            QCOMPARE(rowOf(id), both);
            for (const FindHit& customer : search(m_window.get(), id, u"customers"_s).mid(0, 1)) {
                m_window->showPage(u"customers"_s);
                m_window->page()->open(customer.id);
                settle();
                for (auto* events = static_cast<ListPage*>(m_window->page())->model(); events->canFetchMore({});
                     settle())
                    events->fetchMore({});
                // The heading of an invoice has the status of the payment that paid it, and what is left of its amount.
                if (record.isPayment() && record.state != tekil::PaymentState::Failed)
                    QCOMPARE(rowOf(id),
                             status + u' ' + amountText({record.cost.netMinor, record.exponent, record.currency}));
                else
                    QVERIFY2(rowOf(id) != u"not listed", qPrintable(both));
            }
            if (record.isPayment() && record.merchantStatus == u"Completed")
                QVERIFY2(isInStatement(record), qPrintable(both));
            statuses << record.shownStatus;
        }
        for (const QString& wanted :
             u"ChargedTwice Disputed ChargedBack PartlyRefunded Adjusted Returned Unknown"_s.split(u' '))
            QVERIFY2(statuses.contains(wanted), qPrintable(wanted));
    }

    // The expected events are read from the tables, not through the console's functions.
    void theKeyHistoryHasExactlyTheStoredEventsInOrder()
    {
        QSet<QString> kinds;
        for (const QString& id : unusualRecords() + keysWithEveryKindOfEvent()) {
            const payments::PaymentRecord record = open(id);
            const history::KeyHistoryView* view = recordIn(m_window.get())->keyHistory();
            QCOMPARE(view->diagram()->model()->rowCount(), view->steps().size());
            QStringList drawn;
            std::int64_t before = 0;
            for (const history::HistoryStep& step : view->steps()) {
                QVERIFY2(!step.lines.isEmpty() && step.atUs >= before && step.text != step.event.kind,
                         qPrintable(step.text));
                before = step.atUs;
                kinds << step.event.kind;
                if (!step.event.kind.isEmpty() && step.event.kind != u"line")
                    drawn << QStringList(step.times, step.event.kind);
            }
            const QStringList stored = storedEvents(record);
            QVERIFY2(drawn == stored,
                     qPrintable(record.kind + u": "_s + drawn.join(u' ') + u" / "_s + stored.join(u' ')));
            for (const QString& line :
                 listed("select physical_line from tekil.settlement_match m join tekil.settlement_line "
                        "using (line_id) where '"
                        + id.toStdString() + "' in (m.payment_id, m.leg_id)"))
                QVERIFY2(std::ranges::any_of(view->steps(),
                                             [&](const history::HistoryStep& step) {
                                                 return step.event.facts[u"physicalLine"].toInteger()
                                                        == line.toLongLong();
                                             }),
                         qPrintable(id + u" line "_s + line));
        }
        for (const QString& wanted :
             u"no_answer inquiry replay mismatch refund dispute line settlement transfer withdrawal step"_s.split(u' '))
            QVERIFY2(kinds.contains(wanted), qPrintable(wanted));
    }

    void anApprovalAgreesWithItsPayment()
    {
        const QStringList requests = listed("select request_id || '/' || operation_id from tekil.action_request "
                                            "where operation_id is not null");
        QVERIFY(!requests.isEmpty());
        for (const QString& pair : requests) {
            const payments::PaymentRecord record = open(pair.section(u'/', 1));
            m_window->showPage(u"approvals"_s);
            m_window->page()->open(pair.section(u'/', 0, 0));
            settle();
            const actions::RequestRecord request = WholeConsole::approvals(m_window.get())->detail()->record().value();
            QCOMPARE(payments::paymentStatus(request.paymentStatus.value(), request.cost).code, record.shownStatus);
            QCOMPARE(request.cost.chargedMinor, record.effectiveMinor);
        }
    }

    void everyIdentifierOnScreenIsFound()
    {
        QMap<QString, QString> identifiers; // and where each is shown
        for (const QString& id : unusualRecords()) {
            const payments::PaymentRecord record = open(id);
            for (const QString& text : {id, record.invoice, record.key, record.providerReference, record.destination})
                identifiers.insert(text, u"record"_s);
            for (const payments::ExtraCharge& charge : record.extraCharges)
                identifiers.insert(charge.reference, u"extra charge"_s);
            for (const payments::KeyEvent& event : record.events)
                identifiers.insert(event.key, u"history"_s);
        }
        for (const QString& pageId :
             u"inbox unknown payments refunds transfers withdrawals disputes accounts reconciliation messages"_s.split(
                 u' ')) {
            m_window->showPage(pageId);
            m_window->page()->showFiltered({});
            if (pageId == u"accounts")
                m_window->page()->open(u"101"_s);
            collectIdentifiers(pageId, identifiers);
        }
        for (const QString& pageId : {u"payouts"_s, u"clearing"_s, u"reconciliation"_s}) {
            m_window->showPage(pageId);
            collectIdentifiers(pageId, identifiers);
        }
        identifiers.remove({});
        QVERIFY(identifiers.size() > 100);
        QStringList missing;
        for (auto one = identifiers.cbegin(); one != identifiers.cend(); ++one)
            if (search(m_window.get(), one.key()).isEmpty())
                missing << one.value() + u": "_s + one.key();
        QVERIFY2(missing.isEmpty(), qPrintable(missing.join(u"; "_s)));
    }
};

TEKIL_TEST(DemoRecordsTest)
#include "demo_records_test.moc"
