#include "script/console/debugger/line_session.h"

#include <algorithm>
#include <utility>

#include "base/strings/plural.h"
#include "base/text.h"
#include "debugger/flow/causes.h"
#include "debugger/stepping/follow.h"
#include "debugger/stepping/line_steps.h"
#include "script/console/interpreter.h"
#include "script/labs/hidden_rule.h"

namespace orrery::script {

LineSession& Interpreter::lines() const {
  if (lines_ == nullptr || !lines_->belongs_to(*this))
    lines_ = std::make_shared<LineSession>(*this);
  return *lines_;
}

debugger::CodeAccess access_of(const Interpreter& run) {
  return {run.exercise_file(), hides_rules(run)};
}

const Trigger* stopping_line(const Interpreter& run) {
  for (const Breakpoint& one : run.breakpoints()) {
    const bool has_stopped = std::ranges::count(run.breakpoint_set().stopped_by(), one.number) > 0;
    if (has_stopped && one.trigger.kind == Trigger::Kind::Line) return &one.trigger;
  }
  return nullptr;
}

debugger::DebuggedStep step_to_debug(const Interpreter& run, std::size_t step) {
  debugger::DebuggedStep out{run.timeline(), step, access_of(run)};
  if (const Trigger* trigger = step == run.timeline().position() ? stopping_line(run) : nullptr)
    out.breakpoint = trigger->line();
  return out;
}

debugger::DebuggedStep step_to_debug(const Interpreter& run) {
  const std::optional<debugger::LinePoint> point = run.lines().cursor();
  debugger::DebuggedStep out = step_to_debug(run, point ? point->step : run.timeline().position());
  if (point) out.stop = point->stop;
  return out;
}

LineSession::LineSession(const Interpreter& run) : run_(run), timelines_(run.timelines()) {}

bool LineSession::belongs_to(const Interpreter& run) const {
  return &run == &run_ && run.timelines() == timelines_;
}

void LineSession::after_command() {
  awaits_command_ = false;
  if (!cursor()) cursor_.reset();
}

debugger::RunLines& LineSession::lines() {
  const sim::Timeline& timeline = run_.timeline();
  const std::size_t known = lines_ ? lines_->flow().shared_steps(timeline) : 0;
  if (!lines_ || lines_->access() != access_of(run_) || !lines_->flow().follow(timeline)) {
    // After a fault, the same request goes on in another way.
    const bool survives = trail_ && lines_ && trail_->subject().first_step <= known;
    trail_ = survives ? std::optional(flow::Trail(trail_->subject())) : std::nullopt;
    lines_.emplace(timeline, access_of(run_));
  }
  // The user who sends another request means that one now. A watch is waiting for just that.
  for (std::size_t step = known + 1; trail_ && step <= lines_->flow().recorded(); ++step) {
    if (trail_->subject().kind != flow::Followed::Kind::Watch &&
        holds_alternative<sim::Submit>(timeline.action_before(step)))
      trail_.reset();
  }
  return *lines_;
}

std::optional<debugger::LinePoint> LineSession::cursor() const {
  const sim::Timeline& timeline = run_.timeline();
  return timeline.branch() == branch_ && timeline.position() == position_ ? cursor_ : std::nullopt;
}

debugger::LinePoint LineSession::point() {
  if (const auto shown = cursor()) return *shown;
  return {run_.timeline().position(),
          debugger::LineDebugger(step_to_debug(run_)).cursor().value_or(0)};
}

void LineSession::show(debugger::LinePoint point) {
  if (cursor() == point) return;
  has_stepped_ = has_stepped() && point.step == position_;
  sentence_.clear();
  goroutine_.reset();
  cursor_ = point;
  branch_ = run_.timeline().branch();
  position_ = run_.timeline().position();
}

std::string LineSession::go(const debugger::LineMove& move) {
  const debugger::LinePoint from = point();
  show(move.to.value_or(from));
  sentence_ = move.sentence;
  ++moves_;
  goroutine_.reset();
  if (!move.to) return {};
  const std::size_t position = std::exchange(position_, move.to->step);
  has_stepped_ = true;
  awaits_command_ = position_ != position;
  if (!awaits_command_) return {};
  return position_ <= lines().flow().recorded() ? text("jump {}", position_)
                                                : text("continue steps {}", position_ - position);
}

debugger::LineMove LineSession::step(std::string_view how, std::size_t taker) {
  const debugger::LinePoint from = point();
  if (taker != 0) {
    const std::vector<flow::WorkItem> items = handed_on(lines(), from);
    if (taker <= items.size()) return go_to_taker(lines(), from.step, items[taker - 1]);
    return {{},
            text("This line hands on {}, so there is no number {}.",
                 count_text(items.size(), "item"), taker)};
  }
  if (goroutine_ && cursor() && how != "out") {
    return how == "back" ? last_line_of(lines(), *goroutine_, position_)
                         : next_line_of(lines(), *goroutine_, position_);
  }
  if (how == "into") return step_into(lines(), from);
  if (how == "out") return step_out(lines(), from, trail());
  return how == "back" ? step_back(lines(), from) : step_over(lines(), from);
}

std::optional<flow::Followed> LineSession::followed() {
  return trail() != nullptr ? trail_->subject() : default_followed(lines(), point());
}

void LineSession::choose(const flow::Followed& followed) {
  if (trail() != nullptr && trail_->subject() == followed) return;
  trail_.emplace(followed);
  is_under_way_ = false;
}

flow::Trail* LineSession::trail() {
  flow::RunFlow& run = lines().flow();
  if (!trail_) return nullptr;
  trail_->read_to(run, run_.timeline().position());
  return &*trail_;
}

debugger::LineMove LineSession::follow(bool is_backward) {
  const std::optional<flow::Followed> subject = followed();
  if (!subject) return {{}, "There is no request to follow. Send one, such as `put hello world`."};
  choose(*subject);
  flow::Trail& own = *trail();
  const bool is_new = !std::exchange(is_under_way_, true);
  if (is_backward) return follow_back(lines(), own, point());
  return is_new ? begin_following(lines(), own, point(), run_.timeline().position())
                : follow_on(lines(), own, point());
}

std::optional<flow::Followed> followed_of(flow::RunFlow& run, const trace::TracedRequest& request) {
  using enum flow::Followed::Kind;
  if (request.client != 0) {
    return flow::Followed{request.is_watch ? Watch : Call, request.client, request.call,
                          request.first_step};
  }
  const trace::RpcAttempt* attempt = request.attempt_at(run.recorded());
  const trace::Milestone* appended =
      attempt == nullptr ? nullptr : attempt->find(trace::TraceStage::Appended, run.recorded());
  if (appended == nullptr) return std::nullopt;
  return followed_entry(run, appended->step, appended->member,
                        Index(static_cast<std::uint64_t>(appended->number)));
}

}  // namespace orrery::script
