// Collects what all pictures and texts say at one step, so that they can be compared.
//   used by: one_truth_test.cc    uses: statements.h, the pictures, console (state lines), story
//   ideas:   names are read as a screen reader gets them; nothing is asked of the functions behind them.
//   files:   glance_members.cc (members, logs, disks, links), glance_clients.cc (calls, watches),
//            glance_story.cc (the headline, the chronicle), glance_menus.cc (what menus offer)
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "gui/scene/base/scene.h"
#include "narration/branch_summary.h"
#include "narration/narration.h"
#include "sim/world.h"
#include "tests/gui/scene/statements.h"

namespace orrery::scene {

// Of one world, with room for all.
Scene whole_scene(const sim::World& world);

void collect_members(const sim::World& world, Statements& statements);
// What a crash would leave, and what messages would bring or lose.
void ask_outlooks(const sim::World& world, Statements& statements);
void collect_clients(const sim::World& world, Statements& statements);
// requires: the others were heard
void collect_narration(const narration::StepNarration& telling, Statements& statements);
// All that was told of the run so far. requires: the others were heard
void collect_branch_summary(const narration::BranchSummary& branch_summary, Statements& statements);
// Does what menus offer now: nothing of that may be refused. `turn` chooses a few of all the rows.
void try_menus(const sim::Timeline& run, std::size_t turn, Statements& statements);

// -- taking names apart

std::vector<std::string> split(const std::string& text, std::string_view between);
// What stands between the two; empty = it isn't there.
std::string part(const std::string& text, std::string_view before, std::string_view after);
bool take_end(std::string& text, std::string_view end);
std::uint64_t as_number(const std::string& word);

}  // namespace orrery::scene
