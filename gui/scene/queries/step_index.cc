#include "gui/scene/queries/step_index.h"

#include <algorithm>
#include <ranges>

#include "base/overloaded.h"
#include "sim/branches.h"

namespace orrery::scene {
namespace {

std::uint8_t owner_of(const server::Address& address) {
  return address.kind == server::Address::Kind::Member ? static_cast<std::uint8_t>(address.no)
                                                       : std::uint8_t{0};
}

std::uint8_t number(std::uint32_t member) {
  return static_cast<std::uint8_t>(member);
}

// The steps that two branches share; a branch of another timeline's shares none.
std::size_t shared_steps(const sim::Timeline& timeline, sim::BranchId a, sim::BranchId b) {
  return a >= timeline.branches().size() ? 0 : sim::common_past(timeline, a, b);
}

}  // namespace

StepMark mark_of(const sim::Action& action) {
  return visit(
      Overloaded{
          [](const sim::Deliver& a) { return StepMark{owner_of(a.message.to), StepKind::Message}; },
          [](const sim::Drop& a) { return StepMark{owner_of(a.message.to), StepKind::Fault}; },
          [](const sim::Duplicate& a) { return StepMark{owner_of(a.message.to), StepKind::Fault}; },
          [](const sim::RunLane& a) {
            const bool tick = a.lane.kind == server::LaneKind::Node;
            return StepMark{number(a.member), tick ? StepKind::Tick : StepKind::Lane};
          },
          [](const sim::Submit&) { return StepMark{0, StepKind::Client}; },
          [](const sim::ClientTimeout&) { return StepMark{0, StepKind::Client}; },
          [](const sim::ClientWake&) { return StepMark{0, StepKind::Client}; },
          [](const sim::Crash& a) { return StepMark{number(a.member), StepKind::Fault}; },
          [](const sim::Restart& a) { return StepMark{number(a.member), StepKind::Fault}; },
          [](const sim::Join& a) { return StepMark{number(a.member), StepKind::Fault}; },
          [](const sim::Install& a) { return StepMark{number(a.member), StepKind::Fault}; },
          [](const sim::SetClock& a) { return StepMark{number(a.member), StepKind::Fault}; },
          [](const sim::FixBug&) { return StepMark{0, StepKind::Fault}; },
          [](const sim::SetFlags&) { return StepMark{0, StepKind::Fault}; },
          [](const sim::SetRule& a) { return StepMark{number(a.member), StepKind::Fault}; },
          [](const sim::MemberFault& a) { return StepMark{number(a.member), StepKind::Fault}; },
          [](const sim::SetLink& a) { return StepMark{owner_of(a.from), StepKind::Fault}; },
          [](const sim::Cut& a) { return StepMark{owner_of(a.from), StepKind::Fault}; },
          [](const sim::HealLink& a) { return StepMark{owner_of(a.from), StepKind::Fault}; },
          [](const sim::SetSelect& a) { return StepMark{number(a.member), StepKind::Order}; },
          [](const sim::Hold&) { return StepMark{0, StepKind::Order}; },
          [](const sim::ReleaseHold&) { return StepMark{0, StepKind::Order}; },
          [](const sim::Arrive& a) { return StepMark{number(a.member), StepKind::Message}; },
          [](const sim::Reply& a) { return StepMark{number(a.member), StepKind::Lane}; },
          [](const sim::Wait&) { return StepMark{0, StepKind::Order}; },
          [](const sim::Delay&) { return StepMark{0, StepKind::Order}; },
      },
      action);
}

void StepIndex::update(const sim::Timeline& timeline) {
  const sim::BranchId branch = timeline.branch();
  const std::size_t length = timeline.branches()[branch].length();
  const std::size_t kept = std::min(marks_.size(), shared_steps(timeline, branch_, branch));
  marks_.resize(kept);
  std::erase_if(turns_, [&](const Turn& turn) { return turn.at >= kept; });
  while (!pauses_.empty() && pauses_.back().position > kept) pauses_.pop_back();
  while (!watch_starts_.empty() && watch_starts_.back() > kept) watch_starts_.pop_back();
  static std::uint64_t epochs = 0;
  if (epoch_ == 0 || branch_ != branch) epoch_ = ++epochs;
  branch_ = branch;
  for (std::size_t at = kept; at < length; ++at) {
    const sim::Action& action = timeline.action_before(at + 1);
    marks_.push_back(mark_of(action));
    if (const auto* crash = get_if<sim::Crash>(&action)) {
      turns_.push_back({at, crash->member, true});
    } else if (const auto* install = get_if<sim::Install>(&action)) {
      turns_.push_back({at, install->member});
    } else if (const auto* restart = get_if<sim::Restart>(&action)) {
      turns_.push_back({at, restart->member});
    } else if (const auto* submit = get_if<sim::Submit>(&action)) {
      note_command(*submit, at + 1);
    }
  }
}

void StepIndex::note_command(const sim::Submit& submit, std::size_t position) {
  if (holds_alternative<client::BeginWatch>(submit.command)) watch_starts_.push_back(position);
  if (const auto* pause = get_if<client::PauseWatch>(&submit.command)) {
    pauses_.push_back({position, submit.client, pause->name, pause->paused});
  }
}

std::optional<std::size_t> StepIndex::crashed_at(std::uint32_t member, std::size_t position) const {
  const auto newest_first = turns_ | std::views::reverse;
  const auto last = std::ranges::find_if(
      newest_first, [&](const Turn& turn) { return turn.member == member && turn.at < position; });
  if (last == newest_first.end() || !last->is_crash) return std::nullopt;
  return last->at + 1;
}

std::optional<std::size_t> StepIndex::paused_at(std::string_view watch,
                                                std::size_t position) const {
  const auto newest_first = pauses_ | std::views::reverse;
  const auto last = std::ranges::find_if(newest_first, [&](const ReaderPause& one) {
    return one.watch == watch && one.position <= position;
  });
  if (last == newest_first.end() || !last->paused) return std::nullopt;
  return last->position;
}

}  // namespace orrery::scene
