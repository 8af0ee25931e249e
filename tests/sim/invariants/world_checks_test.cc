// Tests that the invariants report an etcd bug in a whole run, and nothing without the bug.
#include "sim/invariants/world_checks.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/switches/bugs.h"
#include "tests/sim/invariants/observed_run.h"

namespace orrery::invariants {
namespace {

using server::Bug;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::Field;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

auto names(const std::string& invariant, const std::string& sentence) {
  return Contains(::testing::AllOf(Field(&Violation::invariant, invariant),
                                   Field(&Violation::sentence, HasSubstr(sentence))));
}

// A key is deleted at revision 4, the store compacted there, and the key watched from there on.
ObservedRun watched_from_a_deletion(server::BugSet bugs) {
  ObservedRun run(alone(bugs));
  for (const char* value : {"1", "2"}) run.settle(sim::testing::put("k", value));
  rpc::DeleteRangeRequest erase;
  erase.key = Blob("k");
  run.settle(asks("del k", erase));
  run.settle(sim::testing::put("k", std::string(500, 'x')));
  run.settle(sim::testing::compact(4));
  run.settle(sim::testing::watch("k", 4, "w"));
  run.settle(sim::testing::get("k"));
  return run;
}

TEST(WorldChecks, ADeletionLostToCompactionIsAWatchViolation) {
  const ObservedRun run = watched_from_a_deletion({Bug::CompactDropsTombstoneAtRev});

  EXPECT_THAT(run.found, names("WatchResumable", "removed the deletion of \"k\" at revision 4"));
  EXPECT_THAT(run.checks.run_violations(run.world),
              names("WatchResumable", "w/0 never received DELETE \"k\"@4"));
}

TEST(WorldChecks, ReportNoViolationInARunWithoutBugs) {
  const ObservedRun run = watched_from_a_deletion({});

  EXPECT_THAT(run.found, IsEmpty());
  EXPECT_THAT(run.checks.run_violations(run.world), IsEmpty());
  EXPECT_THAT(state_violations(run.world), IsEmpty());
}

TEST(WorldChecks, RecordEachChangeOnceAndAbbreviateLongValues) {
  const ObservedRun run = watched_from_a_deletion({});

  std::vector<std::int64_t> revisions;
  for (const mvccpb::Event& event : run.checks.history()) {
    revisions.push_back(event.kv.mod_revision);
    EXPECT_LT(event.kv.value.size(), 33U);
  }
  EXPECT_THAT(revisions, ElementsAre(2, 3, 4, 5));
}

TEST(WorldChecks, AnAuthChangeWithoutItsConsistentIndexIsReported) {
  sim::WorldConfig config = alone({Bug::AuthOpsSkipCiSave});
  config.version = server::Version::V3_4;
  ObservedRun run(config);

  run.settle(asks("role add r", rpc::AuthRequest(rpc::AuthRoleAddRequest{"r"})));

  EXPECT_THAT(run.found, names("CiCoupled", "to users and roles (auth revision 2)"));
}

// ---- locks

sim::Submit locks(std::uint32_t client, const std::string& name) {
  client::LockHold hold;
  hold.name = Blob(name);
  return {client, client::BeginProgram{.line = "lock " + name, .name = name, .work = hold}};
}

TEST(WorldChecks, TwoHoldersOfOneLockAreReported) {
  ObservedRun run;
  run.settle(locks(1, "a"));
  run.settle(locks(2, "b"));
  EXPECT_THAT(run.found, IsEmpty()) << "they are two locks";

  using Clients = OrderedMap<std::uint32_t, CopyOnWrite<client::Client>>;
  using Programs = OrderedMap<std::uint64_t, client::Program>;
  auto& programs =
      inside<Programs>(inside<Clients>(run.world, "clients").edit(2)->edit(), "programs");
  get<client::LockHold>(programs.edit(programs.begin()->first)->work).name = Blob("a");
  run.perform(locks(1, "c"));

  EXPECT_THAT(run.found, names("OneHolder",
                               "a of c1 (key created at revision 2) and b of c2 (key created at "
                               "revision 3) both hold the lock a at revision 3"));
}

}  // namespace
}  // namespace orrery::invariants
