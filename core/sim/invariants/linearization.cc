#include "sim/invariants/linearization.h"

#include <algorithm>
#include <tuple>

#include "base/containers/counting.h"
#include "base/overloaded.h"

namespace orrery::invariants {
namespace {

// Whether a response, or the response to a transaction's operation, shows that the store was changed.
template <class Answer>
bool wrote(const Answer& answer) {
  if (const auto* erased = get_if<rpc::DeleteRangeResponse>(&answer)) return erased->deleted > 0;
  const auto* txn = get_if<rpc::TxnResponse>(&answer);
  if (txn == nullptr) return holds_alternative<rpc::PutResponse>(answer);
  return std::ranges::any_of(txn->responses,
                             [](const rpc::ResponseOp& op) { return wrote(op.response); });
}

// A transaction of reads is one read: serializable when all of them are.
bool is_serializable(const rpc::TxnRequest& txn) {
  const auto lax = [](const rpc::RequestOp& op) {
    const auto* range = get_if<rpc::RangeRequest>(&op.request);
    return range != nullptr && range->serializable;
  };
  return (!txn.success.empty() || !txn.failure.empty()) && std::ranges::all_of(txn.success, lax) &&
         std::ranges::all_of(txn.failure, lax);
}

bool promises_order(const rpc::Request& request) {
  return visit(Overloaded{[](const rpc::RangeRequest& range) { return !range.serializable; },
                          [](const rpc::TxnRequest& txn) { return !is_serializable(txn); },
                          [](const rpc::PutRequest&) { return true; },
                          [](const rpc::DeleteRangeRequest&) { return true; },
                          [](const auto&) { return false; }},
               request);
}

}  // namespace

std::optional<AnsweredCall> effect_of(const rpc::Request& request, const rpc::Response& response,
                                      Nanos invoked, Nanos returned) {
  const rpc::ResponseHeader* header = rpc::header_of(response);
  if (header == nullptr || !promises_order(request)) return std::nullopt;
  return AnsweredCall{.invoked = invoked,
                      .returned = returned,
                      .revision = header->revision,
                      .writes = wrote(response)};
}

std::vector<std::optional<Nanos>> linearization_points(std::span<const AnsweredCall> effects) {
  std::vector<std::size_t> order = counting(effects.size());
  std::ranges::stable_sort(order, {}, [&](std::size_t i) {
    return std::tuple(effects[i].revision, !effects[i].writes, effects[i].invoked);
  });
  std::vector<std::optional<Nanos>> out(effects.size());
  Nanos last;
  for (const std::size_t i : order) {
    const Nanos at = std::max(last, effects[i].invoked);
    if (at > effects[i].returned) continue;
    out[i] = at;
    last = at;
  }
  return out;
}

}  // namespace orrery::invariants
