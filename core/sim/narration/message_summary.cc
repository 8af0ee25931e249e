// What a message carries, in a few letters: the words on its pill.
#include "base/overloaded.h"
#include "sim/narration/naming.h"
#include "sim/narration/narration.h"

namespace orrery::narration {
namespace {

using raftpb::MessageType;

std::string append_label(const sim::World& world, const raftpb::Message& message) {
  if (message.entries.empty()) return text("up to {} is safe", message.commit.value());
  if (message.entries.size() == 1) return entry_words(world, message.entries.front());
  return span_words(message.entries.front().index, message.entries.back().index);
}

// Who is asked by the leader of an older term says no more than which term it is.
std::string answer_label(const raftpb::Message& message) {
  if (message.reject) return text("lacks {}", message.index.value());
  if (message.index == Index(0)) return text("it's term {}", message.term.value());
  return text("has {}", message.index.value());
}

std::string raft_label(const sim::World& world, const raftpb::Message& message) {
  const std::string from = text("n{}", world.number_of(message.from));
  const std::uint64_t index = message.index.value();
  switch (message.type) {
    case MessageType::Prop:
      return message.entries.empty() ? "a proposal" : entry_words(world, message.entries.front());
    case MessageType::App: return append_label(world, message);
    case MessageType::AppResp: return answer_label(message);
    case MessageType::Vote: return text("vote for {}?", from);
    case MessageType::PreVote: return text("could {} win?", from);
    case MessageType::VoteResp:
    case MessageType::PreVoteResp: return message.reject ? "no" : "yes";
    case MessageType::Snap: return "the whole store";
    case MessageType::Heartbeat: return "still here";
    case MessageType::HeartbeatResp: return "me too";
    case MessageType::TransferLeader: return text("let {} lead", from);
    case MessageType::TimeoutNow: return "take over";
    case MessageType::ReadIndex: return "read up to where?";
    case MessageType::ReadIndexResp: return text("up to {}", index);
    // Never between members.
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
    return "watch " + range_words(create->key, create->range_end);
  }
  return holds_alternative<rpc::WatchCancelRequest>(request) ? "watch no more" : "how far?";
}

std::string label_of(const rpc::WatchResponse& response) {
  if (!response.events.empty()) return events_words(response.events);
  if (response.canceled) return "watch is over";
  return response.created ? "watch has begun" : "nothing new";
}

}  // namespace

std::string carries(const sim::World& world, const server::Payload& payload) {
  return cut(visit(
      Overloaded{[&](const raftpb::Message& message) { return raft_label(world, message); },
                 [](const server::CallRequest& call) { return request_words(call.request); },
                 [](const server::CallAnswer& answer) {
                   return answer.error ? error_words(*answer.error) : std::string("OK");
                 },
                 [](const server::WatchCall& call) { return label_of(call.request); },
                 [](const server::WatchAnswer& answer) { return label_of(answer.response); },
                 [](const server::ConnectionReset&) { return std::string("disconnected"); },
                 [](const server::DataFrame&) { return std::string("part of an answer"); },
                 [](const server::WindowUpdate&) { return std::string("send more"); },
                 [](const legacy::OldRequest& request) { return "wait for " + shown(request.key); },
                 [](const legacy::OldAnswer&) { return std::string("an old answer"); },
                 [](const Shared<server::SnapshotPost>&) { return std::string("the whole store"); },
                 [](const server::SnapshotReply& reply) {
                   return std::string(reply.ok ? "got the store" : "couldn't keep it");
                 },
                 [](const server::SnapshotChunk&) { return std::string("part of the store"); },
                 [](const server::CallReset&) { return std::string("never mind"); },
                 [](const server::RemovedNotice&) { return std::string("you are removed"); },
                 [](const server::ConnectionMade&) { return std::string("connected"); },
                 [](const server::ProgramMessage& said) { return said.type; }},
      payload));
}

}  // namespace orrery::narration
