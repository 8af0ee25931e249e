// Checks a student's fix of the saving of the consistent index (etcd #11651), with every kind of entry that takes a
// backend transaction.
#include <array>

#include "base/text.h"
#include "course/function_grader/task.h"
#include "server/consistent_index.h"

namespace orrery::course::function_grader {

namespace {

struct EntryCase {
  std::string_view what;
  std::optional<rpc::Request> request = {};
  std::size_t changed_keys = 0;
  bool is_refused = false;
};

std::string first_answer_mismatch(bool right, std::initializer_list<EntryCase> cases) {
  for (const EntryCase& one : cases) {
    const server::EndingEntry entry{.index = Index(9),
                                    .request = one.request ? &*one.request : nullptr,
                                    .changed_keys = one.changed_keys,
                                    .is_refused = one.is_refused};
    if (server::must_save_index(entry) == right) continue;
    return text("The entry is {}. Expected the function to return {}, but it returned {}.",
                one.what, right, !right);
  }
  return "";
}

rpc::Request of_auth(rpc::AuthRequest request) {
  return {std::move(request)};
}

rpc::Request of_lease(rpc::LeaseRequest request) {
  return {std::move(request)};
}

std::string key_changes() {
  return first_answer_mismatch(
      true, {{"a put", {}, 1},
             {"a transaction that changed three keys", {}, 3},
             {"a LeaseRevokeRequest that deleted a key", of_lease(rpc::LeaseRevokeRequest{}), 1}});
}

std::string role_changes() {
  return first_answer_mismatch(
      true,
      {{"an AuthRoleGrantPermissionRequest", of_auth(rpc::AuthRoleGrantPermissionRequest{})},
       {"an AuthRoleRevokePermissionRequest", of_auth(rpc::AuthRoleRevokePermissionRequest{})},
       {"an AuthRoleAddRequest", of_auth(rpc::AuthRoleAddRequest{})},
       {"an AuthRoleDeleteRequest", of_auth(rpc::AuthRoleDeleteRequest{})}});
}

std::string user_changes() {
  return first_answer_mismatch(
      true, {{"an AuthUserAddRequest", of_auth(rpc::AuthUserAddRequest{})},
             {"an AuthUserChangePasswordRequest", of_auth(rpc::AuthUserChangePasswordRequest{})},
             {"an AuthUserGrantRoleRequest", of_auth(rpc::AuthUserGrantRoleRequest{})},
             {"an AuthUserRevokeRoleRequest", of_auth(rpc::AuthUserRevokeRoleRequest{})},
             {"an AuthUserDeleteRequest", of_auth(rpc::AuthUserDeleteRequest{})}});
}

// Enabling auth leaves the auth revision as it is, and etcd's own fix does not save the index there.
std::string auth_switched() {
  return first_answer_mismatch(true,
                               {{"an AuthDisableRequest", of_auth(rpc::AuthDisableRequest{})}});
}

// Refused requests, leases and alarms may save the index. Replaying them is not always harmless: etcd 3.4 applies a put
// that NOSPACE had refused if the alarm is gone by the restart.
std::string harmless_entries() {
  return first_answer_mismatch(false, {{"a delete that found no key"}});
}

// Restarts a member of etcd 3.4 after each request, as labs/museum/A2-replay-users.crank does.
std::string restart_after_each(std::initializer_list<std::string_view> requests) {
  std::string out = "cluster 1 --as v3.4\nuntil leader != none within 5s\n";
  for (const std::string_view request : requests) {
    out += text(R"(mark begin
{}
run 200ms
crash n1
restart n1
until leader != none within 5s
settle
)",
                request);
  }
  return out;
}

const std::string key_changes_scenario =
    restart_after_each({"put a 1", "lease grant 60", "put b 2 --lease=L1", "lease revoke L1"});
const std::string role_changes_scenario =
    restart_after_each({"role add r1", "role grant-permission r1 read a",
                        "role revoke-permission r1 a", "role delete r1"});
const std::string user_changes_scenario =
    restart_after_each({"user add u1:pw", "user passwd u1 other", "user grant-role u1 root",
                        "user revoke-role u1 root", "user delete u1"});
const std::string auth_switched_scenario =
    restart_after_each({"user add root:pw", "user grant-role root root", "auth enable",
                        "auth disable --user root:pw"});

constexpr std::string_view kHarmlessEntries = R"(cluster 1 --as v3.4
until leader != none within 5s
put a 1
mark begin
del b
run 200ms
expect n1.consistent_on_disk == n1.applied - 1
)";

// labs/museum/A2-three-years.crank
constexpr std::string_view kThreeYears = R"(cluster 3 --as v3.4 --seed 2
until leader != none within 5s
settle
put a 1
mark begin
role add root
mark begin
user add root:pw
mark begin
user grant-role root root
role add r1
mark begin
auth enable
put b 1 --user root:pw
settle
mark begin
role grant-permission r1 readwrite a --user root:pw
run 200ms
crash n3 keep all
restart n3
settle
put /t/1 x --endpoints=n1 --user root:pw
settle
expect n3.auth_revision == n1.auth_revision and n3.exists("/t/1")
)";

}  // namespace

std::span<const GradedPoint> save_index_points() {
  static const std::array checks{
      GradedPoint{.rule = "Changes to keys are applied once",
                  .says = "No entry that changed a key is applied twice (requirement 1)",
                  .cases = key_changes,
                  .story = key_changes_scenario},
      GradedPoint{.rule = "Changes to roles are applied once",
                  .says = "No entry that changed the auth store's roles is applied twice "
                          "(requirement 2)",
                  .cases = role_changes,
                  .story = role_changes_scenario},
      GradedPoint{.rule = "Changes to users are applied once",
                  .says = "No entry that changed the auth store's users is applied twice "
                          "(requirement 2)",
                  .cases = user_changes,
                  .story = user_changes_scenario},
      GradedPoint{.rule = "Auth is switched once",
                  .says = "No entry that disabled auth is applied twice (requirement 2)",
                  .cases = auth_switched,
                  .story = auth_switched_scenario},
      GradedPoint{.rule = "Other entries save nothing",
                  .says =
                      "A key-value request that succeeded without a change does not save the index "
                      "(requirement 3)",
                  .cases = harmless_entries,
                  .story = kHarmlessEntries},
      GradedPoint{.rule = "The bug's script passes",
                  .says = "A member that restarts after auth changes stores the same writes as the "
                          "others",
                  .story = kThreeYears},
      random_schedules({.release = "v3.4", .features = "crashes,roles,passwords,leases"}),
  };
  return checks;
}

}  // namespace orrery::course::function_grader
