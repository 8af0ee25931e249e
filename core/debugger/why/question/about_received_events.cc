// Answers Why? about an event that did arrive: why it came at all, why it came twice, or why it came late.
#include <algorithm>
#include <map>
#include <ranges>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"
#include "trace/lease_names.h"
#include "why/question/watch_inquiry.h"

namespace orrery::explain {
namespace {

// A sentence after a space, unless the watch names this very key.
std::string coverage_text(const rpc::WatchCreateRequest& request, const Blob& key) {
  if (key == request.key || !range_covers(request.key, request.range_end, key)) return {};
  if (request.range_end.view() == rpc::prefix_end(request.key.view())) {
    return text(" {} begins with the watched prefix {}, and etcd compares bytes, not directories.",
                narration::shown_key(key), narration::shown_key(request.key));
  }
  return text(" {} is inside the watched keys ({}).", narration::shown_key(key),
              narration::describe_range(request.key, request.range_end));
}

// The name of another watch that has received the event, or nothing.
std::string other_receiver_of(const sim::World& world, const client::Watch& own,
                              const mvccpb::Event& event) {
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, watch] : client->watches()) {
      if (&watch == &own || watch.name.empty()) continue;
      if (std::ranges::count(events_of(watch, event.kv.key), event.kv, &mvccpb::Event::kv) > 0)
        return watch.name;
    }
  }
  return {};
}

}  // namespace

// Sentences after a space, if authentication was on when the event arrived.
std::string WatchInquiry::explain_permission(const mvccpb::Event& event) {
  const auto check_in = [&](const sim::World& world) {
    return trace::try_access(world, 0, watch_.login.name, rpc::PermissionType::Read,
                             {event.kv.key, {}});
  };
  const std::size_t received = step_of_receipt(event);
  const auto check = check_in(inquiry_.world_at(received));
  if (!check || !check->is_enabled) return {};
  const std::string rule =
      " etcd checks a watch's token and permission only when it creates the watch.";
  if (!check->refusal) return rule;
  const std::size_t step = inquiry_.since(received, [&](const sim::World& world) {
    const auto then = check_in(world);
    return then && then->refusal;
  });
  const WriteOrigin origin = origin_of_step(inquiry_, step);
  if (step < step_of_creation() || !origin.request) return " " + check->sentence;
  add_request_link(inquiry_, origin, LinkRole::Trigger);
  return text(" {} took the permission away after {} had begun.{}", origin_text(inquiry_, origin),
              name_, rule);
}

bool WatchInquiry::is_from_history(const mvccpb::Event& event) {
  const server::VolatileState* then = sim::find_furthest(inquiry_.world_at(step_of_creation()));
  return then != nullptr && event.kv.mod_revision <= then->store.current_revision();
}

std::string WatchInquiry::explain_history(const mvccpb::Event& event) {
  if (!is_from_history(event)) return {};
  if (watch_.request.start_revision == 0)
    return " The change is older than the watch, which starts at its own member's revision.";
  return text(" The change is older than the watch, but {} asked to start at revision {}.", name_,
              watch_.request.start_revision);
}

void WatchInquiry::answer_unexpected(const std::vector<mvccpb::Event>& events) {
  const mvccpb::Event& event =
      watch_.login.name.empty() && is_from_history(events.front()) ? events.front() : events.back();
  answer_received(event, coverage_text(watch_.request, event.kv.key) + explain_history(event) +
                             explain_permission(event));
}

std::string WatchInquiry::explain_repetition(const mvccpb::Event& first,
                                             const mvccpb::Event& second) {
  const WriteOrigin earlier = add_write(first);
  if (first.kv.mod_revision == second.kv.mod_revision)
    return text("{} was sent revision {} twice.", name_, first.kv.mod_revision);
  const WriteOrigin later = add_write(second);
  const client::Call* call = find_call(inquiry_.world(), earlier.client, earlier.call);
  return text("Revision {} comes from {}. Revision {} comes from {}. {}", first.kv.mod_revision,
              origin_text(inquiry_, earlier), second.kv.mod_revision, origin_text(inquiry_, later),
              call != nullptr && call->answer && call->answer->error
                  ? "The first write took effect although its client got an error."
                  : "Each write is an event, even if it repeats an earlier one.");
}

void WatchInquiry::answer_repeated(const std::vector<mvccpb::Event>& events) {
  if (const auto pair = repetition_in(events)) {
    const std::string change = change_text(pair->second);
    inquiry_.ask(text("Why did {} receive {} twice?", name_, change), about_);
    add_creation();
    return inquiry_.conclude(explain_repetition(pair->first, pair->second), LinkRole::Outcome,
                             step_of_receipt(pair->second), text("{} receives {}.", name_, change),
                             view());
  }
  // An application that watches again sees the overlap of its two watches as a repetition.
  for (const mvccpb::Event* event : {&events.front(), &events.back()}) {
    const std::string other = other_receiver_of(inquiry_.world(), watch_, *event);
    if (other.empty()) continue;
    return answer_received(
        *event, text("{} The watch {} received it too, and each watch gets its own copy.",
                     explain_history(*event), other));
  }
  inquiry_.correct_user(text("{} received this change only once.", name_));
  answer_received(events.back());
}

// The deletion came when the lease ended, so the delay is the lease's.
void WatchInquiry::answer_late_expiry(const mvccpb::Event& event, LeaseId lease) {
  inquiry_.ask(text("Why did {} not reach {} sooner?", change_text(event), name_), about_);
  add_creation();
  const std::string raised = explain_raised_ttl(inquiry_, lease);
  inquiry_.expect(LeaseGoneOutcome{lease, grant_of(inquiry_.world(), lease)
                                              ? trace::LeaseNames(inquiry_.world()).name_of(lease)
                                              : ""});
  inquiry_.note_cause(FoundCause::IntendedEnd);
  inquiry_.conclude(
      explain_lease(inquiry_, lease, event.kv.key) + (raised.empty() ? "" : " " + raised),
      LinkRole::Outcome, step_of_receipt(event), text("{} receives {}.", name_, change_text(event)),
      view());
}

// From the write's request to the event's arrival. An expiry counts as the shortest TTL.
std::int64_t WatchInquiry::delay_of(const mvccpb::Event& event) {
  // No client waited for a change that is older than the start that it asked for.
  if (watch_.request.start_revision == 0 && is_from_history(event)) return 0;
  const WriteOrigin origin = origin_of_revision(inquiry_, event.kv.mod_revision);
  const std::size_t from =
      std::max(step_of_creation(), origin.sent != 0 ? origin.sent : origin.step);
  return inquiry_.world_at(step_of_receipt(event)).now() - inquiry_.world_at(from).now() +
         (origin.is_internal ? seconds(2).value() : 0);
}

void WatchInquiry::answer_delayed(const std::vector<mvccpb::Event>& events) {
  // Each one takes a search through the run.
  constexpr std::size_t kEventsExamined = 12;
  std::map<std::int64_t, const mvccpb::Event*> by_delay{
      {delay_of(events.front()), &events.front()}};
  for (const mvccpb::Event& one : std::span(events).last(std::min(events.size(), kEventsExamined)))
    by_delay[delay_of(one)] = &one;
  const mvccpb::Event& event = *by_delay.rbegin()->second;
  if (answer_late(event)) return;
  const WriteOrigin origin = origin_of_revision(inquiry_, event.kv.mod_revision);
  if (origin.is_internal && revoked_lease(origin) != LeaseId(0))
    return answer_late_expiry(event, revoked_lease(origin));
  const std::size_t received = step_of_receipt(event);
  const Nanos took(inquiry_.world_at(received).now() - inquiry_.world_at(origin.step).now());
  const std::string fact = delivery_text(event, took);
  const RequestTopic write{origin.client, origin.call};
  const auto followed = origin.sent > step_of_creation()
                            ? follow_request(inquiry_, write, inquiry_.position())
                            : std::nullopt;
  if (followed && followed->request.last_step != 0 && is_slow(followed->request)) {
    inquiry_.topic() = SlowRequestTopic{write};
    inquiry_.correct_user(fact + " The write itself was slow.");
    add_request_link(inquiry_, origin);
    return conclude_delay(inquiry_, followed->request);
  }
  inquiry_.ask(text("Why did {} not reach {} sooner?", change_text(event), name_), about_);
  add_creation();
  add_write(event);
  const bool catches_up = is_from_history(event) && watch_.request.start_revision != 0;
  if (!is_from_history(event)) inquiry_.correct_user("The event was not late.");
  inquiry_.conclude(
      fact + explain_history(event) +
          (catches_up
               ? " A watcher that starts in the past waits for a loop that runs every 100 ms."
               : ""),
      LinkRole::Outcome, received, text("{} receives {}.", name_, change_text(event)), view());
}

bool WatchInquiry::answer_past_leader() {
  const std::vector<mvccpb::Event> events = events_of(watch_, {});
  const auto put = std::ranges::find(events, mvccpb::EventType::Put, &mvccpb::Event::type);
  if (put == events.end()) return false;
  const server::VolatileState* then = sim::find_furthest(inquiry_.world_at(step_of_receipt(*put)));
  if (then == nullptr || key_on(*then, put->kv.key, then->store.current_revision())) return false;
  answer_received(*put,
                  " That key had been deleted by then. An observer reports the put that its watch "
                  "delivers, without checking that the key still exists.");
  return true;
}

void WatchInquiry::answer_surprise(const Blob& key, EventSurprise surprise) {
  const std::vector<mvccpb::Event> events = events_of(watch_, key);
  if (events.empty()) return answer_missed(key);
  if (surprise != EventSurprise::Late) inquiry_.expect_result(topic_, name_);
  switch (surprise) {
    case EventSurprise::Unexpected: return answer_unexpected(events);
    case EventSurprise::Repeated: return answer_repeated(events);
    case EventSurprise::Late: return answer_delayed(events);
  }
}

}  // namespace orrery::explain
