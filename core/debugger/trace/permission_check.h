// Explains an authorization: the user's roles, the ranges that they add up to, and each lookup with its verdict. Every
// verdict comes from the member's own AuthStore, so it also shows what a bug or an omitted safety rule does.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "auth/auth_store.h"
#include "sim/world.h"
#include "trace/request.h"

namespace orrery::trace {

struct RoleGrants {
  std::string role;
  std::vector<rpc::Permission> permissions;
};

struct UserPermissions {
  std::string user;
  bool exists = false;
  bool is_root = false;  // has the role root, which needs no ranges
  std::vector<RoleGrants> roles;
  // The user's two interval trees, in key order, with ranges that touch or overlap joined.
  std::vector<KeyRange> readable;
  std::vector<KeyRange> writable;
};
UserPermissions permissions_of(const auth::AuthStore& store, const std::string& user);

// One lookup in the user's ranges.
struct Access {
  rpc::PermissionType type = rpc::PermissionType::Read;  // Read or Write
  KeyRange keys;
  std::string purpose;          // set if the request does not name the key: "attached to lease L1"
  std::optional<Errc> refusal;  // empty = allowed
  std::vector<std::string> roles;  // the user's roles that grant this access to some of the keys
  std::string reason;              // "allowed by role worker", "no write range contains it"
};

// A member's auth revision, and its verdict if it has checked the request.
struct MemberVerdict {
  std::uint32_t member = 0;
  std::uint64_t auth_revision = 0;  // at its check, or else now
  std::size_t step = 0;             // of the check; 0 = it has not checked
  std::optional<Errc> refusal = {};
};

struct PermissionCheck {
  std::size_t step = 0;  // 0 = no request was sent
  std::uint32_t member = 0;
  bool is_enabled = false;             // while authentication is off, everything is allowed
  std::uint64_t request_revision = 0;  // the auth revision that the request carries
  std::uint64_t member_revision = 0;
  UserPermissions user;  // as of the check
  std::vector<Access>
      accesses;  // in the order of the checks; none for a request that needs the role root
  std::optional<Errc> refusal;
  std::string sentence;  // "No role of user runner may write /locks/17."
  std::vector<MemberVerdict> members;

  // The first lookup that failed, or else the first one. Returns null if there is none.
  const Access* deciding() const;
};

// Checks an access without sending a request, on the member that has applied most if `member` is 0.
// Errors: InvalidState, if the member is not running.
Result<PermissionCheck> try_access(const sim::World& world, std::uint32_t member,
                                   const std::string& user, rpc::PermissionType type,
                                   const KeyRange& keys);

struct Decision;
// Explains the check that a member made. `members` is left empty.
PermissionCheck explain_permissions(const Decision& decision);
// The lookups that the member makes for one compare or operation of the decision's transaction, which `part` holds.
std::vector<Access> accesses_in_txn(const Decision& decision, const rpc::TxnRequest& part,
                                    bool is_nested);
// Whether an authorization can fail with this error.
bool is_denial(Errc code);

}  // namespace orrery::trace
