// Offers the questions about keys, leases and locks.
#include <algorithm>
#include <map>
#include <utility>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"
#include "trace/request_text.h"
#include "why/question/lock_wait.h"
#include "why/question/offered_question.h"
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

OfferedQuestion key_question(const server::VolatileState& memory, const KeyTopic& topic,
                             const KeyUse& use) {
  const auto kv = key_on(memory, Blob(topic.key), memory.store.current_revision());
  const std::string key = narration::shown_key(topic.key);
  const std::string place = topic.member == 0 ? "" : text(" on n{}", topic.member);
  OfferedQuestion out{.topic = topic,
                      .subjects = "key value data",
                      .related = use.had_lease ? "lease ttl expire" : "write",
                      .names = {topic.key},
                      .when = use.when};
  if (!kv) {
    out.text = text("Why is there no key {}{}?", key, place);
    out.claims = "lose | delete | empty | absent | not exist | not find | not still | go away";
    if (use.had_lease) out.claims += " | expire";
    out.notability = use.is_deleted ? Notability::Possible : Notability::Unusual;
    if (!use.is_written) out.notability = Notability::Ordinary;
    return out;
  }
  out.value = narration::shown(kv->value);
  out.text = text("Why is {} = {}{}?", key, out.value, place);
  out.claims =
      "still | exist | still exist | change | not change | not delete | not lose | not expire";
  const bool has_lost_lease = use.had_lease && kv->lease == LeaseId(0);
  if (has_lost_lease) out.claims += " | lose lease | not lease | outlive lease";
  if (has_lost_lease || use.is_deleted) out.notability = Notability::Unwanted;
  return out;
}

void offer_key(OfferedQuestions& out, const sim::World& world, const KeyTopic& topic,
               const KeyUse& use) {
  const server::VolatileState* memory = etcd_on(world, topic.member);
  if (memory == nullptr) return;
  const Blob key(topic.key);
  out.push_back(key_question(*memory, topic, use));
  const auto kv = key_on(*memory, key, memory->store.current_revision());
  if (kv && (use.was_deleted || last_tombstone(*memory, *kv) != 0)) {
    out.push_back(
        {.topic = KeyTopic{topic.key, topic.member, UserExpects::Absent},
         .text = text("Why did {} come back after its deletion?", narration::shown_key(key)),
         .notability = use.is_deleted ? Notability::Harmful : Notability::Unusual,
         .subjects = "key",
         .claims = "back | reappear | resurrect | return | exist again",
         .names = {topic.key},
         .when = use.when});
  }
  for (std::uint32_t no = 1; topic.member == 0 && no <= world.member_count(); ++no) {
    const server::VolatileState* other = etcd_on(world, no);
    if (other == nullptr || key_state_text(*other, key) == key_state_text(*memory, key)) continue;
    OfferedQuestion& added = out.emplace_back(key_question(*other, {topic.key, no}, use));
    added.notability = Notability::Unusual;
    added.claims += " | stale | differ | not receive | not new";
    added.related += " member behind";
  }
}

// -- leases

struct LeaseUse {
  Nanos granted;
  Nanos renewed;
  bool is_revoked = false;                // by a client
  std::vector<std::string> parties = {};  // its clients, its programs and its keys

  void involve(std::string name) {
    if (!std::ranges::contains(parties, name)) parties.push_back(std::move(name));
  }
};

// The lease that the call was granted or has named, or 0.
LeaseId lease_of_call(const client::Call& call) {
  const auto* grant =
      call.answer && !call.answer->error
          ? get_if<rpc::LeaseGrantResponse>(get_if<rpc::LeaseResponse>(&call.answer->response))
          : nullptr;
  return grant != nullptr ? grant->id : lease_named_by(call.request);
}

void note_lease_use(LeaseUse& use, const client::Call& call) {
  constexpr std::size_t kMaxParties = 32;
  const auto* put = get_if<rpc::PutRequest>(&call.request);
  if (put != nullptr && use.parties.size() < kMaxParties) use.involve(std::string(put->key.view()));
  const auto* response = get_if<rpc::LeaseResponse>(&call.answer->response);
  if (get_if<rpc::LeaseGrantResponse>(response) != nullptr) use.granted = call.invoked;
  const auto* renewal = get_if<rpc::LeaseKeepAliveResponse>(response);
  if (renewal != nullptr && renewal->ttl > 0) use.renewed = call.invoked;
  use.is_revoked |= get_if<rpc::LeaseRevokeResponse>(response) != nullptr;
}

std::map<LeaseId, LeaseUse> lease_uses(const sim::World& world) {
  std::map<LeaseId, LeaseUse> out;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, call] : client->calls()) {
      const LeaseId id = lease_of_call(call);
      if (id == LeaseId(0) || !call.answer || call.answer->error || has_found_no_lease(call))
        continue;
      LeaseUse& use = out[id];
      note_lease_use(use, call);
      use.involve(text("c{}", no));
      if (const client::Program* program = client->programs().find(call.program))
        use.involve(program->name);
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

OfferedQuestion lease_question(const sim::World& world, const lease::Lease* lease, LeaseId id,
                               const std::string& name, const LeaseUse& use) {
  OfferedQuestion out{.topic = LeaseTopic{id},
                      .subjects = "lease ttl session",
                      .related = "renew key client second",
                      .names = {name, narration::describe_lease(id)},
                      .near = use.parties,
                      .when = use.granted};
  if (lease == nullptr) {
    out.text = text("Why did lease {} {}?", name, use.is_revoked ? "end" : "expire");
    out.claims = "stop | lose | delete | revoke | down | not still | not exist";
    if (!use.is_revoked) out.claims += " | expire | expire early | run out | time out | not renew";
    out.notability = use.renewed > Nanos(0) ? Notability::Unwanted : Notability::Unusual;
    if (use.is_revoked) out.notability = Notability::Ordinary;
    return out;
  }
  const std::int64_t age = (world.now() - std::max(use.granted, use.renewed)) / seconds(1).value();
  const bool is_overdue = use.granted > Nanos(0) && age >= lease->ttl;
  out.text = text("Why does lease {} still exist?", name);
  out.claims =
      "still | alive | exist | outlive | not expire | not revoke | not stop | not run out | grow | "
      "reset | restart | extend | go back | slow";
  out.notability =
      is_overdue || is_prolonged(world, id, use) ? Notability::Unwanted : Notability::Possible;
  return out;
}

// -- locks

// The questions about one contender for a lock, which share its names.
struct ContenderQuestions {
  OfferedQuestions& out;  // not state
  const Contender& one;   // not state

  std::string lock() const {
    return text("the {} {}", is_election() ? "election" : "lock",
                narration::shown_key(one.hold->name));
  }
  bool is_election() const { return one.hold->kind == client::LockHold::Kind::Election; }

  OfferedQuestion& add(WhyTopic topic, std::string words, Notability notability,
                       std::string claims) const {
    return out.emplace_back(
        OfferedQuestion{.topic = std::move(topic),
                        .text = std::move(words),
                        .notability = notability,
                        .subjects = is_election() ? "elect leader client" : "lock client",
                        .claims = std::move(claims),
                        .related = "session lease hold",
                        .names = {one.program->name, text("c{}", one.client)},
                        .near = {std::string(one.hold->name.view())},
                        .when = Nanos(one.hold->revision)});
  }

  void add_state(const server::VolatileState& memory) const {
    const LockTopic topic{one.program->name};
    const bool has_key = key_on(memory, one.hold->key, memory.store.current_revision()).has_value();
    const bool has_left = one.program->stopping || (one.program->over && one.program->status == 0 &&
                                                    !one.program->has_lost_session);
    constexpr std::string_view kLacks = "not get | not acquire | not hold | not take | not win";
    if (one.waits()) {
      add(topic, text("Why does {} wait for {}?", one.name(), lock()), Notability::Unwanted,
          text("wait | still wait | slow | {}", kLacks));
    } else if (!one.program->wait_error.empty() && !one.program->stopping) {
      add(topic, text("Why did {} give up waiting for {}?", one.name(), lock()),
          Notability::Harmful, text("fail | fail get | fail acquire | {}", kLacks))
          .error = one.program->wait_error;
    } else if (one.has_acquired() && !has_key && !has_left) {
      add(topic, text("Why did {} lose {}?", one.name(), lock()), Notability::Harmful,
          "lose | expire | release | take away | stop hold | not hold");
    } else if (one.believes()) {
      add(topic, text("Why does {} hold {}?", one.name(), lock()), Notability::Possible,
          "hold | get | acquire | take | win | still | not release");
    }
    if (!one.has_waited()) return;
    add(SlowRequestTopic{{one.client, one.wait()->call}},
        text("Why did {} have to wait for {}?", one.name(), lock()), Notability::Unwanted,
        "wait | slow | take slow | take slow get | take slow acquire | wait get");
  }
};

void offer_holders(OfferedQuestions& out, const Contenders& all) {
  if (std::ranges::count_if(all, &Contender::has_acquired) < 2) return;
  const bool has_two = std::ranges::count_if(all, &Contender::believes) > 1;
  const ContenderQuestions last{
      out, *std::ranges::find_if(all.rbegin(), all.rend(), &Contender::has_acquired)};
  OfferedQuestion& added =
      last.add(LockTopic{std::string(last.one.hold->name.view()), true},
               text("Why did two clients hold {}?", last.lock()),
               has_two ? Notability::Harmful : Notability::Unusual,
               "two | two think | two get | two acquire | same time | once | steal | still think");
  added.related += " get acquire still mutual exclusion";
  for (const Contender& one : all) {
    if (!one.has_acquired()) continue;
    added.names.insert(added.names.end(), {one.program->name, text("c{}", one.client)});
  }
}

}  // namespace

void offer_keys(OfferedQuestions& out, const sim::World& world, const KeyTopic* only) {
  std::map<std::string, KeyUse> uses;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, call] : client->calls()) note_key_uses(uses, call);
  }
  if (only != nullptr) return offer_key(out, world, *only, uses[only->key]);
  // The world does not keep the calls of real clients, nor those from before a data directory was opened.
  if (const server::VolatileState* memory = etcd_on(world, 0)) {
    constexpr std::int64_t kRecentRevisions = 1'000;
    const std::int64_t end = memory->store.current_revision() + 1;
    const auto changes = memory->store.events_in(
        memory->backend, std::max<std::int64_t>(1, end - kRecentRevisions), end);
    for (const mvccpb::Event& one : changes.value_or(std::vector<mvccpb::Event>()))
      uses[std::string(one.kv.key.view())].is_written = true;
  }
  for (const auto& [key, use] : uses) offer_key(out, world, {.key = key}, use);
}

void offer_leases(OfferedQuestions& out, const sim::World& world, const LeaseTopic* only) {
  const server::VolatileState* memory = etcd_on(world, 0);
  if (memory == nullptr) return;
  std::map<LeaseId, LeaseUse> uses = lease_uses(world);
  for (const auto& [id, lease] : memory->lessor.leases()) uses.try_emplace(id);
  if (only != nullptr) uses = {{only->id, uses[only->id]}};
  const trace::LeaseNames leases(world);
  for (const auto& [id, use] : uses)
    out.push_back(lease_question(world, memory->lessor.find(id), id, leases.name_of(id), use));
}

void offer_locks(OfferedQuestions& out, const sim::World& world) {
  const server::VolatileState* memory = etcd_on(world, 0);
  if (memory == nullptr) return;
  std::map<Blob, Contenders> locks;
  for (const Contender& one : contenders_for(world)) locks[one.hold->name].push_back(one);
  for (const auto& [name, contenders] : locks) {
    if (are_stores_behind(world, contenders)) continue;
    for (const Contender& one : contenders) ContenderQuestions{out, one}.add_state(*memory);
    offer_holders(out, contenders);
  }
}

}  // namespace orrery::explain
