#include "sim/timeline.h"

#include <algorithm>
#include <bit>
#include <optional>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "sim/checkpoint_spacing.h"
#include "sim/replay.h"
#include "sim/students_code.h"

namespace orrery::sim {
namespace {

// Within kNearSpan of the cursor there is a checkpoint every kNear actions, so a step back replays at most that many.
// Farther away they are at least kFar apart (checkpoint_spacing.h).
constexpr std::size_t kNear = 32;
constexpr std::size_t kFar = kDistantInterval;
constexpr std::size_t kNearSpan = 2048;

// The spacing of checkpoints. Unsent messages pile up while a member's Raft lane is held, and each checkpoint has a
// copy of them, so the more there are, the fewer checkpoints are kept.
struct Grid {
  std::size_t near = kNear;
  std::size_t far = kFar;
  std::size_t span = kNearSpan;
};

Grid grid_for(const World& world) {
  std::size_t unsent = 0;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::Member& member = world.member(no);
    if (member.up()) unsent = std::max(unsent, member.running().raft.state().messages.size());
  }
  const std::size_t near = std::max(kNear, std::bit_ceil(unsent) / 2);
  return {.near = near, .far = std::max(kFar, 8 * near), .span = std::max(kNearSpan, 2 * near)};
}

bool is_on_grid(const Grid& grid, std::size_t at, std::size_t focus, std::size_t length) {
  const std::size_t distance = std::max(at, focus) - std::min(at, focus);
  return distance <= grid.span || at % checkpoint_interval(distance, length, grid.far) == 0;
}

}  // namespace

Timeline::Timeline(const WorldConfig& config) : Timeline(config, World(config)) {}

Timeline Timeline::continuing(const World& world) {
  return {world.config(), world};
}

Timeline::Timeline(WorldConfig config, World start)
    : config_(std::move(config)), world_(std::move(start)) {
  branches_.push_back(
      Branch{.name = "main", .parent = 0, .fork = 0, .actions = {}, .commands = {}});
  checkpoints_.emplace_back();
  checkpoints_[0].put(0, world_);
}

[[gnu::weak]] bool has_students_code() {
  return false;
}

Action Timeline::action_at(BranchId branch, std::size_t index) const {
  while (index < branches_[branch].fork) branch = branches_[branch].parent;
  return branches_[branch].actions[index - branches_[branch].fork];
}

Action Timeline::action_before(std::size_t position) const {
  check(position >= 1 && position <= branches_[branch_].length(),
        "an action is recorded at this step");
  return action_at(branch_, position - 1);
}

Result<void> Timeline::perform(const Action& action, std::vector<std::string>* notes) {
  // History is never overwritten. An action in the past starts a branch, but only once it has succeeded.
  std::optional<World> past;
  if (!at_tip()) past = world_;
  try {
    const auto done = world_.perform(action, notes);
    if (!done) return done;
  } catch (const ContractViolation& violation) {
    world_ = past ? *past : world_at(position_);
    return fail(Errc::Internal,
                text("{}; the step was undone: {}", whose_error(), violation.what()));
  }
  if (past) {
    std::swap(world_, *past);
    const auto forked = start_branch("");
    check(forked.has_value(), "an unused branch name can be generated");
    std::swap(world_, *past);
  }
  branches_[branch_].actions.push_back(action);
  ++position_;
  place_checkpoint();
  return {};
}

void Timeline::begin_command(std::string line) {
  auto& commands = branches_[branch_].commands;
  if (!at_tip())
    return;  // the branch that the command may start gets its mark from perform's caller
  commands.push_back({.at = position_, .line = std::move(line)});
}

void Timeline::mark_last(std::string line) {
  check(at_tip() && position_ > 0, "the current step is the last of a non-empty branch");
  branches_[branch_].commands.push_back({.at = position_ - 1, .line = std::move(line)});
}

bool Timeline::has_branch(std::string_view name) const {
  return std::ranges::any_of(branches_, [&](const Branch& branch) { return branch.name == name; });
}

Result<void> Timeline::start_branch(std::string name) {
  if (name.empty()) {
    name = text("at-{}", position_);
    for (int n = 2; has_branch(name); ++n) name = text("at-{}.{}", position_, n);
  }
  if (has_branch(name)) {
    return fail(Errc::InvalidState, text("a branch named {} already exists", name));
  }
  // If the cursor is before this branch's own fork, the parent is the ancestor that owns that position.
  BranchId parent = branch_;
  while (position_ < branches_[parent].fork) parent = branches_[parent].parent;
  branches_.push_back(Branch{
      .name = std::move(name), .parent = parent, .fork = position_, .actions = {}, .commands = {}});
  checkpoints_.emplace_back();
  checkpoints_.back().put(position_, world_);
  branch_ = branches_.size() - 1;
  return {};
}

void Timeline::take_branch(const Timeline& other, BranchId taken, BranchId parent) {
  Branch branch = other.branches_[taken];
  check(branch.fork <= branches_[parent].length(), "a branch forks within its parent");
  while (branch.fork < branches_[parent].fork) parent = branches_[parent].parent;
  branch.parent = parent;
  branches_.push_back(std::move(branch));
  checkpoints_.push_back(other.checkpoints_[taken]);
}

Result<void> Timeline::switch_to(std::string_view name) {
  for (BranchId no = 0; no < branches_.size(); ++no) {
    if (branches_[no].name != name) continue;
    const std::size_t tip = branches_[no].length();
    branch_ = no;
    world_ = world_at(tip);
    position_ = tip;
    return {};
  }
  return fail(Errc::NotFound, text("there is no branch named {}", name));
}

Result<void> Timeline::jump(std::size_t position) {
  const std::size_t length = branches_[branch_].length();
  if (position > length) {
    return fail(Errc::OutOfRange,
                text("step {} is beyond the end of this timeline branch, whose last step is {}",
                     position, length));
  }
  if (position == position_ + 1) {
    const auto done = world_.perform(action_at(branch_, position_));
    check(done.has_value(), "a recorded action can be performed again");
  } else if (position != position_) {
    world_ = world_at(position);
  }
  position_ = position;
  return {};
}

World Timeline::world_at(std::size_t position) {
  BranchId holder = branch_;
  while (position < branches_[holder].fork) holder = branches_[holder].parent;
  auto& checkpoints = checkpoints_[holder];
  auto nearest = checkpoints.upper_bound(position);
  check(nearest != checkpoints.begin(), "every branch has a checkpoint at its beginning");
  --nearest;
  std::size_t at = nearest->first;
  World world = nearest->second;
  const std::size_t known = checkpoints.size();
  const std::size_t length = branches_[holder].length();
  while (at < position) {
    const Action action = action_at(holder, at++);
    const auto done = world.perform(action);
    check(done.has_value(), "a recorded action can be performed again");
    const bool is_due = at % kNear == 0 && at % grid_for(world).near == 0 &&
                        is_on_grid(grid_for(world), at, position, length);
    if (is_due || reads_large_store(world, action)) checkpoints.put(at, world);
  }
  if (checkpoints.size() > known) thin(holder, position);
  return world;
}

void Timeline::place_checkpoint() {
  if (keeps_few_ && position_ % kFar != 0) return;
  const bool is_due = position_ % kNear == 0 && position_ % grid_for(world_).near == 0;
  if (!is_due && !reads_large_store(world_, action_before(position_))) return;
  checkpoints_[branch_].put(position_, world_);
  if (position_ % kFar == 0) thin(branch_, position_);
}

// The branch's first checkpoint always stays, and so do those that would take long to rebuild.
void Timeline::thin(BranchId branch, std::size_t focus) {
  Checkpoints& checkpoints = checkpoints_[branch];
  const Grid grid = grid_for(world_);
  if (checkpoints.size() < grid.span / grid.near + 2) return;
  const std::size_t length = branches_[branch].length();
  std::vector<std::size_t> superfluous;
  for (const auto& [at, world] : checkpoints) {
    if (at == branches_[branch].fork) continue;
    if (is_on_grid(grid, at, position_, length) || is_on_grid(grid, at, focus, length)) continue;
    if (!reads_large_store(world, action_at(branch, at - 1))) superfluous.push_back(at);
  }
  for (const std::size_t at : superfluous) checkpoints.erase(at);
}

std::size_t Timeline::checkpoint_count() const {
  std::size_t count = 0;
  for (const auto& checkpoints : checkpoints_) count += checkpoints.size();
  return count;
}

}  // namespace orrery::sim
