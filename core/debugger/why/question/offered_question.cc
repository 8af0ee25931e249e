#include "why/question/offered_question.h"

#include <algorithm>
#include <iterator>

#include "base/text.h"
#include "sim/world_lookups.h"
#include "why/question/indexed_run.h"
#include "why/question/lock_wait.h"

namespace orrery::explain {
namespace {

// The lease and the lock of a key, and the watches that lack its events.
void offer_near_key(OfferedQuestions& out, const sim::World& world, const KeyTopic& topic) {
  const server::VolatileState* memory = sim::find_furthest(world);
  const LeaseTopic lease{memory == nullptr ? LeaseId(0) : memory->lessor.lease_of(Blob(topic.key))};
  if (lease.id != LeaseId(0)) offer_leases(out, world, &lease);
  const auto owner = owner_of(world, Blob(topic.key));
  OfferedQuestions others;
  offer_locks(others, world);
  offer_watches(others, world, nullptr);
  std::ranges::copy_if(others, std::back_inserter(out), [&](const OfferedQuestion& one) {
    if (const auto* missed = get_if<MissedEventTopic>(&one.topic)) return missed->key == topic.key;
    return owner && one.topic == WhyTopic(LockTopic{owner->program->name});
  });
}

}  // namespace

OfferedQuestions offered_questions(const IndexedRun& run,
                                   const ProgressCallback& progress_callback) {
  const sim::World& world = run.timeline.world();
  OfferedQuestions out;
  offer_requests(out, run, nullptr, progress_callback);
  offer_watches(out, world, nullptr);
  offer_keys(out, world, nullptr);
  offer_leases(out, world, nullptr);
  offer_locks(out, world);
  offer_entries(out, world, nullptr);
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) offer_member(out, world, no);
  offer_events(out, run.timeline, progress_callback);
  return out;
}

OfferedQuestions offered_about(const IndexedRun& run, const WhyTopic& item) {
  const sim::World& world = run.timeline.world();
  OfferedQuestions out;
  if (const RequestTopic* request = request_in(item)) offer_requests(out, run, request);
  if (const WatchTopic* watch = watch_in(item)) {
    if (watch->created != 0) out.push_back({*watch, "Why did this watch receive what it did?"});
    if (watch->created == 0) offer_watches(out, world, watch);
  }
  if (const auto* lease = get_if<LeaseTopic>(&item)) offer_leases(out, world, lease);
  if (const auto* entry = get_if<EntryTopic>(&item)) offer_entries(out, world, entry);
  if (const auto* key = get_if<KeyTopic>(&item)) {
    offer_keys(out, world, key);
    offer_near_key(out, world, *key);
  }
  const auto* member = get_if<MemberStateTopic>(&item);
  if (member != nullptr && member->member >= 1 && member->member <= world.member_count())
    offer_member(out, world, member->member);
  if (const auto* step = get_if<StepTopic>(&item))
    out.push_back({item, text("Why did step {} happen?", step->step)});
  if (!out.empty()) {
    std::ranges::stable_sort(out.begin() + 1, out.end(), std::ranges::greater(),
                             &OfferedQuestion::notability);
  }
  return out;
}

}  // namespace orrery::explain
