#include "narration/run_reader.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "sim/branches.h"
#include "sim/checkpoint_spacing.h"
#include "sim/replay.h"

namespace orrery::narration {
namespace {

std::size_t steps_of_branch(const sim::Timeline& timeline) {
  return timeline.branches()[timeline.branch()].length();
}

// A replayed world duplicates all of the run's data, so it is exchanged for the timeline's equal one: at the cursor,
// and in a long run at some of the checkpoints that the timeline always keeps.
void share_with_timeline(const sim::Timeline& timeline, std::size_t position, sim::World& world) {
  constexpr std::size_t kLongRun = 16 * sim::kDistantInterval;
  const std::size_t length = steps_of_branch(timeline);
  const bool has_checkpoint = position % kLongRun == 0 &&
                              position % sim::checkpoint_interval(length, length, kLongRun) == 0;
  if (position == timeline.position() || has_checkpoint) world = recorded_world(timeline, position);
}

}  // namespace

sim::World recorded_world(const sim::Timeline& timeline, std::size_t position) {
  return position == timeline.position() ? timeline.world()
                                         : sim::Timeline(timeline).world_at(position);
}

KeptSteps kept_steps(const sim::Timeline& old, const sim::Timeline& edited) {
  KeptSteps out{.branch = old.branch()};
  if (old.config() != edited.config()) return out;
  const std::size_t end = std::min(steps_of_branch(old), steps_of_branch(edited));
  for (; out.count < end; ++out.count) {
    const std::size_t step = out.count + 1;
    const sim::Action action = old.action_before(step);
    if (action != edited.action_before(step)) break;
    // The same cuts are one fault if one line makes them, and several if each has its own.
    const bool is_of_link =
        holds_alternative<sim::Cut>(action) || holds_alternative<sim::HealLink>(action);
    if (is_of_link && sim::begins_line(old, step) != sim::begins_line(edited, step)) break;
  }
  return out;
}

RunReader::RunReader(const RunReader& other) = default;
RunReader::RunReader(RunReader&& other) noexcept = default;
RunReader& RunReader::operator=(const RunReader& other) = default;
RunReader& RunReader::operator=(RunReader&& other) noexcept = default;
RunReader::~RunReader() = default;

// A command that replaces the timeline may report its progress before the readers are replaced too.
std::size_t RunReader::steps_on(const sim::Timeline& timeline) const {
  if (branch_ >= timeline.branches().size()) return 0;
  return std::min(steps_, sim::common_past(timeline, branch_, timeline.branch()));
}

void RunReader::rewind(const sim::Timeline& timeline, std::size_t position) {
  has_begun_ = true;
  steps_ = restart_point(position);
  world_ = recorded_world(timeline, steps_);
  forget_after(steps_, *world_);
}

void RunReader::enter_branch(const sim::Timeline& timeline) {
  const std::size_t common = steps_on(timeline);
  branch_ = timeline.branch();
  if (!has_begun_ || common < steps_) rewind(timeline, common);
}

void RunReader::move_to(const sim::Timeline& edited, const KeptSteps& kept) {
  const std::size_t common = branch_ == kept.branch ? kept.count : 0;
  branch_ = edited.branch();
  world_.reset();
  if (common < steps_) rewind(edited, common);
}

void RunReader::skip_to(std::size_t position) {
  steps_ = position;
  world_.reset();
}

const sim::World& RunReader::last_world(const sim::Timeline& timeline) {
  enter_branch(timeline);
  if (!world_) world_ = recorded_world(timeline, steps_);
  return *world_;
}

bool RunReader::follow(const sim::Timeline& timeline, std::size_t max_steps, Others others) {
  enter_branch(timeline);
  const std::size_t length = steps_of_branch(timeline);
  read_to(timeline, steps_ + std::min(max_steps, length - steps_), others);
  return steps_ == length;
}

bool RunReader::follow_to(const sim::Timeline& timeline, std::size_t position,
                          const ProgressCallback& progress_callback, Others others) {
  constexpr std::size_t kStepsPerReport = 256;
  enter_branch(timeline);
  while (steps_ < position) {
    if (!progress_callback.lasts(steps_, position)) return false;
    read_to(timeline, std::min(steps_ + kStepsPerReport, position), others);
  }
  return true;
}

void RunReader::read_to(const sim::Timeline& timeline, std::size_t end, Others others) {
  if (end <= steps_) return;
  // After a switch of branches, some readers resume a little before the fork.
  RunReader* first = this;
  for (RunReader* other : others) {
    other->enter_branch(timeline);
    if (other->steps_ < first->steps_ && other->steps_ + sim::kDistantInterval >= steps_)
      first = other;
  }
  (void)first->last_world(timeline);
  sim::World world = *std::exchange(first->world_, std::nullopt);
  std::vector<RunReader*> readers;
  const auto join = [&](RunReader* reader, std::size_t position) {
    if (reader->steps_ != position || std::ranges::contains(readers, reader)) return;
    reader->world_.reset();
    readers.push_back(reader);
  };
  for (std::size_t position = first->steps_; position < end; ++position) {
    if (readers.size() <= others.size()) {
      join(this, position);
      for (RunReader* other : others) join(other, position);
    }
    read_step(timeline, position + 1, world, readers);
  }
  for (RunReader* reader : readers) reader->world_ = world;
}

void RunReader::read_step(const sim::Timeline& timeline, std::size_t position, sim::World& world,
                          Others readers) {
  const sim::Action action = timeline.action_before(position);
  Needs needs = Needs::Nothing;
  for (RunReader* reader : readers) {
    needs = std::max(needs, reader->needs_);
    reader->before_step(world, action);
  }
  std::optional<sim::World> before;
  if (needs != Needs::Nothing) before = world;
  std::vector<std::string> notes;
  const bool wants_notes = needs == Needs::WorldBeforeAndNotes;
  if (sim::reads_large_store(world, action) || (position == timeline.position() && !wants_notes)) {
    sim::walk_on(timeline, position - 1, world);
  } else {
    check(world.perform(action, wants_notes ? &notes : nullptr).has_value(),
          "a recorded action can be performed again");
  }
  const ReadStep step{timeline, position, action, before ? &*before : nullptr, world, notes};
  for (RunReader* reader : readers) {
    reader->read(step);
    reader->steps_ = position;
  }
  share_with_timeline(timeline, position, world);
}

}  // namespace orrery::narration
