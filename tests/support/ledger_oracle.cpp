#include "tests/support/ledger_oracle.h"

#include "core/base/json.h"
#include "tests/support/sql_pool.h"

#include <libpq-fe.h>

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <map>
#include <memory>
#include <set>
#include <tuple>
#include <utility>

namespace tekil::test {

namespace {

__extension__ using Sum = __int128; // no sum of int64 rows leaves it

[[noreturn]] void die(const std::string& what)
{
    std::fprintf(stderr, "ledger oracle: %s\n", what.c_str());
    std::abort();
}

std::string textOf(Sum value)
{
    std::string digits;
    for (Sum rest = value; rest != 0; rest /= 10)
        digits.insert(digits.begin(), static_cast<char>('0' + (rest % 10 < 0 ? -(rest % 10) : rest % 10)));
    return (value < 0 ? "-" : "") + (digits.empty() ? "0" : digits);
}

std::int64_t number(const std::string& text)
{
    std::int64_t value = 0;
    const auto [stop, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    if (error != std::errc() || stop != text.data() + text.size())
        die("not a number: " + text);
    return value;
}

// Minor units by text alone: "12.50" is 1250, "500" is 500.
std::string withoutPoint(std::string text)
{
    if (const std::size_t point = text.find('.'); point != std::string::npos)
        text.erase(point, 1);
    text.erase(0, std::min(text.find_first_not_of('0'), text.size() - 1));
    return text;
}

using Row = std::vector<std::string>; // NULL is the empty text

struct Closer {
    std::string dsn;
    void operator()(PGconn* connection) const
    {
        PQclear(PQexec(connection, "rollback"));
        returnConnection(dsn, connection);
    }
};

// One snapshot for all reads, so that an engine at work does not look inconsistent.
class Reader {
public:
    explicit Reader(const std::string& dsn) : m_connection(borrowConnection(dsn), Closer{dsn})
    {
        read("begin isolation level repeatable read read only");
    }
    std::vector<Row> read(const char* sql)
    {
        PGresult* const result = PQexec(m_connection.get(), sql);
        const ExecStatusType status = PQresultStatus(result);
        if (status != PGRES_TUPLES_OK && status != PGRES_COMMAND_OK)
            die(std::string(sql) + ": " + PQerrorMessage(m_connection.get()));
        std::vector<Row> rows;
        for (int row = 0; row < PQntuples(result); ++row) {
            Row& values = rows.emplace_back();
            for (int column = 0; column < PQnfields(result); ++column)
                values.emplace_back(PQgetvalue(result, row, column));
        }
        PQclear(result);
        return rows;
    }

private:
    std::unique_ptr<PGconn, Closer> m_connection;
};

struct Payment {
    std::string id, merchant, account, collection, invoice, type, currency, status;
    std::int64_t amount = 0;
    std::int64_t captured = 0; // what was taken, where people have resolved it; else the amount
    std::int64_t held = 0, givenBack = 0;
    bool isByToken = false, isInternal = false;
    std::string stage = {}; // of one with manual capture or a checkout

    const std::string& shown() const { return stage.empty() ? status : stage; }
    bool hasSurcharge() const { return !stage.empty() && captured > amount; }
};

struct Refund {
    std::string id, payment, account, currency, status, key;
    std::int64_t amount = 0;
    bool madeByProvider = false, reversed = false, ofExtraCharge = false;
};

struct Withdrawal {
    std::string account, clearing, currency, status, destination;
    std::int64_t amount = 0;
    bool isReturned = false, isCorrected = false;
};

class Bookkeeper {
public:
    explicit Bookkeeper(const std::string& dsn) : m_reader(dsn)
    {
        for (const Row& row :
             m_reader.read("select operation_id, merchant_id, account_id, collection_account_id, invoice_id, "
                           "payment_type, currency, status, amount_minor, coalesce(captured_minor, amount_minor), "
                           "refund_held_minor, refunded_minor, source <> 'account', provider_id in (select provider_id "
                           "from tekil.provider where kind = 'internal'), stage from tekil.payment"))
            m_payments[row[0]] = {row[0],          row[1],          row[2],         row[3],         row[4],
                                  row[5],          row[6],          row[7],         number(row[8]), number(row[9]),
                                  number(row[10]), number(row[11]), row[12] == "t", row[13] == "t", row[14]};
        for (const Row& row : m_reader.read("select refund_id, operation_id, account_id, currency, status, "
                                            "merchant_key, amount_minor, case_id is not null, reversed_at is not null, "
                                            "charge_reference is not null from tekil.refund"))
            m_refunds[row[0]] = {row[0], row[1],         row[2],        row[3],        row[4],
                                 row[5], number(row[6]), row[7] == "t", row[8] == "t", row[9] == "t"};
        for (const Row& row : m_reader.read(
                 "select withdrawal_id, w.account_id, a.account_id, w.currency, w.status, destination, amount_minor, "
                 "returned_at is not null, "
                 "exists (select from tekil.case_booking b where b.movement = 'withdrawal ' || withdrawal_id) "
                 "from tekil.withdrawal w join tekil.account a using (provider_id, currency)"))
            m_withdrawals[row[0]] = {row[1], row[2],         row[3],        row[4],
                                     row[5], number(row[6]), row[7] == "t", row[8] == "t"};
    }

    void judgeLedger();
    void judgeAccounts();
    void judgePayments();
    void judgeRefunds();
    void judgeTransfers();
    void judgeWithdrawals();
    void judgeHistories();
    void judgeRecords();
    void judgeMessages();
    void judgeBank(const std::vector<BankCharge>& bank);
    void judgeBankRefunds(const std::vector<BankRefund>& bank);
    void judgeBankWithdrawals(const std::vector<BankWithdrawal>& bank);
    std::vector<std::string> complaints() && { return std::move(m_complaints); }

private:
    void expect(bool holds, const std::string& complaint)
    {
        if (!holds)
            m_complaints.push_back(complaint);
    }

    Reader m_reader;
    std::map<std::string, Payment> m_payments;
    std::map<std::string, Refund> m_refunds;
    std::map<std::string, Withdrawal> m_withdrawals;
    std::map<std::string, std::set<std::tuple<std::string, std::int64_t, std::string>>> m_entriesOf; // by transaction
    std::map<std::string, bool> m_resolved; // transactions that people's evidence made
    std::map<std::string, Sum> m_posted;   // by account, credits positive
    std::map<std::string, Sum> m_reserved; // by account, active ones
    std::vector<std::string> m_complaints;
};

void Bookkeeper::judgeLedger()
{
    std::map<std::pair<std::string, std::string>, Sum> sums;
    std::map<std::string, std::size_t> lines;
    for (const Row& row :
         m_reader.read("select transaction_id, account_id, amount_minor, currency from tekil.ledger_entry")) {
        const std::int64_t amount = number(row[2]);
        sums[{row[0], row[3]}] += amount;
        m_posted[row[1]] += amount;
        ++lines[row[0]];
        m_entriesOf[row[0]].emplace(row[1], amount, row[3]);
    }
    for (const auto& [key, sum] : sums)
        expect(sum == 0, "transaction " + key.first + " sums to " + textOf(sum) + " " + key.second);
    std::set<std::string> known;
    std::map<std::string, bool>& resolved = m_resolved;
    for (const Row& row : m_reader.read("select transaction_id, kind, operation_id from tekil.ledger_transaction")) {
        known.insert(row[0]);
        expect(lines[row[0]] >= 2, "transaction " + row[0] + " has fewer than two entries");
        static const std::set<std::string> otherKinds{
            "funding",  "transfer",  "write_off",     "adjustment", "chargeback", "refund_failure",    "fee",
            "payout",   "debt",      "suspense",      "void",       "withdrawal", "withdrawal_return", "conversion",
            "rounding", "financing", "other_traffic", "bank_entry", "journal"};
        if (otherKinds.contains(row[1]))
            continue;
        if (row[1] == "reversal") {
            const auto refund = m_refunds.find(row[0]);
            expect(refund != m_refunds.end() && refund->second.status == "Completed"
                       && refund->second.payment == row[2],
                   "transaction " + row[0] + " reverses for no Completed refund");
            continue;
        }
        const auto payment = m_payments.find(row[2]);
        expect(payment != m_payments.end() && payment->second.status == "Completed",
               "transaction " + row[0] + " charges a payment that is not Completed");
        const bool hasSurcharge = payment != m_payments.end() && payment->second.hasSurcharge();
        const bool hasExcess = (row[1] == "resolution" || hasSurcharge) && lines[row[0]] == 4;
        expect(row[0] == row[2] && (lines[row[0]] == 2 || hasExcess),
               "transaction " + row[0] + " is not one charge of two entries");
        resolved[row[0]] = row[1] == "resolution";
    }
    for (const auto& [transaction, count] : lines)
        expect(known.contains(transaction), "the entries of " + transaction + " belong to no transaction");
}

void Bookkeeper::judgeAccounts()
{
    for (const Row& row :
         m_reader.read("select account_id, amount_minor from tekil.balance_reservation where status = 'Active'"))
        m_reserved[row[0]] += number(row[1]);
    // What posting modes keep beside the account's own row.
    std::map<std::string, Sum> available, reserved;
    for (const Row& row : m_reader.read("select account_id, available_minor, reserved_minor from tekil.account_shard "
                                        "union all select account_id, amount_minor, 0 from tekil.unfolded_credit")) {
        expect(number(row[1]) >= 0 && number(row[2]) >= 0, "a shard of account " + row[0] + " is overdrawn");
        available[row[0]] += number(row[1]);
        reserved[row[0]] += number(row[2]);
    }
    for (const Row& row :
         m_reader.read("select account_id, normal_side, may_overdraw, available_minor, reserved_minor, currency "
                       "from tekil.account")) {
        const std::string account = "account " + row[0];
        const Sum held = reserved[row[0]] + number(row[4]);
        const Sum balance = available[row[0]] + number(row[3]) + held;
        const Sum posted = row[1] == "debit" ? -m_posted[row[0]] : m_posted[row[0]];
        expect(balance == posted, account + " holds " + textOf(balance) + ", its entries say " + textOf(posted));
        expect(m_reserved[row[0]] == held,
               account + " has reserved " + textOf(held) + ", its reservations say " + textOf(m_reserved[row[0]]));
        expect(row[2] == "t" || number(row[3]) >= 0, account + " is overdrawn: " + row[3]);
        expect(number(row[4]) >= 0, account + " has a negative reservation");
    }
}

void Bookkeeper::judgePayments()
{
    std::map<std::string, Row> reservations;
    for (const Row& row :
         m_reader.read("select operation_id, account_id, amount_minor, currency, status from tekil.balance_reservation "
                       "where holder = 'payment'"))
        reservations[row[0]] = row;
    std::map<std::tuple<std::string, std::string, std::string>, std::string> holders;
    for (const Row& row :
         m_reader.read("select merchant_id, invoice_id, payment_type, operation_id from tekil.business_identity"))
        holders[{row[0], row[1], row[2]}] = row[3];
    std::map<std::string, std::string> corrected;
    if (!m_reader.read("select to_regclass('tekil.correction')")[0][0].empty())
        for (const Row& row : m_reader.read("select object_id, outcome from tekil.correction order by sequence"))
            corrected[row[0]] = row[1];
    std::map<std::string, std::string> suspenseOfClosed;
    for (const Row& row : m_reader.read("select a.account_id, s.account_id from tekil.account a join tekil.account s "
                                        "using (currency) where a.status = 'closed' and s.purpose = 'suspense'"))
        suspenseOfClosed[row[0]] = row[1];
    for (const auto& [id, payment] : m_payments) {
        const std::string name = "payment " + id + " (" + payment.status + ")";
        const auto found = reservations.find(id);
        const std::string held = found == reservations.end() ? "none" : found->second[4];
        if (found != reservations.end())
            expect(found->second[1] == payment.account && number(found->second[2]) == payment.amount
                       && found->second[3] == payment.currency,
                   name + " has a reservation of other money");
        const auto holder = holders.find({payment.merchant, payment.invoice, payment.type});
        const bool holds = holder != holders.end() && holder->second == id;
        expect(!payment.isByToken || held == "none", name + " is paid by a token, and has a reservation");
        if (payment.status == "Completed") {
            expect(held == "Finalized" || payment.isByToken, name + " has a reservation that is " + held);
            const auto& posted = m_entriesOf[id];
            std::string credited = payment.collection;
            if (const auto suspense = suspenseOfClosed.find(credited);
                suspense != suspenseOfClosed.end() && !posted.contains({credited, payment.captured, payment.currency}))
                credited = suspense->second;
            // A page's surcharge for instalments has two entries of its own.
            const bool hasSurcharge = payment.hasSurcharge() && !m_resolved[id];
            const std::int64_t price = hasSurcharge ? payment.amount : payment.captured;
            decltype(m_entriesOf)::mapped_type wanted{{payment.account, -price, payment.currency},
                                                      {credited, price, payment.currency}};
            if (hasSurcharge)
                wanted.insert({{payment.account, price - payment.captured, payment.currency},
                               {credited, payment.captured - price, payment.currency}});
            expect(m_resolved[id] ? std::includes(posted.begin(), posted.end(), wanted.begin(), wanted.end())
                                  : posted == wanted && (payment.captured == payment.amount || !payment.stage.empty()),
                   name + " has not the two entries of its charge");
        } else if (payment.status == "Failed") {
            expect(held == "Released" || held == "none", name + " has a reservation that is " + held);
        } else {
            expect(held == "Active" || payment.isByToken, name + " has a reservation that is " + held);
        }
        expect(payment.status == "Completed" || m_entriesOf[id].empty(), name + " has entries");
        // A payment that is corrected to Completed may share its invoice with a later one.
        const bool isShared = holder != holders.end() && corrected[holder->second] == "Completed";
        expect(corrected[id] == "Completed" || isShared
                   ? holder != holders.end()
                   : holds == (payment.status != "Failed" && corrected[id] != "Failed"),
               name + (holds ? " still holds its invoice" : " does not hold its invoice"));
    }
}

void Bookkeeper::judgeRefunds()
{
    std::map<std::string, std::string> reservations;
    for (const Row& row : m_reader.read("select operation_id, account_id, amount_minor, currency, status from "
                                        "tekil.balance_reservation where holder = 'refund'"))
        reservations[row[0]] = row[1] + " " + row[2] + " " + row[3] + " " + row[4];
    std::map<std::string, Sum> held, given;
    for (const auto& [id, refund] : m_refunds) {
        const std::string name = "refund " + id + " (" + refund.status + ")";
        const bool isEnd = refund.status == "Completed" || refund.status == "Failed";
        const std::string counted = refund.ofExtraCharge ? "no payment" : refund.payment;
        if (refund.status == "Completed" && !refund.reversed)
            given[counted] += refund.amount;
        else if (!isEnd)
            held[counted] += refund.amount;
        const std::string money = refund.account + " " + std::to_string(refund.amount) + " " + refund.currency + " ";
        const std::string has = reservations.contains(id) ? reservations[id] : "";
        const std::string wanted = refund.status == "Completed" ? "Finalized" : isEnd ? "Released" : "Active";
        expect(refund.ofExtraCharge
                   ? has.empty()
                   : has == money + wanted || ((refund.status == "Failed" || refund.madeByProvider) && has.empty()),
               name + " has the reservation '" + has + "'");
        Sum taken = 0, put = 0;
        for (const auto& [account, amount, currency] : m_entriesOf[id]) {
            (amount < 0 ? taken : put) += amount;
            expect(currency == refund.currency && (amount > 0 || account == refund.account), name + " posts elsewhere");
        }
        const Sum moved = refund.status == "Completed" ? Sum{refund.amount} : 0;
        expect(put == moved && taken == -moved && m_entriesOf[id].size() == (moved == 0 ? 0U : 2U),
               name + " moved " + textOf(put));
        expect(m_payments.contains(refund.payment)
                   && (refund.ofExtraCharge || m_payments[refund.payment].status == "Completed"),
               name + " gives back what was not taken");
    }
    for (const auto& [id, payment] : m_payments) {
        expect(held[id] == payment.held && given[id] == payment.givenBack,
               "payment " + id + " holds " + std::to_string(payment.held) + " and gave back "
                   + std::to_string(payment.givenBack) + ", its refunds say " + textOf(held[id]) + " and "
                   + textOf(given[id]));
        expect(held[id] + given[id] <= payment.captured, "payment " + id + " gives back more than it took");
    }
    for (const auto& [id, reservation] : reservations)
        expect(m_refunds.contains(id), "the reservation " + id + " is for no refund");
}

void Bookkeeper::judgeTransfers()
{
    std::set<std::pair<std::string, std::string>> references;
    for (const Row& row : m_reader.read("select transfer_id, status, from_account_id, to_account_id, amount_minor, "
                                        "currency, merchant_id, reference "
                                        "from tekil.merchant_transfer")) {
        decltype(m_entriesOf)::mapped_type wanted;
        if (row[1] == "Completed") {
            wanted = {{row[2], -number(row[4]), row[5]}, {row[3], number(row[4]), row[5]}};
            expect(references.emplace(row[6], row[7]).second, "the reference " + row[7] + " was transferred twice");
        }
        expect(m_entriesOf[row[0]] == wanted, "transfer " + row[0] + " (" + row[1] + ") has other entries");
    }
}

void Bookkeeper::judgeWithdrawals()
{
    std::map<std::string, std::string> reservations;
    for (const Row& row : m_reader.read(
             "select operation_id, concat_ws(' ', account_id, amount_minor, status) from tekil.balance_reservation "
             "where holder = 'withdrawal'"))
        reservations[row[0]] = row[1];
    std::map<std::string, Sum> paid; // credited to clearing
    for (const Row& row : m_reader.read(
             "select transaction_id, withdrawal_id from tekil.ledger_transaction left join tekil.withdrawal_posting "
             "using (transaction_id) where kind like 'withdrawal%'")) {
        expect(m_withdrawals.contains(row[1]), "transaction " + row[0] + " belongs to no withdrawal");
        for (const auto& [account, amount, currency] : m_entriesOf[row[0]])
            paid[row[1]] += m_withdrawals.contains(row[1]) && account == m_withdrawals[row[1]].clearing ? amount : 0;
    }
    for (const auto& [id, withdrawal] : m_withdrawals) {
        const std::string name = "withdrawal " + id + " (" + withdrawal.status + ")";
        const bool isPaid = withdrawal.status == "Completed", hasFailed = withdrawal.status == "Failed";
        const std::string wanted = withdrawal.account + " " + std::to_string(withdrawal.amount)
                                   + (isPaid      ? " Finalized"
                                      : hasFailed ? " Released"
                                                  : " Active");
        expect(reservations[id] == wanted || (hasFailed && reservations[id].empty()),
               name + " has the reservation '" + reservations[id] + "'");
        decltype(m_entriesOf)::mapped_type entries;
        if (isPaid)
            entries = {{withdrawal.account, -withdrawal.amount, withdrawal.currency},
                       {withdrawal.clearing, withdrawal.amount, withdrawal.currency}};
        expect(m_entriesOf[id] == entries, name + " has other entries");
        expect(withdrawal.isCorrected || paid[id] == (isPaid && !withdrawal.isReturned ? withdrawal.amount : 0),
               name + " has moved " + textOf(paid[id]));
    }
}

void Bookkeeper::judgeHistories()
{
    static const std::set<std::pair<std::string, std::string>> kWays{{"Processing", "Completed"},
                                                                     {"Processing", "Failed"},
                                                                     {"Processing", "Unknown"},
                                                                     {"Unknown", "Completed"},
                                                                     {"Unknown", "Failed"}};
    std::map<std::string, std::string> at;
    for (const Row& row : m_reader.read("select operation_id, from_status, to_status from tekil.payment_history "
                                        "order by operation_id, version")) {
        const std::string was = at.contains(row[0]) ? at[row[0]] : "Processing";
        const bool isFinal = was == "Completed" || was == "Failed" || was == "Canceled";
        expect(row[1] == was && (m_payments[row[0]].stage.empty() ? kWays.contains({row[1], row[2]}) : !isFinal),
               "payment " + row[0] + " went from " + row[1] + " to " + row[2] + " but was " + was);
        at[row[0]] = row[2];
    }
    for (const auto& [id, payment] : m_payments)
        expect((at.contains(id) ? at[id] : "Processing") == payment.shown(),
               "payment " + id + " is " + payment.shown() + ", which its history does not say");
}

void Bookkeeper::judgeRecords()
{
    std::set<std::string> recorded;
    for (const Row& row :
         m_reader.read("select operation_id, r.status, r.response_status, k.response_body, amount_minor, r.account_id, "
                       "r.merchant_id, currency, r.shrunk_at is not null, r.kind, "
                       "(select s.status from tekil.payment_step s where s.operation_id = r.operation_id union all "
                       "select w.status from tekil.withdrawal w where w.withdrawal_id = r.operation_id union all "
                       "select t.status from tekil.merchant_transfer t where t.transfer_id = r.operation_id) "
                       "from tekil.idempotency_record r join tekil.key_response k using (operation_id)")) {
        if (row[9] == "account")
            continue;
        if (row[9] != "payment" && row[9] != "refund") {
            recorded.insert(row[0]);
            const bool isFinal = row[1] == "Completed" || row[1] == "Failed";
            expect(row[1] == (row[10].empty() ? "Processing" : row[10]) && row[3].empty() != (isFinal && row[8] == "f"),
                   "record " + row[0] + " is " + row[1] + ", its step or its response is not");
            continue;
        }
        if (row[9] == "refund") {
            const auto refund = m_refunds.find(row[0]);
            expect(refund == m_refunds.end()
                       ? row[1] == "Processing" // only claimed
                       : refund->second.status == row[1] && refund->second.amount == number(row[4])
                             && refund->second.currency == row[7],
                   "record " + row[0] + " is " + row[1] + ", its refund is not");
            expect(row[8] == "t"
                       || row[2]
                              == (row[1] == "Completed" ? "201"
                                  : row[1] == "Failed"  ? "402"
                                                        : ""),
                   "record " + row[0] + " answers " + row[2]);
            continue;
        }
        recorded.insert(row[0]);
        const std::string name = "record " + row[0];
        const auto payment = m_payments.find(row[0]);
        const bool exists = payment != m_payments.end();
        expect(exists ? payment->second.status == row[1] : row[1] == "Processing",
               name + " is " + row[1] + ", its payment is not");
        const bool keepsItsAnswer = row[8] == "f";
        expect(row[2]
                   == (!keepsItsAnswer         ? ""
                       : row[1] == "Completed" ? "201"
                       : row[1] == "Failed"    ? "402"
                                               : ""),
               name + " answers " + row[2]);
        expect(row[3].empty() != (keepsItsAnswer && (row[1] == "Completed" || row[1] == "Failed")),
               name + " has an answer where none is final");
        expect(row[3].empty() || row[3].find("\"status\":\"" + row[1] + "\"") != std::string::npos,
               name + " answers another status");
        expect(!exists
                   || (payment->second.amount == number(row[4])
                       && (payment->second.isByToken ? "" : payment->second.account) == row[5]
                       && payment->second.merchant == row[6] && payment->second.currency == row[7]),
               name + " asked for another payment than there is");
    }
    for (const auto& [id, payment] : m_payments)
        expect(recorded.contains(id), "payment " + id + " has no record");
}

void Bookkeeper::judgeMessages()
{
    std::map<std::string, std::pair<std::int64_t, std::string>> last;
    const std::string table = m_reader.read("select coalesce(to_regclass('journal.outbox_message')::text, "
                                            "'tekil.outbox_message')")[0][0];
    // Only an engine that runs the default relay leaves out PaymentRequested, and never for a queued payment.
    std::set<std::string> maySkipRequest;
    for (const Row& row : m_reader.read(
             "select operation_id from tekil.payment p where exists (select from tekil.engine_instance where broker = "
             "'postgres' and 'relay' = any (roles)) except select operation_id from tekil.key_event where kind = "
             "'queued'"))
        maySkipRequest.insert(row[0]);
    // The same engine leaves out the PaymentCompleted of an ordinary charge, unless its merchant had a webhook.
    std::set<std::string> maySkipCompletion;
    for (const Row& row : m_reader.read(
             "select operation_id from tekil.payment p where operation_id in (select operation_id from "
             "tekil.compact_reference) and not exists (select from tekil.webhook_endpoint w where w.merchant_id = "
             "p.merchant_id and w.created_at < p.created_at)"))
        if (maySkipRequest.contains(row[0]))
            maySkipCompletion.insert(row[0]);
    // After a restore, a dispute's events skip the numbers that may have been used.
    const bool wasRestored = !m_reader.read("select 1 from tekil.server_state where restored_at is not null").empty();
    for (const Row& row : m_reader.read(
             ("select operation_id, sequence, kind from " + table + " order by operation_id, sequence").c_str())) {
        auto& [sequence, kind] = last[row[0]];
        const bool skips = (sequence == 0 && number(row[1]) == 2 && maySkipRequest.contains(row[0]))
                           || (number(row[1]) == 3 && maySkipCompletion.contains(row[0]))
                           || (wasRestored && sequence < 1000 && number(row[1]) >= 1000
                               && row[2].starts_with("Dispute"));
        expect(number(row[1]) == sequence + 1 || skips, "payment " + row[0] + " misses a message before " + row[1]);
        sequence = number(row[1]);
        const bool keepsStatus = row[2].ends_with("Corrected") || row[2].ends_with("Updated")
                                 || row[2] == "PaymentCaptureFailed" || row[2] == "PaymentCancellationFailed";
        if (!keepsStatus && (row[2].starts_with("Payment") || row[2].starts_with("Withdrawal")))
            kind = row[2];
    }
    for (const auto& [id, payment] : m_payments) {
        if (payment.stage == "Processing" || payment.stage == "AwaitingCustomer")
            continue; // neither has a message
        if (maySkipCompletion.contains(id))
            continue;
        const std::string wanted = payment.shown() == "Processing" ? "PaymentRequested" : "Payment" + payment.shown();
        expect(last.contains(id) ? last[id].second == wanted
                                 : payment.status == "Processing" && maySkipRequest.contains(id),
               "payment " + id + " was not told as " + wanted);
    }
    for (const auto& [id, withdrawal] : m_withdrawals) {
        const std::string shown = withdrawal.status == "Completed" && withdrawal.isReturned ? "Returned"
                                                                                            : withdrawal.status;
        expect(last[id].second == (shown == "Processing" ? "" : "Withdrawal" + shown),
               "withdrawal " + id + " has no message for its status");
    }
}

void Bookkeeper::judgeBank(const std::vector<BankCharge>& bank)
{
    std::map<std::string, int> times;
    std::map<std::string, std::string> exponents;
    for (const Row& row : m_reader.read("select code, exponent from tekil.currency"))
        exponents[row[0]] = row[1];
    for (const BankCharge& charge : bank) {
        ++times[charge.operationId];
        const auto payment = m_payments.find(charge.operationId);
        if (payment == m_payments.end()) {
            expect(false, "the bank charged " + charge.operationId + ", which is no payment");
            continue;
        }
        const std::size_t point = charge.amount.find('.');
        const std::size_t decimals = point == std::string::npos ? 0 : charge.amount.size() - point - 1;
        expect(std::to_string(decimals) == exponents[charge.currency] && charge.currency == payment->second.currency
                   && withoutPoint(charge.amount)
                          == std::to_string(payment->second.stage.empty() ? payment->second.amount
                                                                          : payment->second.captured),
               "the bank charged " + charge.amount + " " + charge.currency + " for " + charge.operationId);
    }
    // Money that was found at the bank after the payment had failed: told to people, and never booked as if it had not.
    std::set<std::string> told;
    for (const Row& row :
         m_reader.read("select operation_id, kind from tekil.reconciliation_case where kind = 'late_capture'"))
        told.insert(row[0]);
    for (const auto& [id, payment] : m_payments) {
        const int charged = times.contains(id) ? times[id] : 0;
        const bool fits = payment.isInternal              ? charged == 0
                          : payment.status == "Completed" ? charged == 1
                          : payment.status == "Failed"    ? charged == (told.contains(id) ? 1 : 0)
                                                          : charged <= 1;
        expect(fits,
               "payment " + id + " is " + payment.status + " and was charged " + std::to_string(charged) + " times");
    }
}

void Bookkeeper::judgeBankRefunds(const std::vector<BankRefund>& bank)
{
    std::map<std::string, int> times;
    for (const BankRefund& given : bank) {
        ++times[given.refundId];
        const auto refund = m_refunds.find(given.refundId);
        if (refund == m_refunds.end()) {
            expect(false, "the bank gave back for " + given.refundId + ", which is no refund");
            continue;
        }
        expect(refund->second.payment == given.operationId && refund->second.currency == given.currency
                   && withoutPoint(given.amount) == std::to_string(refund->second.amount),
               "the bank gave back " + given.amount + " " + given.currency + " for refund " + given.refundId);
    }
    for (const auto& [id, refund] : m_refunds) {
        const int given = times.contains(id) ? times[id] : 0;
        expect(m_payments[refund.payment].isInternal ? given == 0
               : refund.status == "Completed"        ? given == 1
               : refund.status == "Failed"           ? given == 0
                                                     : given <= 1,
               "refund " + id + " is " + refund.status + " and was given back " + std::to_string(given) + " times");
    }
}

void Bookkeeper::judgeBankWithdrawals(const std::vector<BankWithdrawal>& bank)
{
    std::map<std::string, int> times;
    for (const BankWithdrawal& sent : bank) {
        ++times[sent.withdrawalId];
        const auto known = m_withdrawals.find(sent.withdrawalId);
        expect(known != m_withdrawals.end() && withoutPoint(sent.amount) == std::to_string(known->second.amount)
                   && sent.destination == known->second.destination && (sent.isReturned || !known->second.isReturned),
               "the bank paid " + sent.amount + " to " + sent.destination + " for " + sent.withdrawalId);
    }
    for (const auto& [id, withdrawal] : m_withdrawals)
        expect(withdrawal.status == "Completed" || withdrawal.isReturned
                   ? times[id] == 1
                   : times[id] <= (withdrawal.status == "Failed" ? 0 : 1),
               "withdrawal " + id + " is " + withdrawal.status + " and was paid " + std::to_string(times[id])
                   + " times");
}

Bookkeeper judged(const std::string& dsn)
{
    Bookkeeper bookkeeper(dsn);
    bookkeeper.judgeLedger();
    bookkeeper.judgeAccounts();
    bookkeeper.judgePayments();
    bookkeeper.judgeRefunds();
    bookkeeper.judgeTransfers();
    bookkeeper.judgeWithdrawals();
    bookkeeper.judgeHistories();
    bookkeeper.judgeRecords();
    bookkeeper.judgeMessages();
    return bookkeeper;
}

} // namespace

std::vector<BankCharge> readBankLedger(std::string_view json)
{
    const auto ledger = parseJson(json);
    const JsonValue* const charges = ledger ? ledger->find("charges") : nullptr;
    if (charges == nullptr || !charges->isArray())
        die("not a bank's ledger: " + std::string(json.substr(0, 200)));
    std::vector<BankCharge> out;
    for (const JsonValue& charge : charges->items)
        out.push_back({charge.find("operationId")->text, charge.find("amount")->text, charge.find("currency")->text});
    return out;
}

std::vector<BankRefund> readBankRefunds(std::string_view json)
{
    const auto ledger = parseJson(json);
    const JsonValue* const refunds = ledger ? ledger->find("refunds") : nullptr;
    if (refunds == nullptr || !refunds->isArray())
        die("not a bank's ledger: " + std::string(json.substr(0, 200)));
    std::vector<BankRefund> out;
    for (const JsonValue& refund : refunds->items)
        out.push_back({refund.find("operationId")->text, refund.find("originalOperationId")->text,
                       refund.find("amount")->text, refund.find("currency")->text});
    return out;
}

std::vector<BankWithdrawal> readBankWithdrawals(std::string_view json)
{
    const auto ledger = parseJson(json);
    if (!ledger || !ledger->at("withdrawals").isArray())
        die("not a bank's ledger: " + std::string(json.substr(0, 200)));
    std::vector<BankWithdrawal> out;
    for (const JsonValue& sent : ledger->at("withdrawals").items)
        out.push_back({sent.at("operationId").text, sent.at("amount").text, sent.at("destination").text,
                       sent.at("returned").boolean});
    return out;
}

std::vector<std::string> judgeWithdrawals(const std::string& dsn, const std::vector<BankWithdrawal>& bank)
{
    Bookkeeper bookkeeper(dsn);
    bookkeeper.judgeBankWithdrawals(bank);
    return std::move(bookkeeper).complaints();
}

std::vector<std::string> judgeBooks(const std::string& dsn)
{
    return judged(dsn).complaints();
}

std::vector<std::string> judgeBooks(const std::string& dsn, const std::vector<BankCharge>& bank,
                                    const std::vector<BankRefund>& refunds)
{
    Bookkeeper bookkeeper = judged(dsn);
    bookkeeper.judgeBank(bank);
    bookkeeper.judgeBankRefunds(refunds);
    return std::move(bookkeeper).complaints();
}

} // namespace tekil::test
