#include "serve/api/range_stream.h"

#include <algorithm>

#include "serve/api/protobuf_field_reader.h"

namespace orrery::net {

namespace {

constexpr std::size_t kFirstKeys = 10;
constexpr std::uint64_t kHeader = 1;
constexpr std::uint64_t kKeys = 2;

// Returns the number of keys for the next chunk, given the number of keys and the size of the previous one.
std::size_t next_keys(std::size_t keys, std::size_t bytes, std::size_t target_bytes) {
  if (bytes < target_bytes / 2) return keys * 2;
  if (bytes > target_bytes * 2) return std::max<std::size_t>(keys / 2, 1);
  return keys;
}

}  // namespace

std::string_view refusal_of_parts(const rpc::RangeRequest& request) {
  const bool is_default_order =
      request.sort_order == rpc::SortOrder::None ||
      (request.sort_target == rpc::SortTarget::Key && request.sort_order == rpc::SortOrder::Ascend);
  if (!is_default_order) return "RangeStream does not support custom sort orders";
  const bool has_filter = request.min_mod_revision != 0 || request.max_mod_revision != 0 ||
                          request.min_create_revision != 0 || request.max_create_revision != 0;
  return has_filter ? "RangeStream does not support revision filters" : "";
}

std::vector<Bytes> range_parts(BytesView response, std::size_t target_bytes) {
  std::vector<BytesView> keys;
  Bytes end;  // all other fields
  FieldReader reader(response);
  while (!reader.at_end()) {
    const Field field = reader.next();
    if (field.number == kKeys) {
      keys.push_back(field.bytes);
    } else if (field.number == kHeader) {
      wire::append_bytes_field(end, kHeader, field.bytes);
    } else {
      wire::append_varint_field(end, field.number, field.value);
    }
  }
  std::vector<Bytes> out;
  std::size_t max_keys = kFirstKeys;
  std::size_t at = 0;
  do {
    const std::size_t until = std::min(keys.size(), at + max_keys);
    Bytes part;
    for (; at < until; ++at) wire::append_bytes_field(part, kKeys, keys[at]);
    max_keys = next_keys(max_keys, part.size(), target_bytes);
    if (at == keys.size()) part += end;
    Bytes message;
    wire::append_bytes_field(message, 1, part);
    out.push_back(std::move(message));
  } while (at < keys.size());
  return out;
}

}  // namespace orrery::net
