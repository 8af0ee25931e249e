#include "real_etcd/robustness/model_adapter.h"

#include <algorithm>
#include <utility>

#include "base/big_endian.h"

namespace orrery::robustness {
namespace {

constexpr std::size_t kHashBytes = 8;  // at the front of each stored value

Blob stored_value(const RecordedValue& value) {
  return Blob(big_endian(value.hash) + value.bytes);
}

RecordedKeyValue recorded_key_value(const mvccpb::KeyValue& kv) {
  const BytesView value = kv.value.view();  // empty in a keys-only read
  const auto hash = from_big_endian(value.substr(0, kHashBytes)).value_or(0);
  return {.key = std::string(kv.key.view()),
          .value = {.bytes = std::string(value.substr(std::min(kHashBytes, value.size()))),
                    .hash = static_cast<std::uint32_t>(hash)},
          .mod_revision = kv.mod_revision,
          .version = kv.version};
}

rpc::RequestOp rpc_op_of(const RecordedTxnOp& op) {
  if (op.kind == RecordedTxnOp::Kind::Put) {
    rpc::PutRequest put;
    put.key = Blob(op.key);
    put.value = stored_value(op.value);
    put.lease = LeaseId(op.lease);
    return {put};
  }
  if (op.kind == RecordedTxnOp::Kind::Delete) {
    rpc::DeleteRangeRequest erase;
    erase.key = Blob(op.key);
    return {erase};
  }
  rpc::RangeRequest range;
  range.key = Blob(op.key);
  range.range_end = Blob(op.range_end);
  range.limit = op.limit;
  range.keys_only = op.keys_only;
  return {range};
}

// A read becomes a transaction too. Its revision is checked separately.
rpc::Request rpc_request_of(const RecordedRequest& request) {
  if (request.kind == RecordedRequest::Kind::Compact) {
    return rpc::CompactionRequest{.revision = request.revision};
  }
  rpc::TxnRequest txn;
  for (const RecordedCondition& condition : request.conditions) {
    rpc::Compare& compare = txn.compare.emplace_back();
    const bool is_version = condition.version > 0;
    compare.key = Blob(condition.key);
    compare.target = is_version ? rpc::CompareTarget::Version : rpc::CompareTarget::Mod;
    compare.number = is_version ? condition.version : condition.mod_revision;
  }
  for (const RecordedTxnOp& op : request.on_success) txn.success.push_back(rpc_op_of(op));
  for (const RecordedTxnOp& op : request.on_failure) txn.failure.push_back(rpc_op_of(op));
  return txn;
}

// The tests record the errors of the MVCC store without the server's prefix.
std::string rejection_of(const Error& error) {
  if (error.code == Errc::LeaseNotFound) return kNoLeaseError;
  return error.code == Errc::Compacted ? "mvcc: required revision has been compacted"
                                       : "mvcc: required revision is a future revision";
}

RecordedResponse recorded_response(const Result<rpc::Response>& answer) {
  if (!answer) return {.rejection = rejection_of(answer.error())};
  const auto* txn = get_if<rpc::TxnResponse>(&*answer);
  if (txn == nullptr) return {};
  RecordedResponse out{.took_failure_branch = !txn->succeeded};
  for (const rpc::ResponseOp& op : txn->responses) {
    RecordedResult& result = out.results.emplace_back();
    if (const auto* erased = get_if<rpc::DeleteRangeResponse>(&op.response)) {
      result.deleted = erased->deleted;
    } else if (const auto* range = get_if<rpc::RangeResponse>(&op.response)) {
      result.count = range->count;
      for (const mvccpb::KeyValue& kv : range->kvs) result.kvs.push_back(recorded_key_value(kv));
    }
  }
  return out;
}

// `keys` are those before the revision. One transaction may change a key twice.
std::vector<ModelChange> changes_in(const model::Moment& revision, model::Keys keys) {
  std::vector<ModelChange> out;
  for (const mvccpb::Event& event : revision.events) {
    ModelChange change{.revision = event.kv.mod_revision, .key = std::string(event.kv.key.view())};
    if (const auto* old = keys.find(event.kv.key)) change.before = recorded_key_value(*old);
    if (event.type == mvccpb::EventType::Put) change.after = recorded_key_value(event.kv);
    keys.erase(event.kv.key);
    if (change.after) keys.put(event.kv.key, event.kv);
    out.push_back(std::move(change));
  }
  return out;
}

}  // namespace

ModelStep ModelAdapter::execute(const RecordedRequest& request) {
  using Kind = RecordedRequest::Kind;
  const model::Keys before = state_.keys;
  const LeaseId lease(request.lease);
  ModelStep step;
  if (request.kind == Kind::LeaseGrant) {
    state_.leases.put(lease, 0);
  } else if (request.kind == Kind::LeaseRevoke) {
    step.has_revoked_lease = state_.leases.contains(lease);
    state_ = model::revoke(state_, lease);
  } else if (request.kind == Kind::Range && request.revision != 0 &&
             request.revision != revision()) {
    const Result<void> is_kept = model::check_revision(state_, request.revision);
    if (!is_kept) step.response.rejection = rejection_of(is_kept.error());
    step.has_results = false;
  } else if (request.kind != Kind::Defragment) {
    model::ModelOutcome outcome = model::execute(state_, rpc_request_of(request));
    state_ = std::move(outcome.state);
    step.response = recorded_response(outcome.answer);
  }
  if (const auto* made = state_.history.find(revision())) step.changes = changes_in(*made, before);
  state_.history = {};
  if (request.kind != Kind::Compact && request.kind != Kind::Defragment)
    step.response.revision = revision();
  return step;
}

void ModelAdapter::redo(const ModelChange& change) {
  state_.revision = change.revision;
  mvccpb::KeyValue kv;
  kv.key = Blob(change.key);
  state_.keys.erase(kv.key);
  if (!change.after) return;
  kv.value = stored_value(change.after->value);
  kv.mod_revision = change.after->mod_revision;
  kv.version = change.after->version;
  state_.keys.put(kv.key, kv);
}

RecordedResult ModelAdapter::read(const RecordedTxnOp& range) const {
  return ModelAdapter(*this).execute({.on_success = {range}}).response.results.front();
}

bool explains(const ModelStep& step, const RecordedOperation& operation) {
  const RecordedResponse& recorded = operation.response;
  const RecordedResponse& expected = step.response;
  if (recorded.rejection != expected.rejection) return false;
  if (!reports_revision(operation)) return true;
  if (recorded.revision != expected.revision) return false;
  return !step.has_results ||
         (recorded.took_failure_branch == expected.took_failure_branch &&
          std::ranges::equal(recorded.results, expected.results, is_same_result));
}

}  // namespace orrery::robustness
