// Produces the short label that a message carries on screen. Raft messages use the names of the Raft paper.
#include "base/overloaded.h"
#include "narration/key_and_entry_format.h"
#include "narration/narration.h"

namespace orrery::narration {
namespace {

using raftpb::MessageType;

std::string append_label(const raftpb::Message& message) {
  if (message.entries.empty()) return text("leaderCommit {}", message.commit.value());
  const std::uint64_t first = message.entries.front().index.value();
  const std::uint64_t last = message.entries.back().index.value();
  const std::string label =
      first == last ? text("AppendEntries {}", first) : text("AppendEntries {}-{}", first, last);
  // A truncated index would read as a different index.
  return label.size() <= kMaxCharacters ? label : "AppendEntries";
}

// A reply to a stale leader has no index. It only reports the newer term.
std::string answer_label(const raftpb::Message& message) {
  if (message.reject) return text("rejected at {}", message.index.value());
  if (message.index == Index(0)) return text("term is now {}", message.term.value());
  return text("matchIndex {}", message.index.value());
}

std::string raft_label(const sim::World& world, const raftpb::Message& message) {
  const std::string from = text("n{}", world.number_of(message.from));
  const std::uint64_t index = message.index.value();
  switch (message.type) {
    case MessageType::Prop:
      return message.entries.empty() ? "proposal" : describe_entry(world, message.entries.front());
    case MessageType::App: return append_label(message);
    case MessageType::AppResp: return answer_label(message);
    case MessageType::Vote: return "RequestVote";
    case MessageType::PreVote: return "PreVote";
    case MessageType::VoteResp: return message.reject ? "vote rejected" : "vote granted";
    case MessageType::PreVoteResp: return message.reject ? "pre-vote rejected" : "pre-vote granted";
    case MessageType::Snap: return "InstallSnapshot";
    case MessageType::Heartbeat: return "heartbeat";
    case MessageType::HeartbeatResp: return "heartbeat reply";
    case MessageType::TransferLeader: return text("transfer to {}", from);
    case MessageType::TimeoutNow: return "TimeoutNow";
    case MessageType::ReadIndex: return "ReadIndex";
    case MessageType::ReadIndexResp: return text("read index {}", index);
    // These types are local to a member and never cross the network.
    case MessageType::Hup:
    case MessageType::Beat:
    case MessageType::Unreachable:
    case MessageType::SnapStatus:
    case MessageType::CheckQuorum:
    case MessageType::StorageAppend:
    case MessageType::StorageAppendResp:
    case MessageType::StorageApply:
    case MessageType::StorageApplyResp:
    case MessageType::ForgetLeader: return std::string(raftpb::to_text(message.type));
  }
  return {};
}

std::string label_of(const rpc::WatchRequest& request) {
  if (const auto* create = get_if<rpc::WatchCreateRequest>(&request)) {
    return "watch " + describe_range(create->key, create->range_end);
  }
  return holds_alternative<rpc::WatchCancelRequest>(request) ? "cancel watch" : "progress request";
}

std::string label_of(const rpc::WatchResponse& response) {
  if (response.events.size() > 1) return text("{} events", response.events.size());
  if (!response.events.empty()) return describe_events(response.events);
  if (response.canceled) return "watch canceled";
  if (response.created) return "watch created";
  return text("progress: rev {}", response.header.revision);
}

}  // namespace

std::string carries(const sim::World& world, const server::Payload& payload) {
  return cut(visit(
      Overloaded{
          [&](const raftpb::Message& message) { return raft_label(world, message); },
          [&](const server::CallRequest& call) { return request_label(world, call.request); },
          [](const server::CallAnswer& answer) {
            if (answer.error) return describe_error(*answer.error);
            const auto* renewed =
                get_if<rpc::LeaseKeepAliveResponse>(get_if<rpc::LeaseResponse>(&answer.response));
            return std::string(renewed != nullptr && renewed->ttl <= 0 ? "lease is gone" : "OK");
          },
          [](const server::WatchCall& call) { return label_of(call.request); },
          [](const server::WatchAnswer& answer) { return label_of(answer.response); },
          [](const server::ConnectionReset&) { return std::string("connection reset"); },
          [](const server::DataFrame&) { return std::string("data frame"); },
          [](const server::WindowUpdate&) { return std::string("window update"); },
          [](const v2watch::V2WatchRequest& request) {
            return "v2 watch " + shown_key(request.key);
          },
          [](const v2watch::V2WatchResponse&) { return std::string("v2 response"); },
          [](const CopyOnWrite<server::SnapshotPost>&) { return std::string("InstallSnapshot"); },
          [](const server::SnapshotReply& reply) {
            return std::string(reply.ok ? "snapshot received" : "snapshot rejected");
          },
          [](const server::SnapshotChunk&) { return std::string("snapshot chunk"); },
          [](const server::CallReset&) { return std::string("cancel request"); },
          [](const server::RemovedNotice&) { return std::string("member removed"); },
          [](const server::ConnectionMade&) { return std::string("connected"); },
          [](const server::ProgramMessage& program_message) { return program_message.type; }},
      payload));
}

}  // namespace orrery::narration
