#include "debugger/stepping/follow.h"

#include <algorithm>
#include <ranges>

#include "base/text.h"
#include "debugger/flow/flow_text.h"
#include "debugger/stepping/stack.h"

namespace orrery::debugger {
namespace {

LinePoint point_of(RunLines& run, const flow::Trail& trail, const flow::Waypoint& waypoint) {
  const RunLines::Step lines = run.at(waypoint.step);
  const flow::StepFlow& step = lines->flow();
  const auto call = std::ranges::find_if(step.taken, [&](const flow::WorkItem& one) {
    return one.queue == flow::Queue::OpenCalls && one.first == trail.subject().number;
  });
  if (waypoint.step == trail.last_step() && call != step.taken.end())
    return {waypoint.step, lines->take_stop(*call)};
  const bool is_put = waypoint.item && step.puts(*waypoint.item);
  return {waypoint.step, is_put ? lines->put_stop(*waypoint.item) : lines->work_stop()};
}

// The item that has come furthest says most, and a client's own wait least.
std::string what_waits(flow::RunFlow& run, const flow::Trail& trail, std::size_t position) {
  const std::vector<flow::HandOver> waiting = trail.waiting_at(position);
  if (waiting.empty()) return {};
  const auto furthest = std::ranges::max_element(waiting, {}, [](const flow::HandOver& one) {
    return std::pair(!one.item.only_waits(), one.put_step);
  });
  return wait_sentence(run.world_at(position), furthest->item);
}

std::string deed_sentence(flow::RunFlow& run, const flow::Trail& trail,
                          const flow::Waypoint& waypoint) {
  const flow::TrailStep& step = trail.steps().at(waypoint.step);
  const std::string who = to_text(step.goroutine);
  if (step.work != flow::PhaseWork::None) return text("{} {}.", who, to_text(step.work));
  if (waypoint.item && run.at(waypoint.step).puts(*waypoint.item))
    return text("{} {}.", who, put_text(run.at(waypoint.step), *waypoint.item));
  if (step.loss) return {};
  if (step.cause && step.cause->item.queue == flow::Queue::Network)
    return text("{} receives {}.", who, to_text(step.cause->item));
  if (holds_alternative<sim::ClientTimeout>(run.action(waypoint.step)))
    return text("{} gives up: its deadline has passed.", who);
  if (waypoint.step == trail.last_step())
    return text("{} ends the call, which got no response.", who);
  const flow::Queue taken = step.cause ? step.cause->item.queue : flow::Queue::InHand;
  if (taken == flow::Queue::Victims) return text("{} takes the watcher from the victims.", who);
  if (taken == flow::Queue::Unsynced)
    return text("{} takes the watcher from the unsynced group.", who);
  return text("{} hands nothing on.", who);
}

std::string waypoint_sentence(flow::RunFlow& run, const flow::Trail& trail,
                              const flow::Waypoint& waypoint) {
  std::vector<std::string> parts{deed_sentence(run, trail, waypoint)};
  const std::optional<flow::Loss>& loss = trail.steps().at(waypoint.step).loss;
  if (loss && waypoint.item && loss->item.overlaps(*waypoint.item)) parts = {loss_sentence(*loss)};
  const bool is_event = waypoint.item && waypoint.item->queue == flow::Queue::EventChannel &&
                        trail.subject().kind != flow::Followed::Kind::Watch;
  if (const std::string watch = is_event ? watch_served_at(run, waypoint.step) : ""; !watch.empty())
    parts.push_back(text("To go on with that event, type `follow {}`.", watch));
  if (waypoint.is_stuck) parts.push_back(what_waits(run, trail, waypoint.step));
  std::erase(parts, "");
  return joined(parts, " ");
}

struct FollowStop {
  flow::Waypoint waypoint;
  std::vector<flow::Waypoint> then = {};
};

// A fault, such as a dropped message, runs no line of the member. The stop before it tells of it.
std::vector<FollowStop> stops_on_route(flow::RunFlow& run, flow::Trail& trail, std::size_t step) {
  std::vector<FollowStop> out;
  for (;;) {
    const std::vector<flow::Waypoint> route = trail.route(run, step);
    out.clear();
    for (const flow::Waypoint& waypoint : route) {
      const flow::TrailStep& one = trail.steps().at(waypoint.step);
      const bool is_lost_packet = one.loss && one.loss->reason != flow::LossReason::Overwritten;
      const bool is_fault =
          one.goroutine.kind == flow::Goroutine::Kind::None ||
          (is_lost_packet && one.goroutine.kind == flow::Goroutine::Kind::Receiver &&
           one.put.empty());
      is_fault && !out.empty() && waypoint.step != trail.last_step()
          ? out.back().then.push_back(waypoint)
          : out.push_back({waypoint});
    }
    if (route.empty() || route.back().step <= step || out.back().waypoint.step > step) return out;
    step = route.back().step;
  }
}

LineMove move_to_stop(RunLines& run, const flow::Trail& trail, const FollowStop& stop) {
  LineMove out{point_of(run, trail, stop.waypoint),
               waypoint_sentence(run.flow(), trail, stop.waypoint)};
  for (const flow::Waypoint& later : stop.then) {
    out.sentence +=
        text(" At step {}: {}", later.step, waypoint_sentence(run.flow(), trail, later));
  }
  return out;
}

}  // namespace

std::optional<flow::Followed> default_followed(RunLines& run, LinePoint at) {
  const auto submitted = [&](std::size_t step) {
    return holds_alternative<sim::Submit>(run.flow().action(step)) ? begun_at(run.flow(), step)
                                                                   : std::nullopt;
  };
  std::optional<flow::Followed> out = begun_at(run.flow(), stack_at(run, at, nullptr).origin_step);
  for (std::size_t step = at.step; !out && step > 0; --step) out = submitted(step);
  for (std::size_t step = at.step + 1; !out && step <= run.flow().recorded(); ++step)
    out = submitted(step);
  return out;
}

LineMove begin_following(RunLines& run, flow::Trail& trail, LinePoint from, std::size_t position) {
  const bool is_over = trail.last_step() != 0 && trail.last_step() <= position;
  if (is_over || trail.subject().kind == flow::Followed::Kind::Entry)
    return follow_on(run, trail, {});
  if (LineMove ahead = follow_on(run, trail, from); ahead.to) return ahead;
  for (const auto& [number, step] : trail.steps() | std::views::reverse) {
    if (!step.cause && trail.subject().kind == flow::Followed::Kind::Watch)
      return follow_on(run, trail, {number, 0});
  }
  return follow_on(run, trail, {});
}

LineMove follow_on(RunLines& run, flow::Trail& trail, LinePoint from) {
  const std::vector<FollowStop> stops = stops_on_route(run.flow(), trail, from.step);
  for (const FollowStop& stop : stops) {
    if (stop.waypoint.step >= from.step && point_of(run, trail, stop.waypoint) > from)
      return move_to_stop(run, trail, stop);
  }
  const std::string name = followed_name(run.flow(), trail.subject());
  if (trail.last_step() != 0) {
    return {{},
            text("The way of {} ends at step {}: {}", name, trail.last_step(),
                 move_to_stop(run, trail, stops.back()).sentence)};
  }
  const std::string waits = what_waits(run.flow(), trail, from.step);
  return {
      {},
      text("Nothing more happens to {} until you act.{}{}", name, waits.empty() ? "" : " ", waits)};
}

LineMove follow_back(RunLines& run, flow::Trail& trail, LinePoint from) {
  const std::vector<FollowStop> stops =
      stops_on_route(run.flow(), trail, std::max<std::size_t>(from.step, 1) - 1);
  for (const FollowStop& stop : stops | std::views::reverse) {
    if (stop.waypoint.step <= from.step && point_of(run, trail, stop.waypoint) < from)
      return move_to_stop(run, trail, stop);
  }
  return {{},
          text("The way of {} begins at step {}.", followed_name(run.flow(), trail.subject()),
               trail.subject().first_step)};
}

}  // namespace orrery::debugger
