#include "search/outcomes/moment_words.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/text.h"
#include "narration/plain_names.h"
#include "trace/step_event.h"

namespace orrery::outcomes {
namespace {

using raftpb::MessageType;
using server::LaneKind;
using NamedWords = std::pair<std::string_view, std::string_view>;

// By the stage's name in an event.
constexpr auto kStageWords = std::to_array<NamedWords>({
    {"received", "receives the request"},
    {"proposed", "proposes the request"},
    {"appended", "has the entry"},
    {"synced", "has the entry on disk"},
    {"committed", "hears of the commit"},
    {"applied", "applies the entry"},
    {"confirmed", "has the read index"},
    {"responded", "answers"},
    {"elected", "is elected"},
});

// Any lane may commit the backend.
constexpr auto kCommitWords = std::to_array<NamedWords>({
    {"hook", "prepares a backend commit"},
    {"write-pages", "writes its backend's pages"},
    {"sync-pages", "syncs its backend's pages"},
    {"write-meta", "writes its backend's meta page"},
    {"sync-meta", "has its batch on disk"},
});

struct PhaseWords {
  LaneKind lane;
  std::string_view phase;  // empty = any other
  std::string_view words;
};

constexpr auto kPhaseWords = std::to_array<PhaseWords>({
    {LaneKind::Node, "", "counts a tick"},
    {LaneKind::Raft, "take-ready", "picks up work from Raft"},
    {LaneKind::Raft, "demote", "stops leading"},
    {LaneKind::Raft, "leader-send", "sends its messages"},
    {LaneKind::Raft, "wal-write", "writes its WAL"},
    {LaneKind::Raft, "wal-sync", "syncs its WAL"},
    {LaneKind::Raft, "wal-cut", "starts a new WAL file"},
    {LaneKind::Raft, "append", "updates its log"},
    {LaneKind::Raft, "advance", "finishes saving"},
    {LaneKind::Raft, "", "saves part of the leader's snapshot"},
    {LaneKind::Apply, "begin", "starts to apply an entry"},
    {LaneKind::Apply, "take-tx", "locks its backend"},
    {LaneKind::Apply, "change", "changes its store"},
    {LaneKind::Apply, "notify", "looks for watchers"},
    {LaneKind::Apply, "send-watch", "queues watch events"},
    {LaneKind::Apply, "end", "publishes the new revision"},
    {LaneKind::Apply, "applied", "finishes an entry"},
    {LaneKind::Apply, "wake", "hands over the result"},
    {LaneKind::Commit, "", "starts a backend commit"},
    {LaneKind::Compact, "index-pass", "compacts its key index"},
    {LaneKind::Compact, "batch", "deletes old revisions"},
    {LaneKind::Compact, "", "goes on compacting"},
    {LaneKind::Read, "send-read-index", "asks for the read index"},
    {LaneKind::Read, "wait-index", "learns the read index"},
    {LaneKind::Read, "wait-applied", "catches up for the read"},
    {LaneKind::Read, "release", "lets the read go ahead"},
    {LaneKind::Lease, "", "looks for expired leases"},
    {LaneKind::Handler, "admit", "admits the request"},
    {LaneKind::Handler, "wait-apply", "has the result"},
    {LaneKind::Handler, "check-password", "checks the password"},
    {LaneKind::Handler, "renew", "renews the lease"},
    {LaneKind::Handler, "forward", "asks the leader"},
    {LaneKind::Handler, "wait-peer", "hears back from the leader"},
    {LaneKind::Handler, "", "works on the request"},
    {LaneKind::StreamRecv, "", "takes a watch request"},
    {LaneKind::StreamSend, "", "writes to the watch stream"},
    {LaneKind::Transport, "", "sends to the client"},
});

using MessageWords = std::pair<MessageType, std::string_view>;

constexpr auto kMessageWords = std::to_array<MessageWords>({
    {MessageType::Prop, "the forwarded request"},
    {MessageType::AppResp, "an acknowledgment"},
    {MessageType::PreVote, "a pre-vote request"},
    {MessageType::PreVoteResp, "a pre-vote"},
    {MessageType::Vote, "a vote request"},
    {MessageType::VoteResp, "a reply to a vote request"},
    {MessageType::Snap, "a snapshot"},
    {MessageType::Heartbeat, "a heartbeat"},
    {MessageType::HeartbeatResp, "a reply to a heartbeat"},
    {MessageType::ReadIndex, "a request for the read index"},
    {MessageType::ReadIndexResp, "the read index"},
});

std::string stage_label(const std::vector<script::StepEvent>& events) {
  for (const script::StepEvent& event : events) {
    if (event.kind > script::StepEvent::Kind::Election) break;
    if (event.name == "committed") return "the entry is committed";
    if (event.name == "answered") return "the client has its answer";
    const std::size_t colon = event.name.find(':');
    if (colon == std::string::npos) continue;
    const auto found =
        std::ranges::find(kStageWords, event.name.substr(colon + 1), &NamedWords::first);
    if (found != kStageWords.end())
      return text("{} {}", event.name.substr(0, colon), found->second);
  }
  return {};
}

std::string_view message_noun(const raftpb::Message& message) {
  if (message.type == MessageType::App) {
    if (message.entries.empty()) return "news of the commit";
    return message.entries.back().data.empty() ? "the leader's no-op" : "the entry";
  }
  const auto found = std::ranges::find(kMessageWords, message.type, &MessageWords::first);
  return found == kMessageWords.end() ? "a Raft message" : found->second;
}

// A message that has left survives its sender.
std::string sending_label(const sim::World& before, const sim::World& after,
                          const server::Address& actor) {
  for (const auto& [id, channel] : after.network().channels()) {
    if (id.from != actor || channel.queue.empty()) continue;
    const sim::ChannelState* was = before.network().channels().find(id);
    if (was != nullptr && was->sent == channel.sent) continue;
    const auto* message = get_if<raftpb::Message>(&channel.queue.back().payload);
    if (message == nullptr) continue;
    if (message->type == MessageType::Prop) return text("n{} forwards the request", actor.no);
    if (message->type == MessageType::App && message->entries.empty())
      return text("n{} announces the commit", actor.no);
    return text("n{} sends {}", actor.no, message_noun(*message));
  }
  return {};
}

std::string lane_label(const sim::World& before, const sim::RunLane& run) {
  const std::string phase = server::position_of(before.member(run.member), run.lane);
  for (const auto& [last_part, words] : kCommitWords) {
    if (phase.ends_with(last_part)) return text("n{} {}", run.member, words);
  }
  if (phase.starts_with("defrag")) return text("n{} goes on defragmenting", run.member);
  if (phase.starts_with("install")) return text("n{} installs part of a snapshot", run.member);
  for (const PhaseWords& row : kPhaseWords) {
    if (row.lane == run.lane.kind && (row.phase == phase || row.phase.empty()))
      return text("n{} {}", run.member, row.words);
  }
  return text("n{}'s {} goes on", run.member, narration::plain_lane_name(run.lane.kind));
}

std::string arrival_label(const sim::World& before, const sim::MessageId& id) {
  const server::Payload& payload = before.network().find(id)->payload;
  std::string_view noun = "a message";
  if (id.from.kind == server::Address::Kind::Client) noun = "a message from the client";
  if (id.to.kind == server::Address::Kind::Client) noun = "a response";
  if (const auto* message = get_if<raftpb::Message>(&payload)) noun = message_noun(*message);
  if (holds_alternative<server::ConnectionReset>(payload))
    return text("{} loses its connection", server::to_text(id.to));
  return text("{} gets {}", server::to_text(id.to), noun);
}

}  // namespace

std::string step_label(const sim::World& before, const sim::Action& action, const sim::World& after,
                       const std::vector<script::StepEvent>& events) {
  if (std::string label = stage_label(events); !label.empty()) return label;
  if (std::string label = sending_label(before, after, trace::place_of_action(action));
      !label.empty())
    return label;
  if (const auto* run = get_if<sim::RunLane>(&action)) return lane_label(before, *run);
  if (const auto* arrival = get_if<sim::Deliver>(&action))
    return arrival_label(before, arrival->message);
  return holds_alternative<sim::Submit>(action) ? "the request is sent" : "a timer fires";
}

std::string repeated_label(const std::string& label, std::size_t times) {
  if (times <= 2) return times == 2 ? label + " again" : label;
  constexpr std::array kSuffixes{"th", "st", "nd", "rd"};
  const std::size_t last = times % 100 / 10 == 1 ? 0 : times % 10;
  return text("{} a {}{} time", label, times, kSuffixes.at(last < kSuffixes.size() ? last : 0));
}

}  // namespace orrery::outcomes
