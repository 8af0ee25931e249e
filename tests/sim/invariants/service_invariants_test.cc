// Tests that each invariant on leases, users and locks fails on a matching fault and holds without it.
#include "sim/invariants/service_invariants.h"

#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/text.h"

namespace orrery::invariants {
namespace {

constexpr LeaseId kLease(0x70cc);

LeasePromise promise(Nanos requested_at, std::int64_t ttl) {
  return {
      .call = "`lease grant 60` of c1", .lease = kLease, .requested_at = requested_at, .ttl = ttl};
}

TEST(LeaseNeverEarly, AnExpiryBeforeTheTtlIsReported) {
  const std::vector<LeasePromise> promises{promise(seconds(1), 60)};

  const Violations found = early_end_violations(kLease, seconds(60), promises);

  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].invariant, "LeaseNeverEarly");
  EXPECT_EQ(found[0].sentence,
            "lease 70cc is gone at 60000 ms, but `lease grant 60` of c1 was sent at 1000 ms and "
            "returned a TTL of 60 s");
}

TEST(LeaseNeverEarly, AnExpiryExactlyAtTheTtlIsAllowed) {
  const std::vector<LeasePromise> promises{promise(seconds(1), 60)};
  EXPECT_TRUE(early_end_violations(kLease, seconds(61), promises).empty());
}

TEST(LeaseNeverEarly, AnExpiryWithinTheTtlOfTheLatestRenewalIsReported) {
  const std::vector<LeasePromise> promises{promise(seconds(1), 60), promise(seconds(30), 60)};
  EXPECT_EQ(early_end_violations(kLease, seconds(80), promises).size(), 1U);
}

TEST(LeaseNeverEarly, GrantsOfOtherLeasesAreIgnored) {
  const std::vector<LeasePromise> promises{promise(seconds(1), 60)};
  EXPECT_TRUE(early_end_violations(LeaseId(1), seconds(2), promises).empty());
}

AttachedKey attached(bool lease_exists, LeaseId in_store) {
  return {
      .key = Blob("a"), .lease = kLease, .lease_exists = lease_exists, .lease_in_store = in_store};
}

TEST(LeaseKeysGone, AKeyThatOutlivesItsLeaseIsAViolation) {
  const std::vector<AttachedKey> keys{attached(false, kLease)};

  const Violations found = attachment_violations(2, keys);

  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].sentence, "n2: key \"a\" is attached to lease 70cc, which no longer exists");
}

TEST(LeaseKeysGone, LessorAndStoreMustAgree) {
  const std::vector<AttachedKey> keys{attached(true, LeaseId(0))};
  EXPECT_EQ(attachment_violations(2, keys).size(), 1U);
  const std::vector<AttachedKey> well{attached(true, kLease)};
  EXPECT_TRUE(attachment_violations(2, well).empty());
}

class Roles {
 public:
  Roles(rpc::PermissionType type, std::string_view key, std::string_view end) {
    rpc::RoleRow role;
    role.name = Blob("r");
    role.permissions = {rpc::Permission{type, Blob(key), Blob(end)}};
    roles.put("r", role);
    rpc::UserRow user;
    user.name = Blob("u");
    user.roles = {"r"};
    users.put("u", user);
  }

  bool may(const rpc::Request& request, const std::string& user = "u") const {
    return is_permitted(users, roles, user, request);
  }

  OrderedMap<std::string, rpc::UserRow> users;
  OrderedMap<std::string, rpc::RoleRow> roles;
};

rpc::Request put(std::string_view key, bool prev_kv = false) {
  rpc::PutRequest out;
  out.key = Blob(key);
  out.prev_kv = prev_kv;
  return out;
}

rpc::Request range(std::string_view key, std::string_view end = "") {
  rpc::RangeRequest out;
  out.key = Blob(key);
  out.range_end = Blob(end);
  return out;
}

TEST(NothingWithoutPermission, ALeaseGrantOrCompactionByADeletedUserIsAllowedButAReadIsNot) {
  const Roles roles(rpc::PermissionType::Write, "k", "");

  EXPECT_TRUE(roles.may(rpc::LeaseRequest(rpc::LeaseGrantRequest{}), "deleted"));
  EXPECT_TRUE(roles.may(rpc::CompactionRequest{}, "deleted"));
  EXPECT_FALSE(roles.may(range("k"), "deleted"));
}

TEST(NothingWithoutPermission, WritePermissionDoesNotAllowARangeOrAPutWithPrevKv) {
  const Roles roles(rpc::PermissionType::Write, "k", "");

  EXPECT_TRUE(roles.may(put("k")));
  EXPECT_FALSE(roles.may(put("k", true))) << "the pair as it was before is read";
  EXPECT_FALSE(roles.may(range("k")));
  EXPECT_FALSE(roles.may(put("l")));
  EXPECT_FALSE(roles.may(put("k"), "nobody"));
}

TEST(NothingWithoutPermission, APermissionMustCoverTheWholeRequestedRange) {
  const Roles roles(rpc::PermissionType::ReadWrite, "d/", "d0");

  EXPECT_TRUE(roles.may(range("d/", "d0")));
  EXPECT_TRUE(roles.may(range("d/a", "d/b")));
  EXPECT_FALSE(roles.may(range("d", "e")));
  EXPECT_FALSE(roles.may(range("d/a", "d1"))) << "it begins inside and ends outside";
  EXPECT_FALSE(roles.may(range("d/", std::string_view("\0", 1))));
  EXPECT_TRUE(roles.may(put("d/x")));
  EXPECT_FALSE(roles.may(put("d0")));
}

TEST(NothingWithoutPermission, ATransactionNeedsPermissionForItsComparesAndBothBranches) {
  const Roles roles(rpc::PermissionType::ReadWrite, "k", "");
  rpc::TxnRequest txn;
  txn.success = {{.request = get<rpc::PutRequest>(put("k"))}};
  EXPECT_TRUE(roles.may(txn));
  txn.failure = {{.request = get<rpc::PutRequest>(put("l"))}};
  EXPECT_FALSE(roles.may(txn));
  txn.failure.clear();
  rpc::Compare compare;
  compare.key = Blob("l");
  txn.compare = {compare};
  EXPECT_FALSE(roles.may(txn));
}

LockHolder holder(std::string program, std::int64_t token, bool has_key) {
  return {.program = std::move(program), .lock = "m", .token = token, .key_is_there = has_key};
}

TEST(OneHolder, TwoHoldersWhoseKeysBothExistAreReported) {
  const std::vector<LockHolder> holders{holder("a of c1", 4, true), holder("b of c2", 6, true)};

  const Violations found = holder_violations(9, holders);

  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].sentence,
            "a of c1 (key created at revision 4) and b of c2 (key created at revision 6) both hold "
            "the lock m at "
            "revision 9");
}

TEST(OneHolder, APausedClientWhoseKeyIsGoneIsNoHolder) {
  const std::vector<LockHolder> holders{holder("a of c1", 4, false), holder("b of c2", 6, true)};
  EXPECT_TRUE(holder_violations(9, holders).empty());
}

}  // namespace
}  // namespace orrery::invariants
