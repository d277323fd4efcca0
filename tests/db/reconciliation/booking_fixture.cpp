#include "tests/db/reconciliation/booking_fixture.h"

namespace tekil::test {

std::string BookingFixture::openCases() const
{
    return m_desk->sql("select string_agg(kind || ' ' || at_risk_minor, ', ' order by case_id) from "
                       "tekil.reconciliation_case where state = 'open' and kind not in ('suspense', 'debt')");
}

std::string BookingFixture::book()
{
    const std::string id = m_desk->sql("select min(case_id) from tekil.reconciliation_case where "
                                       "(tekil.preview_booking(case_id::text, null)).code is null");
    if (id.empty())
        return "nothing to book";
    const std::string request
        = m_desk->approved({.kind = "book_difference", .object = id, .evidence = "{}", .reasonCode = "investigated"})
              .requestId;
    m_desk->execute();
    const std::string list = "select string_agg(replace(purpose, 'general', 'payer') || ' ' || amount, ', ' order "
                             "by amount, purpose) from ";
    const std::string previewed = m_desk->sql(
        list
        + "(select e ->> 'purpose' as purpose, (e ->> 'amountMinor')::bigint as amount from tekil.action_request, "
          "jsonb_array_elements(effect -> 'entries') e where request_id = '"
        + request + "') x");
    const std::string posted = m_desk->sql(
        list
        + "(select purpose, amount_minor as amount from console.ledger_entry "
          "join tekil.account using (account_id) where posted_by = 'request "
        + request + "' and transaction_id not in (select transaction_id from tekil.debt_change)) x");
    return posted == previewed ? posted : "previewed " + previewed + ", posted " + posted;
}

BankLine BookingFixture::line(const std::string& reference, std::int64_t amountMinor) const
{
    return {.reference = reference, .operation = m_desk->paid.id.text(), .amountMinor = amountMinor};
}

void BookingFixture::settle(const std::vector<BankLine>& lines)
{
    must(importInto(*m_desk, bankFile(lines), {.provider = m_desk->sql("select name from tekil.provider")}));
    apply();
}

void BookingFixture::apply()
{
    must(reconciliation::applyConsequences(m_desk->engine, m_desk->instance));
}

void BookingFixture::closeCase()
{
    m_desk->approved({.kind = "close_case",
                      .object = m_desk->sql(
                          "select case_id from tekil.reconciliation_case where state = 'open' and kind <> 'suspense'"),
                      .reasonCode = "other"});
    m_desk->execute();
}

void BookingFixture::push(const std::string& status, const std::string& reference, const std::string& amount,
                          Names names)
{
    const std::string body = JsonWriter()
                                 .member("operationId",
                                         (names == Names::Payment ? m_desk->paid.id : Uuid::next()).text())
                                 .member("sent", Uuid::next().text())
                                 .member("originalOperationId", names == Names::Itself ? "" : m_desk->paid.id.text())
                                 .member("status", status)
                                 .member("providerReference", reference)
                                 .member("amount", amount)
                                 .member("currency", "TRY")
                                 .take();
    must(m_desk->engine.run(sql::events::unmatched, db::Params().add(store(body)).add(m_desk->instance)));
}

std::string BookingFixture::store(const std::string& body)
{
    const Sha256 hash = sha256(body);
    must(m_desk->engine.run(sql::events::store, db::Params()
                                                    .add(std::vector{m_desk->provider})
                                                    .add(std::vector{hash})
                                                    .add(std::vector{body})
                                                    .addNull()
                                                    .addNull()));
    return m_desk->sql("select max(event_id) from tekil.provider_event");
}

void BookingFixture::reset()
{
    m_desk = std::make_unique<ActionDesk>(35'100);
}

} // namespace tekil::test
