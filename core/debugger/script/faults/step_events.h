// Names the moments of a run by what happens in them, so that a wait or a fault keeps its place when earlier lines
// change. `until` and `when` take these names (docs/reference/scenario.md):
//
//   committed              a stage of the request: the next one that is sent, and until then the last one
//   n2:applied             such a stage on one member
//   elected, n3:elected    a member has become the leader
//   n1:walBeforeSync       n1's next step is at this failpoint, or in a phase such as n1:apply.change
//   n1:MsgApp#2            the second such message is about to reach n1
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "sim/timeline.h"
#include "trace/request_log.h"

namespace orrery::script {

struct StepEvent {
  // From the most telling to the least.
  enum class Kind : std::uint8_t { Request, Election, Failpoint, NextStep };
  std::string name;  // "n1:MsgApp"
  std::uint64_t occurrence = 1;
  Kind kind = Kind::NextStep;
};

std::string to_text(const StepEvent& event);
// requires: the word fits the placeholder EVENT. Errors: it names no stage, failpoint, phase or message.
Result<StepEvent> parse_event(std::string_view word);
// "the request is committed", "n1 is at the failpoint walBeforeSync"
std::string describe(const StepEvent& event);

// Counts the events of a branch from one position on. It replays the steps on a world of its own.
class EventCounter {
 public:
  EventCounter(const sim::Timeline& timeline, std::size_t from);

  std::size_t position() const { return position_; }
  const sim::World& world() const { return world_; }
  // Becomes the counter from a later position, unless that has another last request. Returns whether it has.
  // requires: it has not been stepped beyond its own `from`
  bool count_from(const sim::Timeline& timeline, std::size_t from);
  // Takes the next step, and returns its events, the most telling first. requires: the branch has that step
  std::vector<StepEvent> step(const sim::Timeline& timeline);
  // Takes steps until the event happens or the timeline's cursor is reached. Returns whether it happened.
  bool step_to(const StepEvent& event, const sim::Timeline& timeline);
  // A stage of the last request may have happened before `from`.
  bool has_happened(const StepEvent& event) const;

 private:
  void add_stages(std::vector<StepEvent>& out) const;

  std::size_t start_;  // of the replay, before the last request
  std::size_t from_;
  std::size_t position_;
  sim::World world_;
  trace::RequestLog requests_;
  trace::RequestNumber subject_ = 0;
  bool is_subject_final_ = false;
  std::map<std::string, std::uint64_t> stage_counts_;  // of the subject
  std::map<std::string, std::uint64_t> counts_;
};

}  // namespace orrery::script
