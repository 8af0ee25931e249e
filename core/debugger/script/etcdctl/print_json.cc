// Implements `etcdctl -w json`, which is Go's encoding/json applied to etcd's structs. The messages' field lists
// already have etcd's names in Go's order, so they drive the output.
//   from: etcd etcdctl/ctlv3/command/printer_json.go, clientv3/lease.go (its own structs)
#include <array>
#include <utility>

#include "base/digest.h"
#include "base/json_string.h"
#include "base/text.h"
#include "script/etcdctl/formats.h"

namespace orrery::script {

namespace {

template <class T>
concept IsStrong = requires { typename T::rep; };
template <class T>
concept IsNumber = std::is_enum_v<T> || std::is_integral_v<T> || IsStrong<T>;

template <class T>
std::string json_of(const T& value);
std::string json_of(const rpc::ResponseOp& op);

// An object under construction.
class JsonFields {
 public:
  // Applies omitempty, which every non-struct field has.
  template <class T>
  void operator()(const char* name, const T& value) {
    if constexpr (IsNumber<T>) {
      if (value == T{}) return;
    } else if constexpr (!HasFields<T>) {
      if (value.empty()) return;
    }
    add(name, json_of(value));
  }

  template <class T>
  void operator()(const char* name, const std::optional<T>& value) {
    if (value) (*this)(name, *value);
  }

  JsonFields& add(std::string_view name, std::string_view json) {
    body_ += text("{}\"{}\":{}", body_.empty() ? "" : ",", name, json);
    return *this;
  }

  std::string object() const { return "{" + body_ + "}"; }

 private:
  std::string body_;
};

template <class Message>
JsonFields json_fields(const Message& message) {
  JsonFields out;
  message.fields(out);
  return out;
}

std::string json_of(std::monostate /*nothing*/) {
  return "null";
}

// clientv3 uses its own structs here, which inline the header's fields and omit nothing.
std::string json_of(const rpc::LeaseGrantResponse& r) {
  return json_fields(r.header)
      .add("ID", json_of(r.id))
      .add("TTL", json_of(r.ttl))
      .add("Error", json_of(r.error))
      .object();
}

std::string json_of(const rpc::LeaseKeepAliveResponse& r) {
  return json_fields(r.header).add("ID", json_of(r.id)).add("TTL", json_of(r.ttl)).object();
}

std::string json_of(const rpc::LeaseTimeToLiveResponse& r) {
  return json_fields(r.header)
      .add("id", json_of(r.id))
      .add("ttl", json_of(r.ttl))
      .add("granted-ttl", json_of(r.granted_ttl))
      .add("keys", r.keys.empty() ? "null" : json_of(r.keys))
      .object();
}

std::string json_of(const rpc::LeaseLeasesResponse& r) {
  std::string ids;
  for (const rpc::LeaseStatus& lease : r.leases) {
    ids += text("{}{{\"id\":{}}}", ids.empty() ? "" : ",", lease.id.value());
  }
  return json_fields(r.header).add("leases", "[" + ids + "]").object();
}

template <class T>
std::string json_of(const T& value) {
  if constexpr (std::is_same_v<T, Blob>) {
    return text("\"{}\"", base64(value.view()));
  } else if constexpr (std::is_same_v<T, std::string>) {
    return json_string(value, JsonEscapes::Go);
  } else if constexpr (std::is_enum_v<T>) {
    return text("{}", static_cast<int>(value));
  } else if constexpr (std::is_integral_v<T>) {
    return text("{}", value);
  } else if constexpr (IsStrong<T>) {
    return text("{}", value.value());
  } else if constexpr (kIsChoice<T>) {
    return visit([](const auto& held) { return json_of(held); }, value);
  } else if constexpr (StdRange<T>) {
    std::string out;
    for (const auto& item : value) out += (out.empty() ? "" : ",") + json_of(item);
    return "[" + out + "]";
  } else {
    return json_fields(value).object();
  }
}

// Go's protobuf code names a oneof's field after the type of the response.
std::string json_of(const rpc::ResponseOp& op) {
  constexpr std::array kKinds{"", "Range", "Put", "DeleteRange", "Txn"};
  if (holds_alternative<std::monostate>(op.response)) return R"({"Response":null})";
  return text(R"({{"Response":{{"Response{}":{}}}}})", kKinds.at(op.response.index()),
              json_of(op.response));
}

// From 3.5 on, a oneof's field has its protobuf name. Keys and values are base64, so they cannot contain the old one.
std::string with_protobuf_names(std::string json) {
  using Names = std::pair<std::string_view, std::string_view>;
  constexpr std::array kNames{Names{R"("ResponseRange")", R"("response_range")"},
                              Names{R"("ResponsePut")", R"("response_put")"},
                              Names{R"("ResponseDeleteRange")", R"("response_delete_range")"},
                              Names{R"("ResponseTxn")", R"("response_txn")"}};
  for (const auto& [go, protobuf] : kNames) {
    for (auto at = json.find(go); at != std::string::npos; at = json.find(go, at)) {
      json.replace(at, go.size(), protobuf);
    }
  }
  return json;
}

// From 3.5 on, `member list --hex` writes its JSON by hand, with IDs as strings and without isLearner.
std::string hex_json_of(const rpc::MemberListResponse& list) {
  const auto id = [](std::uint64_t number) { return text("\"{:x}\"", number); };
  const auto urls = [](const std::vector<std::string>& all) {
    return all.empty() ? "null" : json_of(all);
  };
  std::vector<std::string> members;
  members.reserve(list.members.size());
  for (const rpc::Member& member : list.members) {
    members.push_back(JsonFields()
                          .add("ID", id(member.id.value()))
                          .add("name", json_of(member.name))
                          .add("peerURLs", urls(member.peer_urls))
                          .add("clientURLs", urls(member.client_urls))
                          .object());
  }
  const std::string header = JsonFields()
                                 .add("cluster_id", id(list.header.cluster_id))
                                 .add("member_id", id(list.header.member_id))
                                 .add("raft_term", json_of(list.header.raft_term))
                                 .object();
  return JsonFields()
      .add("header", header)
      .add("members", "[" + joined(members, ",") + "]")
      .object();
}

}  // namespace

std::string response_json(const rpc::Response& response, const PrintStyle& style) {
  const auto* list = get_if<rpc::MemberListResponse>(get_if<rpc::ClusterResponse>(&response));
  if (list != nullptr && style.hex && style.version >= EtcdctlVersion::V3_5)
    return hex_json_of(*list);
  if (holds_alternative<rpc::TxnResponse>(response) && style.version >= EtcdctlVersion::V3_5)
    return with_protobuf_names(json_of(response));
  return json_of(response);
}

std::string response_json(const rpc::WatchResponse& response) {
  const bool refused = is_refused_create(response);
  // clientv3 makes up the response with which a stream ends.
  const bool is_made_up = response.watch_id == -1 && response.canceled;
  return JsonFields()
      .add("Header", refused ? "{}" : json_of(response.header))
      .add("Events", is_made_up ? "null" : json_of(response.events))
      .add("CompactRevision", json_of(response.compact_revision))
      .add("Canceled", json_of(response.canceled))
      .add("Created", json_of(!refused && response.created))
      .object();
}

}  // namespace orrery::script
