#include "datadir/protobuf_dump.h"

#include <algorithm>
#include <type_traits>
#include <utility>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "proto/codecs/payload_fields.h"
#include "proto/v2_request.h"
#include "proto/wire.h"

namespace orrery::datadir {
namespace {

struct FieldRow;
using FieldRows = std::vector<FieldRow>;

// How a field's value is shown.
struct FieldForm {
  Tree::Kind kind = Tree::Kind::Uint;
  FieldRows (*inside)() = nullptr;  // of a message
  std::string_view names = {};      // of an enum: the words for 0, 1, ..., separated by spaces
};

struct FieldRow {
  std::uint32_t number;
  std::string_view name;
  FieldForm as;
};

// Returns etcd's names for the values of an enum.
template <class E>
constexpr std::string_view enum_names() {
  if (std::is_same_v<E, rpc::SortOrder>) return "NONE ASCEND DESCEND";
  if (std::is_same_v<E, rpc::SortTarget>) return "KEY VERSION CREATE MOD VALUE";
  if (std::is_same_v<E, rpc::CompareResult>) return "EQUAL GREATER LESS NOT_EQUAL";
  if (std::is_same_v<E, rpc::CompareTarget>) return "VERSION CREATE MOD VALUE LEASE";
  if (std::is_same_v<E, rpc::AlarmAction>) return "GET ACTIVATE DEACTIVATE";
  if (std::is_same_v<E, rpc::AlarmType>) return "NONE NOSPACE CORRUPT";
  return std::is_same_v<E, rpc::PermissionType> ? "READ WRITE READWRITE" : "";
}

// Describes a field of type T. A list or an optional is shown by its element type.
template <class T>
constexpr FieldForm as();

// A field's number is its place in fields().
template <class M>
FieldRows field_rows() {
  FieldRows out;
  M().fields([&]<class T>(const char* name, const T&) {
    out.push_back({static_cast<std::uint32_t>(out.size() + 1), name, as<T>()});
  });
  return out;
}

template <class T>
constexpr FieldForm as() {
  if constexpr (std::is_same_v<T, bool>) {
    return {Tree::Kind::Bool};
  } else if constexpr (std::is_integral_v<T>) {
    return {std::is_signed_v<T> ? Tree::Kind::Int : Tree::Kind::Uint};
  } else if constexpr (std::is_same_v<T, NodeId> || std::is_same_v<T, LeaseId>) {
    return {Tree::Kind::Id};
  } else if constexpr (std::is_convertible_v<T, BytesView>) {
    return {Tree::Kind::Bytes};
  } else if constexpr (std::is_enum_v<T>) {
    return {.names = enum_names<T>()};
  } else if constexpr (requires { typename T::value_type; }) {
    return as<typename T::value_type>();
  } else {
    return {.kind = Tree::Kind::Object, .inside = field_rows<T>};
  }
}

// fields() has no names for the alternatives of a oneof.
template <>
FieldRows field_rows<rpc::Compare>() {
  return {{1, "result", as<rpc::CompareResult>()},
          {2, "target", as<rpc::CompareTarget>()},
          {3, "key", as<Blob>()},
          {4, "version", as<std::int64_t>()},
          {5, "create_revision", as<std::int64_t>()},
          {6, "mod_revision", as<std::int64_t>()},
          {7, "value", as<Blob>()},
          {8, "lease", as<LeaseId>()},
          {64, "range_end", as<Blob>()}};
}

template <>
FieldRows field_rows<rpc::RequestOp>() {
  return {{1, "range", as<rpc::RangeRequest>()},
          {2, "put", as<rpc::PutRequest>()},
          {3, "delete_range", as<rpc::DeleteRangeRequest>()},
          {4, "txn", as<rpc::TxnRequest>()}};
}

template <class M>
FieldRow payload_row(const wire::PayloadField<M>& field) {
  return {field.number, field.name, as<M>()};
}

// These include the requests that Orrery cannot apply. The last has only a version, so it is decoded like
// ClusterVersionSetRequest.
template <class... Ms>
FieldRows payload_rows(const wire::PayloadFields<Ms...>& all) {
  return {payload_row<Ms>(all)...,
          {1, "ID", as<std::uint64_t>()},
          {2, "v2", as<rpc::V2Request>()},
          {9900, "downgrade_version_test", as<rpc::ClusterVersionSetRequest>()}};
}

FieldRows schema_rows(WireSchema schema) {
  switch (schema) {
    case WireSchema::Internal: return payload_rows(wire::kPayloadFields);
    case WireSchema::V2Request: return field_rows<rpc::V2Request>();
    case WireSchema::Txn: return field_rows<rpc::TxnRequest>();
    case WireSchema::Lease: return field_rows<rpc::LeaseRow>();
    case WireSchema::AuthUser: return field_rows<rpc::UserRow>();
    case WireSchema::AuthRole: return field_rows<rpc::RoleRow>();
    case WireSchema::AlarmMember: return field_rows<rpc::AlarmMember>();
    case WireSchema::KeyValue: return field_rows<mvccpb::KeyValue>();
  }
  return {};
}

// Two fields have other names in the .proto files than in Orrery's structs.
std::string name_in_dump(std::string_view name) {
  if (name == "id") return "ID";
  return std::string(name == "clientURLs" ? "client_urls" : name);
}

// Text fields that are printed without quotes.
bool is_bare(std::string_view name) {
  return name == "method" || name == "path" || name == "ver";
}

// Deep enough for etcd's nested transactions, shallow enough for the stack.
constexpr int kMaxDepth = 64;

Tree number_tree(std::string name, const FieldForm& how, std::uint64_t value) {
  if (how.kind == Tree::Kind::Int)
    return integer(std::move(name), static_cast<std::int64_t>(value));
  if (how.kind == Tree::Kind::Id) return id(std::move(name), value);
  if (how.kind == Tree::Kind::Bool) return boolean(std::move(name), value != 0);
  const std::vector<std::string_view> names = split_fields(how.names);
  return value < names.size() ? text_node(std::move(name), names[value])
                              : number(std::move(name), value);
}

Result<Tree> decode_at(std::string name, BytesView whole, const FieldRows& rows, int depth);

Result<Tree> field_tree(const wire::Field& field, const FieldRows& rows, int depth) {
  const auto row = std::ranges::find(rows, field.number, &FieldRow::number);
  const bool is_known = row != rows.end();
  std::string name = is_known ? name_in_dump(row->name) : text("field {}", field.number);
  const FieldForm how = is_known ? row->as : FieldForm();
  if (field.type == wire::WireType::Number) return number_tree(std::move(name), how, field.value);
  if (how.inside != nullptr) return decode_at(std::move(name), field.bytes, how.inside(), depth);
  return is_bare(name) ? text_node(std::move(name), field.bytes)
                       : bytes(std::move(name), field.bytes);
}

Result<Tree> decode_at(std::string name, BytesView whole, const FieldRows& rows, int depth) {
  if (depth == 0)
    return fail(Errc::Corrupt, text("{}: the protobuf messages are nested too deeply", name));
  Tree out = object(std::move(name));
  for (BytesView rest = whole; !rest.empty();) {
    const std::size_t at = whole.size() - rest.size();
    wire::Field field;
    if (!wire::take_field(rest, field)) {
      return fail(Errc::Corrupt, text("{}: cannot parse a protobuf field at byte {} of {}",
                                      out.name, at, whole.size()));
    }
    auto tree = field_tree(field, rows, depth - 1);
    if (!tree) return fail(Errc::Corrupt, text("{}: {}", out.name, tree.error().detail));
    out.children.push_back(std::move(*tree));
  }
  return out;
}

}  // namespace

Result<Tree> decode_wire(std::string name, BytesView bytes, WireSchema schema) {
  return decode_at(std::move(name), bytes, schema_rows(schema), kMaxDepth);
}

}  // namespace orrery::datadir
