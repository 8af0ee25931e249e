#include "gui/scene/member_detail/revision_origins.h"

#include <algorithm>
#include <ranges>

#include "datadir/entry_payload.h"
#include "watch/watcher.h"

namespace orrery::scene {
namespace {

constexpr std::uint64_t kMaxEntries = 512;  // beyond that a picture would take too long

bool covers(const Blob& key, const Blob& range_end, BytesView candidate) {
  return watch::Watcher{.key = key, .range_end = range_end}.covers(candidate);
}

bool could_make(const rpc::PutRequest& put, const HeldChange& change) {
  return !change.is_deletion && put.key == change.key &&
         (put.ignore_value || put.value == change.value);
}

bool could_make(const rpc::DeleteRangeRequest& gone, const HeldChange& change) {
  return change.is_deletion && covers(gone.key, gone.range_end, change.key);
}

bool could_make(const rpc::TxnRequest& txn, const HeldChange& change) {
  const auto one_could = [&](const rpc::RequestOp& op) {
    if (const auto* put = get_if<rpc::PutRequest>(&op.request)) {
      return could_make(*put, change);
    }
    if (const auto* gone = get_if<rpc::DeleteRangeRequest>(&op.request)) {
      return could_make(*gone, change);
    }
    const auto* inner = get_if<rpc::TxnRequest>(&op.request);
    return inner != nullptr && could_make(*inner, change);
  };
  return std::ranges::any_of(txn.success, one_could) || std::ranges::any_of(txn.failure, one_could);
}

bool could_make(const rpc::Request& request, const HeldChange& change) {
  if (const auto* put = get_if<rpc::PutRequest>(&request)) return could_make(*put, change);
  if (const auto* txn = get_if<rpc::TxnRequest>(&request)) return could_make(*txn, change);
  if (const auto* gone = get_if<rpc::DeleteRangeRequest>(&request)) {
    return could_make(*gone, change);
  }
  // The end of a lease deletes its keys.
  const auto* lease = get_if<rpc::LeaseRequest>(&request);
  return change.is_deletion && lease != nullptr &&
         holds_alternative<rpc::LeaseRevokeRequest>(*lease);
}

struct Candidate {
  std::uint64_t index = 0;
  rpc::Request request;
};

std::vector<Candidate> requests_of(const raft::Log& log, narration::EntrySpan among) {
  std::vector<Candidate> out;
  for (Index at = among.first; at <= among.last; ++at) {
    const raftpb::Entry& entry = log.at(at);
    if (entry.type != raftpb::EntryType::Normal || entry.data.empty()) continue;
    auto payload = datadir::decode_payload(entry.data);
    if (payload) out.push_back({at.value(), std::move(payload->request)});
  }
  return out;
}

// For each change, the first entry after the previous change's that could have made it, or 0 if none is left.
template <class Changes, class Candidates>
std::vector<std::uint64_t> match(const Changes& changes, const Candidates& candidates) {
  std::vector<std::uint64_t> out;
  auto next = candidates.begin();
  for (const HeldChange& change : changes) {
    next = std::find_if(next, candidates.end(), [&](const Candidate& candidate) {
      return could_make(candidate.request, change);
    });
    out.push_back(next == candidates.end() ? 0 : next->index);
    if (next != candidates.end()) ++next;
  }
  return out;
}

}  // namespace

void find_makers(const server::VolatileState& memory, std::span<HeldChange> changes,
                 narration::EntrySpan among) {
  const raft::Log& log = memory.raft.log();
  const bool is_whole = among.first >= log.first_index() && among.last <= log.last_index();
  if (changes.empty() || !is_whole || among.last < among.first) return;
  if (among.last - among.first >= kMaxEntries) return;
  const std::vector<Candidate> candidates = requests_of(log, among);
  const std::vector<std::uint64_t> earliest = match(changes, candidates);
  std::vector<std::uint64_t> latest =
      match(std::views::reverse(changes), std::views::reverse(candidates));
  std::ranges::reverse(latest);
  for (std::size_t i = 0; i < changes.size(); ++i) {
    if (earliest[i] == latest[i]) changes[i].entry = earliest[i];
  }
}

}  // namespace orrery::scene
