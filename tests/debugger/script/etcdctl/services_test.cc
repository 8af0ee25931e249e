// Tests etcdctl's output for leases, roles, members and endpoints, as lines, tables, JSON and fields.
#include <algorithm>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "backend/backend.h"
#include "datadir/snapshot_file.h"
#include "script/etcdctl/etcdctl.h"
#include "script/etcdctl/go_text.h"
#include "script/etcdctl/text_table.h"

namespace orrery::script {
namespace {

Printed printed(client::Call call, const rpc::Response& response,
                WriteOut write_out = WriteOut::Simple) {
  call.style.write_out = write_out;
  call.answer = server::CallAnswer{};
  call.answer->response = response;
  return print_call(call);
}

client::Call call_for(const std::string& line, const rpc::Request& request) {
  client::Call out;
  out.line = line;
  out.request = request;
  out.via = 1;
  return out;
}

TEST(EtcdctlServices, RoleGetPrintsTheReadableAndWritableRanges) {
  rpc::AuthRoleGetResponse role;
  role.permissions = {{rpc::PermissionType::Read, Blob("a"), Blob()},
                      {rpc::PermissionType::Write, Blob("b"), Blob("c")},
                      {rpc::PermissionType::ReadWrite, Blob("d"), Blob("z")}};

  EXPECT_EQ(printed(call_for("role get r", rpc::AuthRequest(rpc::AuthRoleGetRequest{"r"})),
                    rpc::AuthResponse(role))
                .out,
            "Role r\nKV Read:\n\ta\n\t[d, z)\nKV Write:\n\t[b, c) (prefix b)\n\t[d, z)\n");
}

constexpr std::string_view kHeaderFields =
    "\"ClusterID\" : 0\n\"MemberID\" : 0\n\"RaftTerm\" : 0\n";

// from: etcd etcdctl/ctlv3/command/printer_fields.go
TEST(EtcdctlServices, RolesAndAlarmsPrintAsNamedLinesInTheFieldsFormat) {
  const auto fields = [](const rpc::Request& request, const rpc::Response& response) {
    const std::string out = printed(call_for("", request), response, WriteOut::Fields).out;
    EXPECT_TRUE(out.starts_with(kHeaderFields)) << out;
    return out.substr(std::min(kHeaderFields.size(), out.size()));
  };
  rpc::AuthRoleGetResponse role;
  role.permissions = {{rpc::PermissionType::Read, Blob("a"), Blob("c")}};
  rpc::AuthRoleListResponse roles;
  roles.roles = {"reader", "root"};
  rpc::AlarmResponse alarms;
  alarms.header = rpc::ResponseHeader{};
  alarms.alarms = {{.member_id = NodeId(10), .alarm = rpc::AlarmType::NoSpace}};

  EXPECT_EQ(fields(rpc::AuthRequest(rpc::AuthRoleGetRequest{"r"}), rpc::AuthResponse(role)),
            "\"PermType\" :  READ\n\"Key\" : \"a\"\n\"RangeEnd\" : \"c\"\n");
  EXPECT_EQ(fields(rpc::AuthRequest(rpc::AuthRoleListRequest{}), rpc::AuthResponse(roles)),
            "\"Roles\" : \"reader\" \"root\"\n");
  EXPECT_EQ(fields(rpc::MaintenanceRequest(rpc::AlarmRequest{}), rpc::MaintenanceResponse(alarms)),
            "\"MemberID\" : 10\n\"AlarmType\" : NOSPACE\n\n");
}

TEST(EtcdctlServices, LeaseTimeToLivePrintsAttachedKeysOnlyWithTheKeysFlag) {
  rpc::LeaseTimeToLiveResponse left;
  left.id = LeaseId(7);
  left.ttl = 5;
  left.granted_ttl = 10;
  left.keys = {Blob("a"), Blob("b")};
  rpc::LeaseTimeToLiveRequest request;
  request.id = LeaseId(7);
  const std::string begin = "lease 0000000000000007 granted with TTL(10s), remaining(5s)";
  const rpc::Response response = rpc::LeaseResponse(left);

  EXPECT_EQ(printed(call_for("lease timetolive 7", rpc::LeaseRequest(request)), response).out,
            begin + "\n");
  request.keys = true;
  EXPECT_EQ(
      printed(call_for("lease timetolive 7 --keys", rpc::LeaseRequest(request)), response).out,
      begin + ", attached keys([a b])\n");
}

TEST(EtcdctlServices, LeaseListPrintsOneLeasePerLine) {
  rpc::LeaseLeasesResponse leases;
  leases.leases = {{.id = LeaseId(7)}, {.id = LeaseId(8)}};
  const client::Call call = call_for("lease list", rpc::LeaseRequest(rpc::LeaseLeasesRequest{}));
  const rpc::Response response = rpc::LeaseResponse(leases);

  EXPECT_EQ(printed(call, response).out, "found 2 leases\n0000000000000007\n0000000000000008\n");
  EXPECT_TRUE(printed(call, response, WriteOut::Json)
                  .out.ends_with("\"leases\":[{\"id\":7},{\"id\":8}]}\n"));
  EXPECT_EQ(printed(call, response, WriteOut::Table).exit_status, 4);
}

TEST(EtcdctlServices, LeaseGrantAsJsonIncludesTheEmptyErrorField) {
  rpc::LeaseGrantResponse granted;
  granted.header.revision = 3;
  granted.id = LeaseId(7);
  granted.ttl = 5;

  EXPECT_EQ(printed(call_for("lease grant 5",
                             rpc::LeaseRequest(rpc::LeaseGrantRequest{.ttl = 5, .id = {}})),
                    rpc::LeaseResponse(granted), WriteOut::Json)
                .out,
            "{\"revision\":3,\"ID\":7,\"TTL\":5,\"Error\":\"\"}\n");
}

TEST(EtcdctlServices, LeaseKeepAliveOnceFailsWhenTheLeaseNoLongerExists) {
  const auto once = [](std::int64_t ttl) {
    rpc::LeaseKeepAliveResponse renewed;
    renewed.id = LeaseId(7);
    renewed.ttl = ttl;
    return printed(call_for("lease keep-alive 7 --once",
                            rpc::LeaseRequest(rpc::LeaseKeepAliveRequest{.id = LeaseId(7)})),
                   rpc::LeaseResponse(renewed));
  };
  EXPECT_EQ(once(1).out, "lease 0000000000000007 keepalived with TTL(1)\n");
  EXPECT_EQ(once(0).err, "Error: etcdserver: requested lease not found\n");
}

TEST(EtcdctlServices, MemberListPrintsInTheSimpleTableJsonAndFieldsFormats) {
  rpc::Member first;
  first.id = NodeId(0xa);
  first.name = "n1";
  first.peer_urls = {"http://a:1", "http://a:2"};
  first.client_urls = {"http://a:3"};
  rpc::Member second;
  second.id = NodeId(0xb);
  second.peer_urls = {"http://b:1"};
  rpc::MemberListResponse list;
  list.members = {first, second};
  const client::Call call = call_for("member list", rpc::ClusterRequest(rpc::MemberListRequest{}));
  const rpc::Response response = rpc::ClusterResponse(list);

  EXPECT_EQ(printed(call, response).out,
            "a, started, n1, http://a:1,http://a:2, http://a:3, false\n"
            "b, unstarted, , http://b:1, , false\n");
  EXPECT_EQ(printed(call, response, WriteOut::Table).out,
            "+----+-----------+------+-----------------------+--------------+------------+\n"
            "| ID |  STATUS   | NAME |      PEER ADDRS       | CLIENT ADDRS | IS LEARNER |\n"
            "+----+-----------+------+-----------------------+--------------+------------+\n"
            "|  a |   started |   n1 | http://a:1,http://a:2 |   http://a:3 |      false |\n"
            "|  b | unstarted |      |            http://b:1 |              |      false |\n"
            "+----+-----------+------+-----------------------+--------------+------------+\n");
  EXPECT_TRUE(
      printed(call, response, WriteOut::Json)
          .out.ends_with(
              "\"members\":[{\"ID\":10,\"name\":\"n1\",\"peerURLs\":[\"http://a:1\",\"http://"
              "a:2\"],"
              "\"clientURLs\":[\"http://a:3\"]},{\"ID\":11,\"peerURLs\":[\"http://b:1\"]}]}\n"))
      << printed(call, response, WriteOut::Json).out;
  EXPECT_EQ(
      printed(call, response, WriteOut::Fields).out,
      "\"ClusterID\" : 0\n\"MemberID\" : 0\n\"RaftTerm\" : 0\n"
      "\"ID\" : 10\n\"Name\" : \"n1\"\n\"PeerURL\" : \"http://a:1\"\n"
      "\"PeerURL\" : \"http://a:2\"\n\"ClientURL\" : \"http://a:3\"\n\"IsLearner\" : false\n\n"
      "\"ID\" : 11\n\"Name\" : \"\"\n\"PeerURL\" : \"http://b:1\"\n\"IsLearner\" : false\n\n");
}

// The output lists the settings for starting the joining member.
TEST(EtcdctlServices, MemberAddPrintsTheSettingsForStartingTheNewMember) {
  rpc::Member first;
  first.id = NodeId(0xa);
  first.name = "n1";
  first.peer_urls = {"http://a:1"};
  rpc::MemberAddResponse added;
  added.header.cluster_id = 0x14;
  added.member.id = NodeId(0xb);
  added.member.peer_urls = {"http://b:1", "http://b:2"};
  added.members = {first, added.member};
  const client::Call call =
      call_for("member add n2 --peer-urls=http://b:1,http://b:2",
               rpc::ClusterRequest(rpc::MemberAddRequest{.peer_urls = added.member.peer_urls}));
  const rpc::Response response = rpc::ClusterResponse(added);

  EXPECT_EQ(printed(call, response).out,
            "Member                b added to cluster               14\n\n"
            "ETCD_NAME=\"n2\"\n"
            "ETCD_INITIAL_CLUSTER=\"n1=http://a:1,n2=http://b:1,n2=http://b:2\"\n"
            "ETCD_INITIAL_ADVERTISE_PEER_URLS=\"http://b:1,http://b:2\"\n"
            "ETCD_INITIAL_CLUSTER_STATE=\"existing\"\n");
  EXPECT_EQ(printed(call, response, WriteOut::Fields).exit_status, 4);
  const std::string newcomer = R"({"ID":11,"peerURLs":["http://b:1","http://b:2"]})";
  EXPECT_EQ(printed(call, response, WriteOut::Json).out,
            R"({"header":{"cluster_id":20},"member":)" + newcomer +
                R"(,"members":[{"ID":10,"name":"n1","peerURLs":["http://a:1"]},)" + newcomer +
                "]}\n");
}

client::CallPart part(std::uint32_t via, Nanos took, std::optional<Errc> error = {}) {
  client::CallPart out;
  out.via = via;
  out.took = took;
  if (error) out.answer.error = Error{.code = *error, .detail = std::string(wire_text(*error))};
  return out;
}

TEST(EtcdctlServices, EndpointHealthPrintsEachEndpointsLatencyOrError) {
  client::Call call = call_for("endpoint health", rpc::RangeRequest{});
  call.each = true;
  call.parts = {part(1, Nanos(1'500)), part(2, Nanos(2'000'000)), part(3, Nanos(2'500'000'000))};
  const std::string healthy_text = " is healthy: successfully committed proposal: took = ";

  const Printed healthy = printed(call, rpc::RangeResponse{});
  EXPECT_EQ(healthy.err, "127.0.0.1:2379" + healthy_text + "1.5\u00b5s\n127.0.0.1:22379" +
                             healthy_text + "2ms\n127.0.0.1:32379" + healthy_text + "2.5s\n");
  EXPECT_EQ(healthy.exit_status, 0);

  call.parts = {part(1, Nanos(1'000), Errc::NoLeader)};
  const Printed ill = printed(call, rpc::RangeResponse{});
  EXPECT_EQ(ill.err,
            "127.0.0.1:2379 is unhealthy: failed to commit proposal: etcdserver: no leader\n"
            "Error: unhealthy cluster\n");
  EXPECT_EQ(ill.exit_status, 1);
}

TEST(EtcdctlServices, EndpointHashKvReportsAFailedEndpointAndStillPrintsTheOthers) {
  client::Call call = call_for("endpoint hashkv", rpc::MaintenanceRequest(rpc::HashKVRequest{}));
  call.each = true;
  rpc::HashKVResponse hash;
  hash.hash = 42;
  client::CallPart good = part(2, Nanos(1));
  good.answer.response = rpc::MaintenanceResponse(hash);
  call.parts = {part(1, Nanos(1), Errc::NoLeader), good};

  const Printed out = printed(call, rpc::MaintenanceResponse(hash));

  EXPECT_EQ(out.err, "Failed to get the hash of endpoint 127.0.0.1:2379 (etcdserver: no leader)\n");
  EXPECT_EQ(out.out, "127.0.0.1:22379, 42\n");
  EXPECT_EQ(out.exit_status, 1);
}

TEST(EtcdctlServices, SizesAreRoundedAsGoRoundsThem) {
  EXPECT_EQ(size_text(9'940), "9.9 kB");
  EXPECT_EQ(size_text(9'960), "10 kB");
  EXPECT_EQ(size_text(10'500), "10 kB");
  EXPECT_EQ(size_text(11'500), "12 kB");
  EXPECT_EQ(size_text(3'000'000'000), "3.0 GB");
}

TEST(EtcdctlServices, QuotingKeepsTheLastPrintableCharacterOfAUnicodeRange) {
  EXPECT_EQ(go_quoted("\u0377\u0378"), "\"\u0377\\u0378\"");
}

TEST(EtcdctlServices, SnapshotStatusPrintsALineOrFieldsAndRejectsAnInvalidFile) {
  backend::Backend store = backend::Backend::create();
  (void)store.begin_commit();
  store.finish_commit();
  const auto file = datadir::save_snapshot(store.blocks());
  ASSERT_TRUE(file) << file.error().detail;
  PrintStyle style;
  EXPECT_TRUE(print_snapshot_status(*file, style).out.ends_with(" kB\n"));

  style.write_out = WriteOut::Fields;
  EXPECT_TRUE(print_snapshot_status(*file, style).out.starts_with("\"Hash\" : "));

  const Printed refused = print_snapshot_status("no database", style);
  EXPECT_TRUE(refused.err.starts_with("Error: ")) << refused.err;
  EXPECT_EQ(refused.exit_status, 1);
}

}  // namespace
}  // namespace orrery::script
