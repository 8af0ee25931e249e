#include "gui/scene/queries/creating_step.h"

#include <algorithm>

#include "gui/scene/queries/entry_message_lookup.h"

namespace orrery::scene {
namespace {

struct Target {
  Ref ref;
  Term term;  // distinguishes entries at the same index
};

bool has(const server::VolatileState& memory, const Target& target) {
  if (target.ref.kind == Ref::Kind::Entry) {
    return memory.raft.log().term_or_zero(Index(target.ref.number)) == target.term;
  }
  if (target.ref.kind == Ref::Kind::Lease) {
    return memory.lessor.find(LeaseId(static_cast<std::int64_t>(target.ref.number))) != nullptr;
  }
  return memory.store.current_revision() >= static_cast<std::int64_t>(target.ref.number);
}

bool any_member_has(const sim::World& world, const Target& target) {
  return std::ranges::any_of(sim::all_running(world), [&](const server::VolatileState* memory) {
    return has(*memory, target);
  });
}

}  // namespace

std::optional<std::size_t> origin_of(const sim::Timeline& timeline, const Ref& ref) {
  const bool is_made = ref.kind == Ref::Kind::Entry || ref.kind == Ref::Kind::Revision ||
                       ref.kind == Ref::Kind::Lease;
  const sim::World& world = timeline.world();
  const server::VolatileState* memory = sim::find_running(world, ref.member);
  if (!is_made || memory == nullptr) return std::nullopt;
  Target target{.ref = ref, .term = {}};
  if (ref.kind == Ref::Kind::Entry) {
    target.term = memory->raft.log().term_or_zero(Index(ref.number));
    if (target.term == Term(0)) return std::nullopt;
  }
  if (!any_member_has(world, target)) return std::nullopt;
  sim::Timeline own = timeline;  // its cursor may move
  if (any_member_has(own.world_at(0), target)) return 0;
  std::size_t without = 0;
  std::size_t with = timeline.position();
  while (without + 1 < with) {
    const std::size_t middle = without + (with - without) / 2;
    (any_member_has(own.world_at(middle), target) ? with : without) = middle;
  }
  return with;
}

}  // namespace orrery::scene
