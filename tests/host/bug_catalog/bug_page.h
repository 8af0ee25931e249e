// Generates a bug's page for docs/bugs and its figure for docs/figures/bugs. The page's facts come from the catalog,
// the bug table and the source. The figure plays the answer that Why? gives about the bug's script.
//   also in: bug_figure.cc
#pragma once

#include <string>

#include "base/result.h"
#include "host/bug_catalog/catalog.h"

namespace orrery::bug_catalog {

// requires: the entry is a bug
Result<std::string> bug_page(const CatalogEntry& entry);
Result<std::string> bug_figure(const CatalogEntry& entry);

// The text after "Look at: " in the script's opening comment; empty if there is none.
std::string look_at_hint(const std::string& script);

}  // namespace orrery::bug_catalog
