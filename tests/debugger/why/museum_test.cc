// Tests that Why? explains every violation of the museum without knowing anything about its bug.
#include <filesystem>

#include "base/strings/split.h"
#include "replay/intervention.h"
#include "sim/invariants/world_checks.h"
#include "tests/debugger/why/explained_run.h"
#include "why/state_names.h"

namespace orrery::explain::testing {
namespace {

std::vector<std::string> violating_scripts() {
  std::vector<std::string> out;
  for (const auto& entry : std::filesystem::directory_iterator(ORRERY_SOURCE_DIR "/labs/museum")) {
    const std::string name = entry.path().stem().string();
    if (entry.path().extension() != ".crank" || name.ends_with("-fixed")) continue;
    if (script::has(project_file("labs/museum/" + name + ".crank"), "violations("))
      out.push_back(name);
  }
  std::ranges::sort(out);
  return out;
}

std::string source_line(const WhyLink& link) {
  const std::string source = project_file(link.file);
  return std::string(lines_in(source).at(link.line - 1));
}

bool violates(const sim::Timeline& timeline, const std::string& invariant) {
  if (ask_why(timeline, ViolationTopic{invariant})) return true;
  // A run checks these invariants only at rest, which a request without a response prevents.
  const Violations of_state = invariants::WorldChecks().run_violations(timeline.world(), Index(0));
  return std::ranges::count(of_state, invariant, &Violation::invariant) > 0;
}

void expect_plain_words(const WhyAnswer& answer) {
  using ::testing::ContainsRegex;
  EXPECT_THAT(answer.sentence,
              AllOf(HasSubstr(", because "), Not(ContainsRegex(R"(\.cc:|step [0-9])"))));
  for (const WhyLink& link : all_facts(answer)) EXPECT_NE(link.fact.id.kind, "") << link.sentence;
  std::string all = answer.question.text + answer.sentence + joined(answer.notes, " ");
  for (const WhyLink& link : answer.links) all += link.sentence + link.test;
  // IDs, field paths, Raft's term/index, and the scripts' names for lanes and channels.
  EXPECT_THAT(
      all,
      Not(ContainsRegex(R"([ =][0-9a-f]{15}|\]\.[a-z]{2}|entry [0-9]+/|the hold of|->n[0-9])")));
}

class MuseumWhy : public ::testing::TestWithParam<std::string> {};

TEST_P(MuseumWhy, NamesTheFaultyLineAndEachNeededFault) {
  const ExplainedRun run = ExplainedRun::of_museum(GetParam());
  const auto question = ask_why(run.timeline(), ViolationTopic{});
  if (!question) GTEST_SKIP() << "the script ends without a violation";

  const WhyAnswer answer = answer_why(run.timeline(), *question);

  SCOPED_TRACE(to_text(answer));
  EXPECT_LE(answer.links.size(), kMaxLinks);
  EXPECT_TRUE(std::ranges::is_sorted(answer.links, {}, &WhyLink::step));
  const std::vector<WhyLink> faulty = links_of(answer, LinkRole::FaultyLine);
  ASSERT_EQ(faulty.size(), 1U);
  EXPECT_THAT(source_line(faulty.front()), HasSubstr("has_bug("));
  EXPECT_TRUE(answer.first_difference);
  expect_plain_words(answer);
  for (const Intervention& one : interventions_of(run.timeline(), question->position)) {
    if (!one.is_fault || std::ranges::count(answer.what_if, one.step(), &WhatIfOffer::step) > 0)
      continue;
    // A fault that the answer does not name must be one without which the run still goes wrong.
    const sim::Timeline other =
        with_branch(run.timeline(), what_if_without(run.timeline(), one.step()).value());
    EXPECT_TRUE(violates(other, invariant_in(question->topic)))
        << one.name << " at step " << one.step();
  }
}

INSTANTIATE_TEST_SUITE_P(Museum, MuseumWhy, ::testing::ValuesIn(violating_scripts()),
                         [](const ::testing::TestParamInfo<std::string>& test) {
                           return test.param.substr(0, test.param.find('-')) + "_" +
                                  std::to_string(test.index);
                         });

TEST(LostDelete, TheChainLeadsFromTheCrashThroughTheSkippedTombstoneToTheWatch) {
  const WhyAnswer answer = ExplainedRun::of_museum("A1-lost-delete").why("violation");

  SCOPED_TRACE(to_text(answer));
  const WhyLink trigger = links_of(answer, LinkRole::Trigger).at(0);
  EXPECT_EQ(trigger.test, "Without the crash of n1, no watch misses an event.");
  EXPECT_THAT(
      answer.sentence,
      HasSubstr("at revision 7, because n1 hit etcd bug #19179. After a restart, the index"));
  EXPECT_THAT(trigger.sentence, HasSubstr("before it has finished the compaction"));
  EXPECT_EQ(links_of(answer, LinkRole::Violation).at(0).panel, "revisions");
  const WhyLink faulty = links_of(answer, LinkRole::FaultyLine).at(0);
  EXPECT_EQ(faulty.file, "core/cluster/mvcc/restore_index.cc");
  EXPECT_EQ(faulty.values, "kv.key = k1, row.revision.main = 7");
  EXPECT_EQ(answer.first_difference.value().path, "store.index.keys[k1]");
  EXPECT_EQ(answer.first_difference.value().here, "missing");
  EXPECT_THAT(faulty.sentence,
              HasSubstr("n1's key index entry for k1 is missing; with the fix it is {7 deleted}."));
  EXPECT_EQ(answer.links.back().sentence, "Watch `late` never receives DELETE k1 at revision 7.");
}

TEST(LostDelete, AQuestionAboutTheWatchFindsTheSameLine) {
  const WhyAnswer answer = ExplainedRun::of_museum("A1-lost-delete").why("watch late");

  EXPECT_THAT(answer.sentence, HasSubstr("n1 hit etcd bug #19179"));
  EXPECT_EQ(links_of(answer, LinkRole::FaultyLine).size(), 1U);
}

TEST(WriteTakenBack, TheShortAnswerDoesNotPutTheCrashBeforeTheAcknowledgment) {
  const WhyAnswer answer = ExplainedRun::of_museum("B7-write-taken-back").why("violation");

  EXPECT_THAT(answer.sentence, StartsWith("n1 has entry 4 of term 3, but"));
}

TEST(ZombieMembers, ADeletionInTheBatchIsCalledADeletion) {
  const WhyAnswer answer = ExplainedRun::of_museum("B36-zombie-members").why("violation");

  EXPECT_THAT(links_of(answer, LinkRole::FaultyLine).at(0).sentence,
              HasSubstr("is missing; with the fix it is a pending deletion."));
}

// Its first violation needs no fault, and comes from an execution that does no harm.
TEST(AuthRevision, TheChainGoesPastTheFirstViolationToTheRestartAndTheClient) {
  const WhyAnswer answer = ExplainedRun::of_museum("A2-three-years").why("violation");

  SCOPED_TRACE(to_text(answer));
  EXPECT_EQ(invariant_in(answer.question.topic), "CiCoupled");
  EXPECT_THAT(links_of(answer, LinkRole::Trigger).at(0).test,
              StartsWith("Without the crash of n3"));
  EXPECT_GT(links_of(answer, LinkRole::FaultyLine).at(0).step, answer.question.position);
  EXPECT_THAT(answer.question.text, StartsWith("Why did `get /t/"));
  EXPECT_EQ(answer.links.front().role, LinkRole::Setup);
  EXPECT_EQ(answer.links.back().role, LinkRole::Harm);
  EXPECT_NE(answer.links.back().about.client, 0U);
}

TEST(AuthRevision, TheChainHasTheRestartAndThePutThatOnlyOneMemberRejects) {
  const WhyAnswer answer = ExplainedRun::of_museum("A2-three-years").why("violation");

  SCOPED_TRACE(to_text(answer));
  EXPECT_THAT(to_text(answer), HasSubstr("n3 restarts"));
  EXPECT_THAT(links_of(answer, LinkRole::Rule).at(0).sentence,
              HasSubstr("a second time, which raises its auth revision from 6 to 7"));
  const WhyLink effect = links_of(answer, LinkRole::Spread).back();
  EXPECT_THAT(effect.sentence,
              AllOf(StartsWith("n3 fails to apply"), HasSubstr("revision of auth store is old")));
  EXPECT_TRUE(effect.is_tested());
}

TEST(ZombieMembers, TheChainNamesTheForcedRestartAndTheUpgrade) {
  const WhyAnswer answer = ExplainedRun::of_museum("B36-zombie-members").why("violation");

  EXPECT_THAT(to_text(answer), AllOf(HasSubstr("--force-new-cluster"), HasSubstr("as etcd 3.6")));
  EXPECT_NE(answer.what_if.at(0).question, answer.what_if.at(1).question);
}

TEST(TwoOutcomes, TheChainHasTheRejectionByTheCorrectMember) {
  const WhyAnswer answer = ExplainedRun::of_museum("B8-two-outcomes").why("violation");

  const WhyLink effect = links_of(answer, LinkRole::Rule).at(0);
  EXPECT_THAT(effect.sentence, HasSubstr("but n2's store is only at revision"));
  EXPECT_FALSE(effect.is_tested());
}

TEST(LiveValueCompacted, TheTriggerIsTheCompactionAndNotTheReadThatRevealsIt) {
  const WhyAnswer answer = ExplainedRun::of_museum("B3-live-value-compacted").why("violation");

  EXPECT_THAT(links_of(answer, LinkRole::Trigger).at(0).test, StartsWith("Without `compaction 4`"));
}

TEST(TwoBugs, ARunOpensWithTheOneThatDoesTheHarmAndMentionsTheOther) {
  const ExplainedRun run = ExplainedRun::of_museum("B2-revision-falls");

  const WhyAnswer answer = explain_run(run.timeline()).value();

  EXPECT_EQ(run.why("violation").bug, "compact_drops_tombstone_at_rev");
  EXPECT_EQ(answer.bug, "restore_ignores_scheduled_compact");
  EXPECT_THAT(answer.notes.back(), StartsWith("Another bug violates"));
}

TEST(MixedVersions, TheConsoleExplainsTheSurvivingKeyWithEtcdsOwnFix) {
  ExplainedRun run = ExplainedRun::of_museum("A3-mixed-versions");

  const WhyAnswer answer = explain_run(run.timeline()).value();

  SCOPED_TRACE(to_text(answer));
  EXPECT_THAT(links_of(answer, LinkRole::FaultyLine).at(0).file, HasSubstr("request_checks.cc"));
  EXPECT_EQ(links_of(answer, LinkRole::Rule).at(0).fact.id.kind, "lease-ran-out");
  EXPECT_THAT(answer.links.back().sentence, HasSubstr("--endpoints=n3 --user=u` returns /k = v"));
  const sim::Timeline fixed = with_branch(run.timeline(), answer.with_fix.value());
  for (std::uint32_t no = 1; no <= 3; ++no)
    EXPECT_EQ(fixed.world().member(no).running().store.current_revision(), 4);
  EXPECT_THAT(run.run("why violation"), AllOf(HasSubstr("#11689"), HasSubstr("returns /k = v")));
}

TEST(MixedVersions, AUsersRevocationGoesWrongWhereItIsApplied) {
  const WhyAnswer answer = ExplainedRun::of_museum("A3-second-path").why("violation StateEq");

  EXPECT_THAT(links_of(answer, LinkRole::FaultyLine).at(0).file, HasSubstr("apply_checks.cc"));
}

TEST(StateNames, AFieldWithoutACommonNameIsGivenByItsComponent) {
  const auto clause = [](const char* path) {
    StateDifference difference;
    difference.member = 2, difference.path = path, difference.here = "1", difference.with_fix = "3";
    return narration::sentence_about(2,
                                     difference_fact(difference, sim::World(sim::WorldConfig())));
  };

  EXPECT_EQ(clause("auth.cache[a*]"), "n2's permission cache for a* is 1; with the fix it is 3.");
  EXPECT_EQ(clause("auth.cache[a].readable[0]"),
            "With the fix, n2's auth store is different after this step.");
}

TEST(StateNames, AValueIsLabeledWithItsFieldAndNotOnlyItsComponent) {
  EXPECT_EQ(state_name("consistent_in_tx"), "consistent index in the open txn");
  EXPECT_EQ(state_name("compact.jobs[0].job.stores_hash"), "stores_hash in the compaction");
  EXPECT_EQ(state_name("auth.users[a.b]"), "users[a.b] in the auth store");
  EXPECT_EQ(state_name("applied"), "applied index");
  EXPECT_EQ(state_name("messages n1->n2 append"), "messages n1->n2 append in the network");
}

}  // namespace
}  // namespace orrery::explain::testing
