// Persists AuthStore's records in the backend and builds the permission cache from them.
// from: etcd server/storage/schema (auth.go, auth_users.go, auth_roles.go)
#include "auth/auth_store.h"
#include "base/big_endian.h"
#include "base/text.h"
#include "proto/codec.h"
#include "proto/rpc/rpc.h"

namespace orrery::auth {

using backend::Bucket;
using backend::View;

namespace {

template <class Row>
Result<void> read_rows(const Backend& backend, Bucket bucket, std::string_view kind,
                       OrderedMap<std::string, Row>& out) {
  Result<void> done;
  backend.range(View::Batch, bucket, "", "", 0, [&](BytesView key, BytesView value) {
    auto row = rpc::decode<Row>(value);
    if (!row) {
      done = fail(Errc::Corrupt, text("cannot read the stored {} {} of the auth store: {}", kind,
                                      quoted(key), row.error().detail));
      return false;
    }
    out.put(std::string(key), std::move(*row));
    return true;
  });
  return done;
}

}  // namespace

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

void AuthStore::write_enabled(Backend& backend) const {
  backend.put(Bucket::Auth, "authEnabled",
              Blob(enabled_ ? BytesView("\1", 1) : BytesView("\0", 1)));
}

// differs: etcd writes the backend's authRevision record at its first start. Orrery, running as 3.5 or later, writes it
//   with the first user or role.
void AuthStore::bump(Backend& backend) {
  ++revision_;
  backend.put(Bucket::Auth, "authRevision", Blob(big_endian(revision_)));
}

void AuthStore::refresh_cache(const std::string& user) {
  if (cache_.empty() && users_.size() > 1) return refresh_cache();  // a bug left the cache empty
  add_to_cache(user);
}

void AuthStore::add_to_cache(const std::string& user) {
  const rpc::UserRow* row = users_.find(user);
  Permissions merged;
  for (const std::string& name : row->roles) {
    const rpc::RoleRow* role = roles_.find(name);
    if (role == nullptr) continue;  // the role root exists without a record
    for (const rpc::Permission& permission : role->permissions) merged.add(permission);
  }
  cache_.put(user, std::move(merged));
}

void AuthStore::refresh_cache() {
  cache_.clear();
  for (const auto& [name, row] : users_) add_to_cache(name);
}

Result<void> AuthStore::restore(const Backend& backend) {
  *this = AuthStore(rules_);
  const auto flag = backend.get(View::Batch, Bucket::Auth, "authEnabled");
  enabled_ = flag && flag->view() == BytesView("\1", 1);
  const auto revision = backend.get(View::Batch, Bucket::Auth, "authRevision");
  revision_ = revision ? from_big_endian(revision->view()).value_or(1) : 1;
  const auto users = read_rows(backend, Bucket::AuthUsers, "user", users_);
  if (!users) return users;
  const auto roles = read_rows(backend, Bucket::AuthRoles, "role", roles_);
  if (!roles) return roles;
  refresh_cache();
  return {};
}

Violations violations(const AuthStore& store, const Backend& backend) {
  Violations out;
  AuthStore again(store.rules());
  const auto read = again.restore(backend);
  if (!read) {
    out.push_back({"AuthRowsCanBeRead", read.error().detail});
    return out;
  }
  const auto expect_same = [&](bool equal, std::string_view what) {
    if (!equal) {
      out.push_back(
          {"AuthIsWhatItsRowsSay",
           text("the auth store in memory and its records in the backend have different {}",
                what)});
    }
  };
  expect_same(again.enabled() == store.enabled(), "values for whether auth is enabled");
  expect_same(again.revision() == store.revision(), "revisions");
  expect_same(again.users() == store.users(), "users");
  expect_same(again.roles() == store.roles(), "roles");
  expect_same(again.cache() == store.cache(), "permissions");
  return out;
}

}  // namespace orrery::auth
