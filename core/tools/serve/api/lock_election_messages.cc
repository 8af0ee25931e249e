#include "serve/api/lock_election_messages.h"

#include <algorithm>
#include <array>

#include "proto/codec.h"
#include "proto/mvccpb.h"
#include "proto/rpc/rpc.h"
#include "proto/wire.h"
#include "serve/api/protobuf_field_reader.h"

namespace orrery::net {

namespace {

struct ExtraRow {
  std::string_view path;
  ExtraMethod method;
};

constexpr auto kExtraMethods = std::to_array<ExtraRow>({
    {"/v3lockpb.Lock/Lock", ExtraMethod::Lock},
    {"/v3lockpb.Lock/Unlock", ExtraMethod::Unlock},
    {"/v3electionpb.Election/Campaign", ExtraMethod::Campaign},
    {"/v3electionpb.Election/Proclaim", ExtraMethod::Proclaim},
    {"/v3electionpb.Election/Leader", ExtraMethod::Leader},
    {"/v3electionpb.Election/Observe", ExtraMethod::Observe},
    {"/v3electionpb.Election/Resign", ExtraMethod::Resign},
    {"/grpc.health.v1.Health/Check", ExtraMethod::HealthCheck},
    {"/grpc.health.v1.Health/Watch", ExtraMethod::HealthWatch},
    {"/grpc.reflection.v1.ServerReflection/ServerReflectionInfo", ExtraMethod::Reflect},
    {"/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo", ExtraMethod::Reflect},
});

LeaseId lease_of(const Field& field) {
  return LeaseId(static_cast<std::int64_t>(field.value));
}

void take_leader_field(ExtraRequest::LeaderKey& leader, const Field& field) {
  if (field.number == 1) leader.name = Blob(field.bytes);
  if (field.number == 2) leader.key = Blob(field.bytes);
  if (field.number == 3) leader.revision = static_cast<std::int64_t>(field.value);
  if (field.number == 4) leader.lease = lease_of(field);
}

Result<ExtraRequest> malformed() {
  return fail(Errc::Corrupt, "proto: cannot parse the message");
}

// Returns nothing if the message is malformed.
std::optional<ExtraRequest::LeaderKey> decode_leader_key(BytesView bytes) {
  ExtraRequest::LeaderKey out{};
  FieldReader reader(bytes);
  while (!reader.at_end()) take_leader_field(out, reader.next());
  if (reader.broken()) return std::nullopt;
  return out;
}

}  // namespace

std::optional<ExtraMethod> find_extra_method(std::string_view path) {
  const auto* found = std::ranges::find(kExtraMethods, path, &ExtraRow::path);
  if (found == kExtraMethods.end()) return std::nullopt;
  return found->method;
}

bool is_extra_service(std::string_view service) {
  return std::ranges::any_of(kExtraMethods, [&](const auto& row) {
    return row.path.substr(1, row.path.rfind('/') - 1) == service;
  });
}

Result<ExtraRequest> decode_extra_request(ExtraMethod method, BytesView bytes) {
  ExtraRequest out;
  FieldReader reader(bytes);
  const bool of_leader = method == ExtraMethod::Proclaim || method == ExtraMethod::Resign;
  const std::uint64_t value_field = of_leader ? 2 : 3;
  while (!reader.at_end()) {
    const Field field = reader.next();
    if (field.number == 1 && of_leader) {
      out.leader = decode_leader_key(field.bytes);
      if (!out.leader) return malformed();
    }
    if (field.number == 1 && !of_leader) out.name = Blob(field.bytes);
    if (field.number == 2 && !of_leader) out.lease = lease_of(field);
    if (field.number == value_field) out.value = Blob(field.bytes);
  }
  if (reader.broken()) return malformed();
  return out;
}

Bytes encode_header_only(const rpc::ResponseHeader& header) {
  Bytes out;
  wire::append_bytes_field(out, 1, rpc::encode(header));
  return out;
}

Bytes encode_lock_response(const rpc::ResponseHeader& header, const Blob& key) {
  Bytes out = encode_header_only(header);
  wire::append_bytes_field(out, 2, key.view());
  return out;
}

Bytes encode_leader_response(const rpc::ResponseHeader& header, const rpc::KeyValue& kv) {
  Bytes out = encode_header_only(header);
  wire::append_bytes_field(out, 2, mvccpb::encode(kv));
  return out;
}

Bytes encode_campaign_response(const rpc::ResponseHeader& header,
                               const ExtraRequest::LeaderKey& leader) {
  Bytes inner;
  wire::append_bytes_field(inner, 1, leader.name.view());
  wire::append_bytes_field(inner, 2, leader.key.view());
  wire::append_varint_field(inner, 3, static_cast<std::uint64_t>(leader.revision));
  wire::append_varint_field(inner, 4, static_cast<std::uint64_t>(leader.lease.value()));
  Bytes out = encode_header_only(header);
  wire::append_bytes_field(out, 2, inner);
  return out;
}

Bytes encode_health(ServingStatus status) {
  Bytes out;
  wire::append_varint_field(out, 1, static_cast<std::uint64_t>(status));
  return out;
}

}  // namespace orrery::net
