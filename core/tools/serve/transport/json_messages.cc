#include "serve/transport/json_messages.h"

#include <algorithm>
#include <array>
#include <memory>

#include <google/protobuf/unknown_field_set.h>
#include <google/protobuf/util/json_util.h>
#include <google/protobuf/util/type_resolver_util.h>

#include "base/assert.h"
#include "base/json.h"
#include "base/text.h"
#include "base/utf8.h"
#include "serve/transport/schema.h"

namespace orrery::net {

namespace {

namespace pb = google::protobuf;
using server::Version;

struct Row {
  std::string_view path;  // behind "/v3/"
  std::string_view method;
  Version since = Version::V3_4;
};

constexpr auto kRows = std::to_array<Row>({
    {"kv/range", "/etcdserverpb.KV/Range"},
    {"kv/put", "/etcdserverpb.KV/Put"},
    {"kv/deleterange", "/etcdserverpb.KV/DeleteRange"},
    {"kv/txn", "/etcdserverpb.KV/Txn"},
    {"kv/compaction", "/etcdserverpb.KV/Compact"},
    {"watch", "/etcdserverpb.Watch/Watch"},
    {"lease/grant", "/etcdserverpb.Lease/LeaseGrant"},
    {"lease/revoke", "/etcdserverpb.Lease/LeaseRevoke"},
    {"kv/lease/revoke", "/etcdserverpb.Lease/LeaseRevoke"},
    {"lease/keepalive", "/etcdserverpb.Lease/LeaseKeepAlive"},
    {"lease/timetolive", "/etcdserverpb.Lease/LeaseTimeToLive"},
    {"kv/lease/timetolive", "/etcdserverpb.Lease/LeaseTimeToLive"},
    {"lease/leases", "/etcdserverpb.Lease/LeaseLeases"},
    {"kv/lease/leases", "/etcdserverpb.Lease/LeaseLeases"},
    {"cluster/member/add", "/etcdserverpb.Cluster/MemberAdd"},
    {"cluster/member/remove", "/etcdserverpb.Cluster/MemberRemove"},
    {"cluster/member/update", "/etcdserverpb.Cluster/MemberUpdate"},
    {"cluster/member/list", "/etcdserverpb.Cluster/MemberList"},
    {"cluster/member/promote", "/etcdserverpb.Cluster/MemberPromote"},
    {"maintenance/alarm", "/etcdserverpb.Maintenance/Alarm"},
    {"maintenance/status", "/etcdserverpb.Maintenance/Status"},
    {"maintenance/defragment", "/etcdserverpb.Maintenance/Defragment"},
    {"maintenance/hash", "/etcdserverpb.Maintenance/Hash"},
    {"maintenance/hashkv", "/etcdserverpb.Maintenance/HashKV", Version::V3_5},
    {"maintenance/snapshot", "/etcdserverpb.Maintenance/Snapshot"},
    {"maintenance/transfer-leadership", "/etcdserverpb.Maintenance/MoveLeader"},
    {"maintenance/downgrade", "/etcdserverpb.Maintenance/Downgrade", Version::V3_5},
    {"auth/enable", "/etcdserverpb.Auth/AuthEnable"},
    {"auth/disable", "/etcdserverpb.Auth/AuthDisable"},
    {"auth/status", "/etcdserverpb.Auth/AuthStatus", Version::V3_5},
    {"auth/authenticate", "/etcdserverpb.Auth/Authenticate"},
    {"auth/user/add", "/etcdserverpb.Auth/UserAdd"},
    {"auth/user/get", "/etcdserverpb.Auth/UserGet"},
    {"auth/user/list", "/etcdserverpb.Auth/UserList"},
    {"auth/user/delete", "/etcdserverpb.Auth/UserDelete"},
    {"auth/user/changepw", "/etcdserverpb.Auth/UserChangePassword"},
    {"auth/user/grant", "/etcdserverpb.Auth/UserGrantRole"},
    {"auth/user/revoke", "/etcdserverpb.Auth/UserRevokeRole"},
    {"auth/role/add", "/etcdserverpb.Auth/RoleAdd"},
    {"auth/role/get", "/etcdserverpb.Auth/RoleGet"},
    {"auth/role/list", "/etcdserverpb.Auth/RoleList"},
    {"auth/role/delete", "/etcdserverpb.Auth/RoleDelete"},
    {"auth/role/grant", "/etcdserverpb.Auth/RoleGrantPermission"},
    {"auth/role/revoke", "/etcdserverpb.Auth/RoleRevokePermission"},
    {"lock/lock", "/v3lockpb.Lock/Lock"},
    {"lock/unlock", "/v3lockpb.Lock/Unlock"},
    {"election/campaign", "/v3electionpb.Election/Campaign"},
    {"election/proclaim", "/v3electionpb.Election/Proclaim"},
    {"election/leader", "/v3electionpb.Election/Leader"},
    {"election/observe", "/v3electionpb.Election/Observe"},
    {"election/resign", "/v3electionpb.Election/Resign"},
});

// "kv/put" of "/v3/kv/put"; empty = it is none of the gateway's paths.
std::string_view behind_prefix(std::string_view path) {
  constexpr std::string_view kPrefix = "/v3/";
  constexpr std::string_view kOldPrefix = "/v3beta/";
  if (path.starts_with(kPrefix)) return path.substr(kPrefix.size());
  return path.starts_with(kOldPrefix) ? path.substr(kOldPrefix.size()) : std::string_view();
}

// Where Go's strict decoder stops; none = the text is good.
// from: Go encoding/base64 (decodeQuantum)
std::optional<std::size_t> corrupt_at(std::string_view text) {
  constexpr std::string_view kAlphabet =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  const std::size_t end = std::min(text.find_first_not_of(kAlphabet), text.size());
  const std::size_t begun = end % 4;  // letters of the last four
  const std::string_view rest = text.substr(end);
  if (rest.empty()) return begun == 0 ? std::nullopt : std::optional(end - begun);
  const bool is_padding = (begun == 2 && rest == "==") || (begun == 3 && rest == "=");
  return is_padding ? std::nullopt : std::optional(end);
}

bool is_break(char one) {
  return one == '\r' || one == '\n';
}

// Go skips line breaks, so the output of `base64 FILE` is accepted as is. They still count toward positions and
// lengths, and the newest gateway accepts padding only if the total length is a multiple of four.
// from: google.golang.org/protobuf encoding/protojson/decode.go (unmarshalBytes)
Result<void> read_base64(std::string& input, std::string_view field, Version version) {
  const std::string whole = input;
  std::erase_if(input, is_break);
  if (version >= Version::V3_6) {
    const bool is_padded = input.contains('=');
    if (whole == input || !is_padded || whole.size() % 4 == 0) return {};
    return fail(Errc::InvalidArgument,
                text("proto: invalid value for bytes field {}: {}", field, quoted(whole)));
  }
  auto corrupt = corrupt_at(input);
  if (!corrupt) return {};
  for (std::size_t i = 0; i < whole.size() && i <= *corrupt; ++i) *corrupt += is_break(whole[i]);
  return fail(Errc::InvalidArgument, text("illegal base64 data at input byte {}", *corrupt));
}

Result<void> read_bytes_in(Json& value, const pb::Descriptor& type, Version version);

Result<void> read_value(Json& value, const pb::FieldDescriptor& field, Version version) {
  if (value.is_array()) {
    for (Json& one : value) {
      if (const auto read = read_value(one, field, version); !read) return read;
    }
    return {};
  }
  if (field.type() == pb::FieldDescriptor::TYPE_MESSAGE) {
    return read_bytes_in(value, *field.message_type(), version);
  }
  const bool is_bytes = field.type() == pb::FieldDescriptor::TYPE_BYTES && value.is_string();
  return is_bytes ? read_base64(value.get_ref<std::string&>(), field.name(), version)
                  : Result<void>();
}

Result<void> read_bytes_in(Json& value, const pb::Descriptor& type, Version version) {
  if (!value.is_object()) return {};
  for (const auto& [name, inner] : value.items()) {
    const pb::FieldDescriptor* field = type.FindFieldByName(name);
    if (field == nullptr) field = type.FindFieldByCamelcaseName(name);
    if (field == nullptr) continue;
    if (const auto read = read_value(inner, *field, version); !read) return read;
  }
  return {};
}

const pb::MethodDescriptor& described(std::string_view method) {
  const pb::MethodDescriptor* found = Schema::of_api_server().method(method);
  check(found != nullptr, "every gateway method has a protobuf descriptor");
  return *found;
}

std::string without_invalid_utf8(std::string_view bytes) {
  std::string out;
  while (!bytes.empty()) {
    const std::size_t length = first_rune(bytes).length;
    out += bytes.substr(0, length);
    bytes.remove_prefix(std::max<std::size_t>(length, 1));
  }
  return out;
}

// Protobuf 3 drops invalid UTF-8 from the strings that it prints as JSON. Later releases refuse the whole message.
std::string with_valid_strings(const pb::Descriptor& type, std::string_view bytes) {
  pb::UnknownFieldSet fields;
  check(fields.ParseFromString(std::string(bytes)), "a response is a protobuf message");
  for (int i = 0; i < fields.field_count(); ++i) {
    pb::UnknownField& field = *fields.mutable_field(i);
    const pb::FieldDescriptor* known = type.FindFieldByNumber(field.number());
    if (known == nullptr || field.type() != pb::UnknownField::TYPE_LENGTH_DELIMITED) continue;
    if (known->type() == pb::FieldDescriptor::TYPE_STRING) {
      field.set_length_delimited(without_invalid_utf8(field.length_delimited()));
    } else if (known->type() == pb::FieldDescriptor::TYPE_MESSAGE) {
      field.set_length_delimited(
          with_valid_strings(*known->message_type(), field.length_delimited()));
    }
  }
  std::string out;
  check(fields.SerializeToString(&out), "fields that were parsed can be written");
  return out;
}

}  // namespace

std::optional<JsonMethod> find_json_method(std::string_view http_path, Version version) {
  const std::string_view path = behind_prefix(http_path);
  const auto row = std::ranges::find(kRows, path, &Row::path);
  if (row == kRows.end() || row->since > version) return std::nullopt;
  const pb::MethodDescriptor& method = described(row->method);
  return JsonMethod{.path = row->method,
                    .takes_stream = method.client_streaming(),
                    .gives_stream = method.server_streaming()};
}

// The gateway has pages of its own, since 3.6 in JSON.
// from: grpc-gateway runtime/errors.go (DefaultRoutingErrorHandler)
HttpResponse no_call_page(const HttpAccess& access, std::string_view http_path, Version version) {
  if (!access.has_gateway || behind_prefix(http_path).empty()) return not_found_page();
  const bool is_known = find_json_method(http_path, version).has_value();
  if (version < Version::V3_6) {
    return is_known ? method_not_allowed_page("POST")
                    : HttpResponse{.status = 404, .body = "Not Found\n"};
  }
  return {.status = is_known ? 501 : 404,
          .type = "application/json",
          .body = is_known ? R"({"code":12,"message":"Method Not Allowed"})"
                           : R"({"code":5,"message":"Not Found"})"};
}

Result<Bytes> request_from_json(const JsonMethod& method, std::string_view json, Version version) {
  std::string without_breaks;
  // Only the newest gateway takes the alphabet of URLs, and text without its padding.
  const bool has_breaks = json.contains("\\n") || json.contains("\\r");
  if (version < Version::V3_6 || has_breaks) {
    auto parsed = parse_json(json);
    const auto read = read_bytes_in(parsed, *described(method.path).input_type(), version);
    if (!read) return fail(read.error());
    if (has_breaks && !parsed.is_discarded()) {
      without_breaks = json_text(parsed);
      json = without_breaks;
    }
  }
  const auto message = Schema::of_api_server().make(described(method.path).input_type());
  pb::util::JsonParseOptions options;
  options.ignore_unknown_fields = true;
  const auto read =
      pb::util::JsonStringToMessage({json.data(), json.size()}, message.get(), options);
  if (!read.ok()) return fail(Errc::InvalidArgument, std::string(read.message()));
  return message->SerializeAsString();
}

// Converts the bytes directly, because a name from a gRPC client may be invalid UTF-8, which a parsed message rejects.
std::string answer_as_json(const JsonMethod& method, BytesView bytes) {
  constexpr const char* kTypes = "type.googleapis.com";
  const pb::Descriptor& type = *described(method.path).output_type();
  static const std::unique_ptr<pb::util::TypeResolver> types(
      pb::util::NewTypeResolverForDescriptorPool(kTypes, type.file()->pool()));
  pb::util::JsonPrintOptions options;
  options.preserve_proto_field_names = true;
  std::string out;
  const auto print = [&](const std::string& message) {
    out.clear();
    const std::string url = text("{}/{}", kTypes, type.full_name());
    return pb::util::BinaryToJsonString(types.get(), url, message, &out, options).ok();
  };
  const bool is_printed = print(std::string(bytes)) || print(with_valid_strings(type, bytes));
  check(is_printed, "a response has its method's response type");
  return out;
}

}  // namespace orrery::net
