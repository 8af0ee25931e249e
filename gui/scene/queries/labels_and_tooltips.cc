#include "gui/scene/queries/labels_and_tooltips.h"

#include <algorithm>
#include <utility>

#include "base/json_string.h"
#include "base/overloaded.h"
#include "base/strings/plural.h"
#include "base/text.h"
#include "datadir/entry_payload.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "gui/scene/queries/member_status.h"
#include "gui/scene/queries/plain_terms.h"
#include "narration/condition_text.h"
#include "narration/key_and_entry_format.h"
#include "sim/external_node/value_text.h"
#include "sim/heartbeats.h"
#include "sim/invariants/member_invariants.h"
#include "sim/invariants/member_status.h"

namespace orrery::scene {
namespace {

constexpr std::size_t kHashSize = 60;

// bcrypt's form: "$2a$", two digits of cost, "$", then the salt and the hash.
bool is_password_hash(std::string_view word) {
  constexpr std::string_view kLetters =
      "./ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
  return word.size() == kHashSize && word.starts_with("$2") && word[3] == '$' && word[6] == '$' &&
         word.find_first_not_of(kLetters, 7) == std::string_view::npos;
}

using raftpb::Message;
using raftpb::MessageType;

std::string span_text(const Message& message) {
  const auto first = message.entries.front().index.value();
  const auto last = message.entries.back().index.value();
  return first == last ? std::to_string(first) : std::to_string(first) + "-" + std::to_string(last);
}

std::string describe_raft_message(const Message& message) {
  std::string out(raftpb::to_text(message.type));
  if (message.type == MessageType::App && !message.entries.empty()) {
    out = out + ", append " + span_text(message);
  }
  if (message.type == MessageType::App)
    out = out + ", commit " + std::to_string(message.commit.value());
  if (message.type == MessageType::AppResp) {
    out = out + (message.reject ? ", rejected at " : ", has up to ") +
          std::to_string(message.index.value());
  } else if (message.reject) {
    out = out + ", refused";
  }
  return out + ", term " + std::to_string(message.term.value());
}

std::string describe_answer(const server::CallAnswer& answer) {
  if (answer.error) return "error: " + answer.error->detail;
  const rpc::ResponseHeader* header = rpc::header_of(answer.response);
  return header == nullptr ? "ok" : "ok, rev " + std::to_string(header->revision);
}

std::string describe_watch(const rpc::WatchResponse& response) {
  if (response.created) return "created";
  if (response.canceled) return "canceled";
  if (response.events.empty()) return "progress";
  return std::to_string(response.events.size()) + " ev";
}

std::string describe_message(const sim::World& world, const sim::MessageId& id) {
  const sim::InFlight* in_flight = world.network().find(id);
  const std::string what =
      in_flight == nullptr ? "a message" : describe_payload(world, in_flight->payload);
  return server::to_text(id.from) + " \u2192 " + server::to_text(id.to) + ": " + what;
}

std::string describe_lane(const sim::World& world, const sim::RunLane& run) {
  if (run.lane.kind == server::LaneKind::Node) return "tick";
  std::string lane = server::to_text(run.lane);
  if (sim::find_running(world, run.member) == nullptr) return lane;
  const std::string at = describe_position(world.member(run.member), run.lane);
  return at.empty() ? lane : lane + ": " + at;
}

std::string chip_text(const server::Payload& payload) {
  return visit(
      Overloaded{
          [](const Message& m) { return std::string(raftpb::to_text(m.type)); },
          [](const server::CallRequest& m) { return narration::describe_request(m.request); },
          [](const server::CallAnswer& m) { return describe_answer(m); },
          [](const server::WatchCall& m) { return server::describe(server::Payload(m)); },
          [](const server::WatchAnswer& m) { return describe_watch(m.response); },
          [](const server::ConnectionReset&) { return "reset"; },
          [](const server::DataFrame& m) { return server::describe(server::Payload(m)); },
          [](const server::WindowUpdate& m) { return server::describe(server::Payload(m)); },
          [](const v2watch::V2WatchRequest& m) { return server::describe(server::Payload(m)); },
          [](const v2watch::V2WatchResponse& m) { return server::describe(server::Payload(m)); },
          [](const CopyOnWrite<server::SnapshotPost>&) { return "snapshot"; },
          [](const server::SnapshotReply& m) { return m.ok ? "snap ok" : "snap no"; },
          [](const server::SnapshotChunk&) { return "chunk"; },
          [](const server::CallReset&) { return "end"; },
          [](const server::RemovedNotice&) { return "gone"; },
          [](const server::ConnectionMade&) { return "connected"; },
          [](const server::ProgramMessage& m) { return m.type; },
      },
      payload);
}

}  // namespace

std::string bytes_text(BytesView bytes, int limit) {
  const auto shown = bytes.substr(0, static_cast<std::size_t>(limit));
  const std::string more = shown.size() < bytes.size() ? "\u2026" : std::string();
  const bool printable = std::ranges::all_of(shown, [](char c) {
    return static_cast<unsigned char>(c) >= 0x20 && static_cast<unsigned char>(c) != 0x7f;
  });
  if (printable) return valid_utf8(shown) + more;
  return "0x" + hex(shown) + more;
}

std::string describe_entry(const raftpb::Entry& entry) {
  if (entry.type != raftpb::EntryType::Normal) return "conf change";
  if (entry.data.view().empty()) return "no-op";
  const auto request = datadir::decode_payload(entry.data);
  return request ? narration::describe_request(request->request) : "not a KV request";
}

std::string describe_entry(const sim::World& world, const raftpb::Entry& entry) {
  if (!world.config().program.empty()) return external_node::value_text(entry.data.view());
  if (entry.type != raftpb::EntryType::Normal) return narration::describe_entry(world, entry);
  const auto request = datadir::decode_payload(entry.data);
  const bool has_request = !entry.data.view().empty() && request;
  return has_request ? narration::describe_request(world, request->request) : describe_entry(entry);
}

std::string with_whole_key(std::string label, const rpc::Request& request) {
  const auto restore = [&](const std::string& brief, BytesView whole) {
    constexpr int kMaxBytes = 160;
    const std::size_t at = label.find(brief);
    if (at != label.npos && brief.contains("..."))
      label.replace(at, brief.size(), bytes_text(whole, kMaxBytes));
  };
  const auto restore_key = [&](const auto* one) {
    if (one != nullptr) restore(narration::shown_key(one->key), one->key);
  };
  const auto* put = get_if<rpc::PutRequest>(&request);
  restore_key(put);
  restore_key(get_if<rpc::RangeRequest>(&request));
  restore_key(get_if<rpc::DeleteRangeRequest>(&request));
  if (put != nullptr) restore(narration::shown(put->value), put->value);
  return label;
}

std::string describe_payload(const sim::World& world, const server::Payload& payload) {
  if (const auto* message = get_if<Message>(&payload)) return describe_raft_message(*message);
  if (const auto* call = get_if<server::CallRequest>(&payload)) {
    return narration::describe_request(world, call->request);
  }
  if (const auto* answer = get_if<server::CallAnswer>(&payload)) {
    return "answer: " + describe_answer(*answer);
  }
  return external_node::payload_text(payload);
}

std::string brief_payload_text(const sim::World& world, const server::Payload& payload) {
  if (const auto* call = get_if<server::CallRequest>(&payload))
    return narration::request_label(world, call->request);
  if (const auto* answer = get_if<server::WatchAnswer>(&payload)) {
    const std::size_t events = answer->response.events.size();
    return events > 0 ? count_text(events, "watch event")
                      : "watch " + describe_watch(answer->response);
  }
  if (holds_alternative<server::WindowUpdate>(payload)) return "window update";
  if (const auto* frame = get_if<server::DataFrame>(&payload))
    return text("frame, {} B", frame->bytes);
  const auto* message = get_if<Message>(&payload);
  if (message == nullptr) return chip_text(payload);
  std::string type(raftpb::to_text(message->type));
  if (message->reject) return type + ": no";
  if (message->type == MessageType::AppResp) return text("{} {}", type, message->index.value());
  if (message->type != MessageType::App || message->entries.empty()) return type;
  return type + " " + span_text(*message);
}

std::string describe_action(const sim::World& world, const sim::Action& action) {
  if (const auto* deliver = get_if<sim::Deliver>(&action)) {
    return describe_message(world, deliver->message);
  }
  if (const auto* run = get_if<sim::RunLane>(&action)) {
    return "n" + std::to_string(run->member) + " " + describe_lane(world, *run);
  }
  if (const auto* timeout = get_if<sim::ClientTimeout>(&action)) {
    return "c" + std::to_string(timeout->client) + ": deadline of call " +
           std::to_string(timeout->call);
  }
  return action_meaning(action);
}

std::string exact_text(const sim::World& world, const sim::Action& action) {
  const auto* deliver = get_if<sim::Deliver>(&action);
  if (deliver == nullptr) return describe_action(world, action);
  const sim::InFlight* in_flight = world.network().find(deliver->message);
  if (in_flight == nullptr) return describe_action(world, action);
  const auto* message = get_if<Message>(&in_flight->payload);
  const std::string what = message != nullptr ? std::string(raftpb::to_text(message->type))
                                              : describe_payload(world, in_flight->payload);
  return text("{} from {}", what, server::to_text(deliver->message.from));
}

std::string describe_position(const server::Member& member, const server::LaneId& lane) {
  std::string at = server::position_of(member, lane);
  constexpr std::string_view kCommit = "commit: ";
  if (lane.kind == server::LaneKind::Commit && at.starts_with(kCommit)) at.erase(0, kCommit.size());
  const std::string meaning = phase_meaning(lane.kind, at);
  if (meaning != at) return text("{} ({})", meaning, at);
  return at == server::to_text(lane) ? std::string() : at;
}

bool is_only_deadline(const server::Member& member, const server::LaneId& lane) {
  if (lane.kind != server::LaneKind::Handler || !member.up()) return false;
  const auto* handler = member.running().handlers.find(lane.no);
  if (handler == nullptr || handler->woken) return false;
  using Phase = server::CallPhase;
  return phase_of(*handler) == Phase::WaitApply || phase_of(*handler) == Phase::WaitRead;
}

bool is_routine(const sim::World& world, const sim::Action& action) {
  if (const auto* deliver = get_if<sim::Deliver>(&action)) {
    const sim::InFlight* in_flight = world.network().find(deliver->message);
    return in_flight != nullptr && sim::is_heartbeat(in_flight->payload);
  }
  if (holds_alternative<sim::ClientTimeout>(action)) return true;
  const auto* run = get_if<sim::RunLane>(&action);
  if (run == nullptr) return false;
  return run->lane.kind == server::LaneKind::Node ||
         is_only_deadline(world.member(run->member), run->lane);
}

std::string time_text(Nanos time) {
  const std::int64_t micros = time.value() / 1'000;
  return text("{}.{:03} {:03} s", micros / 1'000'000, micros / 1'000 % 1'000, micros % 1'000);
}

std::string due_text(Nanos now, Nanos due) {
  if (due <= now) return "now";
  const std::int64_t micros = (due - now) / 1'000;
  if (micros < 1'000) return text("{} \u00b5s", micros);
  if (micros < 1'000'000) {
    const double millis = static_cast<double>(micros) / 1'000;
    return micros < 10'000 ? text("{:.1f} ms", millis) : text("{:.0f} ms", millis);
  }
  return text("{:.1f} s", static_cast<double>(micros) / 1'000'000);
}

std::string describe_guard(const GuardRecord& guard) {
  std::string out = guard.description + (guard.held ? ": yes" : ": no");
  return guard.facts.empty() ? out : text("{} ({})", out, narration::operands_text(guard));
}

std::string command_text(std::string_view line) {
  std::string out(line);
  for (std::size_t at = out.find("$2"); at != std::string::npos; at = out.find("$2", at + 1)) {
    if (is_password_hash(std::string_view(out).substr(at, kHashSize)))
      out.replace(at, kHashSize, "\u2022\u2022\u2022");
  }
  // The label before a hash (script/requests/password_hashing.h) is no more use to a reader than the hash.
  constexpr std::string_view kLabeled = "bcrypt:\u2022";
  for (std::size_t at = 0; (at = out.find(kLabeled, at)) != std::string::npos;)
    out.replace(at, kLabeled.size(), "\u2022");
  return out;
}

std::string role_label(const server::Member& member) {
  if (invariants::was_removed(member)) return "removed";
  if (invariants::visible_status(member) == server::Status::Panicked) {
    return member.program() == nullptr ? "panicked" : "failed";
  }
  if (!member.up()) return "down";
  if (member.faults().paused) return "paused";
  switch (member.running().raft.role()) {
    case raft::RoleName::Leader: return "leader";
    case raft::RoleName::PreCandidate: return "pre-candidate";
    case raft::RoleName::Candidate: return "candidate";
    case raft::RoleName::Follower: return "follower";
  }
  return {};
}

std::string role_label(const sim::World& world, std::uint32_t no) {
  const std::string role = role_label(world.member(no));
  return role == "follower" && is_learner(world, no) ? "learner" : role;
}

}  // namespace orrery::scene
