// Each rule of the tables whose checks are functions.
#include "tests/db/payments/refunds/refund_books.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

namespace {

struct Breach {
    const char* table;
    const char* change;
    const char* rule;
};

constexpr Breach kBreaches[] = {
    {"account", "kind = 'x'", "kind"},
    {"account", "purpose = 'x'", "purpose"},
    {"account", "kind = 'system'", "system_purpose"},
    {"account", "collection_of = 2", "collection_of"},
    {"account", "provider_id = 1", "provider_id"},
    {"account", "owner_name = ''", "owner_name"},
    {"account", "normal_side = 'debit'", "normal_side"},
    {"account", "status = 'x'", "status"},
    {"account", "posting_mode = 'x'", "posting_mode"},
    {"account", "posting_mode = 'append_only', may_overdraw = true", "mode_of_account"},
    {"account", "shards = 2", "shards"},
    {"account", "posting_mode = 'sharded', shards = 65", "shards"},
    {"account", "posting_mode = 'sharded', shards = 2", "money_in_shards"},
    {"payment", "status = 'x'", "status"},
    {"payment", "source = 'x'", "source"},
    {"payment", "account_id = collection_account_id", "two_accounts"},
    {"payment", "amount_minor = 0", "amount_minor"},
    {"payment", "captured_minor = amount_minor + 1", "captured_minor"},
    {"payment", "charged_back_minor = -1", "negative_refund"},
    {"payment", "completed_at = null", "completed_at"},
    {"payment", "decline_code = 'x'", "failure_code"},
    {"payment", "status = 'Unknown', completed_at = null", "unknown_reason"},
    {"idempotency_record", "idempotency_key = ''", "idempotency_key"},
    {"idempotency_record", "kind = 'x'", "kind"},
    {"idempotency_record", "provider_id = null", "request"},
    {"idempotency_record", "request_hash = 'x'", "request_hash"},
    {"idempotency_record", "invoice_id = repeat('x', 65)", "invoice_id"},
    {"idempotency_record", "amount_minor = 0", "amount_minor"},
    {"idempotency_record", "lease_epoch = 0", "lease_epoch"},
    {"idempotency_record", "status = 'x'", "status"},
    {"idempotency_record", "status = 'Unknown'", "completed_at"},
    {"idempotency_record", "buyer = '{}'", "buyer"},
    {"idempotency_record", "response_status = null", "response_status"},
    {"idempotency_record", "shrunk_at = now(), response_status = null, response_body = ''", "response_body"},
    {"idempotency_record", "kind = 'refund'", "response_body"},
    {"idempotency_record", "shrunk_at = now(), response_status = null, description = 'x'", "tombstone"},
};

} // namespace

class TableRulesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aBrokenRuleIsRefusedByName()
    {
        RefundBooks books;
        for (const auto& [table, change, rule] : kBreaches) {
            const auto changed = books.engine.exec(std::string("update tekil.") + table + " set " + change
                                                   + " where account_id = " + std::to_string(books.account));
            QVERIFY2(!changed && changed.error().sqlState == "23514", change);
            QVERIFY2(changed.error().detail.find(std::string("the rule ") + rule) != std::string::npos,
                     changed.error().detail.c_str());
        }
    }
};

TEKIL_TEST(TableRulesTest)
#include "rules_test.moc"
