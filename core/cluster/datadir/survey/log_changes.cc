#include "datadir/survey/log_changes.h"

#include "base/overloaded.h"
#include "base/text.h"
#include "base/words/excerpt.h"
#include "datadir/payload.h"
#include "mvcc/interval.h"
#include "proto/codec.h"
#include "proto/rpc/rpc.h"

namespace orrery::datadir {
namespace {

using Kind = LogChange::Kind;

class Collector {
 public:
  Collector(Index entry, std::vector<LogChange>& out) : entry_(entry), out_(out) {}

  void take(const rpc::PutRequest& put, bool is_sure) {
    out_.push_back({.entry = entry_,
                    .kind = is_sure && !put.ignore_value ? Kind::Put : Kind::Perhaps,
                    .key = Bytes(put.key.view()),
                    .range_end = {},
                    .value = Bytes(put.value.view())});
  }

  void take(const rpc::DeleteRangeRequest& one, bool is_sure) {
    out_.push_back({.entry = entry_,
                    .kind = is_sure ? Kind::Delete : Kind::Perhaps,
                    .key = Bytes(one.key.view()),
                    .range_end = Bytes(one.range_end.view()),
                    .value = {}});
  }

  // What it does when nothing is asked is sure.
  void take(const rpc::TxnRequest& txn, bool is_sure) {
    const bool is_plain = is_sure && txn.compare.empty();
    take_all(txn.success, is_plain);
    if (!txn.compare.empty()) take_all(txn.failure, false);
  }

 private:
  void take_all(const std::vector<rpc::RequestOp>& all, bool is_sure) {
    for (const rpc::RequestOp& op : all) {
      if (const auto* put = get_if<rpc::PutRequest>(&op.request)) take(*put, is_sure);
      if (const auto* gone = get_if<rpc::DeleteRangeRequest>(&op.request)) take(*gone, is_sure);
      if (const auto* inner = get_if<rpc::TxnRequest>(&op.request)) take(*inner, is_sure);
    }
  }

  Index entry_;
  std::vector<LogChange>& out_;  // not state: for one walk
};

std::string change_words(const raftpb::Entry& entry) {
  const auto change = raftpb::decode<raftpb::ConfChange>(entry.data);
  if (!change) return "changes the members";
  const bool is_removal = change->type == raftpb::ConfChangeType::RemoveNode;
  return text("{} member {:x}", is_removal ? "removes" : "adds or changes",
              change->node_id.value());
}

}  // namespace

bool LogChange::is_of(BytesView asked) const {
  return mvcc::KeyInterval::of(key, range_end).contains(asked);
}

std::vector<LogChange> changes_in(std::span<const raftpb::Entry> entries) {
  std::vector<LogChange> out;
  for (const raftpb::Entry& entry : entries) {
    if (entry.type != raftpb::EntryType::Normal || entry.data.view().empty()) continue;
    const auto payload = decode_payload(entry.data.view());
    if (!payload) continue;
    Collector collector(entry.index, out);
    if (const auto* put = get_if<rpc::PutRequest>(&payload->request)) collector.take(*put, true);
    if (const auto* gone = get_if<rpc::DeleteRangeRequest>(&payload->request))
      collector.take(*gone, true);
    if (const auto* txn = get_if<rpc::TxnRequest>(&payload->request)) collector.take(*txn, true);
  }
  return out;
}

std::string words_of(const raftpb::Entry& entry) {
  if (entry.type != raftpb::EntryType::Normal) return change_words(entry);
  if (entry.data.view().empty()) return "is a new leader's first";
  const auto payload = decode_payload(entry.data.view());
  if (!payload) return "can't be read";
  if (const auto* put = get_if<rpc::PutRequest>(&payload->request))
    return text("puts {}", excerpt(put->key.view()));
  if (const auto* gone = get_if<rpc::DeleteRangeRequest>(&payload->request))
    return text("deletes {}", excerpt(gone->key.view()));
  if (get_if<rpc::TxnRequest>(&payload->request) != nullptr) return "is a transaction";
  if (get_if<rpc::CompactionRequest>(&payload->request) != nullptr) return "is a compaction";
  if (get_if<rpc::LeaseRequest>(&payload->request) != nullptr) return "is about a lease";
  if (get_if<rpc::AuthRequest>(&payload->request) != nullptr) return "is about users";
  const auto* cluster = get_if<rpc::ClusterRequest>(&payload->request);
  const auto* told =
      cluster == nullptr ? nullptr : get_if<rpc::ClusterMemberAttrSetRequest>(cluster);
  return told == nullptr ? "is about the cluster's version"
                         : text("says where {} is reached", told->attributes.name);
}

}  // namespace orrery::datadir
