// Tests, in a live world, member records from etcd 3.5 that list a voter as a learner (etcd #19557).
#include <gtest/gtest.h>

#include "base/switches/bugs.h"
#include "tests/tools/serve/callers.h"

namespace orrery::net {
namespace {

void restart(testing::Callers& callers, const sim::Restart& how) {
  ASSERT_TRUE(callers.live().act(sim::Crash{.member = how.member, .survivors = {}}));
  ASSERT_TRUE(callers.live().act(how));
}

TEST(LiveWorld, ARestartedMemberRepairsItsRecordOnTheOthers) {
  testing::Callers callers(1, server::Version::V3_5);
  restart(callers, {.member = 1, .bugs = server::BugSet{server::Bug::MemberUpdateNotOverwritten}});
  callers.pass(seconds(5));
  (void)callers.ask(
      rpc::ClusterRequest(rpc::MemberAddRequest{{"http://127.0.0.1:22380"}, /*is_learner=*/true}));
  ASSERT_TRUE(callers.live().act(sim::Join{.member = 2}));
  callers.pass(seconds(10));
  const NodeId id = callers.world().member(2).id();
  const CallId promotion = callers.ask(rpc::ClusterRequest(rpc::MemberPromoteRequest{id}));
  callers.pass(seconds(1));
  ASSERT_NE(callers.answer_to(promotion), nullptr);
  ASSERT_FALSE(callers.answer_to(promotion)->error);

  restart(callers, {.member = 2});
  callers.pass(seconds(5));

  // 3.6 believes the rows.
  restart(callers, {.member = 1, .as = server::Version::V3_6, .bugs = server::BugSet{}});
  EXPECT_FALSE(callers.world().member(1).running().membership.is_learner(id));
}

}  // namespace
}  // namespace orrery::net
