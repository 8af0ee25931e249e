// FactRecord notes for each step of a branch what kind of fact it has, and whom that is about. It knows nothing of
// lines, so it stays valid while a branch grows. fact_identity.h makes lasting names of it.
//   units: a step is identified by the timeline position that it leads to
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/timeline.h"
#include "trace/request_log.h"

namespace orrery::trace {

struct RecordedFact {
  std::string_view kind;    // a literal
  std::string places = {};  // "n1", or "n1 n3" for what n1 has from n3
  RequestNumber watch = 0;
  // A batch of entries or events is about several. The first one names the fact.
  std::vector<RequestNumber> requests = {};
};

class FactRecord {
 public:
  // Forgets everything, unless the timeline's current branch begins with the steps that it has seen.
  void keep_if_of(sim::Timeline& timeline);
  // Replays the branch up to this position, if it has not come that far. requires: keep_if_of(timeline) was called
  void reach(const sim::Timeline& timeline, std::size_t position);

  // These know the steps that have been reached. A number is 0 if there is no such request.
  const RecordedFact& at(std::size_t step) const { return facts_.at(step - 1); }
  const RequestLog& requests() const { return requests_; }
  RequestNumber writer_of(std::int64_t revision) const;
  // `watcher` is a text such as "s3/0".
  RequestNumber watch_of(const sim::World& world, std::uint32_t member,
                         std::string_view watcher) const;

 private:
  RecordedFact fact_in(const narration::StepScene& scene);
  std::vector<RequestNumber> writers_of_events(const narration::StepScene& scene) const;
  std::vector<RequestNumber> owners_of_entries(const narration::StepScene& scene) const;

  std::optional<sim::World> world_;  // after the last of facts_
  std::vector<RecordedFact> facts_;
  RequestLog requests_;
  // Watchers hear of a revision before the store publishes it, and so before the log has its writer.
  std::map<std::int64_t, RequestNumber> early_writers_;
};

}  // namespace orrery::trace
