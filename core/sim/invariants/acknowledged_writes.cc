#include "sim/invariants/acknowledged_writes.h"

#include <algorithm>
#include <cstdint>

namespace orrery::invariants {
namespace {

using Events = std::vector<mvccpb::Event>;

void add_put(const rpc::PutRequest& put, std::int64_t revision, Events& out) {
  if (put.ignore_value || put.ignore_lease) return;
  mvccpb::Event event;
  event.kv.key = put.key;
  event.kv.value = put.value;
  event.kv.lease = put.lease;
  event.kv.mod_revision = revision;
  out.push_back(event);
}

void add_delete(const rpc::DeleteRangeRequest& request, std::int64_t deleted, std::int64_t revision,
                Events& out) {
  if (!request.range_end.empty() || deleted == 0) return;
  mvccpb::Event event;
  event.type = mvccpb::EventType::Delete;
  event.kv.key = request.key;
  event.kv.mod_revision = revision;
  out.push_back(event);
}

// Adds the events of a request or of a transaction's operation. A nested transaction's header is empty, so `revision`
// is that of the outermost one.
template <class RequestType, class Answer>
void add_events(const RequestType& request, const Answer& answer, std::int64_t revision,
                Events& out) {
  if (const auto* put = get_if<rpc::PutRequest>(&request)) add_put(*put, revision, out);
  const auto* erase = get_if<rpc::DeleteRangeRequest>(&request);
  const auto* erased = get_if<rpc::DeleteRangeResponse>(&answer);
  if (erase != nullptr && erased != nullptr) add_delete(*erase, erased->deleted, revision, out);
  const auto* txn = get_if<rpc::TxnRequest>(&request);
  const auto* txn_response = get_if<rpc::TxnResponse>(&answer);
  if (txn == nullptr || txn_response == nullptr) return;
  const auto& operations = txn_response->succeeded ? txn->success : txn->failure;
  for (std::size_t i = 0; i < std::min(operations.size(), txn_response->responses.size()); ++i) {
    add_events(operations[i].request, txn_response->responses[i].response, revision, out);
  }
}

}  // namespace

Events events_implied_by(const rpc::Request& request, const rpc::Response& response) {
  Events out;
  const rpc::ResponseHeader* header = rpc::header_of(response);
  if (header != nullptr) add_events(request, response, header->revision, out);
  return out;
}

}  // namespace orrery::invariants
