#include "gui/scene/requests/request_facts.h"

#include <algorithm>
#include <iterator>

#include "trace/event_filter.h"

namespace orrery::scene {

bool RequestFacts::follow(const sim::Timeline& timeline, std::size_t max_steps) {
  timeline_ = &timeline;
  index_->follow(timeline, max_steps);
  const std::tuple now(timeline.branch(), timeline.position(), index_->steps());
  if (now != answered_for_) {
    if (timeline.branch() != std::get<0>(answered_for_)) filter_.reset();
    answered_for_ = now;
    has_current_matches_ = false;
    decoded_event_.reset();
    traces_.clear();
  }
  return is_ready();
}

const Result<std::vector<std::size_t>>& RequestFacts::matches(const std::string& filter) {
  if (filter_ == filter && has_current_matches_) return matches_;
  const auto parsed = trace::EventFilter::parse(filter);
  const std::size_t count = index_->count(position());
  if (filter_ == filter && parsed && parsed->is_by_kind()) {
    // A step must not search a long run again.
    matches_->erase(std::ranges::lower_bound(*matches_, count), matches_->end());
    std::ranges::copy(parsed->matches(*index_, position(), searched_events_),
                      std::back_inserter(*matches_));
  } else {
    matches_ = parsed.transform(
        [&](const trace::EventFilter& one) { return one.matches(*index_, position()); });
  }
  filter_ = filter;
  searched_events_ = count;
  has_current_matches_ = true;
  return matches_;
}

const std::vector<trace::EventField>& RequestFacts::fields_of(std::size_t event) {
  if (decoded_event_ != event) {
    decoded_event_ = event;
    fields_ = trace::fields_of(*index_, index_->events()[event], *timeline_);
  }
  return fields_;
}

const trace::RequestTrace& RequestFacts::trace_of(trace::RequestNumber request) {
  const auto [found, is_new] = traces_.try_emplace(request);
  if (is_new) found->second = trace::trace_request(requests().at(request), *timeline_, position());
  return found->second;
}

}  // namespace orrery::scene
