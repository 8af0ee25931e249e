// Tests the authorization of every method for every kind of caller, in process and over gRPC, on Orrery and upstream
// etcd.
#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/text.h"
#include "proto/codec.h"
#include "proto/rpc/methods.h"
#include "proto/rpc/rpc.h"
#include "serve/client/grpc_client.h"
#include "tests/stock/stock.h"
#include "tests/tools/serve/callers.h"
#include "tests/tools/serve/programs.h"

namespace orrery::net {
namespace {

using testing::Callers;
using testing::Serving;
using Reply = GrpcClient::Reply;

constexpr Nanos kCallTime = seconds(5);
constexpr LeaseId kLease(77);
constexpr NodeId kNobody(999);

// A watch that is created and canceled at once has no code of its own.
constexpr int kCanceled = -1;

// Sends a method's request with a token to the server under test.
using Ask =
    std::function<Reply(std::string_view path, const Bytes& request, const std::string& token)>;

struct Call {
  std::string name;
  std::string path;
  Bytes request;
};

Call row(const std::string& name, const rpc::Request& request) {
  const rpc::Method* method = rpc::method_of(request);
  return {.name = name, .path = std::string(method->path), .request = method->encode(request)};
}

template <class Group, class M>
Call row(const std::string& name, const M& message) {
  return row(name, rpc::Request(Group(message)));
}

std::string field(int number, std::string_view bytes) {
  std::string out(1, static_cast<char>(number << 3 | 2));
  out += static_cast<char>(bytes.size());
  return out + std::string(bytes);
}

std::string field(int number, int small) {
  return {static_cast<char>(number << 3), static_cast<char>(small)};
}

rpc::TxnRequest txn_on(const char* key) {
  rpc::TxnRequest txn;
  rpc::PutRequest put;
  put.key = Blob(key);
  txn.success = {rpc::RequestOp(put)};
  return txn;
}

void add_data_rows(std::vector<Call>& out) {
  rpc::RangeRequest range;
  range.key = Blob("a1");
  out.push_back(row("KV/Range", range));
  out.push_back({.name = "KV/RangeStream",
                 .path = "/etcdserverpb.KV/RangeStream",
                 .request = rpc::encode(range)});
  rpc::PutRequest put;
  put.key = Blob("a1");
  out.push_back(row("KV/Put", put));
  rpc::DeleteRangeRequest gone;
  gone.key = Blob("a9");
  out.push_back(row("KV/DeleteRange", gone));
  out.push_back(row("KV/Txn", txn_on("a1")));
  rpc::CompactionRequest compact;
  compact.revision = 1'000'000;  // a future revision, so an authorized caller gets that error
  out.push_back(row("KV/Compact", compact));
  rpc::WatchCreateRequest watch;
  watch.key = Blob("a1");
  out.push_back({.name = "Watch/Watch",
                 .path = "/etcdserverpb.Watch/Watch",
                 .request = rpc::encode(rpc::WatchRequest(watch))});
  using rpc::LeaseRequest;
  out.push_back(
      row<LeaseRequest>("Lease/LeaseGrant", rpc::LeaseGrantRequest{.ttl = 600, .id = {}}));
  out.push_back(
      row<LeaseRequest>("Lease/LeaseKeepAlive", rpc::LeaseKeepAliveRequest{.id = kLease}));
  out.push_back(row<LeaseRequest>("Lease/LeaseTimeToLive",
                                  rpc::LeaseTimeToLiveRequest{.id = kLease, .keys = false}));
  out.push_back(row<LeaseRequest>("Lease/LeaseTimeToLive keys",
                                  rpc::LeaseTimeToLiveRequest{.id = kLease, .keys = true}));
  out.push_back(row<LeaseRequest>("Lease/LeaseLeases", rpc::LeaseLeasesRequest{}));
}

void add_recipe_rows(std::vector<Call>& out) {
  const auto add = [&](const char* name, const char* path, const Bytes& request) {
    out.push_back({.name = name, .path = path, .request = request});
  };
  const Bytes leader = field(1, "a-el") + field(2, "a-el/4d") + field(3, 1) + field(4, 77);
  add("Lock/Lock", "/v3lockpb.Lock/Lock", field(1, "a-lock") + field(2, 77));
  add("Lock/Unlock", "/v3lockpb.Lock/Unlock", field(1, "a-lock/4d"));
  add("Election/Campaign", "/v3electionpb.Election/Campaign",
      field(1, "a-el") + field(2, 77) + field(3, "v"));
  add("Election/Leader", "/v3electionpb.Election/Leader", field(1, "a-el"));
  add("Election/Observe", "/v3electionpb.Election/Observe", field(1, "a-el"));
  add("Election/Proclaim", "/v3electionpb.Election/Proclaim", field(1, leader) + field(2, "w"));
  add("Election/Resign", "/v3electionpb.Election/Resign", field(1, leader));
  add("Health/Check", "/grpc.health.v1.Health/Check", "");
}

void add_operator_rows(std::vector<Call>& out) {
  using rpc::ClusterRequest;
  using rpc::MaintenanceRequest;
  const std::vector<std::string> urls{"http://127.0.0.1:1"};
  out.push_back(row<rpc::LeaseRequest>("Lease/LeaseRevoke", rpc::LeaseRevokeRequest{.id = kLease}));
  out.push_back(row<ClusterRequest>("Cluster/MemberAdd",
                                    rpc::MemberAddRequest{.peer_urls = urls, .is_learner = true}));
  out.push_back(
      row<ClusterRequest>("Cluster/MemberRemove", rpc::MemberRemoveRequest{.id = kNobody}));
  out.push_back(row<ClusterRequest>("Cluster/MemberUpdate",
                                    rpc::MemberUpdateRequest{.id = kNobody, .peer_urls = urls}));
  out.push_back(
      row<ClusterRequest>("Cluster/MemberPromote", rpc::MemberPromoteRequest{.id = kNobody}));
  out.push_back(row<ClusterRequest>("Cluster/MemberList", rpc::MemberListRequest{}));
  out.push_back(row<MaintenanceRequest>("Maintenance/Alarm get", rpc::AlarmRequest{}));
  rpc::AlarmRequest disarm;
  disarm.action = rpc::AlarmAction::Deactivate;
  disarm.alarm = rpc::AlarmType::NoSpace;
  out.push_back(row<MaintenanceRequest>("Maintenance/Alarm disarm", disarm));
  out.push_back(row<MaintenanceRequest>("Maintenance/Status", rpc::StatusRequest{}));
  out.push_back(row<MaintenanceRequest>("Maintenance/Defragment", rpc::DefragmentRequest{}));
  out.push_back(row<MaintenanceRequest>("Maintenance/Hash", rpc::HashRequest{}));
  out.push_back(row<MaintenanceRequest>("Maintenance/HashKV", rpc::HashKVRequest{}));
  out.push_back(row<MaintenanceRequest>("Maintenance/Snapshot", rpc::SnapshotRequest{}));
  out.push_back(row<MaintenanceRequest>("Maintenance/MoveLeader",
                                        rpc::MoveLeaderRequest{.target_id = kNobody}));
  rpc::DowngradeRequest downgrade;
  downgrade.action = rpc::DowngradeAction::Cancel;
  out.push_back(row<MaintenanceRequest>("Maintenance/Downgrade", downgrade));
}

rpc::Permission around_a() {
  return {.type = rpc::PermissionType::ReadWrite, .key = Blob("a"), .range_end = Blob("b")};
}

void add_auth_rows(std::vector<Call>& out) {
  using rpc::AuthRequest;
  const auto add = [&](const char* name, const auto& request) {
    out.push_back(row<AuthRequest>(name, request));
  };
  add("Auth/AuthStatus", rpc::AuthStatusRequest{});
  add("Auth/AuthEnable", rpc::AuthEnableRequest{});
  add("Auth/Authenticate", rpc::AuthenticateRequest{.name = "amy", .password = "wrong"});
  add("Auth/UserAdd", rpc::AuthUserAddRequest{
                          .name = "new", .password = "pw", .options = {}, .hashed_password = {}});
  add("Auth/UserGet amy", rpc::AuthUserGetRequest{.name = "amy"});
  add("Auth/UserGet root", rpc::AuthUserGetRequest{.name = "root"});
  add("Auth/UserList", rpc::AuthUserListRequest{});
  add("Auth/UserDelete", rpc::AuthUserDeleteRequest{.name = "nobody"});
  add("Auth/UserChangePassword", rpc::AuthUserChangePasswordRequest{
                                     .name = "nobody", .password = "pw", .hashed_password = {}});
  add("Auth/UserGrantRole", rpc::AuthUserGrantRoleRequest{.user = "nobody", .role = "r"});
  add("Auth/UserRevokeRole", rpc::AuthUserRevokeRoleRequest{.name = "nobody", .role = "r"});
  add("Auth/RoleAdd", rpc::AuthRoleAddRequest{.name = "new"});
  add("Auth/RoleGet r", rpc::AuthRoleGetRequest{.role = "r"});
  add("Auth/RoleGet root", rpc::AuthRoleGetRequest{.role = "root"});
  add("Auth/RoleList", rpc::AuthRoleListRequest{});
  add("Auth/RoleDelete", rpc::AuthRoleDeleteRequest{.role = "none"});
  add("Auth/RoleGrantPermission",
      rpc::AuthRoleGrantPermissionRequest{.name = "none", .permission = around_a()});
  add("Auth/RoleRevokePermission", rpc::AuthRoleRevokePermissionRequest{
                                       .role = "none", .key = Blob("a"), .range_end = Blob("b")});
  add("Auth/AuthDisable", rpc::AuthDisableRequest{});
}

enum class Rows : std::uint8_t { All, OfTheWorld };

std::vector<Call> rows_of(Rows which) {
  std::vector<Call> out;
  add_data_rows(out);
  if (which == Rows::All) add_recipe_rows(out);
  add_operator_rows(out);
  add_auth_rows(out);
  return out;
}

template <class Group, class M>
void must(const Ask& ask, const M& message) {
  const Call one = row<Group>("", message);
  const Reply reply = ask(one.path, one.request, {});
  EXPECT_EQ(reply.code, 0) << one.path << ": " << reply.message;
}

// root; amy, who may read and write [a, b); bob, who may nothing; a lease with a key of amy's.
void furnish(const Ask& ask) {
  using rpc::AuthRequest;
  for (const char* user : {"root", "amy", "bob"}) {
    must<AuthRequest>(ask,
                      rpc::AuthUserAddRequest{
                          .name = user, .password = user, .options = {}, .hashed_password = {}});
  }
  must<AuthRequest>(ask, rpc::AuthRoleAddRequest{.name = "root"});
  must<AuthRequest>(ask, rpc::AuthRoleAddRequest{.name = "r"});
  must<AuthRequest>(ask,
                    rpc::AuthRoleGrantPermissionRequest{.name = "r", .permission = around_a()});
  must<AuthRequest>(ask, rpc::AuthUserGrantRoleRequest{.user = "root", .role = "root"});
  must<AuthRequest>(ask, rpc::AuthUserGrantRoleRequest{.user = "amy", .role = "r"});
  must<rpc::LeaseRequest>(ask, rpc::LeaseGrantRequest{.ttl = 600, .id = kLease});
  rpc::PutRequest put;
  put.key = Blob("a2");
  put.lease = kLease;
  EXPECT_EQ(ask("/etcdserverpb.KV/Put", rpc::encode(put), {}).code, 0);
  must<AuthRequest>(ask, rpc::AuthEnableRequest{});
}

std::string token_of(const Ask& ask, const std::string& user) {
  const Call one =
      row<rpc::AuthRequest>("", rpc::AuthenticateRequest{.name = user, .password = user});
  const Reply reply = ask(one.path, one.request, {});
  EXPECT_EQ(reply.code, 0) << reply.message;
  const auto read = rpc::decode<rpc::AuthenticateResponse>(reply.bytes);
  return read ? read->token : "";
}

constexpr std::array<std::string_view, 5> kUsers{"nobody", "wrong token", "bob", "amy", "root"};
using Replies = std::array<Reply, 5>;

std::map<std::string, Replies> ask_all(const Ask& ask, Rows which) {
  furnish(ask);
  const std::array<std::string, 5> tokens{"", "AAAAAAAAAAAAAAAA.1", token_of(ask, "bob"),
                                          token_of(ask, "amy"), token_of(ask, "root")};
  std::map<std::string, Replies> out;
  for (const Call& one : rows_of(which)) {
    for (std::size_t i = 0; i < tokens.size(); ++i) {
      out[one.name].at(i) = ask(one.path, one.request, tokens.at(i));
    }
  }
  return out;
}

bool has_streams(std::string_view path) {
  const rpc::Method* method = rpc::find_method(path);
  return path.ends_with("/Observe") ||
         (method != nullptr && method->shape != rpc::Streaming::Unary);
}

Reply of_watch(Reply reply) {
  const auto response = rpc::decode<rpc::WatchResponse>(reply.bytes);
  if (reply.code == 0 && response && response->canceled) {
    reply.code = kCanceled;
    reply.message = response->cancel_reason;
  }
  return reply;
}

Ask over_grpc(GrpcClient& caller) {
  return [&caller](std::string_view path, const Bytes& request, const std::string& token) {
    Reply reply = has_streams(path) ? caller.ask_stream(path, request, kCallTime, token)
                                    : caller.ask(path, request, kCallTime, token);
    return path.ends_with("Watch/Watch") ? of_watch(std::move(reply)) : reply;
  };
}

// Without a transport: no recipes, which the endpoint makes.
Ask in_process(Callers& callers) {
  return [&callers](std::string_view path, const Bytes& bytes, const std::string& token) -> Reply {
    const CallId call_id = new_call_id();
    const Caller caller{.member = 1, .peer = "a connection", .token = token};
    if (path.ends_with("Watch/Watch")) {
      callers.bring(RpcWatchRequest{
          .call_id = call_id, .caller = caller, .request = *rpc::decode<rpc::WatchRequest>(bytes)});
    } else {
      const rpc::Method* method = rpc::find_method(path);
      callers.bring(
          RpcRequest{.call_id = call_id, .caller = caller, .request = *method->decode(bytes)});
    }
    callers.pass(seconds(1));
    const auto responses = callers.responses_to(call_id);
    callers.bring(RpcCancelled{.call_id = call_id});
    if (responses.empty()) return {.code = -2, .message = "no answer", .bytes = {}};
    const client::ExternalClientResponse& first = responses.front();
    if (first.error) {
      return {.code = grpc_code(first.error->code), .message = first.error->detail, .bytes = {}};
    }
    if (const auto* watch = get_if<rpc::WatchResponse>(&first.what)) {
      return of_watch({.code = 0, .message = {}, .bytes = rpc::encode(*watch)});
    }
    const Bytes answer = rpc::encode_response(get<rpc::Response>(first.what));
    return {.code = 0, .message = {}, .bytes = answer};
  };
}

// units: gRPC's codes; -1 = a watch that is canceled at once
struct Expected {
  std::string_view name;
  std::array<int, 5> codes_34;  // as upstream etcd 3.4.23 answers
  std::array<int, 5> codes_36;  // as the last patches of 3.6 have it
};

constexpr std::array kTable{
#include "tests/tools/serve/permission_table.inc"
};

constexpr int kUnimplemented = 12;  // returned by the endpoint itself

std::string differences(const std::map<std::string, Replies>& got, bool newer,
                        Rows which = Rows::All) {
  std::string out;
  for (const Expected& row : kTable) {
    const auto found = got.find(std::string(row.name));
    if (found == got.end()) continue;
    for (std::size_t i = 0; i < kUsers.size(); ++i) {
      const int expected = newer ? row.codes_36.at(i) : row.codes_34.at(i);
      const bool behind = which == Rows::OfTheWorld && expected == kUnimplemented;
      if (behind || found->second.at(i).code == expected) continue;
      out += text("{}, {}: {} ({}) for {}\n", row.name, kUsers.at(i), found->second.at(i).code,
                  found->second.at(i).message, expected);
    }
  }
  return out;
}

TEST(Permissions, InProcessCallsMatchTheExpectedPermissionTable) {
  Callers old(1, server::Version::V3_4);
  Callers newer(1, server::Version::V3_6);

  EXPECT_EQ(differences(ask_all(in_process(old), Rows::OfTheWorld), false, Rows::OfTheWorld), "");
  EXPECT_EQ(differences(ask_all(in_process(newer), Rows::OfTheWorld), true, Rows::OfTheWorld), "");
}

// The expected answers below are those of the upstream releases.
TEST(Permissions, AuthorizationOfTheStatusRpcDependsOnThePatchRelease) {
  const auto codes_of = [](const std::string& release, const std::string& call) {
    const Serving serving(text("--as {} --listen-client-port 0", release));
    GrpcClient caller(serving.endpoints());
    std::vector<int> out;
    const auto got = ask_all(over_grpc(caller), Rows::All);
    for (const Reply& reply : got.at(call)) out.push_back(reply.code);
    return out;
  };
  using Codes = std::vector<int>;
  EXPECT_EQ(codes_of("v3.5.21", "Maintenance/Status"), (Codes{0, 0, 0, 0, 0}));
  EXPECT_EQ(codes_of("v3.5.28", "Maintenance/Status"), (Codes{3, 16, 7, 7, 0}));
  EXPECT_EQ(codes_of("v3.5.32", "Maintenance/Status"), (Codes{3, 16, 0, 0, 0}));
  EXPECT_EQ(codes_of("v3.6.4", "Maintenance/Status"), (Codes{3, 16, 7, 7, 0}));
  EXPECT_EQ(codes_of("v3.6.9", "Maintenance/Status"), (Codes{3, 16, 7, 7, 0}));
  EXPECT_EQ(codes_of("v3.6.12", "Maintenance/Status"), (Codes{3, 16, 0, 0, 0}));
  EXPECT_EQ(codes_of("v3.7.0", "Maintenance/Status"), (Codes{3, 16, 0, 0, 0}));
}

TEST(Permissions, GrpcCallsMatchTheExpectedPermissionTableWhichCoversEveryMethod) {
  const Serving old("--as v3.4.23 --listen-client-port 0");
  const Serving newer("--as v3.6.14 --listen-client-port 0");
  GrpcClient old_caller(old.endpoints());
  GrpcClient newer_caller(newer.endpoints());

  const auto got = ask_all(over_grpc(old_caller), Rows::All);

  EXPECT_EQ(got.size(), kTable.size());
  EXPECT_EQ(differences(got, false), "");
  EXPECT_EQ(differences(ask_all(over_grpc(newer_caller), Rows::All), true), "");
  for (const rpc::Method& method : rpc::methods()) {
    const std::string_view name = method.path.substr(method.path.rfind('.') + 1);
    EXPECT_TRUE(std::ranges::any_of(kTable, [&](const Expected& row) {
      return row.name.starts_with(name);
    })) << method.path;
  }
}

class AgainstUpstreamRelease : public ::testing::TestWithParam<const char*> {};

TEST_P(AgainstUpstreamRelease, EveryMethodAnswersEveryKindOfCallerAsUpstreamEtcdDoes) {
  const std::string release = GetParam();
  if (const std::string why = upstream::unavailable(release); !why.empty()) GTEST_SKIP() << why;
  const upstream::TempDirectory folder("permissions");
  upstream::Options options;
  options.release = release;
  options.data_dir = folder / "etcd";
  const upstream::Upstream upstream(options);
  ASSERT_TRUE(upstream.healthy()) << upstream.log();
  GrpcClient stock_caller(text("127.0.0.1:{}", upstream.client_port()));
  const Serving serving(text("--preset v{} --listen-client-port 0", release));
  GrpcClient our_caller(serving.endpoints());

  auto theirs = ask_all(over_grpc(stock_caller), Rows::All);
  auto ours = ask_all(over_grpc(our_caller), Rows::All);

  std::string differ;
  for (const Call& one : rows_of(Rows::All)) {
    for (std::size_t i = 0; i < kUsers.size(); ++i) {
      const Reply& their = theirs[one.name].at(i);
      const Reply& our = ours[one.name].at(i);
      const bool same_end = their.bytes.empty() == our.bytes.empty();
      if (their.code == our.code && their.message == our.message && same_end) continue;
      differ += text("{}, {}: {} {}, a stock etcd {} {}\n", one.name, kUsers.at(i), our.code,
                     our.message, their.code, their.message);
    }
  }
  EXPECT_EQ(differ, "");
}

INSTANTIATE_TEST_SUITE_P(Releases, AgainstUpstreamRelease,
                         ::testing::Values(upstream::kDebians, "3.5.21", "3.6.4", "3.7.0"),
                         [](const auto& release) {
                           std::string name = release.param;
                           std::ranges::replace(name, '.', '_');
                           return "v" + name;
                         });

}  // namespace
}  // namespace orrery::net
