#include "script/console/state_exploration.h"

#include <algorithm>
#include <deque>
#include <set>
#include <string>
#include <utility>

#include "base/text.h"
#include "script/console/show/world_terms.h"
#include "script/language/expression/evaluate.h"
#include "sim/invariants/checked_step.h"
#include "sim/invariants/run_invariants.h"
#include "sim/invariants/world_checks.h"
#include "sim/state_fingerprint.h"

namespace orrery::script {
namespace {

// A world takes about 20 KB. Further states wait as numbers, and are replayed when their turn comes.
constexpr std::size_t kMaxKeptWorlds = 10'000;
constexpr Nanos kLongestWait = seconds(65);  // beyond a session's default TTL

// The parent state and the action that led to a state.
struct Origin {
  std::size_t from = 0;
  sim::Action action;
};

struct Frontier {
  std::size_t no = 0;
  sim::World world;
  sim::WorldContent content;
  invariants::WorldChecks checks;   // only where the condition asks for violations
  std::vector<std::string> broken;  // invariants violated on the path to this state
  std::uint32_t crashes = 0;
};

class Explorer {
 public:
  Explorer(const Expression& condition, const Reach& reach,
           const ProgressCallback& progress_callback)
      : condition_(condition),
        reach_(reach),
        progress_callback_(progress_callback),
        looks_at_invariants_(has_term(condition, "violations")) {}

  Result<Explored> from(const sim::World& world) {
    origins_.emplace_back();
    const Frontier first{.no = 0,
                         .world = world,
                         .content = sim::content_of(world),
                         .checks = {},
                         .broken = {},
                         .crashes = 0};
    seen_.insert(first.content.digest());
    if (is_target(first)) return found(0);
    std::size_t next = 0;
    for (; next < origins_.size() && seen_.size() < reach_.states; ++next) {
      if (!progress_callback_.lasts(seen_.size(), reach_.states)) {
        return fail(Errc::Budget, text("the search was stopped after {} states", seen_.size()));
      }
      const Frontier here = take(next, first);
      for (const sim::Action& action : choices(here)) {
        if (const auto at = follow(here, action)) return found(*at);
      }
    }
    return Explored{.is_found = false,
                    .is_whole = next == origins_.size(),
                    .states = seen_.size(),
                    .actions = {},
                    .had_value = had_value_};
  }

  Explored wait_from(const sim::World& world) {
    const Frontier first{
        .no = 0, .world = world, .content = {}, .checks = {}, .broken = {}, .crashes = 0};
    std::vector<sim::Action> path = wait(first);
    for (const sim::Action& detour : path.empty() ? detours(world) : std::vector<sim::Action>()) {
      Frontier here = first;
      if (advance(here, detour)) path = wait(std::move(here));
      if (path.empty()) continue;
      path.insert(path.begin(), detour);
      break;
    }
    const bool is_found = !path.empty();
    return {.is_found = is_found, .actions = std::move(path), .had_value = had_value_};
  }

 private:
  // A message that comes last of the simultaneous ones, or a crash if one is allowed.
  std::vector<sim::Action> detours(const sim::World& world) const {
    constexpr std::size_t kMaxDelayedLinks = 16;
    std::vector<sim::Action> out;
    for (const sim::EnabledAction& one : world.enabled()) {
      const auto* arrival = get_if<sim::Deliver>(&one.action);
      if (arrival != nullptr && !one.held && out.size() < kMaxDelayedLinks)
        out.emplace_back(sim::Delay{arrival->message, reach_.moment});
    }
    for (std::uint32_t no = 1; reach_.crashes > 0 && no <= world.member_count(); ++no) {
      if (world.member(no).up()) out.emplace_back(sim::Crash{.member = no, .survivors = {}});
    }
    return out;
  }

  // The enabled actions, with the default schedule's choice first.
  std::vector<sim::Action> choices(const Frontier& here) const {
    std::vector<sim::Action> out;
    const auto first = here.world.next_due();
    if (!first) return out;
    for (const sim::EnabledAction& one : here.world.enabled()) {
      if (!one.held && one.due <= *first + reach_.moment.value()) out.push_back(one.action);
    }
    for (std::uint32_t no = 1; here.crashes < reach_.crashes && no <= here.world.member_count();
         ++no) {
      if (here.world.member(no).up()) out.emplace_back(sim::Crash{.member = no, .survivors = {}});
      if (!here.world.member(no).up()) out.emplace_back(sim::Restart{.member = no});
    }
    return out;
  }

  // A condition about a member that is down is false. One about a member that does not exist has no value.
  bool is_target(const Frontier& here) {
    const auto value = holds(condition_, WorldTerms(here.world, here.broken));
    had_value_ = had_value_ || value.has_value() || value.error().code == Errc::InvalidState;
    return value.value_or(false);
  }

  // Leaves `content` as it was.
  bool advance(Frontier& here, const sim::Action& action) const {
    const std::optional<Frontier> before =
        looks_at_invariants_ ? std::optional(here) : std::nullopt;
    if (!here.world.perform(action)) return false;
    if (holds_alternative<sim::Crash>(action)) ++here.crashes;
    if (before) look_at_invariants(*before, here);
    return true;
  }

  Frontier take(std::size_t no, const Frontier& first) {
    if (!frontier_.empty() && frontier_.front().no == no) {
      Frontier kept = std::move(frontier_.front());
      frontier_.pop_front();
      return kept;
    }
    Frontier out = first;
    out.no = no;
    for (const sim::Action& action : found(no).actions) advance(out, action);
    out.content = sim::content_of(out.world, first.world, first.content);
    return out;
  }

  // The steps of the default order up to the condition, or none.
  std::vector<sim::Action> wait(Frontier here) {
    const Nanos end = here.world.now() + kLongestWait.value();
    std::vector<sim::Action> out;
    while (here.world.now() < end && out.size() < reach_.states && progress_callback_.lasts(0, 0)) {
      const auto next = here.world.next();
      if (!next || !advance(here, *next)) break;
      out.push_back(*next);
      if (is_target(here)) return out;
    }
    return {};
  }

  // Returns the new state's number if it satisfies the condition.
  std::optional<std::size_t> follow(const Frontier& here, const sim::Action& action) {
    sim::World world = here.world;
    if (!world.perform(action)) return std::nullopt;
    sim::WorldContent content = sim::content_of(world, here.world, here.content);
    if (!seen_.insert(content.digest()).second) return std::nullopt;
    Frontier next{.no = origins_.size(),
                  .world = std::move(world),
                  .content = std::move(content),
                  .checks = here.checks,
                  .broken = here.broken,
                  .crashes = here.crashes};
    if (holds_alternative<sim::Crash>(action)) ++next.crashes;
    origins_.push_back({.from = here.no, .action = action});
    if (looks_at_invariants_) look_at_invariants(here, next);
    if (is_target(next)) return next.no;
    if (frontier_.size() < kMaxKeptWorlds) frontier_.push_back(std::move(next));
    return std::nullopt;
  }

  static void look_at_invariants(const Frontier& before, Frontier& now) {
    const invariants::CheckedStep step =
        invariants::check_step(now.checks, before.world, now.world);
    for (const Violation& one : step.violations) now.broken.push_back(one.invariant);
    // A panic from before the search counts too.
    for (const Violation& one : invariants::panic_violations(now.world)) {
      if (std::ranges::find(now.broken, one.invariant) == now.broken.end())
        now.broken.push_back(one.invariant);
    }
  }

  Explored found(std::size_t at) const {
    Explored out{.is_found = true, .is_whole = false, .states = seen_.size(), .actions = {}};
    for (; at != 0; at = origins_[at].from) out.actions.push_back(origins_[at].action);
    std::ranges::reverse(out.actions);
    return out;
  }

  const Expression& condition_;
  const Reach& reach_;
  const ProgressCallback& progress_callback_;
  bool looks_at_invariants_;
  std::set<Digest> seen_;
  std::deque<Origin> origins_;     // indexed by state; 0 is the initial state
  std::deque<Frontier> frontier_;  // the waiting states whose world is kept
  bool had_value_ = false;
};

}  // namespace

Result<Explored> explore(const sim::World& from, const Expression& condition, const Reach& reach,
                         const ProgressCallback& progress_callback) {
  return Explorer(condition, reach, progress_callback).from(from);
}

Explored explore_by_waiting(const sim::World& from, const Expression& condition, const Reach& reach,
                            const ProgressCallback& progress_callback) {
  return Explorer(condition, reach, progress_callback).wait_from(from);
}

std::unexpected<Error> never_had_value(const Expression& condition, const sim::World& world) {
  const auto value = holds(condition, WorldTerms(world));
  return fail(Errc::Budget, text("{} never had a value{}", to_text(condition),
                                 value ? "" : ": " + value.error().detail));
}

}  // namespace orrery::script
