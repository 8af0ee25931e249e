#include "gui/session/main_event.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>
#include <utility>

#include "narration/change_log.h"

namespace orrery::gui {
namespace {

// In ascending order. Of two equally important steps, the later one is reported.
enum class Importance : std::uint8_t {
  None,
  Landmark,
  Setback,  // a leader loses its quorum, or an election fails
  NewLeader,
  Repair,  // a fault that has ended
  Loss,    // of a lease's keys
  Result,  // of the user's request, or a fault that was waiting for its moment
  Victim,  // which the requests that cause it say nothing of
  Harm,    // a client or a member has lost something for good
  Panic,
};

constexpr auto kHarmfulMarks =
    std::to_array<std::string_view>({"gives-up-lease", "finds-lease-gone", "watch-lost-past",
                                     "old-watch-missed", "out-of-space", "found-corrupt"});

Importance importance_of(const narration::Landmark& mark) {
  if (mark.kind == "panics" || mark.kind == "cannot-start") return Importance::Panic;
  if (std::ranges::contains(kHarmfulMarks, mark.kind)) return Importance::Harm;
  if (mark.kind == "lease-over") return Importance::Loss;
  const bool is_elected = mark.kind == "leads" || mark.kind == "two-lead" ||
                          mark.kind == "program-leads" || mark.kind == "program-leads-too";
  if (is_elected) return Importance::NewLeader;
  return mark.tone == narration::Tone::Lost ? Importance::Setback : Importance::Landmark;
}

}  // namespace

std::size_t main_event(const narration::BranchSummary& summary, std::size_t from, std::size_t to) {
  std::pair best(Importance::None, std::size_t{0});
  const auto offer = [&](Importance importance, std::size_t step) {
    if (step > from && step <= to) best = std::max(best, {importance, step});
  };
  for (const narration::Landmark& mark : summary.landmarks()) {
    if (!is_snapshot(mark)) offer(importance_of(mark), mark.position);
  }
  for (const narration::Landmark& fault : summary.faults()) {
    const bool is_repair = fault.tone == narration::Tone::Safe;
    offer(std::max(importance_of(fault), is_repair ? Importance::Repair : Importance::Result),
          fault.position);
  }
  for (const narration::Bar& call : summary.calls()) {
    const bool is_awaited = call.from > from || call.tone == narration::Tone::Lost;
    offer(is_awaited ? Importance::Result : Importance::Setback, call.to);
  }
  const auto moves = summary.changes().up_to(narration::ChangeTopic::Group, to);
  for (auto move = moves.rbegin(); move != moves.rend() && move->position > from; ++move) {
    const bool is_blocked = move->as<narration::WatcherMoved>()->to == watch::Place::Victim;
    if (is_blocked) offer(Importance::Victim, move->position);
  }
  if (best.first != Importance::None) return best.second;
  const bool ends_on_event = to > 0 && summary.ranks()[to - 1] <= narration::Rank::Story;
  return ends_on_event ? to : summary.stop_before(to);
}

}  // namespace orrery::gui
