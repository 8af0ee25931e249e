// Clients: what they hear, and what they never hear. Callers from outside the world are clients as well.
#include <utility>

#include "story/finders.h"
#include "story/words.h"

namespace orrery::story {
namespace {

using client::Call;
using client::Watch;

// A call that this step has ended.
struct Ended {
  std::uint64_t number = 0;
  rpc::Request request;
  std::optional<Error> error;
  rpc::Response response;
};

Ended ended_by(std::uint64_t number, const rpc::Request& request,
               const server::CallAnswer& answer) {
  return {.number = number, .request = request, .error = answer.error, .response = answer.response};
}

// Of a caller from outside.
std::optional<Ended> ended_guest(const StepScene& s) {
  for (const client::GuestNews& told : s.after.told()) {
    const auto* call = s.client_was->guests().calls().find(told.ticket);
    if (call == nullptr || !told.is_last) continue;
    Ended out{.number = told.ticket, .request = call->request, .error = told.error, .response = {}};
    if (const auto* response = get_if<rpc::Response>(&told.what)) out.response = *response;
    return out;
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
                 out = ended_by(number, call->request, *call->answer);
             });
  return out ? out : ended_guest(s);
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

void tell_sender(const StepScene& s, Values& v) {
  v.set("m", server::to_text(s.message->from));
  if (s.message->from.kind == server::Address::Kind::Member) {
    v.about().members.push_back(s.message->from.no);
  }
}

}  // namespace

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

bool hears_doubt(const StepScene& s, Values& v) {
  const auto call = answered(s);
  if (!call || !call->error || !is_write(call->request) || !is_uncertain(*call->error))
    return false;
  v.set("reason", error_words(*call->error));
  return true;
}

bool hears_error(const StepScene& s, Values& v) {
  const auto call = answered(s);
  if (!call || !call->error) return false;
  v.set("reason", error_words(*call->error));
  return true;
}

bool loses_call(const StepScene& s, Values& v) {
  const auto call = s.arrived<server::ConnectionReset>() == nullptr ? std::nullopt : ended_call(s);
  if (!call || !is_write(call->request)) return false;
  tell_sender(s, v);
  return true;
}

bool gives_up_write(const StepScene& s, Values& /*v*/) {
  const bool late = holds_alternative<sim::ClientTimeout>(s.action);
  const auto call = late ? ended_call(s) : std::nullopt;
  return call && is_write(call->request);
}

bool gives_up(const StepScene& s, Values& /*v*/) {
  return holds_alternative<sim::ClientTimeout>(s.action) && ended_call(s).has_value();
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

// -- arrivals without an outcome

bool watch_over(const StepScene& s, Values& /*v*/) {
  const auto what = heard(s);
  return what && what->response->canceled;
}

bool watch_goes_on(const StepScene& s, Values& v) {
  const auto what = heard(s);
  if (!what || !what->response->created || !what->resumed) return false;
  tell_sender(s, v);
  return true;
}

bool watch_begun(const StepScene& s, Values& /*v*/) {
  const auto what = heard(s);
  return what && what->response->created;
}

bool hears_progress(const StepScene& s, Values& v) {
  const auto what = heard(s);
  if (!what) return false;
  v.set("rev", what->response->header.revision);
  return true;
}

bool answer_for_nobody(const StepScene& s, Values& v) {
  const auto* answer = s.arrived<server::CallAnswer>();
  const bool gone = s.client != 0 && s.client_was != nullptr && answer != nullptr &&
                    !s.client_was->open_calls().contains(answer->call);
  if (!gone) return false;
  tell_sender(s, v);
  return true;
}

bool asks_on(const StepScene& s, Values& v) {
  if (s.client == 0 || s.arrived<server::CallAnswer>() == nullptr) return false;
  tell_sender(s, v);
  return true;
}

bool watch_answer_for_nobody(const StepScene& s, Values& v) {
  if (s.client == 0 || s.arrived<server::WatchAnswer>() == nullptr) return false;
  tell_sender(s, v);
  return true;
}

bool loses_connection(const StepScene& s, Values& v) {
  if (s.client == 0 || s.arrived<server::ConnectionReset>() == nullptr) return false;
  tell_sender(s, v);
  return true;
}

bool gets_part(const StepScene& s, Values& /*v*/) {
  return s.client != 0 && (s.arrived<server::DataFrame>() != nullptr ||
                           s.arrived<server::SnapshotChunk>() != nullptr);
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

}  // namespace orrery::story
