// Keeps the auth store's three copies of its state in step: the records in the backend, which survive a restart; the
// same records in memory; and the cache, which merges each user's roles so that a check is a single search.
//
//   bucket     key            value
//   authUsers  a user's name  its UserRow
//   authRoles  a role's name  its RoleRow
//   auth       authEnabled    one byte, 0 or 1
//   auth       authRevision   8 bytes, big-endian
//
//   from: etcd server/storage/schema (auth.go, auth_users.go, auth_roles.go), server/auth/range_perm_cache.go
#include "auth/auth_store.h"
#include "base/big_endian.h"
#include "base/text.h"
#include "proto/codec.h"
#include "proto/rpc/rpc.h"

namespace orrery::auth {

using backend::Bucket;
using backend::View;

// ---- Writing

void AuthStore::put_user(Backend& backend, const std::string& name, rpc::UserRow row) {
  backend.put(Bucket::AuthUsers, name, Blob(rpc::encode(row)));
  users_.put(name, std::move(row));
  refresh_cache(name);
}

void AuthStore::put_role(Backend& backend, const std::string& name, rpc::RoleRow row) {
  backend.put(Bucket::AuthRoles, name, Blob(rpc::encode(row)));
  roles_.put(name, std::move(row));
  for (const auto& [user, user_row] : users_) {
    if (has_role(user, name)) refresh_cache(user);
  }
}

void AuthStore::set_enabled(Backend& backend, bool is_enabled) {
  enabled_ = is_enabled;
  backend.put(Bucket::Auth, "authEnabled", Blob(BytesView(is_enabled ? "\1" : "\0", 1)));
  if (is_enabled) provider_off_ = false;  // ends bug #13172
}

// differs: etcd writes the backend's authRevision record at its first start. Orrery, running as 3.5 or later, writes it
//   with the first user or role.
void AuthStore::bump_revision(Backend& backend) {
  ++revision_;
  backend.put(Bucket::Auth, "authRevision", Blob(big_endian(revision_)));
}

// ---- The cache

Permissions AuthStore::merged_permissions(const rpc::UserRow& user) const {
  Permissions merged;
  for (const std::string& name : user.roles) {
    const rpc::RoleRow* role = roles_.find(name);
    if (role == nullptr) continue;  // the role root needs no record
    for (const rpc::Permission& permission : role->permissions) merged.add(permission);
  }
  return merged;
}

void AuthStore::refresh_cache(const std::string& user) {
  if (cache_.empty()) return rebuild_cache();  // the first user, or after bug_forget_permissions
  cache_.put(user, merged_permissions(*users_.find(user)));
}

void AuthStore::rebuild_cache() {
  cache_.clear();
  for (const auto& [name, user] : users_) cache_.put(name, merged_permissions(user));
}

// ---- Reading it all back

namespace {

// Decodes every record of the bucket into `rows`. `kind` names them in an error. View::Batch includes the writes that
// the backend has yet to commit, and the empty bounds and the 0 mean all keys, without a limit.
template <class Row>
Result<void> read_rows(const Backend& backend, Bucket bucket, std::string_view kind,
                       OrderedMap<std::string, Row>& rows) {
  Result<void> outcome;
  backend.range(View::Batch, bucket, "", "", 0, [&](BytesView key, BytesView value) {
    auto row = rpc::decode<Row>(value);
    if (!row) {
      outcome = fail(Errc::Corrupt, text("cannot read the stored {} {} of the auth store: {}", kind,
                                         quoted(key), row.error().detail));
      return false;  // ends the scan
    }
    rows.put(std::string(key), std::move(*row));
    return true;
  });
  return outcome;
}

}  // namespace

Result<void> AuthStore::restore(const Backend& backend) {
  *this = AuthStore(rules_);
  const auto flag = backend.get(View::Batch, Bucket::Auth, "authEnabled");
  enabled_ = flag && flag->view() == "\1";
  const auto revision = backend.get(View::Batch, Bucket::Auth, "authRevision");
  if (revision) revision_ = from_big_endian(revision->view()).value_or(1);
  if (const auto read = read_rows(backend, Bucket::AuthUsers, "user", users_); !read) return read;
  if (const auto read = read_rows(backend, Bucket::AuthRoles, "role", roles_); !read) return read;
  // With an empty cache, this member would refuse writes that the others apply (etcd #14355, #14571).
  rebuild_cache();
  return {};
}

}  // namespace orrery::auth
