// Implements `etcdctl -w fields`: one line per field, with bytes quoted as in Go. As in etcdctl, some responses do
// not support this format.
//   from: etcd etcdctl/ctlv3/command/printer_fields.go
#include <array>

#include "base/overloaded.h"
#include "base/text.h"
#include "script/etcdctl/formats.h"
#include "script/etcdctl/go_text.h"

namespace orrery::script {

namespace {

using Lines = std::optional<std::string>;

// The revision is omitted when it is 0, as in the response to `member list`.
std::string header_fields(const rpc::ResponseHeader& header) {
  const std::string revision =
      header.revision > 0 ? text("\"Revision\" : {}\n", header.revision) : "";
  return text("\"ClusterID\" : {}\n\"MemberID\" : {}\n{}\"RaftTerm\" : {}\n", header.cluster_id,
              header.member_id, revision, header.raft_term);
}

// `prefix` is "Prev" for the previous key-value pair.
std::string key_value_fields(std::string_view prefix, const rpc::KeyValue& kv) {
  return text("\"{}Key\" : {}\n", prefix, go_quoted(kv.key.view())) +
         text("\"{}CreateRevision\" : {}\n", prefix, kv.create_revision) +
         text("\"{}ModRevision\" : {}\n", prefix, kv.mod_revision) +
         text("\"{}Version\" : {}\n", prefix, kv.version) +
         text("\"{}Value\" : {}\n", prefix, go_quoted(kv.value.view())) +
         text("\"{}Lease\" : {}\n", prefix, kv.lease.value());
}

struct KeyLines {
  std::string operator()(std::monostate) const { return {}; }

  std::string operator()(const rpc::PutResponse& response) const {
    return header_fields(response.header) +
           (response.prev_kv ? key_value_fields("Prev", *response.prev_kv) : "");
  }

  std::string operator()(const rpc::RangeResponse& response) const {
    std::string out = header_fields(response.header);
    for (const rpc::KeyValue& kv : response.kvs) out += key_value_fields("", kv);
    return out + text("\"More\" : {}\n\"Count\" : {}\n", response.more, response.count);
  }

  std::string operator()(const rpc::DeleteRangeResponse& response) const {
    std::string out = header_fields(response.header) + text("\"Deleted\" : {}\n", response.deleted);
    for (const rpc::KeyValue& kv : response.prev_kvs) out += key_value_fields("Prev", kv);
    return out;
  }

  std::string operator()(const rpc::TxnResponse& response) const {
    std::string out =
        header_fields(response.header) + text("\"Succeeded\" : {}\n", response.succeeded);
    for (const rpc::ResponseOp& op : response.responses) out += visit(*this, op.response);
    return out;
  }

  std::string operator()(const rpc::CompactionResponse& response) const {
    return header_fields(response.header);
  }
};

struct LeaseLines {
  Lines operator()(const rpc::LeaseGrantResponse& r) const {
    return header_fields(r.header) + text("\"ID\" : {}\n\"TTL\" : {}\n", r.id.value(), r.ttl);
  }
  Lines operator()(const rpc::LeaseKeepAliveResponse& r) const {
    return header_fields(r.header) + text("\"ID\" : {}\n\"TTL\" : {}\n", r.id.value(), r.ttl);
  }
  Lines operator()(const rpc::LeaseTimeToLiveResponse& r) const {
    std::string out =
        header_fields(r.header) + text("\"ID\" : {}\n\"TTL\" : {}\n\"GrantedTTL\" : {}\n",
                                       r.id.value(), r.ttl, r.granted_ttl);
    for (const Blob& key : r.keys) out += text("\"Key\" : {}\n", go_quoted(key.view()));
    return out;
  }
  Lines operator()(const rpc::LeaseLeasesResponse& r) const {
    std::string out = header_fields(r.header);
    for (const rpc::LeaseStatus& lease : r.leases) out += text("\"ID\" : {}\n", lease.id.value());
    return out;
  }
  template <class Other>
  Lines operator()(const Other& r) const {
    return header_fields(r.header);
  }
};

struct AuthLines {
  Lines operator()(const rpc::AuthRoleGetResponse& r) const {
    constexpr std::array<std::string_view, 3> kNames{"READ", "WRITE", "READWRITE"};
    std::string out = header_fields(r.header);
    for (const rpc::Permission& one : r.permissions) {
      out += text("\"PermType\" :  {}\n", kNames[static_cast<std::size_t>(one.type)]) +
             text("\"Key\" : {}\n\"RangeEnd\" : {}\n", go_quoted(one.key.view()),
                  go_quoted(one.range_end.view()));
    }
    return out;
  }
  Lines operator()(const rpc::AuthRoleListResponse& r) const {
    std::string out = header_fields(r.header) + "\"Roles\" :";
    for (const std::string& role : r.roles) out += " " + go_quoted(role);
    return out + "\n";
  }
  Lines operator()(const rpc::AuthUserGetResponse& /*r*/) const { return std::nullopt; }
  Lines operator()(const rpc::AuthUserListResponse& /*r*/) const { return std::nullopt; }
  Lines operator()(const rpc::AuthStatusResponse& /*r*/) const { return std::nullopt; }
  template <class Other>
  Lines operator()(const Other& r) const {
    return header_fields(r.header);
  }
};

struct ClusterLines {
  Lines operator()(const rpc::MemberListResponse& r) const {
    std::string out = header_fields(r.header);
    for (const rpc::Member& member : r.members) {
      out += text("\"ID\" : {}\n\"Name\" : {}\n", member.id.value(), go_quoted(member.name));
      for (const std::string& url : member.peer_urls) {
        out += text("\"PeerURL\" : {}\n", go_quoted(url));
      }
      for (const std::string& url : member.client_urls) {
        out += text("\"ClientURL\" : {}\n", go_quoted(url));
      }
      out += text("\"IsLearner\" : {}\n\n", member.is_learner);
    }
    return out;
  }
  template <class Other>
  Lines operator()(const Other& /*r*/) const {
    return std::nullopt;
  }
};

struct MaintenanceLines {
  const std::string& address;

  std::string endpoint() const { return text("\"Endpoint\" : {}\n", quoted(address)); }

  Lines operator()(const rpc::StatusResponse& r) const {
    const auto& downgrade = r.downgrade_info;
    return header_fields(r.header) +
           text("\"Version\" : {}\n\"StorageVersion\" : {}\n", go_quoted(r.version),
                go_quoted(r.storage_version)) +
           text("\"DBSize\" : {}\n\"DBSizeInUse\" : {}\n\"Leader\" : {}\n", r.db_size,
                r.db_size_in_use, r.leader.value()) +
           text("\"IsLearner\" : {}\n\"RaftIndex\" : {}\n", r.is_learner, r.raft_index) +
           text("\"RaftTerm\" : {}\n\"RaftAppliedIndex\" : {}\n", r.raft_term,
                r.raft_applied_index) +
           text("\"Errors\" : [{}]\n", joined(r.errors, " ")) + endpoint() +
           text("\"DowngradeTargetVersion\" : {}\n\"DowngradeEnabled\" : {}\n\n",
                go_quoted(downgrade ? downgrade->target_version : ""),
                downgrade && downgrade->enabled);
  }
  Lines operator()(const rpc::HashKVResponse& r) const {
    return header_fields(r.header) + endpoint() +
           text("\"Hash\" : {}\n\"HashRevision\" : {}\n\n", r.hash, r.hash_revision);
  }
  // etcd 3.4 responds without a header, which etcdctl cannot print.
  Lines operator()(const rpc::AlarmResponse& r) const {
    constexpr std::array<std::string_view, 3> kNames{"NONE", "NOSPACE", "CORRUPT"};
    std::string out = r.header ? header_fields(*r.header) : "";
    for (const rpc::AlarmMember& one : r.alarms) {
      out += text("\"MemberID\" : {}\n\"AlarmType\" : {}\n\n", one.member_id.value(),
                  kNames[static_cast<std::size_t>(one.alarm)]);
    }
    return out;
  }
  template <class Other>
  Lines operator()(const Other& /*r*/) const {
    return std::nullopt;
  }
};

}  // namespace

Lines fields_text(const client::Call& call, const rpc::Response& response,
                  const std::string& endpoint) {
  // These print their one line whatever the format is.
  if (asks_for<rpc::AuthRequest, rpc::AuthEnableRequest>(call) ||
      asks_for<rpc::AuthRequest, rpc::AuthDisableRequest>(call)) {
    return simple_text(call, response, endpoint);
  }
  return visit(
      Overloaded{
          [](const rpc::LeaseResponse& r) { return visit(LeaseLines{}, r); },
          [](const rpc::AuthResponse& r) { return visit(AuthLines{}, r); },
          [](const rpc::ClusterResponse& r) { return visit(ClusterLines{}, r); },
          [&](const rpc::MaintenanceResponse& r) { return visit(MaintenanceLines{endpoint}, r); },
          [](const auto& of_keys) { return Lines(KeyLines{}(of_keys)); },
      },
      response);
}

std::string fields_text(const rpc::WatchResponse& response) {
  std::string out =
      header_fields(is_refused_create(response) ? rpc::ResponseHeader{} : response.header);
  for (const rpc::Event& event : response.events) {
    out += text("\"Type\" : {}\n", event.type == mvccpb::EventType::Put ? "PUT" : "DELETE");
    if (event.prev_kv) out += key_value_fields("Prev", *event.prev_kv);
    out += key_value_fields("", event.kv);
  }
  return out;
}

}  // namespace orrery::script
