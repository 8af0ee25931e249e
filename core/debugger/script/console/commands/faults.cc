// Implements the fault injection commands for members and the network: crashes, restarts, clock changes and
// partitions.
#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "compat/safety_rule_table.h"
#include "script/console/commands/campaign.h"
#include "script/console/commands/command_groups.h"
#include "script/console/commands/name_lookup.h"
#include "script/console/commands/run_to_point.h"
#include "script/console/commands/server_flag_rows.h"
#include "script/console/interpreter.h"
#include "script/console/release_options.h"
#include "script/console/syntax/earlier_meaning.h"
#include "script/faults/fault_actions.h"
#include "sim/armed_crash.h"

namespace orrery::script {
namespace {

using server::Address;

template <class Action>
Result<Actions> one_action(Action action) {
  return Actions{{sim::Action(std::move(action))}};
}

struct Timer {
  std::string_view name;
  server::LaneKind lane;
};

constexpr std::array kTimers{
    Timer{"tick", server::LaneKind::Node},
    Timer{"commit", server::LaneKind::Commit},
    Timer{"sync-watchers", server::LaneKind::SyncWatchers},
    Timer{"sync-victims", server::LaneKind::SyncVictims},
    Timer{"compact", server::LaneKind::Compact},
};

Result<Actions> fire(const sim::World& world, const Arguments& arguments) {
  const auto member = member_of(world, arguments.text("MEMBER"));
  if (!member) return fail(member.error());
  const std::string name = arguments.text("TIMER");
  const auto timer = std::ranges::find(kTimers, name, &Timer::name);
  if (timer == kTimers.end()) {
    std::string known;
    for (const Timer& each : kTimers) known += (known.empty() ? "" : ", ") + std::string(each.name);
    return fail(Errc::NotFound, text("there is no timer {}; expected one of {}", name, known));
  }
  return one_action(sim::RunLane{*member, server::LaneId{.kind = timer->lane}});
}

Result<Actions> crash_now(const sim::World& world, const Arguments& arguments) {
  const auto member = member_of(world, arguments.text("MEMBER"));
  if (!member) return fail(member.error());
  disk::CrashOutcome survivors;
  if (arguments.has("all")) survivors.writes = disk::KeepAll{};
  if (arguments.has("torn")) {
    survivors.writes = disk::KeepTorn{static_cast<std::uint32_t>(arguments.count("N", 0))};
  }
  return one_action(sim::Crash{.member = *member, .survivors = survivors});
}

Result<Actions> crash(const sim::World& world, const Arguments& arguments) {
  auto now = crash_now(world, arguments);
  if (!now || !arguments.has("POINT")) return now;
  return fail(
      Errc::Unsupported,
      text("cannot wait for the crash point (failpoint) {} while the cluster runs in real time",
           arguments.text("POINT")));
}

Result<Actions> arm_crash(const sim::World& world, const Arguments& arguments) {
  const auto now = crash_now(world, arguments);
  if (!now) return now;
  const auto& planned = get<sim::Crash>(now->all.front());
  if (!world.member(planned.member).up())
    return fail(Errc::InvalidState, text("n{} is already down", planned.member));
  const auto point = server::find_crash_point(arguments.text("POINT"));
  if (!point) return fail(point.error());
  return one_action(sim::arming_of({.crash = planned, .point = point->name}));
}

Result<void> check_crash(const Arguments& arguments) {
  if (arguments.is_on("--arm") && arguments.has("PERIOD")) {
    return fail_at(arguments.place(),
                   "--arm cannot have a duration; write `when n2:walBeforeSync crash n2 for 2s`");
  }
  if (!arguments.is_on("--arm") || arguments.has("POINT")) return {};
  return fail_at(arguments.place(),
                 "--arm needs the failpoint to wait for, as in `crash n2 at walBeforeSync --arm`");
}

Result<void> crash_at(Interpreter& on, const Arguments& arguments) {
  if (arguments.is_on("--arm")) return on.perform_aloud(arm_crash(on.world(), arguments));
  const auto is_there = run_to_point(on, arguments);
  if (!is_there) return fail(is_there.error());
  return *is_there ? on.perform_aloud(crash_now(on.world(), arguments)) : Result<void>();
}

// The flags change the member's release, bugs and settings. Anything that they omit stays as it was.
// `Start` is sim::Restart or sim::Join, and `own` is the release that the member has without them.
template <class Start>
Result<Actions> with_start_flags(Start out, const server::Release& own, std::uint32_t model,
                                 const Arguments& arguments) {
  const std::string version = arguments.text("--as");
  const std::string preset = arguments.text("--preset");
  const std::string bugs = arguments.text("--bug");
  const bool exact = is_exact(exact_flag_in(arguments), model);
  const auto flags = server_flags_in(arguments);
  if (!flags) return fail(flags.error());
  out.flags = *flags;
  std::string notice;
  if (!version.empty()) {
    const auto found = server::find_release(version);
    if (!found) return fail(found.error());
    out.as = found->release.line;
    if (exact) out.patch = found->release.patch;
    notice = found->notice;
  }
  if (preset.empty() && bugs.empty()) return Actions{.all = {out}, .notice = notice, .already = {}};
  std::string release = version;
  if (preset.empty() && version.empty()) release = word_of(own);
  const auto binaries = binaries_of(release, preset, bugs, out.member, exact, model);
  if (!binaries) return fail(binaries.error());
  if (!preset.empty()) {
    out.as = binaries->release.line;
    out.patch = binaries->release.patch;
  }
  out.bugs = binaries->bugs.empty() ? server::BugSet{} : binaries->bugs.back();
  return Actions{.all = {out}, .notice = binaries->notice, .already = {}};
}

Result<Actions> restart(const sim::World& world, const Arguments& arguments) {
  const auto no = member_of(world, arguments.text("MEMBER"));
  if (!no) return fail(no.error());
  sim::Restart start{.member = *no, .force_new_cluster = arguments.is_on("--force-new-cluster")};
  const bool drops_bugs = arguments.has("--as") && !has_earlier_meaning(world.config());
  if (drops_bugs && !world.member(*no).plan().bugs.empty()) start.bugs = server::BugSet{};
  if (arguments.text("--initial-cluster-state") == "existing" && sim::is_wiped(world.member(*no))) {
    return with_start_flags(sim::Join{.member = *no, .bugs = start.bugs},
                            world.member(*no).plan().release(), world.config().settings.model(),
                            arguments);
  }
  return with_start_flags(start, world.member(*no).plan().release(),
                          world.config().settings.model(), arguments);
}

Result<Actions> join(const sim::World& world, const Arguments& arguments) {
  const std::string name = arguments.text("MEMBER");
  sim::Join start{.member = whole_number<std::uint32_t>(name.substr(1)).value_or(0)};
  // The simulator says which member may join next.
  if (start.member == 0 || start.member > world.member_count() + 1) return one_action(start);
  // As in `cluster`, --as selects a release without its bugs.
  if (!arguments.text("--as").empty()) start.bugs = server::BugSet{};
  const std::uint32_t like = start.member <= world.member_count() ? start.member : 1;
  return with_start_flags(start, world.member(like).plan().release(),
                          world.config().settings.model(), arguments);
}

Result<Actions> send_sigterm(const sim::World& world, const Arguments& arguments) {
  const auto no = member_of(world, arguments.text("MEMBER"));
  if (!no) return fail(no.error());
  return one_action(sim::MemberFault{.member = *no, .what = sim::StopProcess{}});
}

Result<void> stop_gracefully(Interpreter& on, const Arguments& arguments) {
  const auto no = member_of(on.world(), arguments.text("MEMBER"));
  if (auto sent = on.perform_aloud(send_sigterm(on.world(), arguments)); !sent) return sent;
  auto has_exited = parse_invariant(text("n{}.status != up", *no));
  if (!has_exited) return fail(has_exited.error());
  const auto stop =
      on.advance(stop_when::Holds{std::move(*has_exited)}, on.world().now() + seconds(30).value());
  if (!stop) return fail(stop.error());
  if (*stop == RunStop::Reached || *stop == RunStop::Break) return {};
  return fail(Errc::Budget,
              text("n{0} did not shut down within 30s, because it cannot finish its work; "
                   "`release` what is held, or use `crash n{0}`",
                   *no));
}

// Accepts "150" or "150%". The simulator rejects impossible rates.
std::uint32_t percent_of(std::string_view word) {
  return whole_number<std::uint32_t>(word.substr(0, word.find('%'))).value_or(UINT32_MAX);
}

Result<Actions> clock(const sim::World& world, const Arguments& arguments) {
  const std::string name = arguments.text("MEMBER");
  const auto member = member_of(world, name);
  if (!member) return fail(member.error());
  const std::uint32_t pace = percent_of(arguments.text("PERCENT"));
  const sim::Clock* known = world.clocks().find(*member);
  if ((known == nullptr ? sim::kRightPace : known->pace()) == pace) {
    return Actions{.all = {}, .already = text("{}'s clock already runs at {} percent", name, pace)};
  }
  return one_action(sim::SetClock{.member = *member, .pace = pace});
}

Result<Actions> switch_rule(const sim::World& world, const Arguments& arguments) {
  const std::string name = arguments.text("RULE");
  const auto rule = server::parse_safety_rule(name);
  if (!rule) return fail(rule.error());
  sim::SetRule action{.member = 0, .rule = *rule, .on = arguments.has("on")};
  if (arguments.has("MEMBER")) {
    const auto member = member_of(world, arguments.text("MEMBER"));
    if (!member) return fail(member.error());
    action.member = *member;
  }
  if (sim::changes_a_member(world, action)) return one_action(action);
  return Actions{.all = {}, .already = text("{} is already {}", name, action.on ? "on" : "off")};
}

Result<Actions> select_case(const sim::World& world, const Arguments& arguments) {
  const auto member = member_of(world, arguments.text("MEMBER"));
  if (!member) return fail(member.error());
  for (const server::SelectRow& row : server::select_table()) {
    for (std::size_t i = 0; i < row.cases.size(); ++i) {
      if (!arguments.has(row.name) || !arguments.has(row.cases[i])) continue;
      const auto choice = static_cast<std::uint8_t>(i);
      return one_action(sim::SetSelect{.member = *member, .select = row.select, .choice = choice});
    }
  }
  return fail(Errc::InvalidArgument,
              "`select` chooses which case wins in one of etcd's Go select statements. Expected "
              "the statement (`read` or `proposal`) and a case, as in `select n1 read answer`; "
              "`help select` lists the cases");
}

Result<Actions> campaign(const sim::World& world, const Arguments& arguments) {
  const auto no = member_of(world, arguments.text("MEMBER"));
  return no ? campaign_of(world, *no, arguments.is_on("--alone")) : fail(no.error());
}

// Only the candidate's last tick is worth narrating.
Result<void> campaign_now(Interpreter& on, const Arguments& arguments) {
  Arguments own = arguments;
  if (on.is_lab_run() && has_earlier_meaning(on.world().config())) own.set("--alone", "true");
  const auto actions = campaign(on.world(), own);
  if (!actions || actions->all.empty()) return on.perform_aloud(actions);
  const sim::Action tick =
      sim::RunLane{*member_of(on.world(), own.text("MEMBER")), {.kind = server::LaneKind::Node}};
  auto ticks_left = std::ranges::count(actions->all, tick);
  for (const sim::Action& action : actions->all) {
    const bool is_last = action == tick && --ticks_left == 0;
    if (auto done = is_last ? on.perform_aloud(action) : on.perform(action); !done) return done;
  }
  return {};
}

// "n1 | n2 n3"
std::vector<std::vector<std::string>> groups_of(std::string_view text) {
  std::vector<std::vector<std::string>> out(1);
  for (const std::string_view word : split_fields(text)) {
    if (word == "|") {
      out.emplace_back();
    } else {
      out.back().emplace_back(word);
    }
  }
  return out;
}

Result<void> has_each_once(const Arguments& arguments) {
  std::set<std::string> seen;
  for (const auto& group : groups_of(arguments.text("GROUPS"))) {
    for (const std::string& party : group) {
      if (seen.insert(party).second) continue;
      return fail_at(arguments.find("GROUPS")->place,
                     "expected " + party + " to appear in only one group of the partition");
    }
  }
  return {};
}

// The members and clients of each group. A single group is partitioned from all other members.
std::vector<std::vector<Address>> sides_of(const sim::World& world,
                                           std::vector<std::vector<Address>> groups) {
  if (groups.size() > 1) return groups;
  std::vector<Address> others;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const Address member = server::member_address(no);
    if (std::ranges::find(groups[0], member) == groups[0].end()) others.push_back(member);
  }
  groups.push_back(std::move(others));
  return groups;
}

// The links between different sides that are not cut yet. There are no links between clients.
std::vector<sim::Cut> cuts_between(const sim::World& world,
                                   const std::vector<std::vector<Address>>& sides,
                                   bool is_one_way) {
  std::vector<sim::Cut> out;
  const auto cut_all = [&](const Address& from, const std::vector<Address>& side) {
    for (const Address& to : side) {
      const bool clients = from.kind == Address::Kind::Client && to.kind == from.kind;
      if (!clients && !world.network().is_cut(from, to)) out.push_back({from, to});
    }
  };
  for (const auto& one : sides) {
    for (const auto& other : sides) {
      if (&one == &other) continue;
      for (const Address& from : one) cut_all(from, other);
    }
    if (is_one_way) break;
  }
  return out;
}

Result<Actions> partition(const sim::World& world, const Arguments& arguments) {
  std::vector<std::vector<Address>> groups;
  for (const auto& names : groups_of(arguments.text("GROUPS"))) {
    groups.emplace_back();
    for (const std::string& name : names) {
      const auto address = address_of(world, name);
      if (!address) return fail(address.error());
      groups.back().push_back(*address);
    }
  }
  Actions out{.all = {}, .already = "these links are already cut"};
  const auto sides = sides_of(world, std::move(groups));
  if (std::ranges::count_if(sides, [](const auto& side) { return !side.empty(); }) < 2) {
    out.already =
        "nothing is cut, because all members are on one side; put bars between the sides, as in "
        "`partition n1 | n2 | n3`";
  }
  for (sim::Cut one : cuts_between(world, sides, arguments.is_on("--one-way"))) {
    one.is_silent = arguments.is_on("--silent");
    out.all.emplace_back(one);
  }
  return out;
}

Result<Actions> cut(const sim::World& world, const Arguments& arguments) {
  const Link link = link_of(arguments.text("LINK"));
  const auto ends = ends_of(world, link);
  if (!ends) return fail(ends.error());
  Actions out{.all = {}, .already = arguments.text("LINK") + " is already cut"};
  const auto add = [&](const Address& from, const Address& to) {
    if (world.network().is_cut(from, to)) return;
    out.all.emplace_back(sim::Cut{from, to, arguments.is_on("--silent")});
  };
  add(ends->from, ends->to);
  if (link.both_ways) add(ends->to, ends->from);
  return out;
}

// Whether the arguments select this direction of a link.
bool is_meant(const Arguments& arguments, const Address& from, const Address& to) {
  const std::string forth = server::to_text(from);
  const std::string back = server::to_text(to);
  if (arguments.has("LINK")) {
    const Link link = link_of(arguments.text("LINK"));
    const bool same = link.from == forth && link.to == back;
    return same || (link.both_ways && link.from == back && link.to == forth);
  }
  const std::string party = arguments.text("PARTY");
  return party.empty() || party == forth || party == back;
}

Result<Actions> heal(const sim::World& world, const Arguments& arguments) {
  Actions out{.all = {}, .already = "none of these links is cut"};
  for (const auto& [link, cut] : world.network().cuts()) {
    if (is_meant(arguments, link.first, link.second)) {
      out.all.emplace_back(sim::HealLink{link.first, link.second});
    }
  }
  for (const auto& [link, degraded] : world.network().degraded()) {
    if (is_meant(arguments, link.first, link.second)) {
      out.all.emplace_back(sim::SetLink{link.first, link.second, {}});
    }
  }
  return out;
}

constexpr std::array kCrashFlags{
    FlagRow{"arm", '\0', "", "",
            "with `at POINT`, return at once, and crash the member whenever it gets there. "
            "`failpoint MEMBER POINT off` cancels the crash"},
};

constexpr std::array kRestartFlags = with_member_flags(std::array{
    FlagRow{"force-new-cluster", '\0', "", "",
            "start as a one-member cluster, keeping the data and removing all other members"},
    FlagRow{"initial-cluster-state", '\0', "", "new existing",
            "with `existing`, a member whose disk is empty asks its peers for the cluster, as "
            "`join` does. A member that has data ignores it"},
});

constexpr std::array kJoinFlags = with_member_flags(std::array<FlagRow, 0>{});

constexpr std::array kCutFlags{
    FlagRow{"silent", '\0', "", "",
            "drop the packets but keep the connections open, so that TCP delivers the messages "
            "when the link heals. etcd 3.4, 3.5.37, 3.6.18 and 3.7.5 close a peer's connection "
            "after 5 s of silence",
            "", "", -1},
};

constexpr std::array kPartitionFlags{
    FlagRow{"one-way", '\0', "", "",
            "drop only the messages that the first group sends to the others", "", "", -1},
    kCutFlags[0],
};

constexpr std::array kCampaignFlags{
    FlagRow{"alone", '\0', "", "",
            "do not advance other members' timers, so members that recently heard from a leader "
            "refuse to vote"},
};

constexpr std::array kFaultCommands{
    CommandRow{.name = "fire",
               .usage = "MEMBER TIMER",
               .help = "advances the clock until a member's timer fires",
               .example = "fire n1 tick",
               .actions = fire},
    CommandRow{.name = "campaign",
               .usage = "MEMBER",
               .flags = kCampaignFlags,
               .help = "fires a member's election timeout, so that it starts an election",
               .example = "campaign n2",
               .act = campaign_now,
               .actions = campaign},
    CommandRow{
        .name = "crash",
        .usage = "MEMBER [keep (all | none | torn N)] [at POINT] [for PERIOD]",
        .flags = kCrashFlags,
        .help =
            "crashes a member. `keep` chooses which unsynced writes survive; `torn N` keeps each "
            "file's first N unsynced sectors and size changes. `at POINT` delays the crash until "
            "that failpoint",
        .example = "crash n2 keep torn 1 at raftBeforeSave",
        .default_arguments = "keep none",
        .act = crash_at,
        .actions = crash,
        .check = check_crash},
    CommandRow{.name = "stop",
               .usage = "MEMBER [for PERIOD]",
               .help = "stops a member gracefully (SIGTERM) and waits until it is down. A leader "
                       "first transfers its leadership, and no write is lost",
               .example = "stop n2",
               .act = stop_gracefully,
               .actions = send_sigterm},
    CommandRow{.name = "restart",
               .usage = "MEMBER",
               .flags = kRestartFlags,
               .help =
                   "restarts a member that is down. Options can change its etcd release, simulated "
                   "bugs or flags, and later restarts keep those changes",
               .example = "restart n2 --as v3.6.4",
               .actions = restart},
    CommandRow{.name = "join",
               .usage = "MEMBER",
               .flags = kJoinFlags,
               .help =
                   "starts a new member with an empty disk, after `member add` has added it to "
                   "the cluster. It has n1's etcd release and bugs, unless options choose others",
               .example = "join n4",
               .actions = join},
    CommandRow{.name = "clock",
               .traits = {Trait::Sets},
               .usage = "MEMBER PERCENT [for PERIOD]",
               .help = "sets the speed of a member's clock: 100 is normal, 50 is half speed, and 0 "
                       "stops the clock",
               .example = "clock n2 150",
               .actions = clock},
    CommandRow{.name = "rule",
               .traits = {Trait::Sets},
               .usage = "RULE (off | on) [MEMBER] [for PERIOD]",
               .help = "switches a safety rule (a check that Raft or etcd needs for correctness) "
                       "off or on, for one member or all",
               .example = "rule commit_own_term off n1",
               .actions = switch_rule},
    CommandRow{
        .name = "select",
        .usage = "MEMBER (read (leader-changed | answer | timeout) | proposal (result | timeout))",
        .help = "decides a race in the Go `select` where etcd waits for a read or proposal. If "
                "several cases are ready, the named case wins (default: the first listed)",
        .example = "select n1 read answer",
        .actions = select_case},
    CommandRow{.name = "partition",
               .traits = {Trait::Blocks},
               .usage = "GROUPS [for PERIOD]",
               .flags = kPartitionFlags,
               .help = "partitions the network into groups of members. If you give only one group, "
                       "it is isolated from the other members",
               .example = "partition n1 | n2 n3",
               .actions = partition,
               .check = has_each_once},
    CommandRow{.name = "cut",
               .traits = {Trait::Blocks},
               .usage = "LINK [for PERIOD]",
               .flags = kCutFlags,
               .help = "cuts a network link in one direction (`n1->n2`) or both (`n1<->n2`)",
               .example = "cut n1->n2",
               .actions = cut},
    CommandRow{.name = "heal",
               .usage = "[LINK | PARTY]",
               .help = "reconnects one network link, or all links of a member or client; without "
                       "arguments, heals the whole network",
               .example = "heal n1<->n2",
               .actions = heal},
};

}  // namespace

std::span<const CommandRow> fault_commands() {
  return kFaultCommands;
}

}  // namespace orrery::script
