// Answers Why? about a watch: why it missed an event, why it was canceled, why it has received nothing, or why it
// received its last event.
#include <algorithm>

#include "base/strings/split.h"
#include "base/text.h"
#include "explain/narration/key_and_entry_format.h"
#include "explain/question/topics.h"
#include "explain/question/write_origin.h"
#include "explain/trace/watch_obstacles.h"
#include "sim/world_lookups.h"

namespace orrery::explain {
namespace {

// "the deletion of k1", "the put of k1 = v"
std::string change_text(const mvccpb::Event& event) {
  const std::string key = narration::shown_key(event.kv.key);
  return event.type == mvccpb::EventType::Delete
             ? "the deletion of " + key
             : text("the put of {} = {}", key, narration::shown(event.kv.value));
}

const mvccpb::Event* last_event_of(const client::Watch& watch) {
  for (std::size_t i = watch.responses.size(); i > 0; --i) {
    if (!watch.responses[i - 1].events.empty()) return &watch.responses[i - 1].events.back();
  }
  return nullptr;
}

// A name such as "late" would read as a word of the sentence.
std::string name_in_sentence(const client::Watch& watch, std::uint32_t client) {
  if (watch.name.empty()) return text("c{}'s watch", client);
  const bool is_numbered = watch.name.starts_with('w') && whole_number(watch.name.substr(1));
  return is_numbered ? watch.name : text("c{}'s watch \"{}\"", client, watch.name);
}

bool lacks_record(const server::VolatileState& memory, std::int64_t revision) {
  const auto stored = memory.store.events_in(memory.backend, revision, revision + 1);
  return memory.store.current_revision() >= revision && stored && stored->empty();
}

class WatchInquiry {
 public:
  WatchInquiry(Inquiry& inquiry, const client::Watch& watch)
      : inquiry_(inquiry),
        topic_(inquiry.topic()),
        watch_(watch),
        name_(name_in_sentence(watch, topic_.client)),
        about_(watch.name.empty() ? name_ : "watch " + watch.name) {}

  void answer() {
    if (watch_.state == client::Watch::State::Canceled) return answer_canceled();
    if (const auto missing = first_missing_event(inquiry_.world(), watch_))
      return answer_missing(*missing);
    const FoundCall write = last_call(inquiry_.world(), [&](const client::Call& call) {
      return writes_into(call.request, watch_.request.key, watch_.request.range_end);
    });
    if (write && (!write.call->answer || write.call->answer->error)) return answer_unwritten(write);
    const mvccpb::Event* last = last_event_of(watch_);
    if (last != nullptr && state().blockers.empty()) return answer_received(*last);
    answer_silent();
  }

 private:
  LinkView view() const { return {"watchers", watch_.via}; }

  const watch::Watcher* watcher() {
    const server::VolatileState* memory = sim::find_running(inquiry_.world(), watch_.via);
    if (memory == nullptr || watch_.state != client::Watch::State::Open) return nullptr;
    const std::uint64_t* stream = memory->stream_numbers.find(
        std::pair(server::client_address(topic_.client), watch_.stream));
    if (stream == nullptr) return nullptr;
    return memory->watches.find({.stream = watch::StreamId(*stream), .id = watch_.watch_id});
  }

  // What `trace` says. A synced watcher needs no history, which saves replaying the whole life of the watch.
  trace::Obstacle state() {
    if (!watch_.is_read()) {
      return {text("c{} has stopped reading the events of {}.", topic_.client, name_),
              {{.kind = trace::Blocker::Kind::UnreadWatch,
                .at = server::client_address(topic_.client)}}};
    }
    const watch::Watcher* one = watcher();
    if (one != nullptr && one->place == watch::Place::Synced) {
      return trace::describe_synced_watcher(inquiry_.world(), watch_.via, topic_.client,
                                            one->start_revision);
    }
    const auto followed = follow_request(inquiry_, topic_, inquiry_.position());
    if (!followed) return {text("{} began before this run.", name_)};
    return {followed->trace.cause, followed->trace.blockers};
  }

  void add_creation() {
    const std::size_t step = inquiry_.since(inquiry_.position(), [&](const sim::World& world) {
      return find_watch(world, topic_.client, topic_.number) != nullptr;
    });
    const std::int64_t start = watch_.request.start_revision;
    inquiry_.add(LinkRole::Setup, step,
                 text("c{} starts to watch {}{}.", topic_.client,
                      narration::describe_range(watch_.request.key, watch_.request.range_end),
                      start > 0 ? text(" from revision {}", start) : ""),
                 view());
  }

  WriteOrigin add_write(const mvccpb::Event& event) {
    WriteOrigin origin = origin_of_revision(inquiry_, event.kv.mod_revision);
    add_request_link(inquiry_, origin);
    inquiry_.add(LinkRole::Spread, origin.step,
                 text("n{} applies {} at revision {}.", origin.member, change_text(event),
                      event.kv.mod_revision),
                 {"revisions", origin.member});
    return origin;
  }

  // Nothing is in the way now. Either the member has lost the change, or the event is still on its way.
  std::string explain_unblocked(const mvccpb::Event& event, const std::string& state_text) {
    const watch::Watcher* one = watcher();
    if (one == nullptr || one->place != watch::Place::Synced) return state_text;
    const server::VolatileState& memory = inquiry_.world().member(watch_.via).running();
    const std::int64_t revision = event.kv.mod_revision;
    if (one->start_revision > revision) return state_text;
    if (memory.store.current_revision() < revision) {
      const std::string lag = explain_lag(inquiry_, watch_.via, inquiry_.position());
      return text("n{} has yet to apply revision {}{}.", watch_.via, revision,
                  lag.empty() ? "" : ": " + lag);
    }
    if (lacks_record(memory, revision)) {
      return text("n{}'s store has no record of revision {}, so its watcher had nothing to send.",
                  watch_.via, revision);
    }
    return text(
        "n{} has revision {} and counts its watcher as synced, but the event has not "
        "reached c{}.",
        watch_.via, revision, topic_.client);
  }

  // Whether the event can no longer arrive, because a later one has or because the member has lost it.
  bool is_passed_over(const mvccpb::Event& event) {
    const mvccpb::Event* last = last_event_of(watch_);
    const server::VolatileState* memory = sim::find_running(inquiry_.world(), watch_.via);
    return (last != nullptr && last->kv.mod_revision > event.kv.mod_revision) ||
           (memory != nullptr && lacks_record(*memory, event.kv.mod_revision));
  }

  void answer_missing(const mvccpb::Event& event) {
    const bool is_lost = is_passed_over(event);
    inquiry_.ask(is_lost ? text("Why did {} miss {}?", name_, change_text(event))
                         : text("Why has {} not received {}?", name_, change_text(event)),
                 about_);
    add_creation();
    add_write(event);
    trace::Obstacle found = state();
    inquiry_.add_faults(found.blockers, inquiry_.position());
    if (found.blockers.empty()) found.text = explain_unblocked(event, found.text);
    const std::string summary = event_summary(event);
    inquiry_.expect({.kind = WhyOutcome::Kind::EventMissing,
                     .number = count_received(watch_, event.kv.key, summary),
                     .text = summary,
                     .key = std::string(event.kv.key.view())},
                    millis(300));
    inquiry_.conclude(found.text, LinkRole::Harm, inquiry_.position(),
                      text("{} has not received {}.", name_, change_text(event)), view());
  }

  void answer_unwritten(const FoundCall& write) {
    inquiry_.ask(text("Why has {} received no event for \"{}\"?", name_,
                      narration::describe_request(write.call->request)),
                 about_);
    const WhyTopic call{.kind = WhyTopic::Kind::Request,
                        .client = write.client,
                        .number = static_cast<std::int64_t>(write.number)};
    const auto followed = follow_request(inquiry_, call, inquiry_.position());
    if (!followed || followed->trace.effect == trace::WriteEffect::Taken) {
      const mvccpb::Event* last = last_event_of(watch_);
      return last == nullptr ? answer_silent() : answer_received(*last);
    }
    add_creation();
    if (const auto* put = get_if<rpc::PutRequest>(&write.call->request)) {
      mvccpb::Event event;
      event.kv.value = put->value;
      inquiry_.expect({.kind = WhyOutcome::Kind::EventMissing,
                       .number = count_received(watch_, put->key, event_summary(event)),
                       .text = event_summary(event),
                       .key = std::string(put->key.view())},
                      millis(300));
    }
    inquiry_.conclude("The write has not taken effect. " + explain_failure(inquiry_, *followed),
                      LinkRole::Outcome, inquiry_.position(),
                      text("{} has no event to deliver.", name_), view());
  }

  void answer_received(const mvccpb::Event& event) {
    inquiry_.ask(text("Why did {} receive {}?", name_, change_text(event)), about_);
    add_creation();
    const WriteOrigin origin = add_write(event);
    std::string sentence = text("Revision {} comes from {}, and no watched key has changed since.",
                                event.kv.mod_revision, origin_text(inquiry_, origin));
    if (const LeaseId lease = revoked_lease(origin); lease != LeaseId(0))
      sentence = "The key was attached to a lease. " + explain_lease(inquiry_, lease);
    const std::size_t step = inquiry_.since(inquiry_.position(), [&](const sim::World& world) {
      const client::Watch* then = find_watch(world, topic_.client, topic_.number);
      return then != nullptr && then->events == watch_.events;
    });
    inquiry_.conclude(sentence, LinkRole::Outcome, step,
                      text("{} receives {}.", name_, change_text(event)), view());
  }

  // Says why the newest change is not for this watch.
  std::string explain_mismatch() {
    const watch::Watcher* one = watcher();
    if (one == nullptr) return {};
    const server::VolatileState& memory = inquiry_.world().member(watch_.via).running();
    const std::int64_t newest = memory.store.current_revision();
    const auto events = memory.store.events_in(memory.backend, newest, newest + 1);
    if (!events || events->empty()) return "No key has been written.";
    const mvccpb::Event& event = events->back();
    add_write(event);
    const std::string last =
        text("The last change, {} at revision {},", change_text(event), newest);
    if (!one->covers(event.kv.key.view())) {
      return text("{} is outside the watched keys ({}).", last,
                  narration::describe_range(one->key, one->range_end));
    }
    if (watch::filtered(*one, event)) return last + " is dropped by the watch's filter.";
    return text("{} is older than the watch, which starts at revision {}.", last,
                std::max(one->start_revision, newest + 1));
  }

  void answer_silent() {
    inquiry_.ask(
        text("Why has {} received {}?", name_, watch_.events == 0 ? "no event" : "nothing more"),
        about_);
    add_creation();
    const trace::Obstacle found = state();
    inquiry_.add_faults(found.blockers, inquiry_.position());
    std::string sentence = found.blockers.empty() ? explain_mismatch() : "";
    inquiry_.conclude(sentence.empty() ? found.text : sentence, LinkRole::Outcome,
                      inquiry_.position(), text("{} has no event to deliver.", name_), view());
  }

  void answer_canceled() {
    inquiry_.ask(text("Why was {} canceled?", name_), about_);
    const auto followed = follow_request(inquiry_, topic_, inquiry_.position());
    if (!followed) {
      return inquiry_.conclude("It was canceled before this run began.", LinkRole::Outcome, 0, "",
                               view());
    }
    const trace::TracedRequest& request = followed->request;
    add_creation();
    inquiry_.add_faults(followed->trace.blockers, followed->trace.blocked_at);
    inquiry_.add_causes_of(request.last_step);
    inquiry_.add_rule(followed->trace.deciding_step, followed->trace.cause, view(), "");
    if (request.error) inquiry_.expect({.kind = WhyOutcome::Kind::WatchEnded}, millis(300));
    inquiry_.conclude(followed->trace.cause, request.error ? LinkRole::Harm : LinkRole::Outcome,
                      request.last_step, text("{} ends: {}.", name_, request.result), view());
  }

  Inquiry& inquiry_;
  const WhyTopic topic_;
  const client::Watch& watch_;
  const std::string name_;
  const std::string about_;
};

// The world keeps no history of a real client's watch, so only its trace can be told.
Result<void> ask_about_external_watch(Inquiry& inquiry) {
  const WhyTopic topic = inquiry.topic();
  const auto followed = follow_request(inquiry, topic, inquiry.position());
  if (!followed) {
    return fail(Errc::NotFound, text("c{} has no such watch at this step; `events request` lists "
                                     "the requests and watches",
                                     topic.client));
  }
  const trace::TracedRequest& request = followed->request;
  const bool has_ended = request.has_ended(inquiry.position());
  const std::string state = request.result_at(inquiry.position());
  inquiry.ask(text("Why {} \"{}\" {}?", has_ended ? "did" : "has", request.text,
                   has_ended ? "end" : "received nothing more"),
              request.text);
  inquiry.add(LinkRole::Setup, request.first_step,
              text("c{} sends \"{}\".", topic.client, request.text), {"request-trace"});
  inquiry.add_faults(followed->trace.blockers, followed->trace.blocked_at);
  inquiry.conclude(followed->trace.cause, LinkRole::Outcome,
                   has_ended ? request.last_step : inquiry.position(),
                   text("The watch's state is: {}.", state), {"request-trace"});
  return {};
}

}  // namespace

Result<void> ask_about_watch(Inquiry& inquiry) {
  const client::Watch* watch =
      find_watch(inquiry.world(), inquiry.topic().client, inquiry.topic().number);
  if (watch == nullptr) return ask_about_external_watch(inquiry);
  WatchInquiry(inquiry, *watch).answer();
  return {};
}

}  // namespace orrery::explain
