// Computes the texts that both front ends show about a run: the narration at the cursor, the minor steps that
// led there, console lines, and what a lab's script said.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "course/lesson/task_state.h"
#include "narration/branch_summary.h"
#include "narration/evidence.h"
#include "script/console/command_outcome.h"

namespace orrery::scene {
struct Comparison;
}  // namespace orrery::scene

namespace orrery::gui {

// -- the cursor

using CursorPosition = course::RunPlace;

// The branch that the cursor is on.
const sim::Branch& branch_of(const sim::Timeline& timeline);
CursorPosition stand_of(const sim::Timeline& timeline);
// The world before the step that led to the cursor.
sim::World world_before(const sim::Timeline& timeline);

// -- narration. Steps ranked below `limit` are minor. The branch summary may not have caught up yet.

// A link beside the headline that runs a command.
struct HeadlineOffer {
  std::string label;
  std::string command;
};
struct CursorNarration {
  narration::StepNarration telling;
  std::size_t position = 0;  // of the narrated step
  std::size_t smaller = 0;   // minor steps before it, not counting heartbeats and ticks
  narration::Evidence evidence = {};
  std::vector<HeadlineOffer> offers = {};
  // What the step at the cursor compared, which the second line then states; may be null.
  std::shared_ptr<const scene::Comparison> comparison = {};
};

struct SmallerStep {
  std::size_t position = 0;
  std::string description;
};

// Narrates the last step before the cursor that is not minor.
CursorNarration narration_at_cursor(const sim::Timeline& timeline,
                                    const narration::BranchSummary& branch_summary,
                                    narration::Rank limit = narration::Rank::Story);
// Narrates the step that leads to `at`, or the beginning if that is 0. A step before the cursor is marked "Earlier".
CursorNarration narration_of_step(const sim::Timeline& timeline,
                                  const narration::BranchSummary& branch_summary, std::size_t at,
                                  narration::Rank limit);
// Lists the steps that CursorNarration::smaller counts for the narrated step `end`.
std::vector<SmallerStep> steps_along(const sim::Timeline& timeline,
                                     const narration::BranchSummary& branch_summary,
                                     std::size_t end, narration::Rank limit);

// -- lines

enum class LineKind : std::uint8_t { Command, Output, Error, Note };

LineKind kind_of(const script::Piece& piece);
Result<script::Command> parse_typed(const std::string& line);
// Omits the source location of a typed line, which is shown right above; a location in a script is kept.
std::string error_message_of(const Error& error);

// The text of a lab's `say` or `task`, with its expressions evaluated.
std::string outcome_text(const script::Outcome& outcome);
std::string task_given(const script::Outcome& outcome);

}  // namespace orrery::gui
