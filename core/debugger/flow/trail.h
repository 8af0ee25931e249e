// Trail has the steps that worked on one call, log entry or watch, and the hand-overs between them.
//
// It starts with the subject's own cargo, and learns more as the subject changes its form: a call gets a handler, the
// handler's proposal an index, the read loop's round a ReadIndex ID. So no kind of request needs a list of steps.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "debugger/flow/run_flow.h"

namespace orrery::flow {

struct Followed {
  enum class Kind : std::uint8_t { Call, Watch, Entry };
  Kind kind = Kind::Call;
  std::uint64_t owner = 0;   // the client, or the entry's term
  std::uint64_t number = 0;  // the client's for the call or watch, or the entry's index
  std::size_t first_step = 0;

  friend bool operator==(const Followed&, const Followed&) = default;
};

struct HandOver {
  WorkItem item;
  std::size_t put_step = 0;
};

struct TrailStep {
  Goroutine goroutine;
  PhaseWork work = PhaseWork::None;
  // What the step had to wait for: of the subject's items that it took, the last to be put. A timeout has none.
  std::optional<HandOver> cause = {};
  std::size_t previous = 0;  // the step before it on the subject's way
  std::size_t gaps = 0;      // the steps without a cause on that way
  std::vector<WorkItem> put = {};
  std::optional<Loss> loss = {};
  // It sends what its member or client had kept. Whatever set it off just then is no cause of the subject.
  bool resends = false;
};

// A step at which Follow stops.
struct Waypoint {
  std::size_t step = 0;
  std::optional<WorkItem> item = {};  // the one whose line to show
  bool is_stuck = false;              // no hand-over leads on from here
};

class Trail {
 public:
  explicit Trail(const Followed& subject);

  const Followed& subject() const { return subject_; }
  // Reads the run up to this step, or to the subject's end or the limit.
  void read_to(RunFlow& run, std::size_t step);
  const std::map<std::size_t, TrailStep>& steps() const { return steps_; }
  // The step at which the client's call ended, or 0.
  std::size_t last_step() const { return last_step_; }
  // The subject's items that no step had taken by `position`, the newest last. requires: it was read
  std::vector<HandOver> waiting_at(std::size_t position) const;

  // For a call, the whole way to its answer. For the others, all steps up to the first one after `step`.
  std::vector<Waypoint> route(RunFlow& run, std::size_t step);

 private:
  struct Wait {
    HandOver hand_over;
    std::size_t until = SIZE_MAX;
  };

  bool carries(const WorkItem& item) const;
  void read(const StepFlow& flow);
  void follow_logs(const StepFlow& flow, TrailStep& step);
  bool is_better_cause(const HandOver& one, const HandOver& other) const;
  bool take(const StepFlow& flow, TrailStep& step);
  void learn(const WorkItem& item, const TrailStep& step);
  void learn(const WorkItem& item, Cargo::Kind kind);
  WorkItem own_part(WorkItem item) const;
  std::size_t previous_of(const TrailStep& step, bool has_taken) const;
  bool add_way_to(std::size_t end, std::map<std::size_t, Waypoint>& way) const;

  Followed subject_;
  Cargoes cargo_;
  std::set<std::uint64_t> handled_on_;    // members
  std::set<std::uint64_t> holders_;       // members whose logs have the latest entry
  std::set<std::uint64_t> committed_on_;  // members, for the latest entry
  std::map<std::size_t, TrailStep> steps_;
  std::vector<Wait> waits_;
  std::vector<std::size_t> open_;        // places in waits_
  std::optional<Waypoint> first_event_;  // that applying the entry gave a watcher
  std::size_t read_;
  std::size_t last_step_ = 0;
};

}  // namespace orrery::flow
