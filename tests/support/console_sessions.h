// Keeps the consoles' database sessions for the next test of a reused database, with their routines compiled. The test
// program replaces libpq's PQconnectdb and PQfinish, and the system's shutdown, so the console needs no code for it.
#pragma once

namespace tekil::test {

// While one exists, the sessions that a console closes stay open. The next sign-in of the same login gets them, as new.
class KeepConsoleSessions {
public:
    KeepConsoleSessions();
    KeepConsoleSessions(const KeepConsoleSessions&) = delete;
    KeepConsoleSessions& operator=(const KeepConsoleSessions&) = delete;
    ~KeepConsoleSessions();
};

} // namespace tekil::test
