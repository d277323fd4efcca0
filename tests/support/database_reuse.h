// Copying a database, and loading its routines into new sessions, takes longer than most tests. With TEKIL_TEST_REUSE,
// a database whose test changed only a few rows gets its first rows back and serves the next test, with its sessions.
#pragma once

#include <string>

namespace tekil::test {

bool reusesDatabases();

// While one exists, every TestDatabase is a new copy: for tests of plans, statistics and sessions.
class NewDatabases {
public:
    NewDatabases();
    NewDatabases(const NewDatabases&) = delete;
    NewDatabases& operator=(const NewDatabases&) = delete;
    ~NewDatabases();
};

// The reset ends every session, except pooled ones and those that are spared while they wait for their next test.
void spareSession(const std::string& backendPid);
void stopSparingSession(const std::string& backendPid);

// For TestDatabase.
void createReusableDatabase(const std::string& name);
// The name of a database that was reset, or "".
std::string takeResetDatabase();
// False if the database cannot serve another test.
bool resetForReuse(const std::string& database);

} // namespace tekil::test
