// Answers Why? about a watch: why it was canceled, or why it receives nothing.
#include <algorithm>

#include "base/strings/split.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"
#include "trace/watch_obstacles.h"
#include "why/question/watch_inquiry.h"

namespace orrery::explain {
namespace {

// A name such as "late" would read as a word of the sentence.
std::string name_in_sentence(const client::Watch& watch, std::uint32_t client) {
  if (watch.name.empty()) return text("c{}'s watch", client);
  const bool is_numbered = watch.name.starts_with('w') && whole_number(watch.name.substr(1));
  return is_numbered ? watch.name : text("c{}'s watch \"{}\"", client, watch.name);
}

// A sentence after a space, if the watch also waits for a progress notification.
std::string progress_text(const sim::World& world, const client::Watch& watch) {
  const Nanos interval = world.settings_of(watch.via).watches.progress_interval;
  if (!watch.request.progress_notify) return {};
  if (interval == Nanos(0)) {
    return " This run sends no periodic progress notifications, and etcd's default is one in 10 "
           "minutes.";
  }
  return text(" A progress notification comes only after {} without an event.",
              narration::time_text(interval));
}

// The world keeps no history of a real client's watch, so only its trace can be told.
Result<void> ask_about_external_watch(Inquiry& inquiry, const WatchTopic& topic) {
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
  inquiry.conclude(explain_refusal(inquiry, *followed), LinkRole::Outcome,
                   has_ended ? request.last_step : inquiry.position(),
                   text("The watch's state is: {}.", state), {"request-trace"});
  return {};
}

}  // namespace

WatchInquiry::WatchInquiry(Inquiry& inquiry, const WatchTopic& topic, const client::Watch& watch)
    : inquiry_(inquiry),
      topic_(topic),
      watch_(watch),
      name_(name_in_sentence(watch, topic.client)),
      about_(watch.name.empty() ? name_ : "watch " + watch.name) {
  inquiry.involve(watch.request.key);
}

std::string WatchInquiry::change_text(const mvccpb::Event& event) {
  const std::string key = narration::shown_key(event.kv.key);
  return event.type == mvccpb::EventType::Delete
             ? "the deletion of " + key
             : text("the put of {} = {}", key, narration::shown(event.kv.value));
}

const watch::Watcher* WatchInquiry::watcher() {
  const server::VolatileState* memory = sim::find_running(inquiry_.world(), watch_.via);
  if (memory == nullptr || watch_.state != client::Watch::State::Open) return nullptr;
  const std::uint64_t* stream =
      memory->stream_numbers.find(std::pair(server::client_address(topic_.client), watch_.stream));
  if (stream == nullptr) return nullptr;
  return memory->watches.find({.stream = watch::StreamId(*stream), .id = watch_.watch_id});
}

const mvccpb::Event* WatchInquiry::last_event(const Blob& key) const {
  for (std::size_t i = watch_.responses.size(); i > 0; --i) {
    const std::vector<mvccpb::Event>& events = watch_.responses[i - 1].events;
    for (std::size_t at = events.size(); at > 0; --at) {
      if (key.empty() || events[at - 1].kv.key == key) return &events[at - 1];
    }
  }
  return nullptr;
}

std::size_t WatchInquiry::step_of_receipt(const mvccpb::Event& event) {
  std::size_t count = watch_.responses.size();
  while (count > 1 && std::ranges::count(watch_.responses[count - 1].events, event) == 0) --count;
  return inquiry_.since(inquiry_.position(), [&](const sim::World& world) {
    const client::Watch* then = find_watch(world, topic_.client, topic_.watch);
    return then != nullptr && then->responses.size() >= count;
  });
}

std::size_t WatchInquiry::step_of_creation() {
  return inquiry_.since(inquiry_.position(), [&](const sim::World& world) {
    return find_watch(world, topic_.client, topic_.watch) != nullptr;
  });
}

void WatchInquiry::add_creation() {
  const std::int64_t start = watch_.request.start_revision;
  inquiry_.add(LinkRole::Setup, step_of_creation(),
               text("c{} starts to watch {}{}.", topic_.client,
                    narration::describe_range(watch_.request.key, watch_.request.range_end),
                    start > 0 ? text(" from revision {}", start) : ""),
               view());
}

WriteOrigin WatchInquiry::add_write(const mvccpb::Event& event) {
  inquiry_.involve(event.kv.key);
  WriteOrigin origin = origin_of_revision(inquiry_, event.kv.mod_revision);
  add_request_link(inquiry_, origin);
  if (origin.entry == Index(0)) return origin;
  inquiry_.add(LinkRole::Spread, origin.step,
               text("n{} applies {} at revision {}.", origin.member, change_text(event),
                    event.kv.mod_revision),
               {"revisions", origin.member});
  return origin;
}

// What `trace` says. A synced watcher needs no history, which saves replaying the whole life of the watch.
trace::Obstacle WatchInquiry::state() {
  if (!watch_.is_read()) {
    return {
        text("c{} has stopped reading the events of {}.", topic_.client, name_),
        {{.kind = trace::Blocker::Kind::UnreadWatch, .at = server::client_address(topic_.client)}}};
  }
  const watch::Watcher* one = watcher();
  if (one == nullptr || one->place != watch::Place::Synced) {
    const auto followed = follow_request(inquiry_, topic_, inquiry_.position());
    if (!followed) return {text("{} has no event to deliver.", name_)};
    const bool is_stuck =
        watch_.fixed_via && sim::find_running(inquiry_.world(), watch_.via) == nullptr;
    return {followed->trace.cause + (is_stuck ? " The watch has no other endpoint." : ""),
            followed->trace.blockers};
  }
  const sim::World& world = inquiry_.world();
  trace::Obstacle out =
      trace::describe_synced_watcher(world, watch_.via, topic_.client, one->start_revision);
  if (out.blockers.empty() || world.member(watch_.via).running().raft.leader() != NodeId(0))
    return out;
  out.text += watch_.needs_leader
                  ? text(
                        " The watch requires a leader, so n{} cancels it after three election "
                        "timeouts without one.",
                        watch_.via)
                  : " The watch stays open without an error: it does not require a leader.";
  return out;
}

// A client logs in for each new stream, and gives the watch up if that is refused. Empty if it was not.
std::string WatchInquiry::explain_failed_login() {
  FoundCall login;
  for (const auto& [number, call] : sim::find_client(inquiry_.world(), topic_.client)->calls()) {
    if (call.login_for_watch == topic_.watch) login = {topic_.client, number, &call};
  }
  const auto failed =
      login && login.call->auth.has_failed ? follow_failure(inquiry_, login) : std::nullopt;
  if (!failed) return {};
  return text("c{} gave up {}: its login failed. {}", topic_.client, name_,
              explain_failure(inquiry_, *failed, false));
}

std::string WatchInquiry::explain_end(const FollowedRequest& followed) {
  const trace::TracedRequest& request = followed.request;
  inquiry_.add_faults(followed.trace.blockers, followed.trace.blocked_at);
  if (!request.error) {
    inquiry_.add_narrated(
        LinkRole::Trigger,
        trace::last_action(inquiry_.run(), request.last_step, [&](const sim::Action& action) {
          const auto* cancel = sim::submitted<client::CancelWatch>(action);
          return cancel != nullptr && cancel->name == watch_.name;
        }));
  }
  if (const std::string login = explain_failed_login(); !login.empty()) return login;
  return explain_refusal(inquiry_, followed);
}

void WatchInquiry::answer_canceled() {
  inquiry_.ask(text("Why was {} canceled?", name_), about_);
  const auto followed = follow_request(inquiry_, topic_, inquiry_.position());
  if (!followed) return answer_silent();
  const trace::TracedRequest& request = followed->request;
  add_creation();
  inquiry_.conclude(explain_end(*followed), request.error ? LinkRole::Harm : LinkRole::Outcome,
                    request.last_step, text("{} ends: {}.", name_, request.result), view());
}

void WatchInquiry::answer_silent() {
  const trace::Obstacle found = state();
  const watch::Watcher* one = watcher();
  const bool is_idle =
      found.blockers.empty() && one != nullptr && one->place == watch::Place::Synced;
  if (is_idle && answer_unwanted({})) return;
  inquiry_.ask(
      text("Why has {} received {}?", name_, watch_.events == 0 ? "no event" : "nothing more"),
      about_);
  add_creation();
  inquiry_.add_faults(found.blockers, inquiry_.position());
  const std::string login = explain_failed_login();
  const std::string& obstacle = login.empty() ? found.text : login;
  inquiry_.conclude(is_idle ? text("No watched key has changed since the start of {}.{}", name_,
                                   progress_text(inquiry_.world(), watch_))
                            : obstacle,
                    LinkRole::Outcome, inquiry_.position(),
                    text("{} has no event to deliver.", name_), view());
}

void WatchInquiry::answer() {
  inquiry_.expect_result(topic_, name_);
  if (watch_.state == client::Watch::State::Canceled) return answer_canceled();
  if (const auto missing = first_missing_event(inquiry_.world(), watch_))
    return answer_missing(*missing);
  // A program has read what is older than its watch.
  if (watch_.program == 0 && answer_unwritten({})) return;
  const mvccpb::Event* last = last_event();
  if (last == nullptr || !state().blockers.empty()) return answer_silent();
  answer_received(*last, explain_history(*last));
}

Result<void> ask_about(Inquiry& inquiry, const WatchTopic& topic) {
  const client::Watch* watch = find_watch(inquiry.world(), topic.client, topic.watch);
  if (watch == nullptr) return ask_about_external_watch(inquiry, topic);
  // An observer starts a new watch for each leader.
  const client::Client& owner = *sim::find_client(inquiry.world(), topic.client);
  const client::Program* program = owner.programs().find(watch->program);
  if (program != nullptr && holds_alternative<client::Observe>(program->work)) {
    for (const auto& [number, one] : owner.watches()) {
      if (one.program == watch->program &&
          WatchInquiry(inquiry, {topic.client, number}, one).answer_past_leader())
        return {};
    }
  }
  WatchInquiry(inquiry, topic, *watch).answer();
  return {};
}

Result<void> ask_about(Inquiry& inquiry, const MissedEventTopic& topic) {
  const client::Watch* watch = find_watch(inquiry.world(), topic.watch.client, topic.watch.watch);
  if (watch == nullptr) return ask_about_external_watch(inquiry, topic.watch);
  WatchInquiry(inquiry, topic.watch, *watch).answer_missed(Blob(topic.key));
  return {};
}

Result<void> ask_about(Inquiry& inquiry, const PreviousValueTopic& topic) {
  const client::Watch* watch = find_watch(inquiry.world(), topic.watch.client, topic.watch.watch);
  if (watch == nullptr) return ask_about_external_watch(inquiry, topic.watch);
  WatchInquiry(inquiry, topic.watch, *watch).answer_previous_value(Blob(topic.key));
  return {};
}

Result<void> ask_about(Inquiry& inquiry, const ReceivedEventTopic& topic) {
  const client::Watch* watch = find_watch(inquiry.world(), topic.watch.client, topic.watch.watch);
  if (watch == nullptr) return ask_about_external_watch(inquiry, topic.watch);
  WatchInquiry(inquiry, topic.watch, *watch).answer_surprise(Blob(topic.key), topic.surprise);
  return {};
}

}  // namespace orrery::explain
