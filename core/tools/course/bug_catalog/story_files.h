// Finds what is written about a bug: its story, which is a figure, and the written section of its page in docs/bugs.
#pragma once

#include <string>
#include <string_view>

#include "course/bug_catalog/catalog.h"

namespace orrery::bug_catalog {

inline constexpr std::string_view kBackgroundHeading = "\n## Behind the bug\n\n";

// The path of the figure. Empty if the entry is not a bug, or if the manual is not installed.
std::string story_path(const CatalogEntry& entry);

// How the bug was found, why it stayed hidden and what the fix changed, as a Markdown list. Empty if there is no page.
std::string background_of(const CatalogEntry& entry);

}  // namespace orrery::bug_catalog
