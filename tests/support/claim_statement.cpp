#include "tests/support/claim_statement.h"

#include "sql_queries.h"

namespace tekil::test {

std::string claimStatement()
{
    return std::string(sql::operations::claim.text);
}

} // namespace tekil::test
