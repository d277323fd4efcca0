// Every kind of action changes exactly the records that its preview lists.
#include "tests/db/payments/outgoing/treasury.h"
#include "tests/db/reconciliation/bank_account.h"
#include "tests/support/staged_seed.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

namespace {

// Every value in the database that an approver needs to know about, by "object|id|field".
using Snapshot = std::map<QString, QString>;

constexpr const char* kSnapshot = R"(
    select concat_ws('|', r.kind, r.record_id, v.field), v.value from console.record r,
           lateral (values ('status', r.shown_status), ('amount', r.amount_minor::text)) v (field, value)
    union all
    select concat_ws('|', 'payment', p.operation_id, v.field), v.value from tekil.payment p,
           lateral (values ('refunded', p.refunded_minor::text), ('chargedBack', p.charged_back_minor::text))
               v (field, value)
    union all
    select 'invoice|' || p.operation_id || '|status', case when b.operation_id is null then 'payable' else 'blocked' end
      from tekil.payment p left join tekil.business_identity b on b.invoice_id = p.invoice_id collate "C"
    union all
    select 'reservation|' || operation_id || '|status', status from tekil.balance_reservation
     where operation_id not in (select reservation_id from tekil.case_reservation)
    union all
    select concat_ws('|', v.object, c.case_id, v.field), v.value from tekil.reconciliation_case c,
           lateral (values ('case', 'status', case when c.is_refund_due then 'refund_due' else c.state end),
                           ('case', 'amount', c.at_risk_minor::text),
                           ('hold', 'amount', (select coalesce(sum(held_minor), 0)::text from tekil.case_hold h
                                                where h.case_id = c.case_id))) v (object, field, value)
    union all
    select concat('event|', operation_id, ' ', sequence, '|type'), tekil.message_type(kind) from tekil.outbox_message
     where kind not like '%Requested'
    union all
    select concat('balance|', case a.kind when 'system' then a.purpose else a.account_id::text end, '|amount'),
           sum(e.amount_minor)::text from tekil.ledger_entry e join tekil.account a using (account_id) group by 1
    union all
    select 'payouts|all|arrived', count(*)::text from tekil.payout_arrival
    union all
    select 'layout|' || question || '|status', 'confirmed' from tekil.confirmed_layout
    union all
    select 'days|all|last', coalesce(max(day)::text, '') from tekil.closed_day
    union all
    select concat_ws('|', 'setup', e.noun || ' ' || e.id, s.key), s.value
      from tekil.setup_entry e, jsonb_each_text(e.settings) s
     where s.value is not null and e.noun <> 'limit' and (e.noun <> 'channel' or s.key = 'channelUrl')
    union all
    select 'setup|' || limit_id || '|value', value::text from tekil.action_limit where value is not null
    union all
    select 'setup|account ' || account_id || '|status', status from tekil.account where kind = 'customer')";

Snapshot snapshotOf(Treasury& shop)
{
    Snapshot values;
    const db::Rows rows = must(shop.books.owner.exec(kSnapshot));
    for (int row = 0; row < rows.count(); ++row)
        values[QString::fromUtf8(rows.text(row, 0))] = QString::fromUtf8(rows.optionalText(row, 1).value_or(""));
    return values;
}

// "payment status Unknown>Failed". Ids are left out, because a new record gets another one than in the preview.
QString changeLine(const QString& object, const QString& field, const QString& before, const QString& after)
{
    return u"%1 %2 %3>%4"_s.arg(object, field, before, after);
}

QString balanceLine(const QString& account, qint64 minor)
{
    return u"balance %1 %2"_s.arg(account).arg(minor);
}

QStringList changesBetween(Snapshot before, Snapshot after)
{
    for (const auto& [key, value] : before)
        after.try_emplace(key); // removed
    QStringList lines;
    for (const auto& [key, value] : after) {
        const QStringList parts = key.split(u'|');
        const QString &object = parts.at(0), &was = before[key];
        // A case that opens and closes within the action is nobody's work.
        const QString caseKey = u"case|"_s + parts.at(1) + u"|status"_s;
        const bool isPassing = (object == u"case" || object == u"hold") && before[caseKey].isEmpty()
                               && after.at(caseKey) == u"resolved";
        if (was == value || isPassing)
            continue;
        if (object == u"balance" && value.toLongLong() != was.toLongLong())
            lines << balanceLine(parts.at(1), value.toLongLong() - was.toLongLong());
        else if (object == u"payouts")
            lines << (value.toInt() > was.toInt() ? u"payouts arrived"_s : u"payouts expected"_s);
        else if (object == u"days")
            lines << u"closed "_s + value;
        else if (object != u"balance")
            lines << changeLine(object, parts.at(2), was, value);
    }
    lines.sort();
    return lines;
}

QStringList changesOf(const QJsonObject& preview, const QJsonArray& changes, Treasury& shop)
{
    QStringList lines;
    std::map<QString, qint64> balances;
    for (const QJsonValue entry : preview["entries"_L1].toArray()) {
        const std::string id = std::to_string(entry["accountId"_L1].toInteger());
        const bool isHeld = shop.books.sql("select kind <> 'system' from tekil.account where account_id = " + id)
                            == "t";
        balances[isHeld ? QString::fromStdString(id) : entry["purpose"_L1].toString()]
            += entry["amountMinor"_L1].toInteger();
    }
    for (const QJsonValue change : changes) {
        const QString object = change["object"_L1].toString(), field = change["field"_L1].toString();
        const QString after = change["after"_L1].toString();
        if (object == u"entry")
            balances[change["id"_L1].toString(field)] += after.toLongLong();
        else
            lines << changeLine(object, object == u"event" ? u"type"_s : field, change["before"_L1].toString(), after);
    }
    for (const auto& [account, minor] : balances)
        if (minor != 0)
            lines << balanceLine(account, minor);
    const QJsonObject before = preview["before"_L1].toObject(), after = preview["after"_L1].toObject();
    if (after.contains("payouts"_L1))
        lines << u"payouts "_s + after["payouts"_L1].toString();
    lines += QStringList(preview["layout"_L1].toArray().size(), u"layout status >confirmed"_s);
    if (preview.contains("close"_L1))
        lines << u"closed "_s + preview["close"_L1]["lastDay"_L1].toString();
    if (preview["kind"_L1].toString().startsWith(u"change_"))
        for (const QString& key : after.keys())
            if (before[key] != after[key])
                lines << changeLine(u"setup"_s, key, before[key].toVariant().toString(),
                                    after[key].toVariant().toString());
    lines.sort();
    return lines;
}

Ask about(const std::string& kind, const std::string& object, const std::string& members = {},
          std::optional<std::int64_t> amountMinor = {})
{
    Ask ask{.kind = kind, .object = object, .amountMinor = amountMinor, .reasonCode = "other"};
    ask.evidence.insert(ask.evidence.size() - 1, members);
    return ask;
}

Ask setup(const std::string& kind, const std::string& object, const std::string& fields,
          std::optional<std::int64_t> amount = {})
{
    return {.kind = kind, .object = object, .amountMinor = amount, .evidence = fields, .reasonCode = "other"};
}

void setUpAsOwner(Treasury& shop, const std::string& kind, const std::string& object, const std::string& fields,
                  const std::string& secret)
{
    TEKIL_CHECK(shop.books.sql("select tekil.change_setup_as_owner(" + test::quoted(kind) + ", " + test::quoted(object)
                               + ", null, " + test::quoted(fields) + ", " + secret + ", 'owner') ->> 'code'")
                == "done");
}

std::string unknownRefund(Treasury& shop)
{
    const Uuid refund = Uuid::next();
    shop.books.refundWhole(refund, 2'500, {.proof = "unknown", .reference = {}, .code = "no_answer", .httpStatus = {}});
    return refund.text();
}

std::string twoUnknown(Treasury& shop)
{
    shop.books.unknown("u1", 700);
    shop.books.unknown("u2", 800);
    return R"(,"references":["u1","u2"],"byOperation":true)";
}

std::string duplicateCharge(Treasury& shop)
{
    import(shop.books, bankFile({SettlementBooks::lineOf(shop.books.paid, "CAP-1"),
                                 SettlementBooks::lineOf(shop.books.paid, "CAP-2")}));
    return shop.books.caseOf("duplicate_charge");
}

std::string lateDecline(Treasury& shop)
{
    const Wanted paid = shop.books.topUp("A", 4'000);
    shop.books.end(paid.id, 0, {.proof = "declined", .reference = "pi_A", .asked = true}, {});
    return shop.books.caseOf("late_decline");
}

std::string strayCharge(Treasury& shop)
{
    shop.books.strayEvent("captured", "X-1", "25.00");
    return shop.books.caseOf("unexpected_charge");
}

Ask chargeMatch(Treasury& shop)
{
    const Wanted unknown = shop.books.unknown("u", 5'000);
    shop.books.sql("update tekil.payment set created_at = '2026-03-05 14:00Z' where status = 'Unknown'"); // as the file
    import(shop.books, bankFile({{"X-1", "", 5'000}}));
    return about("force_match", shop.books.caseOf("unexpected_charge"), ",\"payment\":\"" + unknown.id.text() + "\"");
}

void shortPayout(Treasury& shop, const std::string& text)
{
    import(shop.books, payoutFile({{"TX000117", 3'000}}));
    import(shop.books, statementOf({{"09.03.2026", text, text == "TX000117" ? 2'950 : 3'000}}));
}

// Prepares the records, and returns the action. A name is the action's kind, and may go on after a space.
using Scene = Ask (*)(Treasury&);

const std::map<std::string, Scene>& scenes()
{
    static const std::map<std::string, Scene> all{
        {"reverse_payment", [](Treasury& s) { return about("reverse_payment", s.books.paid.id.text(), {}, 4'000); }},
        {"capture_payment",
         [](Treasury& s) { return about("capture_payment", StagedSeed(s.books.database).hold("h"), {}, 400); }},
        {"cancel_payment", [](Treasury& s) { return about("cancel_payment", StagedSeed(s.books.database).hold("h")); }},
        {"resolve_charged", [](Treasury& s) { return about("resolve_charged", s.books.unknown("u", 700).id.text()); }},
        {"resolve_charged for more",
         [](Treasury& s) { return about("resolve_charged", s.books.unknown("u", 700).id.text(), {}, 750); }},
        {"resolve_not_charged",
         [](Treasury& s) { return about("resolve_not_charged", s.books.unknown("u", 700).id.text()); }},
        {"resolve_authorized",
         [](Treasury& s) { return about("resolve_authorized", StagedSeed(s.books.database).unknownHold("h")); }},
        {"resolve_many_charged", [](Treasury& s) { return about("resolve_many_charged", "new", twoUnknown(s)); }},
        {"resolve_many_not_charged",
         [](Treasury& s) { return about("resolve_many_not_charged", "new", twoUnknown(s)); }},
        {"resolve_refunded", [](Treasury& s) { return about("resolve_refunded", unknownRefund(s)); }},
        {"resolve_not_refunded", [](Treasury& s) { return about("resolve_not_refunded", unknownRefund(s)); }},
        {"send_withdrawal",
         [](Treasury& s) {
             s.books.sql(R"(select tekil.apply_merchant_change('shop', '{"change":"set","approveAbove":"1"}', null))");
             return about("send_withdrawal", s.start("W", "25.00")->id.text());
         }},
        {"resolve_paid", [](Treasury& s) { return about("resolve_paid", s.unknown("W", "25.00")->id.text()); }},
        {"resolve_not_paid", [](Treasury& s) { return about("resolve_not_paid", s.unknown("W", "25.00")->id.text()); }},
        {"book_difference of a late decline", [](Treasury& s) { return about("book_difference", lateDecline(s)); }},
        {"book_difference of a stray charge", [](Treasury& s) { return about("book_difference", strayCharge(s)); }},
        {"book_difference of a provider's refund",
         [](Treasury& s) {
             s.books.strayEvent("refunded", "R-1", "30.00", s.books.paid.id.text());
             return about("book_difference", s.books.caseOf("unexpected_refund"));
         }},
        {"refund_charge", [](Treasury& s) { return about("refund_charge", duplicateCharge(s)); }},
        {"return_charge", [](Treasury& s) { return about("return_charge", duplicateCharge(s)); }},
        {"close_case", [](Treasury& s) { return about("close_case", lateDecline(s)); }},
        {"move_suspense",
         [](Treasury& s) {
             s.books.act("book_difference", strayCharge(s));
             return about("move_suspense", s.books.caseOf("suspense"), ",\"accountId\":" + s.books.wallet, 2'000);
         }},
        {"record_dispute",
         [](Treasury& s) {
             return about("record_dispute", s.books.topUp("A", 4'000).id.text(),
                          R"(,"dispute":{"status":"dispute_lost","disputeReference":"D-1","fee":"15"})");
         }},
        {"force_match of a charge", chargeMatch},
        {"force_match of a payout",
         [](Treasury& s) {
             shortPayout(s, "no name");
             return about("force_match", s.books.sql("select object_id from console.settlement_proposal"));
         }},
        {"undo_match",
         [](Treasury& s) {
             const Ask match = chargeMatch(s);
             s.books.approved(match);
             s.books.execute();
             return about("undo_match", match.object);
         }},
        {"undo_arrival",
         [](Treasury& s) {
             shortPayout(s, "TX000117");
             return about("undo_arrival", s.books.sql("select 'arrival-' || arrival_id from tekil.payout_arrival"));
         }},
        {"write_off",
         [](Treasury& s) {
             shortPayout(s, "TX000117");
             return about("write_off", s.books.caseOf("payout_short"));
         }},
        {"apply_settlement",
         [](Treasury& s) {
             const std::string file = bankFile(
                 {SettlementBooks::lineOf(s.books.unknown("u", 700), "X-1"), {"X-2", "", 900}});
             const auto held = must(importInto(s.books, file, {.channel = reconciliation::Channel::Hand}));
             return about("apply_settlement", std::to_string(held.fileId));
         }},
        {"void_settlement",
         [](Treasury& s) {
             const Wanted unknown = s.books.unknown("u", 700);
             return about("void_settlement",
                          s.books.load(bankFile({SettlementBooks::lineOf(unknown, "X-1"), {"X-2", "", 900}})));
         }},
        {"confirm_layout",
         [](Treasury& s) {
             const auto refused = must(
                 importInto(s.books, "Buchungstag;Betrag;Währung;X\n02.04.2026;5,00;TRY;Offen\n"));
             return about("confirm_layout", std::to_string(refused.fileId));
         }},
        {"journal_entry",
         [](Treasury&) {
             return about("journal_entry", "V-1",
                          R"(,"entry":{"currency":"TRY","lines":[{"purpose":"opening","amountMinor":500},)"
                          R"({"purpose":"suspense","amountMinor":-500}]})");
         }},
        {"close_day",
         [](Treasury& s) {
             s.books.moveTo("2024-03-01 12:00+03");
             s.books.call("fin2", "carry_day_items(gen_random_uuid(), '2024-03-01', null, 'known')");
             return about("close_day", "2024-03-01");
         }},
        {"fund_account", [](Treasury& s) { return setup("fund_account", s.books.wallet, R"({"change":"fund"})", 50); }},
        {"change_account",
         [](Treasury& s) { return setup("change_account", s.books.wallet, R"({"change":"close"})"); }},
        {"change_limit", [](Treasury&) { return setup("change_limit", "valid_for.fund_account", "{}", 48); }},
        {"change_merchant",
         [](Treasury&) { return setup("change_merchant", "shop", R"({"change":"set","refunds":false})"); }},
        {"change_provider",
         [](Treasury& s) {
             s.books.sql("update tekil.provider set disabled = true");
             return setup("change_provider", "bank", R"({"change":"enable"})");
         }},
        {"change_webhook",
         [](Treasury& s) {
             setUpAsOwner(s, "change_webhook", "shop", R"({"change":"add","webhookUrl":"https:\/\/a.example"})",
                          "sha256('secret')");
             return setup("change_webhook", "shop", R"({"change":"set","webhookUrl":"https:\/\/b.example"})");
         }},
        {"change_channel",
         [](Treasury& s) {
             setUpAsOwner(s, "change_channel", "chat",
                          R"({"change":"add","channelKind":"email","channelUrl":"smtps:\/\/a.example",)"
                          R"("mailFrom":"a@a.example","mailTo":"b@a.example"})",
                          "null");
             return setup("change_channel", "chat", R"({"change":"remove"})");
         }},
        {"change_operator", [](Treasury& s) {
             s.books.sql("select tekil.make_operator('previewed', 'support', 'SCRAM-SHA-256$1:AAAA$' || k || ':' || k) "
                         "from concat(repeat('A', 43), '=') k");
             return setup("change_operator", s.books.sql("select max(operator_id) from tekil.operator"),
                          R"({"change":"role","role":"operations"})");
         }}};
    return all;
}

} // namespace

class PreviewsTest : public QObject {
    Q_OBJECT

    static QJsonObject dryRun(Treasury& shop, const std::string& who, const Ask& ask)
    {
        const std::string amount = ask.amountMinor ? std::to_string(*ask.amountMinor) : "null";
        return shop.books
            .call(who, "preview_changes(" + test::quoted(ask.kind) + ", " + test::quoted(ask.object) + ", " + amount
                           + ", " + test::quoted(ask.evidence) + ", null)")
            .all;
    }

    static Said requestOf(Treasury& shop, const Ask& ask)
    {
        if (ask.kind != "send_withdrawal")
            return shop.books.request("fin2", ask);
        Said request;
        request.requestId = ask.object;
        request.effectHash = shop.books.sql("select effect_hash from tekil.action_request");
        request.version = std::stoi(shop.books.sql("select version from tekil.action_request"));
        return request;
    }

    // As engines would, with a provider that confirms every call.
    static // Engines post fees and payouts some time after the action that makes them due.
        void
        postSettlements(Treasury& shop)
    {
        while (shop.books.sql("select tekil.clear_settlements(gen_random_uuid(), 100)") == "t") {}
    }

    void execute(Treasury& shop, const Ask& ask, const Said& request)
    {
        ShopBooks& books = shop.books;
        books.sql("update tekil.provider_attempt set send_before = clock_timestamp()");
        books.executeClose();
        while (must(books.engine.exec("select tekil.apply_next_item()")).text(0, 0) == "t") {}
        if (ask.kind == "apply_settlement")
            books.apply();
        const std::string started = books.sql(
            "select o.operation_id from tekil.action_request r join tekil.idempotency_record o on o.operation_id in "
            "(r.refund_id, r.request_id) where o.status = 'Processing'");
        if (ask.kind == "capture_payment" || ask.kind == "cancel_payment") {
            StagedSeed(books.database).endStep(ask.object, "captured");
        } else if (!started.empty()) {
            const Uuid id = *Uuid::fromText(started);
            books.end(id, books.send(id));
        }
        books.follow();
        QCOMPARE(books.stateOf(request), "executed"s);
    }

private Q_SLOTS:
    void everyKindHasAScene()
    {
        std::set<std::string> kinds;
        for (const auto& [name, scene] : scenes())
            kinds.insert(name.substr(0, name.find(' ')));
        std::string listed;
        for (const std::string& kind : kinds)
            listed += kind + ' ';
        QCOMPARE(listed, TestDatabase().sql(
                             "select string_agg(kind || ' ', '' order by kind collate \"C\") from tekil.action_kind"));
    }

    void anActionChangesWhatItsPreviewLists_data()
    {
        QTest::addColumn<QByteArray>("name");
        for (const auto& [name, scene] : scenes())
            QTest::newRow(name.c_str()) << QByteArray::fromStdString(name);
    }

    void anActionChangesWhatItsPreviewLists()
    {
        QFETCH(const QByteArray, name);
        Treasury shop;
        const Ask ask = scenes().at(name.toStdString())(shop);
        postSettlements(shop);
        const Snapshot before = snapshotOf(shop);
        QJsonObject preview = shop.books.preview(shop.books.as("fin2"), ask);
        QVERIFY2(preview.contains("effectHash"_L1), QJsonDocument(preview).toJson());
        preview["kind"_L1] = QString::fromStdString(ask.kind);
        const QJsonObject inForm = dryRun(shop, "fin2", ask);
        QVERIFY2(inForm.contains("changes"_L1), QJsonDocument(inForm).toJson());
        const QStringList previewed = changesOf(preview, inForm["changes"_L1].toArray(), shop);

        const Said request = requestOf(shop, ask);
        Ask stored = ask;
        stored.object = preview["objectId"_L1].toString().toStdString();
        QCOMPARE(changesOf(preview, dryRun(shop, "fin1", stored)["changes"_L1].toArray(), shop), previewed);
        QCOMPARE(changesBetween(before, snapshotOf(shop)), QStringList());

        const Said decided = shop.books.decide("fin1", request);
        QVERIFY2(decided.state == "approved", (request.code + ' ' + decided.code).c_str());
        execute(shop, ask, request);
        postSettlements(shop);
        const QStringList changed = changesBetween(before, snapshotOf(shop));
        QVERIFY(!changed.isEmpty());
        QVERIFY2(previewed == changed,
                 qPrintable(u"\npreviewed: %1\nchanged: %2"_s.arg(previewed.join(u"; "), changed.join(u"; "))));
    }

    void aCorrectionListsItsPaymentInvoiceHoldAndWebhook()
    {
        Treasury shop;
        shop.books.sql("update tekil.merchant set api_version = 2");
        const QJsonArray changes
            = dryRun(shop, "ops1", about("book_difference", lateDecline(shop)))["changes"_L1].toArray();
        QCOMPARE(changesOf({}, changes, shop).join(u"; "),
                 u"case status open>resolved; event type >payment.corrected; hold amount 4000>0; "
                 "invoice status blocked>payable; payment status Completed>CorrectedFailed"_s);
    }

    void aDryRunYieldsToALockAndKeepsNone()
    {
        Treasury shop;
        const Ask ask = about("resolve_charged", shop.books.unknown("u", 700).id.text());
        const std::string lock = "select from tekil.account for no key update nowait";
        must(shop.books.owner.exec("begin; " + lock));
        QCOMPARE(dryRun(shop, "ops1", ask)["changesProblem"_L1].toString(), u"unavailable"_s);
        must(shop.books.owner.exec("rollback"));

        must(shop.books.as("ops1").exec("begin"));
        QVERIFY(dryRun(shop, "ops1", ask).contains("changes"_L1));
        QVERIFY(shop.books.owner.exec(lock).ok());
        must(shop.books.as("ops1").exec("commit"));
        QCOMPARE(shop.books.sql("select count(*) from tekil.action_request") + shop.books.complaints(), "0"s);
    }

    void onlyThoseWhoRequestOrDecideGetADryRun()
    {
        Treasury shop;
        const Ask ask = about("reverse_payment", shop.books.paid.id.text());
        QCOMPARE(dryRun(shop, "adm1", ask)["code"_L1].toString(), u"not_allowed"_s);
        QCOMPARE(shop.books.call("sup1", "preview_changes('reverse_payment', '', null, '{}', null)").code, "42501"s);
    }

    void manyOperationsAreNotTried()
    {
        Treasury shop;
        std::string references = ",\"references\":[\"u\"";
        for (int i = 0; i < 30; ++i)
            references += ",\"u\"";
        QCOMPARE(dryRun(shop, "ops1", about("resolve_many_charged", "new", references + "]"))["changesProblem"_L1],
                 QJsonValue(u"too_many"_s));
    }

    void onlyASuggestedMatchHasTheReasonSuggested()
    {
        Treasury shop;
        Ask match = chargeMatch(shop);
        match.reasonCode = "suggested";
        QCOMPARE(shop.books.preview(shop.books.as("ops1"), match)["suggestion"_L1]["providerReference"_L1].toString(),
                 u"X-1"_s);
        shop.books.withdraw("ops1", shop.books.request("ops1", match));
        QCOMPARE(shop.books.sql("select reason_code from tekil.action_request"), "suggested"s);
        shop.books.call("ops1", "refuse_proposal(gen_random_uuid(), "
                                    + shop.books.sql("select proposal_id from tekil.settlement_proposal") + ", 'no')");
        match.act = Uuid::next();
        QCOMPARE(shop.books.request("ops1", match).code, "reason_invalid"s);
    }
};

TEKIL_TEST(PreviewsTest)
#include "previews_test.moc"
