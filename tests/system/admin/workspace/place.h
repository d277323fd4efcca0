// A place for workspaces of a test's own, and the programs that are run on them.
#pragma once

#include "tests/support/engine_lab.h"
#include "tests/support/paths.h"
#include "tests/support/scratch.h"
#include "tests/support/templates.h"

#include <QTemporaryDir>

#include <signal.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <memory>
#include <sstream>
#include <string>

namespace tekil::test {

// A copy of tekild, because other users cannot enter a clone in root's home.
std::string tekildForAnyUser();

bool has(const std::string& text, const std::string& part);

// One clear line, as a person reads it who has just called a program.
bool isOneLine(const std::string& errors);

// Every file below, with its content and rights.
std::map<std::string, std::string> treeOf(const std::filesystem::path& directory);

int numberIn(const std::string& json, const std::string& member);

class Place : public ScratchDirectory {
public:
    ~Place();

    Ended tekild(Texts arguments, std::string* errors = nullptr, ProcessOptions options = {}) const;
    std::unique_ptr<Engine> start(const std::filesystem::path& workspace, std::string* why = nullptr);
    // For tests that need a workspace, but not its creation.
    std::unique_ptr<Engine> startCopy(const std::filesystem::path& workspace);
    // `tekild run` to its end: for what must be refused.
    std::string refusal(const std::filesystem::path& workspace, const ProcessOptions& options = {}) const;
    std::string status(const std::filesystem::path& workspace) const;

private:
    Texts m_used = {};
    std::filesystem::path m_log = {};
};

std::string ownerDsn(std::string dsn);

// A statement as the workspace's owner; its first value.
std::string asOwner(const std::string& engineDsn, const std::string& sql);

} // namespace tekil::test
