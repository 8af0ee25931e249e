#include "script/runs/incremental_save.h"

#include <algorithm>

#include "base/assert.h"
#include "script/runs/run_file.h"

namespace orrery::script {
namespace {

// The approximate size of the action's disk in the saved run.
std::uint64_t bytes_of_disk(const sim::Action& action) {
  const auto* install = get_if<sim::Install>(&action);
  if (install == nullptr) return 0;
  const disk::Disk& disk = install->archive.disk();
  std::uint64_t out = 0;
  for (const std::string& path : disk.paths()) out += disk.stored_size(path).value_or(0);
  return out;
}

sim::World world_at_fork(const sim::Timeline& timeline, sim::BranchId no) {
  if (no == 0) return sim::World(timeline.config());
  sim::Timeline copy = timeline;
  const sim::Branch& branch = timeline.branches()[no];
  check(copy.switch_to(branch.name).has_value(), "a branch is found by its name");
  return copy.world_at(branch.fork);
}

}  // namespace

const sim::Branch& BranchRecorder::owner_of_next(const sim::Timeline& timeline) const {
  const sim::Branch* owner = &timeline.branches()[branch_];
  while (owner->fork > position_) owner = &timeline.branches()[owner->parent];
  return *owner;
}

sim::Action BranchRecorder::next_action(const sim::Timeline& timeline) const {
  const sim::Branch& owner = owner_of_next(timeline);
  return owner.actions[position_ - owner.fork];
}

void BranchRecorder::record_step(const sim::Timeline& timeline) {
  const auto& marks = owner_of_next(timeline).commands;
  auto mark = std::ranges::lower_bound(marks, position_, {}, &sim::CommandMark::at);
  const bool has_line = mark != marks.end() && mark->at == position_;
  if (position_ == from_ && !has_line) recorder_.command("step");
  for (; mark != marks.end() && mark->at == position_; ++mark) recorder_.command(mark->line);
  const sim::Action action = next_action(timeline);
  const auto next = world_.next();
  const bool is_default = next && *next == action;
  const auto done = world_.perform(action);
  check(done.has_value(), "a recorded action can be performed again");
  recorder_.action(sim::to_text(action), is_default, world_.digest());
  ++position_;
}

std::vector<RecordedCommand> BranchRecorder::commands() const {
  RunRecorder copy = recorder_;
  if (position_ == 0) copy.command("step");
  return copy.take().commands;
}

bool IncrementalSave::follow(const sim::Timeline& timeline, std::size_t max_steps) {
  for (sim::BranchId no = 0; no < timeline.branches().size(); ++no) {
    if (no == branches_.size()) {
      branches_.emplace_back(no, timeline.branches()[no].fork, world_at_fork(timeline, no));
    }
    BranchRecorder& branch = branches_[no];
    for (; !branch.has_caught_up(timeline); --max_steps, ++recorded_) {
      if (max_steps == 0) return false;
      has_given_up_ = bytes_of_disk(branch.next_action(timeline)) > largest_disk_;
      if (has_given_up_) return true;
      branch.record_step(timeline);
    }
  }
  return true;
}

SavedRun IncrementalSave::run(const sim::Timeline& timeline, RecordedSetup setup) const {
  check(recorded_ == total_steps(timeline) && branches_.size() == timeline.branches().size(),
        "every step has been recorded");
  const std::vector<sim::Branch>& all = timeline.branches();
  SavedRun out = run_head(timeline.config());
  out.commands = branches_.front().commands();
  if (all.size() == 1 && timeline.at_tip() && setup == RecordedSetup()) return out;
  for (sim::BranchId no = 1; no < all.size(); ++no) {
    out.branches.push_back({.name = all[no].name,
                            .parent = all[all[no].parent].name,
                            .fork = all[no].fork,
                            .commands = branches_[no].commands()});
  }
  out.setup = std::move(setup);
  out.position = {.branch = all[timeline.branch()].name, .step = timeline.position()};
  return out;
}

std::size_t total_steps(const sim::Timeline& timeline) {
  std::size_t out = 0;
  for (const sim::Branch& one : timeline.branches()) out += one.actions.size();
  return out;
}

}  // namespace orrery::script
