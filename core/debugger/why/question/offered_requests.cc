// Offers the questions about the clients' requests: their results, their times and the fields of their responses.
#include <algorithm>
#include <map>
#include <utility>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "trace/backward_search.h"
#include "trace/request_text.h"
#include "why/question/indexed_run.h"
#include "why/question/offered_question.h"
#include "why/question/world_facts.h"

namespace orrery::explain {
namespace {

// etcd warns of a request that takes longer.
constexpr Nanos kSlowRequest = millis(100);
// Finding a stale read takes a pass over all calls, so only each client's latest calls are examined in detail.
constexpr std::size_t kCallsExamined = 64;
// Fewer calls that are alike are different questions, between which the user must choose.
constexpr std::size_t kShortestCallSeries = 4;

enum class CallEnd : std::uint8_t {
  Succeeded,
  Waiting,
  Unanswered,
  Failed,
  Recovered,  // from its error, by a retry with a new token
  CompareFailed,
  Stale,
  FoundNothing,
};

// A call of a simulated or a real client.
struct MadeCall {
  RequestTopic topic;
  const rpc::Request* request = nullptr;    // not state: points into a world or an index
  const rpc::Response* response = nullptr;  // not state: set if the call is examined in detail
  CallEnd end = CallEnd::Succeeded;
  std::string error = {};
  Nanos began = {};
  Nanos took = {};
  std::uint32_t via = 0;
  bool checks_health = false;  // `endpoint health` sends a get to each endpoint
  std::string program = {};    // the name of the program that made it
  std::string user = {};

  void set_error(const Error& what) {
    end = trace::leaves_outcome_open(what.code) ? CallEnd::Unanswered : CallEnd::Failed;
    error = what.detail;
  }
};

void note_answer_of_call(MadeCall& out, const sim::World& world, const client::Call& call,
                         bool is_examined) {
  if (call.answer->error) return out.set_error(*call.answer->error);
  if (is_examined) out.response = &call.answer->response;
  const auto* txn = get_if<rpc::TxnResponse>(&call.answer->response);
  const auto* range = get_if<rpc::RangeResponse>(&call.answer->response);
  if (has_found_no_lease(call)) {
    // clientv3 makes an error of this response.
    out.end = CallEnd::Failed;
    out.error = wire_text(Errc::LeaseNotFound);
  } else if (txn != nullptr && !txn->succeeded) {
    out.end = CallEnd::CompareFailed;
  } else if (range != nullptr && is_examined && write_missed_by(world, call)) {
    out.end = CallEnd::Stale;
  } else if (call.login.keeps_token && !call.auth.rejections.empty()) {
    out.end = CallEnd::Recovered;
    out.error = call.auth.rejections.front().detail;
  } else if (range != nullptr && range->count == 0) {
    out.end = CallEnd::FoundNothing;
  }
}

MadeCall simulated_call(const RequestTopic& topic, const client::Call& call,
                        const client::Program* program, Nanos now) {
  return {.topic = topic,
          .request = &call.request,
          .end = call.answer ? CallEnd::Succeeded : CallEnd::Waiting,
          .began = call.invoked,
          .took = Nanos(call.returned.value_or(now) - call.invoked),
          .via = call.via,
          .checks_health = call.each && holds_alternative<rpc::RangeRequest>(call.request),
          .program = program == nullptr ? "" : program->name,
          .user = call.login.name};
}

// Unless one goes wrong, a program's calls are details of the question about the program.
bool is_usual_call_of_program(const MadeCall& one, const client::Program* program) {
  return program != nullptr && one.error.empty() && one.end != CallEnd::Stale &&
         one.took < kSlowRequest;
}

void add_simulated_calls(std::vector<MadeCall>& out, const sim::World& world,
                         const RequestTopic* only) {
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, call] : client->calls()) {
      if (only != nullptr && (only->client != no || only->call != number)) continue;
      const client::Program* program = client->programs().find(call.program);
      MadeCall one = simulated_call({.client = no, .call = number}, call, program, world.now());
      const bool is_examined = only != nullptr || number + kCallsExamined >= client->next_call();
      if (call.answer) note_answer_of_call(one, world, call, is_examined);
      if (only != nullptr || !is_usual_call_of_program(one, program)) out.push_back(std::move(one));
    }
  }
}

MadeCall real_call(const trace::TracedRequest& one, const sim::Timeline& timeline) {
  const bool has_ended = one.has_ended(timeline.position());
  const trace::RpcAttempt* attempt = one.attempt_at(timeline.position());
  MadeCall out{.topic = {.client = one.client, .call = one.call},
               .request = &one.request,
               .end = has_ended ? CallEnd::Succeeded : CallEnd::Waiting,
               .began = one.began,
               .took = Nanos((has_ended ? one.ended : timeline.world().now()) - one.began),
               .via = attempt == nullptr ? 0 : attempt->member};
  if (has_ended && one.error) out.set_error(*one.error);
  if (one.outcome_at(timeline.position()) == trace::RequestOutcome::CompareFailed)
    out.end = CallEnd::CompareFailed;
  return out;
}

OfferedQuestion real_watch_question(const trace::TracedRequest& one, std::size_t position) {
  const bool has_ended = one.has_ended(position);
  const bool has_failed = has_ended && one.error;
  return {.topic = WatchTopic{.client = one.client, .watch = one.call, .created = one.first_step},
          .text = text("Why did c{}'s \"{}\" {}?", one.client, narration::cut(one.text, 60),
                       has_ended ? "end" : "receive no more"),
          .notability = has_failed ? Notability::Harmful : Notability::Possible,
          .subjects = "watch event",
          .claims = "stop | lose | silent | not receive | not get | not event",
          .error = has_failed ? one.error->detail : "",
          .when = one.began};
}

std::string nouns_for(const MadeCall& call) {
  const rpc::Request& request = *call.request;
  if (call.checks_health) return "endpoint health";
  if (holds_alternative<rpc::PutRequest>(request)) return "put update set";
  if (holds_alternative<rpc::RangeRequest>(request)) return "get read range list";
  if (holds_alternative<rpc::DeleteRangeRequest>(request)) return "delete write";
  if (holds_alternative<rpc::TxnRequest>(request))
    return narration::is_write(request) ? "txn compare write" : "txn compare read";
  if (trace::message_in<rpc::LeaseKeepAliveRequest, rpc::LeaseRequest>(request) != nullptr)
    return "renew";
  if (trace::message_in<rpc::LeaseGrantRequest, rpc::LeaseRequest>(request) != nullptr)
    return "grant";
  return narration::describe_request(request);
}

std::string likeness_of(const MadeCall& call) {
  return text("c{} {} {} {} {}", call.topic.client, call.program, server::name_of(*call.request),
              static_cast<int>(call.end), call.error);
}

// The questions about one call, which share its names.
class CallQuestions {
 public:
  CallQuestions(OfferedQuestions& out, const MadeCall& call, const std::string& words,
                std::string series)
      : out_(out),
        call_(call),
        name_('"' + narration::cut(words, 60) + '"'),
        series_(std::move(series)) {}

  void add_result() {
    constexpr std::string_view kUndone = "not | not succeed | not work | not go through";
    constexpr std::string_view kSilent =
        "wait | not respond | not return | not finish | not complete | not get respond";
    switch (call_.end) {
      case CallEnd::Waiting:
        add(call_.topic, text("Why is {} still waiting?", name_),
            call_.took < kSlowRequest ? Notability::Possible : Notability::Harmful,
            text("slow | still wait | {} | {}", kSilent, kUndone));
        return;
      case CallEnd::Unanswered:
        add_error(text("fail | return fail | timeout | time out | {} | {}", kSilent, kUndone))
            .related += " slow lose unavailable commit apply effect";
        return;
      case CallEnd::Failed: add_error(text("fail | return fail | deny | {}", kUndone)); return;
      case CallEnd::Recovered: add_error("deny | login again | retry"); return;
      case CallEnd::CompareFailed:
        add(call_.topic, text("Why did the compare of {} fail?", name_), Notability::Unusual,
            text("fail | false | else | not match | {}", kUndone));
        return;
      case CallEnd::Stale:
      case CallEnd::FoundNothing:
      case CallEnd::Succeeded: return add_response();
    }
  }

  void add_slowness() {
    // The first command of a script waits for the first election.
    const bool is_notable = call_.took >= kSlowRequest && call_.began != Nanos(0);
    OfferedQuestion& added = add(
        SlowRequestTopic{call_.topic},
        text("Why did {} take {}?", name_, narration::time_text(call_.took)),
        is_notable ? Notability::Unwanted : Notability::Ordinary, "slow | take | take time | wait");
    added.related += " second ms fast";
    // Of a series, the slowest is meant.
    if (!series_.empty()) added.when = call_.took;
  }

  void add_success(Notability notability) {
    add(AllowedRequestTopic{call_.topic}, text("Why did {} succeed?", name_), notability,
        "succeed | still succeed | work | still work | go through | not fail | not deny")
        .related += " permission password auth token quorum without anyone still";
  }

  void add_fields() {
    const rpc::Response& response = *call_.response;
    if (const auto* range = get_if<rpc::RangeResponse>(&response)) {
      add_field("revision", range->header.revision, "revision | header");
      add_field("count", range->count, "count");
      if (range->more) add_field("more", "true", "more | limit");
      if (range->kvs.size() != 1) return;
      add_field("version", range->kvs[0].version, "version");
      add_field("create_revision", range->kvs[0].create_revision, "create revision");
      add_field("mod_revision", range->kvs[0].mod_revision, "mod revision");
    } else if (const auto* left =
                   get_if<rpc::LeaseTimeToLiveResponse>(get_if<rpc::LeaseResponse>(&response))) {
      add_field("TTL", left->ttl, "ttl | remaining");
    } else if (const auto* grant =
                   get_if<rpc::LeaseGrantResponse>(get_if<rpc::LeaseResponse>(&response))) {
      add_field("TTL", grant->ttl, "ttl");
    } else if (const std::int64_t revision = trace::written_revision(response); revision != 0) {
      add_field("revision", revision, "revision | header");
    }
    if (const auto* gone = get_if<rpc::DeleteRangeResponse>(&response))
      add_field("deleted", gone->deleted, gone->deleted == 0 ? "count | not delete" : "count");
  }

 private:
  OfferedQuestion& add(WhyTopic topic, std::string words, Notability notability,
                       std::string claims) {
    const std::string series = series_.empty() ? "" : text("{} {}", series_, topic.index());
    OfferedQuestion& added =
        out_.emplace_back(OfferedQuestion{.topic = std::move(topic),
                                          .text = std::move(words),
                                          .notability = notability,
                                          .subjects = nouns_for(call_) + " request client",
                                          .claims = std::move(claims),
                                          .related = "key",
                                          .names = {call_.program, text("c{}", call_.topic.client)},
                                          .near = {text("n{}", call_.via), call_.user},
                                          .series = series,
                                          .when = call_.began});
    for (const trace::KeyRange& range : trace::keys_in(*call_.request))
      added.near.emplace_back(range.key.view());
    return added;
  }

  OfferedQuestion& add_error(std::string claims) {
    const bool has_recovered = call_.end == CallEnd::Recovered;
    OfferedQuestion& added =
        add(call_.topic,
            text("Why did {} {} \"{}\"?", name_, has_recovered ? "first get" : "fail with",
                 narration::describe_error({.code = {}, .detail = call_.error})),
            has_recovered ? Notability::Unwanted : Notability::Harmful, std::move(claims));
    added.error = call_.error;
    return added;
  }

  void add_response() {
    const auto* range = get_if<rpc::RangeResponse>(call_.response);
    const bool has_one = range != nullptr && range->kvs.size() == 1;
    const std::string value = has_one ? narration::shown(range->kvs[0].value) : "";
    std::string claims = "return | return value | receive | receive value";
    if (call_.end == CallEnd::FoundNothing || (range != nullptr && range->count == 0))
      claims += " | empty | not find | not return | not receive | not get";
    if (call_.end == CallEnd::Stale) {
      claims +=
          " | stale | stale value | stale data | wrong | wrong value | previous value | not new | "
          "not latest | not receive write | not receive new value | not return new value | lose "
          "write";
    }
    const std::string nothing = call_.end == CallEnd::FoundNothing ? "nothing" : "what it did";
    OfferedQuestion& added = add(call_.topic,
                                 text("Why did {} return {}{}?", name_, has_one ? value : nothing,
                                      call_.end == CallEnd::Stale ? ", which is stale" : ""),
                                 Notability::Ordinary, std::move(claims));
    added.value = value;
    if (call_.end == CallEnd::FoundNothing) added.notability = Notability::Possible;
    if (call_.end == CallEnd::Stale) added.notability = Notability::Harmful;
    if (range != nullptr) added.related += " result value stale serializable linearizable";
  }

  template <class Value>
  void add_field(std::string_view field, const Value& value, std::string claims) {
    add(call_.topic, text("Why does the response to {} have {} {}?", name_, field, value),
        Notability::Ordinary, std::move(claims))
        .subjects += " response";
  }

  OfferedQuestions& out_;  // not state
  const MadeCall& call_;   // not state
  std::string name_;
  std::string series_;
};

void offer_calls(OfferedQuestions& out, const sim::World& world,
                 const std::vector<MadeCall>& calls) {
  std::map<std::string, std::size_t> alike;
  for (const MadeCall& call : calls) ++alike[likeness_of(call)];
  const auto latest = std::ranges::max_element(
      calls, {}, [](const MadeCall& call) { return std::pair(call.program.empty(), call.began); });
  const trace::LeaseNames leases(world);
  for (const MadeCall& call : calls) {
    const std::string likeness = likeness_of(call);
    const bool is_series = !call.program.empty() || alike[likeness] >= kShortestCallSeries;
    CallQuestions questions(out, call, trace::request_text(*call.request, leases, world),
                            is_series ? likeness : "");
    const bool is_latest = &call == &*latest;
    questions.add_result();
    if (call.end == CallEnd::Waiting || call.end == CallEnd::Unanswered) continue;
    if (is_latest || call.took >= kSlowRequest) questions.add_slowness();
    if (call.end == CallEnd::Failed) continue;
    if (call.end != CallEnd::CompareFailed)
      questions.add_success(is_latest ? Notability::Possible : Notability::Ordinary);
    if (call.response != nullptr) questions.add_fields();
  }
}

}  // namespace

void offer_requests(OfferedQuestions& out, const IndexedRun& run, const RequestTopic* only,
                    const ProgressCallback& progress_callback) {
  std::vector<MadeCall> calls;
  const sim::Timeline& timeline = run.timeline;
  add_simulated_calls(calls, timeline.world(), only);
  // The world forgets a real client's call once it has ended.
  const bool has_real_clients =
      trace::last_action(timeline, timeline.position(), [](const sim::Action& action) {
        return sim::submitted<client::ExternalClientCommand>(action) != nullptr;
      }) != 0;
  std::span<const trace::TracedRequest> requests;
  if (has_real_clients && (only == nullptr || calls.empty()))
    requests = run.requests(progress_callback);
  for (const trace::TracedRequest& one : requests) {
    if (!one.is_external) continue;
    if (one.is_watch && only == nullptr)
      out.push_back(real_watch_question(one, timeline.position()));
    if (!one.is_watch &&
        (only == nullptr || (only->client == one.client && only->call == one.call)))
      calls.push_back(real_call(one, timeline));
  }
  offer_calls(out, timeline.world(), calls);
}

}  // namespace orrery::explain
