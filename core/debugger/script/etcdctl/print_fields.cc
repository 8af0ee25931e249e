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

// The lines that all responses share, as one version of etcdctl writes them.
struct CommonLines {
  const PrintStyle& style;

  bool is_before_36() const {
    return style.version == EtcdctlVersion::V3_4 || style.version == EtcdctlVersion::V3_5;
  }
  bool has_hex_ids() const { return style.hex && style.version == EtcdctlVersion::V3_6; }

  std::string member(std::uint64_t id) const {
    return has_hex_ids() ? text("{:x}", id) : text("{}", id);
  }
  std::string lease(LeaseId id) const {
    return has_hex_ids() ? text("{:016x}", id.value()) : text("{}", id.value());
  }

  // 3.6 omits a revision of 0, as in the response to `member list`.
  std::string header_fields(const rpc::ResponseHeader& header) const {
    const std::string revision =
        header.revision > 0 || is_before_36() ? text("\"Revision\" : {}\n", header.revision) : "";
    return text("\"ClusterID\" : {}\n\"MemberID\" : {}\n{}\"RaftTerm\" : {}\n",
                member(header.cluster_id), member(header.member_id), revision, header.raft_term);
  }

  // `prefix` is "Prev" for the previous key-value pair.
  std::string key_value_fields(std::string_view prefix, const rpc::KeyValue& kv) const {
    return text("\"{}Key\" : {}\n", prefix, go_quoted(kv.key.view())) +
           text("\"{}CreateRevision\" : {}\n", prefix, kv.create_revision) +
           text("\"{}ModRevision\" : {}\n", prefix, kv.mod_revision) +
           text("\"{}Version\" : {}\n", prefix, kv.version) +
           text("\"{}Value\" : {}\n", prefix, go_quoted(kv.value.view())) +
           text("\"{}Lease\" : {}\n", prefix, lease(kv.lease));
  }
};

struct KeyLines : CommonLines {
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

struct LeaseLines : CommonLines {
  Lines operator()(const rpc::LeaseGrantResponse& r) const {
    return header_fields(r.header) + text("\"ID\" : {}\n\"TTL\" : {}\n", lease(r.id), r.ttl);
  }
  Lines operator()(const rpc::LeaseKeepAliveResponse& r) const {
    return header_fields(r.header) + text("\"ID\" : {}\n\"TTL\" : {}\n", lease(r.id), r.ttl);
  }
  Lines operator()(const rpc::LeaseTimeToLiveResponse& r) const {
    std::string out =
        header_fields(r.header) +
        text("\"ID\" : {}\n\"TTL\" : {}\n\"GrantedTTL\" : {}\n", lease(r.id), r.ttl, r.granted_ttl);
    for (const Blob& key : r.keys) out += text("\"Key\" : {}\n", go_quoted(key.view()));
    return out;
  }
  Lines operator()(const rpc::LeaseLeasesResponse& r) const {
    std::string out = header_fields(r.header);
    for (const rpc::LeaseStatus& one : r.leases) out += text("\"ID\" : {}\n", lease(one.id));
    return out;
  }
  template <class Other>
  Lines operator()(const Other& r) const {
    return header_fields(r.header);
  }
};

struct AuthLines : CommonLines {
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

struct ClusterLines : CommonLines {
  Lines operator()(const rpc::MemberListResponse& r) const {
    std::string out = header_fields(r.header);
    for (const rpc::Member& one : r.members) {
      out += text("\"ID\" : {}\n\"Name\" : {}\n", member(one.id.value()), go_quoted(one.name));
      for (const std::string& url : one.peer_urls) {
        out += text("\"PeerURL\" : {}\n", go_quoted(url));
      }
      for (const std::string& url : one.client_urls) {
        out += text("\"ClientURL\" : {}\n", go_quoted(url));
      }
      out += text("\"IsLearner\" : {}\n\n", one.is_learner);
    }
    return out;
  }
  template <class Other>
  Lines operator()(const Other& /*r*/) const {
    return std::nullopt;
  }
};

struct MaintenanceLines : CommonLines {
  const std::string& address;

  std::string endpoint() const { return text("\"Endpoint\" : {}\n", quoted(address)); }

  Lines operator()(const rpc::StatusResponse& r) const {
    const auto& downgrade = r.downgrade_info;
    const auto from_36 = [&](const std::string& lines) { return is_before_36() ? "" : lines; };
    return header_fields(r.header) + text("\"Version\" : {}\n", go_quoted(r.version)) +
           from_36(text("\"StorageVersion\" : {}\n", go_quoted(r.storage_version))) +
           text("\"DBSize\" : {}\n", r.db_size) +
           from_36(text("\"DBSizeInUse\" : {}\n", r.db_size_in_use)) +
           (style.prints_quota ? text("\"DBSizeQuota\" : {}\n", r.db_size_quota) : "") +
           text("\"Leader\" : {}\n", r.leader.value()) +
           text("\"IsLearner\" : {}\n\"RaftIndex\" : {}\n", r.is_learner, r.raft_index) +
           (style.prints_term_once ? "" : text("\"RaftTerm\" : {}\n", r.raft_term)) +
           text("\"RaftAppliedIndex\" : {}\n", r.raft_applied_index) +
           text("\"Errors\" : [{}]\n", joined(r.errors, " ")) + endpoint() +
           from_36(text("\"DowngradeTargetVersion\" : {}\n\"DowngradeEnabled\" : {}\n",
                        go_quoted(downgrade ? downgrade->target_version : ""),
                        downgrade && downgrade->enabled)) +
           "\n";
  }
  Lines operator()(const rpc::HashKVResponse& r) const {
    return header_fields(r.header) + endpoint() + text("\"Hash\" : {}\n", r.hash) +
           (is_before_36() ? "\n" : text("\"HashRevision\" : {}\n\n", r.hash_revision));
  }
  // differs: with -w fields, etcdctl panics at the missing header of `alarm disarm`, and of etcd 3.4's `alarm list`.
  //          Orrery prints the alarms alone.
  Lines operator()(const rpc::AlarmResponse& r) const {
    constexpr std::array<std::string_view, 3> kNames{"NONE", "NOSPACE", "CORRUPT"};
    std::string out = r.header ? header_fields(*r.header) : "";
    for (const rpc::AlarmMember& one : r.alarms) {
      out += text("\"MemberID\" : {}\n\"AlarmType\" : {}\n\n", member(one.member_id.value()),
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
  const CommonLines common{call.style};
  return visit(Overloaded{
                   [&](const rpc::LeaseResponse& r) { return visit(LeaseLines{common}, r); },
                   [&](const rpc::AuthResponse& r) { return visit(AuthLines{common}, r); },
                   [&](const rpc::ClusterResponse& r) { return visit(ClusterLines{common}, r); },
                   [&](const rpc::MaintenanceResponse& r) {
                     return visit(MaintenanceLines{common, endpoint}, r);
                   },
                   [&](const auto& of_keys) { return Lines(KeyLines{common}(of_keys)); },
               },
               response);
}

std::string fields_text(const rpc::WatchResponse& response, const PrintStyle& style) {
  const CommonLines common{style};
  std::string out =
      common.header_fields(is_refused_create(response) ? rpc::ResponseHeader{} : response.header);
  for (const rpc::Event& event : response.events) {
    out += text("\"Type\" : {}\n", event.type == mvccpb::EventType::Put ? "PUT" : "DELETE");
    if (event.prev_kv) out += common.key_value_fields("Prev", *event.prev_kv);
    out += common.key_value_fields("", event.kv);
  }
  return out;
}

}  // namespace orrery::script
