#include "gui/scene/queries/creating_step.h"

#include <algorithm>

#include "gui/scene/queries/entry_message_lookup.h"

namespace orrery::scene {
namespace {

struct Wanted {
  Ref ref;
  Term term;  // distinguishes entries at the same index
};

bool has(const server::VolatileState& run, const Wanted& wanted) {
  if (wanted.ref.kind == Ref::Kind::Entry) {
    return run.raft.log().term_or_zero(Index(wanted.ref.number)) == wanted.term;
  }
  if (wanted.ref.kind == Ref::Kind::Lease) {
    return run.lessor.find(LeaseId(static_cast<std::int64_t>(wanted.ref.number))) != nullptr;
  }
  return run.store.current_revision() >= static_cast<std::int64_t>(wanted.ref.number);
}

bool any_member_has(const sim::World& world, const Wanted& wanted) {
  return std::ranges::any_of(sim::all_running(world),
                             [&](const server::VolatileState* run) { return has(*run, wanted); });
}

}  // namespace

std::optional<std::size_t> origin_of(const sim::Timeline& timeline, const Ref& ref) {
  const bool is_made = ref.kind == Ref::Kind::Entry || ref.kind == Ref::Kind::Revision ||
                       ref.kind == Ref::Kind::Lease;
  const sim::World& world = timeline.world();
  const server::VolatileState* run = sim::find_running(world, ref.member);
  if (!is_made || run == nullptr) return std::nullopt;
  Wanted wanted{.ref = ref, .term = {}};
  if (ref.kind == Ref::Kind::Entry) {
    wanted.term = run->raft.log().term_or_zero(Index(ref.number));
    if (wanted.term == Term(0)) return std::nullopt;
  }
  if (!any_member_has(world, wanted)) return std::nullopt;
  sim::Timeline own = timeline;  // its cursor may move
  if (any_member_has(own.world_at(0), wanted)) return 0;
  std::size_t without = 0;
  std::size_t with = timeline.position();
  while (without + 1 < with) {
    const std::size_t middle = without + (with - without) / 2;
    (any_member_has(own.world_at(middle), wanted) ? with : without) = middle;
  }
  return with;
}

}  // namespace orrery::scene
