// Implements the client commands for the services other than KV: leases, users, roles, members and endpoints.
//   from: etcd etcdctl/ctlv3/command (lease_command.go, user_command.go, role_command.go, member_command.go, ...)
#include <array>

#include "auth/bcrypt.h"
#include "base/strings/split.h"
#include "script/console/commands/client.h"
#include "script/requests/client_submission.h"
#include "script/requests/password_hashing.h"
#include "sim/hash_label.h"

namespace orrery::script {

namespace {

using rpc::AuthRequest;
using rpc::ClusterRequest;
using rpc::LeaseRequest;
using rpc::MaintenanceRequest;

Result<client::ClientCommand> begin_lease(const Arguments& arguments) {
  if (arguments.has("list")) return asks(LeaseRequest(rpc::LeaseLeasesRequest{}));
  if (arguments.has("grant")) {
    return asks(LeaseRequest(rpc::LeaseGrantRequest{.ttl = arguments.integer("TTL", 0),
                                                    .id = lease_in(arguments, "--id")}));
  }
  const LeaseId id = lease_in(arguments, "LEASE");
  if (arguments.has("revoke")) return asks(LeaseRequest(rpc::LeaseRevokeRequest{.id = id}));
  if (arguments.has("timetolive")) {
    return asks(
        LeaseRequest(rpc::LeaseTimeToLiveRequest{.id = id, .keys = arguments.is_on("--keys")}));
  }
  if (arguments.has("--times") && !arguments.has("--every"))
    return fail_at(arguments.place(), "--times needs --every, the time between two renewals");
  if (arguments.duration("--every").value_or(millis(1)) < millis(1))
    return fail_at(arguments.find("--every")->place, "expected at least 1ms for --every");
  if (arguments.is_on("--once") || arguments.has("--every"))
    return asks(LeaseRequest(rpc::LeaseKeepAliveRequest{.id = id}));
  return client::BeginProgram{.line = {},
                              .via = 0,
                              .name = arguments.text("--name"),
                              .login = {},
                              .work = client::KeepAlive{.lease = id}};
}

// If the password has been replaced with its hash (script/requests/password_hashing.h), the request carries the hash.
template <class Request>
client::ClientCommand with_password(Request request, const std::string& password) {
  if (const std::string hash = sim::without_hash_label(password); auth::is_hash(hash)) {
    request.hashed_password = base64(hash);
  } else {
    request.password = password;
  }
  return asks(AuthRequest(std::move(request)));
}

Result<client::ClientCommand> add_user(const Arguments& arguments) {
  rpc::AuthUserAddRequest request;
  request.name = arguments.text("USER");
  request.options = rpc::UserAddOptions{.no_password = arguments.is_on("--no-password")};
  if (request.options->no_password) return asks(AuthRequest(std::move(request)));
  if (arguments.has("--new-user-password")) {
    return with_password(std::move(request), arguments.text("--new-user-password"));
  }
  const std::size_t colon = request.name.find(':');
  if (colon == std::string::npos) {
    return fail_at(arguments.place(),
                   "expected NAME:PASSWORD, --new-user-password or --no-password");
  }
  const std::string password = request.name.substr(colon + 1);
  request.name.resize(colon);
  return with_password(std::move(request), password);
}

Result<client::ClientCommand> begin_user(const Arguments& arguments) {
  if (arguments.has("add")) return add_user(arguments);
  if (arguments.has("list")) return asks(AuthRequest(rpc::AuthUserListRequest{}));
  const std::string user = arguments.text("USER");
  const std::string role = arguments.text("ROLE");
  if (arguments.has("delete")) return asks(AuthRequest(rpc::AuthUserDeleteRequest{user}));
  if (arguments.has("get")) return asks(AuthRequest(rpc::AuthUserGetRequest{user}));
  if (arguments.has("passwd")) {
    return with_password(rpc::AuthUserChangePasswordRequest{user, {}, {}}, arguments.text("VALUE"));
  }
  if (arguments.has("grant-role")) {
    return asks(AuthRequest(rpc::AuthUserGrantRoleRequest{user, role}));
  }
  return asks(AuthRequest(rpc::AuthUserRevokeRoleRequest{user, role}));
}

rpc::PermissionType permission_of(const Arguments& arguments) {
  if (arguments.has("write")) return rpc::PermissionType::Write;
  return arguments.has("readwrite") ? rpc::PermissionType::ReadWrite : rpc::PermissionType::Read;
}

Result<client::ClientCommand> begin_role(const Arguments& arguments) {
  if (arguments.has("list")) return asks(AuthRequest(rpc::AuthRoleListRequest{}));
  const std::string role = arguments.text("ROLE");
  if (arguments.has("add")) return asks(AuthRequest(rpc::AuthRoleAddRequest{role}));
  if (arguments.has("delete")) return asks(AuthRequest(rpc::AuthRoleDeleteRequest{role}));
  if (arguments.has("get")) return asks(AuthRequest(rpc::AuthRoleGetRequest{role}));
  KeyRange keys = range_of(arguments);
  if (keys.key.empty() && !keys.range_end.empty()) keys.key = Blob(std::string(1, '\0'));
  if (arguments.has("revoke-permission")) {
    return asks(AuthRequest(rpc::AuthRoleRevokePermissionRequest{role, keys.key, keys.range_end}));
  }
  return asks(AuthRequest(rpc::AuthRoleGrantPermissionRequest{
      role, rpc::Permission{permission_of(arguments), keys.key, keys.range_end}}));
}

Result<client::ClientCommand> begin_auth(const Arguments& arguments) {
  if (arguments.has("enable")) return asks(AuthRequest(rpc::AuthEnableRequest{}));
  if (arguments.has("disable")) return asks(AuthRequest(rpc::AuthDisableRequest{}));
  if (arguments.has("login")) return asks(AuthRequest(rpc::AuthenticateRequest{}));
  return asks(AuthRequest(rpc::AuthStatusRequest{}));
}

NodeId id_in(const Arguments& arguments) {
  return NodeId(whole_number(arguments.text("ID"), 16).value_or(0));
}

Result<client::ClientCommand> begin_member(const Arguments& arguments) {
  if (arguments.has("list")) return asks(ClusterRequest(rpc::MemberListRequest{}));
  const NodeId id = id_in(arguments);
  if (arguments.has("remove")) return asks(ClusterRequest(rpc::MemberRemoveRequest{id}));
  if (arguments.has("promote")) return asks(ClusterRequest(rpc::MemberPromoteRequest{id}));
  const std::vector<std::string> urls = comma_parts(arguments.text("--peer-urls"));
  if (urls.empty())
    return fail_at(arguments.place(), "expected --peer-urls with the member's peer URLs");
  if (arguments.has("update")) return asks(ClusterRequest(rpc::MemberUpdateRequest{id, urls}));
  return asks(ClusterRequest(rpc::MemberAddRequest{urls, arguments.is_on("--learner")}));
}

Result<client::ClientCommand> begin_alarm(const Arguments& arguments) {
  rpc::AlarmRequest request;
  if (arguments.has("disarm")) request.action = rpc::AlarmAction::Deactivate;
  if (arguments.has("ID")) {
    request.member_id = id_in(arguments);
    request.alarm = arguments.has("nospace") ? rpc::AlarmType::NoSpace : rpc::AlarmType::Corrupt;
  }
  return asks(MaintenanceRequest(request));
}

// Sends the request to each endpoint separately.
client::ClientCommand asks_each(rpc::Request request) {
  return client::BeginCall{.line = {},
                           .via = 0,
                           .request = std::move(request),
                           .login = {},
                           .endpoints = {},
                           .each = true};
}

Result<client::ClientCommand> begin_endpoint(const Arguments& arguments) {
  if (arguments.has("status")) return asks_each(MaintenanceRequest(rpc::StatusRequest{}));
  if (arguments.has("health")) {
    rpc::RangeRequest request;
    request.key = Blob("health");
    return asks_each(request);
  }
  return asks_each(
      MaintenanceRequest(rpc::HashKVRequest{.revision = arguments.integer("--rev", 0)}));
}

Result<client::ClientCommand> begin_defrag(const Arguments& /*arguments*/) {
  return asks_each(MaintenanceRequest(rpc::DefragmentRequest{}));
}

Result<client::ClientCommand> begin_move_leader(const Arguments& arguments) {
  return asks(MaintenanceRequest(rpc::MoveLeaderRequest{id_in(arguments)}));
}

Result<client::ClientCommand> begin_downgrade(const Arguments& arguments) {
  rpc::DowngradeRequest request{.action = rpc::DowngradeAction::Validate,
                                .version = arguments.text("TARGET_VERSION")};
  if (arguments.has("enable")) request.action = rpc::DowngradeAction::Enable;
  if (arguments.has("cancel")) request.action = rpc::DowngradeAction::Cancel;
  return asks(MaintenanceRequest(std::move(request)));
}

constexpr std::array kLeaseFlags{
    FlagRow{"id", '\0', "LEASE", "",
            "`grant` only: choose the lease's ID, as etcd's API allows and etcdctl does not", "",
            "grant"},
    FlagRow{"keys", '\0', "", "", "`timetolive` only: list the attached keys", "", "timetolive"},
    FlagRow{"once", '\0', "", "", "`keep-alive` only: renew once; fail if the lease has expired",
            "", "keep-alive"},
    FlagRow{"every", '\0', "DURATION", "",
            "`keep-alive` only: renew now and then at this interval, each time with a request of "
            "its own, until one fails",
            "", "keep-alive"},
    FlagRow{"times", '\0', "N", "", "with --every: renew this many times, even if some fail", "",
            "keep-alive"},
    FlagRow{"name", '\0', "NAME", "",
            "with `grant`, name of the lease, for references such as --lease={NAME.id}; with "
            "`keep-alive`, name of the client that renews it",
            "", "grant keep-alive"},
};

constexpr std::array kUserFlags{
    FlagRow{"no-password", '\0', "", "",
            "`add` only: create a user without password authentication", "", "add"},
    FlagRow{"new-user-password", '\0', "TEXT", "",
            "`add` only: the new user's password, instead of `user add NAME:PASSWORD`", "",
            "!--no-password add"},
    FlagRow{
        "interactive", '\0', "", "",
        "`add` and `passwd` only: with =false, the prompt reads the password from standard input",
        "", "add passwd"},
    FlagRow{"detail", '\0', "", "", "`get` only: print the permissions of the user's roles", "",
            "get"},
};

constexpr std::array kRoleFlags{
    FlagRow{"prefix", '\0', "", "", "apply the permission to every key that begins with KEY", "",
            "grant-permission revoke-permission"},
    FlagRow{"from-key", '\0', "", "", "apply the permission to every key at or after KEY", "",
            "grant-permission revoke-permission"},
};

constexpr std::array kMemberFlags{
    FlagRow{"peer-urls", '\0', "URLS", "", "`add` and `update` only: the member's peer URLs", "",
            "add update"},
    FlagRow{"learner", '\0', "", "", "`add` only: make the new member a learner (non-voting)", "",
            "add"},
};

constexpr std::array kEndpointFlags{
    FlagRow{"cluster", '\0', "", "", "query every member of the cluster"},
    FlagRow{"rev", '\0', "REVISION", "", "`hashkv` only: hash the store up to this revision", "0",
            "hashkv"},
};

constexpr std::array kDefragFlags{
    FlagRow{"cluster", '\0', "", "", "defragment every member of the cluster"},
};

constexpr std::array kServiceCommands{
    CommandRow{.name = "lease",
               .usage = "(grant TTL | revoke LEASE | timetolive LEASE | keep-alive LEASE | list)",
               .flags = kLeaseFlags,
               .help = "grants, revokes, inspects, renews or lists leases",
               .example = "lease grant 600",
               .begin = begin_lease,
               .is_call = true},
    CommandRow{
        .name = "user",
        .usage = "(add USER | delete USER | get USER | list | passwd USER VALUE | grant-role USER "
                 "ROLE | revoke-role USER ROLE)",
        .flags = kUserFlags,
        .help = "manages users",
        .example = "user grant-role alice reader",
        .begin = begin_user,
        .is_call = true},
    CommandRow{
        .name = "role",
        .usage =
            "(add ROLE | delete ROLE | get ROLE | list | grant-permission ROLE (read | write | "
            "readwrite) KEY [RANGE_END] | revoke-permission ROLE KEY [RANGE_END])",
        .flags = kRoleFlags,
        .help = "manages roles and their permissions",
        .example = "role grant-permission reader read /task/ --prefix",
        .begin = begin_role,
        .is_call = true},
    CommandRow{.name = "auth",
               .usage = "(enable | disable | status | login)",
               .help = "enables or disables authentication, or prints its status. `login` only "
                       "asks for the token of --user",
               .example = "auth enable",
               .begin = begin_auth,
               .is_call = true},
    CommandRow{.name = "member",
               .usage = "(list | add NAME | remove ID | update ID | promote ID)",
               .flags = kMemberFlags,
               .help = "lists or changes the members of the cluster",
               .example = "member add n4 --learner --peer-urls=http://127.0.0.1:42380",
               .begin = begin_member,
               .is_call = true},
    CommandRow{.name = "alarm",
               .usage = "(list | disarm [ID (nospace | corrupt)])",
               .help = "lists the alarms, or disarms them all. Unlike etcdctl, it can also disarm "
                       "one alarm of one member",
               .example = "alarm list",
               .begin = begin_alarm,
               .is_call = true},
    CommandRow{.name = "endpoint",
               .traits = {Trait::OnlyReads},
               .usage = "(status | health | hashkv)",
               .flags = kEndpointFlags,
               .help = "prints a member's status, its health, or the hash of its key-value store",
               .example = "endpoint status -w json",
               .begin = begin_endpoint,
               .is_call = true},
    CommandRow{.name = "defrag",
               .flags = kDefragFlags,
               .help = "defragments a member's database file to release its free pages",
               .example = "defrag --endpoints=n2",
               .begin = begin_defrag,
               .is_call = true},
    CommandRow{.name = "move-leader",
               .usage = "ID",
               .help = "transfers the leadership to another member",
               .example = "move-leader n2",
               .begin = begin_move_leader,
               .is_call = true},
    CommandRow{.name = "downgrade",
               .usage = "(validate TARGET_VERSION | enable TARGET_VERSION | cancel)",
               .help = "lowers the cluster version, so that members can restart with the previous "
                       "minor version of etcd",
               .example = "downgrade enable 3.5",
               .begin = begin_downgrade,
               .is_call = true},
};

}  // namespace

std::span<const CommandRow> service_commands() {
  return kServiceCommands;
}

}  // namespace orrery::script
