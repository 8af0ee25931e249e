// Generates a bug's page for docs/bugs. Its facts come from the catalog, the bug table and the source. The section
// "Behind the bug" is written, and is kept as it is.
#pragma once

#include <string>

#include "base/result.h"
#include "course/bug_catalog/catalog.h"

namespace orrery::bug_catalog {

// requires: the entry is a bug
Result<std::string> bug_page(const CatalogEntry& entry);

}  // namespace orrery::bug_catalog
