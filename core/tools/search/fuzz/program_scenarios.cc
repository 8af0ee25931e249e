// Implements the plan of a scenario for external nodes, the steps that its moves are made of, and its ending.
#include "search/fuzz/program_scenarios.h"

#include <algorithm>
#include <utility>

#include "base/seeded_random.h"
#include "base/text.h"
#include "script/console/show/world_terms.h"
#include "sim/world_lookups.h"

namespace orrery::fuzz {
namespace {

constexpr Nanos kLongestFirstElection = seconds(30);

Nanos in_whole_millis(std::int64_t nanos) {
  return millis(nanos / millis(1).value() + 1);
}

InvariantFilter expecting(InvariantFilter invariants, ExpectedProgress measured) {
  if (invariants.progress == ExpectedProgress::Measured) invariants.progress = measured;
  return invariants;
}

// The part of the lab says what to expect, and each scenario measures the timeout in its first election.
ProgramPace pace_of(const external_node::GoRaft& raft) {
  const bool has_log = raft.part >= external_node::LabPart::Log;
  return {.progress = has_log ? ExpectedProgress::Writes : ExpectedProgress::Leader};
}

}  // namespace

SeedResult search_program(const FuzzOptions& options, const sim::WorldConfig& config,
                          const ProgressCallback& progress_callback) {
  ScenarioPlayer player;
  const auto go_raft = external_node::go_raft_of(config.program);
  const ProgramPace pace =
      go_raft ? pace_of(*go_raft) : ProgramScenario(options, config, {}, player).measure();
  SeedResult out;
  for (std::uint64_t attempt = 0; !out.find && (attempt == 0 || player.work() < options.budget);
       ++attempt) {
    if (!progress_callback.lasts(player.work(), options.budget)) break;
    const std::uint64_t move = config.seed + 3 * attempt;
    sim::WorldConfig own = config;
    own.seed = config.seed + 1'000'000 * attempt;
    const bool is_large = below(draw(own.seed, Purpose::TestData, 4, 0), 6) == 0;
    if (options.members == 0 && (is_large || ProgramScenario::needs_five_members(move))) {
      own.members = 5;
    }
    ProgramScenario scenario(options, own, pace, player);
    out.find = scenario.generate(move);
    if (scenario.checked_run().first_warning()) out.has_warning = true;
    if (go_raft) out.go_raft.add(scenario.checked_run().world());
    ++player.work();  // a program that does nothing must use up the budget too
  }
  out.steps = player.work();
  return out;
}

ProgramScenario::ProgramScenario(const FuzzOptions& options, const sim::WorldConfig& config,
                                 ProgramPace pace, ScenarioPlayer& player)
    : options_(options),
      go_raft_(external_node::go_raft_of(config.program)),
      pace_(pace),
      player_(player),
      storms_(player.storms()),
      run_(config, expecting(options.invariants, pace.progress)),
      scenario_{config} {}

// The first member to time out has drawn a short timeout, and the longest is usually twice the shortest.
ProgramPace ProgramScenario::measure() {
  if (!wait_for(WaitKind::Elected, 0, kLongestFirstElection)) return pace_;
  pace_.timeout = std::max(in_whole_millis(2 * run_.world().now().value()), millis(20));
  if (go_raft_) return pace_;
  for (int tries = 0; tries < 3 && pace_.progress != ExpectedProgress::Writes; ++tries) {
    if (write(current_leader(), Sending::AndWait)) {
      pace_.progress = ExpectedProgress::Writes;
    } else {
      run_for(beat());  // a new leader may refuse requests at first
    }
  }
  return pace_;
}

std::optional<FuzzFind> ProgramScenario::generate(std::uint64_t move) {
  if (go_raft_) measure();
  play_move(move);
  repair();
  if (may_be_long() && chance(30)) {
    play_move(pick(1'000));
    repair();
  }
  if (!has_recovered()) await_recovery();
  ScenarioPlayer::finish(run_);
  if (!run_.found()) return std::nullopt;
  return FuzzFind{scenario_, run_.invariants(), *run_.found(), run_.world().steps(),
                  run_.first_warning()};
}

// -- choices

// Long scenarios shrink poorly when each step is slow, so a Go Raft's first seeds look for a short failure.
bool ProgramScenario::may_be_long() const {
  constexpr std::uint64_t kShortSeeds = 120;
  return !go_raft_ || scenario_.config.seed > kShortSeeds;
}

std::uint64_t ProgramScenario::pick(std::uint64_t bound) {
  return below(draw(scenario_.config.seed, Purpose::TestData, 3, ++draws_), bound);
}

ProgramScenario::MemberList ProgramScenario::others(std::uint32_t member) const {
  MemberList out;
  for (std::uint32_t no = 1; no <= run_.world().member_count(); ++no) {
    if (no != member) out.push_back(no);
  }
  return out;
}

std::uint32_t ProgramScenario::other_than(std::uint32_t member) {
  const MemberList all = others(member);
  return all.empty() ? member : all[static_cast<std::size_t>(pick(all.size()))];
}

Nanos ProgramScenario::beat() const {
  return in_whole_millis(pace_.timeout.value() / 4);
}

// -- lines

// Members that answer each other forever would make every further wait as costly as the one that was abandoned.
bool ProgramScenario::play(ScenarioLine line) {
  if (run_.found() || player_.storms() > storms_) return false;
  auto played = player_.play(run_, std::move(line));
  if (!played) return false;
  scenario_.lines.push_back(*std::move(played));
  return true;
}

void ProgramScenario::fault(SwarmFeature feature, std::string line) {
  if (may_inject(feature)) command(std::move(line));
}

bool ProgramScenario::may_inject(SwarmFeature feature) const {
  const bool persists = !go_raft_ || go_raft_->part >= external_node::LabPart::Persistence;
  if (feature == SwarmFeature::Crashes && !persists) return false;
  return !options_.only || options_.only->has(feature);
}

void ProgramScenario::hold(std::uint32_t from, std::uint32_t to) {
  fault(SwarmFeature::Delays, text("hold n{}->n{}{}", from, to, go_raft_ ? " Msg:Reply" : ""));
}

bool ProgramScenario::wait_for(WaitKind kind, std::uint32_t member, Nanos limit) {
  return play({.wait = {kind, member}, .limit = limit}) && scenario_.lines.back().wait.kind == kind;
}

void ProgramScenario::run_for(Nanos time) {
  wait_for(WaitKind::Time, 0, time);
}

// -- elections and faults

std::uint32_t ProgramScenario::current_leader() const {
  return sim::leader_number(run_.world());
}

std::uint32_t ProgramScenario::await_new_leader() {
  return wait_for(WaitKind::Elected, 0, timeouts(5)) ? current_leader() : 0;
}

std::uint32_t ProgramScenario::await_any_leader() {
  return current_leader() != 0 ? current_leader() : await_new_leader();
}

std::uint32_t ProgramScenario::await_candidate() {
  if (current_leader() != 0) run_for(beat());  // so that the logs are equal, and any member can win
  const std::uint32_t leader = current_leader();
  const bool partitions = leader != 0 && !may_inject(SwarmFeature::Crashes);
  if (partitions) fault(SwarmFeature::Cuts, text("partition n{}", leader));
  if (leader != 0) reboot({leader});
  const WaitTest test({WaitKind::Campaign}, run_.world());
  const bool has_come = wait_for(WaitKind::Campaign, 0, timeouts(3));
  if (partitions) command("heal");
  return has_come ? test.new_candidate(run_.world()) : 0;
}

std::uint32_t ProgramScenario::isolate(std::uint32_t member) {
  const std::uint32_t companion =
      run_.world().member_count() >= 5 && chance(70) ? other_than(member) : 0;
  command("heal");
  fault(SwarmFeature::Cuts, companion == 0 ? text("partition n{}", member)
                                           : text("partition n{} n{}", member, companion));
  return companion;
}

void ProgramScenario::reboot(const MemberList& members) {
  for (const std::uint32_t no : members) fault(SwarmFeature::Crashes, text("crash n{}", no));
  for (const std::uint32_t no : members) command(text("restart n{}", no));
}

// -- clients

// Each client has one request at a time, which a program's duplicate detection may rely on.
bool ProgramScenario::request(const std::string& command_line, std::uint32_t via, Sending sending,
                              std::uint32_t times) {
  if (go_raft_ && go_raft_->part == external_node::LabPart::Elections) return false;
  const auto is_busy = [&](std::uint32_t no) {
    const client::Client* found = sim::find_client(run_.world(), no);
    return found != nullptr && !found->open_calls().empty();
  };
  std::uint32_t no = 1;
  while (is_busy(no)) ++no;
  const std::size_t verb = command_line.find(' ');
  std::string line = command_line.starts_with("txn ")
                         ? text("txn --via=n{}{}", via, command_line.substr(verb))
                         : text("{} --via=n{}", command_line, via);
  if (no != 1) line = text("as c{}: {}", no, line);
  const Nanos limit = sending == Sending::AndWait ? timeouts(2) : Nanos(0);
  if (via == 0 || !play({.command = std::move(line), .limit = limit, .times = times})) return false;
  const client::Client* client = sim::find_client(run_.world(), no);
  const client::Call* call = client->calls().find(client->next_call() - 1);
  return call != nullptr && call->answer && !call->answer->error;
}

// No two commands write the same value, so that a read shows which one it saw.
bool ProgramScenario::write(std::uint32_t via, Sending sending, std::uint32_t times) {
  const std::uint64_t before = values_++;
  const std::uint64_t roll = before == 0 || times > 1 || go_raft_ ? 100 : pick(100);
  if (roll < 4) return request("del a", via, sending);
  if (roll < 12) {
    return request(text(R"(txn if value("a") = "{}" then put a {})", before, values_), via,
                   sending);
  }
  return request(text("put a {}", values_), via, sending, times);
}

// -- the ending

// A line that changes nothing is left out.
void ProgramScenario::repair() {
  command("heal");
  command("release");
  for (const std::uint32_t no : others(0)) command(text("restart n{}", no));
}

// The write and the read also expose an entry that was lost or replaced.
bool ProgramScenario::has_recovered() {
  for (int tries = 0; tries < 3; ++tries) {
    run_for(tries == 0 ? beat() : timeouts(1));
    const std::uint32_t leader = await_any_leader();
    if (leader == 0) continue;
    if (run_.invariants().progress < ExpectedProgress::Writes) return true;
    // Another key, so that the read still sees what the moves have written.
    if (!request(text("put b {}", ++values_), leader, Sending::AndWait)) continue;
    if (!go_raft_) request("get a", leader, Sending::AndWait);
    run_for(beat());
    if (current_leader() == leader && script::have_all_applied(run_.world(), leader)) return true;
  }
  return false;
}

// Gives the cluster all the time that ProgramProgress allows it.
void ProgramScenario::await_recovery() {
  if (run_.invariants().progress == ExpectedProgress::None) return;
  const Nanos limit = run_.program_progress().time_limit();
  run_for(limit);
  if (current_leader() == 0 || run_.invariants().progress != ExpectedProgress::Writes) return;
  command(text("as c{}: {}", script::kProbingClient, script::probing_write(current_leader())));
  run_for(Nanos(limit.value() / 2));
}

}  // namespace orrery::fuzz
