#include "datadir/bucket_dump.h"

#include <utility>

#include "base/big_endian.h"
#include "datadir/protobuf_dump.h"
#include "mvcc/revision.h"

namespace orrery::datadir {
namespace {

// Returns a message's fields, or its raw bytes and the reason if it cannot be decoded.
Tree members_of(BytesView message, WireSchema schema) {
  auto out = decode_wire("value", message, schema);
  if (out) return std::move(*out);
  return object("value", {bytes("value", message), text_node("error", out.error().detail)});
}

Tree meta_bucket_value(BytesView key, BytesView value) {
  const auto eight = from_big_endian(value);
  if ((key == "consistent_index" || key == "term") && eight) return number("value", *eight);
  if (key == "scheduledCompactRev" || key == "finishedCompactRev") {
    if (const auto row = mvcc::decode_bucket_key(value))
      return integer("value", row->revision.main);
  }
  if (key == "confState") return json("value", value);
  return key == "storageVersion" ? text_node("value", value) : bytes("value", value);
}

// Decodes a value of a bucket whose keys are names.
Tree named_value(std::string_view bucket, BytesView key, BytesView value) {
  if (bucket == "meta") return meta_bucket_value(key, value);
  if (bucket == "auth") {
    if (key == "authEnabled" && value.size() == 1) return boolean("value", value[0] == '\1');
    const auto eight = from_big_endian(value);
    return key == "authRevision" && eight ? number("value", *eight) : bytes("value", value);
  }
  const bool is_json = bucket == "members" || (bucket == "cluster" && key == "downgrade");
  return is_json ? json("value", value) : text_node("value", value);
}

}  // namespace

Tree describe_row(std::string_view bucket, BytesView key, BytesView value) {
  Tree out = object(std::string(bucket));
  const auto row = bucket == "key" ? mvcc::decode_bucket_key(key) : fail(Errc::Corrupt, "");
  const auto lease = bucket == "lease" ? from_big_endian(key) : std::nullopt;
  if (row) {
    out.add(text_node("revision", mvcc::to_text(row->revision)));
    if (row->tombstone) out.add(boolean("tombstone", true));
    out.add_all(members_of(value, WireSchema::KeyValue));
  } else if (lease) {
    out.add(id("lease", *lease)).add_all(members_of(value, WireSchema::Lease));
  } else if (bucket == "authUsers") {
    out.add_all(members_of(value, WireSchema::AuthUser));
  } else if (bucket == "authRoles") {
    out.add_all(members_of(value, WireSchema::AuthRole));
  } else if (bucket == "alarm") {
    out.add_all(members_of(key, WireSchema::AlarmMember));
  } else if (bucket == "meta" || bucket == "auth" || bucket == "members" ||
             bucket == "members_removed" || bucket == "cluster") {
    out.add(text_node("name", key)).add(named_value(bucket, key, value));
  } else {
    out.add(bytes("key", key)).add(bytes("value", value));
  }
  return out;
}

}  // namespace orrery::datadir
