// RequestFacts gives the Requests panels the event index of a run, and remembers the answers that are too slow to
// compute for every repaint: filter matches, request traces and decoded fields.
//   requires: one RequestFacts per timeline
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "base/result.h"
#include "sim/timeline.h"
#include "trace/event_fields.h"
#include "trace/event_index.h"
#include "trace/request_trace.h"

namespace orrery::scene {

class RequestFacts {
 public:
  RequestFacts() = default;
  // Shares the index with the console's commands.
  explicit RequestFacts(std::shared_ptr<trace::EventIndex> index) : index_(std::move(index)) {}

  // Indexes up to `max_steps` more steps. Returns true once the index reaches the timeline's cursor. The other
  // functions read the timeline, so call this after every change to it.
  bool follow(const sim::Timeline& timeline, std::size_t max_steps = SIZE_MAX);

  // The cursor's position. The panels show nothing that happens after it.
  std::size_t position() const { return timeline_->position(); }
  bool is_ready() const { return index_->steps() >= position(); }
  const sim::Timeline& timeline() const { return *timeline_; }
  const trace::EventIndex& index() const { return *index_; }
  const trace::RequestLog& requests() const { return index_->requests(); }

  // These require is_ready(). A result is valid until the next follow(), or the next call with another argument.
  // Returns the places in index().events() that match. Errors: as EventFilter::parse.
  const Result<std::vector<std::size_t>>& matches(const std::string& filter);
  const std::vector<trace::EventField>& fields_of(std::size_t event);
  // The result is valid until the next follow(). requires: the request has begun
  const trace::RequestTrace& trace_of(trace::RequestNumber request);

 private:
  const sim::Timeline* timeline_ = nullptr;
  std::shared_ptr<trace::EventIndex> index_ = std::make_shared<trace::EventIndex>();
  // The branch, the position and the indexed steps for which the answers below hold.
  std::tuple<sim::BranchId, std::size_t, std::size_t> answered_for_;
  std::optional<std::string> filter_;
  Result<std::vector<std::size_t>> matches_;
  std::size_t searched_events_ = 0;  // by filter_
  bool has_current_matches_ = false;
  std::optional<std::size_t> decoded_event_;
  std::vector<trace::EventField> fields_;
  std::map<trace::RequestNumber, trace::RequestTrace> traces_;
};

}  // namespace orrery::scene
