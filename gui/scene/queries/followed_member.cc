#include "gui/scene/queries/followed_member.h"

#include <algorithm>
#include <array>

#include "gui/scene/queries/member_status.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

// Either state is null while the member is down.
using TouchTest = bool (*)(const server::VolatileState* before, const server::VolatileState* now);

bool has_any_watcher(const server::VolatileState* memory) {
  return live_watcher_count(memory) > 0;
}

bool is_store_touched(const server::VolatileState* before, const server::VolatileState* now) {
  if (before == nullptr || now == nullptr) return before != now;
  return before->applied != now->applied ||
         before->apply.txn.txn.changes.size() != now->apply.txn.txn.changes.size() ||
         before->store.current_revision() != now->store.current_revision() ||
         before->store.compact_revision() != now->store.compact_revision() ||
         before->compact.jobs != now->compact.jobs;
}

bool are_watchers_touched(const server::VolatileState* before, const server::VolatileState* now) {
  if (!has_any_watcher(before) && !has_any_watcher(now)) return false;
  return before == nullptr || now == nullptr || before->watches != now->watches ||
         before->store.current_revision() != now->store.current_revision();
}

int touched_member_rank(bool is_default, bool is_down, bool is_last) {
  if (is_default) return 4;
  if (is_down) return 1;
  if (is_last) return 3;
  return 2;
}

// Returns `last` if no member was touched. After `default_member`, running members are preferred.
std::uint32_t touched_member(const sim::World& before, const sim::World& now, TouchTest is_touched,
                             std::uint32_t default_member, std::uint32_t last) {
  std::uint32_t out = last;
  int best = 0;
  for (std::uint32_t no = 1; no <= now.member_count(); ++no) {
    const server::VolatileState* memory = sim::find_running(now, no);
    if (!is_touched(sim::find_running(before, no), memory)) continue;
    const int rank = touched_member_rank(no == default_member, memory == nullptr, no == last);
    if (rank <= best) continue;
    out = no;
    best = rank;
  }
  return out;
}

// The member whose store the action reads or writes, or 0. Raft's own steps leave the views where they are.
std::uint32_t store_subject(const sim::Action& action) {
  if (const auto* deliver = get_if<sim::Deliver>(&action)) {
    const sim::MessageId& id = deliver->message;
    if (id.from.kind == server::Address::Kind::Client) return id.to.no;
    return id.to.kind == server::Address::Kind::Client ? id.from.no : 0;
  }
  using enum server::LaneKind;
  constexpr std::array kStoreLanes{Apply, Compact, Compactor, Handler, Lease, Read, SnapReceive};
  const auto* run = get_if<sim::RunLane>(&action);
  return run != nullptr && std::ranges::count(kStoreLanes, run->lane.kind) > 0 ? run->member : 0;
}

}  // namespace

void MemberFollower::follow(const sim::World& before, const sim::World& now,
                            std::uint32_t default_member) {
  // A member that has lost its watchers is shown for the step in which it lost them, and no longer.
  if (!has_any_watcher(sim::find_running(now, watchers_))) watchers_ = 0;
  store_ = touched_member(before, now, is_store_touched, default_member, store_);
  watchers_ = touched_member(before, now, are_watchers_touched, default_member, watchers_);
}

void MemberFollower::follow_action(const sim::Action& action) {
  if (const std::uint32_t subject = store_subject(action); subject != 0) store_ = subject;
}

std::uint32_t MemberFollower::member_for(MemberTopic topic, const sim::World& world,
                                         const MemberChoice& choice) const {
  const auto exists = [&](std::uint32_t no) { return no >= 1 && no <= world.member_count(); };
  const Ref& selected = choice.selected;
  const bool is_item = selected.kind != Ref::Kind::Nothing && selected.kind != Ref::Kind::Message;
  // The watchers that a selected entry or revision concerns may be on another member.
  const bool has_subject =
      topic != MemberTopic::Watchers || has_any_watcher(sim::find_running(world, selected.member));
  if (is_item && has_subject && exists(selected.member)) return selected.member;
  if (exists(choice.pinned)) return choice.pinned;
  std::uint32_t followed = 0;
  if (topic == MemberTopic::Store) {
    followed = store_;
  } else if (topic == MemberTopic::Watchers) {
    followed = watchers_;
  }
  return exists(followed) ? followed : choice.default_member;
}

}  // namespace orrery::scene
