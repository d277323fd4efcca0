#include "tests/support/scratch.h"

#include "tests/support/paths.h"

#include <QtGlobal>

#include <unistd.h>

#include <cstdlib>
#include <fstream>
#include <sstream>

namespace tekil::test {

std::filesystem::path makeScratchDirectory()
{
    std::string pattern = scratchDirectory() + "/tekil-test-" + std::to_string(getpid()) + "-XXXXXX";
    if (mkdtemp(pattern.data()) == nullptr)
        qFatal("cannot create %s", pattern.c_str());
    std::filesystem::permissions(pattern, std::filesystem::perms(0755));
    return pattern;
}

ScratchDirectory::~ScratchDirectory()
{
    std::error_code ignored;
    std::filesystem::remove_all(root, ignored);
}

std::string contentOf(const std::filesystem::path& file)
{
    std::ostringstream content;
    content << std::ifstream(file).rdbuf();
    return content.str();
}

} // namespace tekil::test
