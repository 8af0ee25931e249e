#include "real_etcd/robustness/recorded_history.h"

#include <algorithm>

#include "base/strings/excerpt.h"
#include "base/text.h"

namespace orrery::robustness {
namespace {

std::string value_text(const RecordedValue& value) {
  return value.hash != 0 ? text("<hash {}>", value.hash) : excerpt(value.bytes);
}

std::string op_text(const RecordedTxnOp& op) {
  if (op.kind == RecordedTxnOp::Kind::Delete) return text("delete {}", excerpt(op.key));
  if (op.kind == RecordedTxnOp::Kind::Put) {
    return text("put {} = {}{}", excerpt(op.key), value_text(op.value),
                op.lease == 0 ? "" : text(" with lease {:x}", op.lease));
  }
  if (op.range_end.empty()) return text("get {}", excerpt(op.key));
  return text("range {} to {}{}", excerpt(op.key), excerpt(op.range_end),
              op.limit == 0 ? "" : text(" limit {}", op.limit));
}

std::string ops_text(const std::vector<RecordedTxnOp>& ops) {
  std::vector<std::string> parts(ops.size());
  std::ranges::transform(ops, parts.begin(), op_text);
  return parts.empty() ? "nothing" : joined(parts, ", ");
}

std::string txn_text(const RecordedRequest& request) {
  if (request.conditions.empty()) return ops_text(request.on_success);
  std::vector<std::string> conditions;
  conditions.reserve(request.conditions.size());
  for (const RecordedCondition& one : request.conditions) {
    conditions.push_back(one.version > 0
                             ? text("version({}) = {}", excerpt(one.key), one.version)
                             : text("mod({}) = {}", excerpt(one.key), one.mod_revision));
  }
  return text("if {} then {}{}", joined(conditions, " and "), ops_text(request.on_success),
              request.on_failure.empty() ? "" : " else " + ops_text(request.on_failure));
}

std::string result_text(const RecordedTxnOp& op, const RecordedResult& result) {
  if (op.kind == RecordedTxnOp::Kind::Put) return "ok";
  if (op.kind == RecordedTxnOp::Kind::Delete) return text("{} deleted", result.deleted);
  if (result.kvs.empty()) return "no key";
  return result.kvs.size() == 1 ? to_text(result.kvs.front()) : text("{} keys", result.kvs.size());
}

}  // namespace

RecordedValue RecordedValue::of(std::string_view value) {
  constexpr std::size_t kShortestHashed = 20;
  if (value.size() < kShortestHashed) return {.bytes = std::string(value)};
  std::uint32_t hash = 2'166'136'261U;  // FNV-1a
  for (const char byte : value) hash = (hash ^ static_cast<unsigned char>(byte)) * 16'777'619U;
  return {.hash = hash};
}

const std::vector<RecordedTxnOp>& branch_taken(const RecordedOperation& operation) {
  return operation.response.took_failure_branch ? operation.request.on_failure
                                                : operation.request.on_success;
}

bool creates_revision(const RecordedOperation& operation) {
  if (!reports_revision(operation)) return false;
  const auto is_put = [](const RecordedTxnOp& op) { return op.kind == RecordedTxnOp::Kind::Put; };
  const auto has_deleted = [](const RecordedResult& result) { return result.deleted > 0; };
  return std::ranges::any_of(branch_taken(operation), is_put) ||
         std::ranges::any_of(operation.response.results, has_deleted);
}

// A member answers a compaction or a defragmentation with whatever revision it has reached.
bool reports_revision(const RecordedOperation& operation) {
  return operation.error.empty() && operation.response.rejection.empty() &&
         operation.request.kind != RecordedRequest::Kind::Compact &&
         operation.request.kind != RecordedRequest::Kind::Defragment;
}

bool is_same_record(const RecordedKeyValue& recorded, const RecordedKeyValue& expected) {
  return recorded.key == expected.key && recorded.value == expected.value &&
         recorded.mod_revision == expected.mod_revision &&
         (recorded.version == 0 || recorded.version == expected.version);
}

bool is_same_result(const RecordedResult& recorded, const RecordedResult& expected) {
  return recorded.count == expected.count && recorded.deleted == expected.deleted &&
         std::ranges::equal(recorded.kvs, expected.kvs, is_same_record);
}

std::string time_text(std::int64_t time) {
  return text("{}.{:06} s", time / 1'000'000'000, time % 1'000'000'000 / 1000);
}

std::string to_text(const RecordedKeyValue& record) {
  return text("{} = {} (mod revision {}{})", excerpt(record.key), value_text(record.value),
              record.mod_revision, record.version == 0 ? "" : text(", version {}", record.version));
}

std::string to_text(const RecordedRequest& request) {
  switch (request.kind) {
    case RecordedRequest::Kind::Range:
      return ops_text(request.on_success) +
             (request.revision == 0 ? "" : text(" at revision {}", request.revision));
    case RecordedRequest::Kind::Txn: return txn_text(request);
    case RecordedRequest::Kind::LeaseGrant: return text("grant lease {:x}", request.lease);
    case RecordedRequest::Kind::LeaseRevoke: return text("revoke lease {:x}", request.lease);
    case RecordedRequest::Kind::Compact: return text("compact {}", request.revision);
    case RecordedRequest::Kind::Defragment: break;
  }
  return "defragment";
}

std::string to_text(const RecordedRequest& request, const RecordedResponse& response) {
  if (!response.rejection.empty()) return excerpt(response.rejection);
  const auto& ops = response.took_failure_branch ? request.on_failure : request.on_success;
  std::vector<std::string> parts;
  if (response.took_failure_branch) parts.emplace_back("the comparison failed");
  for (std::size_t i = 0; i < std::min(ops.size(), response.results.size()); ++i) {
    parts.push_back(result_text(ops[i], response.results[i]));
  }
  if (parts.empty()) parts.emplace_back("ok");
  if (response.revision > 0) parts.push_back(text("revision {}", response.revision));
  return joined(parts, ", ");
}

std::string difference_text(const RecordedResult& recorded, const RecordedResult& expected) {
  const auto [got, target] = std::ranges::mismatch(recorded.kvs, expected.kvs, is_same_record);
  const bool has_got = got != recorded.kvs.end();
  const bool has_expected = target != expected.kvs.end();
  if (has_got && has_expected && got->key == target->key) {
    return text("the response has {} instead of {}", to_text(*got), to_text(*target));
  }
  if (has_expected && (!has_got || target->key < got->key))
    return "the response lacks " + to_text(*target);
  if (has_got)
    return text("the response has {}, which does not exist at that revision", to_text(*got));
  if (recorded.count != expected.count) {
    return text("the response's count is {} instead of {}", recorded.count, expected.count);
  }
  return text("the response reports {} deleted keys instead of {}", recorded.deleted,
              expected.deleted);
}

std::string to_text(const RecordedEvent& event) {
  if (event.is_delete) return text("delete {} at revision {}", excerpt(event.key), event.revision);
  return text("put {} = {} at revision {}", excerpt(event.key), value_text(event.value),
              event.revision);
}

std::string to_text(const RecordedHistory& history, const RecordedOperation& operation) {
  return text("client {}: {} -> {} ({} to {}{}, {}:{})", operation.client,
              to_text(operation.request),
              operation.error.empty() ? to_text(operation.request, operation.response)
                                      : "error " + excerpt(operation.error),
              time_text(operation.called), time_text(operation.returned),
              operation.member.empty() ? "" : ", from " + operation.member,
              history.files[operation.file], operation.line);
}

std::string to_text(const RecordedHistory& history, const RecordedWatch& watch) {
  return text("client {}: watch {}{}{} ({}:{})", watch.client, watch.is_prefix ? "prefix " : "",
              excerpt(watch.key),
              watch.start_revision == 0 ? "" : text(" from revision {}", watch.start_revision),
              history.files[watch.file], watch.line);
}

}  // namespace orrery::robustness
