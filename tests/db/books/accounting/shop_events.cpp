#include "tests/db/books/accounting/shop_events.h"

namespace tekil::test {

std::string acknowledge(const CardShop& shop, const std::string& members, std::optional<Uuid> subject)
{
    const std::string body = R"({"delivery":")" + Uuid::next().text() + "\"," + members + "}";
    db::Arguments item;
    item.set("provider",
             shop.books.sql("select provider_id from tekil.provider where name = " + quoted(shop.provider)));
    item.set("hash", sha256(body)).set("body", body).set("method", std::optional<std::string>());
    must(db::runBatch(shop.books.engine, sql::events::store, {item.set("operation", subject)}));
    return shop.books.sql("select max(event_id) from tekil.provider_event");
}

void applyEvent(const CardShop& shop, const std::string& event)
{
    const std::string row = "tekil.provider_event where event_id = " + event;
    const bool isDispute = shop.books.sql("select body::jsonb ->> 'status' from " + row).starts_with("dispute");
    must(shop.books.engine.run(isDispute ? sql::events::dispute : sql::events::unmatched,
                               db::Params().add(event).add(shop.books.instance)));
    shop.books.sql("update tekil.provider_event set state = 'applied', outcome = '', ended_at = now() where "
                   "state = 'waiting' and event_id = "
                   + event);
}

std::string disputeOf(const OperationPtr& sale, const std::string& status, const std::string& more)
{
    const Money amount = sale->request().amount;
    return R"("disputeReference":"du_1","operationId":")" + sale->id.text() + R"(","status":")" + status
           + R"(","amount":")" + amount.decimal() + R"(","currency":")" + std::string(amount.currency().code()) + "\""
           + more;
}

void dispute(const CardShop& shop, const OperationPtr& sale, const std::string& status, const std::string& more)
{
    applyEvent(shop, acknowledge(shop, disputeOf(sale, status, more), sale->id));
}

std::string panelRefundOf(const OperationPtr& sale, const std::string& reference, const std::string& amount)
{
    return R"("status":"refunded","currency":"TRY","originalOperationId":")" + sale->id.text()
           + R"(","providerReference":")" + reference + R"(","amount":")" + amount + "\"";
}

} // namespace tekil::test
