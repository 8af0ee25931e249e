#include "mvcc/range_options.h"

#include <algorithm>
#include <span>

#include "base/go_compatible_sort.h"

namespace orrery::mvcc {
namespace {

using mvccpb::KeyValue;

bool has_filter(const rpc::RangeRequest& request) {
  return request.min_mod_revision != 0 || request.max_mod_revision != 0 ||
         request.min_create_revision != 0 || request.max_create_revision != 0;
}

// A bound of 0 means that there is none.
bool is_within(std::int64_t revision, std::int64_t min, std::int64_t max) {
  return (min == 0 || revision >= min) && (max == 0 || revision <= max);
}

bool passes_filters(const rpc::RangeRequest& request, const KeyValue& kv) {
  return is_within(kv.mod_revision, request.min_mod_revision, request.max_mod_revision) &&
         is_within(kv.create_revision, request.min_create_revision, request.max_create_revision);
}

template <class Field>
void sort_by(std::vector<KeyValue>& kvs, bool descending, Field&& field) {
  go_sort(std::span(kvs), [&](const KeyValue& a, const KeyValue& b) {
    return descending ? field(b) < field(a) : field(a) < field(b);
  });
}

// The input is in key order. As in etcd, a sort target other than the key with no sort order sorts ascending, but
// only after the limit has been applied. Ties end up where Go's sort leaves them.
void sort_kvs(const rpc::RangeRequest& request, std::vector<KeyValue>& kvs) {
  const bool descending = request.sort_order == rpc::SortOrder::Descend;
  switch (request.sort_target) {
    case rpc::SortTarget::Key:
      if (descending) std::ranges::reverse(kvs);
      return;
    case rpc::SortTarget::Version:
      return sort_by(kvs, descending, [](const KeyValue& kv) { return kv.version; });
    case rpc::SortTarget::Create:
      return sort_by(kvs, descending, [](const KeyValue& kv) { return kv.create_revision; });
    case rpc::SortTarget::Mod:
      return sort_by(kvs, descending, [](const KeyValue& kv) { return kv.mod_revision; });
    case rpc::SortTarget::Value:
      return sort_by(kvs, descending, [](const KeyValue& kv) { return kv.value.view(); });
  }
}

}  // namespace

// One record beyond the limit tells us whether there are more. But a filter or a sort order can bring any record of the
// range within the limit, so then we need them all.
std::int64_t fetch_limit(const rpc::RangeRequest& request) {
  if (request.sort_order != rpc::SortOrder::None || has_filter(request)) return 0;
  return request.limit > 0 ? request.limit + 1 : 0;
}

void shape(const rpc::RangeRequest& request, rpc::RangeResponse& response) {
  std::vector<KeyValue>& kvs = response.kvs;
  if (has_filter(request)) {
    std::erase_if(kvs, [&](const KeyValue& kv) { return !passes_filters(request, kv); });
  }
  sort_kvs(request, kvs);
  const auto limit = static_cast<std::size_t>(std::max<std::int64_t>(request.limit, 0));
  if (limit > 0 && kvs.size() > limit) {
    kvs.resize(limit);
    response.more = true;
  }
  if (!request.keys_only) return;
  for (KeyValue& kv : kvs) kv.value = Blob();
}

void omit_leases_if_keys_only(const rpc::RangeRequest& request, rpc::RangeResponse& response) {
  if (!request.keys_only || request.sort_target == rpc::SortTarget::Value) return;
  for (KeyValue& kv : response.kvs) kv.lease = LeaseId();
}

}  // namespace orrery::mvcc
