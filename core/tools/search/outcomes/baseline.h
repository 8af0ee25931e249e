// Baseline is a scenario played without an added fault, with a checkpoint before each line. A trial starts from one of
// them, injects its faults, plays the later lines, and then lets the faults end and the cluster settle. The map and the
// search both consist of such trials.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "script/scenario/line_result.h"
#include "script/scenario/player.h"
#include "search/outcomes/moments.h"

namespace orrery::outcomes {

// Each trial plays the rest of the scenario, so the work grows with the square of its length.
inline constexpr std::size_t kLongestScenario = 300'000;  // units: steps

// Lines such as `run 2s` and `settle`, which a trial adds after the scenario's own.
using AddedWaits = std::vector<std::string>;

// A fault, or a `when` for one. It stands before the baseline's line with this index.
struct AddedCommand {
  std::size_t line = 0;
  std::string text;
};

struct TrialEnd {
  std::optional<AddedWaits> waits =
      {};  // none = until the faults have ended and the cluster is idle
  bool is_at_failed_expect = false;
};

struct FaultTrial {
  enum class State : std::uint8_t {
    Done,
    Stuck,         // the cluster did not become idle, although it does without the fault
    NotPossible,   // the fault did not fire, or its target was down
    Contradicted,  // it ended early, at an `expect` that failed
    Stopped,       // by the user
  };
  State state = State::Done;
  std::vector<scenario::LineResult> results = {};  // of the baseline's lines
  Violations broken = {};                          // what the baseline does not violate too
  bool meets_condition = false;                    // at the last line's end
  AddedWaits tail = {};
  std::size_t steps = 0;
  // False if a script would stop on the way, because the fault has made a wait fail.
  bool is_playable = true;
  scenario::UserLines lines = {};        // the baseline's, with what happened in them
  std::optional<sim::World> world = {};  // at the end
};

class Baseline {
 public:
  // `condition` is tested at the end of each trial's last line; it may be empty.
  // Errors: LimitExceeded for a run longer than kLongestScenario; Budget if the user has stopped it.
  static Result<Baseline> play(const sim::WorldConfig& config, scenario::UserLines lines,
                               script::Expression condition, const ProgressCallback& progress);

  const sim::WorldConfig& config() const { return config_; }
  const scenario::UserLines& lines() const { return lines_; }
  const script::Expression& condition() const { return condition_; }
  // At the end of the last line.
  const scenario::LinePlayer& player() const { return checkpoints_.back(); }
  const sim::World& world_before(std::size_t line) const { return checkpoints_[line - 1].world(); }
  // The index of that line. A search tries no fault before it, but a find's window may begin there.
  std::size_t first_request() const;
  // The run itself, in which `broken` has everything that it violates.
  const FaultTrial& unchanged() const { return unchanged_; }
  // Whether it ends with all members up and idle, so that the guarantees about a whole run can be checked.
  bool is_judged() const { return is_judged_; }
  // Empty if the user stops it before they are known.
  const std::vector<FaultMoment>& moments(std::size_t line,
                                          const ProgressCallback& progress = {}) const;

  FaultTrial try_at(const FaultMoment& moment, const AddedFault& fault, const TrialEnd& end,
                    const ProgressCallback& progress) const;
  // Without any command, it is a control. requires: `added` is ordered by line
  FaultTrial try_with(std::span<const AddedCommand> added, const TrialEnd& end,
                      const ProgressCallback& progress) const;
  // The scenario with those lines.
  scenario::UserLines lines_with(std::span<const AddedCommand> added,
                                 const AddedWaits& waits) const;

 private:
  Baseline() = default;
  // Returns false if one did not end.
  bool play_waits(scenario::LinePlayer& player, const TrialEnd& end, FaultTrial& out,
                  const ProgressCallback& progress) const;
  // Ends a trial whose lines have run.
  FaultTrial conclude(scenario::LinePlayer& player, scenario::UserLines lines, const TrialEnd& end,
                      const ProgressCallback& progress) const;

  sim::WorldConfig config_;
  scenario::UserLines lines_;
  script::Expression condition_;
  std::vector<scenario::LinePlayer> checkpoints_;  // [i] is after line i
  FaultTrial unchanged_;
  bool settles_ = true;
  bool is_judged_ = false;
  mutable std::map<std::size_t, std::vector<FaultMoment>> moments_;
};

// `run` for at least this long, in tenths of a second.
std::string wait_for(Nanos time);

}  // namespace orrery::outcomes
