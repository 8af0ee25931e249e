#include "sim/invariants/world_checks.h"

#include <algorithm>
#include <iterator>
#include <limits>
#include <map>
#include <utility>

#include "base/text.h"
#include "mvcc/store.h"
#include "raft/invariants/raft_invariants.h"
#include "sim/invariants/acknowledged_writes.h"
#include "sim/invariants/index_order.h"
#include "sim/invariants/lease_expiry.h"
#include "sim/invariants/reported_state_checks.h"
#include "watch/support/invariants.h"

namespace orrery::invariants {
namespace {

using server::Member;
using sim::World;

void add(Violations& out, Violations more) {
  if (more.empty()) return;
  out.insert(out.end(), std::make_move_iterator(more.begin()), std::make_move_iterator(more.end()));
}

void add_for(Violations& out, const Member& member, const Violations& more) {
  for (Violation violation : more) {
    violation.sentence = text("n{}: {}", member.no(), violation.sentence);
    violation.about.members = {member.no()};
    out.push_back(std::move(violation));
  }
}

std::vector<mvccpb::Event> events_of(const Member& member, std::int64_t from) {
  const auto& memory = member.running();
  const auto events =
      memory.store.events_in(memory.backend, from, memory.store.current_revision() + 1);
  return events ? *events : std::vector<mvccpb::Event>{};
}

// How many revisions are read at once: a store may be larger than the memory.
constexpr std::int64_t kRevisionsPerRead = 50;

RevisionChain chain_of(const Member& member) {
  RevisionChain chain;
  const auto& memory = member.running();
  const std::int64_t compacted = memory.store.compact_revision();
  const std::int64_t last = memory.store.current_revision();
  if (compacted > 1) chain.begin_at(compacted, 0);
  for (std::int64_t from = std::max<std::int64_t>(compacted + 1, 1); from <= last;
       from += kRevisionsPerRead) {
    const auto events =
        memory.store.events_in(memory.backend, from, std::min(from + kRevisionsPerRead, last + 1));
    if (!events) break;
    for (std::size_t i = 0; i < events->size();) {
      std::size_t end = i;
      const std::int64_t revision = (*events)[i].kv.mod_revision;
      while (end < events->size() && (*events)[end].kv.mod_revision == revision) ++end;
      // A bug may have lost the events at those revisions.
      while (chain.last_revision() + 1 < revision) chain.append({});
      chain.append(std::span(*events).subspan(i, end - i));
      i = end;
    }
  }
  return chain;
}

// Members compared only where both know the history from the same revision on.
Violations equal_histories(const World& world) {
  std::map<std::int64_t, std::vector<const Member*>> by_start;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const Member& member = world.member(no);
    if (member.up()) by_start[member.running().store.compact_revision()].push_back(&member);
  }
  Violations out;
  for (const auto& [start, members] : by_start) {
    if (members.size() < 2) continue;
    std::vector<MemberHistory> histories;
    for (const Member* one : members) histories.push_back({one->no(), chain_of(*one)});
    add(out, agreement_violations(histories));
  }
  return out;
}

// etcd's own hash: members with the same revision and compaction have the same rows.
Violations equal_hashes(const World& world) {
  std::map<std::pair<std::int64_t, std::int64_t>, std::vector<const Member*>> by_state;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const Member& member = world.member(no);
    if (!member.up() || !member.running().batch_tx.free()) continue;
    const auto& memory = member.running();
    if (!memory.compact.jobs.empty()) continue;
    by_state[{memory.store.current_revision(), memory.store.compact_revision()}].push_back(&member);
  }
  Violations out;
  for (const auto& [at, members] : by_state) {
    if (members.size() < 2) continue;
    const Member* first = nullptr;
    std::uint32_t expected = 0;
    for (const Member* one : members) {
      const auto hash = one->running().store.hash_kv(one->running().backend, 0);
      if (!hash) continue;
      if (first == nullptr) {
        first = one;
        expected = hash->hash;
      }
      if (hash->hash == expected) continue;
      out.push_back({"HashesAgree",
                     text("n{} and n{} are both at revision {}, but their stores hash "
                          "to {} and {}",
                          first->no(), one->no(), at.first, expected, hash->hash),
                     {.members = {first->no(), one->no()}}});
    }
  }
  return out;
}

// A long value is remembered by its digest: the history of a large store takes little room.
mvccpb::KeyValue remembered(mvccpb::KeyValue kv) {
  constexpr std::size_t kShort = 32;  // more than what stands for a long one
  if (kv.value.size() > kShort) {
    kv.value = Blob(text("{:016x} {}", kv.value.digest(), kv.value.size()));
  }
  return kv;
}

mvccpb::Event remembered(mvccpb::Event event) {
  event.kv = remembered(std::move(event.kv));
  if (event.prev_kv) event.prev_kv = remembered(*std::move(event.prev_kv));
  return event;
}

std::int64_t revision_of(const rpc::Response& response) {
  const rpc::ResponseHeader* header = rpc::header_of(response);
  return header == nullptr ? 0 : header->revision;
}

// Disaster recovery may lose acknowledged writes, so only the calls that began after it are checked.
bool still_counts(const World& world, const client::Call& call) {
  return !world.recovery() || call.invoked > world.recovery()->time;
}

std::vector<AcknowledgedWrite> acknowledged_writes(const World& world, std::int64_t from) {
  std::vector<AcknowledgedWrite> out;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, call] : client->calls()) {
      if (!call.answer || call.answer->error || !still_counts(world, call)) continue;
      if (revision_of(call.answer->response) < from) continue;
      auto events = events_implied_by(call.request, call.answer->response);
      if (events.empty()) continue;
      out.push_back({text("`{}` of c{}", call.line, no), std::move(events)});
    }
  }
  return out;
}

// requires: each write has events
std::int64_t first_revision_of(const std::vector<AcknowledgedWrite>& writes) {
  std::int64_t out = std::numeric_limits<std::int64_t>::max();
  for (const AcknowledgedWrite& write : writes) {
    out = std::min(out, write.events.front().kv.mod_revision);
  }
  return out;
}

// What a read is checked against: the events of each key, and the revisions that clients have been told.
class ReadHistory {
 public:
  ReadHistory(const World& world, const std::vector<mvccpb::Event>& events) {
    for (const mvccpb::Event& event : events) by_key_[event.kv.key.view()].push_back(&event);
    for (const auto& [no, client] : world.clients()) {
      for (const auto& [number, call] : client->calls()) {
        if (call.answer && !call.answer->error && still_counts(world, call))
          told_.emplace_back(*call.returned, revision_of(call.answer->response));
      }
    }
    std::ranges::sort(told_);
    std::int64_t highest = 1;
    for (auto& [returned, revision] : told_) revision = highest = std::max(highest, revision);
  }

  // Null if the key does not exist at that revision.
  const mvccpb::KeyValue* state_at(BytesView key, std::int64_t revision) const {
    const auto found = by_key_.find(key);
    if (found == by_key_.end()) return nullptr;
    const auto later = std::ranges::partition_point(
        found->second, [&](const mvccpb::Event* one) { return one->kv.mod_revision <= revision; });
    if (later == found->second.begin()) return nullptr;
    const mvccpb::Event& last = **std::prev(later);
    return last.type == mvccpb::EventType::Delete ? nullptr : &last.kv;
  }

  // The highest revision that any client had received before this moment.
  std::int64_t highest_revision_before(Nanos moment) const {
    const auto later =
        std::ranges::partition_point(told_, [&](const auto& one) { return one.first < moment; });
    return later == told_.begin() ? 1 : std::prev(later)->second;
  }

 private:
  std::map<BytesView, std::vector<const mvccpb::Event*>> by_key_;
  std::vector<std::pair<Nanos, std::int64_t>> told_;  // by time: the highest revision until then
};

// A single-key read, against the history: linearizable reads are no older than what anybody knew when they began.
void check_read(const World& world, const ReadHistory& history, const client::Call& call,
                Violations& out) {
  const auto* range = get_if<rpc::RangeRequest>(&call.request);
  if (range == nullptr || !range->range_end.empty() || range->revision < 0) return;
  if (!call.answer || call.answer->error || !still_counts(world, call)) return;
  const auto& response = get<rpc::RangeResponse>(call.answer->response);
  const bool is_current = range->revision == 0;
  const std::int64_t revision = is_current ? response.header.revision : range->revision;
  // A script's next request leaves at the very instant at which the previous response arrives.
  const bool takes_time = world.config().settings.network.call_latency > Nanos(0);
  const std::int64_t highest_revision =
      history.highest_revision_before(call.invoked + (takes_time ? 1 : 0));
  if (is_current && !range->serializable && revision < highest_revision) {
    out.push_back({"LinearizableReads",
                   text("`{}` returned revision {}, but a client had seen "
                        "revision {} before the request began",
                        call.line, revision, highest_revision),
                   {.keys = {std::string(range->key.view())}}});
  }
  if (range->count_only || range->keys_only) return;
  const mvccpb::KeyValue* expected = history.state_at(range->key.view(), revision);
  const bool equal = expected == nullptr
                         ? response.kvs.empty()
                         : response.kvs.size() == 1 && remembered(response.kvs[0]) == *expected;
  if (!equal) {
    out.push_back({"ReadsTellTheTruth",
                   text("`{}` returned data that does not match revision {}", call.line, revision),
                   {.keys = {std::string(range->key.view())}}});
  }
}

// Returns what a watch received, without the artifacts of resuming, such as a new ID. etcd's client resumes a watch
// that has seen no event at its creation revision, so that revision's events arrive too, or may be compacted by then.
Exchanges transcript_of(const client::Watch& watch) {
  Exchanges out{rpc::WatchRequest(watch.request)};
  if (watch.responses.empty()) return out;
  const bool again = watch.resumed > 0;
  const rpc::WatchResponse& first = *watch.responses.begin();
  for (rpc::WatchResponse response : watch.responses) {
    if (again && response.compact_revision > watch.next_revision) continue;
    if (response.watch_id >= 0) response.watch_id = first.watch_id;
    const bool had_events = !response.events.empty();
    for (mvccpb::Event& event : response.events) event = remembered(std::move(event));
    if (again && watch.request.start_revision == 0) {
      std::erase_if(response.events, [&](const mvccpb::Event& event) {
        return event.kv.mod_revision <= first.header.revision;
      });
    }
    if (!had_events || !response.events.empty()) out.emplace_back(std::move(response));
  }
  return out;
}

void check_watches(const World& world, const WatchHistory& history,
                   const OrderedMap<std::pair<std::uint32_t, std::uint64_t>, bool>& skipped,
                   Violations& out) {
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [stream, watch] : client->watches()) {
      if (skipped.contains(std::pair(no, stream))) continue;
      for (const WatchRecord& record : watches_of(transcript_of(watch), watch.name)) {
        add(out, watch_violations(record, history));
      }
    }
  }
}

bool has_pending_request(const World& world) {
  for (const auto& [no, client] : world.clients()) {
    if (!client->calls().empty() || !client->watches().empty()) return true;
  }
  return false;
}

// Compares the voters and learners in the member's own list with Raft's configuration.
Violations list_violations(const Member& member) {
  const raft::ClusterConfig& config = member.running().raft.cluster();
  Violations out;
  const auto check = [&](NodeId id, bool of_raft, bool of_list, std::string_view what) {
    if (of_raft == of_list) return;
    out.push_back({"MemberEq",
                   text("n{}: {:x} is {} only according to {}", member.no(), id.value(), what,
                        of_raft ? "Raft's configuration" : "the member list"),
                   {.members = {member.no()}, .nodes = {id}}});
  };
  const server::Membership& list = member.running().membership;
  for (const NodeId id : config.members()) {
    check(id, true, list.find(id) != nullptr, "a member");
  }
  for (const auto& [id, one] : list.members()) {
    check(id, config.is_member(id), true, "a member");
    if (config.is_member(id)) check(id, config.is_learner(id), one.is_learner, "a learner");
  }
  return out;
}

// Checks the step in which the forced member applies the last entry that --force-new-cluster committed.
Violations forced_cluster_violations(const sim::Recovery& recovery, const PreviousMemberState* then,
                                     const Member& now) {
  const server::VolatileState& memory = now.running();
  if (now.no() != recovery.forced_member || memory.applied != recovery.alone_at) return {};
  if (then != nullptr && then->is_same_life(now) &&
      then->gauges.applied == memory.applied.value()) {
    return {};
  }
  Violations out;
  for (const NodeId id : memory.raft.cluster().members()) {
    if (id == now.id()) continue;
    out.push_back({"ForcedClusterIsAlone",
                   text("n{}: {:x} is still a {} after --force-new-cluster", now.no(), id.value(),
                        memory.raft.cluster().is_learner(id) ? "learner" : "voter"),
                   {.members = {now.no()}, .nodes = {id}}});
  }
  return out;
}

// The first member has just received a corruption alarm. Checks that two members really differ.
Violations alarm_violations(const PreviousState& before, const World& after) {
  if (before.is_alarmed() || !is_alarmed(after) || has_compared_no_keys(after)) return {};
  if (!equal_histories(after).empty() || !equal_hashes(after).empty()) return {};
  return {{"AlarmIsTrue", "a CORRUPT alarm is active, but no two members differ"}};
}

}  // namespace

Violations WorldChecks::observe(const World& before, const World& after) {
  return observe(PreviousState(before, after), after);
}

Violations WorldChecks::observe(const PreviousState& before, const World& after) {
  if (!after.config().program.empty()) return observe_programs(before, after);
  if (after.recovery() != recovery_) start_over(after);
  Violations out;
  for (std::uint32_t no = 1; no <= after.member_count(); ++no) {
    const PreviousMemberState* then = before.find(no);
    if (then == nullptr && !before.has_joined_since(no)) continue;
    const Member& now = after.member(no);
    if (!now.up()) continue;
    const Gauges gauges = gauges_of(now);
    if (then != nullptr && then->is_same_life(now)) {
      add_for(out, now, raft::step_violations(then->raft, now.running().raft));
      add_for(out, now, gauge_step_violations(then->gauges, gauges));
      add_for(out, now, record_.observe(then->raft, now.running().raft));
    } else {
      add_for(out, now, record_.observe(raft::PreviousRaftState{}, now.running().raft));
    }
    add_for(out, now, gauge_violations(gauges));
    add(out, stores_.observe(then, now));
    if (recovery_) add(out, forced_cluster_violations(*recovery_, then, now));
    remember(now);
  }
  add(out, services_.observe(before, after));
  add(out, alarm_violations(before, after));
  return out;
}

void WorldChecks::start_over(const World& world) {
  *this = WorldChecks();
  recovery_ = world.recovery();
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [stream, watch] : client->watches()) {
      earlier_watches_.put(std::pair(no, stream), true);
    }
  }
}

Violations WorldChecks::standing(const World& world) const {
  Violations out = stores_.standing(world);
  add(out, services_.standing(world));
  return out;
}

// The first member to reach a revision defines its events, and the others are compared by their hash chains. A member
// that starts from a disk contributes its whole history, read in batches because it may not fit in memory.
void WorldChecks::remember(const Member& member) {
  const auto& memory = member.running();
  const std::int64_t revision = memory.store.current_revision();
  // --bump-revision may have skipped billions of revisions, and has marked them compacted.
  const std::int64_t skipped = recovery_ ? memory.store.compact_revision() : 0;
  while (known_revision_ < revision) {
    const std::int64_t last =
        std::min(std::max(known_revision_ + kRevisionsPerRead, skipped), revision);
    const auto events = memory.store.events_in(memory.backend, known_revision_ + 1, last + 1);
    if (events) {
      for (const mvccpb::Event& event : *events) history_.push_back(remembered(event));
    }
    known_revision_ = last;
  }
}

Violations state_violations(const World& world) {
  Violations out;
  std::vector<const raft::Raft*> rafts;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const Member& member = world.member(no);
    if (!member.up()) continue;
    const auto& memory = member.running();
    rafts.push_back(&memory.raft);
    if (member.program() != nullptr) continue;
    add_for(out, member, raft::violations(memory.raft));
    add_for(out, member, watch::violations(memory.watches, memory.store.current_revision()));
    if (memory.batch_tx.free())
      add_for(out, member, mvcc::violations(memory.store, memory.backend));
    if (memory.batch_tx.free()) add(out, lease_violations(member));
  }
  add(out, raft::cluster_violations(rafts));
  std::erase_if(out, [&](const Violation& one) { return is_guessed(one, world); });
  if (!world.config().program.empty()) return out;
  add(out, equal_histories(world));
  add(out, equal_hashes(world));
  add(out, order_violations(world));
  for (std::string& sentence : sim::event_queue_violations(world)) {
    out.push_back({"AgendaMatchesState", std::move(sentence)});
  }
  return out;
}

Violations WorldChecks::run_violations(const World& world, Index least) const {
  if (!world.config().program.empty()) return order_of_answers(world);
  Violations out;
  std::int64_t compacted = 0;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const Member& member = world.member(no);
    if (!member.up()) continue;
    compacted = std::max(compacted, member.running().store.compact_revision());
    if (member.running().applied < least) continue;
    add(out, overdue_violations(world, member));
    add(out, list_violations(member));
    const auto writes = acknowledged_writes(
        world, std::max<std::int64_t>(member.running().store.compact_revision() + 1, 1));
    if (writes.empty()) continue;
    const std::int64_t from = first_revision_of(writes);
    const FinalHistory history{no, from, events_of(member, from)};
    add(out, durability_violations(writes, std::span(&history, 1)));
  }
  if (!has_pending_request(world)) return out;
  const std::vector<mvccpb::Event> events(history_.begin(), history_.end());
  const ReadHistory reads(world, events);
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, call] : client->calls()) check_read(world, reads, call, out);
  }
  check_watches(world, {.events = events, .compact_revision = compacted}, earlier_watches_, out);
  return out;
}

}  // namespace orrery::invariants
