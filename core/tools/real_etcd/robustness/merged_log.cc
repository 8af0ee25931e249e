#include "real_etcd/robustness/merged_log.h"

#include <algorithm>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include "base/text.h"
#include "datadir/entry_payload.h"
#include "datadir/paths.h"
#include "proto/codec.h"
#include "proto/rpc/rpc.h"
#include "real_etcd/diagnose/log_entry_key_changes.h"
#include "wal/log_reader.h"

namespace orrery::robustness {
namespace {

using diagnose::DirectoryScan;

// Returns nothing for an operation that the tests never send, and that the model therefore lacks.
template <class Request>
std::optional<RecordedTxnOp> txn_op_of(const Request& request) {
  if (get_if<rpc::RangeRequest>(&request) != nullptr) return RecordedTxnOp();
  const auto* put = get_if<rpc::PutRequest>(&request);
  if (put != nullptr && !put->ignore_value && !put->ignore_lease) {
    return RecordedTxnOp{.kind = RecordedTxnOp::Kind::Put,
                         .key = std::string(put->key.view()),
                         .value = RecordedValue::of(put->value.view()),
                         .lease = put->lease.value()};
  }
  const auto* gone = get_if<rpc::DeleteRangeRequest>(&request);
  if (gone == nullptr || !gone->range_end.view().empty()) return std::nullopt;
  return RecordedTxnOp{.kind = RecordedTxnOp::Kind::Delete, .key = std::string(gone->key.view())};
}

bool convert_ops(const std::vector<rpc::RequestOp>& ops, std::vector<RecordedTxnOp>& out) {
  for (const rpc::RequestOp& op : ops) {
    auto converted = txn_op_of(op.request);
    if (!converted) return false;
    out.push_back(std::move(*converted));
  }
  return true;
}

std::optional<RecordedRequest> txn_of(const rpc::TxnRequest& txn) {
  RecordedRequest out;
  for (const rpc::Compare& compare : txn.compare) {
    const bool is_version = compare.target == rpc::CompareTarget::Version;
    const bool is_modeled = compare.result == rpc::CompareResult::Equal &&
                            compare.range_end.view().empty() &&
                            (is_version || compare.target == rpc::CompareTarget::Mod);
    if (!is_modeled) return std::nullopt;
    out.conditions.push_back({.key = std::string(compare.key.view()),
                              .mod_revision = is_version ? 0 : compare.number,
                              .version = is_version ? compare.number : 0});
  }
  const bool is_modeled =
      convert_ops(txn.success, out.on_success) && convert_ops(txn.failure, out.on_failure);
  return is_modeled ? std::optional(out) : std::nullopt;
}

// An entry that cannot affect keys becomes an empty transaction. Returns nothing for one that the model lacks.
std::optional<RecordedRequest> request_of(const raftpb::Entry& entry) {
  using Kind = RecordedRequest::Kind;
  const bool has_request = entry.type == raftpb::EntryType::Normal && !entry.data.view().empty();
  if (!has_request) return RecordedRequest();
  const auto payload = datadir::decode_payload(entry.data.view());
  if (!payload) return RecordedRequest();
  const rpc::Request& request = payload->request;
  if (const auto* txn = get_if<rpc::TxnRequest>(&request)) return txn_of(*txn);
  if (const auto* compaction = get_if<rpc::CompactionRequest>(&request)) {
    return RecordedRequest{.kind = Kind::Compact, .revision = compaction->revision};
  }
  const auto* lease = get_if<rpc::LeaseRequest>(&request);
  if (const auto* grant = get_if<rpc::LeaseGrantRequest>(lease)) {
    return RecordedRequest{.kind = Kind::LeaseGrant, .lease = grant->id.value()};
  }
  if (const auto* revoke = get_if<rpc::LeaseRevokeRequest>(lease)) {
    return RecordedRequest{.kind = Kind::LeaseRevoke, .lease = revoke->id.value()};
  }
  const auto* maintenance = get_if<rpc::MaintenanceRequest>(&request);
  // After an alarm, members reject requests that the model would execute.
  if (get_if<rpc::AlarmRequest>(maintenance) != nullptr) return std::nullopt;
  const bool is_cluster = get_if<rpc::ClusterRequest>(&request) != nullptr;
  if (lease != nullptr || maintenance != nullptr || is_cluster) return RecordedRequest();
  auto op = txn_op_of(request);
  if (!op) return std::nullopt;
  return RecordedRequest{.on_success = {std::move(*op)}};
}

bool is_intact(const DirectoryScan& one) {
  return !one.log.is_damaged && !one.log.is_cut && one.log.last != Index(0) &&
         one.log.last >= one.store.applied;
}

std::size_t voters_of(const DirectoryScan& one) {
  const auto& known = one.identity.members;
  return static_cast<std::size_t>(std::ranges::count(known, false, &rpc::Member::is_learner));
}

// Where WALs disagree, prefers an entry that its member knows to be committed, then the more up-to-date log. Entries
// that precede a snapshot from the leader come last, because the snapshot may have replaced them.
std::map<Index, raftpb::Entry> best_entries(std::span<const DirectoryScan> members, Index last) {
  using Rank = std::tuple<bool, bool, Term, Index>;
  std::map<Index, Rank> ranks;
  std::map<Index, raftpb::Entry> out;
  for (const DirectoryScan& one : members) {
    for (raftpb::Entry& entry : diagnose::entries_between(one.disk, Index(1), last)) {
      const Index at = entry.index;
      const bool is_current = one.log.first != Index(0) && at >= one.log.first;
      const Rank rank{is_current && at <= committed(one), is_current,
                      is_current ? one.log.last_term : entry.term, one.log.last};
      const auto [best, is_new] = ranks.try_emplace(at, rank);
      if (!is_new && rank <= best->second) continue;
      best->second = rank;
      out[at] = std::move(entry);
    }
  }
  return out;
}

std::map<Term, NodeId> votes_of(const DirectoryScan& one) {
  std::map<Term, NodeId> out;
  for (wal::LogReader log(one.disk, datadir::kWalDir); log.next_segment();) {
    while (const wal::Located* const at = log.next()) {
      if (at->record.type != walpb::RecordType::State) continue;
      const auto state = raftpb::decode<raftpb::HardState>(at->record.data);
      if (state && state->vote != NodeId(0)) out[state->term] = state->vote;
    }
  }
  return out;
}

// A WAL does not name the leader, but it records its member's vote in each term.
void name_leaders(std::span<const DirectoryScan> members, std::size_t voters, MergedLog& log) {
  std::map<std::pair<Term, NodeId>, std::size_t> votes;
  for (const DirectoryScan& one : members) {
    for (const auto& [term, candidate] : votes_of(one)) ++votes[{term, candidate}];
  }
  for (const auto& [vote, count] : votes) {
    const auto milestone = std::ranges::find(log.milestones, vote.first, &LogMilestone::term);
    if (count <= voters / 2 || milestone == log.milestones.end()) continue;
    milestone->description = text("member {:x}", vote.second.value());
    for (const DirectoryScan& one : members) {
      if (one.identity.node == vote.second) milestone->description = one.name;
    }
  }
}

void replay(const std::map<Index, raftpb::Entry>& entries, Index last, MergedLog& out) {
  ModelAdapter model;
  Term term(1);  // the initial members' entries have term 1 and no leader
  for (Index at(1); at <= last; ++at) {
    const auto found = entries.find(at);
    if (found == entries.end()) {
      out.gap = text("no member's WAL has entry {}", at.value());
      return;
    }
    const raftpb::Entry& entry = found->second;
    const auto request = request_of(entry);
    if (!request) {
      out.gap =
          text("entry {} has a request type that etcd's robustness tests do not send", at.value());
      return;
    }
    if (entry.term > term) {
      term = entry.term;
      out.milestones.push_back({.entry = at, .revision = out.revision, .term = term});
    }
    if (entry.type != raftpb::EntryType::Normal && term > Term(1)) {
      out.milestones.push_back({.entry = at,
                                .revision = out.revision,
                                .description = diagnose::entry_description(entry)});
    }
    for (std::string& put : puts_of(*request)) out.puts.insert(std::move(put));
    if (request->kind != RecordedRequest::Kind::Txn) out.others.insert(other_identity(*request));
    ModelStep step = model.execute(*request);
    for (ModelChange& change : step.changes) out.changes.push_back(std::move(change));
    out.revision = model.revision();
    out.last = at;
  }
}

}  // namespace

std::string put_identity(const std::string& key, const RecordedValue& value) {
  return text("{} {} {}{}", key.size(), value.hash, key, value.bytes);
}

std::vector<std::string> puts_of(const RecordedRequest& request) {
  std::vector<std::string> out;
  for (const auto* branch : {&request.on_success, &request.on_failure}) {
    for (const RecordedTxnOp& op : *branch) {
      if (op.kind == RecordedTxnOp::Kind::Put) out.push_back(put_identity(op.key, op.value));
    }
  }
  return out;
}

std::string other_identity(const RecordedRequest& request) {
  using Kind = RecordedRequest::Kind;
  const Kind kind = request.kind;
  const bool is_other =
      kind == Kind::Compact || kind == Kind::LeaseGrant || kind == Kind::LeaseRevoke;
  return is_other ? to_text(request) : std::string();
}

MergedLog merge_logs(std::span<const DirectoryScan> members) {
  if (members.empty()) return {.gap = "there is no WAL to compare with"};
  const DirectoryScan& newest = *std::ranges::max_element(
      members, {}, [](const auto& one) { return std::pair(one.log.last_term, one.log.last); });
  const std::size_t voters = std::max(voters_of(newest), std::size_t{1});
  const auto intact = static_cast<std::size_t>(std::ranges::count_if(members, is_intact));
  MergedLog out;
  Index last = newest.log.last;
  // Every committed entry is on a majority, so any majority includes a member that has it. Fewer logs can be trusted
  // only as far as they know their entries to be committed.
  if (intact <= voters / 2) {
    out.gap = text("the report has an intact WAL for only {} of {} members", intact, voters);
    last = {};
    for (const DirectoryScan& one : members) {
      last = std::max(last, std::min(committed(one), one.log.last));
    }
  }
  replay(best_entries(members, last), last, out);
  name_leaders(members, voters, out);
  return out;
}

}  // namespace orrery::robustness
