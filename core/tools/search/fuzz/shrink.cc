#include "search/fuzz/shrink.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/containers/counting.h"
#include "search/fuzz/delta_debugging.h"
#include "search/fuzz/line_placeholders.h"
#include "search/fuzz/line_simplification.h"
#include "search/fuzz/scenario_player.h"
#include "sim/external_node/go_raft.h"
#include "sim/invariants/program_diagnostics.h"
#include "sim/world_lookups.h"

namespace orrery::fuzz {
namespace {

using ScenarioLines = std::vector<ScenarioLine>;

// Parsing a line and copying the world take about as long as this many steps.
constexpr std::uint64_t kStepsPerLine = 10;
// The pass that removes two lines at once is quadratic.
constexpr std::size_t kMaxLinesForPairs = 40;
constexpr std::size_t kMaxNamedMembers = 9;

// Renames the members of a scenario's lines, so that the member that led when a line was last played is the one that
// leads now.
class MemberRenaming {
 public:
  MemberRenaming() : names_(counting(kMaxNamedMembers + 1, 0U)) {}

  // Returns whether the leader differs.
  bool follow(const ScenarioLine& line, std::uint32_t leader) {
    if (line.leader == 0 || leader == 0 || std::max(line.leader, leader) > kMaxNamedMembers)
      return false;
    if (names_[line.leader] == leader) return false;
    std::swap(names_[line.leader], *std::ranges::find(names_, leader));
    return true;
  }

  ScenarioLine renamed(ScenarioLine line) const {
    line.command = with_members_renamed(std::move(line.command), names_);
    line.wait.member = names_[line.wait.member];
    line.wait.peer = names_[line.wait.peer];
    return line;
  }

 private:
  std::vector<std::uint32_t> names_;
};

class Shrinker {
 public:
  Shrinker(FuzzFind find, std::uint64_t budget, const ProgressCallback& progress_callback)
      : best_(std::move(find)),
        cost_(reading_cost(best_.scenario)),
        budget_(budget),
        progress_callback_(progress_callback) {}

  FuzzFind shrunk() && {
    // The first replay leaves the checkpoints.
    ++cost_;
    if (!tries(best_.scenario.config, lines(), 0)) return std::move(best_);
    if (!best_.scenario.config.program.empty()) {
      shrink_for_programs();
      return std::move(best_);
    }
    for (std::uint64_t before = 0; before != cost_ && goes_on();) {
      before = cost_;
      remove_lines(RemovalGroups::Overlapping);
      simplify_config();
      simplify_lines();
      if (before == cost_) merge_neighbors();
      if (before == cost_) remove_pairs();
    }
    return std::move(best_);
  }

 private:
  struct Replay {
    FuzzScenario scenario;
    std::vector<CheckedRun> checkpoints;  // before each line that was played, and at the end
    bool has_other_leader = false;
  };

  const ScenarioLines& lines() const { return best_.scenario.lines; }

  bool goes_on() {
    const std::uint64_t all = budget();
    is_canceled_ = is_canceled_ || !progress_callback_.lasts(std::min(player_.work(), all), all);
    return !is_canceled_ && player_.work() < all;
  }

  // A long run of a Go Raft uses up the budget in a few dozen replays, which can leave it too long to read.
  std::uint64_t budget() const {
    constexpr std::size_t kLongestScript = 25;
    constexpr std::uint64_t kOvertime = 5;
    const bool is_long =
        lines().size() > kLongestScript && external_node::is_go_raft(best_.scenario.config.program);
    return is_long ? kOvertime * budget_ : budget_;
  }

  // The first `same` lines are those of the best scenario.
  Replay replay(const sim::WorldConfig& config, const ScenarioLines& candidate, std::size_t same,
                bool renames) {
    Replay out{{config, {candidate.begin(), candidate.begin() + static_cast<std::ptrdiff_t>(same)}},
               {}};
    CheckedRun run = same == 0 ? CheckedRun(config, best_.invariants) : checkpoints_[same];
    MemberRenaming renaming;
    for (std::size_t at = same; at < candidate.size() && !run.found() && goes_on(); ++at) {
      const std::uint32_t leader = sim::leader_number(run.world());
      out.has_other_leader = renaming.follow(candidate[at], leader) || out.has_other_leader;
      ScenarioLine line = renames ? renaming.renamed(candidate[at]) : candidate[at];
      // Without the line that waited for a leader, a request has to wait for one itself.
      const bool is_request = line.wait.kind == WaitKind::None && line.limit != Nanos(0);
      if (is_request && leader == 0 && config.program.empty())
        line.limit = std::max(line.limit, seconds(3));
      out.checkpoints.push_back(run);
      player_.work() += kStepsPerLine;
      auto played = player_.play(run, std::move(line));
      if (played) {
        out.scenario.lines.push_back(*std::move(played));
      } else {
        out.checkpoints.pop_back();
      }
    }
    run.check_at_rest();
    if (best_.violation.invariant == "Progress") run.check_progress();
    out.checkpoints.push_back(std::move(run));
    return out;
  }

  bool accepts(Replay& replayed, std::size_t same) {
    const CheckedRun& run = replayed.checkpoints.back();
    if (!run.found() || run.found()->invariant != best_.violation.invariant) return false;
    if (invariants::failure_kind(*run.found()) != invariants::failure_kind(best_.violation))
      return false;
    const std::uint64_t cost = reading_cost(replayed.scenario);
    if (cost >= cost_) return false;
    cost_ = cost;
    best_ = {std::move(replayed.scenario), best_.invariants, *run.found(), run.world().steps(),
             run.first_warning()};
    checkpoints_.erase(checkpoints_.begin() + static_cast<std::ptrdiff_t>(same),
                       checkpoints_.end());
    std::ranges::move(replayed.checkpoints, std::back_inserter(checkpoints_));
    return true;
  }

  bool tries(const sim::WorldConfig& config, const ScenarioLines& candidate, std::size_t same) {
    if (!goes_on()) return false;
    Replay plain = replay(config, candidate, same, false);
    if (accepts(plain, same)) return true;
    if (!plain.has_other_leader) return false;
    Replay renamed = replay(config, candidate, same, true);
    return accepts(renamed, same);
  }

  // Replaces `count` lines from `at` on.
  bool tries_instead(std::size_t at, std::size_t count, const ScenarioLines& instead) {
    if (!goes_on() || at + count > lines().size()) return false;
    ScenarioLines candidate = lines();
    const auto first = candidate.begin() + static_cast<std::ptrdiff_t>(at);
    candidate.insert(candidate.erase(first, first + static_cast<std::ptrdiff_t>(count)),
                     instead.begin(), instead.end());
    return tries(best_.scenario.config, candidate, at);
  }

  // A step of an external node costs a hundred times as much as one of the built-in etcd, so the thorough passes run
  // only while the script is too long to read. Requests keep their flags, without which they would share a client.
  void shrink_for_programs() {
    constexpr std::size_t kReadableLines = 20;
    if (external_node::is_go_raft(best_.scenario.config.program)) wait_instead_of_last_lines();
    for (std::uint64_t before = 0; before != cost_ && goes_on();) {
      before = cost_;
      remove_lines(RemovalGroups::Disjoint);
      if (before != cost_ || lines().size() <= kReadableLines) continue;
      remove_lines(RemovalGroups::Overlapping);
      if (before == cost_) remove_pairs();
    }
    for (std::size_t at = 0; at < lines().size();) {
      ScenarioLine fewer = lines()[at];
      fewer.times /= 2;
      if (fewer.times == 0 || !tries_instead(at, 1, {fewer})) ++at;
    }
  }

  // A deadlock is reported seconds after it began. The lines in between only let that time pass, yet none can be
  // removed alone. The wait that replaces them also has time to spare for later removals.
  void wait_instead_of_last_lines() {
    if (!invariants::is_hang(best_.violation)) return;
    // The bridge reports a cycle of locks after one second, and any other wait after eight.
    for (const Nanos limit : {seconds(2), seconds(10)}) {
      const ScenarioLine wait{.wait = {WaitKind::Time}, .limit = limit};
      const std::size_t before = lines().size();
      for (std::size_t low = 0, high = before; low < high;) {
        const std::size_t kept = (low + high) / 2;
        if (tries_instead(kept, lines().size() - kept, {wait})) {
          high = kept;
        } else {
          low = kept + 1;
        }
      }
      if (lines().size() < before) return;
    }
  }

  void remove_lines(RemovalGroups groups) {
    remove_groups(
        groups, [&] { return lines().size(); }, [&] { return goes_on(); },
        [&](std::size_t at, std::size_t count) { return tries_instead(at, count, {}); });
  }

  // A fault and its repair may be needless only together.
  void remove_pairs() {
    for (std::size_t first = 0; first < lines().size() && lines().size() <= kMaxLinesForPairs;
         ++first) {
      for (std::size_t second = first + 2; second < lines().size(); ++second) {
        ScenarioLines candidate = lines();
        candidate.erase(candidate.begin() + static_cast<std::ptrdiff_t>(second));
        candidate.erase(candidate.begin() + static_cast<std::ptrdiff_t>(first));
        if (tries(best_.scenario.config, candidate, first)) second = first + 1;
      }
    }
  }

  // One line may do the work of two: a request that waits, a longer wait, or a longer series.
  void merge_neighbors() {
    for (std::size_t at = 0; at + 1 < lines().size() && goes_on(); ++at) {
      for (const ScenarioLine& merged : merged_lines(lines()[at], lines()[at + 1])) {
        if (tries_instead(at, 2, {merged})) break;
      }
    }
  }

  void simplify_lines() {
    for (std::size_t at = 0; at < lines().size() && goes_on();) {
      const ScenarioLines choices = simpler_lines(lines()[at]);
      const auto helps = [&](const ScenarioLine& one) { return tries_instead(at, 1, {one}); };
      if (std::ranges::none_of(choices, helps)) ++at;
    }
  }

  void simplify_config() {
    const auto helps = [&](const sim::WorldConfig& one) { return tries(one, lines(), 0); };
    while (std::ranges::any_of(simpler_configs(best_.scenario.config), helps)) {
    }
  }

  FuzzFind best_;
  std::uint64_t cost_;
  std::vector<CheckedRun> checkpoints_;  // before each line of the best scenario
  ScenarioPlayer player_;
  std::uint64_t budget_;
  const ProgressCallback& progress_callback_;
  bool is_canceled_ = false;
};

}  // namespace

FuzzFind shrink(const FuzzFind& find, std::uint64_t budget,
                const ProgressCallback& progress_callback) {
  return Shrinker(find, budget, progress_callback).shrunk();
}

}  // namespace orrery::fuzz
