// Creating a cluster or a workspace takes seconds, so each build makes one of each and tests copy it.
#pragma once

#include <string>

namespace tekil::test {

// The migrated database in a copied cluster.
inline constexpr const char* kTemplateDatabase = "tekil_template";

// The target directory must not exist yet.
void copyEmptyCluster(const std::string& to);
void copyEmptyWorkspace(const std::string& to);

} // namespace tekil::test
