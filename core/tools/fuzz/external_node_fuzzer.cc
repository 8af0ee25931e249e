#include "tools/fuzz/external_node_fuzzer.h"

#include <array>
#include <optional>

#include "base/assert.h"
#include "base/seeded_random.h"
#include "base/text.h"
#include "script/console/client_submission.h"

namespace orrery::fuzz {
namespace {

using server::Member;
using server::ProgramState;
using sim::Action;

constexpr std::uint64_t kAskedKeys = 2;
// Losing a leader's messages provokes elections.
// units: per 10 messages, chosen by seed
constexpr std::array<std::uint64_t, 3> kLostOfLeader{8, 1, 4};
constexpr std::uint64_t kAsGood = 4;  // how many queued events count as equally next

bool leads(const sim::World& world, const server::Address& who) {
  const bool is_member =
      who.kind == server::Address::Kind::Member && who.no <= world.member_count();
  return is_member && world.member(who.no).up() && world.member(who.no).running().raft.is_leader();
}

// Reports whether the program saved or sent something in its last reply.
bool has_just_promised(const Member& member) {
  const ProgramState* program = member.program();
  if (program == nullptr || !member.up() || program->answers.empty()) return false;
  const std::string& said = program->answers.back();
  return said.find("\"save\"") != std::string::npos || said.find("\"send\"") != std::string::npos;
}

// Returns the next timer of another member, so that a member that is asked for its vote also campaigns.
std::optional<Action> next_timer(const sim::World& world, std::uint32_t but) {
  for (const auto& [row, on] : world.event_queue()) {
    const bool is_timer = row.subject.kind == sim::Subject::Kind::Lane &&
                          row.subject.lane.kind == server::LaneKind::Timer;
    if (is_timer && row.subject.owner != but) return sim::action_of(world, row.subject);
  }
  return std::nullopt;
}

// The message between members that the event delivers, if another one is behind it.
std::optional<sim::MessageId> overtakable(const sim::World& world, const Action& event) {
  const auto* deliver = get_if<sim::Deliver>(&event);
  if (deliver == nullptr || deliver->message.channel != server::Channel::General) {
    return std::nullopt;
  }
  const sim::MessageId& message = deliver->message;
  const sim::ChannelId channel{message.from, message.to, message.channel};
  if (world.network().channels().find(channel)->queue.size() < 2) return std::nullopt;
  return message;
}

}  // namespace

ExternalNodeFuzzer::ExternalNodeFuzzer(const sim::WorldConfig& config, std::uint64_t seed,
                                       const InvariantFilter& invariants)
    : seed_(seed), recorder_(config, invariants) {}

void ExternalNodeFuzzer::play(std::uint64_t steps, const ProgressCallback& progress_callback) {
  while (!recorder_.run().found() && world().steps() < steps &&
         progress_callback.lasts(world().steps(), steps)) {
    step();
  }
}

std::uint64_t ExternalNodeFuzzer::pick(std::uint64_t bound) {
  return below(draw(seed_, Purpose::TestData, 3, ++draws_), bound);
}

std::uint32_t ExternalNodeFuzzer::some_member() {
  return static_cast<std::uint32_t>(pick(world().member_count())) + 1;
}

void ExternalNodeFuzzer::ask(const std::string& line) {
  const auto action = script::parse_any_action(line, world());
  check(action.has_value(), "the fuzzer's lines are commands");
  perform(*action);
}

void ExternalNodeFuzzer::crash(std::uint32_t member) {
  disk::CrashOutcome survivors;
  const std::uint64_t dice = pick(3);
  if (dice == 1) survivors.writes = disk::KeepAll{};
  if (dice == 2) survivors.writes = disk::KeepTorn{.pieces = static_cast<std::uint32_t>(pick(8))};
  perform(sim::Crash{.member = member, .survivors = survivors});
}

// Cuts one member off from another or from all, or heals all links.
void ExternalNodeFuzzer::cut_or_heal() {
  const std::uint32_t count = world().member_count();
  const auto cuts = world().network().cuts();
  for (const auto& [link, is_cut] : cuts) perform(sim::HealLink{link.first, link.second});
  if (!cuts.empty() || count == 1) return;
  const std::uint32_t one = some_member();
  const auto at = server::member_address(one);
  if (pick(3) != 0) return perform(sim::Cut{at, server::member_address(one % count + 1)});
  for (std::uint32_t no = 1; no <= count; ++no) {
    if (no == one) continue;
    perform(sim::Cut{at, server::member_address(no)});
    perform(sim::Cut{server::member_address(no), at});
  }
}

void ExternalNodeFuzzer::send_request() {
  const std::uint64_t key = pick(kAskedKeys);
  const std::string who = text("c{}", 1 + pick(3));
  const std::string where = text("--endpoints=n{}", some_member());
  const std::uint64_t dice = pick(10);
  if (dice < 4) return ask(text("{} put k{} {} {}", who, key, ++values_, where));
  if (dice < 8) return ask(text("{} get k{} {}", who, key, where));
  if (dice < 9) return ask(text("{} del k{} {}", who, key, where));
  ask(text(R"({} txn {} if value("k{}") = "{}" then put k{} {})", who, where, key, values_, key,
           values_ + 1));
  ++values_;
}

void ExternalNodeFuzzer::step() {
  if (const auto fault = choose_restart_or_crash()) return perform(*fault);
  const std::uint64_t dice = pick(1000);
  if (dice < 8) return crash(some_member());
  if (dice < 30) return send_request();
  if (dice < 36) return cut_or_heal();
  const auto next = world().next();
  if (!next) return send_request();
  const Action chosen = choose_event(*next);
  if (const auto fault = choose_message_fault(chosen)) return perform(*fault);
  // A channel is FIFO, so a message is overtaken by moving it to the back.
  if (const auto message = overtakable(world(), chosen); message && pick(4) == 0) {
    perform(sim::Duplicate{*message});
    return perform(sim::Drop{*message});
  }
  remember_acting_member(chosen);
  perform(chosen);
}

std::optional<Action> ExternalNodeFuzzer::choose_restart_or_crash() {
  for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
    const Member& member = world().member(no);
    if (member.up()) continue;
    // Usually restart at once, so that lost state shows while the others still remember it.
    if (pick(10) < 7 || pick(30) == 0) return Action(sim::Restart{.member = no});
  }
  if (hot_ != 0 && world().member(hot_).up() && has_just_promised(world().member(hot_)) &&
      pick(7) == 0) {
    return Action(sim::Crash{.member = hot_, .survivors = {}});
  }
  return std::nullopt;
}

// Usually takes the first queued event, and sometimes one shortly after it or another member's timer.
Action ExternalNodeFuzzer::choose_event(const Action& next) {
  Action chosen = next;
  std::uint64_t skip = pick(3) == 0 ? pick(kAsGood) : 0;
  for (const auto& [row, on] : world().event_queue()) {
    if (world().held().contains(row.subject)) continue;
    chosen = sim::action_of(world(), row.subject);
    if (skip-- == 0) break;
  }
  if (met_ != 0 && pick(2) == 0) {
    const auto timer = next_timer(world(), met_);
    if (timer) chosen = *timer;
  }
  return chosen;
}

// Sometimes replaces the delivery of a message between members with its loss or duplication.
std::optional<Action> ExternalNodeFuzzer::choose_message_fault(const Action& event) {
  const auto* deliver = get_if<sim::Deliver>(&event);
  if (deliver == nullptr || deliver->message.channel != server::Channel::General) {
    return std::nullopt;
  }
  const std::uint64_t lost = leads(world(), deliver->message.from) ? kLostOfLeader[seed_ % 3] : 1;
  if (pick(10) < lost) return Action(sim::Drop{deliver->message});
  if (pick(40) == 0) return Action(sim::Duplicate{deliver->message});
  return std::nullopt;
}

// The next step may crash the member that acts in this one, or make another member campaign against it.
void ExternalNodeFuzzer::remember_acting_member(const Action& event) {
  const auto* deliver = get_if<sim::Deliver>(&event);
  const auto* lane = get_if<sim::RunLane>(&event);
  const bool is_timer = lane != nullptr && lane->lane.kind == server::LaneKind::Timer;
  met_ = is_timer && !leads(world(), server::member_address(lane->member)) ? lane->member : 0;
  hot_ = deliver != nullptr && deliver->message.to.kind == server::Address::Kind::Member
             ? deliver->message.to.no
         : lane != nullptr ? lane->member
                           : 0;
}

}  // namespace orrery::fuzz
