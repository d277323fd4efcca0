// Provider events for a CardShop. An event is stored first, as when it is acknowledged, and applied in a second step.
#pragma once

#include "tests/db/books/accounting/card_shop.h"

namespace tekil::test {

// Returns the event's id. `members` are those of a JSON object, and `subject` is the operation that they name.
std::string acknowledge(const CardShop& shop, const std::string& members, std::optional<Uuid> subject);

void applyEvent(const CardShop& shop, const std::string& event);

// The members of a dispute of a whole sale. `more` starts with a comma.
std::string disputeOf(const OperationPtr& sale, const std::string& status, const std::string& more = {});

void dispute(const CardShop& shop, const OperationPtr& sale, const std::string& status, const std::string& more = {});

// The members of a refund that was made in the provider's panel.
std::string panelRefundOf(const OperationPtr& sale, const std::string& reference, const std::string& amount);

} // namespace tekil::test
