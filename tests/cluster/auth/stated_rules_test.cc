// Tests the rules about auth that the pages of labs/projects/leases-auth state and that the other files leave open. A
// stage's tests call no function of a later stage.
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "auth/auth_store.h"
#include "tests/cluster/error_of.h"

namespace orrery::auth {
namespace {

using Access = rpc::PermissionType;

// Auth is on. The user root has the role root, and the user u has the role r.
class StagedAuth : public testing::Test {
 protected:
  void SetUp() override {
    ASSERT_TRUE(store.add_user(backend, {"root", "", std::nullopt, ""}, "hash"));
    ASSERT_TRUE(store.add_user(backend, {"u", "", std::nullopt, ""}, "hash"));
    ASSERT_TRUE(store.add_role(backend, "r"));
    ASSERT_TRUE(store.grant_role(backend, "root", "root"));
    ASSERT_TRUE(store.grant_role(backend, "u", "r"));
    ASSERT_TRUE(store.enable(backend));
  }

  void TearDown() override {
    for (const Violation& one : violations(store, backend)) ADD_FAILURE() << one.sentence;
  }

  Result<void> permit(BytesView key, BytesView end, const std::string& role = "r") {
    return store.grant_permission(backend,
                                  {role, rpc::Permission{Access::Write, Blob(key), Blob(end)}});
  }

  Result<void> forbid(BytesView key, BytesView end, const std::string& role = "r") {
    return store.revoke_permission(backend, {role, Blob(key), Blob(end)});
  }

  Backend backend = Backend::create();
  AuthStore store;
};

using AuthStage5 = StagedAuth;
using AuthStage6 = StagedAuth;
using AuthStage7 = StagedAuth;

TEST(AuthStage4, APermissionToWriteIsNoneToRead) {
  Permissions permissions;
  permissions.add({Access::Write, Blob("a"), Blob()});

  EXPECT_TRUE(permissions.allows(Access::Write, "a", ""));
  EXPECT_FALSE(permissions.allows(Access::Read, "a", ""));
}

TEST_F(AuthStage5, ARecordHasItsNameItsOptionsAndSortedRoles) {
  ASSERT_TRUE(store.add_user(backend, {"v", "", rpc::UserAddOptions{true}, ""}, ""));
  ASSERT_TRUE(store.add_role(backend, "a"));
  ASSERT_TRUE(store.grant_role(backend, "u", "a"));

  EXPECT_EQ(*store.users().find("u"),
            (rpc::UserRow{Blob("u"), Blob("hash"), {"a", "r"}, rpc::UserAddOptions{}}));
  EXPECT_EQ(store.users().find("v")->options, rpc::UserAddOptions{true});
  EXPECT_EQ(store.roles().find("a")->name, Blob("a"));
  EXPECT_FALSE(store.has_role("nobody", "r"));
}

TEST_F(AuthStage5, ARefusalNamesTheFirstErrorAndChangesNothing) {
  const AuthStore before = store;

  EXPECT_EQ(error_of(store.revoke_role(backend, "nobody", "r")), error_of(Errc::UserNotFound));
  EXPECT_EQ(error_of(store.revoke_role(backend, "u", "root")), error_of(Errc::RoleNotGranted));
  EXPECT_EQ(error_of(store.revoke_role(backend, "root", "r")), error_of(Errc::RoleNotGranted));
  EXPECT_EQ(error_of(store.delete_role(backend, "none")), error_of(Errc::RoleNotFound));
  EXPECT_EQ(error_of(permit("a", "c", "none")), error_of(Errc::RoleNotFound));
  EXPECT_EQ(error_of(permit("c", "a", "none")), error_of(Errc::InvalidAuthMgmt));
  EXPECT_EQ(error_of(permit("", "c")), error_of(Errc::InvalidAuthMgmt));
  EXPECT_EQ(error_of(permit("a", "a")), error_of(Errc::InvalidAuthMgmt));
  EXPECT_EQ(error_of(forbid("a", "c", "none")), error_of(Errc::RoleNotFound));

  EXPECT_EQ(store, before);
}

TEST_F(AuthStage5, RevokingARoleBumpsOnce) {
  const std::uint64_t before = store.revision();

  ASSERT_TRUE(store.revoke_role(backend, "u", "r"));

  EXPECT_FALSE(store.has_role("u", "r"));
  EXPECT_EQ(store.revision(), before + 1);
}

TEST_F(AuthStage5, ARangeIsTheSameOnlyIfBothItsEndsAre) {
  ASSERT_TRUE(permit("a", "c"));
  ASSERT_TRUE(permit("a", "d"));
  ASSERT_TRUE(permit("b", "c"));
  const std::uint64_t before = store.revision();

  ASSERT_TRUE(forbid("a", "c"));

  EXPECT_EQ(store.roles().find("r")->permissions,
            (std::vector<rpc::Permission>{{Access::Write, Blob("a"), Blob("d")},
                                          {Access::Write, Blob("b"), Blob("c")}}));
  EXPECT_EQ(store.revision(), before + 1);
}

TEST_F(AuthStage5, DisablingForgetsTheTokensOnceAndEnablingRebuildsTheCache) {
  ASSERT_TRUE(store.assign_token("u", "prefix", 1, Nanos(0)));
  store.disable(backend);
  const std::uint64_t before = store.revision();
  store.disable(backend);
  EXPECT_EQ(store.revision(), before);
  EXPECT_EQ(store.tokens().size(), 0U);
  EXPECT_EQ(error_of(store.delete_role(backend, "root")), error_of(Errc::RoleNotFound));

  store.bug_forget_permissions();
  ASSERT_TRUE(store.enable(backend));

  EXPECT_TRUE(store.cache().contains("u"));
}

TEST_F(AuthStage6, AWriteNeedsAPermissionForItsWholeRange) {
  ASSERT_TRUE(permit("a", "c"));
  const AuthInfo user{"u", store.revision()};

  EXPECT_TRUE(store.may_write(user, "a", "c"));
  EXPECT_EQ(error_of(store.may_write(user, "a", "d")), error_of(Errc::PermissionDenied));
}

TEST_F(AuthStage6, AnUnknownUserAndOneWithoutCachedPermissionsAreDenied) {
  ASSERT_TRUE(permit("a", "c"));
  const AuthInfo nobody{"nobody", store.revision()};
  AuthStore forgetful = store;
  forgetful.bug_forget_permissions();

  EXPECT_EQ(error_of(store.may_read(nobody, "a", "")), error_of(Errc::PermissionDenied));
  EXPECT_EQ(error_of(store.is_authenticated(nobody)), error_of(Errc::PermissionDenied));
  EXPECT_EQ(error_of(forgetful.may_write({"u", store.revision()}, "a", "")),
            error_of(Errc::PermissionDenied));
}

TEST_F(AuthStage7, AnUnknownUsersPasswordCannotBeChanged) {
  EXPECT_EQ(error_of(store.change_password(backend, "nobody", "x")), error_of(Errc::UserNotFound));
}

}  // namespace
}  // namespace orrery::auth
