// Sets up the model's business in Tekil.
#include "tests/db/simulation/world.h"

namespace tekil::test::simulation {

std::string World::addProvider(const std::string& name, const std::string& features)
{
    const bool canInquire = m_dice.percent(70);
    std::string id = std::to_string(insertProvider(m_books.owner, {.name = name,
                                                                   .url = "http://127.0.0.1:1",
                                                                   .canIdempotent = m_isIdempotent,
                                                                   .canInquiry = canInquire,
                                                                   .notFoundFinal = canInquire && m_dice.percent(50)}));
    m_tekil.query("update tekil.provider set features = $2, send_deadline = '1 hour' where provider_id = $1",
                  {id, features});
    return id;
}

void World::changeSetup(const std::string& noun, const std::string& name, const std::string& members)
{
    const std::string result = m_tekil.value("select coalesce(a #>> '{facts,problem}', a ->> 'code') "
                                             "from tekil.change_setup_as_owner($1, $2, null, $3, null, 'test') a",
                                             {"change_" + noun, name, R"({"change":"set",)" + members + "}"});
    require(result == "done", "the " + noun + " cannot be set up: " + result);
}

void World::openAccount(Account& account)
{
    const std::string merchant = std::to_string(account.merchant->id);
    if (account.role == Account::Role::Collection)
        account.id = m_tekil.value("select tekil.collection_account($1, $2)", {merchant, account.currency});
    else
        account.id = m_tekil.value(
            "select wallet from tekil.open_wallet($1, $2, $3, 1::smallint, sha256(''), $4, $2, $5)",
            {merchant, account.name, Uuid::next().text(), account.currency, m_books.instance.text()});
}

void World::switchOutgoing(bool isOn)
{
    if (isOn != m_isSwitchedOff)
        return;
    m_isSwitchedOff = !isOn;
    note(isOn ? "refunds and withdrawals are on" : "refunds and withdrawals are off");
    m_tekil.query("update tekil.merchant set refunds_allowed = $2, withdrawals_allowed = $2 where merchant_id = $1",
                  {shopId(), isOn ? "true" : "false"});
}

void World::setUp()
{
    note(m_business.description());
    m_tekil.setToday(dateOf(0));
    m_cardsId = addProvider(m_provider.name, "{authorize,checkout}");
    m_gatewayId = addProvider(gatewayName(), "{withdraw}");
    for (Merchant& merchant : m_business.merchants) {
        const std::string name = m_provider.name + "-" + merchant.name;
        merchant.id = insertMerchant(m_books.owner,
                                     {.name = name, .defaultAccountId = {}, .provider = m_provider.name});
        m_tekil.query(
            "update tekil.merchant set refunds_allowed = true, withdrawals_allowed = true, approve_above = $3, "
            "daily_limit = 100000, withdraws_settled_only = $2 where merchant_id = $1",
            {std::to_string(merchant.id), m_business.isSettledOnly ? "true" : "false",
             decimalFromMinor(kApprovalThreshold, 2)});
    }
    for (Account& account : m_business.accounts)
        openAccount(account);
    if (m_business.merchantsPayFees())
        changeSetup("provider", m_provider.name,
                    R"("feesPaidBy":"merchant")"s + (m_business.isOwnShop() ? R"(,"payoutsTo":"merchant")" : ""));
    if (m_business.hasOtherTraffic)
        changeSetup("provider", m_provider.name, R"("otherTraffic":"expected")");
    // Without it, a report that precedes the first payment would not be posted.
    m_tekil.query("select tekil.system_account('clearing', $1, $2)", {kLira, m_cardsId});
    m_openingBalances = systemBalances();
}

} // namespace tekil::test::simulation
