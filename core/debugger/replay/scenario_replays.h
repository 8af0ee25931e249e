// ScenarioReplays plays a run's scenario again with some of its lines edited, as `scenario delete` and `scenario edit`
// would. A later line then still waits for the one before it, and `leader` still means the leader of that time.
//
// script/scenario implements this, because it keeps the lines. ChangedReplay is its only reader.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/progress_callback.h"
#include "replay/intervention.h"
#include "sim/timeline.h"
#include "trace/result/run_witness.h"

namespace orrery::explain {

// The steps after position `begin`, up to position `end`.
struct LineSteps {
  std::size_t begin = 0;
  std::size_t end = 0;
  Nanos began = {};  // only for a line of an EditedRun

  bool has(std::size_t step) const { return step > begin && step <= end; }
};

struct ReplayedLine {
  LineOfFault row = {};
  LineSteps steps = {};
  // Where its faults and commands are. A `when` has them among the steps of a later line, and a wait has none.
  LineSteps acts = {};
  Nanos period = {};  // as in `crash n1 for 2s`
  bool is_fault = false;
  bool picks_event = false;  // it delivers a message or runs a lane by hand
};

// What takes the place of each edited line, by its index. An empty list leaves the line out.
using ScenarioEdit = std::map<std::size_t, std::vector<std::string>>;

// The run of an edited scenario. It is played only as far as its reader needs it.
class EditedRun {
 public:
  EditedRun() = default;
  EditedRun(const EditedRun&) = delete;
  EditedRun& operator=(const EditedRun&) = delete;
  EditedRun(EditedRun&&) = delete;
  EditedRun& operator=(EditedRun&&) = delete;
  virtual ~EditedRun() = default;

  // The index of the first recorded line that it has yet to play.
  virtual std::size_t next_line() const = 0;
  // Plays that line, or what takes its place. If the user cancels that, nothing changes.
  virtual void play_line() = 0;
  // A line did not parse, or never ended.
  virtual bool has_failed() const = 0;
  // One for each line that was played in the place of this one. requires: it is an edited line or a later one
  virtual std::span<const LineSteps> steps_of(std::size_t line) const = 0;
  // The position after all of those.
  virtual std::size_t end_of(std::size_t line) const = 0;
  virtual const sim::Timeline& timeline() const = 0;
  virtual const result::RunWitness& witness() const = 0;
};

class ScenarioReplays {
 public:
  ScenarioReplays() = default;
  ScenarioReplays(const ScenarioReplays&) = delete;
  ScenarioReplays& operator=(const ScenarioReplays&) = delete;
  ScenarioReplays(ScenarioReplays&&) = delete;
  ScenarioReplays& operator=(ScenarioReplays&&) = delete;
  virtual ~ScenarioReplays() = default;

  // They cover the run without a gap.
  virtual std::span<const ReplayedLine> lines() const = 0;
  // The line whose fault, repair or command this step is, if there is one.
  virtual std::optional<std::size_t> line_of(std::size_t step) const = 0;
  // The line's command with its flags last, in the form --name=value.
  virtual std::string plain_spelling(std::size_t line) const = 0;

  // The control: the lines as they are. It fails unless they give exactly the recorded steps.
  virtual EditedRun& unedited() = 0;
  // It must not outlive this object, and is never compared. With a seed, it starts from the first line.
  // requires: unedited() has played the first edited line
  virtual std::shared_ptr<EditedRun> edited(ScenarioEdit edit,
                                            std::optional<std::uint64_t> seed) = 0;

  // A line is played in one piece, which this callback can cancel. It is not asked again once it has.
  virtual void set_progress(ProgressCallback progress_callback) = 0;
  // By all runs together.
  virtual std::size_t steps_played() const = 0;
  // Sentences about what experiments on these lines cannot show, for a question about this step.
  virtual std::vector<std::string> caveats(std::size_t step) const = 0;
};

}  // namespace orrery::explain
