// Sentences for clients, both simulated and external: responses, errors, timeouts and watch events.
#include "base/strings/plural.h"
#include "narration/key_and_entry_format.h"
#include "narration/sentence_conditions.h"
#include "narration/watcher_owners.h"

namespace orrery::narration {
namespace {

using client::Call;
using client::Watch;

// A call that finished in this step.
struct Ended {
  rpc::Request request;
  std::optional<Error> error;
  rpc::Response response;
};

// Returns the call of an external client that finished in this step.
std::optional<Ended> ended_external_client(const StepScene& s) {
  for (const client::ExternalClientResponse& client_response : s.after.external_responses()) {
    const auto* call = s.client_was->external_clients().calls().find(client_response.ticket);
    if (call == nullptr || !client_response.is_last) continue;
    const auto* response = get_if<rpc::Response>(&client_response.what);
    return Ended{call->request, client_response.error,
                 response == nullptr ? rpc::Response() : *response};
  }
  return std::nullopt;
}

// Returns the first call that finished in this step.
std::optional<Ended> ended_call(const StepScene& s) {
  if (s.client_was == nullptr || s.client_is == nullptr) return std::nullopt;
  std::optional<Ended> out;
  difference(s.client_was->open_calls(), s.client_is->open_calls(),
             [&](std::uint64_t number, const bool* was, const bool* is) {
               if (out || was == nullptr || is != nullptr) return;
               const Call* call = s.client_is->calls().find(number);
               if (call != nullptr && call->answer)
                 out = Ended{call->request, call->answer->error, call->answer->response};
             });
  return out ? out : ended_external_client(s);
}

bool ends_write(const StepScene& s) {
  const auto call = ended_call(s);
  return call && is_write(call->request);
}

// Returns a call that finished with a response, as opposed to a timeout or a lost connection.
std::optional<Ended> answered(const StepScene& s) {
  return s.arrived<server::CallAnswer>() == nullptr ? std::nullopt : ended_call(s);
}

// Whether the write may have taken effect despite the error. The excluded errors occur before anything is proposed.
bool is_uncertain(const Error& error) {
  const bool is_first = error.code == Errc::UnhealthyCluster || error.code == Errc::NoLeader ||
                        error.code == Errc::LeaderChanged;
  if (is_first) return false;
  constexpr int kUnavailable = 14;
  constexpr int kDeadlineExceeded = 4;
  const int code = grpc_code(error.code);
  return code == kUnavailable || code == kDeadlineExceeded;
}

bool hears_ok(const StepScene& s, SentenceValues& v) {
  const auto call = answered(s);
  if (!call || call->error || !is_write(call->request)) return false;
  v.set("what", describe_write(call->request, call->response));
  return true;
}

// A login that fails because auth is disabled completes without an error, but has no value to report.
bool hears_value(const StepScene& s, SentenceValues& v) {
  const auto call = answered(s);
  if (!call || call->error || s.arrived<server::CallAnswer>()->error) return false;
  v.set("what", describe_read(call->request, call->response));
  return true;
}

bool hears_error(const StepScene& s, SentenceValues& v) {
  const auto call = answered(s);
  if (!call || !call->error) return false;
  v.set("reason", describe_error(*call->error));
  return true;
}

// `move-leader` asks each endpoint for its status. If none leads, the error is the client's own.
bool finds_no_leader(const StepScene& s, SentenceValues& /*v*/) {
  const auto call = answered(s);
  return call && call->error && call->error->code == Errc::NotLeader &&
         !s.arrived<server::CallAnswer>()->error;
}

bool hears_doubt(const StepScene& s, SentenceValues& v) {
  return hears_error(s, v) && ends_write(s) && is_uncertain(*answered(s)->error);
}

template <class Message>
bool comes_to_client(const StepScene& s, SentenceValues& v) {
  return s.client != 0 && comes<Message>(s, v);
}

bool loses_call(const StepScene& s, SentenceValues& v) {
  return comes_to_client<server::ConnectionReset>(s, v) && ends_write(s);
}

bool gives_up(const StepScene& s, SentenceValues& /*v*/) {
  return s.act<sim::ClientTimeout>() != nullptr && ended_call(s).has_value();
}

bool gives_up_write(const StepScene& s, SentenceValues& v) {
  return gives_up(s, v) && ends_write(s);
}

// A call that visits several endpoints outlives the deadline of each but the last.
bool gives_up_endpoint(const StepScene& s, SentenceValues& v) {
  const auto* late = s.act<sim::ClientTimeout>();
  if (late == nullptr || s.client_was == nullptr || s.client_is == nullptr) return false;
  if (!s.client_is->open_calls().contains(late->call)) return false;
  const Call* call = s.client_was->calls().find(late->call);
  if (call == nullptr || !call->is_at_own_endpoint()) return false;
  v.set("m", text("n{}", call->via));
  return true;
}

bool answer_for_nobody(const StepScene& s, SentenceValues& v) {
  return comes_to_client<server::CallAnswer>(s, v) && s.client_was != nullptr &&
         !s.client_was->open_calls().contains(s.arrived<server::CallAnswer>()->call);
}

bool gets_part(const StepScene& s, SentenceValues& /*v*/) {
  return s.client != 0 && (s.arrived<server::DataFrame>() != nullptr ||
                           s.arrived<server::SnapshotChunk>() != nullptr);
}

// -- watches

// The effect of a watch response on its client.
struct ReceivedResponse {
  const rpc::WatchResponse* response = nullptr;
  bool unread = false;           // the watch is paused
  bool resumed = false;          // the watch is being re-established
  const Watch* watch = nullptr;  // null for an external client
};

std::optional<ReceivedResponse> received_watch_response(const StepScene& s) {
  const auto* answer = s.arrived<server::WatchAnswer>();
  if (answer == nullptr || s.client_is == nullptr || s.client_was == nullptr) return std::nullopt;
  std::optional<ReceivedResponse> out;
  difference(s.client_was->watches(), s.client_is->watches(),
             [&](std::uint64_t /*number*/, const Watch* was, const Watch* is) {
               if (out || was == nullptr || is == nullptr) return;
               out = ReceivedResponse{.response = &answer->response,
                                      .unread = is->unread.size() + is->buffered.size() >
                                                was->unread.size() + was->buffered.size(),
                                      .resumed = was->state == Watch::State::Resuming,
                                      .watch = is};
             });
  if (!out && !s.after.external_responses().empty())
    out = ReceivedResponse{.response = &answer->response};
  return out;
}

bool hears_events(const StepScene& s, SentenceValues& v) {
  const auto what = received_watch_response(s);
  if (!what || what->unread || what->response->events.empty()) return false;
  v.set("what", describe_events(what->response->events));
  return true;
}

// Overlapping watches deliver the same event, which without their names would look like a duplicate.
bool one_of_several_hears(const StepScene& s, SentenceValues& v) {
  const auto what = received_watch_response(s);
  if (!what || what->watch == nullptr || s.client_is->watches().size() < 2) return false;
  const std::string& name = watch_name(*s.client_is, *what->watch);
  v.set("w", name);
  return !name.empty() && hears_events(s, v);
}

bool reads_nothing(const StepScene& s, SentenceValues& v) {
  const auto what = received_watch_response(s);
  if (!what || !what->unread || what->response->events.empty()) return false;
  v.set("rev", what->response->events.back().kv.mod_revision);
  return true;
}

bool watch_lost_past(const StepScene& s, SentenceValues& v) {
  const auto what = received_watch_response(s);
  if (!what || what->unread || what->response->compact_revision <= 0) return false;
  v.set("rev", what->response->compact_revision);
  return true;
}

bool watch_refused(const StepScene& s, SentenceValues& v) {
  const auto what = received_watch_response(s);
  if (!what || !what->response->canceled || what->response->cancel_reason.empty()) return false;
  v.set("reason", describe_error({Errc::Canceled, what->response->cancel_reason}));
  return true;
}

bool watch_over(const StepScene& s, SentenceValues& /*v*/) {
  const auto what = received_watch_response(s);
  return what && what->response->canceled;
}

bool watch_begun(const StepScene& s, SentenceValues& /*v*/) {
  const auto what = received_watch_response(s);
  return what && what->response->created;
}

bool watch_goes_on(const StepScene& s, SentenceValues& v) {
  return watch_begun(s, v) && received_watch_response(s)->resumed &&
         comes<server::WatchAnswer>(s, v);
}

bool hears_progress(const StepScene& s, SentenceValues& v) {
  const auto what = received_watch_response(s);
  if (!what) return false;
  v.set("rev", what->response->header.revision);
  return true;
}

bool old_watch_event(const StepScene& s, SentenceValues& v) {
  const auto* answer = s.arrived<v2watch::V2WatchResponse>();
  if (answer == nullptr || !answer->event) return false;
  const v2watch::OldEvent& event = *answer->event;
  v.set("what", event.deleted ? shown_key(event.key) + " is deleted"
                              : text("{} = {}", shown_key(event.key), shown(event.value)));
  v.set("rev", event.index);
  return true;
}

bool old_watch_missed(const StepScene& s, SentenceValues& v) {
  const auto* answer = s.arrived<v2watch::V2WatchResponse>();
  if (answer == nullptr || !answer->cleared) return false;
  v.set("rev", answer->cleared->start);
  return true;
}

bool old_watch_all(const StepScene& s, SentenceValues& v) {
  const auto* answer = s.arrived<v2watch::V2WatchResponse>();
  if (answer == nullptr) return false;
  v.set("count", count_text(answer->nodes.size(), "key"));
  return true;
}

}  // namespace

constexpr auto kClientOutcomeRows = std::to_array<SentenceTemplate>({
    {"hears-ok", kMark, kSafe, hears_ok, "{c} receives OK: {what}.",
     "{c}'s request is committed, and the member that responded has applied it.",
     "A write is acknowledged only after it is committed and applied.", "{c} gets OK"},
    otherwise({"hears-value", kStory, kNeutral, hears_value, "{c} receives the response: {what}.",
               "{c} sent the request, and a member has served it."}),
    otherwise({"hears-no-leader", kMark, kLost, finds_no_leader,
               "{c} finds no leader among its endpoints.",
               "Only the leader can transfer leadership, and no endpoint reported that it leads.",
               "", "{c}: no leader"}),
    otherwise(
        {"hears-doubt", kMark, kLost, hears_doubt, "{c} receives an error: {reason}.",
         "The member timed out while it waited for the result. The request may still be committed.",
         "The outcome is unknown: the write may still take effect.", "{c}: error"}),
    otherwise({"hears-error", kMark, kLost, hears_error, "{c}'s request is rejected: {reason}.",
               "The member checked the request and could not execute it.", "", "{c}: rejected"}),
    {"loses-call", kMark, kLost, loses_call,
     "{c} loses its connection to {m}: the outcome of its write is unknown.",
     "The connection to {m} broke before the response arrived.",
     "An error does not mean that the write failed. It may still take effect.", "{c}: unknown"},
    {"gives-up-write", kMark, kLost, gives_up_write,
     "{c} times out. It cannot tell whether its write takes effect.",
     "No response arrived before {c}'s deadline.",
     "A timeout does not mean that the write failed: the outcome is unknown.", "{c} times out"},
    otherwise({"gives-up", kMark, kLost, gives_up, "{c} times out.",
               "No response arrived before {c}'s deadline.", "", "{c} times out"}),
    otherwise({"gives-up-endpoint", kMark, kLost, gives_up_endpoint,
               "{c} times out at {m}, and goes on to its next endpoint.",
               "No response arrived from {m} in time. Each endpoint has a deadline of its own.", "",
               "{c} times out"}),
    {"hears-events", kMark, kNeutral, one_of_several_hears, "{c}'s watch {w} delivers: {what}.",
     "{c} watches these keys, and they have changed.",
     "Each watch that covers a key delivers its event once, in revision order.", "{c} gets event"},
    otherwise({"hears-events", kMark, kNeutral, hears_events, "{c}'s watch delivers: {what}.",
               "{c} watches these keys, and they have changed.",
               "A watch delivers every event exactly once, in revision order.", "{c} gets event"}),
    otherwise({"reads-nothing", kStory, kNeutral, reads_nothing,
               "{c}'s watch is paused, so the event of revision {rev} stays unread.",
               "{c} has stopped reading, so events accumulate in its buffer."}),
    otherwise(
        {"watch-lost-past", kMark, kLost, watch_lost_past,
         "{c}'s watch is canceled: revisions before {rev} have been compacted.",
         "{c}'s watch still needed revisions before {rev}, and compaction has discarded them.",
         "The client must read the current state and start a new watch from there.",
         "{c}: ErrCompacted"}),
    otherwise({"watch-refused", kStory, kLost, watch_refused, "{c}'s watch is rejected: {reason}.",
               "The member checked the watch request and could not accept it."}),
    {"old-watch-missed", kMark, kLost, old_watch_missed,
     "{c}'s v2 watch fails: events before index {rev} have been cleared.",
     "An etcd v2 member keeps the last 1,000 events since its start, and {c} asked for older ones.",
     "etcd v2 keeps only the last 1,000 events, in a ring buffer.", "{c} missed events"},
    {"old-watch-event", kMark, kNeutral, old_watch_event,
     "{c}'s v2 watch delivers the event at index {rev}: {what}.",
     "{c}'s long poll was waiting for the next change of this key.", "", "{c} gets event"},
});
constexpr RowTable kClientOutcomes = kClientOutcomeRows;

constexpr auto kClientArrivalRows = std::to_array<SentenceTemplate>({
    {"watch-over", kStory, kNeutral, watch_over, "{c}'s watch is canceled.",
     "{c} canceled the watch, or the member could not continue it."},
    {"watch-goes-on", kStory, kSafe, watch_goes_on, "{c}'s watch resumes at {m}.",
     "{c} had lost its connection. The watch continues after the last revision that {c} received."},
    {"watch-begun", kStory, kNeutral, watch_begun, "{c}'s watch is established.",
     "The member has created a watcher for {c}'s request."},
    {"hears-progress", kStory, kNeutral, hears_progress,
     "{c} receives a progress notification for revision {rev}.",
     "{c} requested the progress of its watch, or asked for periodic notifications.",
     "A progress notification says that all events up to this revision were delivered."},
    {"old-watch-all", kStory, kNeutral, old_watch_all,
     "{c} reads the current state again and gets {count}.",
     "The v2 event history no longer has the events that {c} missed, so {c} must read the keys "
     "again."},
    {"answer-for-nobody", kDetail, kNeutral, answer_for_nobody,
     "{c} discards a late response from {m}.", "{c} is no longer waiting for that request."},
    {"asks-on", kStory, kNeutral, comes_to_client<server::CallAnswer>,
     "{c} receives {m}'s response, but its operation needs another request.",
     "This response completes only one part of {c}'s operation."},
    {"watch-answer-for-nobody", kDetail, kNeutral, comes_to_client<server::WatchAnswer>,
     "{c} discards a late watch response from {m}.",
     "{c} canceled the watch while the response was in flight."},
    {"loses-connection", kStory, kLost, comes_to_client<server::ConnectionReset>,
     "{c} loses its connection to {m}.", "{m}'s process stopped, or the connection was reset."},
    {"gets-part", kDetail, kNeutral, gets_part, "{c} receives part of a response.",
     "The response is too large to send in one piece."},
});
constexpr RowTable kClientArrivals = kClientArrivalRows;

}  // namespace orrery::narration
