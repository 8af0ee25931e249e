#include "script/runs/recovery_check.h"

#include <algorithm>
#include <optional>

#include "base/text.h"
#include "script/console/program_progress.h"
#include "script/console/show/world_terms.h"
#include "script/requests/client_submission.h"
#include "sim/invariants/program_diagnostics.h"
#include "sim/world_lookups.h"

namespace orrery::script {
namespace {

// What the recovery check needs to know about a run.
struct RecoveryHistory {
  ProgramProgress progress;
  std::size_t start = 0;
  std::optional<Nanos> probed_at;
};

RecoveryHistory recovery_history(const sim::Timeline& run) {
  RecoveryHistory out;
  sim::World world(run.config());
  for (std::size_t step = 1; step <= run.position(); ++step) {
    const sim::Action action = run.action_before(step);
    const auto* submit = get_if<sim::Submit>(&action);
    if (submit != nullptr && submit->client == kProbingClient) {
      out.probed_at = world.now();
    } else if (!holds_alternative<sim::Reply>(action) && world.next() != action) {
      out.start = step;
    }
    if (!world.perform(action)) break;
    out.progress.observe(world, action);
  }
  return out;
}

Result<void> run_until_time(ScheduleFollower& follower, const sim::Timeline& run, Nanos time) {
  return follower.run_for(Nanos(std::max<std::int64_t>(time - run.world().now(), 0)));
}

// The time limit grows with the time of the first election, which the edit may have changed.
Result<void> await_time_limit(ScheduleFollower& follower, const sim::Timeline& run) {
  const ProgramProgress progress = recovery_history(run).progress;
  if (progress.has_had_time(run.world().now())) return {};
  return follower.run_for(progress.time_limit());
}

Result<void> probe_leader(ScheduleFollower& follower, const sim::Timeline& run) {
  const std::uint32_t leader = sim::leader_number(run.world());
  if (leader == 0) return {};
  // The runs may have diverged only after the recorded write.
  const RecoveryHistory history = recovery_history(run);
  const Nanos start = history.probed_at.value_or(run.world().now());
  if (!history.probed_at) {
    const auto probe =
        parse_submission(text("c{} {}", kProbingClient, probing_write(leader)), run.world());
    if (!probe) return fail(probe.error());
    if (const auto sent = follower.perform(*probe); !sent) return fail(sent.error());
  }
  return run_until_time(follower, run, start + history.progress.time_limit().value() / 2);
}

}  // namespace

std::size_t recovery_start(const sim::Timeline& recorded) {
  return recovery_history(recorded).start;
}

Result<void> check_recovery(const sim::Timeline& recorded, sim::Timeline& edited,
                            ScheduleFollower& follower) {
  const RecoveryHistory before = recovery_history(recorded);
  auto done = run_until_time(follower, edited, before.probed_at.value_or(recorded.world().now()));
  if (done) done = await_time_limit(follower, edited);
  if (done && before.probed_at) done = probe_leader(follower, edited);
  if (!done || follower.is_exhausted()) return done;
  const Violations stalls =
      recovery_history(edited).progress.violations(edited.world(), ExpectedProgress::Writes);
  if (!stalls.empty()) invariants::record_failure(edited, stalls.front());
  return {};
}

}  // namespace orrery::script
