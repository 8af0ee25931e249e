#include "why/question/world_facts.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"
#include "trace/request.h"
#include "trace/request_text.h"
#include "trace/store_changes.h"

namespace orrery::explain {
namespace {

bool watch_wants(const client::Watch& watch, const mvccpb::Event& event) {
  const bool is_put = event.type == mvccpb::EventType::Put;
  const auto filter = is_put ? rpc::WatchFilter::NoPut : rpc::WatchFilter::NoDelete;
  return range_covers(watch.request.key, watch.request.range_end, event.kv.key) &&
         std::ranges::find(watch.request.filters, filter) == watch.request.filters.end();
}

using EventIdentity = std::pair<std::int64_t, Digest>;

EventIdentity identity_of(const mvccpb::Event& event) {
  return {event.kv.mod_revision, event.kv.key.digest()};
}

std::set<EventIdentity> received_by(const client::Watch& watch) {
  std::set<EventIdentity> out;
  for (const rpc::WatchResponse& response : watch.responses) {
    for (const mvccpb::Event& event : response.events) out.insert(identity_of(event));
  }
  return out;
}

// A store may have compacted or lost a change, but the client that made it remembers.
void add_acknowledged_events(std::vector<mvccpb::Event>& out, const sim::World& world,
                             std::int64_t from) {
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, call] : client->calls()) {
      mvccpb::Event event;
      event.kv.mod_revision = acknowledged_revision(call);
      if (event.kv.mod_revision < from) continue;
      const auto* erase = get_if<rpc::DeleteRangeRequest>(&call.request);
      if (const auto* put = get_if<rpc::PutRequest>(&call.request)) {
        event.kv.key = put->key;
        event.kv.value = put->value;
      } else if (erase != nullptr && erase->range_end.empty()) {
        event.type = mvccpb::EventType::Delete;
        event.kv.key = erase->key;
      }
      if (!event.kv.key.empty()) out.push_back(std::move(event));
    }
  }
}

std::vector<mvccpb::Event> changes_for(const sim::World& world, const client::Watch& watch) {
  std::int64_t from = first_wanted_revision(watch);
  if (from <= 0) return {};
  std::vector<mvccpb::Event> out;
  const server::VolatileState* memory = sim::find_furthest(world);
  const std::int64_t newest = memory == nullptr ? 0 : memory->store.current_revision();
  // A store that is behind a resumed watch has started again, so all of its changes are new to the client.
  if (memory != nullptr && watch.resumed > 0 && std::max(watch.next_revision, from) > newest + 1 &&
      has_lost_data(world)) {
    from = 1;
  } else {
    add_acknowledged_events(out, world, from);
  }
  if (from > newest) return out;
  if (const auto stored = memory->store.events_in(memory->backend, from, newest + 1))
    out.insert(out.begin(), stored->begin(), stored->end());
  return out;
}

bool follows(const sim::World& world, std::uint32_t no, const raft::Raft& leader) {
  const server::VolatileState* memory = sim::find_running(world, no);
  if (memory == nullptr || world.member(no).faults().paused) return false;
  const raft::State& state = memory->raft.state();
  const bool has_heard = state.id() == leader.id() || world.member(no).program() != nullptr ||
                         2 * state.election_elapsed < state.config.election_ticks;
  return state.term == leader.term() && has_heard;
}

}  // namespace

std::uint32_t steady_leader(const sim::World& world) {
  const std::uint32_t leader = sim::leader_number(world);
  if (leader == 0) return 0;
  const raft::Raft& raft = world.member(leader).running().raft;
  const auto voters = raft.cluster().voters.ids();
  const auto count = std::ranges::count_if(
      voters, [&](NodeId id) { return follows(world, world.number_of(id), raft); });
  return static_cast<std::size_t>(count) >= raft::majority_of(voters.size()) ? leader : 0;
}

bool has_lost_data(const sim::World& world) {
  return world.has_damaged_data() || world.recovery().has_value();
}

std::uint32_t furthest_member(const sim::World& world) {
  const server::VolatileState* memory = sim::find_furthest(world);
  for (std::uint32_t no = 1; memory != nullptr && no <= world.member_count(); ++no) {
    if (sim::find_running(world, no) == memory) return no;
  }
  return 0;
}

Result<std::uint32_t> member_to_ask(const sim::World& world, std::uint32_t named) {
  const std::uint32_t no = named != 0 ? named : furthest_member(world);
  if (no == 0) return fail(Errc::NotFound, "every member is down; ask about one, as in `why n1`");
  if (sim::find_running(world, no) == nullptr)
    return fail(Errc::NotFound, text("n{0} is down; `why n{0}` says why", no));
  if (world.member(no).program() != nullptr) {
    return fail(Errc::NotFound,
                text("n{} runs your program, which has no etcd store; ask about a member, a "
                     "request, an entry or the leader",
                     no));
  }
  return no;
}

std::int64_t snapshots_sent_to(const sim::World& world, std::uint32_t member) {
  std::uint64_t out = 0;
  for (const auto& [id, channel] : world.network().channels()) {
    const std::uint32_t from = id.from.no;
    // The receiver's reply travels on the same kind of channel.
    const server::VolatileState* sender = sim::find_running(world, from);
    const bool sends = sender == nullptr || sender->snap_send.next > 1;
    if (id.channel == server::Channel::Snapshot && id.to.no == member && sends) out += channel.sent;
  }
  return static_cast<std::int64_t>(out);
}

std::int64_t count_committed(const sim::World& world, Index index, const std::string& description) {
  constexpr std::uint64_t kNear = 16;  // each election that a replay gains or loses shifts the log
  std::int64_t out = 0;
  for (const server::VolatileState* memory : sim::all_running(world)) {
    const raft::Log& log = memory->raft.log();
    const Index first(std::max(index.value(), kNear) - kNear);
    const Index last = std::min({log.committed(), log.last_index(), index + kNear});
    std::int64_t count = 0;
    for (Index at = std::max(first, log.first_index()); at <= last; ++at) {
      if (narration::describe_entry(world, log.at(at)) == description) ++count;
    }
    out = std::max(out, count);
  }
  return out;
}

const client::Call* find_call(const sim::World& world, std::uint32_t client, std::uint64_t number) {
  const client::Client* owner = sim::find_client(world, client);
  return owner == nullptr ? nullptr : owner->calls().find(number);
}

std::int64_t acknowledged_revision(const client::Call& call) {
  if (!call.answer || call.answer->error || has_changed_nothing(call)) return 0;
  return trace::written_revision(call.answer->response);
}

bool has_changed_nothing(const client::Call& call) {
  return call.answer && !call.answer->error && !trace::has_changed_state(call.answer->response);
}

bool range_covers(const Blob& key, const Blob& range_end, const Blob& candidate) {
  return watch::Watcher{.key = key, .range_end = range_end}.covers(candidate.view());
}

bool writes_into(const rpc::Request& request, const Blob& key, const Blob& range_end) {
  if (!narration::is_write(request) || holds_alternative<rpc::AuthRequest>(request)) return false;
  return std::ranges::any_of(trace::keys_in(request), [&](const trace::KeyRange& one) {
    return range_covers(key, range_end, one.key) || range_covers(one.key, one.range_end, key);
  });
}

bool is_unanswered(const client::Call& call) {
  return !call.answer ||
         (call.answer->error && trace::leaves_outcome_open(call.answer->error->code));
}

bool has_found_no_lease(const client::Call& call) {
  if (!call.answer || call.answer->error) return false;
  const auto* lease = get_if<rpc::LeaseResponse>(&call.answer->response);
  if (const auto* left = get_if<rpc::LeaseTimeToLiveResponse>(lease))
    return left->ttl == -1 && left->granted_ttl == 0;
  const auto* renewed = get_if<rpc::LeaseKeepAliveResponse>(lease);
  return renewed != nullptr && renewed->ttl <= 0;
}

LeaseId lease_named_by(const rpc::Request& request) {
  if (const auto* put = get_if<rpc::PutRequest>(&request)) return put->lease;
  const auto* lease = get_if<rpc::LeaseRequest>(&request);
  if (const auto* one = get_if<rpc::LeaseKeepAliveRequest>(lease)) return one->id;
  if (const auto* one = get_if<rpc::LeaseRevokeRequest>(lease)) return one->id;
  const auto* one = get_if<rpc::LeaseTimeToLiveRequest>(lease);
  return one == nullptr ? LeaseId(0) : one->id;
}

FoundCall write_missed_by(const sim::World& world, const client::Call& read) {
  const std::int64_t missed = trace::revision_missed_by(world, read);
  if (missed == 0) return {};
  return last_call(
      world, [&](const client::Call& write) { return acknowledged_revision(write) == missed; });
}

FoundCall grant_of(const sim::World& world, LeaseId id) {
  return last_call(world, [&](const client::Call& call) {
    if (!call.answer || call.answer->error) return false;
    const auto* grant =
        get_if<rpc::LeaseGrantResponse>(get_if<rpc::LeaseResponse>(&call.answer->response));
    return grant != nullptr && grant->id == id;
  });
}

std::optional<mvccpb::KeyValue> key_on(const server::VolatileState& memory, const Blob& key,
                                       std::int64_t revision) {
  const auto found = memory.store.find(memory.backend, backend::View::Read, key.view(), revision);
  return found ? *found : std::nullopt;
}

std::int64_t last_tombstone(const server::VolatileState& memory, const mvccpb::KeyValue& kv) {
  const mvcc::KeyIndex* index = memory.store.index().find_key(kv.key);
  if (index == nullptr || std::cmp_less_equal(index->revision_count(), kv.version)) return 0;
  for (std::int64_t revision = kv.create_revision - 1;
       revision > std::max<std::int64_t>(1, memory.store.compact_revision()); --revision) {
    if (index->find(revision - 1)) return revision;
  }
  return 0;
}

FoundCall last_deletion_of(const sim::World& world, const Blob& key) {
  const FoundCall out = last_call(world, [&](const client::Call& call) {
    return holds_alternative<rpc::DeleteRangeRequest>(call.request) &&
           acknowledged_revision(call) != 0 && writes_into(call.request, key, {});
  });
  if (!out || get<rpc::DeleteRangeRequest>(out.call->request).range_end.empty()) return out;
  const auto is_earlier_put = [&](const client::Call& call) {
    return has_put(call, key) && *call.returned <= out.call->invoked;
  };
  return last_call(world, is_earlier_put) ? out : FoundCall();
}

bool has_put(const client::Call& call, const Blob& key) {
  const auto puts_it = [&](const auto& request) {
    const auto* put = get_if<rpc::PutRequest>(&request);
    return put != nullptr && put->key == key;
  };
  if (acknowledged_revision(call) == 0) return false;
  const auto* txn = get_if<rpc::TxnRequest>(&call.request);
  if (txn == nullptr) return puts_it(call.request);
  const bool has_held = get<rpc::TxnResponse>(call.answer->response).succeeded;
  return std::ranges::any_of(has_held ? txn->success : txn->failure, puts_it,
                             &rpc::RequestOp::request);
}

std::string key_state_text(const server::VolatileState& memory, const Blob& key) {
  const auto kv = key_on(memory, key, memory.store.current_revision());
  if (!kv) return narration::shown_key(key) + " is absent";
  return text("{} = {}{}", narration::shown_key(key), narration::shown(kv->value),
              kv->lease == LeaseId(0) ? "" : " with a lease");
}

const client::Watch* find_watch(const sim::World& world, std::uint32_t client,
                                std::uint64_t number) {
  const client::Client* owner = sim::find_client(world, client);
  return owner == nullptr ? nullptr : owner->watches().find(number);
}

std::vector<mvccpb::Event> events_of(const client::Watch& watch, const Blob& key) {
  std::vector<mvccpb::Event> out;
  for (const rpc::WatchResponse& response : watch.responses) {
    for (const mvccpb::Event& event : response.events) {
      if (key.empty() || event.kv.key == key) out.push_back(event);
    }
  }
  return out;
}

std::optional<std::pair<mvccpb::Event, mvccpb::Event>> repetition_in(
    const std::vector<mvccpb::Event>& events) {
  std::optional<std::pair<mvccpb::Event, mvccpb::Event>> out;
  std::set<EventIdentity> seen;
  std::map<Blob, const mvccpb::Event*> latest;
  for (const mvccpb::Event& event : events) {
    if (!seen.insert(identity_of(event)).second) return std::pair(event, event);
    const mvccpb::Event* before = std::exchange(latest[event.kv.key], &event);
    if (before != nullptr && event_summary(*before) == event_summary(event))
      out.emplace(*before, event);
  }
  return out;
}

std::int64_t first_wanted_revision(const client::Watch& watch) {
  if (watch.request.start_revision != 0) return watch.request.start_revision;
  const auto& received = watch.responses.empty() ? watch.unread : watch.responses;
  return received.empty() || received.front().canceled ? 0 : received.front().header.revision + 1;
}

std::vector<mvccpb::Event> changes_not_received(const sim::World& world,
                                                const client::Watch& watch) {
  constexpr std::int64_t kRecent = 10'000;  // units: revisions
  std::vector<mvccpb::Event> out;
  if (const server::VolatileState* memory = sim::find_furthest(world)) {
    const std::int64_t end = memory->store.current_revision() + 1;
    if (auto stored =
            memory->store.events_in(memory->backend, std::max<std::int64_t>(1, end - kRecent), end))
      out = std::move(*stored);
  }
  add_acknowledged_events(out, world, 1);
  const std::set<EventIdentity> received = received_by(watch);
  std::erase_if(out, [&](const mvccpb::Event& one) { return received.contains(identity_of(one)); });
  return out;
}

std::optional<mvccpb::Event> first_missing_event(const sim::World& world,
                                                 const client::Watch& watch, const Blob& key) {
  const std::set<EventIdentity> received = received_by(watch);
  const bool was_reset = watch.resumed > 0 && has_lost_data(world);
  std::optional<mvccpb::Event> out;
  for (const mvccpb::Event& event : changes_for(world, watch)) {
    if (!key.empty() && event.kv.key != key) continue;
    if (!watch_wants(watch, event) || (out && out->kv.mod_revision <= event.kv.mod_revision))
      continue;
    // A store that has started again uses its revisions a second time.
    const bool has_it =
        received.contains(identity_of(event)) &&
        (!was_reset || count_received(watch, event.kv.key, event_summary(event)) > 0);
    if (!has_it) out = event;
  }
  return out;
}

bool is_on_its_way(const sim::World& world, std::uint32_t client, std::uint64_t watch,
                   const mvccpb::Event& event, Nanos within) {
  std::uint64_t events = find_watch(world, client, watch)->events;
  return comes_about(world, within, [&](const sim::World& later) {
    const client::Watch& then = *find_watch(later, client, watch);
    return std::exchange(events, then.events) != then.events &&
           received_by(then).contains(identity_of(event));
  });
}

std::string event_summary(const mvccpb::Event& event) {
  return event.type == mvccpb::EventType::Delete ? "DELETE"
                                                 : text("PUT {:x}", event.kv.value.digest());
}

std::int64_t count_received(const client::Watch& watch, const Blob& key,
                            const std::string& summary) {
  std::int64_t out = 0;
  for (const rpc::WatchResponse& response : watch.responses) {
    out += std::ranges::count_if(response.events, [&](const mvccpb::Event& event) {
      return event.kv.key == key && event_summary(event) == summary;
    });
  }
  return out;
}

}  // namespace orrery::explain
