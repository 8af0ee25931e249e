#include "sim/linearizability/run_history.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "mvcc/interval.h"
#include "proto/rpc/rpc.h"
#include "sim/world_lookups.h"

namespace orrery::linearizability {
namespace {

using Kind = Operation::Kind;

std::string text_of(const Blob& blob) {
  return std::string(blob.view());
}

Operation reads(std::string key, std::optional<std::string> value) {
  return {.kind = Kind::Read, .key = std::move(key), .value = std::move(value)};
}

Operation writes(std::string key, std::optional<std::string> value) {
  return {.kind = Kind::Write, .key = std::move(key), .value = std::move(value)};
}

class Listener {
 public:
  void ask(std::size_t step, std::uint32_t client, const client::ExternalClientRequest& request) {
    open_[request.ticket] = {.step = step, .client = client, .request = request.request};
    note_keys(request.request);
  }

  void on_response(std::size_t step, const client::ExternalClientResponse& client_response) {
    const auto found = open_.find(client_response.ticket);
    if (found == open_.end()) return;
    const Call call = std::move(found->second);
    open_.erase(found);
    const auto* response = get_if<rpc::Response>(&client_response.what);
    // An error does not prove that the write was not proposed, so it may still take effect.
    if (client_response.error || response == nullptr) return leave_open(call);
    answer(call, step, *response);
  }

  History finish() && {
    for (const auto& [call_id, call] : open_) leave_open(call);
    std::ranges::stable_sort(all_.operations, {}, &Operation::invoked);
    return std::move(all_);
  }

  // Records the store's content before the first request.
  void begin_with(const rpc::RangeResponse& store) {
    for (const rpc::KeyValue& one : store.kvs) {
      Operation there = writes(text_of(one.key), text_of(one.value));
      keys_.insert(there.key);
      add(std::move(there), {.step = 1}, 2);
    }
  }

 private:
  struct Call {
    std::size_t step = 0;
    std::uint32_t client = 0;
    rpc::Request request = {};
  };

  void add(Operation one, const Call& call, std::size_t returned) {
    one.process = call.client;
    one.invoked = call.step;
    one.returned = returned;
    one.moments = Moments::Steps;
    all_.operations.push_back(std::move(one));
  }

  // `RequestType` is a request, or a part of a transaction; so is `Answer` below.
  template <class RequestType>
  void note_keys(const RequestType& request) {
    if (const auto* put = get_if<rpc::PutRequest>(&request)) keys_.insert(text_of(put->key));
    const auto* txn = get_if<rpc::TxnRequest>(&request);
    if (txn == nullptr) return;
    for (const rpc::RequestOp& op : txn->success) note_keys(op.request);
    for (const rpc::RequestOp& op : txn->failure) note_keys(op.request);
  }

  // The value of a put with a lease may go at any later time.
  void put(const rpc::PutRequest& put, const Call& call, std::vector<Operation>& out) {
    if (put.ignore_value) return;
    out.push_back(writes(text_of(put.key), text_of(put.value)));
    if (put.lease != LeaseId(0) || put.ignore_lease) {
      add(writes(text_of(put.key), std::nullopt), call, 0);
    }
  }

  void remove(const rpc::DeleteRangeRequest& gone, std::vector<Operation>& out) const {
    const auto range = mvcc::KeyInterval::of(gone.key.view(), gone.range_end.view());
    for (const std::string& key : keys_) {
      if (range.contains(key)) out.push_back(writes(key, std::nullopt));
    }
  }

  static void read(const rpc::RangeRequest& request, const rpc::RangeResponse& response,
                   std::vector<Operation>& out) {
    const bool is_whole = !request.serializable && request.revision == 0 && !request.count_only &&
                          !request.keys_only && request.min_mod_revision == 0 &&
                          request.max_mod_revision == 0 && request.min_create_revision == 0 &&
                          request.max_create_revision == 0;
    if (!is_whole) return;
    for (const rpc::KeyValue& one : response.kvs) {
      out.push_back(reads(text_of(one.key), text_of(one.value)));
    }
    if (response.kvs.empty() && request.range_end.view().empty()) {
      out.push_back(reads(text_of(request.key), std::nullopt));
    }
  }

  // Adds the read that a comparison implies, if it concerns a value or its absence.
  static void compare(const rpc::Compare& one, std::vector<Operation>& out) {
    if (one.result != rpc::CompareResult::Equal || !one.range_end.view().empty()) return;
    if (one.target == rpc::CompareTarget::Value) {
      out.push_back(reads(text_of(one.key), text_of(one.value)));
    }
    const bool counts =
        one.target == rpc::CompareTarget::Version || one.target == rpc::CompareTarget::Create;
    if (counts && one.number == 0) out.push_back(reads(text_of(one.key), std::nullopt));
  }

  template <class RequestType, class Answer>
  void has_done(const RequestType& request, const Answer& got, const Call& call,
                std::vector<Operation>& out) {
    const auto* get = get_if<rpc::RangeRequest>(&request);
    const auto* found = get_if<rpc::RangeResponse>(&got);
    if (get != nullptr && found != nullptr) read(*get, *found, out);
    if (const auto* one = get_if<rpc::PutRequest>(&request)) put(*one, call, out);
    if (const auto* gone = get_if<rpc::DeleteRangeRequest>(&request)) remove(*gone, out);
    const auto* txn = get_if<rpc::TxnRequest>(&request);
    const auto* txn_response = get_if<rpc::TxnResponse>(&got);
    if (txn == nullptr || txn_response == nullptr) return;
    if (txn_response->succeeded) {
      for (const rpc::Compare& one : txn->compare) compare(one, out);
    }
    const auto& branch = txn_response->succeeded ? txn->success : txn->failure;
    for (std::size_t i = 0; i < std::min(branch.size(), txn_response->responses.size()); ++i) {
      has_done(branch[i].request, txn_response->responses[i].response, call, out);
    }
  }

  // A transaction without a response may have taken either branch, or had no effect.
  template <class RequestType>
  void may_do(const RequestType& request, const Call& call, std::vector<Operation>& out) {
    if (const auto* one = get_if<rpc::PutRequest>(&request)) put(*one, call, out);
    if (const auto* gone = get_if<rpc::DeleteRangeRequest>(&request)) remove(*gone, out);
    const auto* txn = get_if<rpc::TxnRequest>(&request);
    if (txn == nullptr) return;
    for (const rpc::RequestOp& op : txn->success) may_do(op.request, call, out);
    for (const rpc::RequestOp& op : txn->failure) may_do(op.request, call, out);
  }

  void answer(const Call& call, std::size_t step, const rpc::Response& response) {
    std::vector<Operation> steps;
    has_done(call.request, response, call, steps);
    // A range's keys are added separately, because one operation would force them into a single search.
    if (steps.size() > 1 && !holds_alternative<rpc::RangeRequest>(call.request)) {
      return add({.kind = Kind::Transaction, .steps = std::move(steps)}, call, step);
    }
    for (Operation& one : steps) add(std::move(one), call, step);
  }

  void leave_open(const Call& call) {
    std::vector<Operation> steps;
    may_do(call.request, call, steps);
    for (Operation& one : steps) add(std::move(one), call, 0);
  }

  History all_;
  std::map<client::CallId, Call> open_;
  std::set<std::string> keys_;  // all keys that any client has written
};

// The store of the member that has applied most.
rpc::RangeResponse store_of(const sim::World& world) {
  const server::VolatileState* furthest = sim::find_furthest(world);
  rpc::RangeRequest all;
  all.key = Blob(BytesView("\0", 1));
  all.range_end = all.key;
  if (furthest == nullptr) return {};
  auto found = furthest->store.range(furthest->backend, all);
  return found ? std::move(*found) : rpc::RangeResponse();
}

}  // namespace

History history_of(const sim::Timeline& timeline, const ProgressCallback& progress_callback) {
  Listener listener;
  sim::World world(timeline.config());
  const std::size_t length = timeline.branches()[timeline.branch()].length();
  bool has_begun = false;
  for (std::size_t step = 1; step <= length && progress_callback.lasts(step, length); ++step) {
    const sim::Action& action = timeline.action_before(step);
    const auto* ask = sim::external_client_submitted<client::ExternalClientRequest>(action);
    if (ask != nullptr && !std::exchange(has_begun, true)) listener.begin_with(store_of(world));
    if (ask != nullptr) listener.ask(step, get<sim::Submit>(action).client, *ask);
    if (!world.perform(action)) break;
    for (const client::ExternalClientResponse& one : world.external_responses())
      listener.on_response(step, one);
  }
  return std::move(listener).finish();
}

}  // namespace orrery::linearizability
