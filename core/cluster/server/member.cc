// Keeps a member's status, and the places of its lanes in the world's event queue.
#include "server/member.h"

namespace orrery::server {

std::string_view to_text(Status status) {
  switch (status) {
    case Status::Down: return "down";
    case Status::Running: return "running";
    case Status::Panicked: return "panicked";
  }
  return "";
}

void Member::switch_bugs(const BugSet& bugs) {
  plan_.bugs = bugs;
  behavior_.bugs = bugs;
  if (!up()) return;
  running_.raft.edit_state().config.bugs.set = bugs;
  running_.store.switch_bugs(bugs);
  running_.lessor.switch_bugs(bugs);
  running_.watches.switch_bugs(bugs);
}

void Member::set_status(Status status, std::string panic_text, StopReason reason) {
  status_ = status;
  stop_reason_ = reason;
  panic_text_.message = std::move(panic_text);
}

Slot& Member::edit_slot(const LaneId& lane) {
  const auto kind = static_cast<std::size_t>(lane.kind);
  return kind < kFixedLanes ? fixed_slots_.at(kind) : slots_.at_or_new(lane);
}

void Member::drop_slot(const LaneId& lane) {
  const auto kind = static_cast<std::size_t>(lane.kind);
  if (kind < kFixedLanes) {
    fixed_slots_.at(kind) = Slot{};
  } else {
    slots_.erase(lane);
  }
}

void Member::clear_slots() {
  fixed_slots_ = {};
  slots_.clear();
  touched_.clear();
}

std::vector<std::pair<LaneId, Slot>> Member::slots() const {
  std::vector<std::pair<LaneId, Slot>> out;
  for (std::size_t kind = 0; kind < kFixedLanes; ++kind) {
    if (!fixed_slots_.at(kind).scheduled) continue;
    out.emplace_back(LaneId{.kind = static_cast<LaneKind>(kind)}, fixed_slots_.at(kind));
  }
  for (const auto& [lane, slot] : slots_) out.emplace_back(lane, slot);
  return out;
}

}  // namespace orrery::server

template class orrery::CopyOnWrite<orrery::server::Member>;
