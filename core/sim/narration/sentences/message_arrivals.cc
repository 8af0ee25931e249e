// A message arrives at a member, and nothing became true by it that is worth more words.
#include "sim/narration/finders.h"
#include "sim/narration/naming.h"

namespace orrery::narration {
namespace {

using raftpb::MessageType;

// A message of Raft's has come from {m}.
template <MessageType kType>
bool has_come(const StepScene& s, Values& v) {
  return s.arrived(kType) != nullptr && comes<raftpb::Message>(s, v);
}

bool nobody_there(const StepScene& s, Values& v) {
  v.set_party("m", s.message->from);
  return s.member != 0 && s.was == nullptr;
}

bool gets_request(const StepScene& s, Values& v) {
  return comes<server::CallRequest>(s, v) && s.message->from.kind == server::Address::Kind::Client;
}

bool gets_peer_request(const StepScene& s, Values& v) {
  if (!comes<server::CallRequest>(s, v)) return false;
  v.set("what", request_words(s.arrived<server::CallRequest>()->request));
  return true;
}

bool hears_peer(const StepScene& s, Values& v) {
  return s.member != 0 && comes<server::CallAnswer>(s, v);
}

// Of a member in another process.
bool hears_loss(const StepScene& s, Values& v) {
  if (s.member == 0 || s.arrived<server::ConnectionReset>() == nullptr) return false;
  v.set_member("m", s.message->from.no);
  return true;
}

bool passes_on(const StepScene& s, Values& v) {
  if (!has_come<MessageType::Prop>(s, v)) return false;
  v.set("leader", s.name(s.is->raft.leader()));
  return s.is->raft.state().messages.size() > s.was->raft.state().messages.size();
}

bool hears_heartbeat(const StepScene& s, Values& v) {
  return has_come<MessageType::Heartbeat>(s, v) && s.is->raft.leader() == s.raft_message->from;
}

bool hears_heartbeat_answer(const StepScene& s, Values& v) {
  return has_come<MessageType::HeartbeatResp>(s, v) || comes<server::ConnectionMade>(s, v);
}

bool hears_read_index(const StepScene& s, Values& v) {
  if (!has_come<MessageType::ReadIndexResp>(s, v)) return false;
  v.set("last", s.raft_message->index);
  return true;
}

bool gets_store(const StepScene& s, Values& v) {
  using Post = Shared<server::SnapshotPost>;
  if (!comes<Post>(s, v)) return false;
  v.set("last", (*s.arrived<Post>())->message.snapshot.index);
  return true;
}

bool store_arrived(const StepScene& s, Values& v) {
  return comes<server::SnapshotReply>(s, v) && s.arrived<server::SnapshotReply>()->ok;
}

template <class Request>
bool comes_on_stream(const StepScene& s, Values& v) {
  return s.member != 0 && comes<server::WatchCall>(s, v) &&
         holds_alternative<Request>(s.arrived<server::WatchCall>()->request);
}

bool asked_for_watch(const StepScene& s, Values& v) {
  if (!comes_on_stream<rpc::WatchCreateRequest>(s, v)) return false;
  const auto& request = get<rpc::WatchCreateRequest>(s.arrived<server::WatchCall>()->request);
  v.set("keys", range_words(request.key, request.range_end));
  return true;
}

bool asked_old_way(const StepScene& s, Values& v) {
  if (!comes<legacy::OldRequest>(s, v)) return false;
  v.set("key", shown(s.arrived<legacy::OldRequest>()->key));
  return true;
}

bool hears_end(const StepScene& s, Values& v) {
  return comes<server::CallReset>(s, v) ||
         (asked_old_way(s, v) && s.arrived<legacy::OldRequest>()->verb == legacy::OldVerb::Close);
}

}  // namespace

constexpr auto kMemberArrivalRows = std::to_array<Row>({
    {"nobody-there", kStory, kLost, nobody_there, "{n} is down: what {m} sent is lost.",
     "{n}'s process doesn't run, and who sends can't know that."},
    {"gets-request", kStory, kNeutral, gets_request, "{n} gets {m}'s request.",
     "{m} asked {n}, and the message has arrived."},
    {"gets-peer-request", kDetail, kNeutral, gets_peer_request, "{n} is asked by {m}: {what}.",
     "{m} needs something that {n} knows."},
    {"hears-peer", kDetail, kNeutral, hears_peer, "{n} hears {m}'s answer.", "{n} had asked it."},
    {"hears-loss", kDetail, kLost, hears_loss, "{n} hears that something to {m} is lost.",
     "Its connection to {m} broke while something was on its way."},
    // Raft's messages
    {"passes-on", kStory, kNeutral, passes_on, "{n} passes a request of {m}'s on to {leader}.",
     "Only the leader puts entries into the log, and {n} doesn't lead."},
    {"cannot-take", kStory, kLost, has_come<MessageType::Prop>,
     "{n} can't take what {m} passed on.",
     "Only the leader puts entries into the log, and {n} knows of none.", "Only a leader can."},
    {"heartbeat", kQuiet, kNeutral, hears_heartbeat, "{n} hears that {m} still leads.",
     "A leader says so again and again. Otherwise somebody would ask for votes."},
    {"old-heartbeat", kQuiet, kNeutral, has_come<MessageType::Heartbeat>,
     "{n} doesn't follow {m} any more.", "{m} leads an older term than the one that {n} knows."},
    {"heartbeat-answer", kQuiet, kNeutral, hears_heartbeat_answer, "{n} hears that {m} is there.",
     "{m} answers the heartbeats that {n} sends."},
    {"asked-for-read", kStory, kNeutral, has_come<MessageType::ReadIndex>,
     "{n} is asked how far a read must see.",
     "Somebody wants to read at another member, which may be behind."},
    {"hears-read-index", kStory, kNeutral, hears_read_index,
     "{n} hears that a read must see entry {last}.",
     "The leader made sure that it still leads. What it has committed so far a read must see."},
    {"told-to-take-over", kStory, kNeutral, has_come<MessageType::TimeoutNow>,
     "{n} is told to take over.", "The leader hands over, and {n} has all that it has."},
    {"gets-store", kStory, kNeutral, gets_store, "{n} gets {m}'s whole store, up to entry {last}.",
     "{n} lacks entries that {m}'s log has no more."},
    {"store-arrived", kStory, kSafe, store_arrived, "{n} hears that {m} has the store.",
     "{m} has written the store that {n} sent to its disk."},
    {"store-refused", kStory, kLost, comes<server::SnapshotReply>,
     "{n} hears that {m} couldn't keep the store.",
     "{m} couldn't write the store that {n} sent, or needed it no more."},
    // about watches
    {"asked-for-watch", kStory, kNeutral, asked_for_watch, "{n} is asked to watch {keys}.",
     "{m} sent its wish, and the message has arrived."},
    {"asked-to-end-watch", kDetail, kNeutral, comes_on_stream<rpc::WatchCancelRequest>,
     "{n} is asked to end a watcher of {m}'s.", "{m} doesn't need it any more."},
    {"asked-for-progress", kDetail, kNeutral, comes_on_stream<rpc::WatchProgressRequest>,
     "{n} is asked how far {m}'s watch has come.",
     "{m} has heard nothing for a while, and wants to know up to where that counts."},
    {"hears-end", kDetail, kNeutral, hears_end, "{n} hears that {m} waits no longer.",
     "{m} has its answer from elsewhere, or has given up."},
    {"asked-old-way", kStory, kNeutral, asked_old_way, "{m} asks {n} the old way for {key}.",
     "{m} speaks as clients did before there were watches."},
    {"hears-credit", kDetail, kNeutral, comes<server::WindowUpdate>,
     "{n} hears that {m} can take more.", "{m} has read what came, so there is room for more."},
    {"hears-of-removal", kStory, kLost, comes<server::RemovedNotice>,
     "{n} hears that it was removed.",
     "The others have counted it out, and tell it when it calls."},
});
constexpr RowTable kMemberArrivals = kMemberArrivalRows;

}  // namespace orrery::narration
