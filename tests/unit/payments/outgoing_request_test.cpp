// The bodies of transfers and withdrawals.
#include "core/base/json.h"
#include "core/payments/requests/outgoing_request.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <map>
#include <set>

using namespace tekil;
using namespace tekil::payments;

namespace {

using Members = std::map<std::string, std::string>;

const Members kTransfer{
    {"reference", "\"R\""}, {"amount", "5"}, {"currency", "\"TRY\""}, {"fromAccountId", "1"}, {"toAccountId", "2"}};
const Members kWithdrawal{{"reference", "\"R\""}, {"amount", "5"}, {"currency", "\"TRY\""}};

// An empty value leaves the member out.
std::string bodyOf(Members members, const std::string& name = {}, const std::string& value = {})
{
    members[name] = value;
    JsonWriter json;
    for (const auto& [member, text] : members)
        if (!text.empty())
            json.raw(member, text);
    return json.take();
}

} // namespace

class OutgoingRequestTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anErrorNamesItsMember()
    {
        using Cases = std::vector<std::pair<std::string, std::string>>;
        const Cases ofBoth{{"reference", ""},       {"reference", "\"\""},
                           {"reference", "7"},      {"reference", "\"" + std::string(65, 'r') + "\""},
                           {"amount", "0"},         {"amount", "-1"},
                           {"amount", "0.001"},     {"amount", "1e30"},
                           {"currency", "\"ZZZ\""}, {"description", "\"" + std::string(501, 'd') + "\""},
                           {"invoiceId", "1"}};
        Cases ofTransfer{{"toAccountId", "1"},
                         {"toAccountId", ""},
                         {"fromAccountId", "\"1\""},
                         {"fromAccountId", "0"},
                         {"provider", "\"p\""}};
        Cases ofWithdrawal{{"accountId", "1.5"},
                           {"provider", "1"},
                           {"destination", "\"ba_1\""},
                           {"destination", "{}"},
                           {"destination", "{\"iban\":\"TR1\"}"},
                           {"destination", "{\"token\":\"4242 4242 4242 4242\"}"}};
        ofTransfer.insert(ofTransfer.end(), ofBoth.begin(), ofBoth.end());
        ofWithdrawal.insert(ofWithdrawal.end(), ofBoth.begin(), ofBoth.end());
        for (const auto& [name, value] : ofTransfer) {
            const auto read = readTransferRequest(bodyOf(kTransfer, name, value));
            QVERIFY2(!read && read.error().detail.starts_with(name), bodyOf(kTransfer, name, value).c_str());
        }
        for (const auto& [name, value] : ofWithdrawal) {
            const auto read = readWithdrawalRequest(bodyOf(kWithdrawal, name, value));
            QVERIFY2(!read && read.error().detail.starts_with(name), bodyOf(kWithdrawal, name, value).c_str());
        }
    }

    void everyMemberIsHashedAndItsFormIsNot()
    {
        const auto transfer = [](const std::string& name, const std::string& value) {
            return canonicalHash(readTransferRequest(bodyOf(kTransfer, name, value)).value());
        };
        const auto withdrawal = [](const std::string& name, const std::string& value) {
            return withdrawalHash(readWithdrawalRequest(bodyOf(kWithdrawal, name, value)).value());
        };
        std::set hashes{transfer({}, {}),
                        withdrawal({}, {}),
                        transfer("fromAccountId", "3"),
                        transfer("toAccountId", "3"),
                        withdrawal("accountId", "1"),
                        withdrawal("provider", "\"p\""),
                        withdrawal("destination", "{\"token\":\"p\"}")};
        for (const auto& [name, value] :
             Members{{"reference", "\"S\""}, {"amount", "6"}, {"currency", "\"EUR\""}, {"description", "\"p\""}})
            hashes.insert({transfer(name, value), withdrawal(name, value)});
        QCOMPARE(hashes.size(), std::size_t(15));
        for (const auto& [name, value] :
             Members{{"amount", "\"5.00\""}, {"currency", "\"try\""}, {"description", "null"}})
            QVERIFY(transfer(name, value) == transfer({}, {}) && withdrawal(name, value) == withdrawal({}, {}));
    }
};

TEKIL_TEST(OutgoingRequestTest)
#include "outgoing_request_test.moc"
