// Lists the steps in which one request or watcher moved on, across lanes and members, so that the Source layout can
// follow it from one piece of code to the next.
#include <algorithm>

#include "base/text.h"
#include "gui/scene/queries/plain_terms.h"
#include "gui/scene/requests/request_rows.h"
#include "gui/scene/requests/request_views.h"
#include "gui/scene/source/tree_row.h"

namespace orrery::scene {
namespace {

struct FollowedStep {
  std::size_t step = 0;
  std::string text;       // of its first milestone
  std::string more = {};  // of the others, each after a semicolon
};

std::string milestone_text(const trace::Milestone& milestone, bool is_watch) {
  using enum trace::TraceStage;
  const auto count = static_cast<std::uint64_t>(milestone.number);
  switch (milestone.stage) {
    case Received: return is_watch ? "creates the watcher" : "starts a handler";
    case Phase:
      return "next: " +
             phase_meaning(
                 server::LaneKind::Handler,
                 server::to_text(static_cast<server::HandlerLane::Phase>(milestone.number)));
    case Proposed: return "proposes it";
    case Appended: return text("appends entry {}", milestone.number);
    case Synced: return text("syncs entry {}", milestone.number);
    case Overwritten: return text("overwrites entry {}", milestone.number);
    case Committed: return milestone.number != 0 ? "commits it" : "learns of the commit";
    case Checked: return "checks it";
    case Notified: return "notifies " + counted(count, "watcher");
    case Written: return text("has written revision {}", milestone.number);
    case Applied: return text("has applied entry {}", milestone.number);
    case ReadIndexSent: return "asks for the read index";
    case ReadIndexKnown: return text("gets read index {}", milestone.number);
    case ReadIndexApplied: return "has applied that far";
    case Refused: return "refuses it";
    case Responded: return "responds";
    case Delivered: return "receives the response";
    case Crashed: return "stops";
    case Placed:
      return text("makes it {}{}",
                  milestone.number == static_cast<int>(watch::Place::Victim) ? "a " : "",
                  to_text(static_cast<watch::Place>(milestone.number)));
    case Unwatched: return "removes the watcher";
    case Events: return "receives " + counted(milestone.detail, "event");
    case Paused: return milestone.number != 0 ? "stops reading" : "reads again";
  }
  return {};
}

// The phases of one lane that lead up to a milestone, such as the WAL write before the sync. They go back to the step
// `since`, or to the lane's previous entry.
void add_phases(const RequestFacts& facts, const trace::Milestone& end, server::LaneKind lane,
                std::size_t since, std::vector<FollowedStep>& steps) {
  constexpr std::size_t kMaxLookBack = 500;
  const auto& events = facts.index().events();
  auto event = std::ranges::lower_bound(events, end.step, {}, &trace::TraceEvent::step);
  while (event != events.begin()) {
    --event;
    if (event->step <= since || end.step - event->step >= kMaxLookBack) return;
    const sim::Action action = facts.timeline().action_before(event->step);
    const auto* run = get_if<sim::RunLane>(&action);
    if (run == nullptr || run->member != end.member || run->lane.kind != lane) continue;
    const std::string& phase = event->phase;
    if (phase.empty()) continue;
    if (std::ranges::count(steps, event->step, &FollowedStep::step) == 0)
      steps.push_back({event->step, text("n{} {}", end.member, phase_meaning(lane, phase))});
    if (phase == "begin") return;
  }
}

void add_phases(const RequestFacts& facts, const trace::RpcAttempt& attempt,
                std::vector<FollowedStep>& steps) {
  using enum trace::TraceStage;
  for (const trace::Milestone& one : attempt.milestones) {
    if (one.stage != Synced && one.stage != Applied) continue;
    const trace::Milestone* start =
        attempt.find(one.stage == Synced ? Appended : Committed, one.step, one.member);
    if (start != nullptr) {
      add_phases(facts, one, one.stage == Synced ? server::LaneKind::Raft : server::LaneKind::Apply,
                 start->step, steps);
    }
  }
}

// Of several milestones in one step, the handler's next phase says least.
void add_milestone(const trace::Milestone& one, bool is_watch, const std::string& client,
                   std::vector<FollowedStep>& steps) {
  const bool is_same_step = steps.back().step == one.step;
  if (is_same_step && one.stage == trace::TraceStage::Phase) return;
  if (one.stage == trace::TraceStage::Notified && one.number == 0) return;
  const std::string who = one.member == 0 ? client : text("n{}", one.member);
  const std::string what = milestone_text(one, is_watch);
  if (is_same_step) steps.back().more += "; " + what;
  if (!is_same_step) steps.push_back({one.step, text("{} {}", who, what)});
}

std::vector<FollowedStep> steps_of_request(const RequestFacts& facts,
                                           const trace::TracedRequest& request) {
  std::vector<FollowedStep> steps;
  const std::string client = request.client == 0 ? "the leader" : text("c{}", request.client);
  for (const trace::RpcAttempt& attempt : request.attempts) {
    steps.push_back(
        {attempt.step, text("{} sends {}", client, attempt.aside.empty() ? "it" : attempt.aside)});
    for (const trace::Milestone& one : attempt.milestones)
      add_milestone(one, request.is_watch, client, steps);
  }
  for (const trace::RpcAttempt& attempt : request.attempts) add_phases(facts, attempt, steps);
  std::ranges::stable_sort(steps, {}, &FollowedStep::step);
  return steps;
}

}  // namespace

Picture draw_following(RequestFacts& facts, const Scene& scene) {
  if (!facts.is_ready()) return draw_indexing(facts, scene);
  const trace::RequestNumber no = shown_request(facts, scene);
  Canvas canvas(scene);
  const Rect area(0, canvas.px(28), canvas.width(), std::max(0.0, canvas.height() - canvas.px(31)));
  if (no == 0) {
    canvas.empty_state(area, "No request yet.", "Send one, or select an entry or a watcher.");
    return canvas.finish({});
  }
  const trace::TracedRequest& request = facts.requests().at(no);
  const std::vector<FollowedStep> steps = steps_of_request(facts, request);
  const auto here = std::ranges::lower_bound(steps, facts.position(), {}, &FollowedStep::step);
  const auto after = std::ranges::upper_bound(steps, facts.position(), {}, &FollowedStep::step);
  const auto jump = [](const FollowedStep& to, std::string name) {
    return Item{.name = std::move(name),

                .command = text("jump {}", to.step),
                .is_button = true};
  };
  Rect heading = canvas.line_at(canvas.px(4), canvas.px(22));
  if (after != steps.end()) canvas.link(heading, " \u203a ", jump(*after, "Go to its next step"));
  if (here != steps.begin())
    canvas.link(heading, " \u2039 ", jump(*(here - 1), "Go to its previous step"));
  const Ref ref = request_ref(facts, scene, no);
  const Highlight highlight{.related =
                                scene.selected.kind == ref.kind && scene.selected.text == ref.text};
  canvas.write_compactly(heading, single_line(request.text),
                         highlight.related ? Color::Accent : Color::Text, Face::DenseStrong);
  // An outline around the whole line would look like a text box.
  heading.set_width(
      std::min(heading.width(),
               canvas.text_width(single_line(request.text), Face::DenseStrong) + canvas.px(2)));
  canvas.picture().item(
      {.area = heading, .name = single_line(request.text) + highlight.suffix(), .ref = ref});
  draw_tree_rows(
      canvas, scene, area, steps.size(), here - steps.begin(),
      [&](std::size_t i, const Rect& line) {
        const bool is_now = steps[i].step == facts.position();
        if (is_now)
          canvas.picture().round(line.adjusted(-canvas.px(7), 1, canvas.px(3), -1), kTouchedTint);
        const std::string label = single_line(steps[i].text + steps[i].more);
        const double end =
            canvas.write(line, std::to_string(steps[i].step), Color::Muted, Face::Small);
        const Rect rest = from_x(
            line,
            std::min(line.right(), std::max(end + canvas.px(6), line.left() + canvas.px(32))));
        canvas.write_compactly(
            rest,
            canvas.fitting({label, single_line(steps[i].text)}, 1.6 * rest.width(), Face::Small),
            Color::Text, is_now ? Face::DenseStrong : Face::Dense);
        Item item =
            jump(steps[i], text("step {}: {}{}", steps[i].step, label, is_now ? "; current" : ""));
        item.area = line;
        canvas.picture().item(std::move(item));
      });
  return canvas.finish(request.watch_name.empty() ? trace::request_name(no) : request.watch_name);
}

}  // namespace orrery::scene
