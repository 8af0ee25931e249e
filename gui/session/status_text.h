// Reading: what a reader is told of his run, in the window and in a page alike: where the cursor stands, the way that
// led there, what became of a line that he typed, and what a lab has said.
//   used by: Session, gui/browser/core (Visit, PageLesson)    uses: story (Chronicle), lang; no Qt
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "script/console/command_outcome.h"
#include "sim/narration/branch_summary.h"

namespace orrery::gui {

// -- the cursor

struct Stand {
  std::string branch;
  std::size_t position = 0;

  friend bool operator==(const Stand&, const Stand&) = default;
};

// The one that the cursor is on.
const sim::Branch& branch_of(const sim::Timeline& timeline);
Stand stand_of(const sim::Timeline& timeline);
// Before the step that led to the cursor.
sim::World world_before(const sim::Timeline& timeline);

// -- the way there. Steps that matter less than `limit` run along; the chronicle may still be catching up.

struct ToldHere {
  narration::Telling telling;
  std::size_t position = 0;  // of the step that it is about
  std::size_t smaller = 0;   // steps that ran along before it, beats and ticks apart
};

struct SmallerStep {
  std::size_t position = 0;
  std::string words;
};

// Where the last step is one that runs along, the last one that is told speaks.
ToldHere told_here(const sim::Timeline& timeline, const narration::BranchSummary& branch_summary,
                   narration::Rank limit = narration::Rank::Story);
// Those that it counts.
std::vector<SmallerStep> steps_along(const sim::Timeline& timeline,
                                     const narration::BranchSummary& branch_summary,
                                     narration::Rank limit = narration::Rank::Story);

// -- lines

// What was typed or done, and what came of it.
enum class LineKind : std::uint8_t { Command, Output, Error, Note };

LineKind kind_of(const lang::Piece& piece);
Result<lang::Command> parse_typed(const std::string& line);
// What was typed stands above what is said of it, so its place is no news; a place in a script is.
std::string complaint_of(const Error& error);

// What a lab's `say` or `task` has said, as the world filled it in.
std::string words_said(const lang::Outcome& outcome);
std::string task_given(const lang::Outcome& outcome);

}  // namespace orrery::gui
