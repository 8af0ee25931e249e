#include "script/scenario/branch_rebuilding.h"

#include <algorithm>
#include <map>
#include <string>

#include "sim/branches.h"

namespace orrery::scenario {
namespace {

constexpr std::size_t kStepsBetweenLooks = 64;

sim::Action action_of(const sim::Timeline& timeline, sim::BranchId id, std::size_t index) {
  const std::vector<sim::Branch>& all = timeline.branches();
  while (index < all[id].fork) id = all[id].parent;
  return all[id].actions[index - all[id].fork];
}

// By the position at which each begins, from the command that took the step after `first` on.
std::map<std::size_t, std::string> commands_on(const sim::Timeline& timeline, sim::BranchId id,
                                               std::size_t first) {
  std::map<std::size_t, std::string> out;
  for (std::size_t end = SIZE_MAX; end > 0; id = timeline.branches()[id].parent) {
    const auto& commands = timeline.branches()[id].commands;
    auto mark = std::ranges::lower_bound(commands, end, {}, &sim::CommandMark::at);
    while (mark != commands.begin()) {
      --mark;
      out.try_emplace(mark->at, mark->line);
      if (mark->at <= first) return out;
    }
    end = std::min(end, timeline.branches()[id].fork);
  }
  return out;
}

// Takes the origin's steps from the cursor on.
Result<void> copy_steps(const script::Interpreter::BranchOrigin& origin, sim::Timeline& out,
                        const ProgressCallback& progress) {
  const sim::Timeline& source = origin.run->timeline();
  const std::size_t first = out.position();
  const std::map<std::size_t, std::string> commands = commands_on(source, origin.branch, first);
  const std::size_t length = source.branches()[origin.branch].length();
  for (std::size_t at = first; at < length; ++at) {
    if (at % kStepsBetweenLooks == 0 && !progress.lasts(at, length)) return fail(Errc::Budget);
    if (const auto next = commands.upper_bound(at); next != commands.begin()) {
      const auto& [begin, command] = *std::prev(next);
      if (begin == at || at == first) out.begin_command(command);
    }
    if (auto done = out.perform(action_of(source, origin.branch, at)); !done) return done;
  }
  return {};
}

struct BranchOf {
  const sim::Timeline& timeline;
  sim::BranchId id = 0;

  std::size_t length() const { return timeline.branches()[id].length(); }
};

// requires: the branches have their first `known` steps in common
std::size_t common_steps_within(BranchOf a, BranchOf b, std::size_t known, std::size_t most) {
  most = std::min({most, a.length(), b.length()});
  std::size_t out = std::min(known, most);
  while (out < most && action_of(a.timeline, a.id, out) == action_of(b.timeline, b.id, out)) ++out;
  return out;
}

// A run that has played a branch's lines again has no other branch.
bool keeps_its_steps(const script::Interpreter::BranchOrigin& origin) {
  return origin.run->timeline().branches().size() > 1;
}

// For each branch that keeps its steps, an earlier such branch and the steps that the two share. When a parent is
// edited, its first child takes over the parent's old steps. The other children fork from their siblings, so that those
// steps are played and stored only once.
std::vector<BranchStart> unchanged_starts(const sim::Timeline& old, const BranchOrigins& origins) {
  std::vector<BranchStart> out(origins.size());
  std::map<sim::BranchId, BranchStart> latest_children;  // by the edited parent
  for (sim::BranchId no = 1; no < origins.size(); ++no) {
    const sim::Branch& branch = old.branches()[no];
    if (!keeps_its_steps(origins[no])) continue;
    if (keeps_its_steps(origins[branch.parent])) {
      out[no] = {branch.parent, branch.fork};
      continue;
    }
    BranchStart& sibling = latest_children[branch.parent];
    out[no] = {sibling.parent, std::min(sibling.fork, branch.fork)};
    if (branch.fork > sibling.fork) sibling = {no, branch.fork};
  }
  return out;
}

// The branch forks from its own parent, unless it shares more steps with the unchanged branch.
BranchStart start_in(const sim::Timeline& out, BranchOf origin, const BranchStart& own,
                     const BranchStart& unchanged) {
  const std::size_t known =
      std::min(unchanged.fork, sim::common_past(out, unchanged.parent, own.parent));
  const std::size_t common = common_steps_within({out, own.parent}, origin, known, own.fork);
  return common >= unchanged.fork ? BranchStart{own.parent, common} : unchanged;
}

}  // namespace

std::size_t common_steps(const sim::Timeline& a, sim::BranchId of_a, const sim::Timeline& b,
                         sim::BranchId of_b) {
  return common_steps_within({a, of_a}, {b, of_b}, 0, SIZE_MAX);
}

Result<sim::Timeline> rebuilt(const sim::Timeline& old, const sim::WorldConfig& config,
                              const BranchOrigins& origins, const std::vector<BranchStart>& starts,
                              const ProgressCallback& progress) {
  const sim::Timeline& root = origins.front().run->timeline();
  const bool has_root = root.branches().size() == 1 && root.config() == config;
  sim::Timeline out = has_root ? root : sim::Timeline(config);
  Result<void> done = has_root ? Result<void>() : copy_steps(origins.front(), out, progress);
  const std::vector<BranchStart> unchanged = unchanged_starts(old, origins);
  for (sim::BranchId no = 1; done && no < origins.size(); ++no) {
    const sim::Timeline& source = origins[no].run->timeline();
    const BranchStart start =
        start_in(out, {source, origins[no].branch}, starts[no], unchanged[no]);
    if (keeps_its_steps(origins[no]) && source.branches()[no].fork == start.fork &&
        source.config() == config) {
      out.take_branch(source, no, start.parent);
      continue;
    }
    done = out.switch_to(old.branches()[start.parent].name)
               .and_then([&] { return out.jump(start.fork); })
               .and_then([&] { return out.start_branch(old.branches()[no].name); })
               .and_then([&] { return copy_steps(origins[no], out, progress); });
  }
  if (done && out.branch() != old.branch()) done = out.switch_to(old.branches()[old.branch()].name);
  if (!done) return fail(done.error());
  return out;
}

}  // namespace orrery::scenario
