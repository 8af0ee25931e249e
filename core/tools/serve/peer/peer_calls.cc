#include "serve/peer/peer_calls.h"

#include <utility>
#include <vector>

#include "base/json.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "datadir/member_identity.h"
#include "proto/codec.h"
#include "proto/rpc/rpc.h"
#include "proto/wire.h"

namespace orrery::net {

namespace {

constexpr std::string_view kRenewal = "/leases";
constexpr std::string_view kTimeToLive = "/leases/internal";
constexpr std::string_view kHash = "/members/hashkv";
constexpr std::string_view kPromotion = "/members/promote/";
constexpr const char* kProtobuf = "application/protobuf";
constexpr const char* kJsonContentType = "application/json";

constexpr std::string_view kNoLease = "lease not found";
constexpr std::string_view kNotPrimary = "not a primary lessor";
constexpr std::string_view kNoMember = "membership: ID not found";
constexpr std::string_view kNoLearner = "membership: can only promote a learner member";

PeerAnswer refused(int status, std::string_view message) {
  return {.status = status, .body = std::string(message) + "\n"};
}

// -- LeaseInternalRequest and LeaseInternalResponse: a message whose one field, the first, is the message that is meant

Bytes wrapped(const Bytes& inner) {
  Bytes out;
  wire::append_bytes_field(out, 1, inner);
  return out;
}

BytesView unwrapped(BytesView outer) {
  std::size_t at = 1;
  while (at < outer.size() && (static_cast<unsigned char>(outer[at]) & 0x80U) != 0) ++at;
  return outer.substr(std::min(at + 1, outer.size()));
}

// -- requests

std::optional<PeerRequest> as_http(const rpc::LeaseRequest& request) {
  if (const auto* renewal = get_if<rpc::LeaseKeepAliveRequest>(&request)) {
    return PeerRequest{.method = "POST",
                       .path = std::string(kRenewal),
                       .type = kProtobuf,
                       .body = rpc::encode(*renewal)};
  }
  const auto* time = get_if<rpc::LeaseTimeToLiveRequest>(&request);
  if (time == nullptr) return std::nullopt;
  return PeerRequest{.method = "POST",
                     .path = std::string(kTimeToLive),
                     .type = kProtobuf,
                     .body = wrapped(rpc::encode(*time))};
}

std::optional<PeerRequest> as_http(const rpc::MaintenanceRequest& request) {
  if (holds_alternative<rpc::StatusRequest>(request)) return PeerRequest{.path = "/version"};
  const auto* hash = get_if<rpc::HashKVRequest>(&request);
  if (hash == nullptr) return std::nullopt;
  return PeerRequest{.path = std::string(kHash),
                     .type = kJsonContentType,
                     .body = text(R"({{"revision":{}}})", hash->revision)};
}

// -- responses. A decoder returns nothing if the response is malformed or another member must be asked.

std::optional<rpc::Response> renewal_in(LeaseId id, const PeerAnswer& answer) {
  if (answer.status == 404) {
    return rpc::Response(rpc::LeaseResponse(rpc::LeaseKeepAliveResponse{{}, id, 0}));
  }
  const auto read = rpc::decode<rpc::LeaseKeepAliveResponse>(answer.body);
  if (answer.status != 200 || !read) return std::nullopt;
  return rpc::Response(rpc::LeaseResponse(*read));
}

std::optional<rpc::Response> time_in(LeaseId id, const PeerAnswer& answer) {
  if (answer.status == 404) {
    return rpc::Response(rpc::LeaseResponse(rpc::LeaseTimeToLiveResponse{{}, id, -1, 0, {}}));
  }
  const auto read = rpc::decode<rpc::LeaseTimeToLiveResponse>(unwrapped(answer.body));
  if (answer.status != 200 || !read) return std::nullopt;
  return rpc::Response(rpc::LeaseResponse(*read));
}

std::optional<rpc::Response> version_in(const PeerAnswer& answer) {
  rpc::StatusResponse out;
  out.version = json_string_field(parse_json(answer.body), "etcdserver");
  if (answer.status != 200 || out.version.empty()) return std::nullopt;
  return rpc::Response(rpc::MaintenanceResponse(std::move(out)));
}

std::optional<rpc::Response> hash_in(const PeerAnswer& answer) {
  const Json page = parse_json(answer.body);
  if (answer.status != 200 || !page.is_object()) return std::nullopt;
  try {
    rpc::HashKVResponse out;
    out.hash = page.value("hash", 0U);
    out.compact_revision = page.value("compact_revision", std::int64_t{0});
    out.hash_revision = page.value("hash_revision", std::int64_t{0});
    if (page.contains("header")) {
      out.header.revision = page.at("header").value("revision", std::int64_t{0});
    }
    return rpc::Response(rpc::MaintenanceResponse(out));
  } catch (const Json::exception&) {
    return std::nullopt;
  }
}

std::optional<rpc::Response> promotion_in(const PeerAnswer& answer) {
  auto members = members_in(answer);
  if (!members) return std::nullopt;
  rpc::MemberPromoteResponse out;
  out.members = std::move(*members);
  return rpc::Response(rpc::ClusterResponse(std::move(out)));
}

// Returns the error if the leader's refusal is final, so that the request must not be retried.
std::optional<Error> refusal_in(const PeerAnswer& answer) {
  for (const Errc code : {Errc::LearnerNotReady, Errc::MemberNotLearner}) {
    const bool says_so = answer.body.contains(wire_text(code)) ||
                         (code == Errc::MemberNotLearner && answer.body.contains(kNoLearner));
    if (answer.status == 412 && says_so) return fail(code).error();
  }
  if (answer.status == 404) return fail(Errc::MemberNotFound).error();
  return std::nullopt;
}

std::optional<rpc::Response> response_in(const rpc::Request& request, const PeerAnswer& answer) {
  if (const auto* lease = get_if<rpc::LeaseRequest>(&request)) {
    if (const auto* renewal = get_if<rpc::LeaseKeepAliveRequest>(lease)) {
      return renewal_in(renewal->id, answer);
    }
    const auto* time = get_if<rpc::LeaseTimeToLiveRequest>(lease);
    return time == nullptr ? std::nullopt : time_in(time->id, answer);
  }
  if (holds_alternative<rpc::ClusterRequest>(request)) return promotion_in(answer);
  const auto* maintenance = get_if<rpc::MaintenanceRequest>(&request);
  if (maintenance == nullptr) return std::nullopt;
  const bool asks_version = holds_alternative<rpc::StatusRequest>(*maintenance);
  return asks_version ? version_in(answer) : hash_in(answer);
}

// In etcd this error comes directly from the MVCC store, so it lacks the server's prefix.
PeerAnswer hash_refusal(const Error& error) {
  constexpr std::string_view kServer = "etcdserver: ";
  std::string_view why = error.detail;
  if (why.starts_with(kServer)) why.remove_prefix(kServer.size());
  return refused(400, why);
}

PeerAnswer refusal_of(const Error& error) {
  if (error.code == Errc::MemberNotFound) return refused(404, kNoMember);
  if (error.code == Errc::MemberNotLearner) return refused(412, kNoLearner);
  if (error.code == Errc::LearnerNotReady) return refused(412, error.detail);
  return refused(error.code == Errc::NotLeader ? 400 : 500, error.detail);
}

}  // namespace

PeerAnswer members_page(const std::vector<rpc::Member>& members) {
  std::string out;
  for (const rpc::Member& one : members) out += (out.empty() ? "" : ",") + datadir::to_json(one);
  return {.status = 200, .type = kJsonContentType, .body = "[" + out + "]\n"};
}

std::optional<std::vector<rpc::Member>> members_in(const PeerAnswer& answer) {
  const Json page = parse_json(answer.body);
  if (answer.status != 200 || !page.is_array()) return std::nullopt;
  std::vector<rpc::Member> out;
  for (const Json& one : page) {
    auto member = datadir::parse_member(json_text(one));
    if (!member) return std::nullopt;
    out.push_back(std::move(*member));
  }
  return out;
}

std::optional<PeerRequest> as_http(const rpc::Request& request) {
  if (const auto* lease = get_if<rpc::LeaseRequest>(&request)) return as_http(*lease);
  if (const auto* maintenance = get_if<rpc::MaintenanceRequest>(&request)) {
    return as_http(*maintenance);
  }
  const auto* cluster = get_if<rpc::ClusterRequest>(&request);
  const auto* promotion = get_if<rpc::MemberPromoteRequest>(cluster);
  if (promotion == nullptr) return std::nullopt;
  return PeerRequest{.method = "POST", .path = text("{}{}", kPromotion, promotion->id.value())};
}

server::CallAnswer answer_in(const rpc::Request& request, const PeerAnswer& answer) {
  server::CallAnswer out;
  if (auto response = response_in(request, answer)) {
    out.response = std::move(*response);
    return out;
  }
  const bool is_promotion = holds_alternative<rpc::ClusterRequest>(request);
  out.error = is_promotion ? refusal_in(answer) : std::nullopt;
  // The caller then looks up the current leader.
  if (!out.error) out.error = fail(Errc::NotLeader).error();
  return out;
}

std::optional<rpc::Request> request_in(const PeerRequest& request) {
  if (request.path == kRenewal) {
    const auto read = rpc::decode<rpc::LeaseKeepAliveRequest>(request.body);
    return read ? std::optional(rpc::Request(rpc::LeaseRequest(*read))) : std::nullopt;
  }
  if (request.path == kTimeToLive) {
    const auto read = rpc::decode<rpc::LeaseTimeToLiveRequest>(unwrapped(request.body));
    return read ? std::optional(rpc::Request(rpc::LeaseRequest(*read))) : std::nullopt;
  }
  if (request.path == kHash) {
    const Json page = parse_json(request.body);
    const Json* revision = json_member(page, "revision");
    const bool has_one = revision != nullptr && revision->is_number_integer();
    if (!page.is_object()) return std::nullopt;
    return rpc::Request(
        rpc::MaintenanceRequest(rpc::HashKVRequest{has_one ? revision->get<std::int64_t>() : 0}));
  }
  if (!request.path.starts_with(kPromotion)) return std::nullopt;
  const auto id = whole_number(request.path.substr(kPromotion.size()));
  if (!id) return std::nullopt;
  return rpc::Request(rpc::ClusterRequest(rpc::MemberPromoteRequest{NodeId(*id)}));
}

PeerAnswer as_http(const PeerRequest& request, const server::CallAnswer& answer) {
  if (answer.error && request.path == kHash) return hash_refusal(*answer.error);
  if (answer.error) return refusal_of(*answer.error);
  if (const auto* lease = get_if<rpc::LeaseResponse>(&answer.response)) {
    if (const auto* renewal = get_if<rpc::LeaseKeepAliveResponse>(lease)) {
      if (renewal->ttl <= 0) return refused(404, kNoLease);
      return {.status = 200, .type = kProtobuf, .body = rpc::encode(*renewal)};
    }
    const auto* time = get_if<rpc::LeaseTimeToLiveResponse>(lease);
    if (time == nullptr) return refused(500, kNotPrimary);
    if (time->ttl < 0) return refused(404, kNoLease);
    return {.status = 200, .type = kProtobuf, .body = wrapped(rpc::encode(*time))};
  }
  if (const auto* cluster = get_if<rpc::ClusterResponse>(&answer.response)) {
    const auto* promotion = get_if<rpc::MemberPromoteResponse>(cluster);
    if (promotion == nullptr) return refused(500, request.path);
    return members_page(promotion->members);
  }
  const auto* maintenance = get_if<rpc::MaintenanceResponse>(&answer.response);
  const auto* hash = get_if<rpc::HashKVResponse>(maintenance);
  if (hash == nullptr) return refused(500, request.path);
  const std::string revision =
      hash->hash_revision == 0 ? "" : text(R"(,"hash_revision":{})", hash->hash_revision);
  return {.status = 200,
          .type = kJsonContentType,
          .body = text(R"({{"header":{{"revision":{}}},"hash":{},"compact_revision":{}{}}})",
                       hash->header.revision, hash->hash, hash->compact_revision, revision)};
}

}  // namespace orrery::net
