// Tests permissions and quota checks inside transactions, for each patch release.
#include <gtest/gtest.h>

#include "tests/cluster/server/services.h"

namespace orrery::server {
namespace {

using namespace testing;

constexpr LeaseId kLease(77);
constexpr const char* kDenied = "etcdserver: permission denied";
constexpr const char* kNobody = "etcdserver: user name is empty";

World world_as(std::string_view release) {
  const auto found = find_release(release);
  EXPECT_TRUE(found) << release;
  sim::WorldConfig config;
  config.members = 1;
  config.version = found->release.line;
  config.patch = found->release.patch;
  return elected(config);
}

rpc::TxnRequest txn_with(const rpc::Request& what) {
  rpc::TxnRequest out;
  rpc::RequestOp op;
  if (const auto* put = get_if<rpc::PutRequest>(&what)) op = rpc::RequestOp(*put);
  if (const auto* inner = get_if<rpc::TxnRequest>(&what)) op = rpc::RequestOp(*inner);
  out.success = {op};
  return out;
}

rpc::PutRequest put_of(std::string_view key) {
  rpc::PutRequest out;
  out.key = Blob(key);
  out.value = Blob("v");
  return out;
}

// amy may write what begins with a, and read nothing; root's key "r" is under the lease.
void furnish(World& world) {
  enable_auth(world);
  const auto auth = [&](const rpc::AuthRequest& request) {
    EXPECT_EQ(ask(world, rpc::Request(request), 0, "root"), "ok");
  };
  auth(rpc::AuthUserAddRequest{"amy", "amy", std::nullopt, ""});
  auth(rpc::AuthRoleAddRequest{"writer"});
  auth(rpc::AuthRoleGrantPermissionRequest{
      "writer", rpc::Permission{rpc::PermissionType::Write, Blob("a"), Blob("b")}});
  auth(rpc::AuthUserGrantRoleRequest{"amy", "writer"});
  EXPECT_EQ(
      ask(world, rpc::LeaseRequest(rpc::LeaseGrantRequest{.ttl = 600, .id = kLease}), 0, "root"),
      "ok");
  EXPECT_EQ(ask(world, put_under("r", kLease), 0, "root"), "ok");
}

std::string ask_as_amy(std::string_view release, const rpc::Request& request) {
  World world = world_as(release);
  furnish(world);
  return ask(world, request, 0, "amy");
}

TEST(ReleasePermissions, ANestedTransactionNeedsPermissionsSinceItsPatch) {
  const rpc::TxnRequest hidden = txn_with(txn_with(put_of("r")));
  EXPECT_EQ(ask_as_amy("v3.5.27", hidden), "ok");
  EXPECT_EQ(ask_as_amy("v3.5.28", hidden), kDenied);
  EXPECT_EQ(ask_as_amy("v3.6.8", hidden), "ok");
  EXPECT_EQ(ask_as_amy("v3.6.9", hidden), kDenied);
  EXPECT_EQ(ask_as_amy("v3.5.27", txn_with(put_of("r"))), kDenied) << "outside they always count";
}

TEST(ReleasePermissions, ATransactionsPutWithPrevKvNeedsReadPermissionSinceItsPatch) {
  rpc::PutRequest reads = put_of("a1");
  reads.prev_kv = true;
  EXPECT_EQ(ask_as_amy("v3.6.10", txn_with(reads)), "ok");
  EXPECT_EQ(ask_as_amy("v3.6.11", txn_with(reads)), kDenied);
  EXPECT_EQ(ask_as_amy("v3.7.0", txn_with(reads)), kDenied);
  EXPECT_EQ(ask_as_amy("v3.6.10", reads), kDenied) << "by itself it always did";
}

TEST(ReleasePermissions, ATransactionsPutWithALeaseNeedsPermissionForItsKeysSinceItsPatch) {
  rpc::PutRequest under = put_of("a1");
  under.lease = kLease;
  EXPECT_EQ(ask_as_amy("v3.5.29", txn_with(under)), "ok");
  EXPECT_EQ(ask_as_amy("v3.5.30", txn_with(under)), kDenied);
  EXPECT_EQ(ask_as_amy("v3.7.0", txn_with(under)), kDenied);
}

TEST(ReleasePermissions, CompactionNeedsRootSinceItsPatch) {
  const rpc::CompactionRequest compact{.revision = 1, .physical = false};
  EXPECT_EQ(ask_as_amy("v3.6.4", compact), "ok");
  EXPECT_EQ(ask_as_amy("v3.6.9", compact), kDenied);
  World world = world_as("v3.6.9");
  furnish(world);
  EXPECT_EQ(ask(world, compact), kNobody);
}

TEST(FullStore, NoSpaceAlarmRefusesNestedTxnPutsOnlyFromThePatchReleaseThatFixedIt) {
  const auto put_when_full = [](std::string_view release) {
    World world = world_as(release);
    const rpc::AlarmRequest full{rpc::AlarmAction::Activate, memory(world, 1).raft.id(),
                                 rpc::AlarmType::NoSpace};
    EXPECT_EQ(ask(world, rpc::MaintenanceRequest(full)), "ok");
    return ask(world, txn_with(txn_with(put_of("k"))));
  };
  constexpr const char* kFull = "etcdserver: mvcc: database space exceeded";
  EXPECT_EQ(put_when_full("v3.5.32"), "ok");
  EXPECT_EQ(put_when_full("v3.5.33"), kFull);
  EXPECT_EQ(put_when_full("v3.7.0"), "ok");
  EXPECT_EQ(put_when_full("v3.7.1"), kFull);
}

TEST(Checkpoints, SkipALeaseThatNoLongerExists) {
  World world = world_as("v3.6.4");
  ASSERT_EQ(ask(world, rpc::LeaseRequest(rpc::LeaseGrantRequest{.ttl = 600, .id = kLease})), "ok");
  const rpc::LeaseCheckpointRequest both{{{LeaseId(5), 10}, {kLease, 20}}};
  EXPECT_EQ(ask(world, rpc::LeaseRequest(both)), "ok");
  EXPECT_EQ(memory(world, 1).lessor.find(kLease)->remaining, 20);
}

}  // namespace
}  // namespace orrery::server
