#include "gui/session/batch_crash.h"

#include <algorithm>
#include <string>
#include <vector>

#include "base/text.h"
#include "gui/session/controller.h"
#include "gui/session/step_preview.h"
#include "sim/world_lookups.h"

namespace orrery::gui {
namespace {

constexpr std::size_t kStepsSearchedForABatch = 200'000;

// Whether the step put the batch on the member's disk. The last batch also ends the job.
bool commits_batch(const server::VolatileState* before, const server::VolatileState* after,
                   std::int64_t revision) {
  if (before == nullptr || after == nullptr || before->compact.jobs.empty()) return false;
  const server::CompactLane& lane = after->compact;
  if (lane.jobs.size() < before->compact.jobs.size()) return true;
  return lane.phase == server::CompactLane::Phase::Sleep &&
         lane.jobs.front().job.next.main >= revision;
}

// 0 if the batch does not come.
std::size_t position_after_batch(sim::Timeline timeline, std::uint32_t member, std::size_t begin,
                                 std::int64_t revision) {
  if (!timeline.jump(begin)) return 0;
  const sim::ExternalNodeInterface no_programs;
  StepPreview preview(timeline, no_programs);
  while (preview.steps() < kStepsSearchedForABatch) {
    const sim::World before = preview.world();
    const server::VolatileState* was = sim::find_running(before, member);
    if ((was == nullptr && !preview.is_recorded()) || !preview.advance()) return 0;
    if (commits_batch(was, sim::find_running(preview.world(), member), revision))
      return begin + preview.steps();
  }
  return 0;
}

}  // namespace

bool crash_after_batch(Controller& run, std::uint32_t member, std::size_t begin,
                       std::int64_t revision) {
  const std::size_t position = position_after_batch(run.timeline(), member, begin, revision);
  if (position == 0)
    return run.transcript().refuse(text("n{} does not get to that batch.", member));
  const std::size_t recorded = std::min(position, run.branch().length());
  std::vector<std::string> lines;
  if (recorded != run.position()) lines.push_back(text("jump {}", recorded));
  if (position > recorded) lines.push_back(text("step {}", position - recorded));
  lines.push_back(text("crash n{}", member));
  return run.attempt(lines);
}

}  // namespace orrery::gui
