// Clients: what they hear, and what they never hear. Callers from outside the world are clients as well.
#include "sim/narration/finders.h"
#include "sim/narration/naming.h"

namespace orrery::narration {
namespace {

using client::Call;
using client::Watch;

// A call that this step has ended.
struct Ended {
  rpc::Request request;
  std::optional<Error> error;
  rpc::Response response;
};

// Of a caller from outside.
std::optional<Ended> ended_external_client(const StepScene& s) {
  for (const client::ExternalClientNews& told : s.after.told()) {
    const auto* call = s.client_was->external_clients().calls().find(told.ticket);
    if (call == nullptr || !told.is_last) continue;
    const auto* response = get_if<rpc::Response>(&told.what);
    return Ended{call->request, told.error, response == nullptr ? rpc::Response() : *response};
  }
  return std::nullopt;
}

// The first that the step has ended.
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

// It was told, not left alone.
std::optional<Ended> answered(const StepScene& s) {
  return s.arrived<server::CallAnswer>() == nullptr ? std::nullopt : ended_call(s);
}

// Who says so may not know whether it was done all the same. Some say before anything is proposed that it can't be.
bool is_uncertain(const Error& error) {
  const bool is_first = error.code == Errc::UnhealthyCluster || error.code == Errc::NoLeader ||
                        error.code == Errc::LeaderChanged;
  if (is_first) return false;
  constexpr int kUnavailable = 14;
  constexpr int kDeadlineExceeded = 4;
  const int code = grpc_code(error.code);
  return code == kUnavailable || code == kDeadlineExceeded;
}

bool hears_ok(const StepScene& s, Values& v) {
  const auto call = answered(s);
  if (!call || call->error || !is_write(call->request)) return false;
  v.set("what", written_words(call->request, call->response));
  return true;
}

// A login that the cluster refuses because it knows no users has done its work all the same.
bool hears_value(const StepScene& s, Values& v) {
  const auto call = answered(s);
  if (!call || call->error || s.arrived<server::CallAnswer>()->error) return false;
  v.set("what", read_words(call->request, call->response));
  return true;
}

bool hears_error(const StepScene& s, Values& v) {
  const auto call = answered(s);
  if (!call || !call->error) return false;
  v.set("reason", error_words(*call->error));
  return true;
}

bool hears_doubt(const StepScene& s, Values& v) {
  return hears_error(s, v) && ends_write(s) && is_uncertain(*answered(s)->error);
}

template <class Message>
bool comes_to_client(const StepScene& s, Values& v) {
  return s.client != 0 && comes<Message>(s, v);
}

bool loses_call(const StepScene& s, Values& v) {
  return comes_to_client<server::ConnectionReset>(s, v) && ends_write(s);
}

bool gives_up(const StepScene& s, Values& /*v*/) {
  return s.act<sim::ClientTimeout>() != nullptr && ended_call(s).has_value();
}

bool gives_up_write(const StepScene& s, Values& v) {
  return gives_up(s, v) && ends_write(s);
}

bool answer_for_nobody(const StepScene& s, Values& v) {
  return comes_to_client<server::CallAnswer>(s, v) && s.client_was != nullptr &&
         !s.client_was->open_calls().contains(s.arrived<server::CallAnswer>()->call);
}

bool gets_part(const StepScene& s, Values& /*v*/) {
  return s.client != 0 && (s.arrived<server::DataFrame>() != nullptr ||
                           s.arrived<server::SnapshotChunk>() != nullptr);
}

// -- watches

// What a response of a watch has done to a client.
struct Heard {
  const rpc::WatchResponse* response = nullptr;
  bool unread = false;   // its program reads nothing now
  bool resumed = false;  // it had begun before
};

std::optional<Heard> heard(const StepScene& s) {
  const auto* answer = s.arrived<server::WatchAnswer>();
  if (answer == nullptr || s.client_is == nullptr || s.client_was == nullptr) return std::nullopt;
  std::optional<Heard> out;
  difference(s.client_was->watches(), s.client_is->watches(),
             [&](std::uint64_t /*number*/, const Watch* was, const Watch* is) {
               if (out || was == nullptr || is == nullptr) return;
               out = Heard{.response = &answer->response,
                           .unread = is->unread.size() > was->unread.size(),
                           .resumed = was->state == Watch::State::Resuming};
             });
  if (!out && !s.after.told().empty()) out = Heard{.response = &answer->response};
  return out;
}

bool hears_events(const StepScene& s, Values& v) {
  const auto what = heard(s);
  if (!what || what->unread || what->response->events.empty()) return false;
  v.set("what", events_words(what->response->events));
  return true;
}

bool reads_nothing(const StepScene& s, Values& v) {
  const auto what = heard(s);
  if (!what || !what->unread || what->response->events.empty()) return false;
  v.set("rev", what->response->events.back().kv.mod_revision);
  return true;
}

bool watch_lost_past(const StepScene& s, Values& v) {
  const auto what = heard(s);
  if (!what || what->unread || what->response->compact_revision <= 0) return false;
  v.set("rev", what->response->compact_revision);
  return true;
}

bool watch_refused(const StepScene& s, Values& v) {
  const auto what = heard(s);
  if (!what || !what->response->canceled || what->response->cancel_reason.empty()) return false;
  v.set("reason", error_words({Errc::Canceled, what->response->cancel_reason}));
  return true;
}

bool watch_over(const StepScene& s, Values& /*v*/) {
  const auto what = heard(s);
  return what && what->response->canceled;
}

bool watch_begun(const StepScene& s, Values& /*v*/) {
  const auto what = heard(s);
  return what && what->response->created;
}

bool watch_goes_on(const StepScene& s, Values& v) {
  return watch_begun(s, v) && heard(s)->resumed && comes<server::WatchAnswer>(s, v);
}

bool hears_progress(const StepScene& s, Values& v) {
  const auto what = heard(s);
  if (!what) return false;
  v.set("rev", what->response->header.revision);
  return true;
}

bool old_watch_event(const StepScene& s, Values& v) {
  const auto* answer = s.arrived<legacy::OldAnswer>();
  if (answer == nullptr || !answer->event) return false;
  const legacy::OldEvent& event = *answer->event;
  v.set("what", event.deleted ? shown(event.key) + " is deleted"
                              : text("{} = {}", shown(event.key), shown(event.value)));
  v.set("rev", event.index);
  return true;
}

bool old_watch_missed(const StepScene& s, Values& v) {
  const auto* answer = s.arrived<legacy::OldAnswer>();
  if (answer == nullptr || !answer->cleared) return false;
  v.set("rev", answer->cleared->start);
  return true;
}

bool old_watch_all(const StepScene& s, Values& v) {
  const auto* answer = s.arrived<legacy::OldAnswer>();
  if (answer == nullptr) return false;
  v.set("count", count_words(answer->nodes.size(), "key"));
  return true;
}

}  // namespace

constexpr auto kClientOutcomeRows = std::to_array<Row>({
    {"hears-ok", kMark, kSafe, hears_ok, "{c} hears OK: {what}.",
     "What {c} asked for is committed, and the member that answers has carried it out.", "",
     "{c} hears OK"},
    otherwise({"hears-value", kStory, kNeutral, hears_value, "{c} hears: {what}.",
               "{c} asked for it, and a member has looked it up."}),
    otherwise({"hears-doubt", kMark, kLost, hears_doubt, "{c} hears an error: {reason}.",
               "The member that {c} asked got no result in time. What it proposed may still be "
               "carried out.",
               "An error doesn't mean that nothing was written.", "{c}: error"}),
    otherwise({"hears-error", kMark, kLost, hears_error, "{c} is refused: {reason}.",
               "A member looked at the request, and it can't be done like this.", "",
               "{c} is refused"}),
    {"loses-call", kMark, kLost, loses_call,
     "{c} loses its connection to {m}, and can't know whether its write was done.",
     "The connection to {m} broke before the answer had come.",
     "An error doesn't mean that nothing was written.", "{c}: in doubt"},
    {"gives-up-write", kMark, kLost, gives_up_write,
     "{c} gives up waiting. Its write may happen all the same.",
     "No answer came in the time that {c} was ready to wait.",
     "An error doesn't mean that nothing was written.", "{c} gives up"},
    otherwise({"gives-up", kMark, kLost, gives_up, "{c} gives up waiting.",
               "No answer came in the time that {c} was ready to wait.", "", "{c} gives up"}),
    {"hears-events", kMark, kNeutral, hears_events, "{c} hears: {what}.",
     "{c} watches these keys, and they have changed.",
     "A watch promises every event, in order, once.", "{c} hears"},
    otherwise({"reads-nothing", kStory, kNeutral, reads_nothing,
               "{c} has revision {rev} waiting, and doesn't read it.",
               "{c} was told to stop reading, so what comes stays in its queue."}),
    otherwise(
        {"watch-lost-past", kMark, kLost, watch_lost_past,
         "{c}'s watch ends: what was before revision {rev} is compacted away.",
         "{c}'s watch had yet to read revisions before {rev}, and their history was thrown away.",
         "It must read everything anew.", "{c}'s watch ends"}),
    otherwise({"watch-refused", kStory, kLost, watch_refused, "{c}'s watch is refused: {reason}.",
               "The member looked at the watch, and can't keep it like this."}),
    {"old-watch-missed", kMark, kLost, old_watch_missed,
     "{c} can't hear any more what was before event {rev}.",
     "Members keep only the last thousand events for who asks the old way, and more have come.",
     "The old way remembers the last thousand events only.", "{c} has missed"},
    {"old-watch-event", kMark, kNeutral, old_watch_event,
     "{c} hears the old way: {what}, event {rev}.",
     "{c} had asked for the next change of this key, and here it is.", "", "{c} hears"},
});
constexpr RowTable kClientOutcomes = kClientOutcomeRows;

constexpr auto kClientArrivalRows = std::to_array<Row>({
    {"watch-over", kStory, kNeutral, watch_over, "{c}'s watch is over.",
     "The member has ended it: it couldn't go on."},
    {"watch-goes-on", kStory, kSafe, watch_goes_on, "{c}'s watch goes on at {m}.",
     "{c} had lost its connection, and {m} takes over from where it was."},
    {"watch-begun", kStory, kNeutral, watch_begun, "{c}'s watch has begun.",
     "{c} asked for it, and the member has a watcher for it now."},
    {"hears-progress", kStory, kNeutral, hears_progress,
     "{c} hears: nothing new up to revision {rev}.", "{c} has asked how far its watch is."},
    {"old-watch-all", kStory, kNeutral, old_watch_all, "{c} reads everything anew: {count}.",
     "It had missed events that nobody remembers, so only the keys themselves help."},
    {"answer-for-nobody", kDetail, kNeutral, answer_for_nobody,
     "{c} waits for {m}'s answer no longer.", "{c} has its answer from elsewhere."},
    {"asks-on", kStory, kNeutral, comes_to_client<server::CallAnswer>,
     "{c} hears from {m}, and asks on.", "What {m} said is only a part of what {c} needs."},
    {"watch-answer-for-nobody", kDetail, kNeutral, comes_to_client<server::WatchAnswer>,
     "{c} wants {m}'s news no longer.",
     "{c} had ended this watch while the news were on their way."},
    {"loses-connection", kStory, kLost, comes_to_client<server::ConnectionReset>,
     "{c} loses its connection to {m}.", "{m}'s process ended, or the connection was broken off."},
    {"gets-part", kDetail, kNeutral, gets_part, "{c} gets a part of an answer.",
     "The answer is too long for one message."},
});
constexpr RowTable kClientArrivals = kClientArrivalRows;

}  // namespace orrery::narration
