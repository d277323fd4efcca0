// The independent bookkeeper: reads the plain rows of a database and what a bank says it booked, does the sums by
// itself (never by tekil.verify or any other routine of the product), and names what does not agree.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace tekil::test {

// One charge as a bank has it in its own books.
struct BankCharge {
    std::string operationId;
    std::string amount; // decimal text
    std::string currency;
};

// One refund as a bank has it.
struct BankRefund {
    std::string refundId;
    std::string operationId; // of the charge that it gives back
    std::string amount;
    std::string currency;
};

// One withdrawal as a bank has it.
struct BankWithdrawal {
    std::string withdrawalId;
    std::string amount;
    std::string destination;
    bool isReturned = false;
};

// Reads tekil-bank's GET /ledger. Aborts where it is not one.
std::vector<BankCharge> readBankLedger(std::string_view json);
std::vector<BankRefund> readBankRefunds(std::string_view json);
std::vector<BankWithdrawal> readBankWithdrawals(std::string_view json);

// The relay deletes sent messages. Run as the owner, this keeps a copy of every later one in journal.outbox_message,
// which the bookkeeper then reads instead of the outbox.
inline constexpr const char* kJournalOutbox = R"(
    create schema journal;
    create table journal.outbox_message (operation_id uuid, sequence int, kind text);
    grant usage on schema journal to public;
    grant select, insert, delete on journal.outbox_message to public;
    create function journal.keep() returns trigger language plpgsql as $$
    begin
        insert into journal.outbox_message select operation_id, sequence, kind from added;
        return null;
    end $$;
    create trigger journal after insert on tekil.outbox_message referencing new table as added
        for each statement execute function journal.keep())";

// Judges a database by its rows alone. Each line is one complaint; empty: the books hold.
std::vector<std::string> judgeBooks(const std::string& dsn);
// The same, and every payment against the bank's books: Completed means charged once and exactly, Failed means not
// charged, Processing and Unknown at most once, and no charge is without its payment; refunds likewise.
std::vector<std::string> judgeBooks(const std::string& dsn, const std::vector<BankCharge>& bank,
                                    const std::vector<BankRefund>& refunds = {});
// Every withdrawal against the bank's books, by the same rule as payments. One that is Returned was returned there.
std::vector<std::string> judgeWithdrawals(const std::string& dsn, const std::vector<BankWithdrawal>& bank);

} // namespace tekil::test
