// Lists the questions about the clients' requests and watches.
#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <tuple>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"
#include "trace/backward_search.h"
#include "trace/event_index.h"
#include "trace/request_text.h"
#include "why/question/askable.h"
#include "why/question/world_facts.h"

namespace orrery::explain {
namespace {

// etcd warns of a request that takes longer.
constexpr Nanos kSlowRequest = millis(100);
// Finding a stale read or a missing event takes a pass over all calls, so only the latest ones are examined.
constexpr std::size_t kReadsExamined = 64;
constexpr std::size_t kWatchesExamined = 12;

// A call of a simulated or a real client.
struct MadeCall {
  RequestTopic topic;
  const rpc::Request* request = nullptr;  // not state: points into a world or an index
  const Error* error = nullptr;           // not state: the same
  Cue result = Cue::Request;              // Request = nothing of note
  Nanos began;
  Nanos took;
  std::uint32_t via = 0;
  bool checks_health = false;  // `endpoint health` sends a get to each endpoint
  std::string program = {};    // the name of the program that made it
  bool is_of_lock = false;
  bool has_recovered = false;  // from `error`, by a retry with a new token
  std::string user = {};

  bool has_succeeded() const {
    return has_recovered ||
           (error == nullptr && result != Cue::Waiting && result != Cue::CompareFailed);
  }
};

Cue result_of_error(const Error& error) {
  return trace::leaves_outcome_open(error.code) ? Cue::TimedOut : Cue::Failed;
}

Cue result_of_call(const sim::World& world, const client::Call& call, bool examines_read) {
  if (!call.answer) return Cue::Waiting;
  if (call.answer->error) return result_of_error(*call.answer->error);
  if (has_found_no_lease(call)) return Cue::Expired;
  const auto* txn = get_if<rpc::TxnResponse>(&call.answer->response);
  if (txn != nullptr && !txn->succeeded) return Cue::CompareFailed;
  const auto* range = get_if<rpc::RangeResponse>(&call.answer->response);
  if (range == nullptr) return Cue::Request;
  if (examines_read && write_missed_by(world, call)) return Cue::Stale;
  return range->count == 0 ? Cue::FoundNothing : Cue::Request;
}

std::string program_name(const client::Client& client, std::uint64_t number) {
  const client::Program* program = client.programs().find(number);
  return program == nullptr ? "" : program->name;
}

bool is_lock_program(const client::Client& client, std::uint64_t number) {
  const client::Program* program = client.programs().find(number);
  return program != nullptr && (holds_alternative<client::LockHold>(program->work) ||
                                holds_alternative<client::Observe>(program->work));
}

void add_simulated_calls(std::vector<MadeCall>& out, const sim::World& world,
                         const RequestTopic* only) {
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, call] : client->calls()) {
      if (only != nullptr && (only->client != no || only->call != number)) continue;
      const bool examines_read = only != nullptr || number + kReadsExamined >= client->next_call();
      out.push_back(
          {.topic = {.client = no, .call = number},
           .request = &call.request,
           .error = call.answer && call.answer->error ? &*call.answer->error : nullptr,
           .result = result_of_call(world, call, examines_read),
           .began = call.invoked,
           .took = Nanos(call.returned.value_or(world.now()) - call.invoked),
           .via = call.via,
           .checks_health = call.each && holds_alternative<rpc::RangeRequest>(call.request),
           .program = program_name(*client, call.program),
           .is_of_lock = is_lock_program(*client, call.program),
           .user = call.login.name});
      if (out.back().result != Cue::Request || !call.login.keeps_token ||
          call.auth.rejections.empty())
        continue;
      out.back().error = &call.auth.rejections.front();
      out.back().result = Cue::Failed;
      out.back().has_recovered = true;
    }
  }
}

MadeCall real_call(const trace::TracedRequest& one, const sim::Timeline& timeline) {
  const bool has_ended = one.has_ended(timeline.position());
  MadeCall out{.topic = {.client = one.client, .call = one.call},
               .request = &one.request,
               .error = has_ended && one.error ? &*one.error : nullptr,
               .result = has_ended ? Cue::Request : Cue::Waiting,
               .began = one.began,
               .took = Nanos((has_ended ? one.ended : timeline.world().now()) - one.began),
               .via = one.attempts.empty() ? 0 : one.attempts.back().member};
  if (out.error != nullptr) out.result = result_of_error(*out.error);
  if (one.outcome_at(timeline.position()) == trace::RequestOutcome::CompareFailed)
    out.result = Cue::CompareFailed;
  return out;
}

Askable real_watch_question(const trace::TracedRequest& one) {
  return {.topic = WatchTopic{.client = one.client, .watch = one.call, .created = one.first_step},
          .notability = one.error ? Notability::Harmful : Notability::Possible,
          .cues = {Cue::Watch, Cue::Missed, one.last_step != 0 ? Cue::Canceled : Cue::Silent},
          .error = one.error ? one.error->detail : "",
          .when = one.began};
}

std::vector<Cue> cues_of_request(const rpc::Request& request) {
  if (holds_alternative<rpc::PutRequest>(request)) return {Cue::Request, Cue::Write};
  if (holds_alternative<rpc::RangeRequest>(request)) return {Cue::Request, Cue::Read};
  if (holds_alternative<rpc::DeleteRangeRequest>(request)) return {Cue::Request, Cue::Delete};
  if (holds_alternative<rpc::TxnRequest>(request))
    return {Cue::Request, narration::is_write(request) ? Cue::Write : Cue::Read, Cue::Txn};
  if (holds_alternative<rpc::AuthRequest>(request)) return {Cue::Request, Cue::Auth};
  if (holds_alternative<rpc::ClusterRequest>(request)) return {Cue::Request, Cue::Membership};
  if (holds_alternative<rpc::LeaseRequest>(request)) return {Cue::Request, Cue::LeaseCall};
  return {Cue::Request};
}

std::optional<Cue> cue_of_error(Errc code) {
  if (code == Errc::NoSpace) return Cue::Full;
  if (code == Errc::Compacted) return Cue::Compacted;
  if (code == Errc::RequestTooLarge || code == Errc::TooManyOps) return Cue::TooLarge;
  if (code == Errc::LeaseNotFound) return Cue::Leased;
  if (code == Errc::NoLeader) return Cue::NoLeader;
  if (code == Errc::InvalidAuthToken || (code >= Errc::UserEmpty && code <= Errc::PermissionDenied))
    return Cue::Auth;
  return std::nullopt;
}

// What the questions about a call have in common.
Askable about_call(const MadeCall& call) {
  Askable out{.topic = call.topic,

              .cues = cues_of_request(*call.request),
              .names = {call.program},
              .near = {text("c{}", call.topic.client), text("n{}", call.via), call.user},
              .when = call.began};
  for (const trace::KeyRange& range : trace::keys_in(*call.request))
    out.near.emplace_back(range.key.view());
  const bool has_own_words = out.cues.size() == 1 || out.cues.back() >= Cue::Auth;
  if (has_own_words) out.subject = narration::describe_request(*call.request);
  if (call.checks_health) out.subject = "endpoint health unhealthy";
  if (call.is_of_lock) out.cues.push_back(Cue::Lock);
  return out;
}

Notability notability_of(Cue result) {
  if (result == Cue::Request) return Notability::Ordinary;
  if (result == Cue::FoundNothing) return Notability::Possible;
  return result == Cue::CompareFailed || result == Cue::Expired ? Notability::Unusual
                                                                : Notability::Harmful;
}

Askable result_question(const MadeCall& call) {
  Askable out = about_call(call);
  out.notability = call.has_recovered ? Notability::Unwanted : notability_of(call.result);
  if (call.result == Cue::Waiting && call.took < kSlowRequest)
    out.notability = Notability::Possible;
  out.cues.push_back(call.result);
  // clientv3 makes an error of this response.
  if (call.result == Cue::Expired) out.error = wire_text(Errc::LeaseNotFound);
  if (call.error == nullptr) return out;
  out.cues.push_back(Cue::Failed);
  out.error = call.error->detail;
  if (const auto cue = cue_of_error(call.error->code)) out.cues.push_back(*cue);
  return out;
}

Askable allowance_question(const MadeCall& call, const sim::World& world) {
  Askable out = about_call(call);
  out.topic = AllowedRequestTopic{call.topic};
  out.notability = Notability::Unusual;
  out.verbs = "can could able allow accept succeed success successful pass";
  const server::VolatileState* memory = sim::find_furthest(world);
  if (memory != nullptr && !memory->auth.users().empty()) out.cues.push_back(Cue::Auth);
  out.cues.push_back(Cue::Allowed);
  return out;
}

Askable slowness_question(const MadeCall& call) {
  Askable out = about_call(call);
  out.topic = SlowRequestTopic{call.topic};
  out.notability = call.took >= kSlowRequest ? Notability::Unwanted : Notability::Ordinary;
  // The first command of a script waits for the first election.
  if (call.began == Nanos(0)) out.notability = Notability::Ordinary;
  out.cues.push_back(Cue::Slow);
  return out;
}

// A bit for each of the names that the call has.
std::uint64_t names_of_call(const MadeCall& call, const Names& names) {
  if (names.empty()) return 0;
  std::uint64_t out = 0;
  const std::vector<trace::KeyRange> keys = trace::keys_in(*call.request);
  for (const std::string& name : names) {
    const bool has_it = name == call.user || name == text("c{}", call.topic.client) ||
                        name == text("n{}", call.via) ||
                        std::ranges::any_of(keys, [&](const trace::KeyRange& one) {
                          return one.key.view() == name;
                        });
    out = out * 2 + (has_it ? 1 : 0);
  }
  return out;
}

// Of the calls that are alike, it keeps the last for the result, and the slowest for the time.
void add_call_questions(Askables& out, const sim::World& world, const std::vector<MadeCall>& calls,
                        const Names& names) {
  using Likeness = std::tuple<std::string, Cue, int, bool, std::uint64_t>;
  std::map<Likeness, std::pair<const MadeCall*, const MadeCall*>> alike;
  for (const MadeCall& call : calls) {
    const Likeness likeness{std::string(server::name_of(*call.request)), call.result,
                            call.error == nullptr ? -1 : static_cast<int>(call.error->code),
                            call.program.empty(), names_of_call(call, names)};
    auto& [last, slowest] = alike.try_emplace(likeness, &call, &call).first->second;
    if (call.began >= last->began) last = &call;
    if (call.took >= slowest->took) slowest = &call;
  }
  const auto latest = std::ranges::max_element(
      calls, {}, [](const MadeCall& call) { return std::pair(call.program.empty(), call.began); });
  for (const auto& [likeness, pair] : alike) {
    const auto [last, slowest] = pair;
    // Unless one fails, a lock's calls are details of the question about the lock.
    if (last->is_of_lock && last->error == nullptr && last->result != Cue::Waiting) continue;
    out.push_back(result_question(*last));
    if (slowest->result != Cue::Waiting && slowest->result != Cue::TimedOut)
      out.push_back(slowness_question(*slowest));
    if (!last->has_succeeded()) continue;
    out.push_back(allowance_question(*last, world));
    // The requests that set up a run have succeeded too.
    if (last->began != latest->began) out.back().notability = Notability::Ordinary;
  }
}

// -- watches

struct OpenedWatch {
  WatchTopic topic;
  const client::Watch* watch = nullptr;  // not state: points into a world
  std::string program;
};

// The error with which a member ended the watch, as etcd's client words it.
std::string cancel_error(const client::Watch& watch) {
  if (watch.responses.empty()) return {};
  const rpc::WatchResponse& last = watch.responses.back();
  return last.compact_revision != 0 ? "mvcc: required revision has been compacted"
                                    : last.cancel_reason;
}

bool creates_key(const mvccpb::Event& event) {
  return event.type == mvccpb::EventType::Put && event.kv.version == 1;
}

// The last event of a key that had a value before, if the event lacks that value.
const mvccpb::Event* event_without_previous(const client::Watch& watch) {
  const mvccpb::Event* out = nullptr;
  for (const rpc::WatchResponse& response : watch.responses) {
    for (const mvccpb::Event& event : response.events) {
      if (!event.prev_kv && !creates_key(event)) out = &event;
    }
  }
  return out;
}

// A key that the user named, and that a client wrote.
std::string written_key_among(const sim::World& world, const Names& names) {
  for (const std::string& name : names) {
    const Blob key(name);
    if (last_call(world,
                  [&](const client::Call& call) { return writes_into(call.request, key, {}); }))
      return name;
  }
  return {};
}

// The questions about one watch, which share its names.
struct WatchQuestions {
  Askables& out;
  const OpenedWatch& one;
  const std::string& key;

  Askable& add(WhyTopic topic, Notability notability, Cue cue) const {
    const client::Watch& watch = *one.watch;
    out.push_back({.topic = std::move(topic),

                   .notability = notability,
                   .cues = {Cue::Watch, cue},
                   .names = {watch.name, one.program},
                   .near = {key, std::string(watch.request.key.view()),
                            text("c{}", one.topic.client), text("n{}", watch.via)},
                   .when = Nanos(static_cast<std::int64_t>(one.topic.watch))});
    return out.back();
  }

  void add_cancellation(const std::string& error) const {
    Askable& added =
        add(one.topic, error.empty() ? Notability::Ordinary : Notability::Harmful, Cue::Canceled);
    added.error = error;
    // The change of a named key may have been missed long before, and has a question of its own.
    if (!error.empty() && key.empty()) added.cues.push_back(Cue::Missed);
    if (!one.watch->responses.empty() && one.watch->responses.back().compact_revision != 0)
      added.cues.push_back(Cue::Compacted);
  }

  void add_silence(const std::optional<mvccpb::Event>& missing) const {
    if (!missing) {
      add(one.topic, Notability::Possible, Cue::Silent);
      return;
    }
    Askable& added = add(one.topic, Notability::Harmful, Cue::Silent);
    if (key.empty() || key == missing->kv.key.view()) added.cues.push_back(Cue::Missed);
    added.cues.push_back(Cue::Late);
    added.near.emplace_back(missing->kv.key.view());
  }

  void add_surprises() const {
    const std::string received = events_of(*one.watch, Blob(key)).empty() ? "" : key;
    const auto add_one = [&](EventSurprise surprise, Notability notability, Cue cue) -> Askable& {
      return add(ReceivedEventTopic{one.topic, received, surprise}, notability, cue);
    };
    Askable& extra = add_one(EventSurprise::Unexpected, Notability::Ordinary, Cue::Unexpected);
    extra.verbs = "get got receive deliver see saw trigger fire send sent unexpected still-work";
    if (!one.watch->login.name.empty()) extra.cues.push_back(Cue::Auth);
    add_one(EventSurprise::Repeated, Notability::Unusual, Cue::Repeated).verbs = "again";
    Askable& late = add_one(EventSurprise::Late, Notability::Possible, Cue::Late);
    late.verbs = "later";
    late.cues.push_back(Cue::Slow);
  }
};

void add_questions_of_watch(Askables& out, const sim::World& world, const OpenedWatch& one,
                            const std::string& key) {
  const client::Watch& watch = *one.watch;
  const WatchQuestions questions{.out = out, .one = one, .key = key};
  const bool has_ended = watch.state == client::Watch::State::Canceled;
  const std::string error = has_ended ? cancel_error(watch) : "";
  const bool was_closed = has_ended && error.empty();
  auto missing = was_closed ? std::nullopt : first_missing_event(world, watch);
  std::optional<mvccpb::Event> coming;
  if (missing && is_on_its_way(world, one.topic.client, one.topic.watch, *missing))
    std::swap(missing, coming);
  if (has_ended) {
    questions.add_cancellation(error);
  } else {
    questions.add_silence(missing);
  }
  if (watch.events > 0) questions.add_surprises();
  // The question above is already about the first event that is missing.
  if (!missing || has_ended || !key.empty()) {
    questions.add(MissedEventTopic{one.topic, key},
                  was_closed ? Notability::Ordinary : Notability::Possible, Cue::Missed);
  }
  const mvccpb::Event* event = coming && !watch.request.prev_kv && !creates_key(*coming)
                                   ? &*coming
                                   : event_without_previous(watch);
  if (event != nullptr) {
    questions.add(PreviousValueTopic{one.topic, std::string(event->kv.key.view())},
                  watch.request.prev_kv ? Notability::Unwanted : Notability::Possible,
                  Cue::NoPreviousValue);
  }
}

}  // namespace

void add_request_questions(Askables& out, const sim::Timeline& timeline, const Names& names,
                           const RequestTopic* only, const ProgressCallback& progress_callback) {
  const sim::World& world = timeline.world();
  std::vector<MadeCall> calls;
  add_simulated_calls(calls, world, only);
  trace::EventIndex index;
  // The world forgets a real client's call once it has ended.
  const bool has_real_clients =
      trace::last_action(timeline, timeline.position(), [](const sim::Action& action) {
        return sim::submitted<client::ExternalClientCommand>(action) != nullptr;
      }) != 0;
  if (has_real_clients && (only == nullptr || calls.empty()))
    index.follow_to(timeline, timeline.position(), progress_callback);
  for (const trace::TracedRequest& one : index.requests().all()) {
    if (!one.is_external) continue;
    if (one.is_watch && only == nullptr) out.push_back(real_watch_question(one));
    if (!one.is_watch &&
        (only == nullptr || (only->client == one.client && only->call == one.call)))
      calls.push_back(real_call(one, timeline));
  }
  add_call_questions(out, world, calls, names);
}

void add_watch_questions(Askables& out, const sim::World& world, const Names& names,
                         const WatchTopic* only) {
  std::vector<OpenedWatch> all;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, watch] : client->watches()) {
      // A lock's watch is a detail of the question about the lock.
      const bool is_selected = only == nullptr ? !is_lock_program(*client, watch.program)
                                               : only->client == no && only->watch == number;
      if (is_selected) {
        all.push_back(
            {{.client = no, .watch = number}, &watch, program_name(*client, watch.program)});
      }
    }
  }
  const std::string key = all.empty() ? "" : written_key_among(world, names);
  std::size_t ended = 0;
  for (std::size_t i = all.size(); i-- > 0;) {
    const client::Watch& watch = *all[i].watch;
    const bool is_named = std::ranges::count(names, watch.name) +
                              std::ranges::count(names, watch.request.key.view()) >
                          0;
    const bool has_failed =
        watch.state == client::Watch::State::Canceled && !cancel_error(watch).empty();
    if (is_named || i + kWatchesExamined >= all.size() ||
        (has_failed && ended++ < kWatchesExamined))
      add_questions_of_watch(out, world, all[i], key);
  }
}

}  // namespace orrery::explain
