// What kind of command a row of the command table is. Code that treats a kind of command specially asks the row, and
// keeps no list of names, so a new command needs only its row.
#pragma once

#include <cstdint>
#include <initializer_list>

namespace orrery::script {

enum class Trait : std::uint8_t {
  Inspects,     // only prints something. Every command of Group::Look does
  Waits,        // lets time pass, and does nothing else
  Nests,        // runs the command line in its argument TEXT
  Declares,     // states a fact about a lab's part, which the lab reads from its script in advance
  Asks,         // poses a question to the student
  Checks,       // fails unless its condition holds, and so counts among a script's checks
  Searches,     // tries out other runs, and so could do a lab's task for the student
  Disturbs,     // a fault, although its row has no `actions`
  OnlyReads,    // a client's command that changes nothing in the cluster
  PlaysFile,    // may play a script or a saved run from a file
  Branches,     // its purpose is a new branch, so that branch needs no warning
  Replays,      // builds the user's edited code, and replays the run against it
  HasProse,     // its arguments are sentences
  Advances,     // takes steps, and does nothing else. Every command that Waits does
  Defers,       // runs the command line in its argument TEXT later, when a moment comes
  Sets,         // a fault that changes a setting, so that overlapping ones form layers
  Blocks,       // a fault that stops the messages on links, which overlapping ones share
  ReplacesRun,  // leaves the run for another, unless it is given a MEMBER
  StatesGoal,   // says what a lab's task is to reach, and ends its reference solution
  QualifiesTask,  // a declaration that belongs to the task right above it
  Responds,       // a student's word to the lab, which does nothing to the cluster
};

class Traits {
 public:
  constexpr Traits() = default;
  constexpr Traits(std::initializer_list<Trait> traits) {
    for (const Trait one : traits) add(one);
  }

  constexpr void add(Trait trait) { bits_ |= bit(trait); }
  constexpr bool has(Trait trait) const { return (bits_ & bit(trait)) != 0; }

 private:
  static constexpr std::uint32_t bit(Trait trait) { return 1U << static_cast<unsigned>(trait); }

  std::uint32_t bits_ = 0;
};

// How a command moved the cursor. A front end decides from this what to tell about the steps on the way.
enum class CursorMove : std::uint8_t {
  Skip,      // let steps run without aiming at the last one, as a request or `settle` does
  Continue,  // ran on toward a breakpoint
  Step,      // took or undid a number of steps
  Aim,       // went to a step that it had looked for
  Await,     // stopped at the step that made a condition true
  Travel,    // went to another place in the timeline
};

}  // namespace orrery::script
