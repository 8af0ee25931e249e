// Tests "What would have prevented it", and the branches that its commands build.
#include "base/text.h"
#include "compat/release.h"
#include "replay/flag_spelling.h"
#include "script/runs/run_file.h"
#include "tests/debugger/why/explained_run.h"
#include "why/answer_json.h"
#include "why/question/readings.h"
#include "why/remedy_search.h"

namespace orrery::explain::testing {
namespace {

constexpr std::string_view kReturningFollower = "partition n2\nput a 2\nrun 8s\nheal\nrun 5s";
constexpr std::string_view kSilentWatch =
    "watch a --endpoints=n2 --require-leader=false\npartition n2\nrun 3s\n"
    "put a 1 --endpoints=n1\nrun 10s";
constexpr std::string_view kLostLease =
    "lease grant 5\nput a 1 --lease=L1\nlease keep-alive L1 --client=c2 &\nrun 1s\npartition c2\n"
    "run 8s\nheal\nrun 1s";

Remedy remedy_named(const WhyAnswer& answer, std::string_view name) {
  const auto found = std::ranges::find(answer.remedies, name, &Remedy::name);
  if (found != answer.remedies.end()) return *found;
  ADD_FAILURE() << name << " was not tried:\n" << to_text(answer);
  return {};
}

// Builds the remedy's branch, and checks that a saved copy replays to the same state.
void enter_remedy(ExplainedRun& run, const Remedy& remedy) {
  run.run(remedy.command);
  const auto loaded = script::replay("", script::record_all(run.timeline(), {}).value());
  ASSERT_TRUE(loaded) << loaded.error().detail;
  EXPECT_EQ(loaded->world().digest(), run.timeline().world().digest());
}

TEST(Remedies, PreVoteKeepsAReturningFollowerFromDeposingTheLeader) {
  ExplainedRun run(kReturningFollower, "--as v3.4");
  const WhyAnswer answer = run.why("leader");
  const Remedy remedy = remedy_named(answer, "pre-vote");
  const sim::Timeline shown =
      with_branch(run.timeline(), what_if_remedy(run.timeline(), remedy).value());

  EXPECT_EQ(remedy.verdict, Remedy::Verdict::Prevents);
  EXPECT_EQ(remedy.instead, "n1 stays the leader, in term 2.");
  EXPECT_EQ(remedy.limit, "");
  EXPECT_THAT(remedy_named(answer, "election-timeout").limit, HasSubstr("a silence of up to"));
  enter_remedy(run, remedy);
  run.run("expect leader == n1 and n2.term == 2");
  EXPECT_EQ(run.timeline().world().digest(), shown.world().digest());
}

TEST(Remedies, ALongerElectionTimeoutOutlastsASlowDiskAndPreVoteDoesNot) {
  ExplainedRun run("disk n1 slow 2500ms\nput a 1 --endpoints=n1 &\nrun 6s", "--as v3.4");
  const WhyAnswer answer = run.why("leader");

  EXPECT_EQ(remedy_named(answer, "pre-vote").verdict, Remedy::Verdict::NoHelp);
  EXPECT_EQ(answer.remedies.at(0).setting, "--election-timeout 3000");
  EXPECT_EQ(answer.remedies.at(0).price,
            "Replacing a failed leader takes at least 3 s. The shortest lease TTL becomes 5 s.");
  enter_remedy(run, answer.remedies.at(0));
  run.run("expect all m: m.term == 2");
}

TEST(Remedies, ATimerThatOnlyOutlastsTheRunIsNoRemedy) {
  const ExplainedRun leader("freeze n1\nrun 2500ms");
  const ExplainedRun lease("lease grant 2\nrun 4s");

  EXPECT_EQ(remedy_named(leader.why("leader"), "election-timeout").verdict,
            Remedy::Verdict::Postpones);
  EXPECT_EQ(remedy_named(lease.why("L1"), "lease-ttl").verdict, Remedy::Verdict::Postpones);
}

// With a longer timeout n1 outlasts its pause, so the crash of its successor would hit a follower, and harm nobody.
TEST(Remedies, AFaultMustHitAMemberOfTheSameRole) {
  ExplainedRun run("freeze n1\nrun 2500ms\nthaw n1\nrun 1s\nexpect leader != n1");
  const std::size_t crash = run.step_of("crash leader");
  run.run("run 4s");
  const WhyQuestion question = run.question("leader");
  std::vector<std::size_t> suspects;
  for (const Intervention& one : interventions_of(run.timeline(), crash))
    suspects.push_back(one.step());

  ReplaySource source(run.timeline(), question.position, false, false);
  while (!source.is_done()) source.advance(1'000);
  RemedySearch search(source, question, suspects);
  while (!search.is_done()) search.advance(1'000);

  ASSERT_EQ(search.remedies().size(), 1U);
  EXPECT_EQ(search.remedies()[0].verdict, Remedy::Verdict::CannotTell);
  EXPECT_THAT(search.remedies()[0].instead, HasSubstr("not in the same situation"));
}

TEST(Remedies, OneThatPreventsTheFirstOfSeveralElectionsPreventsTheLast) {
  const ExplainedRun run(
      "cluster 5 --seed 2 --pre-vote=false\nsettle election\npartition n2\nrun 8s\nheal\nrun 6s");
  const WhyAnswer answer = run.why("leader");

  EXPECT_GT(get<LeaderChangedOutcome>(answer.question.outcome).term, Term(2));
  EXPECT_EQ(remedy_named(answer, "pre-vote").instead, "n1 stays the leader, in term 2.");
}

TEST(Remedies, RequiringALeaderTurnsASilentWatchIntoAnError) {
  ExplainedRun run(kSilentWatch);
  const WhyAnswer answer = run.why("w1");
  const Remedy remedy = remedy_named(answer, "require-leader");

  EXPECT_EQ(remedy.verdict, Remedy::Verdict::Replaces);
  EXPECT_THAT(to_text(answer),
              AllOf(HasSubstr("not require a leader"), HasSubstr("canceled with \"no leader\""),
                    HasSubstr(remedy.command)));
  EXPECT_THAT(json_line(json_of(answer, run.timeline(), nullptr)),
              HasSubstr(R"("remedies":[{"name":"require-leader",)"));
  EXPECT_THAT(to_markdown(answer),
              HasSubstr("- **clientv3.WithRequireLeader** turns it into an error."));
  enter_remedy(run, remedy);
  run.run("expect w1.canceled and events(w1) == 0");
}

TEST(Remedies, ALongerTtlIsAThreshold) {
  ExplainedRun run(kLostLease);
  const Remedy remedy = remedy_named(run.why("L1"), "lease-ttl");

  EXPECT_EQ(remedy.setting, "a lease TTL of 15 s");
  EXPECT_THAT(remedy.limit, HasSubstr("up to 10 s"));
  EXPECT_TRUE(remedy_named(run.why("key a"), "lease-ttl").helps());
  enter_remedy(run, remedy);
  run.run("expect n1.exists(\"a\")");
}

TEST(Remedies, ALinearizableReadFailsInsteadOfBeingStale) {
  ExplainedRun run(
      "put k old\nsettle\npartition n2\nput k new --via n1\n"
      "get k --consistency s --via n2\nrun 6s");
  const Remedy remedy = remedy_named(run.why("request"), "linearizable");

  EXPECT_EQ(remedy.verdict, Remedy::Verdict::Replaces);
  enter_remedy(run, remedy);
}

TEST(Remedies, AnOutcomeThatNobodyMindsHasNone) {
  EXPECT_THAT(ExplainedRun("put a 1").why("request").remedies, IsEmpty());
}

TEST(Remedies, TheyDoNotDependOnHowTheWorkIsDivided) {
  const ExplainedRun run(kLostLease);
  WhyJob job(run.timeline(), run.question("L1"));
  while (!job.is_done()) job.advance(7);

  EXPECT_EQ(job.answer().remedies, run.why("L1").remedies);
}

TEST(Remedies, ALongerTokenTtlSavesARetry) {
  const ExplainedRun run(
      "user add root:x\nuser grant-role root root\nauth enable\nput a 1 --user=root:x "
      "--keep-token\n"
      "run 8s\nput b 2 --user=root:x --keep-token",
      "--auth-token-ttl 5");
  const WhyAnswer answer = run.why("request");

  EXPECT_THAT(to_text(answer), AllOf(HasSubstr("need a new token"), HasSubstr("5 s without use")));
  EXPECT_EQ(remedy_named(answer, "auth-token-ttl").verdict, Remedy::Verdict::Prevents);
}

TEST(Remedies, TheProgressIntervalFitsTheQuietTime) {
  const ExplainedRun run(
      "watch a --endpoints=n2 --require-leader=false\nput a 1\nrepeat 5 put b %\ncompact 7\n"
      "run 700ms\ncrash n2\nrestart n2\nrun 4s");
  const Remedy remedy = remedy_named(run.why("w1"), "progress-notify");

  EXPECT_EQ(remedy.verdict, Remedy::Verdict::Prevents);
  EXPECT_EQ(remedy.value, 200);
}

// -- everything that a remedy changes

TEST(Remedies, OneThatMakesAWriteFailSaysSo) {
  const ExplainedRun run(
      "put a 1\ndisk n1 slow 6s\nput a 2 --via n2 &\nrun 3s\nput a 3 --via n2\nrun 15s",
      "--as v3.4");
  const WhyAnswer answer = run.why("leader");
  const Remedy remedy = remedy_named(answer, "election-timeout");

  EXPECT_TRUE(remedy.helps());
  EXPECT_THAT(remedy.worse, ::testing::Contains(StartsWith("`put a 3")));
  EXPECT_THAT(to_text(answer), HasSubstr("but makes other results worse"));
}

TEST(Remedies, ALongerTtlThatKeepsAWaiterFromItsLockSaysSo) {
  const ExplainedRun run(
      "lock m --ttl=5 --name a\nlock m --name b --client=c2 &\nrun 1s\npause a\nrun 7s\nresume "
      "a\nrun 1s");

  EXPECT_THAT(remedy_named(run.why("L1"), "lease-ttl").worse,
              ElementsAre("Program `b` waits for the lock."));
}

TEST(Remedies, ALeaderThatIsKeptAndStarvesAWatchSaysSo) {
  const ExplainedRun run(
      "watch a --endpoints=n2\nfreeze n1\nuntil leader != n1\nthaw n1\nsettle\n"
      "cut n1->n2\nput a 1 --endpoints=n3\nrun 150ms");

  EXPECT_THAT(remedy_named(run.why("leader"), "election-timeout").worse,
              ElementsAre("Watch `w1` misses the change of a."));
}

// -- releases

TEST(Remedies, AFlagIsSpelledAsTheReleaseSpellsIt) {
  const auto flag = [](std::string_view name, std::string_view release) {
    return flag_in_release(name, server::find_release(release).value().release).value_or("none");
  };

  EXPECT_EQ(flag("watch-progress-notify-interval", "3.4.10"), "none");
  EXPECT_EQ(flag("watch-progress-notify-interval", "3.4.11"),
            "--experimental-watch-progress-notify-interval");
  EXPECT_EQ(flag("watch-progress-notify-interval", "3.6"), "--watch-progress-notify-interval");
  EXPECT_EQ(flag("snapshot-catchup-entries", "3.4"), "none");
  EXPECT_EQ(flag("snapshot-catchup-entries", "3.5.13"), "none");
  EXPECT_EQ(flag("snapshot-catchup-entries", "3.5.14"), "--experimental-snapshot-catchup-entries");
  EXPECT_EQ(flag("auth-token-ttl", "3.4.9"), "none");
  EXPECT_EQ(flag("max-learners", "3.5"), "none");
  for (const RemedyRow& row : remedy_table()) {
    for (const server::Version line : server::kVersions)
      EXPECT_THAT(setting_text({&row, 3, 1}, {.line = line, .patch = 0}), Not(IsEmpty()))
          << row.name;
  }
}

TEST(Remedies, AReleaseWithoutTheFlagGetsAnActionInstead) {
  ExplainedRun run(
      "run 6s\nmember add n4 --peer-urls=http://n4:2380 --learner\nrun 6s\n"
      "member add n5 --peer-urls=http://n5:2380 --learner",
      "--as v3.4");
  const WhyAnswer answer = run.why("request");

  EXPECT_THAT(to_text(answer),
              AllOf(Not(HasSubstr("--max-learners 3")),
                    HasSubstr("etcd 3.4.23 has no flag for it; 3.6.0 added one.")));
  EXPECT_EQ(remedy_named(answer, "promote-learner").verdict, Remedy::Verdict::NoHelp);
  EXPECT_TRUE(remedy_named(answer, "remove-learner").is_safe());
  enter_remedy(run, remedy_named(answer, "remove-learner"));
}

TEST(Remedies, ADeniedKeyIsGrantedAsRootWhoNeedNotHaveLoggedIn) {
  for (const char* request : {"del /a/b", "get /b/ --prefix"}) {
    ExplainedRun run(
        text("user add root:x\nuser grant-role root root\nuser add u:p\nrole add r\nuser "
             "grant-role u r\n"
             "role grant-permission r read /a/ --prefix\nauth enable\n{} --user u:p &\nsettle",
             request));
    const Remedy remedy = remedy_named(run.why("request"), "grant-permission");

    EXPECT_TRUE(remedy.is_safe()) << request;
    enter_remedy(run, remedy);
  }
}

TEST(Remedies, ADeadMemberIsRemovedBeforeALiveOne) {
  ExplainedRun run("run 6s\ncrash n2\nrun 10s\nmember remove n3 --via n1 &\nsettle");
  const Remedy remedy = remedy_named(run.why("request"), "remove-dead-member");

  EXPECT_TRUE(remedy.helps());
  enter_remedy(run, remedy);
}

TEST(Remedies, AShorterTtlFreesTheLockOfAKilledHolder) {
  const ExplainedRun run(
      "lock m --ttl=30 --name a\nlock m --name b --client=c2 &\nrun 1s\ncancel a --kill\nrun 35s");
  const WhyAnswer answer = run.why("slow request c2:2");

  EXPECT_THAT(answer.sentence, HasSubstr("had ended"));
  EXPECT_TRUE(remedy_named(answer, "shorter-lease-ttl").helps());
}

TEST(Remedies, NoTtlIsOfferedThatAMemberWouldRaise) {
  for (const int ttl : {2, 3, 5}) {
    const ExplainedRun run(
        text("lock m --ttl={} --name a\nlock m --name b --client=c2 &\nrun 100ms\npause a\nrun 9s",
             ttl));
    std::vector<std::string> offered;
    for (const Remedy& one : run.why("slow request c2:2").remedies) offered.push_back(one.setting);

    EXPECT_EQ(offered, std::vector<std::string>(ttl > 2 ? 1 : 0, "a lease TTL of 2 s")) << ttl;
  }
}

TEST(Remedies, ARetentionComesWithItsMode) {
  const RemedyChange revisions = parse_remedy("auto-compaction-revisions=100", 1).value();
  const server::Settings counted = server::with_flags({}, revisions.flags()).value();
  const RemedyChange period = parse_remedy("auto-compaction-retention=30s", 1).value();

  EXPECT_EQ(counted.compaction.keep_revisions, 100);
  EXPECT_EQ(server::with_flags(counted, period.flags()).value().compaction.every, seconds(30));
}

// -- actions

TEST(Remedies, ReclaimingSpaceNamesTheReadThatItBreaks) {
  ExplainedRun run(text("repeat 30 put k {}", std::string(3'000, 'x')),
                   "--quota-backend-bytes 80000");
  run.run("run 200ms\nput last v");
  const WhyQuestion question = run.question("request");
  run.run("get k --rev 3");
  const Remedy remedy = remedy_named(answer_why(run.timeline(), question), "reclaim-space");

  EXPECT_EQ(remedy.verdict, Remedy::Verdict::Prevents);
  EXPECT_THAT(remedy.worse, ElementsAre(AllOf(StartsWith("`get k"), HasSubstr("compacted"))));
  enter_remedy(run, remedy);
  run.run("expect n1.exists(\"last\")");
}

TEST(Remedies, AGrantWithAStarBecomesOneOfAPrefix) {
  ExplainedRun run(
      "user add root:pw\nuser grant-role root root\nrole add r\n"
      "role grant-permission r readwrite \"/my app/*\"\nrole grant-permission r read /other\n"
      "user add u:pw\nuser grant-role u r\nauth enable\nput \"/my app/x\" 1 --user=u:pw");
  const Remedy remedy = remedy_named(run.why("request"), "grant-prefix");

  EXPECT_TRUE(remedy.is_safe());
  enter_remedy(run, remedy);
}

TEST(Remedies, AnOperatorsCommandsRunAsRoot) {
  ExplainedRun run(
      "user add root:pw\nuser grant-role root root\nauth enable\nrun 6s\ncrash n3\nrun 6s\n"
      "member add n4 --peer-urls=http://n4:2380 --user=root:pw");
  const Remedy remedy = remedy_named(run.why("request"), "remove-dead-member");

  EXPECT_TRUE(remedy.is_safe());
  enter_remedy(run, remedy);
}

TEST(Remedies, ARetryGoesElsewhereOnlyIfItHasTo) {
  ExplainedRun follower("partition n1\nput a 1 --via n2");
  ExplainedRun isolated("partition n1\nput a 1 --via n1");
  const WhyAnswer plain = follower.why("request");
  const WhyAnswer moved = isolated.why("request");

  EXPECT_TRUE(remedy_named(plain, "retry").is_safe());
  EXPECT_THAT(to_text(plain), Not(HasSubstr("retry-at-leader")));
  EXPECT_EQ(remedy_named(moved, "retry").verdict, Remedy::Verdict::NoHelp);
  enter_remedy(follower, remedy_named(plain, "retry"));
  enter_remedy(isolated, remedy_named(moved, "retry-at-leader"));
  isolated.run("expect leader.exists(\"a\")");
}

TEST(Remedies, AWaitForADeadHolderGetsAShorterTtl) {
  ExplainedRun run("lock job --ttl=15 --name a\nlock job --name b\npause a\nrun 18s");
  const WhyAnswer answer = answer_why(
      run.timeline(),
      ask_why(run.timeline(), filter_questions(offered_questions(run.indexed()),
                                               run.timeline().world(), "a long wait for the lock")
                                  .all.at(0)
                                  .topic)
          .value());

  EXPECT_THAT(answer.question.text, StartsWith("Why did c1's program b wait 15"));
  ASSERT_EQ(answer.remedies.size(), 1U);
  EXPECT_EQ(answer.remedies[0].setting, "a lease TTL of 5 s");
  EXPECT_TRUE(answer.remedies[0].is_safe());
  enter_remedy(run, answer.remedies[0]);
}

TEST(Remedies, EveryRowCanBeTypedAndHasItsWords) {
  for (const RemedyRow& row : remedy_table()) {
    const RemedyChange change{&row, row.unit == RemedyRow::Unit::Switch ? 0 : 3'000, 7};

    EXPECT_EQ(parse_remedy(change.words(), 7).value(), change);
    EXPECT_TRUE(server::with_flags({}, change.flags())) << row.name;
    EXPECT_EQ(row.limit.empty(), row.unit == RemedyRow::Unit::Switch) << row.name;
    EXPECT_THAT(setting_text(change, {}), Not(HasSubstr("{")));
    for (const std::string_view pattern : {row.as_recorded, row.limit, row.price})
      EXPECT_THAT(remedy_text(row, pattern, 3), Not(HasSubstr("{")));
  }
}

TEST(Remedies, AWrongOneIsRefusedWithWhatWouldBeRight) {
  const ExplainedRun run("put a 1");
  const auto error = [&](std::string_view words, std::size_t step = 1) {
    const auto other = what_if_remedy(run.timeline(), step, words);
    return other ? "" : other.error().detail;
  };

  EXPECT_THAT(error("prevote"), HasSubstr("expected a remedy (pre-vote, election-timeout,"));
  EXPECT_THAT(error("pre-vote=1"), HasSubstr("takes no value"));
  EXPECT_THAT(error("lease-ttl=-1"), HasSubstr("a positive whole number"));
  EXPECT_THAT(error("election-timeout=7"), HasSubstr("from 500ms"));
  EXPECT_THAT(error("require-leader"), HasSubstr("does not fit step 1"));
  EXPECT_THAT(error("pre-vote", 1'000'000), HasSubstr("expected a step number from 1"));
}

}  // namespace
}  // namespace orrery::explain::testing
