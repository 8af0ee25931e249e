// A FaultMoment is a point of a scenario's run at which a fault can strike: before a line, or after a step of the work
// that the line sets off. The heartbeats of an idle cluster are no moments.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "script/console/step_events.h"
#include "script/scenario/line.h"

namespace orrery::outcomes {

struct FaultMoment {
  std::size_t line = 0;  // its index
  std::size_t position = 0;
  Nanos time = {};
  std::optional<script::StepEvent> event = {};      // its most telling name; none before the line
  std::optional<script::StepEvent> failpoint = {};  // at which real etcd could be stopped here
  std::string label = {};                           // a few words: "committed", "n1 has it"
  std::string sentence = {};                        // the same in full
  bool has_raw_label = false;                       // such as "n1 runs raft (advance)"
  // -- what a fault can aim at
  std::uint32_t actor = 0;  // the member that took the last step
  bool commits_backend = false;
  std::uint32_t leader = 0;
  std::uint32_t next_member = 0;
  std::string next_part = {};  // what takes the next step, as `hold` names it: "n1->n2", "n1 apply"
  std::int64_t revision = 0;
};

// The moments of one line of a played scenario. A line owns the waits after it until the cluster is idle again.
std::vector<FaultMoment> moments_of(const scenario::UserLines& lines, std::size_t line,
                                    const script::Interpreter& run);

// The line that injects a fault at this moment, when it stands before the moment's line.
std::string anchored(const FaultMoment& moment, const std::string& fault);

// "raft_lane.cc:41": where the step that led to this position did its work. Empty if no code of etcd ran.
std::string source_of_step(const sim::Timeline& timeline, std::size_t position);

}  // namespace orrery::outcomes
