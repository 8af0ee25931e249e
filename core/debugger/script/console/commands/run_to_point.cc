#include "script/console/commands/run_to_point.h"

#include "base/text.h"
#include "script/console/commands/name_lookup.h"
#include "script/console/interpreter.h"
#include "server/simulator/failpoints.h"
#include "trace/blocker.h"

namespace orrery::script {

Result<bool> run_to_point(Interpreter& on, const Arguments& arguments) {
  if (!arguments.has("POINT")) return true;
  const std::string name = arguments.text("MEMBER");
  const auto member = member_of(on.world(), name);
  if (!member) return fail(member.error());
  const std::string point_name = arguments.text("POINT");
  const auto point = server::find_crash_point(point_name);
  if (!point) return fail(point.error());
  if (point_name == server::kHeldReadPoint && !server::holds_reads(on.world().member(*member))) {
    // A read has this point only while its failpoint is set. A sleep of no time sets it for the next read.
    const server::FailpointTerm once{.kind = server::FailpointTerm::Kind::Sleep, .count = 1};
    const auto is_set = on.perform(sim::MemberFault{*member, sim::SetFailpoint{point_name, once}});
    if (!is_set) return fail(is_set.error());
  }
  const auto stop =
      on.advance(stop_when::AtPoint{*member, *point}, on.world().now() + seconds(30).value());
  if (!stop) return fail(stop.error());
  if (*stop == RunStop::Break) return false;
  if (*stop == RunStop::Reached) {
    const auto phase = point->is_after_phase ? on.world().next() : std::nullopt;
    return phase ? on.perform(*phase).transform([] { return true; }) : Result<bool>(true);
  }
  trace::Obstacle obstacle = trace::process_obstacle(on.world(), *member);
  if (obstacle.empty()) obstacle = trace::leader_obstacle(on.world(), *member);
  return fail(Errc::Budget, text("{} did not reach the crash point (failpoint) {} within 30s{}{}",
                                 name, point_name, obstacle.empty() ? "" : ": ", obstacle.text));
}

}  // namespace orrery::script
