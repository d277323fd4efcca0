// Events of API version 2 about a checkout with a saved card, on their way to the broker and the merchant.
#include "tests/db/payments/stages/shop.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class VersionedEventsTest : public QObject {
    Q_OBJECT

    // Always with the same sequence number, as after a restore. Returns the relay's row.
    static db::Rows correct(StagedShop& shop, const std::string& amountMinor)
    {
        shop.books.sql("delete from tekil.outbox_message; insert into tekil.correction select payment_id, n, "
                       "'Completed', n, 'TRY', null, 'test', now() from tekil.staged_payment, abs("
                       + amountMinor
                       + ") n; "
                         "insert into tekil.outbox_message (operation_id, sequence, kind, body, next_at, created_at) "
                         "select payment_id, 9, 'PaymentCorrected', "
                         "tekil.with_correction(tekil.staged_json(payment_id), payment_id), now(), now() from "
                         "tekil.staged_payment");
        return must(shop.books.engine.run(sql::messages::takeOutbox,
                                          db::Params().add(9).add("-infinity").add(9'999).add(true)));
    }

private Q_SLOTS:
    void onlyTheMerchantGetsTheCard()
    {
        StagedShop shop;
        shop.report(shop.page(), {"captured", "REF", {}, kCard});
        const JsonValue published = must(parseJson(correct(shop, "100").text(0, 3)));
        QCOMPARE(published.at("data").at("customerId").text, "C-1"s);
        QVERIFY(published.at("data").find("encryptedPaymentMethod") == nullptr);
        const std::string stored = shop.books.sql(
            "select tekil.versioned_message(1, tekil.message_json(kind, now(), 9, body)) from tekil.outbox_message");
        const JsonValue sent = must(parseJson(operations::withSavedMethod(stored, shop.context.options.secretsKey)));
        QCOMPARE(sent.at("data").at("paymentMethod").at("token").text, "tok_saved_card_1"s);
        QCOMPARE(sent.at("data").at("correction").at("amount").text, "1.00"s);
    }

    void anotherCorrectionHasAnotherId()
    {
        StagedShop shop;
        shop.report(shop.page(), {"captured", "REF", {}, kCard});
        const std::string lost(correct(shop, "100").text(0, 2)), id(correct(shop, "200").text(0, 2));
        QCOMPARE_NE(id, lost);
        shop.books.sql("select tekil.erase_customer(1, 'C-1')");
        QCOMPARE(shop.books.sql("select tekil.message_id(operation_id, 9, kind, tekil.message_json(kind, now(), 9, "
                                "body)) from tekil.outbox_message"),
                 id);
    }
};

TEKIL_TEST(VersionedEventsTest)
#include "versioned_events_test.moc"
