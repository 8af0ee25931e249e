#include "script/console/runs/incremental_save.h"

#include <algorithm>

#include "base/assert.h"
#include "script/console/runs/run_file.h"

namespace orrery::script {
namespace {

// The branch that owns the step after this position: the current branch or one of its ancestors.
const sim::Branch& owner_of(const sim::Timeline& timeline, std::size_t position) {
  sim::BranchNo branch = timeline.branch();
  while (timeline.branches()[branch].fork > position) branch = timeline.branches()[branch].parent;
  return timeline.branches()[branch];
}

// The approximate size of the action's disk in the saved run.
std::uint64_t bytes_of_disk(const sim::Action& action) {
  const auto* install = get_if<sim::Install>(&action);
  if (install == nullptr) return 0;
  const disk::Disk& disk = install->archive.disk();
  std::uint64_t out = 0;
  for (const std::string& path : disk.paths()) out += disk.stored_size(path).value_or(0);
  return out;
}

}  // namespace

void IncrementalSave::begin(const sim::Timeline& timeline) {
  world_.emplace(timeline.config());
  branch_ = timeline.branch();
  position_ = 0;
  has_given_up_ = false;
  recorder_ = RunRecorder(run_head(timeline.config()));
}

bool IncrementalSave::follow(const sim::Timeline& timeline, std::size_t most) {
  if (!world_ || branch_ != timeline.branch()) begin(timeline);
  const std::size_t length = timeline.branches()[branch_].length();
  const std::size_t end = length - position_ > most ? position_ + most : length;
  for (; position_ < end; ++position_) {
    const sim::Action& action = timeline.action_before(position_ + 1);
    has_given_up_ = bytes_of_disk(action) > largest_disk_;
    if (has_given_up_) return true;
    const auto& marks = owner_of(timeline, position_).commands;
    auto mark = std::ranges::lower_bound(marks, position_, {}, &sim::CommandMark::at);
    const bool has_line = mark != marks.end() && mark->at == position_;
    if (position_ == 0 && !has_line) recorder_.command("step");
    for (; mark != marks.end() && mark->at == position_; ++mark) recorder_.command(mark->line);
    const auto next = world_->next();
    const bool is_default = next && *next == action;
    const auto done = world_->perform(action);
    check(done.has_value(), "a recorded action can be performed again");
    recorder_.action(sim::to_text(action), is_default, world_->digest());
  }
  return position_ == length;
}

SavedRun IncrementalSave::run() const {
  RunRecorder copy = recorder_;
  if (position_ == 0) copy.command("step");
  return copy.take();
}

}  // namespace orrery::script
