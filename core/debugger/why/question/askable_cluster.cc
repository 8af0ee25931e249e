// Lists the questions about keys, leases, entries, members and the leader.
#include <algorithm>
#include <map>
#include <set>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"
#include "trace/blocker.h"
#include "trace/request_text.h"
#include "why/question/askable.h"
#include "why/question/lock_wait.h"
#include "why/question/world_facts.h"

namespace orrery::explain {
namespace {

// Returns null if the member is down or runs no etcd. Member 0 is the one that has applied most.
const server::VolatileState* etcd_on(const sim::World& world, std::uint32_t member) {
  const auto no = member_to_ask(world, member);
  return no ? &world.member(*no).running() : nullptr;
}

// -- keys

// What the clients did to a key.
struct KeyUse {
  Nanos when;
  bool is_written = false;
  bool had_lease = false;
  bool is_deleted = false;   // the last acknowledged write was a deletion
  bool was_deleted = false;  // or any earlier one
};

void note_key_uses(std::map<std::string, KeyUse>& out, const client::Call& call) {
  const auto* put = get_if<rpc::PutRequest>(&call.request);
  const bool has_written = acknowledged_revision(call) != 0;
  for (const trace::KeyRange& range : trace::keys_in(call.request)) {
    if (!range.range_end.empty() || range.key.empty() ||
        holds_alternative<rpc::AuthRequest>(call.request))
      continue;
    KeyUse& use = out[std::string(range.key.view())];
    if (has_written && (!use.is_written || call.invoked >= use.when))
      use.is_deleted = holds_alternative<rpc::DeleteRangeRequest>(call.request);
    use.when = std::max(use.when, call.invoked);
    use.is_written |= has_written;
    use.was_deleted |= use.is_deleted;
    use.had_lease |= has_written && put != nullptr && put->lease != LeaseId(0);
  }
}

Askable key_question(const server::VolatileState& memory, const KeyTopic& topic,
                     const KeyUse& use) {
  const Blob key(topic.key);

  const auto kv = key_on(memory, key, memory.store.current_revision());
  Askable out{.topic = topic,

              .cues = {Cue::Key, kv ? Cue::Remains : Cue::Gone},
              .names = {topic.key},
              .when = use.when};
  if (use.had_lease || (kv && kv->lease != LeaseId(0))) out.cues.push_back(Cue::Leased);
  if (!kv) {
    out.notability = use.is_deleted ? Notability::Possible : Notability::Unusual;
    if (!use.is_written) out.notability = Notability::Ordinary;
  } else if (use.had_lease && kv->lease == LeaseId(0)) {
    out.notability = Notability::Unwanted;
    out.cues.push_back(Cue::Unexpired);
  } else {
    out.notability = use.is_deleted ? Notability::Unwanted : Notability::Ordinary;
  }
  return out;
}

// A member on which the key is not as on the one that has applied most, or 0.
std::uint32_t member_with_other_state(const sim::World& world,
                                      const server::VolatileState& furthest, const Blob& key) {
  const std::string state = key_state_text(furthest, key);
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::VolatileState* memory = etcd_on(world, no);
    if (memory != nullptr && key_state_text(*memory, key) != state) return no;
  }
  return 0;
}

void add_questions_of_key(Askables& out, const sim::World& world, const KeyTopic& topic,
                          const KeyUse& use) {
  const server::VolatileState* memory = etcd_on(world, topic.member);
  if (memory == nullptr) return;
  out.push_back(key_question(*memory, topic, use));
  const auto kv = key_on(*memory, Blob(topic.key), memory->store.current_revision());
  if (kv && (use.was_deleted || last_tombstone(*memory, *kv) != 0)) {
    Askable returned = out.back();
    returned.topic = KeyTopic{topic.key, topic.member, UserExpects::Absent};
    returned.notability = use.is_deleted ? Notability::Harmful : Notability::Unusual;
    returned.cues.push_back(Cue::Returned);
    returned.verbs = "back again";
    out.push_back(std::move(returned));
  }
  const std::uint32_t other =
      topic.member != 0 ? 0 : member_with_other_state(world, *memory, Blob(topic.key));
  if (other == 0) return;
  out.push_back({.topic = KeyTopic{.key = topic.key, .member = other},
                 .notability = Notability::Unusual,
                 .cues = {Cue::Key, Cue::Stale},
                 .names = {topic.key, text("n{}", other)},
                 .when = use.when});
}

// -- locks

Askable lock_question(const Contender& one, WhyTopic topic, Notability notability,
                      std::vector<Cue> cues) {
  cues.push_back(Cue::Lock);
  return {.topic = std::move(topic),
          .notability = notability,
          .cues = std::move(cues),
          .names = {std::string(one.hold->name.view()), one.program->name},
          .near = {text("c{}", one.client)},
          .subject = one.hold->kind == client::LockHold::Kind::Election ? "elect leader" : "",
          .when = Nanos(one.hold->revision)};
}

// A wait that has ended is a slow request.
void add_questions_of_contender(Askables& out, const Contender& one) {
  const LockTopic topic{one.program->name};
  if (one.waits()) {
    out.push_back(lock_question(one, topic, Notability::Unwanted, {Cue::Waiting, Cue::Remains}));
  } else if (!one.program->wait_error.empty() && !one.program->stopping) {
    out.push_back(lock_question(one, topic, Notability::Harmful, {Cue::Failed}));
    out.back().error = one.program->wait_error;
  }
  if (!one.has_waited()) return;
  out.push_back(lock_question(one, SlowRequestTopic{{one.client, one.wait()->call}},
                              Notability::Unwanted, {Cue::Waiting, Cue::Slow}));
}

void add_questions_of_lock(Askables& out, const Contenders& all) {
  const std::string name(all.back().hold->name.view());
  for (const Contender& one : all) add_questions_of_contender(out, one);
  if (std::ranges::none_of(all, &Contender::waits))
    out.push_back(lock_question(all.back(), LockTopic{name}, Notability::Unusual, {Cue::Remains}));
  if (std::ranges::count_if(all, &Contender::has_acquired) < 2) return;
  const bool has_two = std::ranges::count_if(all, &Contender::believes) > 1;
  const auto last = std::ranges::find_if(all.rbegin(), all.rend(), &Contender::has_acquired);
  Askable& holders = out.emplace_back(
      lock_question(*last, LockTopic{name, true},
                    has_two ? Notability::Harmful : Notability::Unwanted, {Cue::TwoHolders}));
  if (!has_two) holders.verbs = "got get acquire";
  for (const Contender& one : all) {
    if (one.has_acquired()) holders.names.push_back(one.program->name);
  }
}

// -- leases

struct LeaseUse {
  Nanos granted;
  Nanos renewed;
  bool is_revoked = false;  // by a client
  bool is_of_program = false;
};

std::map<LeaseId, LeaseUse> lease_uses(const sim::World& world) {
  std::map<LeaseId, LeaseUse> out;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, call] : client->calls()) {
      if (!call.answer || call.answer->error) continue;
      const auto* response = get_if<rpc::LeaseResponse>(&call.answer->response);
      if (const auto* grant = get_if<rpc::LeaseGrantResponse>(response)) {
        out[grant->id].granted = call.invoked;
        out[grant->id].is_of_program = call.program != 0;
      }
      const auto* renewal = get_if<rpc::LeaseKeepAliveResponse>(response);
      if (renewal != nullptr && renewal->ttl > 0) out[renewal->id].renewed = call.invoked;
      if (const auto* revoke =
              trace::message_in<rpc::LeaseRevokeRequest, rpc::LeaseRequest>(call.request))
        out[revoke->id].is_revoked = true;
    }
  }
  return out;
}

// Whether the lease has more time left than its last grant or renewal gave it, as after an election.
bool is_prolonged(const sim::World& world, LeaseId id, const LeaseUse& use) {
  const std::uint32_t leader = sim::leader_number(world);
  const lease::Lease* lease =
      leader == 0 ? nullptr : world.member(leader).running().lessor.find(id);
  if (lease == nullptr || !lease->expiry || use.granted == Nanos(0)) return false;
  const std::int64_t age = world.now() - std::max(use.granted, use.renewed);
  return age + (*lease->expiry - world.clock_of(leader)) > seconds(lease->ttl + 1).value();
}

Askable lease_question(const sim::World& world, const lease::Lease* lease, LeaseId id,
                       const std::string& name, const LeaseUse& use) {
  Askable out{.topic = LeaseTopic{id},

              .cues = {Cue::Lease},
              .names = {name, narration::describe_lease(id)},
              .when = use.granted};
  if (use.is_of_program) out.cues.push_back(Cue::Lock);
  if (lease == nullptr) {
    out.notability = use.renewed > Nanos(0) ? Notability::Unwanted : Notability::Unusual;
    if (use.is_revoked) out.notability = Notability::Ordinary;
    out.cues.push_back(Cue::Expired);
    if (use.is_of_program && !use.is_revoked) out.cues.push_back(Cue::LostLock);
    return out;
  }
  const std::int64_t age = (world.now() - std::max(use.granted, use.renewed)) / seconds(1).value();
  const bool is_overdue = use.granted > Nanos(0) && age >= lease->ttl;
  out.notability =
      is_overdue || is_prolonged(world, id, use) ? Notability::Unwanted : Notability::Possible;
  out.cues.push_back(Cue::Unexpired);
  if (!lease->keys.empty()) out.cues.insert(out.cues.end(), {Cue::Key, Cue::Remains});
  for (const auto& [key, is_attached] : lease->keys) out.near.emplace_back(key.view());
  return out;
}

// Adds the last of each kind of question, and those about a named thing.
void add_unlike(Askables& out, Askables all, const Names& names) {
  std::ranges::stable_sort(all, std::ranges::greater(), &Askable::when);
  std::set<std::pair<Notability, std::vector<Cue>>> kinds;
  for (Askable& one : all) {
    const bool is_named =
        std::ranges::any_of(names, [&](const std::string& name) { return one.mentions(name); });
    if (kinds.emplace(one.notability, one.cues).second || is_named) out.push_back(std::move(one));
  }
}

// -- members

// The first leader's term is 2, because the members begin with entries of term 1.
bool has_had_other_leader(const raft::Raft& leader) {
  const raft::Log& log = leader.log();
  for (Index at = log.last_index(); at >= log.first_index() && at > Index(0); --at) {
    const Term term = log.term_or_zero(at);
    if (term < leader.term()) return term > Term(1);
  }
  return leader.term() > Term(2);
}

Askable member_state_question(const sim::World& world, std::uint32_t no) {
  const auto question = [&](Notability notability, std::vector<Cue> cues) {
    cues.push_back(Cue::Member);
    return Askable{
        .topic = MemberStateTopic{no}, .notability = notability, .cues = std::move(cues)};
  };
  const server::Member& member = world.member(no);
  if (member.status() == server::Status::Panicked) {
    Askable out = question(Notability::Harmful, {Cue::Down, Cue::Panicked});
    out.topic = PanicTopic{no};
    out.error = member.panic_text();
    return out;
  }
  if (!member.up()) return question(Notability::Unusual, {Cue::Down});
  const Index furthest = sim::find_furthest(world)->applied;
  const bool is_cut_off = !trace::leader_obstacle(world, no).blockers.empty();
  if (member.running().applied < furthest &&
      !trace::apply_obstacle(world, no, furthest).blockers.empty()) {
    return question(Notability::Unusual, {Cue::Behind, is_cut_off ? Cue::CutOff : Cue::Behind});
  }
  const std::uint32_t leader = sim::leader_number(world);
  if (is_cut_off && leader != 0) return question(Notability::Unusual, {Cue::CutOff});
  if (leader == 0 || leader == no) return question(Notability::Ordinary, {});
  return question(Notability::Ordinary, {Cue::Leader, Cue::NotLeader});
}

void add_storage_questions(Askables& out, const sim::World& world, std::uint32_t no) {
  const server::VolatileState* memory = etcd_on(world, no);
  if (memory == nullptr) return;
  const bool is_full = !memory->alarms.list(rpc::AlarmType::NoSpace).empty();
  out.push_back({.topic = FileSizeTopic{no},
                 .notability = is_full ? Notability::Unwanted : Notability::Possible,
                 .cues = {Cue::Size, is_full ? Cue::Full : Cue::Size}});
  // Of the members' files, the largest is meant.
  out.back().when = Nanos(static_cast<std::int64_t>(memory->backend.size()));
  const std::int64_t compacted = memory->store.compact_revision();
  out.push_back({.topic = CompactionTopic{no},
                 .notability = compacted > 0 ? Notability::Possible : Notability::Ordinary,
                 .cues = {Cue::Compaction, Cue::Uncompacted}});
  const bool has_needed_one = snapshots_sent_to(world, no) > 0;

  out.push_back({.topic = SnapshotTopic{no}, .cues = {Cue::Snapshot}});
  if (!has_needed_one) return;
  out.back().notability = Notability::Unusual;
}

}  // namespace

void add_key_questions(Askables& out, const sim::World& world, const Names& names,
                       const KeyTopic* only) {
  const server::VolatileState* memory = etcd_on(world, 0);
  if (memory == nullptr) return;
  std::map<std::string, KeyUse> uses;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, call] : client->calls()) note_key_uses(uses, call);
  }
  if (only != nullptr) return add_questions_of_key(out, world, *only, uses[only->key]);
  for (const std::string& name : names) {
    if (memory->store.index().find_key(Blob(name)) != nullptr) uses[name].is_written = true;
  }
  Askables all;
  for (const auto& [key, use] : uses) add_questions_of_key(all, world, {.key = key}, use);

  add_unlike(out, std::move(all), names);
}

void add_lease_questions(Askables& out, const sim::World& world, const Names& names,
                         const LeaseTopic* only) {
  const server::VolatileState* memory = etcd_on(world, 0);
  if (memory == nullptr) return;
  std::map<LeaseId, LeaseUse> uses = lease_uses(world);
  for (const auto& [id, lease] : memory->lessor.leases()) uses.try_emplace(id);
  if (only != nullptr) uses = {{only->id, uses[only->id]}};
  const trace::LeaseNames leases(world);
  Askables all;
  all.reserve(uses.size());
  for (const auto& [id, use] : uses)
    all.push_back(lease_question(world, memory->lessor.find(id), id, leases.name_of(id), use));
  add_unlike(out, std::move(all), names);
}

void add_lock_questions(Askables& out, const sim::World& world, const Names& names) {
  if (etcd_on(world, 0) == nullptr) return;
  std::map<Blob, Contenders> locks;
  for (const Contender& one : contenders_for(world)) locks[one.hold->name].push_back(one);
  Askables all;
  for (const auto& [name, contenders] : locks) {
    if (!are_stores_behind(world, contenders)) add_questions_of_lock(all, contenders);
  }
  add_unlike(out, std::move(all), names);
}

void add_entry_question(Askables& out, const sim::World& world, const EntryTopic& entry) {
  Index last;
  Index committed;
  for (const server::VolatileState* memory : sim::all_running(world)) {
    last = std::max(last, memory->raft.log().last_index());
    committed = std::max(committed, memory->raft.log().committed());
  }
  const Index index = entry.index != Index(0) ? entry.index : std::min(committed + 1, last);
  if (index == Index(0) || index > last) return;
  Askable one{.topic = entry, .cues = {Cue::Entry}};

  if (index > committed || entry.expected == UserExpects::Present) {
    one.notability = Notability::Possible;
    one.cues.push_back(Cue::Uncommitted);
  }
  out.push_back(std::move(one));
}

void add_member_questions(Askables& out, const sim::World& world, std::uint32_t member) {
  const std::size_t first = out.size();
  out.push_back(member_state_question(world, member));
  if (sim::leader_number(world) == member) {
    const server::Member& leader = world.member(member);
    const bool is_ailing = leader.faults().fsync_latency != Nanos(0) || leader.faults().paused;
    out.push_back({.topic = LeaderStayedTopic{member},
                   .notability = is_ailing ? Notability::Unusual : Notability::Ordinary,
                   .cues = {Cue::Leader, Cue::LeaderStayed}});
  }
  const std::size_t of_storage = out.size();
  add_storage_questions(out, world, member);
  for (std::size_t i = first; i < out.size(); ++i)
    (i < of_storage ? out[i].names : out[i].near).push_back(text("n{}", member));
}

void add_leader_questions(Askables& out, const sim::World& world, const Names& names) {
  const std::uint32_t leader = sim::leader_number(world);
  if (leader == 0 ||
      (steady_leader(world) == 0 && !trace::leader_obstacle(world, leader).empty())) {
    out.push_back({.topic = ElectionTopic{.expected = UserExpects::Present},
                   .notability = Notability::Unwanted,
                   .cues = {Cue::Leader, Cue::NoLeader}});
    return;
  }
  const raft::Raft& raft = world.member(leader).running().raft;
  const bool has_changed = has_had_other_leader(raft);
  out.push_back({.topic = ElectionTopic{},
                 .notability = has_changed ? Notability::Unwanted : Notability::Possible,
                 .cues = {Cue::Leader, has_changed ? Cue::LeaderChanged : Cue::Leader},
                 .names = {text("n{}", leader)}});
  const std::size_t election = out.size() - 1;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const std::string name = text("n{}", no);
    if (no == leader || std::ranges::count(names, name) == 0) continue;
    out[election].near.push_back(name);
    out.push_back({.topic = CandidateTopic{no},
                   .cues = {Cue::Leader, Cue::NotLeader},
                   .names = {name, text("n{}", leader)},
                   .denied = name});
  }
}

}  // namespace orrery::explain
