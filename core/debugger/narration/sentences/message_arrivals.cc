// Sentences for a message that reaches a member and causes no outcome with a sentence of its own.
#include "narration/key_and_entry_format.h"
#include "narration/sentence_conditions.h"

namespace orrery::narration {
namespace {

using raftpb::MessageType;

// Matches the arrival of a Raft message of this type, and sets {m} to its sender.
template <MessageType kType>
bool has_come(const StepScene& s, SentenceValues& v) {
  return s.arrived(kType) != nullptr && comes<raftpb::Message>(s, v);
}

bool nobody_there(const StepScene& s, SentenceValues& v) {
  v.set_party("m", s.message->from);
  return s.member != 0 && s.was == nullptr;
}

bool gets_request(const StepScene& s, SentenceValues& v) {
  return comes<server::CallRequest>(s, v) && s.message->from.kind == server::Address::Kind::Client;
}

bool gets_peer_request(const StepScene& s, SentenceValues& v) {
  if (!comes<server::CallRequest>(s, v)) return false;
  v.set("what", describe_request(s.arrived<server::CallRequest>()->request));
  return true;
}

bool hears_peer(const StepScene& s, SentenceValues& v) {
  return s.member != 0 && comes<server::CallAnswer>(s, v);
}

// A member receives a connection reset only for a peer in another process.
bool hears_loss(const StepScene& s, SentenceValues& v) {
  if (s.member == 0 || s.arrived<server::ConnectionReset>() == nullptr) return false;
  v.set_member("m", s.message->from.no);
  return true;
}

bool passes_on(const StepScene& s, SentenceValues& v) {
  if (!has_come<MessageType::Prop>(s, v)) return false;
  v.set("leader", s.name(s.is->raft.leader()));
  return s.is->raft.state().messages.size() > s.was->raft.state().messages.size();
}

bool keeps_proposal(const StepScene& s, SentenceValues& v) {
  return has_come<MessageType::Prop>(s, v) &&
         s.is->node.proposals.size() > s.was->node.proposals.size();
}

bool hears_heartbeat(const StepScene& s, SentenceValues& v) {
  return has_come<MessageType::Heartbeat>(s, v) && s.is->raft.leader() == s.raft_message->from;
}

bool hears_heartbeat_answer(const StepScene& s, SentenceValues& v) {
  return has_come<MessageType::HeartbeatResp>(s, v) || comes<server::ConnectionMade>(s, v);
}

bool hears_read_index(const StepScene& s, SentenceValues& v) {
  if (!has_come<MessageType::ReadIndexResp>(s, v)) return false;
  v.set("last", s.raft_message->index);
  return true;
}

bool gets_store(const StepScene& s, SentenceValues& v) {
  using Post = CopyOnWrite<server::SnapshotPost>;
  if (!comes<Post>(s, v)) return false;
  v.set("last", (*s.arrived<Post>())->message.snapshot.index);
  return true;
}

bool store_arrived(const StepScene& s, SentenceValues& v) {
  return comes<server::SnapshotReply>(s, v) && s.arrived<server::SnapshotReply>()->ok;
}

template <class Request>
bool comes_on_stream(const StepScene& s, SentenceValues& v) {
  return s.member != 0 && comes<server::WatchCall>(s, v) &&
         holds_alternative<Request>(s.arrived<server::WatchCall>()->request);
}

bool requested_watch(const StepScene& s, SentenceValues& v) {
  if (!comes_on_stream<rpc::WatchCreateRequest>(s, v)) return false;
  const auto& request = get<rpc::WatchCreateRequest>(s.arrived<server::WatchCall>()->request);
  v.set("keys", describe_range(request.key, request.range_end));
  return true;
}

bool requested_old_way(const StepScene& s, SentenceValues& v) {
  if (!comes<v2watch::V2WatchRequest>(s, v)) return false;
  v.set("key", shown_key(s.arrived<v2watch::V2WatchRequest>()->key));
  return true;
}

bool hears_end(const StepScene& s, SentenceValues& v) {
  return comes<server::CallReset>(s, v) ||
         (requested_old_way(s, v) &&
          s.arrived<v2watch::V2WatchRequest>()->verb == v2watch::V2Verb::Close);
}

}  // namespace

constexpr auto kMemberArrivalRows = std::to_array<SentenceTemplate>({
    {"nobody-there", kStory, kLost, nobody_there, "{n} is down, so {m}'s message is lost.",
     "{n}'s process is not running, and the sender cannot know that."},
    {"gets-request", kStory, kNeutral, gets_request, "{n} receives {m}'s request.",
     "{m} sent the request to {n}, and the network has delivered it."},
    {"gets-peer-request", kDetail, kNeutral, gets_peer_request,
     "{n} receives a peer request from {m}: {what}.",
     "Members ask each other for their etcd versions and the hashes of their stores. They also "
     "forward some requests to the leader."},
    {"hears-peer", kDetail, kNeutral, hears_peer, "{n} receives {m}'s response.",
     "{n} had sent {m} a member-to-member request outside Raft."},
    {"hears-loss", kDetail, kLost, hears_loss, "{n} learns that a message to {m} was lost.",
     "Its connection to {m} broke while the message was in flight."},
    // Raft messages
    {"passes-on", kStory, kNeutral, passes_on,
     "{n} forwards {m}'s proposal to the leader, {leader}.",
     "Only the leader appends new entries, and {n} is not the leader."},
    {"keeps-proposal", kStory, kNeutral, keeps_proposal,
     "{n} keeps the proposal that {m} forwarded until it has a leader.",
     "Only the leader appends new entries, and {n} knows of no leader.",
     "A proposal is a request to append an entry. Only a leader can accept it."},
    {"cannot-take", kStory, kLost, has_come<MessageType::Prop>,
     "{n} drops the proposal that {m} forwarded.",
     "Only the leader appends new entries, and {n} can neither append this one nor pass it on.",
     "A proposal is a request to append an entry. Only a leader can accept it."},
    {"heartbeat", kQuiet, kNeutral, hears_heartbeat,
     "{n} receives a heartbeat from {m} and resets its election timeout.",
     "A leader sends heartbeats so that no follower starts an election."},
    {"old-heartbeat", kQuiet, kNeutral, has_come<MessageType::Heartbeat>,
     "{n} ignores a heartbeat from the stale leader {m}.", "{m}'s term is lower than {n}'s."},
    {"heartbeat-answer", kQuiet, kNeutral, hears_heartbeat_answer,
     "{n} learns that {m} is reachable.",
     "{m} replied to a heartbeat, or the connection to it was established."},
    {"asked-for-read", kStory, kNeutral, has_come<MessageType::ReadIndex>,
     "{n} receives a ReadIndex request.",
     "A client wants a linearizable read at another member, whose store may be behind.",
     "ReadIndex asks the leader for its commitIndex, which a linearizable read must see."},
    {"hears-read-index", kStory, kNeutral, hears_read_index,
     "{n} receives the ReadIndex reply: it must apply entry {last} before serving the read.",
     "The leader confirmed its leadership with a quorum and returned its commitIndex.",
     "The read waits until the member has applied this entry."},
    {"told-to-take-over", kStory, kNeutral, has_come<MessageType::TimeoutNow>,
     "{n} receives TimeoutNow.",
     "The leader is transferring leadership, and {n}'s log is up to date."},
    {"gets-store", kStory, kNeutral, gets_store,
     "{n} receives InstallSnapshot from {m}, up to entry {last}.",
     "{n} needs entries that {m} has already compacted from its log.",
     "A snapshot is a copy of the whole store. It replaces the log entries that it covers."},
    {"store-arrived", kStory, kSafe, store_arrived,
     "{n} learns that {m} has received the snapshot.",
     "{m} has written the snapshot from {n} to its disk."},
    {"store-refused", kStory, kLost, comes<server::SnapshotReply>,
     "{n} learns that {m} did not accept the snapshot.",
     "{m} could not write the snapshot from {n}, or no longer needed it."},
    // watch streams
    {"asked-for-watch", kStory, kNeutral, requested_watch,
     "{n} receives a request to watch {keys}.",
     "{m} sent the request on its watch stream, and the network has delivered it."},
    {"asked-to-end-watch", kDetail, kNeutral, comes_on_stream<rpc::WatchCancelRequest>,
     "{n} receives {m}'s request to cancel a watch.", "{m} no longer needs the watch."},
    {"asked-for-progress", kDetail, kNeutral, comes_on_stream<rpc::WatchProgressRequest>,
     "{n} receives {m}'s watch progress request.",
     "{m} asks which revision its watch has reached."},
    {"hears-end", kDetail, kNeutral, hears_end, "{n} learns that {m} has canceled its request.",
     "{m} has timed out or no longer needs the response."},
    {"asked-old-way", kStory, kNeutral, requested_old_way,
     "{n} receives {m}'s v2 request for {key}.",
     "{m} uses the etcd v2 API, in which a watch is an HTTP long poll."},
    {"hears-credit", kDetail, kNeutral, comes<server::WindowUpdate>,
     "{n} receives an HTTP/2 flow-control window update from {m}.",
     "{m} has read earlier data, so {n} may send more."},
    {"hears-of-removal", kStory, kLost, comes<server::RemovedNotice>,
     "{n} learns that it was removed from the cluster.",
     "The other members have applied {n}'s removal, and they reject its messages."},
});
constexpr RowTable kMemberArrivals = kMemberArrivalRows;

}  // namespace orrery::narration
