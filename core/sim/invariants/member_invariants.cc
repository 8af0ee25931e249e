#include "sim/invariants/member_invariants.h"

#include <algorithm>
#include <vector>

#include "base/text.h"
#include "mvcc/revision.h"

namespace orrery::invariants {
namespace {

using server::ApplyLane;
using server::CompactLane;
using server::Member;
using server::VolatileState;

// The rows of one revision, as the batch has them.
std::vector<Bytes> rows_at(const backend::Backend& store, std::int64_t revision) {
  std::vector<Bytes> out;
  store.range(backend::View::Batch, backend::Bucket::Key, mvcc::BucketKeyBytes({revision, 0}),
              mvcc::BucketKeyBytes({revision + 1, 0}), 0,
              [&](BytesView key, BytesView /*value*/) { out.emplace_back(key); });
  return out;
}

std::string change_text(const mvccpb::Event& event) {
  const bool deletes = event.type == mvccpb::EventType::Delete;
  return text("{} {} at revision {}", deletes ? "the deletion of" : "the put of",
              quoted(event.kv.key.view()), event.kv.mod_revision);
}

}  // namespace

bool was_removed(const Member& member) {
  return member.stop_reason() == server::StopReason::Removed;
}

void MemberRecord::found(const Member& now, Lasting what, Violations& out) {
  out.push_back(what.what);
  what.installs = now.installs();
  const std::pair key(now.no(), what.what.invariant);
  lasting_.put(key, std::move(what));
}

void MemberRecord::forget_what_is_over(const Member& now) {
  if (lasting_.empty()) return;
  const VolatileState& memory = now.running();
  std::vector<std::pair<std::uint32_t, std::string>> over;
  for (const auto& [key, one] : lasting_) {
    if (key.first != now.no()) continue;
    if (one.installs != now.installs() ||
        (one.counted && memory.consistent_on_disk >= *one.counted) ||
        (one.compacted && memory.store.compact_revision() > *one.compacted)) {
      over.push_back(key);
    }
  }
  for (const auto& key : over) lasting_.erase(key);
}

// A watch may begin at the compaction's own revision: whatever happened there must stay.
void MemberRecord::check_batch(const PreviousMemberState& then, const Member& now,
                               Violations& out) {
  if (!then.compacted || now.running().compact.phase == CompactLane::Phase::Batch) return;
  const auto& [at, backend, store] = *then.compacted;
  const std::vector<Bytes> before = rows_at(backend, at);
  const std::vector<Bytes> after = rows_at(now.running().backend, at);
  if (before.size() == after.size()) return;
  const auto events = store.events_in(backend, at, at + 1);
  for (std::size_t i = 0; i < before.size(); ++i) {
    if (std::ranges::find(after, before[i]) != after.end()) continue;
    const std::string what = events && i < events->size() ? change_text((*events)[i])
                                                          : text("a record of revision {}", at);
    found(now,
          {.compacted = at,
           .what = {"WatchResumable",
                    text("n{}: the compaction at {} removed {}; a watch may "
                         "start at {} and would miss that event",
                         now.no(), at, what, at),
                    {.members = {now.no()}}}},
          out);
  }
}

void MemberRecord::compare_revisions(const Member& now, Violations& out) {
  const VolatileState& memory = now.running();
  const std::int64_t revision = memory.store.current_revision();
  const Reached* known = revisions_.find(memory.applied);
  if (known == nullptr) {
    revisions_.put(memory.applied, {now.no(), revision});
  } else if (known->member != now.no() && known->revision != revision) {
    out.push_back({"StateEq",
                   text("n{} and n{} have applied the same entries, up to {}, but n{} "
                        "reached revision {} and n{} reached {}",
                        known->member, now.no(), memory.applied.value(), known->member,
                        known->revision, now.no(), revision),
                   {.members = {known->member, now.no()}}});
  }
}

// What was applied before a crash is applied again from the log; once it is, the revision must be back.
void MemberRecord::compare_with_last(const Member& now, Violations& out) {
  const VolatileState& memory = now.running();
  const Rest rest{now.restarts(), now.installs(), memory.applied, memory.store.current_revision()};
  const Rest* last = last_.find(now.no());
  const bool same_disk = last != nullptr && last->installs == rest.installs;
  const bool is_new_life = same_disk && last->restarts != rest.restarts;
  if (is_new_life && rest.applied < last->applied) return;
  if (is_new_life && rest.revision < last->revision) {
    found(now,
          {.what = {"RevMonotone",
                    text("n{}: its revision was {} before the restart and is {} now, "
                         "with the same entries applied: revisions will be reused",
                         now.no(), last->revision, rest.revision),
                    {.members = {now.no()}}}},
          out);
  }
  last_.put(now.no(), rest);
}

// A backend commit must never persist an entry's changes without its consistent index, or the reverse.
void MemberRecord::follow_changes(const PreviousMemberState& then, const Member& now,
                                  Violations& out) {
  const VolatileState& after = now.running();
  const bool users = after.auth.revision() > then.auth_revision;
  const bool keys = after.store.current_revision() > then.gauges.revision;
  const bool applies = then.applies == ApplyLane::Phase::Change ||
                       then.applies == ApplyLane::Phase::End ||
                       then.applies == ApplyLane::Phase::Notify;
  if (applies && (users || keys)) {
    changes_.put(now.no(), {now.restarts(), after.applying, users});
  }
  const bool has_committed = then.commits && !after.backend.is_committing();
  const LastChange* change = has_committed ? changes_.find(now.no()) : nullptr;
  if (change == nullptr) return;
  if (change->restarts == now.restarts() && change->entry > after.consistent_on_disk) {
    const std::string what = change->of_users
                                 ? text("users and roles (auth revision {})", after.auth.revision())
                                 : text("keys (revision {})", after.store.current_revision());
    found(now,
          {.counted = change->entry,
           .what = {"CiCoupled",
                    text("n{}: its backend contains entry {}'s changes to {}, but its "
                         "consistent index is {}: a restart will apply entry {} again",
                         now.no(), change->entry.value(), what, after.consistent_on_disk.value(),
                         change->entry.value()),
                    {.members = {now.no()}}}},
          out);
  }
  changes_.erase(now.no());
}

Violations MemberRecord::observe(const PreviousMemberState* then, const Member& now) {
  Violations out;
  const bool same_life = then != nullptr && then->is_same_life(now);
  if (same_life) {
    follow_changes(*then, now, out);
    check_batch(*then, now, out);
  }
  forget_what_is_over(now);
  const VolatileState& memory = now.running();
  // After a restart, the store is ahead of the entries replayed so far.
  if (!is_at_rest(memory) || memory.applied < memory.consistent) return out;
  if (same_life && then->gauges.applied == memory.applied.value() && then->at_rest) {
    return out;  // nothing has been applied
  }
  compare_revisions(now, out);
  compare_with_last(now, out);
  return out;
}

Violations MemberRecord::standing(const sim::World& world) const {
  Violations out;
  for (const auto& [key, one] : lasting_) {
    const bool there = key.first <= world.member_count() && !was_removed(world.member(key.first));
    if (there) out.push_back(one.what);
  }
  for (const auto& [no, rest] : last_) {
    if (no > world.member_count() || !world.member(no).up()) continue;
    const Reached* known = revisions_.find(rest.applied);
    if (known == nullptr || known->member == no || known->revision == rest.revision) continue;
    if (known->member > world.member_count() || was_removed(world.member(known->member))) continue;
    out.push_back({"StateEq",
                   text("n{} and n{} have applied the same entries, up to {}; n{} "
                        "reached revision {} and n{} reached {}",
                        known->member, no, rest.applied.value(), known->member, known->revision, no,
                        rest.revision),
                   {.members = {known->member, no}}});
  }
  return out;
}

}  // namespace orrery::invariants
