// ScenarioPlayer plays scenario lines on a CheckedRun. It performs the same actions as the console would for the lines'
// text, without keeping a timeline or printing. A line that is impossible, has no effect or waits in vain is skipped,
// so any list of lines is a valid scenario. With external nodes, a wait in vain becomes a `run` instead, because going
// back would make each program handle all its events again.
//
// The fuzzer has this player of its own for speed: an interpreter would record and narrate every step of every trial.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "script/console/syntax/command.h"
#include "search/fuzz/scenario.h"
#include "sim/timeline.h"

namespace orrery::fuzz {

// A cluster without faults that takes longer than this to settle violates Progress. It is the limit of `settle`.
inline constexpr Nanos kSettleLimit = seconds(30);

class ScenarioPlayer {
 public:
  // Returns the line as it was played, or nothing if it was skipped, which leaves the run as it was.
  std::optional<ScenarioLine> play(CheckedRun& run, ScenarioLine line);
  // Checks the invariants that apply at the end of a scenario.
  static void finish(CheckedRun& run);

  // The steps performed so far, including those of skipped lines.
  std::uint64_t& work() { return work_; }
  // Counts the waits that were abandoned because members exchanged messages without end.
  std::uint64_t storms() const { return storms_; }

 private:
  template <class Goal>
  bool advance(CheckedRun& run, Nanos limit, const Goal& is_reached);
  bool perform(CheckedRun& run, const sim::Action& action);
  bool play_wait(CheckedRun& run, ScenarioLine& line);
  bool play_steps(CheckedRun& run, ScenarioLine& line);
  bool play_command(CheckedRun& run, ScenarioLine& line);
  bool play_repeated(CheckedRun& run, ScenarioLine& line, const std::string& command);
  bool play_request(CheckedRun& run, ScenarioLine& line, const script::PlainCommand& command);
  bool await_response(CheckedRun& run, const sim::Submit& submit, Nanos limit);
  std::optional<script::PlainCommand> parsed(const std::string& command, const sim::World& world);

  std::uint64_t work_ = 0;
  std::uint64_t storms_ = 0;
  // The value of --user with the password hashed, since one bcrypt takes as long as hundreds of steps.
  std::map<std::string, std::string> hashed_logins_;
};

// Replays the find with one command per line, and leaves the cursor at the violation.
sim::Timeline timeline_of(const FuzzFind& find);

}  // namespace orrery::fuzz
