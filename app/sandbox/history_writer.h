// Writes the demo's past through the routines that engines and operators use, and then moves the rows back in time.
#pragma once

#include "app/sandbox/demo_seed.h"
#include "core/reconciliation/import/settlement_import.h"

#include <functional>
#include <map>

namespace tekil::sandbox {

struct HistoryRequest {
    std::string by = "operations1";
    std::string kind;
    std::string object;
    std::optional<std::int64_t> amountMinor = {};
    std::string reasonCode;
    std::string reason;
    std::string evidence = {}; // the provider's statement, where the kind needs one
};

struct HistoryFile {
    std::string provider;
    std::string name;
    std::string content;
    std::string profile = "tekil-bank";
    reconciliation::Channel channel = reconciliation::Channel::Folder;
};

// After the first failure every call does nothing, and result() reports that failure.
class HistoryWriter {
public:
    HistoryWriter(db::Connection owner, std::string ownerDsn, const DemoWorld& world);

    Result<void> result() const;
    Uuid engine() const { return m_engine; }

    std::optional<db::Rows> run(const sql::Statement& statement, const db::Params& params = {});
    std::string textOf(const sql::Statement& statement, const db::Params& params = {}); // the first cell

    // What is written from now on is moved to this moment by the statement history.backdate_steps.
    void beginStep(std::int64_t atUs);

    void processPlannedPayments(const std::function<void(int percent)>& onProgress);
    void sendWaiting(bool areAnswered = true); // every operation but charges and checkouts
    void checkout(const std::string& invoice, std::int64_t amountMinor, bool isPaid); // in lira, at the modern bank
    void returnWithdrawal(const std::string& provider, const std::string& id); // its next file reports that

    std::string settlementCsv(const std::string& provider, std::int64_t fromUs, std::int64_t untilUs);
    std::string import(const HistoryFile& file); // also applies its effects; returns its id
    void postPayouts(); // an import posts only the first
    void saveProfile(const std::string& name, const std::string& toml);

    std::string request(const HistoryRequest& request); // returns its id
    void approve(const std::string& requestId, const std::string& by); // also executes it
    void reject(const std::string& requestId, const std::string& by, const std::string& reason);
    // kinds: an array literal of checklist kinds; none for all items that are not carried yet.
    void carry(const std::string& by, const std::string& day, const std::optional<std::string>& kinds,
               const std::string& note);
    void closeDay(const std::string& day, const std::string& by, const std::string& approver,
                  const std::string& reason);
    void take(const std::string& by, const std::string& caseId);
    void note(const std::string& by, const std::string& kind, const std::string& id, const std::string& text);

private:
    template <class T>
    bool succeeded(const Result<T>& result)
    {
        if (!result && !m_error)
            m_error = result.error();
        return !m_error;
    }
    void processBatch(std::int64_t first, std::int64_t last);
    // Lets the bank take a row of the statement history.send. Nothing: no response ever arrives.
    std::optional<std::string> charge(const db::Rows& sent, int row);
    std::optional<db::Rows> act(const std::string& login, const sql::Statement& statement, const db::Params& params);

    db::Connection m_owner;
    std::string m_ownerDsn;
    std::map<std::string, std::string> m_logins;
    std::map<std::string, db::Connection> m_operators;
    DemoBanks m_banks;
    Uuid m_engine = Uuid::next();
    std::int64_t m_stepUs = 0;
    std::optional<Error> m_error;
};

// For a connection that writes the history.
db::ConnectionSettings historySettings();

} // namespace tekil::sandbox
