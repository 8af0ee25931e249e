// Baseline is a scenario played without an added fault, with a checkpoint before each line. A trial starts from one of
// them, injects one fault, plays the later lines, and then lets the fault end and the cluster settle. The map and the
// search both consist of such trials.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "analysis/outcomes/moments.h"
#include "script/scenario/line_result.h"
#include "script/scenario/player.h"

namespace orrery::outcomes {

// Each trial plays the rest of the scenario, so the work grows with the square of its length.
inline constexpr std::size_t kLongestScenario = 300'000;  // units: steps

struct FaultTrial {
  enum class State : std::uint8_t {
    Done,
    Stuck,        // the cluster did not become idle, although it does without the fault
    NotPossible,  // the fault did not fire, or its target was down
    Stopped,      // by the user
  };
  State state = State::Done;
  std::vector<scenario::LineResult> results = {};  // of the baseline's lines
  Violations broken = {};                          // what the baseline does not violate too
  bool meets_condition = false;                    // at the last line's end
  std::vector<std::string> tail = {};              // the lines that let it settle
  std::size_t steps = 0;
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
  // The run itself, in which `broken` has everything that it violates.
  const FaultTrial& unchanged() const { return unchanged_; }
  // Whether it ends with all members up and idle, so that the guarantees about a whole run can be checked.
  bool is_judged() const { return is_judged_; }
  const std::vector<FaultMoment>& moments(std::size_t line) const;

  FaultTrial try_at(const FaultMoment& moment, const std::string& fault,
                    const ProgressCallback& progress) const;
  // `added` is a fault, or a `when` for one. It stands before the line with this index.
  FaultTrial try_line(std::size_t line, const std::string& added,
                      const ProgressCallback& progress) const;
  // The scenario with that line.
  scenario::UserLines with_line(std::size_t line, const std::string& added) const;

 private:
  Baseline() = default;
  // Ends a trial whose lines have run.
  FaultTrial conclude(scenario::LinePlayer& player, const scenario::UserLines& lines,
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

}  // namespace orrery::outcomes
