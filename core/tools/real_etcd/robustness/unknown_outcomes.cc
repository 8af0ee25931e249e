#include "real_etcd/robustness/unknown_outcomes.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>

#include "base/text.h"

namespace orrery::robustness {
namespace {

struct PutEvidence {
  std::size_t requests = 0;
  std::set<std::int64_t> seen_at = {};  // the revisions at which clients saw the value
  std::set<std::int64_t> logged_at = {};
};

// By put_identity(), for the puts of failed requests.
using PutEvidenceMap = std::map<std::string, PutEvidence>;

void note_reads(const RecordedOperation& operation, PutEvidenceMap& evidence) {
  for (const RecordedResult& result : operation.response.results) {
    for (const RecordedKeyValue& kv : result.kvs) {
      const auto found = evidence.find(put_identity(kv.key, kv.value));
      if (found != evidence.end()) found->second.seen_at.insert(kv.mod_revision);
    }
  }
}

void note_events(const RecordedWatch& watch, PutEvidenceMap& evidence) {
  for (const RecordedWatchResponse& response : watch.responses) {
    for (const RecordedEvent& event : response.events) {
      const auto found = evidence.find(put_identity(event.key, event.value));
      if (found != evidence.end() && !event.is_delete) found->second.seen_at.insert(event.revision);
    }
  }
}

PutEvidenceMap gather_evidence(const RecordedHistory& history, const MergedLog& log) {
  PutEvidenceMap out;
  for (const RecordedOperation& operation : history.operations) {
    if (operation.error.empty()) continue;
    for (const std::string& put : puts_of(operation.request)) out.try_emplace(put);
  }
  if (out.empty()) return out;
  for (const RecordedOperation& operation : history.operations) {
    for (const std::string& put : puts_of(operation.request)) {
      if (const auto found = out.find(put); found != out.end()) ++found->second.requests;
    }
    note_reads(operation, out);
  }
  for (const RecordedWatch& watch : history.watches) note_events(watch, out);
  for (const ModelChange& change : log.changes) {
    const auto found =
        change.after ? out.find(put_identity(change.key, change.after->value)) : out.end();
    if (found != out.end()) found->second.logged_at.insert(change.revision);
  }
  return out;
}

// A client cannot use a lease whose grant failed, because it never learned the ID.
bool may_write(const RecordedRequest& request) {
  const auto writes = [](const RecordedTxnOp& op) { return op.kind != RecordedTxnOp::Kind::Range; };
  return request.kind == RecordedRequest::Kind::LeaseRevoke ||
         request.kind == RecordedRequest::Kind::Compact ||
         std::ranges::any_of(request.on_success, writes) ||
         std::ranges::any_of(request.on_failure, writes);
}

// A value that a client saw was written even if the log has lost it. Keeping that request lets the search go on to
// the response that contradicts it. Requests without a put are all kept: they add little to the search, and a
// compaction can reach the store although its entry is lost (etcd issue #14370).
bool was_never_proposed(const RecordedRequest& request, const PutEvidenceMap& evidence,
                        const MergedLog& log) {
  if (!log.is_whole()) return false;
  const auto puts = puts_of(request);
  return !puts.empty() && std::ranges::all_of(puts, [&](const std::string& put) {
    return !log.puts.contains(put) && evidence.at(put).seen_at.empty();
  });
}

std::int64_t only_revision(const RecordedRequest& request, const PutEvidenceMap& evidence) {
  std::set<std::int64_t> seen;
  std::set<std::int64_t> logged;
  for (const std::string& put : puts_of(request)) {
    const PutEvidence& found = evidence.at(put);
    if (found.requests != 1) continue;
    seen.insert(found.seen_at.begin(), found.seen_at.end());
    logged.insert(found.logged_at.begin(), found.logged_at.end());
  }
  const std::set<std::int64_t>& revisions = seen.empty() ? logged : seen;
  return revisions.size() == 1 ? *revisions.begin() : 0;
}

// Describes all of the request that can affect a response. A value that no client saw cannot.
std::string visible_shape(const RecordedRequest& request, const PutEvidenceMap& evidence) {
  std::string out =
      text("{} {} {}", static_cast<int>(request.kind), request.revision, request.lease);
  for (const RecordedCondition& one : request.conditions) {
    out += text(" if {} {} {}", quoted(one.key), one.mod_revision, one.version);
  }
  for (const auto* branch : {&request.on_success, &request.on_failure}) {
    out += ';';
    for (const RecordedTxnOp& op : *branch) {
      if (op.kind == RecordedTxnOp::Kind::Range) continue;
      const std::string put = put_identity(op.key, op.value);
      const bool is_seen = op.kind == RecordedTxnOp::Kind::Put && !evidence.at(put).seen_at.empty();
      out += text(" {} {} {} {}", static_cast<int>(op.kind), quoted(op.key), op.lease,
                  is_seen ? quoted(put) : "");
    }
  }
  return out;
}

}  // namespace

std::vector<UncertainWrite> uncertain_writes(const RecordedHistory& history, const MergedLog& log) {
  const PutEvidenceMap evidence = gather_evidence(history, log);
  std::map<std::string, std::size_t> last_of_shape;
  std::vector<UncertainWrite> out;
  for (std::size_t i = 0; i < history.operations.size(); ++i) {
    const RecordedRequest& request = history.operations[i].request;
    if (history.operations[i].error.empty() || !may_write(request)) continue;
    if (was_never_proposed(request, evidence, log)) continue;
    UncertainWrite write{.operation = i, .revision = only_revision(request, evidence)};
    if (write.revision == 0) {
      const auto [last, is_new] =
          last_of_shape.try_emplace(visible_shape(request, evidence), out.size());
      if (!is_new) write.twin = last->second;
      last->second = out.size();
    }
    out.push_back(write);
  }
  return out;
}

}  // namespace orrery::robustness
