// Shared by the admin commands that go through core/admin/setup.
#pragma once

#include "app/daemon/target.h"
#include "core/admin/setup/changes.h"

#include <functional>

namespace tekil::daemon {

// Applies the change and calls `report` with the object's number, or prints the refusal. Returns the exit code.
// A change that is already in effect succeeds.
// `complete` adds what needs the database, such as encrypted secrets.
using CompleteChange = std::function<Result<void>(setup::Change&, db::Connection&, const TargetOptions&)>;
int applyChange(const TargetOptions& target, setup::Change change, const std::function<int(std::int64_t id)>& report,
                const CompleteChange& complete = {});
// The same on an open connection. Returns the object's number.
Result<std::int64_t> applyChange(db::Connection& owner, const setup::Change& change);

// The key to encrypt a new secret with; empty if there is none. A running engine's key wins over a workspace's own,
// which may not be the one in use.
Result<std::string> publicKeyOf(db::Connection& owner, const TargetOptions& target);

// Encrypts a secret that must not be stored in clear text. InvalidArgument if there is no key.
Result<std::string> sealWithRequiredKey(const std::string& secret, db::Connection& owner, const TargetOptions& target);

// A file of at most 64 KiB, without trailing white space. An error does not repeat the file's name.
Result<std::string> readSecretFile(const std::string& file);
// The first line of a secret's file, without its line ending. Empty if no file is named.
Result<std::string> firstLineOf(const std::string& file);

// Prints a list as {"<noun>s":[…]} or as a table. Accounts are listed in pages.
int printList(const TargetOptions& target, const std::string& noun, bool json, std::int64_t after = 0,
              std::int64_t limit = 0);
// The same for entries that are JSON objects.
int printEntries(const std::string& noun, const Result<std::vector<std::string>>& entries, bool json);
// The same for the providers that can fetch settlement data, with the state of their fetch.
int printFetches(const TargetOptions& target, bool json);

} // namespace tekil::daemon
