// Defines the requests and responses of etcd's Auth service, and the stored records of users and roles. fields() uses
// etcd's JSON names, in field-number order from 1.
//   from: etcd api/etcdserverpb/rpc.proto (service Auth), raft_internal.proto, api/authpb/auth.proto
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/blob.h"
#include "base/containers/tagged_union.h"
#include "base/field_reflection.h"
#include "proto/rpc/response_header.h"

namespace orrery::rpc {

enum class PermissionType : std::uint8_t { Read = 0, Write = 1, ReadWrite = 2 };

struct Permission {
  PermissionType type = PermissionType::Read;
  Blob key;
  Blob range_end;  // as in RangeRequest

  template <class F>
  void fields(F&& f) const {
    f("permType", type), f("key", key), f("range_end", range_end);
  }
  friend bool operator==(const Permission&, const Permission&) = default;
};

struct UserAddOptions {
  bool no_password = false;

  ORRERY_FIELDS(no_password);
  friend bool operator==(const UserAddOptions&, const UserAddOptions&) = default;
};

// A record of the bucket `authUsers`.
struct UserRow {
  Blob name;
  Blob password;                   // its bcrypt hash
  std::vector<std::string> roles;  // sorted
  std::optional<UserAddOptions> options;

  ORRERY_FIELDS(name, password, roles, options);
  friend bool operator==(const UserRow&, const UserRow&) = default;
};

// A record of the bucket `authRoles`.
struct RoleRow {
  Blob name;
  std::vector<Permission> permissions;  // sorted by key

  template <class F>
  void fields(F&& f) const {
    f("name", name), f("keyPermission", permissions);
  }
  friend bool operator==(const RoleRow&, const RoleRow&) = default;
};

using AuthEnableRequest = NoFields<struct AuthEnableTag>;
using AuthDisableRequest = NoFields<struct AuthDisableTag>;
using AuthStatusRequest = NoFields<struct AuthStatusTag>;
using AuthUserListRequest = NoFields<struct AuthUserListTag>;
using AuthRoleListRequest = NoFields<struct AuthRoleListTag>;

struct AuthenticateRequest {
  std::string name;
  std::string password;

  ORRERY_FIELDS(name, password);
  friend bool operator==(const AuthenticateRequest&, const AuthenticateRequest&) = default;
};

// Appears only in the log. The member that checked the password has chosen the token's random prefix.
struct InternalAuthenticateRequest {
  std::string name;
  std::string password;  // empty in the log
  std::string simple_token;

  ORRERY_FIELDS(name, password, simple_token);
  friend bool operator==(const InternalAuthenticateRequest&,
                         const InternalAuthenticateRequest&) = default;
};

struct AuthUserAddRequest {
  std::string name;
  std::string password;
  std::optional<UserAddOptions> options;
  std::string hashed_password;  // base64 of the bcrypt hash (from 3.5)

  template <class F>
  void fields(F&& f) const {
    f("name", name), f("password", password), f("options", options),
        f("hashedPassword", hashed_password);
  }
  friend bool operator==(const AuthUserAddRequest&, const AuthUserAddRequest&) = default;
};

template <class Tag>
struct NameOnly {
  std::string name;

  ORRERY_FIELDS(name);
  friend bool operator==(const NameOnly&, const NameOnly&) = default;
};

using AuthUserGetRequest = NameOnly<struct AuthUserGetTag>;
using AuthUserDeleteRequest = NameOnly<struct AuthUserDeleteTag>;
using AuthRoleAddRequest = NameOnly<struct AuthRoleAddTag>;

struct AuthUserChangePasswordRequest {
  std::string name;
  std::string password;
  std::string hashed_password;  // as above

  template <class F>
  void fields(F&& f) const {
    f("name", name), f("password", password), f("hashedPassword", hashed_password);
  }
  friend bool operator==(const AuthUserChangePasswordRequest&,
                         const AuthUserChangePasswordRequest&) = default;
};

struct AuthUserGrantRoleRequest {
  std::string user;
  std::string role;

  ORRERY_FIELDS(user, role);
  friend bool operator==(const AuthUserGrantRoleRequest&,
                         const AuthUserGrantRoleRequest&) = default;
};

struct AuthUserRevokeRoleRequest {
  std::string name;
  std::string role;

  ORRERY_FIELDS(name, role);
  friend bool operator==(const AuthUserRevokeRoleRequest&,
                         const AuthUserRevokeRoleRequest&) = default;
};

template <class Tag>
struct RoleOnly {
  std::string role;

  ORRERY_FIELDS(role);
  friend bool operator==(const RoleOnly&, const RoleOnly&) = default;
};

using AuthRoleGetRequest = RoleOnly<struct AuthRoleGetTag>;
using AuthRoleDeleteRequest = RoleOnly<struct AuthRoleDeleteTag>;

struct AuthRoleGrantPermissionRequest {
  std::string name;
  std::optional<Permission> permission;

  template <class F>
  void fields(F&& f) const {
    f("name", name), f("perm", permission);
  }
  friend bool operator==(const AuthRoleGrantPermissionRequest&,
                         const AuthRoleGrantPermissionRequest&) = default;
};

struct AuthRoleRevokePermissionRequest {
  std::string role;
  Blob key;
  Blob range_end;

  ORRERY_FIELDS(role, key, range_end);
  friend bool operator==(const AuthRoleRevokePermissionRequest&,
                         const AuthRoleRevokePermissionRequest&) = default;
};

using AuthEnableResponse = HeaderOnly<struct AuthEnableTag>;
using AuthDisableResponse = HeaderOnly<struct AuthDisableTag>;
using AuthUserAddResponse = HeaderOnly<struct AuthUserAddTag>;
using AuthUserDeleteResponse = HeaderOnly<struct AuthUserDeleteTag>;
using AuthUserChangePasswordResponse = HeaderOnly<struct AuthUserChangePasswordTag>;
using AuthUserGrantRoleResponse = HeaderOnly<struct AuthUserGrantRoleTag>;
using AuthUserRevokeRoleResponse = HeaderOnly<struct AuthUserRevokeRoleTag>;
using AuthRoleAddResponse = HeaderOnly<struct AuthRoleAddTag>;
using AuthRoleDeleteResponse = HeaderOnly<struct AuthRoleDeleteTag>;
using AuthRoleGrantPermissionResponse = HeaderOnly<struct AuthRoleGrantPermissionTag>;
using AuthRoleRevokePermissionResponse = HeaderOnly<struct AuthRoleRevokePermissionTag>;

struct AuthStatusResponse {
  ResponseHeader header;
  bool enabled = false;
  std::uint64_t auth_revision = 0;

  template <class F>
  void fields(F&& f) const {
    f("header", header), f("enabled", enabled), f("authRevision", auth_revision);
  }
  friend bool operator==(const AuthStatusResponse&, const AuthStatusResponse&) = default;
};

struct AuthenticateResponse {
  ResponseHeader header;
  std::string token;

  ORRERY_FIELDS(header, token);
  friend bool operator==(const AuthenticateResponse&, const AuthenticateResponse&) = default;
};

template <class Tag>
struct WithRoles {
  ResponseHeader header;
  std::vector<std::string> roles;

  ORRERY_FIELDS(header, roles);
  friend bool operator==(const WithRoles&, const WithRoles&) = default;
};

using AuthUserGetResponse = WithRoles<struct AuthUserGetTag>;
using AuthRoleListResponse = WithRoles<struct AuthRoleListTag>;

struct AuthUserListResponse {
  ResponseHeader header;
  std::vector<std::string> users;

  ORRERY_FIELDS(header, users);
  friend bool operator==(const AuthUserListResponse&, const AuthUserListResponse&) = default;
};

struct AuthRoleGetResponse {
  ResponseHeader header;
  std::vector<Permission> permissions;

  template <class F>
  void fields(F&& f) const {
    f("header", header), f("perm", permissions);
  }
  friend bool operator==(const AuthRoleGetResponse&, const AuthRoleGetResponse&) = default;
};

using AuthRequest =
    OneOf<AuthEnableRequest, AuthDisableRequest, AuthStatusRequest, AuthenticateRequest,
          InternalAuthenticateRequest, AuthUserAddRequest, AuthUserGetRequest, AuthUserListRequest,
          AuthUserDeleteRequest, AuthUserChangePasswordRequest, AuthUserGrantRoleRequest,
          AuthUserRevokeRoleRequest, AuthRoleAddRequest, AuthRoleGetRequest, AuthRoleListRequest,
          AuthRoleDeleteRequest, AuthRoleGrantPermissionRequest, AuthRoleRevokePermissionRequest>;
using AuthResponse =
    OneOf<AuthEnableResponse, AuthDisableResponse, AuthStatusResponse, AuthenticateResponse,
          AuthUserAddResponse, AuthUserGetResponse, AuthUserListResponse, AuthUserDeleteResponse,
          AuthUserChangePasswordResponse, AuthUserGrantRoleResponse, AuthUserRevokeRoleResponse,
          AuthRoleAddResponse, AuthRoleGetResponse, AuthRoleListResponse, AuthRoleDeleteResponse,
          AuthRoleGrantPermissionResponse, AuthRoleRevokePermissionResponse>;

}  // namespace orrery::rpc
