#include "sim/client/concurrency/lock_requests.h"

#include <string>

namespace orrery::client {

Blob below(const Blob& name) {
  return Blob(std::string(name.view()) + "/");
}

// The prefix ends in '/', so its range end has the next byte, '0', in that place.
Blob end_below(const Blob& name) {
  return Blob(std::string(name.view()) + "0");
}

rpc::RangeRequest range_of(const Blob& key) {
  rpc::RangeRequest range;
  range.key = key;
  return range;
}

rpc::RangeRequest oldest_below(const Blob& name) {
  rpc::RangeRequest range;
  range.key = below(name);
  range.range_end = end_below(name);
  range.limit = 1;
  range.sort_target = rpc::SortTarget::Create;
  range.sort_order = rpc::SortOrder::Ascend;
  return range;
}

rpc::RangeRequest newest_below_before(const Blob& name, std::int64_t revision) {
  rpc::RangeRequest range = oldest_below(name);
  range.max_create_revision = revision - 1;
  range.sort_order = rpc::SortOrder::Descend;
  return range;
}

rpc::TxnRequest enter_queue(const Blob& name, const Blob& key, const Blob& value, LeaseId lease) {
  rpc::Compare absent;
  absent.target = rpc::CompareTarget::Create;
  absent.key = key;
  rpc::PutRequest put;
  put.key = key;
  put.value = value;
  put.lease = lease;
  rpc::TxnRequest txn;
  txn.compare = {absent};
  txn.success = {{.request = put}, {.request = oldest_below(name)}};
  txn.failure = {{.request = range_of(key)}, {.request = oldest_below(name)}};
  return txn;
}

rpc::TxnRequest resign_from(const Blob& key, std::int64_t revision) {
  rpc::Compare is_own;
  is_own.target = rpc::CompareTarget::Create;
  is_own.key = key;
  is_own.number = revision;
  rpc::TxnRequest txn;
  txn.compare = {is_own};
  txn.success = {{.request = rpc::DeleteRangeRequest{.key = key, .range_end = {}}}};
  return txn;
}

}  // namespace orrery::client
