// Checks a bug's written story against what Why? finds, in the story's own run and in the bug's museum script.
#pragma once

#include <string>
#include <vector>

#include "course/bug_catalog/catalog.h"
#include "gui/session/figure/figure.h"

namespace orrery::gui {

// One sentence for each way in which the story is not the bug's. problems_of() checks its captions.
// requires: the entry is a bug
std::vector<std::string> story_problems(const Figure& opening,
                                        const bug_catalog::CatalogEntry& entry);

}  // namespace orrery::gui
