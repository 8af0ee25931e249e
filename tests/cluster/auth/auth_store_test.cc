// Tests users, roles and root: what etcd allows, what it refuses and what advances the auth revision.
#include "auth/auth_store.h"

#include <gtest/gtest.h>

#include "auth/bcrypt.h"
#include "tests/cluster/error_of.h"

namespace orrery::auth {
namespace {

class AuthStoreTest : public testing::Test {
 protected:
  void TearDown() override {
    for (const Violation& one : violations(store, backend)) ADD_FAILURE() << one.sentence;
  }

  void add_user(const std::string& name, const std::string& password) {
    const auto hash = hash_password(password, 4, 1);
    ASSERT_TRUE(hash);
    ASSERT_TRUE(store.add_user(backend, {name, password, std::nullopt, ""}, *hash));
  }

  void make_root() {
    add_user("root", "root");
    ASSERT_TRUE(store.grant_role(backend, "root", "root"));
    ASSERT_TRUE(store.enable(backend));
  }

  void grant(const std::string& role, rpc::PermissionType type, BytesView key, BytesView end = {}) {
    ASSERT_TRUE(
        store.grant_permission(backend, {role, rpc::Permission{type, Blob(key), Blob(end)}}));
  }

  AuthInfo now(const std::string& user) const { return {user, store.revision()}; }

  Backend backend = Backend::create();
  AuthStore store;
};

TEST_F(AuthStoreTest, UserAndRoleEditsRaiseTheRevisionByOneButRegrantingARoleDoesNot) {
  EXPECT_EQ(store.revision(), 1U);
  add_user("u", "pw");
  EXPECT_EQ(store.revision(), 2U);
  ASSERT_TRUE(store.add_role(backend, "r"));
  ASSERT_TRUE(store.grant_role(backend, "u", "r"));
  EXPECT_EQ(store.revision(), 4U);
  ASSERT_TRUE(store.grant_role(backend, "u", "r")) << "granting again succeeds";
  EXPECT_EQ(store.revision(), 4U) << "and changes nothing";
  grant("r", rpc::PermissionType::Read, "k");
  grant("r", rpc::PermissionType::Read, "k");
  EXPECT_EQ(store.revision(), 6U) << "the same permission again is counted";
  ASSERT_TRUE(store.delete_role(backend, "r"));
  EXPECT_EQ(store.revision(), 7U);
  EXPECT_TRUE(store.get_user("u")->roles.empty());
}

TEST_F(AuthStoreTest, EnablingNeedsRootWithItsRoleAndUnlikeDisablingKeepsTheRevision) {
  EXPECT_EQ(error_of(store.enable(backend)), error_of(Errc::RootUserNotExist));
  add_user("root", "root");
  EXPECT_EQ(error_of(store.enable(backend)), error_of(Errc::RootRoleNotExist));
  ASSERT_TRUE(store.grant_role(backend, "root", "root"));
  const std::uint64_t before = store.revision();
  ASSERT_TRUE(store.enable(backend));
  EXPECT_EQ(store.revision(), before) << "enabling is no change of permissions";
  store.disable(backend);
  EXPECT_EQ(store.revision(), before + 1);
}

TEST_F(AuthStoreTest, RootCannotBeDemotedWhileAuthIsOn) {
  make_root();
  EXPECT_EQ(error_of(store.delete_role(backend, "root")), error_of(Errc::InvalidAuthMgmt));
  EXPECT_EQ(error_of(store.revoke_role(backend, "root", "root")), error_of(Errc::InvalidAuthMgmt));
  store.disable(backend);
  EXPECT_TRUE(store.revoke_role(backend, "root", "root"));
}

TEST_F(AuthStoreTest, DeletingAUserFailsForAnUnknownOneAndForRootWhileAuthIsOn) {
  make_root();
  EXPECT_EQ(error_of(store.delete_user(backend, "u")), error_of(Errc::UserNotFound));
  EXPECT_EQ(error_of(store.delete_user(backend, "root")), error_of(Errc::InvalidAuthMgmt));
  store.disable(backend);
  EXPECT_TRUE(store.delete_user(backend, "root"));
}

TEST_F(AuthStoreTest, DeletingAUserOrChangingItsPasswordRejectsItsRequestsInFlight) {
  make_root();
  add_user("u", "pw");
  ASSERT_TRUE(store.grant_role(backend, "u", "root"));
  const AuthInfo before = now("u");
  ASSERT_TRUE(store.change_password(backend, "u", "x"));
  EXPECT_EQ(error_of(store.may_write(before, "k", "")), error_of(Errc::AuthOldRevision));
  const AuthInfo after = now("u");
  ASSERT_TRUE(store.delete_user(backend, "u"));
  EXPECT_EQ(error_of(store.may_write(after, "k", "")), error_of(Errc::AuthOldRevision));
}

TEST_F(AuthStoreTest, MissingEmptyOrDuplicateNamesAndMissingGrantsGiveEtcdsErrors) {
  EXPECT_EQ(error_of(store.grant_role(backend, "u", "root")), error_of(Errc::UserNotFound));
  EXPECT_EQ(error_of(store.get_role("r")), error_of(Errc::RoleNotFound));
  EXPECT_EQ(error_of(store.add_role(backend, "")), error_of(Errc::RoleEmpty));
  EXPECT_EQ(error_of(store.add_user(backend, {}, "")), error_of(Errc::UserEmpty));
  add_user("u", "pw");
  EXPECT_EQ(error_of(store.add_user(backend, {"u", "", std::nullopt, ""}, "")),
            error_of(Errc::UserAlreadyExist));
  EXPECT_EQ(error_of(store.grant_role(backend, "u", "r")), error_of(Errc::RoleNotFound));
  EXPECT_EQ(error_of(store.revoke_role(backend, "u", "r")), error_of(Errc::RoleNotGranted));
  ASSERT_TRUE(store.add_role(backend, "r"));
  EXPECT_EQ(error_of(store.add_role(backend, "r")), error_of(Errc::RoleAlreadyExist));
  EXPECT_EQ(error_of(store.revoke_permission(backend, {"r", Blob("k"), Blob()})),
            error_of(Errc::PermissionNotGranted));
  EXPECT_EQ(error_of(store.grant_permission(backend, {"r", std::nullopt})),
            error_of(Errc::PermissionNotGiven));
}

TEST_F(AuthStoreTest, PermissionsOfSeveralRolesAreMerged) {
  make_root();
  add_user("u", "pw");
  for (const char* role : {"low", "high"}) {
    ASSERT_TRUE(store.add_role(backend, role));
    ASSERT_TRUE(store.grant_role(backend, "u", role));
  }
  grant("low", rpc::PermissionType::Read, "a", "m");
  grant("high", rpc::PermissionType::ReadWrite, "m", "z");
  EXPECT_TRUE(store.may_read(now("u"), "c", "q"));
  EXPECT_EQ(error_of(store.may_write(now("u"), "c", "q")), error_of(Errc::PermissionDenied));
  EXPECT_TRUE(store.may_write(now("u"), "n", ""));
  ASSERT_TRUE(store.delete_role(backend, "high"));
  EXPECT_EQ(error_of(store.may_read(now("u"), "c", "q")), error_of(Errc::PermissionDenied));
  EXPECT_TRUE(store.may_read(now("u"), "c", ""));
}

TEST_F(AuthStoreTest, RevokingAPermissionOrARoleTakesEffectAtOnce) {
  make_root();
  add_user("u", "pw");
  ASSERT_TRUE(store.add_role(backend, "r"));
  ASSERT_TRUE(store.grant_role(backend, "u", "r"));
  grant("r", rpc::PermissionType::Read, "a");
  grant("r", rpc::PermissionType::Read, "b");
  ASSERT_TRUE(store.revoke_permission(backend, {"r", Blob("a"), Blob()}));
  EXPECT_EQ(error_of(store.may_read(now("u"), "a", "")), error_of(Errc::PermissionDenied));
  EXPECT_TRUE(store.may_read(now("u"), "b", ""));
  ASSERT_TRUE(store.revoke_role(backend, "u", "r"));
  EXPECT_EQ(error_of(store.may_read(now("u"), "b", "")), error_of(Errc::PermissionDenied));
}

TEST_F(AuthStoreTest, GrantingARangeAgainReplacesItsPermission) {
  ASSERT_TRUE(store.add_role(backend, "r"));
  grant("r", rpc::PermissionType::ReadWrite, "a", "c");
  grant("r", rpc::PermissionType::Read, "a", "c");
  const auto permissions = store.get_role("r")->permissions;
  ASSERT_EQ(permissions.size(), 1U);
  EXPECT_EQ(permissions[0].type, rpc::PermissionType::Read);
}

TEST_F(AuthStoreTest, EverythingIsAllowedWhileAuthIsOff) {
  EXPECT_TRUE(store.may_read({}, "k", ""));
  EXPECT_TRUE(store.may_write({}, "k", ""));
  EXPECT_TRUE(store.may_administer({}));
  EXPECT_TRUE(store.is_authenticated({}));
}

TEST_F(AuthStoreTest, AnOldAuthRevisionIsRefusedForKeyAccessButNotForAdministration) {
  make_root();
  const AuthInfo root = now("root");
  add_user("u", "pw");
  EXPECT_EQ(error_of(store.may_write(root, "k", "")), error_of(Errc::AuthOldRevision));
  EXPECT_TRUE(store.may_administer(root));
  EXPECT_TRUE(store.may_write(now("root"), "k", ""));
  EXPECT_EQ(error_of(store.may_write({}, "k", "")), error_of(Errc::UserEmpty));
  EXPECT_EQ(error_of(store.may_administer({})), error_of(Errc::UserEmpty));
  EXPECT_EQ(error_of(store.may_administer(now("u"))), error_of(Errc::PermissionDenied));
  EXPECT_EQ(error_of(store.may_administer(now("nobody"))), error_of(Errc::PermissionDenied));
}

TEST_F(AuthStoreTest, AnInvertedRangeIsRefusedUnlessRangeChecksAreOff) {
  ASSERT_TRUE(store.add_role(backend, "r"));
  const rpc::AuthRoleGrantPermissionRequest inverted{
      "r", rpc::Permission{rpc::PermissionType::Read, Blob("b"), Blob("a")}};
  EXPECT_EQ(error_of(store.grant_permission(backend, inverted)), error_of(Errc::InvalidAuthMgmt));
  grant("r", rpc::PermissionType::Read, "b", BytesView("\0", 1));
  AuthRules rules;
  rules.checks_ranges = false;
  AuthStore old(rules);
  ASSERT_TRUE(old.restore(backend));
  EXPECT_TRUE(old.grant_permission(backend, inverted));
  store = old;
}

TEST_F(AuthStoreTest, CheckPasswordLetsASimulatedClientSendTheStoredHashButNoOther) {
  make_root();
  const std::string stored(store.users().find("root")->password.view());
  const std::string with_other_salt = hash_password("root", 4, 987).value();
  ASSERT_NE(stored, with_other_salt);
  EXPECT_TRUE(store.check_password("root", stored));
  EXPECT_EQ(error_of(store.check_password("root", with_other_salt)), error_of(Errc::AuthFailed));
  EXPECT_FALSE(password_matches(stored, stored)) << "bcrypt itself must not take the shortcut";
}

TEST_F(AuthStoreTest, CheckPasswordFailsForAWrongPasswordAnUnknownUserOrDisabledAuth) {
  EXPECT_EQ(error_of(store.check_password("root", "root")), error_of(Errc::AuthNotEnabled));
  make_root();
  EXPECT_EQ(store.check_password("root", "root"), store.revision());
  EXPECT_EQ(error_of(store.check_password("root", "wrong")), error_of(Errc::AuthFailed));
  EXPECT_EQ(error_of(store.check_password("nobody", "pw")), error_of(Errc::AuthFailed));
}

TEST_F(AuthStoreTest, DeletingAUserChangingAPasswordOrDisablingAuthInvalidatesTokens) {
  make_root();
  add_user("u", "pw");
  const auto token = store.assign_token("u", "abcdefghijklmnop", 7, Nanos(0));
  ASSERT_EQ(token, "abcdefghijklmnop.7");
  EXPECT_EQ(store.info_of(*token, seconds(1)), now("u"));
  ASSERT_TRUE(store.change_password(backend, "u", "x"));
  EXPECT_FALSE(store.info_of(*token, seconds(1)));
  ASSERT_TRUE(store.assign_token("u", "b", 8, Nanos(0)));
  ASSERT_TRUE(store.delete_user(backend, "u"));
  EXPECT_EQ(store.tokens().size(), 0U);
  ASSERT_TRUE(store.assign_token("root", "c", 9, Nanos(0)));
  store.disable(backend);
  EXPECT_EQ(store.tokens().size(), 0U);
}

TEST_F(AuthStoreTest, ARestartRestoresTheAuthStateButNotTheTokens) {
  make_root();
  ASSERT_TRUE(store.add_role(backend, "r"));
  grant("r", rpc::PermissionType::ReadWrite, "k");
  ASSERT_TRUE(store.assign_token("root", "c", 9, Nanos(0)));
  AuthStore again;
  ASSERT_TRUE(again.restore(backend));
  EXPECT_TRUE(again.enabled());
  EXPECT_EQ(again.revision(), store.revision());
  EXPECT_EQ(again.get_role("r")->permissions, store.get_role("r")->permissions);
  EXPECT_EQ(again.tokens().size(), 0U);
}

TEST_F(AuthStoreTest, ACorruptRecordIsReported) {
  Backend bent = Backend::create();
  bent.put(backend::Bucket::AuthUsers, "u", Blob("\x0a"));
  AuthStore other;
  EXPECT_EQ(other.restore(bent).error().detail,
            "cannot read the stored user \"u\" of the auth store: the data (1 bytes) cannot be "
            "decoded as a protobuf message");
}

TEST_F(AuthStoreTest, UsersAndRolesAreSortedByNameAndPermissionsByKey) {
  for (const char* name : {"b", "a"}) {
    add_user(name, "pw");
    ASSERT_TRUE(store.add_role(backend, name));
  }
  grant("a", rpc::PermissionType::Read, "y");
  grant("a", rpc::PermissionType::Read, "x");

  EXPECT_EQ(store.list_users().users, (std::vector<std::string>{"a", "b"}));
  EXPECT_EQ(store.list_roles().roles, (std::vector<std::string>{"a", "b"}));
  EXPECT_EQ(store.get_role("a")->permissions[0].key, Blob("x"));
}

TEST_F(AuthStoreTest, ANewPasswordReplacesTheOldOne) {
  make_root();
  ASSERT_TRUE(store.change_password(backend, "root", *hash_password("new", 4, 1)));
  EXPECT_TRUE(store.check_password("root", "new"));
  EXPECT_EQ(error_of(store.check_password("root", "root")), error_of(Errc::AuthFailed));
}

TEST_F(AuthStoreTest, ARestartKeepsOnlyWhatTheBackendHas) {
  make_root();
  backend = Backend::create();
  ASSERT_TRUE(store.restore(backend));
  EXPECT_EQ(store, AuthStore());
}

}  // namespace
}  // namespace orrery::auth
