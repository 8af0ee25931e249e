// Checks the invariants that auth_store.h states, by comparing the store with one that is restored from its records.
#include "auth/auth_store.h"
#include "base/text.h"

namespace orrery::auth {

Violations violations(const AuthStore& store, const Backend& backend) {
  AuthStore again(store.rules());
  const auto read = again.restore(backend);
  if (!read) return {{"AuthRowsCanBeRead", read.error().detail}};
  Violations out;
  const auto expect_same = [&](bool equal, std::string_view what) {
    if (equal) return;
    out.push_back(
        {"AuthIsWhatItsRowsSay",
         text("the auth store in memory and its records in the backend have different {}", what)});
  };
  expect_same(again.enabled() == store.enabled(), "values for whether auth is enabled");
  expect_same(again.revision() == store.revision(), "revisions");
  expect_same(again.users() == store.users(), "users");
  expect_same(again.roles() == store.roles(), "roles");
  expect_same(again.cache() == store.cache(), "permissions");
  return out;
}

}  // namespace orrery::auth
