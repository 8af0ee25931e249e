#include "sim/external_node/node.h"

#include <algorithm>
#include <utility>

#include "base/overloaded.h"
#include "base/strings/excerpt.h"
#include "base/text.h"
#include "sim/external_node/go_raft.h"
#include "sim/external_node/reply_parser.h"

namespace orrery::external_node {

using server::CallRequest;
using server::chained;
using server::Channel;
using server::ClusterPlan;
using server::Effects;
using server::kBlocked;
using server::LaneId;
using server::LaneKind;
using server::Member;
using server::member_address;
using server::Packet;
using server::ProgramMessage;
using server::ProgramOperation;
using server::ProgramSave;
using server::ProgramState;
using server::ProgramTimer;
using server::Readiness;
using server::ready_at;
using server::Status;
using server::VolatileState;
using server::WatchCall;

namespace {

using Kind = ProgramOperation::Kind;

LaneId timer_lane(std::uint64_t no) {
  return {.kind = LaneKind::Timer, .no = no, .choice = 0};
}

constexpr LaneId kDiskLane{.kind = LaneKind::Disk, .no = 0, .choice = 0};

const std::string* timer_of(const ProgramState& program, std::uint64_t no) {
  for (const auto& [name, timer] : program.timers) {
    if (timer.no == no) return &name;
  }
  return nullptr;
}

// Resets the displayed Raft state to what it is before the program has reported anything.
void forget_raft(const ClusterPlan& plan, VolatileState& memory) {
  raft::State& state = memory.raft.edit_state();
  raft::State blank;
  blank.config = state.config;
  for (const ClusterPlan::Peer& peer : plan.peers) blank.cluster.voters.incoming.add(peer.id);
  state = std::move(blank);
  memory.applied = Index(0);
  memory.applied_term = Term(0);
  memory.seen_role = raft::RoleName::Follower;
  memory.seen_leader = NodeId(0);
}

void set_timer(const Effects& effects, Member& member, const SetTimer& requested) {
  constexpr std::int64_t kMillisecond = 1'000'000;
  ProgramState& program = member.edit_program();
  ProgramTimer timer{.no = program.timers.size() + 1, .due = {}};
  if (const ProgramTimer* known = program.timers.find(requested.name)) timer.no = known->no;
  if (requested.time) {
    const auto [least, max_time] = *requested.time;
    const std::uint64_t draw =
        effects.draw(Purpose::ElectionTimeout, member.no(), member.next_draw());
    const auto more = below(draw, static_cast<std::uint64_t>(max_time - least) + 1);
    timer.due = effects.now() + (least + static_cast<std::int64_t>(more)) * kMillisecond;
  }
  program.timers.put(requested.name, timer);
  member.touch(timer_lane(timer.no));
}

void write(const Effects& effects, Member& member) {
  ProgramState& program = member.edit_program();
  while (program.writing < program.waiting.size() &&
         program.waiting[program.writing].kind == Kind::Save) {
    ++program.writing;
  }
  program.written = effects.now() + effects.settings().disk.fsync_latency.value();
  member.touch(kDiskLane);
}

std::uint64_t bytes_on(const OrderedMap<std::string, std::string>& disk) {
  std::uint64_t out = 0;
  for (const auto& [key, value] : disk) out += key.size() + value.size();
  return out;
}

void end_write(ProgramState& program) {
  for (std::uint64_t i = 0; i < program.writing; ++i) {
    for (const ProgramSave& save : program.waiting[i].saves) {
      if (save.value.empty()) {
        program.disk.erase(save.key);
      } else {
        program.disk.put(save.key, save.value);
      }
    }
  }
  program.waiting.drop_front(program.writing);
  program.writing = 0;
}

Channel channel_for(const Member& member, const std::string& type) {
  return is_go_raft(member.plan().program) && is_rpc_reply(type) ? Channel::Append
                                                                 : Channel::General;
}

void carry_out(Effects& effects, Member& member, const ProgramOperation& operation) {
  switch (operation.kind) {
    case Kind::Save: return;  // write() does it
    case Kind::Send:
      for (const std::uint32_t to : operation.to) {
        effects.send({member_address(member.no()), member_address(to),
                      channel_for(member, operation.name),
                      ProgramMessage{.type = operation.name, .body = operation.value}});
      }
      return;
    case Kind::Apply:
      member.edit_program().applied.push_back({.index = operation.index, .value = operation.value});
      return show_applied(member);
    case Kind::Answer: return answer_call(effects, member, operation);
    case Kind::Refuse: return refuse_call(effects, member, operation);
  }
}

// Carries out the queued effects in order, up to the next save, whose disk write it starts.
void go_on(Effects& effects, Member& member) {
  while (member.program()->writing == 0 && !member.program()->waiting.empty()) {
    const ProgramOperation next = member.program()->waiting.front();
    if (next.kind == Kind::Save) {
      if (!is_go_raft(member.plan().program)) return write(effects, member);
      // The course's Save is durable when it returns, and GetState may already have reported what it saved.
      member.edit_program().writing = 1;
      end_write(member.edit_program());
      continue;
    }
    member.edit_program().waiting.drop_front(1);
    carry_out(effects, member, next);
  }
}

// The index of the last entry applied, including those queued behind a save; 0 if none since the program started.
std::uint64_t last_applied(const ProgramState& program) {
  for (std::size_t i = program.waiting.size(); i > 0; --i) {
    if (program.waiting[i - 1].kind == Kind::Apply) return program.waiting[i - 1].index;
  }
  return program.applied.empty() ? 0 : program.applied.back().index;
}

// Validates a parsed operation. Returns the error, or an empty string.
std::string validation_error(const Member& member, const ProgramOperation& operation) {
  const ProgramState& program = *member.program();
  if (operation.kind == Kind::Apply) {
    const std::uint64_t last = last_applied(program);
    if (last == 0 || operation.index == last + 1) return {};
    // A gap is allowed if a snapshot from another member has replaced the entries in between.
    const Index first = member.running().raft.log().first_index();
    if (operation.index > last && Index(operation.index) == first) return {};
    return text(
        "the program applies entry {} after entry {}, but entries must be applied in order; "
        "expected entry {}",
        operation.index, last, last + 1);
  }
  if (operation.kind == Kind::Answer || operation.kind == Kind::Refuse) {
    return call_error(program, operation);
  }
  return {};
}

void take(Effects& effects, Member& member, std::uint64_t event, const Effect& effect) {
  visit(Overloaded{[&](const ProgramOperation& operation) {
                     const std::string error = validation_error(member, operation);
                     if (!error.empty())
                       effects.panic(text("n{}, event {}: {}", member.no(), event, error));
                     member.edit_program().waiting.push_back(operation);
                   },
                   [&](const SetTimer& timer) { set_timer(effects, member, timer); },
                   [&](const Shown& shown) { show_program(effects, member, shown); },
                   [&](const ProgramFailure& failure) {
                     effects.panic(text("n{} fails{}{}: {}", member.no(),
                                        failure.at.empty() ? "" : " at ", failure.at,
                                        failure.message));
                   },
                   [&](const ProgramNote& note) {
                     member.edit_program().note = note.message;
                     if (effects.noting())
                       effects.note(text("n{}: {}", member.no(), quoted(note.message)));
                   }},
        effect);
}

}  // namespace

void notify_program(Member& member, std::string event) {
  ProgramState& program = member.edit_program();
  program.events.push_back(std::move(event));
  ++program.event_count;
}

void stop_program(Member& member) {
  forget_raft(member.plan(), member.edit_running());
}

void start_program(Effects& effects, Member& member) {
  // On the first start, fill in the state of a freshly booted etcd member, for all that the program does not report.
  if (member.running().raft.id() == NodeId(0)) {
    Member idle(member.no(), member.plan());
    server::boot(effects, idle);
    member.edit_running() = idle.running();
    member.set_behavior(idle.behavior());
  }
  member.count_restart();
  forget_raft(member.plan(), member.edit_running());
  member.set_status(Status::Running);
  const ProgramState* before = member.program();
  ProgramState fresh;
  if (before != nullptr) fresh.disk = before->disk, fresh.event_count = before->event_count;
  member.edit_program() = std::move(fresh);
  notify_program(member, start_event(effects, member));
}

void keep_writes(Member& member) {
  end_write(member.edit_program());
}

void deliver_to_program(Effects& effects, Member& member, const Packet& packet) {
  if (const auto* message = get_if<ProgramMessage>(&packet.payload)) {
    notify_program(member, message_event(effects, packet.from.no, *message));
  } else if (const auto* request = get_if<CallRequest>(&packet.payload)) {
    ask_program(effects, member, packet, *request);
  } else if (const auto* watch = get_if<WatchCall>(&packet.payload)) {
    refuse_watch(effects, member, packet, *watch);
  }
}

std::vector<LaneId> program_lanes(const Member& member) {
  std::vector<LaneId> out{kDiskLane};
  for (const auto& [name, timer] : member.program()->timers) out.push_back(timer_lane(timer.no));
  return out;
}

Readiness program_readiness(const Member& member, const LaneId& lane) {
  const ProgramState& program = *member.program();
  if (lane.kind == LaneKind::Disk) {
    /// Go on only if something is on its way to the disk.
    if (program.writing == 0) return kBlocked;
    return ready_at(program.written);
  }
  const std::string* name = lane.kind == LaneKind::Timer ? timer_of(program, lane.no) : nullptr;
  const ProgramTimer* timer = name == nullptr ? nullptr : program.timers.find(*name);
  /// Go on only if the program has set this timer.
  if (timer == nullptr || !timer->due) return kBlocked;
  return ready_at(*timer->due);
}

void run_program_lane(Effects& effects, Member& member, const LaneId& lane) {
  ProgramState& program = member.edit_program();
  member.touch(lane);
  if (lane.kind == LaneKind::Disk) {
    end_write(program);
    const std::int64_t quota = effects.settings().store.quota_bytes;
    if (quota > 0 && bytes_on(program.disk) > static_cast<std::uint64_t>(quota)) {
      effects.panic(text("n{} has saved {} bytes, which exceeds its disk quota of {}", member.no(),
                         bytes_on(program.disk), quota));
    }
    return go_on(effects, member);
  }
  const std::string name = *timer_of(program, lane.no);
  program.timers.edit(name)->due.reset();
  notify_program(member, timer_event(effects, name));
}

void take_answer(Effects& member_effects, Member& member, const std::string& output,
                 const std::string& error) {
  const std::uint64_t number = member.program()->next_number();
  ProgramState& program = member.edit_program();
  program.so_far = chained(program.so_far, program.next_event(), output);
  program.answers.push_back(output);
  if (!error.empty()) member_effects.panic(error);
  const auto effects = read_effects(output, static_cast<std::uint32_t>(member.plan().peers.size()));
  if (!effects && effects.error().detail.empty()) {
    member_effects.panic(
        text("n{} answered event {} with {}, which is not a JSON array. Print debugging output to "
             "standard error, not standard output",
             member.no(), number, excerpt(output)));
  }
  if (!effects)
    member_effects.panic(text("n{}, event {}: {}", member.no(), number, effects.error().detail));
  for (const Effect& effect : *effects) take(member_effects, member, number, effect);
  go_on(member_effects, member);
}

}  // namespace orrery::external_node
