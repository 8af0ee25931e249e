#include "gui/session/figure/figure_run.h"

#include <algorithm>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/queries/invariant_status.h"
#include "gui/session/mark_screen.h"
#include "script/console/syntax/parser.h"
#include "script/labs/lab_questions.h"
#include "script/language/expression/evaluate.h"

namespace orrery::gui {

FigureRun::FigureRun() : base_(session_.interpreter().world()), before_command_(base_) {
  session_.grant({.reads_files = true});
  follow_timeline();
}

FigureRun::FigureRun(course::FileSession run)
    : session_(std::move(run)), base_(session_.interpreter().world()), before_command_(base_) {}

void FigureRun::go_to(const script::TimelineMark& mark) {
  (void)session_.interpreter().go_to(mark.branch, mark.position);
  base_ = base_of(mark.screen, timeline());
  follow_timeline();
}

void FigureRun::begin_block() {
  base_ = timeline().world();
  block_begin_ = timeline().position();
  selected_ = {};
  printed_.clear();
  last_output_.clear();
}

Result<void> FigureRun::execute(const script::SourceLine& line) {
  const auto command = script::parse_command(line);
  if (!command) return fail(command.error());
  const sim::World before = timeline().world();
  const std::size_t from = timeline().position();
  const script::Outcome outcome = session_.execute(*command, std::string(trimmed(line.text)));
  if (outcome.error) return fail(*outcome.error);
  if (!holds_alternative<std::monostate>(outcome.demand)) {
    return script::fail_at(command->place, "this command needs a user, so a figure cannot run it");
  }
  last_output_ = script::output_of(outcome);
  printed_ += last_output_;
  // A later world, or one of another run, is no base for comparison: its entries would appear to be lost.
  if (timelines_ != session_.interpreter().timelines() || timeline().position() < from) {
    base_ = before_command_ = world_before(timeline());
    block_begin_ = timelines_ == session_.interpreter().timelines()
                       ? std::min(block_begin_, timeline().position())
                       : 0;
  } else if (timeline().position() > from) {
    before_command_ = before;
  }
  follow_timeline();
  return {};
}

void FigureRun::follow_timeline() {
  if (timelines_ != session_.interpreter().timelines()) {
    timelines_ = session_.interpreter().timelines();
    steps_ = {};
    branch_summary_ = {};
    sampler_ = {};
    requests_ = {};
  }
  narrated_.reset();
  steps_.update(timeline());
  branch_summary_.follow(timeline(), SIZE_MAX);
}

void FigureRun::seek(std::size_t position) {
  if (position == timeline().position()) return;
  begin_block();
  const bool is_backward = position < timeline().position();
  const std::string line = text("jump {}", position);
  session_.execute(*script::parse_command_text("", line), line);
  narrated_.reset();
  if (is_backward) base_ = world_before(timeline());
}

Result<bool> FigureRun::holds(const script::SourceLine& condition) const {
  const auto expression = script::parse_invariant(trimmed(condition.text));
  if (!expression) {
    return script::fail_at({condition.file, condition.number, 1}, expression.error().detail);
  }
  return script::holds(*expression, session_.interpreter().terms(*expression)).value_or(false);
}

Result<std::string> FigureRun::filled(std::string_view sentence) const {
  return script::fill_in_values(session_.interpreter(), sentence);
}

const CursorNarration& FigureRun::narrated() const {
  if (!narrated_) narrated_ = narration_at_cursor(timeline(), branch_summary_);
  return *narrated_;
}

Result<std::string> FigureRun::saved_text() const {
  course::FileSession copy = session_;
  // It tells the figure where to start, and would be the first slide of the reader's lecture.
  copy.interpreter().marks().erase("begin");
  return copy.saved_text();
}

std::size_t FigureRun::beginning() const {
  const auto marks = session_.interpreter().marks().all();
  const auto found = std::ranges::find(marks, "begin", &script::TimelineMark::name);
  return found == marks.end() ? 0 : std::min(found->position, timeline().position());
}

scene::Scene FigureRun::scene_of(std::uint32_t member, scene::MemberTopic topic,
                                 const narration::Evidence& evidence) const {
  const sim::World& world = timeline().world();
  return {.now = world,
          .before = base_,
          .selected = selected_,
          .member = scene::member_for(topic, evidence, world, {.pinned = member}),
          .evidence = evidence,
          .detail = scene::StepGranularity::Student,
          .steps = &steps_};
}

const std::vector<scene::CheckStatus>& FigureRun::checks() const {
  checks_ = scene::lights_of(session_.interpreter(), hashes_);
  return checks_;
}

scene::RequestFacts& FigureRun::requests() const {
  requests_.follow(timeline());
  return requests_;
}

}  // namespace orrery::gui
