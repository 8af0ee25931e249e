#include "search/fuzz/scenario_generator.h"

#include <array>
#include <numeric>
#include <utility>

#include "base/seeded_random.h"
#include "base/text.h"
#include "server/simulator/select_choice.h"
#include "sim/world_lookups.h"

namespace orrery::fuzz {
namespace {

constexpr std::size_t kMaxLines = 40;  // before the ending

struct AreaRow {
  FuzzArea area;
  SwarmFeatures needs;  // any one of them
  std::uint64_t weight;
  bool needs_peers;
};

constexpr SwarmFeatures kOutages{SwarmFeature::Crashes, SwarmFeature::Cuts};
constexpr SwarmFeatures kAuthFeatures{SwarmFeature::Roles, SwarmFeature::Passwords};

constexpr std::array kAreaRows{
    AreaRow{FuzzArea::Elections, kOutages, 5, true},
    AreaRow{FuzzArea::Reads, {}, 4, true},
    AreaRow{FuzzArea::Snapshots, kOutages, 5, true},
    AreaRow{FuzzArea::Storage, {SwarmFeature::Compactions, SwarmFeature::Defrags}, 5, false},
    AreaRow{FuzzArea::Watches, {SwarmFeature::Watches}, 3, false},
    AreaRow{FuzzArea::Leases, {SwarmFeature::Leases}, 4, false},
    AreaRow{FuzzArea::Auth, kAuthFeatures, 1, false},
    AreaRow{FuzzArea::Members, {SwarmFeature::Members}, 4, true},
};

// etcd refuses membership changes until the members have been connected for five seconds.
constexpr Nanos kUntilHealthy = seconds(6);

void keep_only_service_areas(std::vector<std::uint64_t>& weights) {
  for (std::size_t row = 0; row < weights.size(); ++row) {
    if (weights[row] != 0) weights[row] = kAreaRows[row].area > FuzzArea::Snapshots ? 1 : 0;
  }
}

}  // namespace

std::span<const ScenarioGenerator::Move> ScenarioGenerator::moves() {
  using enum SwarmFeature;
  using Area = FuzzArea;
  using G = ScenarioGenerator;
  static constexpr std::array kMoves{
      Move{Area::Any, {}, 8, &G::write},
      Move{Area::Any, {}, 1, &G::read},
      Move{Area::Any, {}, 1, &G::burst},
      Move{Area::Any, {}, 3, &G::pass_time},
      Move{Area::Any, {Crashes}, 1, &G::crash},
      Move{Area::Any, {Crashes}, 3, &G::reboot_target},
      Move{Area::Any, {Cuts}, 3, &G::partition},
      Move{Area::Any, {Stalls}, 2, &G::hold_lane},
      Move{Area::Any, {Stalls}, 3, &G::stall_target},
      Move{Area::Any, {Disks}, 3, &G::fail_disk},
      Move{Area::Any, {Delays}, 1, &G::degrade_link},
      Move{Area::Any, {Delays}, 3, &G::hold_link},
      Move{Area::Any, {Delays}, 3, &G::disturb_queue},
      Move{Area::Any, {Clocks}, 1, &G::change_clock},
      Move{Area::Any, {Leaders}, 2, &G::move_leader},
      Move{Area::Any, kOutages, 1, &G::depose_leader},
      Move{Area::Any, {}, 3, &G::repair_one},
      Move{Area::Elections, kOutages, 16, &G::depose_leaders},
      Move{Area::Elections, {Leaders}, 4, &G::campaign},
      Move{Area::Reads, {}, 3, &G::read},
      Move{Area::Reads, {Cuts}, 14, &G::strand_leader},
      Move{Area::Reads, {}, 4, &G::write_then_read},
      Move{Area::Reads, kOutages, 8, &G::depose_leader},
      Move{Area::Snapshots, kOutages, 12, &G::catch_up_by_snapshot},
      Move{Area::Storage, {}, 4, &G::write},
      Move{Area::Storage, {Crashes, Favours}, 7, &G::interrupted_write},
      Move{Area::Storage, {Compactions}, 10, &G::compact},
      Move{Area::Storage, {Defrags}, 5, &G::defragment},
      Move{Area::Storage, {Defrags}, 6, &G::reclaim_space},
      Move{Area::Watches, {Watches}, 12, &G::watch},
      Move{Area::Watches, {Watches}, 5, &G::nudge_watch},
      Move{Area::Watches, {Compactions}, 4, &G::compact},
      Move{Area::Leases, {Leases}, 3, &G::grant_lease},
      Move{Area::Leases, {Leases}, 10, &G::use_lease},
      Move{Area::Leases, {Leases}, 7, &G::renew_for_a_while},
      Move{Area::Leases, {Stalls}, 6, &G::stall_target},
      Move{Area::Auth, kAuthFeatures, 10, &G::change_auth},
      Move{Area::Auth, {}, 3, &G::read},
      Move{Area::Auth, {}, 2, &G::burst},
      Move{Area::Members, {SwarmFeature::Members}, 20, &G::change_members},
      Move{Area::Members, {SwarmFeature::Members}, 6, &G::rotate_members},
      Move{Area::Members, {Cuts}, 5, &G::split_by_configuration},
  };
  return kMoves;
}

ScenarioGenerator::ScenarioGenerator(const FuzzOptions& options, std::uint64_t seed,
                                     std::uint64_t attempt, ScenarioPlayer& player)
    : options_(options),
      player_(player),
      seed_(seed),
      attempt_(attempt),
      storms_(player.storms()),
      scenario_{plan()},
      run_(scenario_.config, options.invariants) {}

std::optional<FuzzFind> ScenarioGenerator::generate() {
  begin();
  if (scenario_.config.settings.leases.checkpoints) {
    let_leases_age();
  } else if (has(SwarmFeature::Alarms)) {
    run_out_of_space();
  } else {
    choose_moves();
    for (std::uint64_t left = 1 + pick(one_of<std::uint64_t>({4, 8, 12})); left > 0; --left)
      play_move();
    if (has_overlap()) overlap_writes();
    end();
  }
  if (!run_.found()) return std::nullopt;
  return FuzzFind{scenario_, options_.invariants, *run_.found(), world().steps()};
}

// -- choices

std::uint64_t ScenarioGenerator::pick(std::uint64_t bound) {
  return below(draw(seed_, Purpose::Fault, attempt_, ++draws_), bound);
}

// Returns weights.size() if all are 0.
std::size_t ScenarioGenerator::pick_weighted(std::span<const std::uint64_t> weights) {
  std::uint64_t roll = pick(std::accumulate(weights.begin(), weights.end(), std::uint64_t{0}));
  std::size_t at = 0;
  for (; at < weights.size() && roll >= weights[at]; ++at) roll -= weights[at];
  return at;
}

std::uint32_t ScenarioGenerator::leader() const {
  return sim::leader_number(world());
}

ScenarioGenerator::Members ScenarioGenerator::running(std::uint32_t except) const {
  Members out;
  for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
    if (no != except && world().member(no).up()) out.push_back(no);
  }
  return out;
}

std::uint32_t ScenarioGenerator::any_member(std::uint32_t except) {
  const Members all = running(except);
  return all.empty() ? 1 : all[pick(all.size())];
}

std::uint32_t ScenarioGenerator::target() {
  if (chance(65) && sim::find_running(world(), victim_) != nullptr) return victim_;
  return chance(60) && leader() != 0 ? leader() : any_member();
}

std::uint32_t ScenarioGenerator::endpoint() {
  return chance(55) && leader() != 0 ? leader() : any_member();
}

// -- lines

bool ScenarioGenerator::play(ScenarioLine line) {
  auto played = is_over() ? std::nullopt : player_.play(run_, std::move(line));
  if (!played) return false;
  scenario_.lines.push_back(*std::move(played));
  return true;
}

bool ScenarioGenerator::wait(WaitCondition condition, Nanos limit) {
  return play({.wait = std::move(condition), .limit = limit});
}

bool ScenarioGenerator::call(std::string line) {
  if (!play({.command = std::move(line), .limit = millis(20)})) return false;
  if (scenario_.lines.back().limit == Nanos(0)) idle(millis(10));
  return true;
}

bool ScenarioGenerator::repeat(std::uint64_t times, std::string line) {
  return play({.command = std::move(line),
               .limit = millis(20),
               .times = static_cast<std::uint32_t>(times)});
}

void ScenarioGenerator::request(std::string line) {
  const bool is_interrupted = chance(interrupt_percent_);
  if (!is_interrupted && chance(88)) {
    call(std::move(line));
  } else if (command(std::move(line)) && is_interrupted) {
    interrupt(one_of({millis(10), millis(40), millis(120)}));
  }
}

// -- the plan

sim::WorldConfig ScenarioGenerator::plan() {
  choose_areas();
  choose_features();
  interrupt_percent_ = one_of<std::uint64_t>({5, 20, 40, 60});
  FuzzOptions sized = options_;
  if (sized.members == 0) sized.members = choose_size();
  // A rule may be switched off for a member that a smaller cluster lacks.
  auto config = config_of(sized, seed_);
  if (!config) config = config_of(options_, seed_);
  choose_settings(*config);
  return *std::move(config);
}

void ScenarioGenerator::choose_areas() {
  const SwarmFeatures allowed = options_.only.value_or(SwarmFeatures::all());
  std::vector<std::uint64_t> weights;
  for (const AreaRow& row : kAreaRows) {
    const bool fits = options_.members != 1 || !row.needs_peers || row.area == FuzzArea::Members;
    weights.push_back(fits && allowed.has_any(row.needs) ? row.weight : 0);
  }
  for (int left = one_of({1, 1, 1, 1, 1, 1, 2, 2, 3}); left > 0; --left) {
    const std::size_t at = pick_weighted(weights);
    if (at == weights.size()) return;
    areas_ |= 1U << static_cast<unsigned>(kAreaRows[at].area);
    weights[at] = 0;
    // Snapshots carry the state of every service and auth guards each, so they are mostly combined with one.
    if (left == 1 && (has_only(FuzzArea::Snapshots) || has_only(FuzzArea::Auth)) && chance(60)) {
      keep_only_service_areas(weights);
      ++left;
    }
  }
}

void ScenarioGenerator::choose_features() {
  using enum SwarmFeature;
  features_ = SwarmFeatures::all();
  for (const SwarmFeature fault : {Crashes, Cuts, Stalls, Delays, Favours, Leaders}) {
    if (chance(50)) features_.drop(fault);
  }
  if (chance(88)) features_.drop(Clocks);
  if (chance(has(FuzzArea::Storage) ? 70 : 88)) features_.drop(Disks);
  const bool needs_outages =
      has(FuzzArea::Elections) || has(FuzzArea::Snapshots) || has(FuzzArea::Reads);
  if (needs_outages && (!has(Crashes) || chance(50))) features_.add(Cuts);
  if ((has(FuzzArea::Storage) || has(FuzzArea::Members)) && chance(50)) features_.add(Crashes);
  if (has(FuzzArea::Members) && chance(50)) features_.add(Cuts);
  const auto add_outside_elections = [&](SwarmFeature fault) {
    if (!has(FuzzArea::Elections) && chance(35)) features_.add(fault);
  };
  add_outside_elections(Stalls);
  add_outside_elections(Favours);
  features_.keep_only(options_.only.value_or(SwarmFeatures::all()));
  choose_alarms();
}

void ScenarioGenerator::choose_alarms() {
  using enum SwarmFeature;
  if (!may_fill_quota() || chance(25)) features_.drop(Alarms);
  // Alarms and permissions are the two things that can keep an entry from the store.
  if (has(Alarms) && features_.has_any(kAuthFeatures) && wide_chance(50))
    areas_ |= 1U << static_cast<unsigned>(FuzzArea::Auth);
}

std::uint32_t ScenarioGenerator::choose_size() {
  // With an even number, half of the voters are no majority, and one removal changes the majority's size.
  if (!has_only(FuzzArea::Any) && wide_chance(has(FuzzArea::Members) ? 35 : 10))
    return one_of<std::uint32_t>({2, 2, 4});
  if (has(FuzzArea::Members)) return one_of<std::uint32_t>({1, 2, 3, 3, 3, 3, 4, 5});
  if (has(FuzzArea::Elections) || has(FuzzArea::Reads)) return chance(80) ? 3 : 5;
  return has(FuzzArea::Snapshots) || chance(55) ? 3 : 1;
}

// Small limits make a short scenario reach snapshots, compactions of several batches and partial appends.
void ScenarioGenerator::choose_settings(sim::WorldConfig& config) {
  server::Settings& settings = config.settings;
  if (has(FuzzArea::Snapshots) || chance(has(FuzzArea::Members) ? 45 : 25)) {
    settings.snapshots.count = 3 + pick(4);
    settings.snapshots.catch_up_entries = 1;
  }
  if (has(FuzzArea::Storage)) {
    settings.compaction.batch = one_of<std::int64_t>({1, 2, 3, 1000});
    const bool can_compare = config.members > 1 && config.version >= server::Version::V3_5;
    if (can_compare && chance(40)) settings.checks.compactions_every = seconds(1);
  }
  if (chance(has(FuzzArea::Elections) ? 50 : 10)) settings.raft.max_append_entries = 1;
  if (has(FuzzArea::Elections) && chance(40))
    settings.raft.pre_vote = config.version == server::Version::V3_4;
  if (has(FuzzArea::Members) && chance(70)) settings.members.strict_reconfig = false;
  if (has(SwarmFeature::Alarms)) settings.store.quota_bytes = 60'000;
  if (config.members > 1 && wide_chance(50)) choose_timeouts(settings.raft);
  // Checkpoints are five minutes apart. Rare heartbeats make the time pass in fewer steps.
  if (has_only(FuzzArea::Leases) && config.members > 1 && chance(7) && attempt_ > 0) {
    settings.leases.checkpoints = true;
    settings.raft.tick = millis(500);
  }
}

// etcd's other waits are fixed, such as the half second before a read is retried or the second for which a removed
// member lives on. A short election timeout fits a whole election into them.
void ScenarioGenerator::choose_timeouts(server::RaftSettings& raft) {
  raft.tick = one_of({millis(100), millis(100), millis(50), millis(30)});
  raft.election_ticks = one_of({5, 5, 7, 10});
}

// -- the scenario

void ScenarioGenerator::begin() {
  victim_ = any_member();
  // The first election is the only one in which all logs and terms are equal.
  if (has(FuzzArea::Elections) && chance(20) && attempt_ > 0)
    return static_cast<void>(await_election());
  if (!wait({WaitKind::Settled}, kSettleLimit)) return;
  const server::Settings& settings = scenario_.config.settings;
  if (settings.leases.checkpoints) return;
  if (has(FuzzArea::Members) && settings.members.strict_reconfig) idle(kUntilHealthy);
  if (has(SwarmFeature::Favours) && chance(25)) {
    const server::SelectRow& row = server::select_table()[pick(server::select_table().size())];
    const std::string_view choice = row.cases[1 + pick(row.cases.size() - 1)];
    command(text("select n{} {} {}", endpoint(), row.name, choice));
  }
  if (has(FuzzArea::Snapshots) || chance(50)) victim_ = any_member(leader());
  // Few scenarios are about auth, but every seed should write to the auth store once.
  if (attempt_ == 0 && has(SwarmFeature::Roles) && call("role add reader")) idle(millis(110));
  prepare_areas();
}

// Creates the state that the moves of the chosen areas work on.
void ScenarioGenerator::prepare_areas() {
  if (has(FuzzArea::Auth) && chance(has(FuzzArea::Snapshots) ? 20 : 80)) enable_auth();
  if (has(FuzzArea::Leases)) grant_lease();
  if (has(FuzzArea::Members) && chance(30)) add_member();
  if (has(FuzzArea::Watches) && chance(60)) watch();
  if (has_only(FuzzArea::Any)) repeat(1 + pick(6), "put a $value");
  if (has(FuzzArea::Storage) || has(FuzzArea::Watches)) {
    for (std::uint64_t left = pick(4); left > 0; --left) call(some_write());
  }
  if (has(FuzzArea::Watches) && has(SwarmFeature::Stalls) &&
      chance(has_only(FuzzArea::Watches) ? 35 : 8))
    congest_watch();
}

void ScenarioGenerator::choose_moves() {
  for (const Move& move : moves()) {
    const auto factor = one_of<std::uint64_t>({move.area == FuzzArea::Any ? 0U : 1U, 1, 2, 4});
    const bool is_on = has(move.area) && features_.has_any(move.needs);
    move_weights_.push_back(is_on ? move.weight * factor : 0);
  }
  move_weights_.front() += 1;
}

void ScenarioGenerator::play_move() {
  if (is_over() || move_weights_.empty() || scenario_.lines.size() >= kMaxLines) return;
  // Most moves are wasted on a cluster that cannot serve.
  if (!has_running_majority(world()) && chance(80)) restart_all();
  if (leader() == 0 && !has(FuzzArea::Elections) && chance(60))
    wait({WaitKind::Elected}, seconds(3));
  (this->*moves()[pick_weighted(move_weights_)].play)();
}

void ScenarioGenerator::let_leases_age() {
  call("lease grant 3000");
  for (int round = 0; round < 4; ++round) {
    if (chance(60)) idle(seconds(400));
    if (chance(25)) call("lease keep-alive $lease0 --once");
    if (has(SwarmFeature::Leaders)) move_leader_to(any_member(leader()));
  }
  wait({WaitKind::Settled}, kSettleLimit);
}

void ScenarioGenerator::pass_time() {
  if (has(FuzzArea::Leases) && chance(60)) {
    idle(one_of({millis(900), millis(1500), millis(2500), seconds(4)}));
  } else {
    idle(one_of({millis(2), millis(10), millis(110), millis(110), millis(250), millis(1500)}));
  }
}

// A majority has to carry on without the others, perhaps after a rolling restart with another setting.
void ScenarioGenerator::lose_minority() {
  if (scenario_.config.settings.raft.pre_vote == false && chance(60)) {
    // Without pre-vote, a member that is away raises its term.
    if (has(SwarmFeature::Cuts) && world().network().cuts().empty()) isolate(any_member(leader()));
    call("put a $value" + at(leader()) + admin());
    idle(seconds(3));
    for (const std::uint32_t no : running()) {
      if (command(crash_command(no))) command(text("restart n{} --pre-vote", no));
    }
  }
  if (running().size() == world().member_count()) {
    command(crash_command(leader() != 0 ? leader() : any_member()));
  }
  repair_all();
  if (has_running_majority(world()) && !wait({WaitKind::Elected}, seconds(3)))
    run_.check_progress();
}

void ScenarioGenerator::end() {
  const bool may_crash = has(SwarmFeature::Crashes) && world().member_count() > 1;
  if (may_crash && has(SwarmFeature::Recoveries) && chance(has(FuzzArea::Members) ? 15 : 1)) {
    return force_new_cluster();
  }
  const bool tests_elections = has(FuzzArea::Elections) || has(FuzzArea::Members);
  if (may_crash && world().member_count() > 2 && chance(tests_elections ? 40 : 10)) lose_minority();
  repair_all();
  restart_all();
  join_added_members();
  // Settling waits for lost requests to time out, and the checks after each step suffice for Raft itself.
  if (has_only(FuzzArea::Elections) && leader() != 0 && chance(70)) {
    idle(millis(250));
    return;
  }
  wait({WaitKind::Settled}, has_running_majority(world()) ? kSettleLimit : millis(100));
  expose_damage();
  if (!is_over()) ScenarioPlayer::finish(run_);
}

void ScenarioGenerator::expose_damage() {
  const std::uint64_t steps = world().steps();
  if (leader() == 0) return;
  if (scenario_.config.settings.checks.compactions_every != Nanos(0)) idle(seconds(2));
  if (options_.only.value_or(SwarmFeatures::all()).has(SwarmFeature::Leaders) &&
      chance(has(FuzzArea::Snapshots) ? 60 : 25)) {
    move_leader_to(victim_);
  }
  // An expired lease counts as overdue after three attempts to revoke it.
  if (has(SwarmFeature::Leases) && chance(leader() == victim_ && has(FuzzArea::Auth) ? 60 : 2)) {
    call("lease grant 2" + at(any_member(leader())) + admin());
    idle(seconds(13));
    wait({WaitKind::Settled}, seconds(1));
  }
  if (has(SwarmFeature::Crashes) && chance(has(FuzzArea::Elections) ? 10 : 60)) {
    if (chance(60)) idle(millis(110));
    reboot(sim::find_running(world(), victim_) != nullptr && chance(80) ? victim_ : any_member());
    wait({WaitKind::Settled}, seconds(5));
  }
  if (chance(60)) call(some_write());
  if (has(FuzzArea::Watches)) call("put a $value" + at(leader()) + admin());
  if (chance(30)) call(some_read());
  if (world().steps() > steps) wait({WaitKind::Settled}, seconds(8));
}

}  // namespace orrery::fuzz
