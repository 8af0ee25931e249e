#include "why/question/topic.h"

#include "why/question/outcome.h"

template class orrery::Choice<orrery::explain::TopicKinds, false>;
template class orrery::Choice<orrery::explain::OutcomeKinds, false>;

namespace orrery::explain {
namespace {

template <class Topic>
auto* request_within(Topic& topic) {
  if (auto* allowed = get_if<AllowedRequestTopic>(&topic)) return &allowed->request;
  auto* slow = get_if<SlowRequestTopic>(&topic);
  return slow != nullptr ? &slow->request : get_if<RequestTopic>(&topic);
}

template <class Topic>
auto* watch_within(Topic& topic) {
  if (auto* missed = get_if<MissedEventTopic>(&topic)) return &missed->watch;
  if (auto* received = get_if<ReceivedEventTopic>(&topic)) return &received->watch;
  auto* previous = get_if<PreviousValueTopic>(&topic);
  return previous != nullptr ? &previous->watch : get_if<WatchTopic>(&topic);
}

}  // namespace

const RequestTopic* request_in(const WhyTopic& topic) {
  return request_within(topic);
}

RequestTopic* request_in(WhyTopic& topic) {
  return request_within(topic);
}

const WatchTopic* watch_in(const WhyTopic& topic) {
  return watch_within(topic);
}

WatchTopic* watch_in(WhyTopic& topic) {
  return watch_within(topic);
}

const std::string& invariant_in(const WhyTopic& topic) {
  static const std::string none;
  const auto* violation = get_if<ViolationTopic>(&topic);
  return violation != nullptr ? violation->invariant : none;
}

}  // namespace orrery::explain
