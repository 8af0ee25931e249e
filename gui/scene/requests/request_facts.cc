#include "gui/scene/requests/request_facts.h"

#include "sim/trace/event_filter.h"

namespace orrery::scene {

bool RequestFacts::follow(const sim::Timeline& timeline, std::size_t max_steps) {
  timeline_ = &timeline;
  index_.follow(timeline, max_steps);
  const std::tuple now(timeline.branch(), timeline.position(), index_.steps());
  if (now != answered_for_) {
    answered_for_ = now;
    filter_.reset();
    decoded_event_.reset();
    traces_.clear();
  }
  return is_ready();
}

const Result<std::vector<std::size_t>>& RequestFacts::matches(const std::string& filter) {
  if (filter_ != filter) {
    filter_ = filter;
    matches_ = trace::EventFilter::parse(filter).map(
        [&](const trace::EventFilter& parsed) { return parsed.matches(index_, position()); });
  }
  return matches_;
}

const std::vector<trace::EventField>& RequestFacts::fields_of(std::size_t event) {
  if (decoded_event_ != event) {
    decoded_event_ = event;
    fields_ = trace::fields_of(index_, index_.events().at(event), *timeline_);
  }
  return fields_;
}

const trace::RequestTrace& RequestFacts::trace_of(trace::RequestNumber request) {
  const auto [found, is_new] = traces_.try_emplace(request);
  if (is_new) found->second = trace::trace_request(requests().at(request), *timeline_, position());
  return found->second;
}

}  // namespace orrery::scene
