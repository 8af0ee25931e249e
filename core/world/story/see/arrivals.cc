// A message arrives, and nothing became true by it that is worth more words.
#include "story/finders.h"
#include "story/words.h"

namespace orrery::story {
namespace {

using raftpb::MessageType;
using server::Address;

void tell_from(const StepScene& s, Values& v) {
  const Address& from = s.message->from;
  v.set("m", server::to_text(from));
  if (from.kind == Address::Kind::Member) v.about().members.push_back(from.no);
  if (from.kind == Address::Kind::Client) v.about().client = from.no;
}

bool has_come(const StepScene& s, MessageType type, Values& v) {
  if (s.arrived(type) == nullptr) return false;
  tell_from(s, v);
  return true;
}

template <class T>
const T* asked_to_watch(const StepScene& s) {
  const auto* call = s.arrived<server::WatchCall>();
  return call == nullptr || s.member == 0 ? nullptr : get_if<T>(&call->request);
}

}  // namespace

bool nobody_there(const StepScene& s, Values& v) {
  if (!s.is_arrival() || s.member == 0 || s.was != nullptr) return false;
  tell_from(s, v);
  return true;
}

bool passes_on(const StepScene& s, Values& v) {
  if (s.arrived(MessageType::Prop) == nullptr) return false;
  if (s.is->raft.state().messages.size() <= s.was->raft.state().messages.size()) return false;
  tell_from(s, v);
  v.set("leader", s.name(s.is->raft.leader()));
  return true;
}

bool cannot_take_proposal(const StepScene& s, Values& v) {
  return has_come(s, MessageType::Prop, v);
}

bool hears_heartbeat(const StepScene& s, Values& v) {
  const raftpb::Message* message = s.arrived(MessageType::Heartbeat);
  return message != nullptr && s.is->raft.leader() == message->from &&
         has_come(s, MessageType::Heartbeat, v);
}

bool hears_old_heartbeat(const StepScene& s, Values& v) {
  return has_come(s, MessageType::Heartbeat, v);
}

bool hears_heartbeat_answer(const StepScene& s, Values& v) {
  if (has_come(s, MessageType::HeartbeatResp, v)) return true;
  if (s.arrived<server::ConnectionMade>() == nullptr) return false;
  tell_from(s, v);
  return true;
}

bool asked_for_read(const StepScene& s, Values& v) {
  return has_come(s, MessageType::ReadIndex, v);
}

bool hears_read_index(const StepScene& s, Values& v) {
  const raftpb::Message* answer = s.arrived(MessageType::ReadIndexResp);
  if (answer == nullptr) return false;
  tell_from(s, v);
  v.set("last", answer->index);
  return true;
}

bool told_to_take_over(const StepScene& s, Values& v) {
  return has_come(s, MessageType::TimeoutNow, v);
}

bool gets_store(const StepScene& s, Values& v) {
  const auto* post = s.arrived<Shared<server::SnapshotPost>>();
  if (post == nullptr) return false;
  tell_from(s, v);
  v.set("last", (*post)->message.snapshot.index);
  return true;
}

bool store_arrived(const StepScene& s, Values& v) {
  const auto* reply = s.arrived<server::SnapshotReply>();
  if (reply == nullptr || !reply->ok) return false;
  tell_from(s, v);
  return true;
}

bool store_refused(const StepScene& s, Values& v) {
  if (s.arrived<server::SnapshotReply>() == nullptr) return false;
  tell_from(s, v);
  return true;
}

bool gets_request(const StepScene& s, Values& v) {
  const auto* request = s.arrived<server::CallRequest>();
  if (request == nullptr || s.message->from.kind != Address::Kind::Client) return false;
  tell_from(s, v);
  return true;
}

bool gets_peer_request(const StepScene& s, Values& v) {
  const auto* request = s.arrived<server::CallRequest>();
  if (request == nullptr) return false;
  tell_from(s, v);
  v.set("what", request_words(request->request));
  return true;
}

bool hears_peer(const StepScene& s, Values& v) {
  if (s.member == 0 || s.arrived<server::CallAnswer>() == nullptr) return false;
  tell_from(s, v);
  return true;
}

bool asked_for_watch(const StepScene& s, Values& v) {
  const auto* request = asked_to_watch<rpc::WatchCreateRequest>(s);
  if (request == nullptr) return false;
  tell_from(s, v);
  v.set("keys", range_words(request->key, request->range_end));
  return true;
}

bool asked_to_end_watch(const StepScene& s, Values& v) {
  if (asked_to_watch<rpc::WatchCancelRequest>(s) == nullptr) return false;
  tell_from(s, v);
  return true;
}

bool asked_for_progress(const StepScene& s, Values& v) {
  if (asked_to_watch<rpc::WatchProgressRequest>(s) == nullptr) return false;
  tell_from(s, v);
  return true;
}

bool hears_credit(const StepScene& s, Values& v) {
  if (s.arrived<server::WindowUpdate>() == nullptr) return false;
  tell_from(s, v);
  return true;
}

bool hears_end(const StepScene& s, Values& v) {
  const auto* old = s.arrived<legacy::OldRequest>();
  const bool closes = old != nullptr && old->verb == legacy::OldVerb::Close;
  if (!closes && s.arrived<server::CallReset>() == nullptr) return false;
  tell_from(s, v);
  return true;
}

bool hears_of_removal(const StepScene& s, Values& v) {
  if (s.arrived<server::RemovedNotice>() == nullptr) return false;
  tell_from(s, v);
  return true;
}

bool asked_old_way(const StepScene& s, Values& v) {
  const auto* request = s.arrived<legacy::OldRequest>();
  if (request == nullptr) return false;
  tell_from(s, v);
  v.set("key", shown(request->key));
  return true;
}

}  // namespace orrery::story
