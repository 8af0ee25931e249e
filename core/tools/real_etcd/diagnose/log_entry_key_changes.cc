#include "real_etcd/diagnose/log_entry_key_changes.h"

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "datadir/entry_payload.h"
#include "mvcc/interval.h"
#include "proto/codec.h"
#include "proto/rpc/rpc.h"

namespace orrery::diagnose {
namespace {

using Kind = LogChange::Kind;

// `Request` is an entry's request or a transaction's operation. `is_sure` is false if it depends on a comparison.
template <class Request>
void collect(const Request& request, Index entry, bool is_sure, std::vector<LogChange>& out) {
  if (const auto* put = get_if<rpc::PutRequest>(&request)) {
    out.push_back({.entry = entry,
                   .kind = is_sure && !put->ignore_value ? Kind::Put : Kind::Perhaps,
                   .key = Bytes(put->key.view()),
                   .value = Bytes(put->value.view())});
  }
  if (const auto* gone = get_if<rpc::DeleteRangeRequest>(&request)) {
    out.push_back({.entry = entry,
                   .kind = is_sure ? Kind::Delete : Kind::Perhaps,
                   .key = Bytes(gone->key.view()),
                   .range_end = Bytes(gone->range_end.view())});
  }
  if (const auto* txn = get_if<rpc::TxnRequest>(&request)) {
    const bool is_plain = txn->compare.empty();
    for (const auto& op : txn->success) collect(op.request, entry, is_sure && is_plain, out);
    if (is_plain) return;
    for (const auto& op : txn->failure) collect(op.request, entry, false, out);
  }
}

std::string describe_change(const raftpb::Entry& entry) {
  const auto change = raftpb::decode<raftpb::ConfChange>(entry.data);
  if (!change) return "changes the membership";
  const bool is_removal = change->type == raftpb::ConfChangeType::RemoveNode;
  return text("{} member {:x}", is_removal ? "removes" : "adds or changes",
              change->node_id.value());
}

}  // namespace

bool LogChange::is_of(BytesView target_key) const {
  return mvcc::KeyInterval::of(key, range_end).contains(target_key);
}

std::vector<LogChange> changes_in(std::span<const raftpb::Entry> entries) {
  std::vector<LogChange> out;
  for (const raftpb::Entry& entry : entries) {
    if (entry.type != raftpb::EntryType::Normal || entry.data.view().empty()) continue;
    const auto payload = datadir::decode_payload(entry.data.view());
    if (payload) collect(payload->request, entry.index, true, out);
  }
  return out;
}

std::string entry_description(const raftpb::Entry& entry) {
  if (entry.type != raftpb::EntryType::Normal) return describe_change(entry);
  if (entry.data.view().empty()) return "is a new leader's no-op";
  const auto payload = datadir::decode_payload(entry.data.view());
  if (!payload) return "can't be read";
  if (const auto* put = get_if<rpc::PutRequest>(&payload->request))
    return text("puts {}", excerpt(put->key.view()));
  if (const auto* gone = get_if<rpc::DeleteRangeRequest>(&payload->request))
    return text("deletes {}", excerpt(gone->key.view()));
  if (get_if<rpc::TxnRequest>(&payload->request) != nullptr) return "is a transaction";
  if (get_if<rpc::CompactionRequest>(&payload->request) != nullptr) return "is a compaction";
  if (get_if<rpc::LeaseRequest>(&payload->request) != nullptr) return "is a lease request";
  if (get_if<rpc::AuthRequest>(&payload->request) != nullptr) return "is an auth request";
  const auto* attributes_request =
      get_if<rpc::ClusterMemberAttrSetRequest>(get_if<rpc::ClusterRequest>(&payload->request));
  return attributes_request == nullptr
             ? "sets the cluster version"
             : text("publishes the client URLs of {}", attributes_request->attributes.name);
}

std::string describe_entry(const DirectoryScan& one, Index at) {
  const auto found = entries_between(one.disk, at, at);
  return found.empty() ? "" : entry_description(found.front());
}

}  // namespace orrery::diagnose
