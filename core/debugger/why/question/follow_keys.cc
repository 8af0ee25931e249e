// Follows the state of a key, or what a get found, back to the writes and leases that made it.
#include <algorithm>

#include "narration/key_and_entry_format.h"
#include "why/question/follow.h"

namespace orrery::explain {
namespace {

narration::Operand key_operand(const Blob& key) {
  return {"key", narration::shown_key(key)};
}

bool has_live_key(const server::VolatileState& memory, const Blob& key) {
  const mvcc::KeyIndex* index = memory.store.index().find_key(key);
  return index != nullptr && index->is_alive();
}

void follow_lease_of_key(Slice& slice, const mvccpb::KeyValue& kv) {
  slice
      .add_state("key-leased", slice.position(), {},
                 {key_operand(kv.key), {"lease", lease_name(slice, kv.lease)}})
      .decides();
  follow_lease(slice, kv.lease);
}

// The user expected the key to be gone.
void follow_presence(Slice& slice, const mvccpb::KeyValue& kv) {
  if (kv.lease != LeaseId(0)) {
    follow_lease_of_key(slice, kv);
    follow_revision(slice, kv.mod_revision);
    return;
  }
  const FoundCall near = last_call(slice.world(), [&](const client::Call& call) {
    const auto* erase = get_if<rpc::DeleteRangeRequest>(&call.request);
    return erase != nullptr && erase->range_end.empty() && erase->key != kv.key &&
           kv.key.view().starts_with(erase->key.view());
  });
  if (near) {
    slice.add_state("deletes-single-key", 0, {}, {add_sending(slice, near), key_operand(kv.key)})
        .decides();
  }
  follow_revision(slice, kv.mod_revision).decides();
  if (!near) slice.add_state("key-unleased", slice.position(), {}, {key_operand(kv.key)}).remarks();
}

void follow_value(Slice& slice, const server::VolatileState& memory, const mvccpb::KeyValue& kv) {
  follow_revision(slice, kv.mod_revision).decides();
  if (const std::int64_t compacted = memory.store.compact_revision(); kv.mod_revision < compacted) {
    slice
        .add_state("key-outlives-compaction", 0, {}, {key_operand(kv.key), {"revision", compacted}})
        .remarks();
  }
  const auto before = kv.version > 1 ? key_on(memory, kv.key, kv.mod_revision - 1) : std::nullopt;
  if (before && before->lease != LeaseId(0) && before->lease != kv.lease) {
    slice
        .add_state("key-left-lease", 0, {},
                   {key_operand(kv.key), {"lease", lease_name(slice, before->lease)}})
        .remarks();
  }
  // A lease that has outlived its TTL is the likely surprise.
  if (Slice scratch = slice; kv.lease != LeaseId(0) && has_lease(slice.world(), kv.lease) &&
                             follow_living_lease(scratch, kv.lease))
    follow_lease_of_key(slice, kv);
}

// A write that its client saw refused can still reach a store, when a member replays its log after a restart.
bool follow_replayed_write(Slice& slice, const Blob& key, const FoundCall& write,
                           std::size_t refused) {
  for (std::uint32_t no = 1; no <= slice.world().member_count() && !is_unanswered(*write.call);
       ++no) {
    const server::VolatileState* memory = sim::find_running(slice.world(), no);
    const mvcc::KeyIndex* index = memory == nullptr ? nullptr : memory->store.index().find_key(key);
    if (index == nullptr) continue;
    const std::size_t step =
        slice.since_on(no, slice.position(), [&](const server::VolatileState& then) {
          return then.store.current_revision() >= index->modified().main;
        });
    if (trace::last_stop(slice.run(), step) < refused ||
        write_of_step(slice, step).request != write.call->request)
      continue;
    slice.add("applied-in-replay", step, {no}, {add_sending(slice, write)}).decides();
    return true;
  }
  return false;
}

void follow_unwritten_key(Slice& slice, std::uint32_t member, const Blob& key) {
  // A compaction or a lost disk leaves no trace of a put whose client got no response.
  const FoundCall unsure = last_call(slice.world(), [&](const client::Call& call) {
    return (is_unanswered(call) || has_put(call, key)) && writes_into(call.request, key, {});
  });
  slice
      .add_state(unsure ? KindName("key-unrecorded") : KindName("key-unwritten"), slice.position(),
                 {member}, {key_operand(key)})
      .decides();
  const mvcc::Store& store = slice.world().member(member).running().store;
  std::uint64_t longer = 0;
  for (const auto& [name, index] : store.index().keys())
    longer += index.find(store.current_revision()) && name.view().starts_with(key.view()) ? 1U : 0U;
  if (longer != 0) {
    slice
        .add_state("key-is-prefix", slice.position(), {member},
                   {key_operand(key), {"count", longer}})
        .remarks();
  }
}

void follow_absence(Slice& slice, std::uint32_t member, const Blob& key) {
  const LoggedWrite write = write_of_absence(slice, member, key);
  if (write.step == 0) return follow_unwritten_key(slice, member, key);
  if (const LeaseId lease = revoked_lease(write); lease != LeaseId(0)) {
    slice
        .add("key-went-with-lease", write.step, {write.member},
             {key_operand(key), {"lease", lease_name(slice, lease)}})
        .decides();
    follow_lease(slice, lease);
  } else if (write.request) {
    follow_write(slice, write).decides();
  } else {
    if (narration::is_act_of_people(slice.run().action_before(write.step)))
      slice.add_narrated(write.step, LinkRole::Trigger);
    slice.add("key-lost", write.step, {}, {key_operand(key)}).decides();
    add_recovery(slice);
  }
}

bool has_revision_filter(const rpc::RangeRequest& get) {
  return get.min_mod_revision != 0 || get.max_mod_revision != 0 || get.min_create_revision != 0 ||
         get.max_create_revision != 0;
}

// What a get of a range leaves out. Returns the key that went last, if deletions have left the range empty.
Blob follow_range(Slice& slice, const rpc::RangeRequest& get, const trace::Milestone& served) {
  const server::VolatileState& memory =
      slice.world_at(served.step - 1).member(served.member).running();
  const std::int64_t revision = get.revision > 0 ? get.revision : memory.store.current_revision();
  std::int64_t count = 0;
  std::pair<std::int64_t, Blob> last_gone;
  for (const auto& [key, index] : memory.store.index().keys()) {
    if (!range_covers(get.key, get.range_end, Blob(key.view()))) continue;
    count += index.find(revision) ? 1 : 0;
    if (index.modified().main > last_gone.first)
      last_gone = {index.modified().main, Blob(key.view())};
  }
  slice
      .add("read-range", served.step, {served.member},
           {{"revision", revision},
            {"range", narration::describe_range(get.key, get.range_end)},
            {"count", count}})
      .decides();
  if (has_revision_filter(get)) {
    slice.add_state("read-filtered", 0, {}).remarks();
  } else if (get.limit > 0 && get.limit < count) {
    slice.add_state("read-limited", 0, {}, {{"limit", get.limit}}).remarks();
  } else if (key_on(memory, get.range_end, revision)) {
    slice.add_state("read-excludes-end", 0, {}, {key_operand(get.range_end)}).remarks();
  }
  return count == 0 && get.revision <= 0 ? last_gone.second : Blob();
}

}  // namespace

void add_recovery(Slice& slice) {
  if (const std::optional<sim::Recovery>& recovery = slice.world().recovery()) {
    slice.add_state("rebuilt", slice.position_at(recovery->time), {}, {{"time", recovery->time}})
        .decides();
  }
}

// A compaction also removes the tombstone, and then only the history of the run shows when the key went.
LoggedWrite write_of_absence(Slice& slice, std::uint32_t member, const Blob& key) {
  const server::VolatileState& memory = slice.world().member(member).running();
  if (const mvcc::KeyIndex* index = memory.store.index().find_key(key))
    return write_of_revision(slice, index->modified().main);
  const FoundCall put =
      last_call(slice.world(), [&](const client::Call& call) { return has_put(call, key); });
  if (!put) return {};
  const std::int64_t revision = acknowledged_revision(*put.call);
  const std::size_t written = write_of_revision(slice, revision).step;
  add_sending(slice, put);
  // A deletion leaves the index before its revision appears.
  LoggedWrite out = write_of_step(
      slice, slice.since_after(written, slice.position(), [&](const sim::World& world) {
        return std::ranges::any_of(sim::all_running(world), [&](const server::VolatileState* one) {
          return one->store.current_revision() >= revision && !has_live_key(*one, key);
        });
      }));
  if ((out.request && writes_into(*out.request, key, {})) || revoked_lease(out) != LeaseId(0))
    return out;
  return {.step = slice.since_after(written, slice.position(), [&](const sim::World& world) {
    return std::ranges::none_of(sim::all_running(world), [&](const server::VolatileState* one) {
      return one->store.current_revision() >= sim::find_furthest(world)->store.current_revision() &&
             has_live_key(*one, key);
    });
  })};
}

bool follow_detachment(Slice& slice, const Blob& key, std::int64_t revision) {
  const LoggedWrite write = revision <= 1 ? LoggedWrite() : write_of_revision(slice, revision);
  if (write.entry == Index(0)) return false;
  const server::VolatileState& memory = slice.world_at(write.step).member(write.member).running();
  const auto before = key_on(memory, key, revision - 1);
  const auto after = key_on(memory, key, revision);
  if (!before || !after || before->lease == LeaseId(0) || after->lease != LeaseId(0)) return false;
  add_sending(slice, write_of_revision(slice, before->mod_revision));
  add_sending(slice, write);
  slice
      .add("key-detached", write.step, {write.member},
           {key_operand(key), {"lease", lease_name(slice, before->lease)}, {"revision", revision}})
      .decides();
  return true;
}

bool follow_return(Slice& slice, std::uint32_t member, const mvccpb::KeyValue& kv) {
  const server::VolatileState& memory = slice.world().member(member).running();
  const FoundCall deletion = last_deletion_of(slice.world(), kv.key);
  const std::int64_t acknowledged = deletion ? acknowledged_revision(*deletion.call) : 0;
  if (acknowledged >= kv.create_revision) {
    if (!slice.world().recovery() && memory.store.current_revision() < acknowledged) return false;
    slice
        .add_state("deletion-undone", slice.position(), {member},
                   {add_sending(slice, deletion), {"revision", kv.mod_revision}})
        .decides();
    add_recovery(slice);
    return true;
  }
  const std::int64_t stored = last_tombstone(memory, kv);
  const std::int64_t removal = stored != 0 ? stored : acknowledged;
  if (removal == 0) return false;
  follow_revision(slice, kv.create_revision, LinkRole::Trigger).decides();
  follow_revision(slice, removal).decides();
  const LoggedWrite created = write_of_revision(slice, kv.create_revision);
  if (created.sent != 0 && created.sent < write_of_revision(slice, removal).sent)
    slice.add_state("overtaken", 0, {}, {add_sending(slice, created)}).remarks();
  if (kv.lease != LeaseId(0)) follow_lease_of_key(slice, kv);
  return true;
}

void follow_key(Slice& slice, std::uint32_t member, const Blob& key, UserExpects expected) {
  const server::VolatileState& memory = slice.world().member(member).running();
  const server::VolatileState& furthest = *sim::find_furthest(slice.world());
  if (furthest.applied > memory.applied &&
      key_state_text(furthest, key) != key_state_text(memory, key)) {
    follow_lag(slice, member, slice.position());
    if (const mvcc::KeyIndex* index = furthest.store.index().find_key(key);
        index != nullptr && index->modified().main <= furthest.store.current_revision())
      follow_revision(slice, index->modified().main).decides();
    return;
  }
  const FoundCall write = last_call(
      slice.world(), [&](const client::Call& call) { return writes_into(call.request, key, {}); });
  const auto kv = key_on(memory, key, memory.store.current_revision());
  if (const auto failed = trace_failure(slice, write)) {
    if (follow_replayed_write(slice, key, write, failed->request.last_step)) return;
    // The failure alone would have left the older value.
    const bool was_deleted = !kv && memory.store.index().find_key(key) != nullptr;
    if (was_deleted) follow_absence(slice, member, key);
    return follow_other_failure(slice, *failed,
                                was_deleted ? SlicedFact::Part::Remark : SlicedFact::Part::Reason);
  }
  if (!kv) return follow_absence(slice, member, key);
  if (expected == UserExpects::Absent) return follow_presence(slice, *kv);
  follow_value(slice, memory, *kv);
}

void follow_read(Slice& slice, const trace::TracedRequest& request, const FoundCall& missed) {
  const trace::Milestone* served =
      request.attempt_at(request.last_step)->find(trace::TraceStage::Checked, request.last_step);
  if (served == nullptr) return;
  const std::size_t before = served->step - 1;
  const server::VolatileState& memory = slice.world_at(before).member(served->member).running();
  const auto& range = get<rpc::RangeRequest>(request.request);
  narration::Operands operands{call_operand(slice, request),
                               {"revision", memory.store.current_revision()}};
  if (missed) {
    const std::int64_t newer = acknowledged_revision(*missed.call);
    operands.emplace_back("newer", newer);
    slice.add("served-stale", served->step, {served->member}, operands).decides();
    if (slice.world().recovery() && slice.world().recovery()->time >= *missed.call->returned) {
      add_recovery(slice);
    } else if (range.serializable) {
      slice.add_state("acknowledged-early", 0, {}).remarks();
    }
    follow_lag(slice, served->member, before);
    follow_revision(slice, newer);
    return;
  }
  Blob key = range.key;
  if (!range.range_end.empty() || has_revision_filter(range)) {
    key = follow_range(slice, range, *served);
  } else if (range.revision > 0) {
    const auto kv = key_on(memory, key, range.revision);
    slice
        .add(kv ? KindName("read-old") : KindName("read-old-absent"), served->step,
             {served->member},
             {key_operand(key),
              {"revision", range.revision},
              {"modified", kv ? kv->mod_revision : 0}})
        .decides();
    return;
  } else {
    slice.add("served-locally", served->step, {served->member}, operands);
  }
  if (key.empty()) return;
  // The user asks about the value, which the read only reported.
  slice.move_to(before);
  follow_key(slice, served->member, key);
  slice.move_to(request.last_step);
}

}  // namespace orrery::explain
