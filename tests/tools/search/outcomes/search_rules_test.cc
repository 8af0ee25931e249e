// The rules of the map and of the search, as tables.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/syntax/parser.h"
#include "script/faults/conditional_faults.h"
#include "search/outcomes/find_report.h"
#include "search/outcomes/map_report.h"

namespace orrery::outcomes {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;
using Got = result::ClientResult::Kind;
using server::client_address;
using server::member_address;

// The lines are separated by semicolons.
scenario::UserLines lines_in(std::string_view script) {
  scenario::UserLines out;
  for (const std::string_view line : split_fields(script, ";"))
    out.push_back(scenario::parse_line(std::string(line)).value());
  return out;
}

sim::WorldConfig config_in(const scenario::UserLines& lines) {
  return scenario::config_of(lines.front().text, server::kServerModel).value();
}

Baseline played(std::string_view script) {
  const scenario::UserLines lines = lines_in(script);
  return Baseline::play(config_in(lines), lines, {}, {}).value();
}

FaultSearch planned(std::string_view script, const std::string& goal, std::string_view faults,
                    bool uses_expects = false) {
  const scenario::UserLines lines = lines_in(script);
  UserReport report{.uses_expects = uses_expects};
  if (!goal.empty()) report.goal = parse_goal(goal).value();
  return FaultSearch::plan(config_in(lines), lines, report, 1, parse_fault_choices(faults).value(),
                           {})
      .value();
}

std::vector<Find> finds_of(const FaultSearch& search) {
  SearchRun run(search, {}, {});
  run.finish();
  return run.finds();
}

OutcomeMap mapped(std::string_view script, std::string_view faults, std::size_t during) {
  OutcomeMap map(played(script), with_usual_durations(parse_fault_choices(faults).value()));
  while (map.advance(during)) {
  }
  return map;
}

TEST(FaultTable, EveryOfferedFaultIsACommandThatEndsByItself) {
  const Baseline baseline = played("cluster 3; settle; watch a; put a 1");
  std::size_t index = 0;
  for (const script::FaultRow& row : script::offered_faults()) {
    EXPECT_EQ(static_cast<std::size_t>(row.kind), index++) << row.name;
    const std::vector<FaultTarget> targets = targets_of(row.kind, baseline.player().world());
    ASSERT_FALSE(targets.empty()) << row.name;
    const std::string line = command_of({{row.kind, row.duration}, targets.front()}, 2);
    const auto command = script::parse_command_text("", line);
    ASSERT_TRUE(command) << line;
    EXPECT_EQ(script::undoing_of(get<script::PlainCommand>(command->body)).has_value(),
              row.kind != FaultKind::Compact)
        << line;
  }
}

TEST(FaultTable, AFaultHasACommandAndPlainWords) {
  const struct {
    AddedFault fault;
    const char* command;
    const char* words;
  } rows[] = {
      {{{FaultKind::Crash, seconds(2)}, {member_address(1)}},
       "crash n1 for 2s",
       "n1 crashes for 2 s"},
      {{{FaultKind::Kill, millis(1)}, {member_address(1)}},
       "crash n1 keep all for 1ms",
       "n1 is killed and restarts at once"},
      {{{FaultKind::Disk, seconds(3)}, {member_address(3)}},
       "disk n3 slow 3s for 3s",
       "n3 has a slow disk for 3 s"},
      {{{FaultKind::Silence, seconds(3)}, {member_address(2)}},
       "partition n2 for 3s --silent",
       "n2 is silently isolated for 3 s"},
      {{{FaultKind::CutOff, seconds(8)}, {client_address(2)}},
       "partition c2 for 8s",
       "c2 is cut off for 8 s"},
      {{{FaultKind::Delay, millis(300)}, {member_address(1), member_address(2)}},
       "hold n1->n2 for 300ms",
       "the link n1->n2 is delayed for 300 ms"},
      {{{FaultKind::Hold, seconds(7)},
        {.party = member_address(1), .lane = server::LaneId{.kind = server::LaneKind::Apply}}},
       "hold n1 apply for 7s",
       "n1's apply loop is paused for 7 s"},
      // A name is text, even if it looks like a member or a placeholder.
      {{{FaultKind::Pause, seconds(63)}, {.party = client_address(1), .program = "nPERIOD"}},
       "pause nPERIOD for 1m3s",
       "nPERIOD is paused for 63 s"},
      {{{FaultKind::Compact}, {}}, "as c99: compact 7 &", "the history is compacted"},
  };
  for (const auto& row : rows) {
    EXPECT_EQ(command_of(row.fault, 7), row.command);
    EXPECT_EQ(words_of(row.fault), row.words);
  }
}

TEST(FaultTable, ListsOfKindsAndFamilies) {
  const std::pair<const char*, const char*> rows[] = {
      {"crashes", "crash,kill"},
      {"partitions,disks", "isolate,silent-isolate,cut-off,silent-cut-off,disk"},
      {"clients", "cut-off,silent-cut-off"},
      {"crash=20s,freeze", "crash=20s,freeze"},
      {"all", ""},
      {"crashs", "refused"},
      {"crash=soon", "refused"},
      {"crash=1h", "refused"},
  };
  for (const auto& [list, meant] : rows) {
    const auto choices = parse_fault_families(list);
    EXPECT_EQ(choices ? to_text(*choices) : "refused", meant) << list;
  }
}

TEST(Mechanisms, AreAKindAndARole) {
  const struct {
    FaultKind kind;
    FaultTarget target;
    Mechanism meant;
  } rows[] = {
      {FaultKind::Disk, {member_address(3)}, {FaultKind::Disk, TargetRole::Leader}},
      {FaultKind::Crash, {member_address(1)}, {FaultKind::Crash, TargetRole::ClientsMember}},
      {FaultKind::Kill, {member_address(2)}, {FaultKind::Crash, TargetRole::Follower}},
      {FaultKind::Silence, {member_address(3)}, {FaultKind::Isolate, TargetRole::Leader}},
      {FaultKind::SilentCutOff, {client_address(3)}, {FaultKind::CutOff, TargetRole::Client}},
      {FaultKind::Delay,
       {member_address(3), client_address(1)},
       {FaultKind::Delay, TargetRole::Client}},
      {FaultKind::Compact, {}, {FaultKind::Compact, TargetRole::Cluster}},
  };
  for (const auto& row : rows)
    EXPECT_EQ(mechanism_of({{row.kind}, row.target}, 3, {1, 3}), row.meant)
        << row_of(row.kind).name;
}

Find find_with(FaultKind kind, std::size_t changes, std::size_t faults = 1) {
  Find out{.changes = std::vector<ChangedResult>(changes)};
  out.faults.resize(faults);
  out.faults.back().mechanism.kind = kind;
  return out;
}

TEST(Mechanisms, TheListKeepsOneOfEachThatExcusesTheLeast) {
  FindList list;
  const auto kinds = [&] {
    std::vector<FaultKind> out;
    for (const Find* one : list.ranked()) out.push_back(one->faults.back().mechanism.kind);
    return out;
  };
  list.add(find_with(FaultKind::Pause, 1));
  list.add(find_with(FaultKind::Hold, 2));
  EXPECT_THAT(kinds(), ElementsAre(FaultKind::Pause));
  list.add(find_with(FaultKind::Delay, 0, 2));
  EXPECT_THAT(kinds(), ElementsAre(FaultKind::Delay));
  for (const FaultKind kind : {FaultKind::Freeze, FaultKind::Crash, FaultKind::Freeze})
    list.add(find_with(kind, 0));
  EXPECT_THAT(kinds(), ElementsAre(FaultKind::Freeze, FaultKind::Crash));
  list.support(find_with(FaultKind::Crash, 0), 1);
  list.support(find_with(FaultKind::Freeze, 1), 9);
  EXPECT_THAT(kinds(), ElementsAre(FaultKind::Crash, FaultKind::Freeze));
}

TEST(Closing, OnlyAWholeSearchWithRunsIsClear) {
  using enum TriedRuns::Extent;
  using enum ClosingVerdict::Status;
  const struct {
    TriedRuns tried;
    ClosingVerdict::Status status;
    bool is_complete;
  } rows[] = {
      {{.runs = 9}, Clear, true},
      {{.runs = 0}, Open, false},
      {{.extent = Interrupted, .runs = 9}, Open, false},
      {{.extent = OutOfBudget, .runs = 9}, Open, false},
      {{.extent = Unfinished, .runs = 9}, Open, false},
      {{.extent = Interrupted, .runs = 9, .has_find = true}, Found, false},
      {{.runs = 9, .has_unsettled_run = true}, Clear, false},
      {{.runs = 9, .ends_unsettled = true}, Clear, false},
  };
  for (auto row : rows) {
    EXPECT_EQ(closing_verdict(row.tried).status, row.status);
    row.tried.purpose = TriedRuns::Purpose::Map;
    const ClosingVerdict verdict = closing_verdict(row.tried);
    EXPECT_EQ(verdict.status, row.status) << verdict.sentence;
    EXPECT_EQ(verdict.sentence.starts_with("etcd allows"), row.is_complete) << verdict.sentence;
  }
}

FaultTrial trial_with(const std::vector<Got>& kinds) {
  FaultTrial out;
  for (const Got kind : kinds) {
    out.lines.push_back({.text = text("line {}", out.lines.size())});
    out.results.push_back({.text = {}, .client = {.kind = kind}});
  }
  return out;
}

TEST(OtherResults, TheSymptomItselfIsNoChange) {
  const struct {
    Goal::Kind goal;
    std::vector<Got> got;
    std::vector<std::size_t> changed;
  } rows[] = {
      {Goal::Kind::StaleRead, {Got::Ok, Got::Stale, Got::Ok}, {}},
      {Goal::Kind::StaleRead, {Got::Failed, Got::Stale, Got::Ok}, {0}},
      {Goal::Kind::StaleRead, {Got::Ok, Got::Stale, Got::Stale}, {2}},
      {Goal::Kind::LostLease, {Got::LeaseLost, Got::LeaseLost, Got::Ok}, {}},
      {Goal::Kind::LostLease, {Got::LeaseLost, Got::Ok, Got::Waiting}, {2}},
      {Goal::Kind::BrokenGuarantee, {Got::MissedEvent, Got::Failed, Got::Ok}, {1}},
      {Goal::Kind::Condition, {Got::Ok, Got::Failed, Got::Ok}, {1}},
  };
  const FaultTrial control = trial_with({Got::Ok, Got::Ok, Got::Ok});
  for (const auto& row : rows) {
    std::vector<std::size_t> changed;
    for (const ChangedResult& one : other_changes({Goal{row.goal}}, trial_with(row.got), control))
      changed.push_back(one.line);
    EXPECT_EQ(changed, row.changed);
  }
}

TEST(Goals, AnErrorMayNameTheEffectOfItsWrite) {
  using enum trace::WriteEffect;
  const std::tuple<const char*, trace::WriteEffect, bool> rows[] = {
      {"deadline exceeded", Never, true},
      {"deadline exceeded; takes effect", Taken, true},
      {"deadline exceeded; takes effect", Never, false},
      {"context deadline exceeded; no effect", Never, true},
      {"context deadline exceeded; no effect", Possible, false},
  };
  for (const auto& [goal, effect, is_shown] : rows) {
    const result::ClientResult got{
        .kind = Got::Failed, .error = "context deadline exceeded", .effect = effect};
    EXPECT_EQ(shows_goal(parse_goal(goal).value(), {.text = "put a 1"}, got), is_shown) << goal;
  }
}

TEST(Plan, OutlastsEveryTtlAndTimeout) {
  const std::pair<const char*, std::vector<Nanos>> rows[] = {
      {"cluster 1; settle; put a 1", {seconds(8)}},
      {"cluster 1; settle; put a 1 --command-timeout=20s", {seconds(8), seconds(23)}},
      {"cluster 1; settle; lease grant 10; lease grant 60; lease grant 9000",
       {seconds(8), seconds(13), seconds(63)}},
  };
  for (const auto& [script, durations] : rows)
    EXPECT_EQ(outlasting_durations(played(script)), durations) << script;
  EXPECT_THAT(outlasting_durations(played("cluster 1; settle; lock m")),
              ::testing::Contains(seconds(13)));
  EXPECT_THAT(outlasting_durations(played("cluster 1; settle; lock m --ttl=60")),
              ::testing::Contains(seconds(63)));
}

TEST(Plan, KeepsToTheKindsAndDurationsThatTheUserChose) {
  const Baseline baseline = played("cluster 3; settle; put a 1");
  const FaultLimits limits = parse_fault_choices("crash=20s").value();
  std::vector<FaultCandidate> all = single_faults(baseline, limits, 3, {});
  ASSERT_FALSE(all.empty());
  for (const FaultCandidate& one : alternatives(baseline, all.front(), 2, limits))
    all.push_back(one);
  for (const FaultCandidate& one : all) EXPECT_EQ(one.fault.choice, limits.front());
}

TEST(Search, BlamesNoFaultForALeaseThatWouldExpireAnyway) {
  const FaultSearch search = planned("cluster 1; settle; lease grant 5", "lost-lease", "hold,kill");
  EXPECT_THAT(finds_of(search), ::testing::IsEmpty());
}

TEST(Search, TheExpectLinesTellASlowDiskFromACrash) {
  const FaultSearch search = planned(
      "cluster 1; settle; put a 1; expect c1.latency > 2500ms and c1.error == \"\"; "
      "expect n1.term == 2",
      "", "crash,disk", true);
  const std::vector<Find> finds = finds_of(search);
  ASSERT_EQ(finds.size(), 1U);
  EXPECT_THAT(finds[0].mechanisms(), ElementsAre(Mechanism{FaultKind::Disk, TargetRole::Leader}));
  EXPECT_THAT(words_of(finds[0]).sign, HasSubstr("slow fdatasync"));
  EXPECT_TRUE(finds[0].window);
}

TEST(Search, AWideWindowInALaterWaitWinsOverANarrowOne) {
  const std::vector<Find> finds =
      finds_of(planned("cluster 3 --as v3.4.23; settle; put k 1; watch k --endpoints=n1,n2,n3; "
                       "repeat 5 put other %; compact 7; run 5s",
                       "canceled-watch", "crash"));
  ASSERT_FALSE(finds.empty());
  EXPECT_GE(finds[0].window.value().width, seconds(1));
}

TEST(Search, AFindIsDescribedByTheMomentOfItsLine) {
  const FaultSearch search = planned(
      "cluster 3; settle; put a 1; expect c1.error != \"\" and "
      "exists(\"a\")",
      "", "isolate", true);
  const std::vector<Find> finds = finds_of(search);
  ASSERT_FALSE(finds.empty());
  for (const Find& find : finds) {
    const PlacedFault& one = find.faults.back();
    EXPECT_EQ(one.description, describe(one.fault, one.moment, search.baseline().lines()));
  }
}

TEST(Search, ADiskCanBeSlowWithoutAnElection) {
  const std::vector<Find> finds =
      finds_of(planned("cluster 3; settle; put a 1 --endpoints=n1; expect c1.latency > 500ms and "
                       "c1.latency < 2s and leader.term == 2",
                       "", "disk", true));
  ASSERT_FALSE(finds.empty());
  EXPECT_EQ(finds[0].trial.world->member(1).running().raft.term(), Term(2));
}

TEST(Search, AFindIsDescribedByTheFactsOfItsOwnRun) {
  const std::vector<Find> finds =
      finds_of(planned("cluster 3; settle; put a 1", "failed-write", "crash,cut-off"));
  ASSERT_GE(finds.size(), 2U);
  for (const Find& find : finds) {
    const auto& facts = find.account.value().facts;
    EXPECT_TRUE(std::ranges::contains(facts, "call-failed", &FindFact::kind));
    EXPECT_TRUE(std::ranges::contains(facts, "took-effect", &FindFact::kind));
    const bool is_of_client = find.mechanisms().front().role == TargetRole::Client;
    EXPECT_THAT(words_of(find).why, HasSubstr(is_of_client ? "did not reach c1" : "stopped"));
    EXPECT_THAT(words_of(find).sign, HasSubstr(is_of_client ? "no trace" : "restarting"));
  }
}

// The scenario's own partition brings an election, with and without the fault.
TEST(Search, AFindsMessagesAreInItsLogsAndNotInItsControls) {
  const FaultSearch search =
      planned("cluster 3 --as v3.4.23; settle; put a 1; partition leader; get a --endpoints=n2",
              "context deadline exceeded", "crash,isolate");
  const auto has_logged = [&](std::span<const AddedCommand> faults, const Find& find,
                              const std::string& condition) {
    scenario::UserLines lines = search.baseline().lines_with(faults, find.waits);
    lines.push_back(scenario::parse_line("expect " + condition).value());
    scenario::LinePlayer(search.baseline().config(), scenario::LinePlayer::Use::Trial)
        .play_all(lines, {});
    return lines.back().error.empty();
  };
  std::size_t messages = 0;
  for (const Find& find : finds_of(search)) {
    for (const TellingMessage& one : find.account.value().messages) {
      const std::string logged = text("n{}.logged({})", one.members.front(), quoted(one.pattern));
      EXPECT_TRUE(has_logged(find.commands(), find, logged)) << logged;
      EXPECT_TRUE(has_logged({}, find, "not " + logged)) << logged;
      ++messages;
    }
  }
  EXPECT_GT(messages, 0U);
}

// etcd refuses the removal unless n2 has been connected for five seconds.
TEST(Search, AWindowReachesIntoTheWaitBeforeTheFirstRequest) {
  const std::vector<Find> finds =
      finds_of(planned("cluster 2; settle; run 8s; member remove n1 --endpoints=n1",
                       "unhealthy cluster", "crash=300ms"));
  ASSERT_FALSE(finds.empty());
  const FaultWindow window = finds[0].window.value();
  EXPECT_THAT(window.sentence, HasSubstr(R"(s into "run 8s" until just before)"));
  EXPECT_GE(window.width, millis(5'200));
  EXPECT_LE(window.width, millis(5'600));
}

TEST(Search, AWindowEndsInTheMiddleOfAWait) {
  const std::vector<Find> finds =
      finds_of(planned("cluster 1; settle; lease grant 20; run 10s",
                       R"(n1.status == up and n1.term == 3)", "crash=3s"));
  ASSERT_FALSE(finds.empty());
  EXPECT_THAT(finds[0].window.value().sentence, ::testing::ContainsRegex("until [0-9.]+ s into"));
}

TEST(Search, ItsProgressHasATotalAndNeverFalls) {
  for (const char* goal : {"failed-write", "broken-guarantee"}) {
    const FaultSearch search = planned("cluster 1; settle; put a 1", goal, "crash");
    std::vector<std::pair<std::uint64_t, std::uint64_t>> heard;
    SearchRun run(search, {}, {[&](std::uint64_t done, std::uint64_t all) {
                    if (heard.empty() || heard.back() != std::pair(done, all))
                      heard.emplace_back(done, all);
                    return true;
                  }});
    run.finish();
    ASSERT_GT(heard.size(), 1U) << goal;
    EXPECT_TRUE(std::ranges::is_sorted(heard)) << goal;
    for (const auto& [done, all] : heard) EXPECT_TRUE(all == run.planned_runs() && done <= all);
    EXPECT_TRUE(!run.finds().empty() || run.tally().trials == run.planned_runs());
  }
}

TEST(Search, SaysWhichOtherResultsAFindChanges) {
  const std::vector<Find> finds =
      finds_of(planned("cluster 1; settle; put a 1; get a", "not exists(\"a\")", "crash"));
  ASSERT_FALSE(finds.empty());
  EXPECT_THAT(words_of(finds[0]).changes, HasSubstr("put a 1"));
}

TEST(Search, ASnapshotThatTheRunSavesCanBeRestoredInATrial) {
  const Baseline baseline = played(
      "cluster 1; settle; put a 1; snapshot save b.db; put a 2; stop n1; snapshot restore b.db n1; "
      "restart n1; settle election; get a; snapshot restore other.db n1");
  EXPECT_EQ(baseline.unchanged().results[9].client.text, "a = 1");
  EXPECT_THAT(baseline.unchanged().results[10].text, HasSubstr("has not saved"));
}

TEST(Map, EdgesHavePlainWords) {
  const Baseline baseline = played(
      "cluster 3; settle; lease grant 9; lease keep-alive L1 --once; watch a; put a 1; get a");
  for (std::size_t line = 2; line < baseline.lines().size(); ++line) {
    for (const FaultMoment& moment : baseline.moments(line))
      EXPECT_THAT(moment.label, Not(::testing::ContainsRegex("[(#]|Msg| runs ")));
  }
}

TEST(Map, AKeptFaultDoesNotMakeItsHarmLookUsual) {
  OutcomeMap map = mapped(
      "cluster 1; settle; when received crash n1 for 2s; put a 1; run 5s; get a", "compact", 5);
  const LineOutcome outcome = map.rows(5, 5).at(0).bands.at(0).outcome;
  EXPECT_EQ(outcome.label, "nothing");
  EXPECT_EQ(outcome.verdict, CellVerdict::Different);
}

TEST(Map, RowsWithOtherTimesStayApart) {
  OutcomeMap map = mapped("cluster 1; settle; get a", "freeze=1s,freeze=3s", 2);
  const std::vector<MapRow> rows = map.rows(2, 2);
  ASSERT_EQ(rows.size(), 2U);
  EXPECT_NE(band_label(rows[0].bands[0]), band_label(rows[1].bands[0]));
}

TEST(Map, HasNoVerdictWithoutARun) {
  OutcomeMap map = mapped("cluster 1; settle; put a 1", "isolate", 2);
  EXPECT_EQ(verdict_of(map, 2, 2).status, ClosingVerdict::Status::Open);
}

TEST(Map, AShortLabelNeverNamesAnotherVerdict) {
  std::set<std::string> seen;
  for (auto verdict = static_cast<int>(CellVerdict::NotPossible);
       verdict <= static_cast<int>(CellVerdict::Broken); ++verdict) {
    EXPECT_TRUE(
        seen.insert(short_band_label({.outcome = {static_cast<CellVerdict>(verdict)}})).second);
  }
}

}  // namespace
}  // namespace orrery::outcomes
