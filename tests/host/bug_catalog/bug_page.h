// Generates a bug's page for docs/bugs from the catalog, the bug table and the source.
#pragma once

#include <string>

#include "base/result.h"
#include "host/bug_catalog/catalog.h"

namespace orrery::bug_catalog {

// requires: the entry is a bug
Result<std::string> bug_page(const CatalogEntry& entry);

// The text after "Look at: " in the script's opening comment; empty if there is none.
std::string look_at_hint(const std::string& script);

}  // namespace orrery::bug_catalog
