#include "script/scenario/branch_rebuilding.h"

#include <algorithm>
#include <map>
#include <string>

namespace orrery::scenario {
namespace {

constexpr std::size_t kStepsBetweenLooks = 64;

sim::Action action_of(const sim::Timeline& timeline, sim::BranchId id, std::size_t index) {
  const std::vector<sim::Branch>& all = timeline.branches();
  while (index < all[id].fork) id = all[id].parent;
  return all[id].actions[index - all[id].fork];
}

// By the position at which each begins.
std::map<std::size_t, std::string> commands_on(const sim::Timeline& timeline, sim::BranchId id) {
  std::map<std::size_t, std::string> out;
  for (std::size_t end = SIZE_MAX; end > 0; id = timeline.branches()[id].parent) {
    for (const sim::CommandMark& mark : timeline.branches()[id].commands) {
      if (mark.at < end) out[mark.at] = mark.line;
    }
    end = std::min(end, timeline.branches()[id].fork);
  }
  return out;
}

// Takes the origin's steps from the cursor on.
Result<void> copy_steps(const script::Interpreter::BranchOrigin& origin, sim::Timeline& out,
                        const ProgressCallback& progress) {
  const sim::Timeline& source = origin.run->timeline();
  const std::map<std::size_t, std::string> commands = commands_on(source, origin.branch);
  const std::size_t first = out.position();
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

}  // namespace

std::size_t common_steps(const sim::Timeline& a, sim::BranchId of_a, const sim::Timeline& b,
                         sim::BranchId of_b) {
  const std::size_t most = std::min(a.branches()[of_a].length(), b.branches()[of_b].length());
  std::size_t out = 0;
  while (out < most && action_of(a, of_a, out) == action_of(b, of_b, out)) ++out;
  return out;
}

Result<sim::Timeline> rebuilt(const sim::Timeline& old, const sim::WorldConfig& config,
                              const BranchOrigins& origins, const std::vector<BranchStart>& starts,
                              const ProgressCallback& progress) {
  const sim::Timeline& root = origins.front().run->timeline();
  const bool has_root = root.branches().size() == 1 && root.config() == config;
  sim::Timeline out = has_root ? root : sim::Timeline(config);
  Result<void> done = has_root ? Result<void>() : copy_steps(origins.front(), out, progress);
  for (sim::BranchId no = 1; done && no < origins.size(); ++no) {
    const BranchStart& start = starts[no];
    const std::size_t common =
        common_steps(out, start.parent, origins[no].run->timeline(), origins[no].branch);
    done = out.switch_to(old.branches()[start.parent].name)
               .and_then([&] { return out.jump(std::min(start.fork, common)); })
               .and_then([&] { return out.start_branch(old.branches()[no].name); })
               .and_then([&] { return copy_steps(origins[no], out, progress); });
  }
  if (done && out.branch() != old.branch()) done = out.switch_to(old.branches()[old.branch()].name);
  if (!done) return fail(done.error());
  return out;
}

}  // namespace orrery::scenario
