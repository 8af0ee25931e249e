#include "gui/browser/core/page_session.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "base/text.h"
#include "gui/scene/queries/origin.h"
#include "sim/narration/step_granularity.h"

namespace orrery::browser {

extern "C" {
// False = nobody waits any more. Doubles, since a browser's numbers are.
__attribute__((import_module("page"), import_name("goes_on"))) int page_goes_on(double done,
                                                                                double all);
}

namespace {

constexpr std::size_t kAll = std::numeric_limits<std::size_t>::max();
constexpr std::size_t kMostLines = 2'000;  // that a page keeps, too

}  // namespace

bool Visit::execute(const std::string& line) {
  lines_.push_back({VisitLine::Kind::Command, line});
  const gui::Stand from = stand();
  const bool done = perform(line);
  if (stand() != from) stood_.push_back(from);
  return done;
}

bool Visit::perform(const std::string& line) {
  const gui::Stand from = stand();
  const sim::World world = this->world();
  complaint_.clear();
  const auto command = gui::parse_typed(line);
  if (!command) {
    complain(gui::complaint_of(command.error()));
    return false;
  }
  const lang::Outcome outcome = run_->execute(*command, line);
  if (const auto* wish = get_if<lang::Guidance>(&outcome.demand)) wish_ = *wish;
  if (!wish_) operations_.push_back(*command);
  show(outcome);
  if (get_if<lang::Listen>(&outcome.demand) != nullptr) {
    complain("a page lets no programs in: that takes the window, or orrery serve");
  }
  moved(from, world);
  return complaint_.empty();
}

void Visit::show(const lang::Outcome& outcome) {
  for (const lang::Piece& piece : outcome.pieces) say(gui::kind_of(piece), piece.text);
  if (outcome.error) complain(gui::complaint_of(*outcome.error));
}

void Visit::complain(std::string words) {
  complaint_ = std::move(words);
  lines_.push_back({VisitLine::Kind::Error, complaint_});
}

// Forwards: what the act changed. Backwards: what the step that led here had changed.
void Visit::moved(const gui::Stand& from, const sim::World& world) {
  const bool is_another_run = timelines_ != run_->interpreter().timelines();
  if (!is_another_run && stand() == from) return;
  const bool forwards = !is_another_run && position() > from.position;
  before_ = forwards ? world : gui::world_before(timeline());
}

const narration::BranchSummary& Visit::branch_summary() {
  if (timelines_ != run_->interpreter().timelines()) {
    timelines_ = run_->interpreter().timelines();
    branch_summary_ = {};
  }
  branch_summary_.follow(timeline(), kAll);
  return branch_summary_;
}

bool Visit::step(narration::Rank limit) {
  if (!timeline().at_tip()) {
    return execute(text("forward {}", branch_summary().stop_after(position(), limit) - position()));
  }
  const narration::Press press = narration::look_ahead(world(), limit);
  if (press.steps() > 0) return execute(text("step {}", press.steps()));
  return refuse("Nothing more happens by itself.");
}

bool Visit::refuse(std::string words) {
  complaint_ = std::move(words);
  return false;
}

void Visit::drag_to(std::size_t position, bool begins) {
  const std::size_t lines = lines_.size();
  const std::size_t stood = stood_.size();
  execute(text("jump {}", position));
  if (begins) return;
  lines_.resize(lines);
  stood_.resize(stood);
}

bool Visit::go_to_origin(const scene::Ref& ref) {
  const auto origin = scene::origin_of(timeline(), ref);
  return origin ? execute(text("jump {}", *origin)) : refuse("No step up to here has made this.");
}

bool Visit::back() {
  if (position() == 0) return false;
  return execute(text("back {}", position() - branch_summary().stop_before(position())));
}

bool Visit::undo() {
  if (stood_.empty()) return false;
  const gui::Stand to = stood_.back();
  stood_.pop_back();
  const std::size_t kept = stood_.size();
  bool done = to.branch == stand().branch || execute("switch " + to.branch);
  if (done && position() != to.position) done = execute(text("jump {}", to.position));
  stood_.resize(std::min(kept, stood_.size()));
  return done;
}

ProgressCallback Visit::progress_callback() {
  return {.go_on = [](void*, std::uint64_t done, std::uint64_t all) {
    return page_goes_on(static_cast<double>(done), static_cast<double>(all)) != 0;
  }};
}

void Visit::wait_for(lab::FileSession& run) {
  run.interpreter().set_look_up([](void*) { return page_goes_on(0, 0) != 0; }, nullptr);
  run.set_progress_callback(progress_callback());
}

void Visit::go_to(lab::FileSession* run) {
  run_ = run == nullptr ? &own_ : run;
  wait_for(*run_);
  complaint_.clear();
  stood_.clear();
  timelines_ = std::numeric_limits<std::uint64_t>::max();
  moved({}, world());
}

const narration::Answer& Visit::explain(bool is_wanted) {
  explanation_ = is_wanted ? narration::why(timeline(), told().position) : narration::Answer();
  return explanation_;
}

const std::vector<scene::CheckLight>& Visit::checks() {
  checks_ = scene::lights_of(run_->interpreter(), hashes_);
  return checks_;
}

std::vector<VisitLine> Visit::take_lines() {
  if (lines_.size() > kMostLines) lines_.erase(lines_.begin(), lines_.end() - kMostLines);
  return std::exchange(lines_, {});
}

std::vector<lang::Command> Visit::take_operations() {
  return std::exchange(operations_, {});
}

std::optional<lang::Guidance> Visit::take_wish() {
  return std::exchange(wish_, {});
}

void Visit::say(VisitLine::Kind kind, std::string words) {
  lines_.push_back({kind, std::move(words)});
}

}  // namespace orrery::browser
