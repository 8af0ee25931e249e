#include "narration/step_granularity.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "base/assert.h"
#include "narration/state_change.h"
#include "server/simulator/crash_points.h"
#include "sim/heartbeats.h"

namespace orrery::narration {
namespace {

// Whether only ticks and heartbeats are pending. Held lanes and channels are ignored.
bool only_beats(const sim::World& world) {
  return std::ranges::all_of(world.event_queue(), [&](const auto& row) {
    const sim::Subject& subject = row.first.subject;
    if (world.held().contains(subject)) return true;
    if (subject.kind == sim::Subject::Kind::Message) {
      const sim::InFlight* first = world.network().front(subject.channel);
      return first != nullptr && sim::is_heartbeat(first->payload);
    }
    return subject.kind == sim::Subject::Kind::Lane && subject.lane.kind == server::LaneKind::Node;
  });
}

// Returns the time within which a member that hears from no leader starts an election.
std::int64_t longest_timeout(const sim::World& world) {
  const server::RaftSettings& raft = world.config().settings.raft;
  return 2 * raft.election_timeout().value() + raft.tick.value();
}

// The kinds of sentence that are notable although they are no landmark.
constexpr auto kNotableKinds = std::to_array<std::string_view>(
    {"committed-own", "program-commits", "waits-aside", "caught-up", "missed-meanwhile",
     "wants-compacted", "snapshot-sent", "snapshot-installed", "snapshot-on-disk", "watch-refused",
     "hears-value"});

bool is_notable_sentence(const Sentence& one) {
  if (one.kind == "hears-events" || one.kind == "old-watch-event") return false;
  return one.rank == Rank::Landmark || std::ranges::count(kNotableKinds, one.kind) > 0;
}

using CompactPhase = server::CompactLane::Phase;

// The phases of the compact lane before and after the step, if that lane took it.
std::optional<std::pair<CompactPhase, CompactPhase>> compact_phases(const sim::World& before,
                                                                    const sim::Action& action,
                                                                    const sim::World& after) {
  const auto* run = get_if<sim::RunLane>(&action);
  if (run == nullptr || run->lane.kind != server::LaneKind::Compact ||
      !after.member(run->member).up())
    return std::nullopt;
  return std::pair(before.member(run->member).running().compact.phase,
                   after.member(run->member).running().compact.phase);
}

bool ends_compaction_stage(const sim::World& before, const sim::Action& action,
                           const sim::World& after) {
  const auto phases = compact_phases(before, action, after);
  return phases && phases->first != phases->second && phases->first != CompactPhase::Sleep;
}

// Whether the first or the last batch of a compaction comes next.
bool enters_crash_window(const sim::World& before, const sim::Action& action,
                         const sim::World& after) {
  const auto phases = compact_phases(before, action, after);
  if (!phases || phases->second != CompactPhase::Batch) return false;
  if (phases->first == CompactPhase::IndexPass) return true;
  const auto& run = get<sim::RunLane>(action);
  const auto last_batch = server::find_crash_point("compactBeforeSetFinishedCompact");
  return server::is_at(after.member(run.member), run.lane, *last_batch,
                       after.settings_of(run.member));
}

constexpr auto kReplicationKinds = std::to_array<std::string_view>(
    {"gets-request", "raft leader-send", "follower-takes", "entries-on-disk", "knows-of-entries",
     "learns-commit", "holds-value", "holds-key-no-more", "holds-changes"});

bool awaits_only_compaction(const sim::World& world) {
  bool out = false;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, is_open] : client->open_calls()) {
      if (!holds_alternative<rpc::CompactionRequest>(client->calls().find(number)->request))
        return false;
      out = true;
    }
  }
  return out;
}

}  // namespace

bool is_notable(const StepNarration& step_narration) {
  return is_notable_sentence(step_narration.sentence) ||
         std::ranges::any_of(step_narration.more, is_notable_sentence);
}

StepPress StepPress::to_notable() {
  StepPress out;
  out.only_notable_ = true;
  out.windows_ = CrashWindows::Pass;
  return out;
}

StepPress StepPress::to_change() {
  StepPress out;
  out.stops_at_changes_ = true;
  return out;
}

bool StepPress::stops_at(const StepNarration& step_narration) const {
  return only_notable_ ? is_notable(step_narration) : step_narration.sentence.rank <= limit_;
}

Rank stop_rank(const sim::World& before, const sim::Action& action, const sim::World& after,
               const Sentence& sentence) {
  if (ends_compaction_stage(before, action, after) || enters_crash_window(before, action, after))
    return std::min(sentence.rank, Rank::Story);
  const bool is_routine = sentence.rank == Rank::Story &&
                          std::ranges::count(kReplicationKinds, sentence.kind) > 0 &&
                          awaits_only_compaction(before);
  return is_routine ? Rank::Storage : sentence.rank;
}

std::optional<sim::Action> StepPress::next(const sim::World& world) {
  if (end_ != End::None) return std::nullopt;
  if (!began_) began_ = world.now();
  auto action = world.next();
  // A timeout is narrated, but only a won election is notable, and that can take several timeouts.
  const std::int64_t timeouts = only_notable_ ? 4 : 1;
  const bool has_waited = world.now() - began_->value() > Nanos(timeouts * longest_timeout(world));
  if (!action || (has_waited && only_beats(world))) {
    end_ = End::Idle;
  } else if (steps_ >= max_steps_) {
    end_ = End::Budget;
  }
  return end_ == End::None ? action : std::nullopt;
}

void StepPress::performed(const sim::World& before, const sim::Action& action,
                          const sim::World& after) {
  ++steps_;
  telling_ = narrate(before, action, after);
  const bool can_crash =
      windows_ == CrashWindows::Stop && enters_crash_window(before, action, after);
  if (stops_at(telling_) || can_crash ||
      (stops_at_changes_ && !find_changes(before, action, after).empty())) {
    end_ = End::Narrated;
  } else if (telling_.sentence.rank != Rank::Quiet) {
    ++smaller_;
  }
}

void StepPress::on_reply(const sim::World& before, const sim::Reply& reply,
                         const sim::World& after) {
  ++replies_;
  StepNarration telling = narrate(before, sim::Action(reply), after);
  if (telling.sentence.rank < telling_.sentence.rank || end_ != End::Narrated)
    telling_ = std::move(telling);
  if (stops_at(telling_)) end_ = End::Narrated;
}

namespace {

// Returns false if a program cannot be reached.
bool process_program_replies(sim::World& world, const sim::ExternalNodeInterface& programs,
                             StepPress& press) {
  while (const std::uint32_t no = world.awaited_program()) {
    const auto reply = programs.ask(world, no);
    const sim::World before = world;
    if (!reply || !world.perform(*reply)) return false;
    press.on_reply(before, *reply, world);
  }
  return true;
}

}  // namespace

StepPress look_ahead(sim::World world, Rank limit, const sim::ExternalNodeInterface& programs,
                     StepPress::CrashWindows windows) {
  StepPress press(limit);
  press.set_crash_windows(windows);
  return look_ahead(std::move(world), std::move(press), programs);
}

StepPress look_ahead(sim::World world, StepPress press,
                     const sim::ExternalNodeInterface& programs) {
  while (const auto action = press.next(world)) {
    const sim::World before = world;
    try {
      if (!world.perform(*action)) break;
    } catch (const ContractViolation&) {
      break;  // the caller reports the error when it performs the action
    }
    press.performed(before, *action, world);
    if (!process_program_replies(world, programs, press)) break;
  }
  return press;
}

}  // namespace orrery::narration
