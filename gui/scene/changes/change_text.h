// Puts a state change into words, for the headline, for the mark in its picture and for the timeline.
#pragma once

#include <string>
#include <vector>

#include "gui/scene/changes/shown_changes.h"

namespace orrery::scene {

struct ChangeSentences {
  std::string title;   // what happened
  std::string detail;  // why, or what follows from it; may be empty
};

// Members that did the same among `others` are named too. It takes as long as drawing the tree if the change is one.
ChangeSentences describe_change(const narration::StateChange& change,
                                const ShownChanges& others = {});

// "mod(a) = 2 fails: it is 3"
std::string compare_verdict(const narration::CompareFailed& finding, bool holds);

// A few words that stand beside the changed item, longest first.
std::vector<std::string> change_labels(const narration::StateChange& change);

}  // namespace orrery::scene
