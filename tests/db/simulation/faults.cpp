#include "tests/db/simulation/faults.h"

namespace tekil::test::simulation {

const std::vector<PlantedFault>& plantedFaults()
{
    static const std::vector<PlantedFault> faults{
        // Refunds.
        {"a refund ignores open cases", "refund_room", "c.resolved_at is null", "false"},
        {"a refund ignores disputes", "payment_cost", "- refund_held_minor - charged_back_minor",
         "- refund_held_minor"},
        {"the last minor unit cannot be refunded", "refund_refusal", "amount_minor between",
         "amount_minor + 1 between"},
        {"an own shop cannot refund after its payout", "is_netted", "a.status = 'open'", "false"},
        {"a full refund keeps the amount of its claim", "size_full_refunds", "rest.amount_minor > 0", "false"},
        // Withdrawals.
        {"nothing can ever be withdrawn", "send_obstacles", "when m.disabled or not m.withdrawals_allowed",
         "when true or not m.withdrawals_allowed"},
        {"an account that owes is paid", "send_obstacles", "s.account_id = w.account_id",
         "s.account_id = w.account_id and s.reason <> 'account_owes'"},
        {"a paid reference is free", "uses_reference", "return ", "return w.status <> 'Failed'; return "},
        {"a returned withdrawal is not credited", "return_withdrawal", "where posted > 0", "where false"},
        // Settled money.
        {"a value date is ignored", "settle_due_lines", "x.available_on <= today", "true"},
        {"a value date comes a day late", "settle_due_lines", "x.available_on <= today", "x.available_on < today"},
        {"a reserve can be withdrawn", "post_settlement", "where l.debit = 'reserve'", "where false"},
        {"debts do not lower the limit", "withdrawal_limit", "d.owed_minor from", "0 from"},
        {"what a case cannot hold can be withdrawn", "withdrawal_limit", "h.wanted_minor - h.held_minor", "0"},
        {"an approved withdrawal's limit is not checked again", "send_obstacles", "withdrawals <> '{}'", "false"},
        // Disputes.
        {"a dispute's fee is posted twice", "dispute_differences", "0, d.fee_minor, 0", "0, 2 * d.fee_minor, 0"},
        {"the operator pays every dispute's fee", "dispute_fee_purpose", "v.merchant_pays_fees and", "false and"},
        // Cases and debts.
        {"a dashboard refund holds nothing", "holds_money", "unexpected_refund", "nothing"},
        {"a late decline holds nothing", "holds_money", "late_decline", "nothing"},
        {"a booked decline corrects nothing", "correct_payment", "paid.operation_id is null",
         "paid.operation_id is null or moved = 0"},
        {"a small credit repays no debt", "collect_debts", "payable <= 0", "payable < debt.owed_minor"},
        {"a write-off is never reversed", "reverse_write_offs", "continue when returned is null", "continue"},
        {"an unspent wallet is a debt", "unspent_wallets", "b.available_minor + b.reserved_minor", "0"},
        // Reports and payouts.
        {"a converted payment's fee is not charged on", "note_lines", "l.is_converted and l.fee_merchant is not null",
         "false"},
        {"a loan is booked as an adjustment", "claim_amounts", "then 'loans'", "then 'adjustments'"},
        {"an own shop is debited for other people's money", "clear_payout", "tekil.foreign_share(payout, paid)", "0"},
        {"a failed payout stays debited", "clear_payout", "when standing.has_failed", "when false"},
        // Period reports.
        {"a reserve is reported as an adjustment", "figured_entries", "then 'reserves'", "then 'adjustments'"},
        {"a later deposit ends a payout's transit early", "payout_posted_before", "e.posted_at < until", "true"},
    };
    return faults;
}

} // namespace tekil::test::simulation
