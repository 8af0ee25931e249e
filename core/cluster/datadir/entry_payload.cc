#include "datadir/entry_payload.h"

#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "datadir/protobuf_dump.h"
#include "datadir/v2_store.h"
#include "proto/codec.h"
#include "proto/rpc/rpc.h"
#include "proto/v2_request.h"

namespace orrery::datadir {
namespace {

constexpr std::string_view kVersionPath = "/0/version";
constexpr std::string_view kMembersPath = "/0/members/";
constexpr std::string_view kAttributes = "/attributes";

// Converts the requests that etcd 3.4 and 3.5 write as a PUT to the v2 store.
std::optional<rpc::V2Request> as_v2(const rpc::InternalRequest& request) {
  const auto* cluster = get_if<rpc::ClusterRequest>(&request.request);
  if (cluster == nullptr) return std::nullopt;
  const auto put = [&](std::string path, std::string value) {
    return rpc::V2Request{
        .id = request.id, .method = "PUT", .path = std::move(path), .val = std::move(value)};
  };
  if (const auto* set = get_if<rpc::ClusterVersionSetRequest>(cluster)) {
    return put(std::string(kVersionPath), set->version);
  }
  if (const auto* set = get_if<rpc::ClusterMemberAttrSetRequest>(cluster)) {
    return put(text("{}{:x}{}", kMembersPath, set->member_id.value(), kAttributes),
               encode_attributes(set->attributes));
  }
  return std::nullopt;
}

// Returns the member ID in a path such as "/0/members/8e9e05c52164694d/attributes".
std::optional<NodeId> member_of(std::string_view path) {
  if (!path.starts_with(kMembersPath) || !path.ends_with(kAttributes)) return std::nullopt;
  path.remove_prefix(kMembersPath.size());
  if (path.size() <= kAttributes.size()) return std::nullopt;
  path.remove_suffix(kAttributes.size());
  const auto id = whole_number(path, 16);
  return id ? std::optional(NodeId(*id)) : std::nullopt;
}

Result<rpc::InternalRequest> from_v2(const rpc::V2Request& request) {
  rpc::InternalRequest out;
  out.id = request.id;
  if (request.method == "PUT" && request.path == kVersionPath) {
    out.request = rpc::ClusterRequest(rpc::ClusterVersionSetRequest{request.val});
    return out;
  }
  const auto member = member_of(request.path);
  if (request.method != "PUT" || !member) {
    return fail(Errc::InvalidArgument,
                text("the v2 API request {} {} is not supported; only v2 requests "
                     "that set member attributes or the cluster version are",
                     request.method, request.path));
  }
  auto attributes = decode_attributes(request.val);
  if (!attributes) return fail(attributes.error());
  out.request =
      rpc::ClusterRequest(rpc::ClusterMemberAttrSetRequest{*member, std::move(*attributes)});
  return out;
}

}  // namespace

Bytes encode_payload(StorageVersion release, const rpc::InternalRequest& request) {
  const auto v2 = release != StorageVersion::V3_6 ? as_v2(request) : std::nullopt;
  return v2 ? rpc::encode(*v2) : rpc::encode(request);
}

Result<rpc::InternalRequest> decode_payload(BytesView payload) {
  auto request = rpc::decode<rpc::InternalRequest>(payload);
  if (request || !is_v2_request(payload)) return request;
  const auto v2 = rpc::decode<rpc::V2Request>(payload);
  if (!v2) return fail(v2.error());
  return from_v2(*v2);
}

// Only a v3 request has a header, only a v2 request a method.
bool is_v2_request(BytesView payload) {
  const auto v3 = decode_wire("", payload, WireSchema::Internal);
  if (v3 && v3->find("header") != nullptr) return false;
  const auto v2 = decode_wire("", payload, WireSchema::V2Request);
  const Tree* const method = v2 ? v2->find("method") : nullptr;
  return method != nullptr && method->kind == Tree::Kind::Text;
}

}  // namespace orrery::datadir
