#include "serve/server/lock_election_services.h"

#include <utility>

#include "base/text.h"
#include "sim/client/concurrency/lock_requests.h"

namespace orrery::net {

namespace {

constexpr std::int64_t kSessionTtl = 60;  // units: seconds

// Returns a transaction that performs `op` only if the key's create revision is still `revision`.
rpc::TxnRequest while_owned(const Blob& key, std::int64_t revision, rpc::RequestOp op) {
  rpc::Compare created;
  created.target = rpc::CompareTarget::Create;
  created.key = key;
  created.number = revision;
  rpc::TxnRequest out;
  out.compare = {created};
  out.success = {std::move(op)};
  return out;
}

rpc::PutRequest put_of(const Blob& key, const Blob& value, LeaseId lease) {
  rpc::PutRequest put;
  put.key = key;
  put.value = value;
  put.lease = lease;
  return put;
}

rpc::DeleteRangeRequest delete_of(const Blob& key) {
  rpc::DeleteRangeRequest out;
  out.key = key;
  return out;
}

bool is_election(ExtraMethod method) {
  return method == ExtraMethod::Campaign;
}

const rpc::RangeResponse& range_in(const rpc::ResponseOp& op) {
  return get<rpc::RangeResponse>(op.response);
}

std::unexpected<Error> plain_error(std::string message) {
  return fail(Errc::Unmapped, std::move(message));
}

// etcd's recipes pass on the errors of an internal client, as text without a gRPC code. Observe ends without an error.
Result<std::optional<Bytes>> ending_of(ExtraMethod method, const Error& error) {
  if (error.code == Errc::NoLeader) return fail(error);
  if (method == ExtraMethod::Observe) return std::nullopt;
  return plain_error(error.detail);
}

// One message of an Observe stream.
RpcResponse leader_response(CallId call_id, const rpc::ResponseHeader& header,
                            const rpc::KeyValue& kv) {
  return {.call_id = call_id,
          .message = encode_leader_response(header, kv),
          .error = {},
          .is_last = false};
}

// Sends a request whose response is ignored.
void send_ignoring_response(LockElectionServices::Output output, const Caller& caller,
                            rpc::Request request) {
  output.events.emplace_back(
      RpcRequest{.call_id = new_call_id(), .caller = caller, .request = std::move(request)});
}

bool deletes(const rpc::Event& event) {
  return event.type == mvccpb::EventType::Delete;
}

}  // namespace

void LockElectionServices::call(Output output, Recipe& recipe, rpc::Request request) {
  recipe.awaited = new_call_id();
  recipe_by_call_[recipe.awaited] = recipe.call_id;
  output.events.emplace_back(RpcRequest{
      .call_id = recipe.awaited, .caller = recipe.caller, .request = std::move(request)});
}

void LockElectionServices::watch(Output output, Recipe& recipe, rpc::WatchCreateRequest request) {
  recipe.awaited = new_call_id();
  recipe_by_call_[recipe.awaited] = recipe.call_id;
  output.events.emplace_back(RpcWatchRequest{
      .call_id = recipe.awaited, .caller = recipe.caller, .request = std::move(request)});
}

void LockElectionServices::unwatch(Output output, Recipe& recipe) {
  if (recipe.awaited == 0) return;
  recipe_by_call_.erase(recipe.awaited);
  output.events.emplace_back(RpcCancelled{.call_id = std::exchange(recipe.awaited, 0)});
}

void LockElectionServices::end(Output output, Recipe& recipe, Result<std::optional<Bytes>> answer) {
  unwatch(output, recipe);
  output.responses.push_back({.call_id = recipe.call_id,
                              .message = answer.value_or(std::nullopt),
                              .error = answer ? std::nullopt : std::optional(answer.error()),
                              .is_last = true});
  recipes_.erase(recipe.call_id);
}

void LockElectionServices::begin(Output output, const RecipeRequest& request) {
  Recipe& recipe = recipes_[request.call_id];
  recipe.call_id = request.call_id;
  recipe.caller = request.caller;
  recipe.method = request.method;
  recipe.request = request.request;
  start(output, recipe);
}

void LockElectionServices::start(Output output, Recipe& recipe) {
  const ExtraRequest& request = recipe.request;
  const auto& leader = request.leader;
  switch (recipe.method) {
    case ExtraMethod::Lock:
    case ExtraMethod::Campaign:
      if (request.lease != LeaseId(0)) return try_to_acquire(output, recipe);
      recipe.phase = Phase::Grant;
      return call(output, recipe,
                  rpc::LeaseRequest(rpc::LeaseGrantRequest{.ttl = kSessionTtl, .id = {}}));
    case ExtraMethod::Unlock: return call(output, recipe, delete_of(request.name));
    case ExtraMethod::Leader: return call(output, recipe, client::oldest_below(request.name));
    case ExtraMethod::Observe: return observe(output, recipe);
    case ExtraMethod::Proclaim:
    case ExtraMethod::Resign: {
      if (!leader) {
        return end(output, recipe, plain_error("\"leader\" field must be provided"));
      }
      const rpc::RequestOp op =
          recipe.method == ExtraMethod::Resign
              ? rpc::RequestOp{delete_of(leader->key)}
              : rpc::RequestOp{put_of(leader->key, request.value, leader->lease)};
      return call(output, recipe, while_owned(leader->key, leader->revision, op));
    }
    case ExtraMethod::HealthCheck:
    case ExtraMethod::Reflect:
    case ExtraMethod::HealthWatch: return;  // answered at the endpoint
  }
}

void LockElectionServices::try_to_acquire(Output output, Recipe& recipe) {
  recipe.phase = Phase::Try;
  const ExtraRequest& request = recipe.request;
  recipe.key = Blob(text("{}/{:x}", request.name.view(), request.lease.value()));
  call(output, recipe, client::enter_queue(request.name, recipe.key, request.value, request.lease));
}

void LockElectionServices::find_owner(Output output, Recipe& recipe) {
  recipe.phase = Phase::FindOwner;
  call(output, recipe, client::newest_below_before(recipe.request.name, recipe.revision));
}

bool LockElectionServices::on_response(Output output,
                                       const client::ExternalClientResponse& client_response) {
  const auto waiting = recipe_by_call_.find(client_response.ticket);
  if (waiting == recipe_by_call_.end()) return false;
  const auto found = recipes_.find(waiting->second);
  if (found == recipes_.end()) return false;
  Recipe& recipe = found->second;
  if (client_response.is_last) {
    recipe_by_call_.erase(waiting);
    recipe.awaited = 0;
  }
  if (client_response.error) {
    end(output, recipe, ending_of(recipe.method, *client_response.error));
  } else if (const auto* response = get_if<rpc::WatchResponse>(&client_response.what)) {
    if (client_response.bytes > 0) {
      output.events.emplace_back(
          RpcBytesRead{.call_id = client_response.ticket, .bytes = client_response.bytes});
    }
    on_watch(output, recipe, *response);
  } else {
    on_answer(output, recipe, get<rpc::Response>(client_response.what));
  }
  return true;
}

void LockElectionServices::on_answer(Output output, Recipe& recipe, const rpc::Response& response) {
  switch (recipe.phase) {
    case Phase::Grant: {
      const auto& lease = get<rpc::LeaseResponse>(response);
      recipe.request.lease = get<rpc::LeaseGrantResponse>(lease).id;
      return try_to_acquire(output, recipe);
    }
    case Phase::Try: return on_txn(output, recipe, get<rpc::TxnResponse>(response));
    case Phase::FindOwner:
    case Phase::Confirm:
    case Phase::FindLeader: return on_range(output, recipe, get<rpc::RangeResponse>(response));
    case Phase::Simple: return on_simple(output, recipe, response);
    case Phase::AwaitOwner:
    case Phase::AwaitLeader:
    case Phase::FollowLeader: return;
  }
}

void LockElectionServices::on_txn(Output output, Recipe& recipe, const rpc::TxnResponse& txn) {
  recipe.header = txn.header;
  const auto& owners = range_in(txn.responses.at(1)).kvs;
  if (txn.succeeded) {
    recipe.revision = txn.header.revision;
  } else {
    const rpc::KeyValue& own = range_in(txn.responses.at(0)).kvs.at(0);
    recipe.revision = own.create_revision;
    if (is_election(recipe.method) && own.value != recipe.request.value) {
      // A client that is already campaigning updates its value while it keeps waiting.
      const rpc::PutRequest put = put_of(recipe.key, recipe.request.value, recipe.request.lease);
      send_ignoring_response(output, recipe.caller,
                             while_owned(recipe.key, recipe.revision, {put}));
    }
  }
  if (owners.empty() || owners.front().create_revision == recipe.revision) {
    return acquired(output, recipe);
  }
  find_owner(output, recipe);
}

void LockElectionServices::on_range(Output output, Recipe& recipe,
                                    const rpc::RangeResponse& range) {
  if (recipe.phase == Phase::Confirm) {
    if (range.kvs.empty()) {
      return end(output, recipe, plain_error("mutex: session is expired"));
    }
    recipe.header = range.header;
    return acquired(output, recipe);
  }
  if (recipe.phase == Phase::FindOwner && range.kvs.empty()) {
    if (is_election(recipe.method)) return acquired(output, recipe);
    recipe.phase = Phase::Confirm;
    return call(output, recipe, client::range_of(recipe.key));
  }
  rpc::WatchCreateRequest request;
  if (recipe.phase == Phase::FindOwner) {
    recipe.phase = Phase::AwaitOwner;
    request.key = range.kvs.front().key;
    request.start_revision = range.header.revision;
  } else if (range.kvs.empty()) {
    recipe.phase = Phase::AwaitLeader;
    request.key = client::below(recipe.request.name);
    request.range_end = client::end_below(recipe.request.name);
    request.start_revision = range.header.revision;
  } else {
    const rpc::KeyValue& leader = range.kvs.front();
    recipe.phase = Phase::FollowLeader;
    recipe.key = leader.key;
    output.responses.push_back(leader_response(recipe.call_id, range.header, leader));
    request.key = leader.key;
    request.start_revision = range.header.revision + 1;
  }
  watch(output, recipe, std::move(request));
}

void LockElectionServices::acquired(Output output, Recipe& recipe) {
  if (!is_election(recipe.method)) {
    return end(output, recipe, encode_lock_response(recipe.header, recipe.key));
  }
  const ExtraRequest::LeaderKey leader{.name = recipe.request.name,
                                       .key = recipe.key,
                                       .revision = recipe.revision,
                                       .lease = recipe.request.lease};
  end(output, recipe, encode_campaign_response(recipe.header, leader));
}

void LockElectionServices::on_simple(Output output, Recipe& recipe, const rpc::Response& response) {
  if (const auto* txn = get_if<rpc::TxnResponse>(&response)) {
    if (recipe.method == ExtraMethod::Proclaim && !txn->succeeded) {
      return end(output, recipe, plain_error("election: not leader"));
    }
    return end(output, recipe, encode_header_only(txn->header));
  }
  if (const auto* range = get_if<rpc::RangeResponse>(&response)) {
    if (range->kvs.empty()) return end(output, recipe, plain_error("election: no leader"));
    return end(output, recipe, encode_leader_response(range->header, range->kvs.front()));
  }
  const rpc::ResponseHeader* header = rpc::header_of(response);
  end(output, recipe, encode_header_only(header == nullptr ? rpc::ResponseHeader{} : *header));
}

void LockElectionServices::observe(Output output, Recipe& recipe) {
  recipe.phase = Phase::FindLeader;
  call(output, recipe, client::oldest_below(recipe.request.name));
}

void LockElectionServices::on_watch(Output output, Recipe& recipe,
                                    const rpc::WatchResponse& response) {
  if (response.canceled) return end(output, recipe, plain_error(response.cancel_reason));
  for (const rpc::Event& event : response.events) {
    if (recipe.phase == Phase::AwaitOwner && deletes(event)) {
      unwatch(output, recipe);
      return find_owner(output, recipe);
    }
    const bool leader_came = recipe.phase == Phase::AwaitLeader && !deletes(event);
    const bool leader_went = recipe.phase == Phase::FollowLeader && deletes(event);
    if (leader_came || leader_went) {
      unwatch(output, recipe);
      return observe(output, recipe);
    }
    if (recipe.phase != Phase::FollowLeader) continue;
    output.responses.push_back(leader_response(recipe.call_id, response.header, event.kv));
  }
}

bool LockElectionServices::cancel(Output output, CallId call_id) {
  const auto found = recipes_.find(call_id);
  if (found == recipes_.end()) return false;
  Recipe& recipe = found->second;
  unwatch(output, recipe);
  // A caller that stops waiting for a lock also gives up its place in the queue. etcd cleans up in a context of its
  // own, which names no user. So with auth enabled that is refused, and the key stays until its lease ends.
  recipe.caller.token.clear();
  if (!recipe.key.empty() && recipe.method == ExtraMethod::Lock) {
    send_ignoring_response(output, recipe.caller, delete_of(recipe.key));
  } else if (!recipe.key.empty() && is_election(recipe.method)) {
    send_ignoring_response(output, recipe.caller,
                           while_owned(recipe.key, recipe.revision, {delete_of(recipe.key)}));
  }
  recipes_.erase(found);
  return true;
}

}  // namespace orrery::net
