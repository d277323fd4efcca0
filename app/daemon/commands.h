// The commands of tekild. Each returns the exit code: 0 done, 1 failed with one clear line on stderr.
#pragma once

#include "app/daemon/target.h"
#include "core/engine/intervals.h"
#include "core/payments/outbox/proxy.h"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace tekil::daemon {

struct RunOptions {
    std::string listen = "127.0.0.1:8080";
    std::string adminListen = "127.0.0.1:9090";
    std::vector<std::string> roles;
    std::chrono::milliseconds lease{30'000};
    bool demo = false;
    std::string tlsCertificate, tlsKey; // files; both or none
    std::string auditKey; // the file of the key that signs the audit log
    std::string auditHead; // empty: beside the key
    std::string databaseDisk;
    std::size_t maxConnections = 12'000;
    std::size_t maxConnectionsPerAddress = 0; // 0: no limit
    std::size_t maxInFlight = 16'000;
    std::size_t stepWorkers = 1;
    std::chrono::milliseconds queueTarget{200};
    std::string broker = "postgres";
    std::string dispatch = "inline";
    std::string cache; // a Redis URL; empty: no cache
    messages::Proxy proxy;
    engine::Intervals intervals;
};

int run(const TargetOptions& target, const RunOptions& options);
int migrate(const TargetOptions& target, bool json);

// What the audit log's seals are checked with. A workspace has its own.
struct SealOptions {
    std::string keys; // a file of public keys
    std::string head; // a file with a remembered head
};
int verify(const TargetOptions& target, const SealOptions& seals, const std::optional<std::string>& firstDay,
           bool json);

struct AuditOptions {
    std::int64_t from = 1;
    std::optional<std::int64_t> to;
    std::string out, file, keys;
    std::string key; // a private key's file
    std::string head, reason;
    bool make = false;
};
int auditExport(const TargetOptions& target, const AuditOptions& options, bool json);
int auditCheck(const AuditOptions& options, bool json);
int auditCountersign(const TargetOptions& target, const AuditOptions& options, bool json);
int auditKey(const TargetOptions& target, const AuditOptions& options);

int workspaceStatus(const TargetOptions& target, bool json);
int workspaceStop(const TargetOptions& target, bool json);
int workspaceBackup(const TargetOptions& target, const std::string& file, bool json);
int workspaceRestore(const TargetOptions& target, const std::string& file, bool replace, bool json);
int workspaceUpgrade(const TargetOptions& target, bool json);

struct ServerInitOptions {
    std::string database = "tekil";
    std::string ownerPasswordFile, enginePasswordFile, rolePrefix;
};
int serverInit(const TargetOptions& target, const ServerInitOptions& options, bool json);
int serverCell(const TargetOptions& options, const std::optional<std::string>& name, bool json);
int serverRestored(const TargetOptions& target, bool json);
int serverResume(const TargetOptions& target, const std::string& reason, bool json);

// Of `admin account`.
struct AdminOptions {
    std::string currency, owner, kind = "customer", amount, id;
    std::string mode = "plain";
    std::optional<int> shards;
    std::int64_t account = 0, fromAccount = 0, toAccount = 0;
};

int openAccount(const TargetOptions& target, const AdminOptions& options, bool json);
int creditAccount(const TargetOptions& target, const AdminOptions& options, bool json);
int moveMoney(const TargetOptions& target, const AdminOptions& options, bool json);
int setPostingMode(const TargetOptions& target, const AdminOptions& options, bool json);
int closeAccount(const TargetOptions& target, const AdminOptions& options, bool json);

struct SettlementOptions {
    std::string file, profile, provider, sheet;
    bool preview = false;
    bool hold = false; // what follows for payments waits for two people
    bool confirmsLayout = false;
};
// Imports a settlement file and applies what follows, or tells what both would do.
int importSettlement(const TargetOptions& target, const SettlementOptions& options, bool json);

// Prints the one line that says why, and gives the exit code.
int fail(const Error& error);
// The same where it is the command line that is wrong.
int usage(const std::string& what);

} // namespace tekil::daemon
