// Tests that answers use the names on screen, say what happened, and keep the fault that lost a write.
#include "narration/plain_names.h"

#include "base/text.h"
#include "narration/granted_leases.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"
#include "tests/debugger/why/explained_run.h"

namespace orrery::explain::testing {
namespace {

TEST(PlainNames, IdsAreReplacedButKeysAndValuesAreNot) {
  const ExplainedRun run("lease grant 60\nlease grant 70");
  const sim::World& world = run.timeline().world();
  const std::string lease = text("{:x}", narration::GrantedLeases(world).id_of(2).value());
  const std::string member = text("{:x}", world.member(2).id().value());
  const auto plain = [&](const std::string& some) {
    return narration::with_plain_names(some, world);
  };

  EXPECT_EQ(plain("Lease " + lease + " is gone."), "Lease L2 is gone.");
  EXPECT_EQ(plain("`move-leader " + member + "`"), "`move-leader n2`");
  for (const std::string& own : {"lock/" + lease, "put id " + member, "id = " + member})
    EXPECT_EQ(plain(own), own);
  EXPECT_EQ(narration::plain_violation("n2: " + member + " has 3/4, but entry 2/4 was", world),
            "n2 has entry 4 of term 3, but entry 4 of term 2 was");
}

TEST(PlainNames, LeasesOfSeveralClientsAreNumberedInTheOrderOfTheirResponses) {
  const ExplainedRun run(
      "as c3: lease grant 61\nlease grant 62\nas c2: lease grant 63\nas c3: lease grant 64\n"
      "lease grant 65\nlease revoke L2");
  const sim::World& world = run.timeline().world();
  const narration::GrantedLeases leases(world);
  ASSERT_EQ(leases.size(), 5U);
  for (const std::size_t number : {1U, 3U, 4U, 5U}) {
    const LeaseId id = leases.id_of(number);
    const lease::Lease* lease = sim::find_furthest(world)->lessor.find(id);
    ASSERT_NE(lease, nullptr);
    EXPECT_EQ(lease->ttl, 60 + static_cast<std::int64_t>(number));
    EXPECT_EQ(leases.number_of(id), number);
  }
  EXPECT_EQ(leases.number_of(LeaseId(7)), 0U);
}

TEST(PlainNames, ALabelNamesALeaseBeforeItIsCut) {
  const ExplainedRun run("lease grant 60\nlease grant 70");
  const sim::World& world = run.timeline().world();
  const rpc::LeaseRequest renewal =
      rpc::LeaseKeepAliveRequest{.id = narration::GrantedLeases(world).id_of(2)};

  EXPECT_EQ(narration::request_label(world, renewal), "renew lease L2");
}

TEST(PlainNames, APanicWithoutABugIsExplainedByItsFault) {
  ExplainedRun run("put a 1\nsettle\ncrash n2\ntruncate n2 wal by 60\nrestart n2\nrun 1s");

  EXPECT_THAT(run.why("panic").sentence,
              AllOf(StartsWith("n2 stops"), HasSubstr("has lost entries that it had acknowledged"),
                    HasSubstr("It took both faults")));
}

TEST(PlainNames, AMissingRuleIsExplainedByWhatItPrevents) {
  script::TestConsole console;
  console.run("counterexample one_vote_per_term");

  EXPECT_THAT(console.run("why violation"),
              AllOf(HasSubstr("because the safety rule \"One vote per term\" is off on n"),
                    HasSubstr("A member votes for two candidates")));
}

// The last copy is a follower's, which was never cut off from its own leader.
TEST(LostWrite, TheCausesOfTheTruncationIncludeThePartition) {
  script::TestConsole console;
  console.run(
      "cluster 5 --seed 2\nsettle\nmove-leader n3\nsettle\npartition n2 n3\n"
      "put x stale --endpoints=n3 &\nrun 10s\nput x fresh --endpoints=n1\nheal\n"
      "until n2.log_term(n2.last) == leader.term within 5s");
  const sim::Timeline& run = console.interpreter.timeline();

  const std::string causes =
      to_text(answer_why(run, ask_why(run, StepTopic{run.position()}).value()));

  EXPECT_THAT(causes, AllOf(HasSubstr("partitioned"), HasSubstr("put x stale")));
}

}  // namespace
}  // namespace orrery::explain::testing
