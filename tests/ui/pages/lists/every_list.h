// Seeds a row for every list of the console, and finds those lists.
#pragma once

#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "ui/toolkit/lists/list_page.h"

namespace tekil::test {

struct PlacedList {
    ui::DeskPage* page;
    ui::ListPage* list; // the same

    void show(ui::MainWindow* window) const
    {
        window->showPage(page->id());
        settle();
    }
};

inline QVector<PlacedList> listsOf(const ui::MainWindow* window, const QStringList& exceptPages)
{
    QVector<PlacedList> lists;
    for (ui::DeskPage* page : window->pages()) {
        if (exceptPages.contains(page->id()))
            continue;
        if (auto* list = qobject_cast<ui::ListPage*>(page))
            lists << PlacedList{page, list};
    }
    return lists;
}

// A payment with a refund and a dispute, an Unknown and a Failed one, a pending request, a transfer and a withdrawal.
inline void seedEveryList(WholeConsole& console)
{
    const std::string engine = "'00000000-0000-7000-8000-0000000000ff'";
    PaymentSeed& seed = console.seed();
    seed.payment("Unknown", "SILENT-3092", 12'000, "fourth-0c44e1ab");
    seed.payment("Failed", "DECLINED-4471", 31'000, "first-7f3a91c2");
    seed.approve("finance1", seed.request("operations2", "reverse_payment",
                                          seed.payment("Completed", "PAID-905512", 100'000, "second-b81d04e6"), 4'000));
    seed.executeActions();
    seed.endRefunds("refunded");
    seed.request("operations2", "reverse_payment", seed.payment("Completed", "WAITS-660213", 50'000, "third-55c0de19"),
                 1'000);
    console.sql(
        "insert into tekil.dispute (dispute_id, operation_id, provider_id, merchant_id, source, line_ids, status, "
        "is_inquiry, is_answered, amount_minor, taken_minor, currency, fee_minor, fee_currency, is_waiting, "
        "opened_at, reference) select gen_random_uuid(), operation_id, provider_id, merchant_id, 'event', '{}', "
        "'open', false, false, 100, 0, currency, 0, currency, false, now(), 'dp_5521aa90' from tekil.payment "
        "where invoice_id = 'PAID-905512'");
    const std::string seller = console.sql("select tekil.open_account('TRY', 'Seller Nine', 'customer')");
    console.sql("insert into tekil.merchant_account values (1, " + seller
                + ");"
                  "select tekil.make_transfer(1, 'move-20ab77f1', gen_random_uuid(), 1::smallint, sha256('t'), "
                  "'TRANSFER-3318', 101, "
                + seller + ", 2500, 'TRY', null, null, " + engine
                + ");"
                  "update tekil.merchant set withdrawals_allowed = true, approve_above = 1000, daily_limit = 5000;"
                  "update tekil.provider set features = '{withdraw}'");
    console.sql(
        "select c.operation_id from tekil.claim_keys(array[row (1, 'out-93e1c6d8', gen_random_uuid(), "
        "'withdrawal', null, 1, sha256('w'), 101, 1, null, 'withdrawal', 'PAYOUT-7204', false, 900, 'TRY', null, "
        "null, null, null, null, 'ba_main', null)::tekil.claim_row], "
        + engine
        + ", '30 s') c, "
          "tekil.accept_operations('withdrawal', array[c.operation_id], '{1}', "
        + engine + ")");
}

} // namespace tekil::test
