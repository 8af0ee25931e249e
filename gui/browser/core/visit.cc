#include "gui/browser/core/visit.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "base/text.h"
#include "gui/pictures/facts/describe.h"
#include "gui/pictures/facts/origin.h"
#include "lang/parser.h"
#include "story/press.h"

namespace orrery::browser {

extern "C" {
// False = nobody waits any more. Doubles, since a browser's numbers are.
__attribute__((import_module("page"), import_name("goes_on"))) int page_goes_on(double done,
                                                                                double all);
}

namespace {

constexpr std::string_view kTyped = "console";
constexpr std::size_t kAll = std::numeric_limits<std::size_t>::max();
constexpr std::size_t kMostLines = 2'000;  // that a page keeps, too

story::Telling beginning(const sim::World& world) {
  const std::size_t members = world.member_count();
  story::Telling out;
  out.said.text = members == 1 ? "One member has been started."
                               : text("{} members have been started. Nobody leads yet.", members);
  out.said.why = "Whoever's time runs out first asks the others for their votes.";
  return out;
}

// What was typed stands above what is said of it, so its place is no news; a place in a script is.
std::string words_of(const Error& error) {
  const auto place = lang::place_of(error);
  const bool is_typed = place && place->file == kTyped;
  return is_typed ? error.detail.substr(lang::to_text(*place).size() + 2) : error.detail;
}

}  // namespace

bool Visit::execute(const std::string& line) {
  lines_.push_back({VisitLine::Kind::Command, line});
  const Stand from = stand();
  const bool done = perform(line);
  if (stand() != from) stood_.push_back(from);
  return done;
}

bool Visit::perform(const std::string& line) {
  const Stand from = stand();
  const sim::World world = this->world();
  complaint_.clear();
  const auto command = lang::parse_command_text(kTyped, line);
  if (!command) {
    complain(words_of(command.error()));
    return false;
  }
  const lang::Outcome outcome = run_->execute(*command, line);
  if (const auto* wish = get_if<lang::Guidance>(&outcome.demand)) wish_ = *wish;
  if (!wish_) deeds_.push_back(*command);
  show(outcome);
  if (get_if<lang::Door>(&outcome.demand) != nullptr) {
    complain("a page lets no programs in: that takes the window, or orrery serve");
  }
  moved(from, world);
  return complaint_.empty();
}

void Visit::show(const lang::Outcome& outcome) {
  for (const lang::Piece& piece : outcome.pieces) {
    VisitLine::Kind kind = VisitLine::Kind::Note;
    if (piece.kind == lang::Piece::Kind::Output) kind = VisitLine::Kind::Output;
    if (piece.kind == lang::Piece::Kind::Error) kind = VisitLine::Kind::Error;
    lines_.push_back({kind, piece.text});
  }
  if (outcome.error) complain(words_of(*outcome.error));
}

void Visit::complain(std::string words) {
  complaint_ = std::move(words);
  lines_.push_back({VisitLine::Kind::Error, complaint_});
}

Visit::Stand Visit::stand() const {
  return {.branch = timeline().branches()[timeline().branch()].name, .position = position()};
}

// Forwards: what the act changed. Backwards: what the step that led here had changed.
void Visit::moved(const Stand& from, const sim::World& world) {
  const bool is_another_run = timelines_ != run_->interpreter().timelines();
  if (!is_another_run && stand() == from) return;
  if (!is_another_run && position() > from.position) {
    before_ = world;
    return;
  }
  sim::Timeline copy = timeline();
  before_ = copy.world_at(position() == 0 ? 0 : position() - 1);
}

const story::Chronicle& Visit::chronicle() {
  if (timelines_ != run_->interpreter().timelines()) {
    timelines_ = run_->interpreter().timelines();
    chronicle_ = {};
  }
  chronicle_.follow(timeline(), kAll);
  return chronicle_;
}

bool Visit::step(story::Rank limit) {
  if (!timeline().at_tip()) {
    return execute(text("forward {}", chronicle().stop_after(position(), limit) - position()));
  }
  const story::Press press = story::look_ahead(world(), limit);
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

bool Visit::go_to_origin(const pictures::Ref& ref) {
  const auto origin = pictures::origin_of(timeline(), ref);
  return origin ? execute(text("jump {}", *origin)) : refuse("No step up to here has made this.");
}

bool Visit::back() {
  if (position() == 0) return false;
  return execute(text("back {}", position() - chronicle().stop_before(position())));
}

bool Visit::undo() {
  if (stood_.empty()) return false;
  const Stand to = stood_.back();
  stood_.pop_back();
  const std::size_t kept = stood_.size();
  bool done = to.branch == stand().branch || execute("switch " + to.branch);
  if (done && position() != to.position) done = execute(text("jump {}", to.position));
  stood_.resize(std::min(kept, stood_.size()));
  return done;
}

Patience Visit::patience() {
  return {.go_on = [](void*, std::uint64_t done, std::uint64_t all) {
    return page_goes_on(static_cast<double>(done), static_cast<double>(all)) != 0;
  }};
}

void Visit::wait_for(lab::HostSession& run) {
  run.interpreter().set_look_up([](void*) { return page_goes_on(0, 0) != 0; }, nullptr);
  run.set_patience(patience());
}

void Visit::go_to(lab::HostSession* run) {
  run_ = run == nullptr ? &own_ : run;
  wait_for(*run_);
  complaint_.clear();
  stood_.clear();
  timelines_ = std::numeric_limits<std::uint64_t>::max();
  moved({}, world());
}

// Where the last step is one that runs along, the last one that is told speaks.
WayHere Visit::told() {
  const auto& ranks = chronicle().ranks();
  WayHere out{.telling = {}, .position = position()};
  const bool is_told = out.position > 0 && ranks[out.position - 1] <= story::Rank::Story;
  if (!is_told) out.position = chronicle_.stop_before(out.position);
  if (out.position == 0) {
    out.telling = beginning(world());
    return out;
  }
  sim::Timeline copy = timeline();
  const sim::World before = copy.world_at(out.position - 1);
  out.telling =
      story::tell(before, timeline().action_before(out.position), copy.world_at(out.position));
  for (std::size_t i = chronicle_.stop_before(out.position); i + 1 < out.position; ++i) {
    if (ranks[i] != story::Rank::Quiet) ++out.smaller;
  }
  return out;
}

std::vector<SmallerStep> Visit::smaller_steps() {
  std::vector<SmallerStep> out;
  const std::size_t end = told().position;
  const auto& ranks = chronicle_.ranks();
  sim::Timeline copy = timeline();
  for (std::size_t i = chronicle_.stop_before(end); i + 1 < end; ++i) {
    if (ranks[i] == story::Rank::Quiet) continue;
    const sim::World before = copy.world_at(i);
    const sim::Action& action = timeline().action_before(i + 1);
    std::string words = story::tell(before, action, copy.world_at(i + 1)).said.text;
    out.push_back({i + 1, words.empty() ? pictures::action_words(before, action) : words});
  }
  return out;
}

const story::Answer& Visit::explain(bool is_wanted) {
  explanation_ = is_wanted ? story::why(timeline(), told().position) : story::Answer();
  return explanation_;
}

const std::vector<pictures::CheckLight>& Visit::checks() {
  checks_ = pictures::lights_of(run_->interpreter(), hashes_);
  return checks_;
}

std::vector<VisitLine> Visit::take_lines() {
  if (lines_.size() > kMostLines) lines_.erase(lines_.begin(), lines_.end() - kMostLines);
  return std::exchange(lines_, {});
}

std::vector<lang::Command> Visit::take_deeds() {
  return std::exchange(deeds_, {});
}

std::optional<lang::Guidance> Visit::take_wish() {
  return std::exchange(wish_, {});
}

void Visit::say(VisitLine::Kind kind, std::string words) {
  lines_.push_back({kind, std::move(words)});
}

}  // namespace orrery::browser
