// A FaultMoment is a point of a scenario's run at which a fault can strike: before a line, after a step of the work
// that the line sets off, or after the last line. The heartbeats of an idle cluster are moments only for the edges
// of a find's window.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/progress_callback.h"
#include "script/faults/step_events.h"
#include "script/scenario/line.h"
#include "search/outcomes/fault_kinds.h"

namespace orrery::outcomes {

struct FaultMoment {
  std::size_t line = 0;  // its index; the number of lines for the moment after the last
  std::size_t position = 0;
  Nanos time = {};
  std::optional<script::StepEvent> event = {};      // its most telling name; none between lines
  std::optional<script::StepEvent> failpoint = {};  // at which real etcd could be stopped here
  std::string label = {};                           // a few words: "n1 has the entry"
  std::string sentence = {};                        // the same in full
  bool is_idle = false;  // among the heartbeats of a wait, where only its position names it
  // -- what a fault can aim at
  std::uint32_t actor = 0;  // the member that took the last step
  bool commits_backend = false;
  std::uint32_t leader = 0;
  std::uint32_t next_member = 0;
  std::optional<FaultTarget> next_part = {};  // the link or lane that takes the next step
  std::int64_t revision = 0;

  // Between two lines, or at a stage that a user would name.
  bool is_landmark() const { return !event || event->kind <= script::StepEvent::Kind::Election; }
};

// The moments of one line of a played scenario. A line owns the waits after it until the cluster is idle again.
// Nothing if the user has stopped it.
std::optional<std::vector<FaultMoment>> moments_of(const scenario::UserLines& lines,
                                                   std::size_t line, const script::Interpreter& run,
                                                   const ProgressCallback& progress);

// The moment at a position between `earlier` and the next moment of its scenario.
FaultMoment idle_moment(const FaultMoment& earlier, std::size_t position,
                        const scenario::UserLines& lines, const sim::Timeline& timeline);

// The line that injects a fault at this moment, when it stands before the moment's line.
std::string anchored(const FaultMoment& moment, const AddedFault& fault);
// "n1 crashes for 2 s, after n2 has the entry". `lines` are those that the moment belongs to.
std::string describe(const AddedFault& fault, const FaultMoment& moment,
                     const scenario::UserLines& lines);

// "raft_lane.cc:41": where the step that led to this position did its work. Empty if no code of etcd ran.
std::string source_of_step(const sim::Timeline& timeline, std::size_t position);

}  // namespace orrery::outcomes
