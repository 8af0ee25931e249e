#include "gui/session/side_by_side.h"

#include <algorithm>

#include "base/assert.h"
#include "base/text.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/why/why_model.h"
#include "gui/session/controller.h"
#include "narration/invariant_text.h"
#include "replay/checked_world.h"
#include "replay/client_difference.h"
#include "replay/intervention.h"
#include "sim/branches.h"
#include "sim/world_lookups.h"

namespace orrery::gui {
namespace {

sim::Timeline switched_to(sim::Timeline timeline, sim::BranchId branch) {
  const std::string name = timeline.branches()[branch].name;
  check(timeline.switch_to(name).has_value(), "the branch exists");
  return timeline;
}

sim::Timeline at_tip(const sim::Timeline& timeline) {
  return switched_to(timeline, timeline.branch());
}

// A run without one of a client's commands numbers the later ones differently. Returns 0 if it lacks this one.
template <class Records>
std::uint64_t number_among(const Records& theirs, const Records& own, std::uint64_t number) {
  const auto* wanted = own.find(number);
  if (wanted == nullptr) return 0;
  // A remedy changes the line of a command, and leaves none out.
  if (theirs.size() == own.size() && theirs.contains(number)) return number;
  const auto is_alike = [&](const auto& one) {
    return explain::short_line(one.line) == explain::short_line(wanted->line);
  };
  std::size_t later = 0;
  for (const auto& [no, one] : own) later += no > number && is_alike(one) ? 1U : 0U;
  std::vector<std::uint64_t> alike;
  for (const auto& [no, one] : theirs) {
    if (is_alike(one)) alike.push_back(no);
  }
  return alike.size() > later ? alike[alike.size() - 1 - later] : 0;
}

explain::WhyQuestion renumbered(explain::WhyQuestion question, const sim::World& own,
                                const sim::World& other) {
  explain::RequestTopic* request = explain::request_in(question.topic);
  explain::WatchTopic* watch = explain::watch_in(question.topic);
  if (request == nullptr && watch == nullptr) return question;
  const std::uint32_t no = request != nullptr ? request->client : watch->client;
  const client::Client* here = sim::find_client(own, no);
  const client::Client* there = sim::find_client(other, no);
  if (here == nullptr || there == nullptr) return question;
  if (request != nullptr)
    request->call = number_among(there->calls(), here->calls(), request->call);
  if (watch != nullptr)
    watch->watch = number_among(there->watches(), here->watches(), watch->watch);
  return question;
}

// Takes the recorded step, or else the one that is due next. Returns false if there is none by `until`.
bool goes_on_until(sim::Timeline& timeline, Nanos until) {
  if (timeline.world().now() > until) return false;
  if (!timeline.at_tip()) return timeline.jump(timeline.position() + 1).has_value();
  const std::optional<sim::Action> next = timeline.world().next();
  return next && timeline.world().next_due() <= until && timeline.perform(*next).has_value();
}

scene::RunEvent outcome_event(const std::string& words, std::size_t step) {
  return {.text = words, .step = step, .result_step = step, .key = words};
}

// The first of each invariant. A panic is among the run's landmarks.
void add_violation(scene::ComparedRun& run, const std::string& invariant, std::size_t step) {
  const std::string words = narration::invariant_text(invariant) + " is violated";
  const bool is_new = std::ranges::count(run.outcomes, invariant, &scene::RunEvent::invariant) == 0;
  if (is_new && invariant != explain::kPanicInvariant)
    run.outcomes.emplace_back(outcome_event(words, step)).invariant = invariant;
}

void add_violations(scene::ComparedRun& run, script::ViolationLog& log) {
  for (const script::Finding& one : log.findings(run.timeline, run.timeline.position()))
    add_violation(run, one.what.invariant, one.position);
}

// The first command or name that a clause quotes, with its quotes. Empty if there is none.
std::string_view first_quoted(std::string_view clause) {
  const std::size_t begin = clause.find('`');
  const std::size_t end = begin == std::string_view::npos ? begin : clause.find('`', begin + 1);
  return end == std::string_view::npos ? std::string_view() : clause.substr(begin, end - begin + 1);
}

// Two calls with the same response can still differ in their delay or their effect, which only the outcome tells.
void word_hidden_difference(std::vector<scene::ComparedRow>& rows, const std::string& outcome,
                            const explain::WhyQuestion& question) {
  const auto* asked = get_if<explain::ResultOutcome>(&question.outcome);
  const bool is_asked = asked != nullptr && asked->work.kind == result::StartedWork::Kind::Call &&
                        outcome.starts_with(asked->name + " ");
  const std::string_view subject = outcome.starts_with('`') ? first_quoted(outcome) : "";
  const auto is_its_call = [&](const scene::ComparedRow& row) {
    if (row.own.call == 0 || row.other.call == 0) return false;
    if (is_asked) return row.own.client == asked->work.client && row.own.call == asked->work.call;
    return !subject.empty() && first_quoted(row.own.text) == subject;
  };
  if (std::ranges::count_if(rows, is_its_call) != 1) return;
  scene::ComparedRow& row = *std::ranges::find_if(rows, is_its_call);
  if (!row.differs()) row.other.text = outcome;
}

// The row that has this outcome of the other run, else that of its call or watch, and else the first that differs.
std::optional<std::size_t> announced_row(const std::vector<scene::ComparedRow>& rows,
                                         const std::string& outcome) {
  auto found = std::ranges::find_if(rows, [&](const scene::ComparedRow& row) {
    if (outcome.empty() || !row.differs()) return false;
    return row.other.text == outcome || row.other.text == text("{}{}", scene::kAtTheEnd, outcome) ||
           (!row.own.invariant.empty() && narration::invariant_kept(row.own.invariant) == outcome);
  });
  // Why? words a result differently than its row does.
  const std::string_view subject = first_quoted(outcome);
  if (found == rows.end() && !subject.empty()) {
    found = std::ranges::find_if(rows, [&](const scene::ComparedRow& row) {
      return row.differs() && row.other.client != 0 && first_quoted(row.other.text) == subject;
    });
  }
  if (found == rows.end()) found = std::ranges::find_if(rows, &scene::ComparedRow::differs);
  if (found == rows.end()) return std::nullopt;
  return static_cast<std::size_t>(found - rows.begin());
}

std::string first_difference_text(const scene::OtherRun& shown, std::size_t fork) {
  const auto row = std::ranges::find_if(shown.rows, &scene::ComparedRow::differs);
  const std::string parting = text("The branches part after step {}", scene::with_commas(fork));
  if (row == shown.rows.end()) return parting + ", but the same happens in both.";
  if (row->other.text.empty())
    return text("{}. Only in {}, {}.", parting, shown.own_title, row->own.text);
  if (row->own.text.empty())
    return text("{}. Only in {}, {}.", parting, shown.title, row->other.text);
  return text("{}. In {}, {}. In {}, {}.", parting, shown.title, row->other.text, shown.own_title,
              row->own.text);
}

}  // namespace

SideBySide::SideBySide(const Controller& host, sim::Timeline timeline)
    : host_(host),
      timeline_(std::move(timeline)),
      steps_(host.steps()),
      shown_{.facts = this,
             .steps = &steps_,
             .before = timeline_.world(),
             .view = std::string(scene::kWhatHappenedView)},
      branch_summary_(host.branch_summary()),
      own_summary_(host.branch_summary()),
      own_violations_(host.interpreter().monitor().log()),
      violations_(own_violations_) {}

SideBySide::SideBySide(const Controller& host, sim::BranchId branch)
    : SideBySide(host, switched_to(host.timeline(), branch)) {
  branch_ = branch;
  shown_.own_title = host.branch().name;
  shown_.title = branch_of(timeline_).name;
  shown_.switch_command = "switch " + shown_.title;
}

SideBySide::SideBySide(const Controller& host, const explain::Counterfactual& other,
                       const explain::WhyAnswer& answer, const ProgressCallback& progress_callback)
    : SideBySide(host, explain::with_branch(host.timeline(), other, progress_callback)) {
  constexpr std::size_t kSlice = 500;  // steps
  shown_.own_title = "This run";
  shown_.title = scene::with_quotes(other.title);
  shown_.sentence = other.sentence;
  outcome_ = other.outcome;
  shown_.switch_command = other.command;
  outcome_step_ = answer.links.back().step;
  const sim::Timeline own = at_tip(host.timeline());
  const std::optional<scene::ComparedRow> outcome = run_to_outcome(answer.question, own);
  while (!branch_summary_.follow(timeline_, kSlice)) {
    if (!progress_callback.lasts(0, 0)) return;
  }
  compare_rows(own, &answer.question);
  word_hidden_difference(shown_.rows, outcome_, answer.question);
  shown_.outcome_row = announced_row(shown_.rows, outcome_);
  if (outcome) add_outcome(*outcome, answer.question.topic, own.world());
}

// The test behind the sentence let the run go on for the question's grace, which can be past the end of the replay.
std::optional<scene::ComparedRow> SideBySide::run_to_outcome(const explain::WhyQuestion& question,
                                                             sim::Timeline own) {
  constexpr std::size_t kStepsBetweenChecks = 8;
  // The rows of the calls and watches already show a result.
  if (holds_alternative<explain::NoOutcome>(question.outcome) ||
      holds_alternative<explain::ResultOutcome>(question.outcome) ||
      holds_alternative<explain::ViolationOutcome>(question.outcome))
    return std::nullopt;
  const explain::WhyQuestion theirs = renumbered(question, own.world(), timeline_.world());
  const sim::World asked = own.world_at(question.position);
  const Nanos until = asked.now() + std::max(question.grace, millis(2)).value();
  sim::Timeline other = timeline_;
  check(other.jump(explain::matching_position(own, question.position, other)).has_value(),
        "a matching position is on the branch");
  for (bool goes_on = true;;) {
    const explain::OutcomeCheck there = explain::check_outcome(theirs, other.world());
    if (there.kind == explain::OutcomeCheck::Kind::Different) {
      timeline_ = at_tip(other);
      return scene::ComparedRow{
          outcome_event(explain::check_outcome(question, asked).clause, question.position),
          outcome_event(there.clause, other.position())};
    }
    if (!goes_on) return std::nullopt;
    for (std::size_t i = 0; i < kStepsBetweenChecks && goes_on; ++i)
      goes_on = goes_on_until(other, until);
  }
}

// The row of a call or watch that differs already says it, with more detail.
void SideBySide::add_outcome(scene::ComparedRow row, const explain::WhyTopic& topic,
                             const sim::World& own) {
  if (!row.differs()) return;
  std::vector<scene::ComparedRow>& rows = shown_.rows;
  const explain::RequestTopic* request = explain::request_in(topic);
  const explain::WatchTopic* watched = explain::watch_in(topic);
  const client::Client* owner =
      watched == nullptr ? nullptr : sim::find_client(own, watched->client);
  const client::Watch* watch = owner == nullptr ? nullptr : owner->watches().find(watched->watch);
  auto at = std::ranges::find_if(rows, [&](const scene::ComparedRow& one) {
    const bool is_it = watch != nullptr
                           ? one.own.client == watched->client && one.own.watch == watch->name
                           : request != nullptr && one.own.client == request->client &&
                                 one.own.call == request->call;
    return is_it && one.own.key == one.other.key && one.differs();
  });
  if (at == rows.end()) {
    at = std::ranges::find_if(
        rows, [&](const scene::ComparedRow& one) { return one.own.step > row.own.step; });
    at = rows.insert(at, std::move(row));
  }
  shown_.outcome_row = static_cast<std::size_t>(at - rows.begin());
}

// requires: both timelines are at their tips
void SideBySide::compare_rows(const sim::Timeline& own, const explain::WhyQuestion* question) {
  steps_.update(timeline_);
  branch_summary_.follow(timeline_, SIZE_MAX);
  own_summary_.follow(own, SIZE_MAX);
  scene::ComparedRun here{own, own_summary_};
  scene::ComparedRun there{timeline_, branch_summary_};
  if (!host_.lab().keeps_secret()) {
    add_violations(here, own_violations_);
    add_violations(there, violations_);
  }
  // No step violates an invariant of an idle cluster, so only the answer's test knows about it.
  if (question != nullptr && holds_alternative<explain::ViolationOutcome>(question->outcome)) {
    const std::string& name = explain::invariant_in(question->topic);
    const script::Report end = violations_.report(timeline_, true);
    const bool is_gone = outcome_ == narration::invariant_kept(name);
    if (end.settled || is_gone) add_violation(here, name, question->position);
    if (std::ranges::count(end.at_rest, name, &Violation::invariant) > 0)
      add_violation(there, name, timeline_.position());
  }
  shown_.rows = scene::compare_runs(here, there, host_.lab_player().hidden_faults().until);
}

const scene::OtherRun& SideBySide::follow() {
  if (branch_) compare_branches();
  const std::size_t base = std::min<std::size_t>(host_.base().steps(), host_.position());
  const std::pair now(host_.position(), base);
  if (std::exchange(followed_, now) == now) return shown_;
  const auto matching = [&](std::size_t position) {
    return explain::matching_position(host_.timeline(), position, timeline_);
  };
  std::size_t position = matching(host_.position());
  if (shown_.outcome_row && host_.position() >= outcome_step_)
    position = std::max(position, shown_.rows[*shown_.outcome_row].other.result_step);
  shown_.before = timeline_.world_at(std::min(position, matching(base)));
  check(timeline_.jump(position).has_value(), "a matching position is on the branch");
  return shown_;
}

void SideBySide::compare_branches() {
  shown_.other_branches.clear();
  for (const BranchRow& row : host_.branches()) {
    if (row.is_current || row.no == branch_) continue;
    shown_.other_branches.push_back({"Compare with " + row.name, "why compare " + row.name});
  }
  const std::size_t length = host_.branch().length();
  if (std::exchange(compared_length_, length) == length) return;
  const sim::Timeline own = at_tip(host_.timeline());
  timeline_ = at_tip(timeline_);
  followed_.reset();
  compare_rows(own, nullptr);
  const auto seen = explain::first_client_difference(own.world(), timeline_.world());
  outcome_ = seen && seen->client != 0 ? seen->there : "";
  shown_.sentence = !outcome_.empty() ? explain::compare_outcomes(own, timeline_)
                                      : first_difference_text(
                                            shown_, sim::common_past(own, own.branch(), *branch_));
  shown_.outcome_row = announced_row(shown_.rows, outcome_);
  outcome_step_ = length;
}

const std::vector<scene::CheckStatus>& SideBySide::checks() const {
  checks_ = scene::check_lights(timeline_.world(), hashes_);
  return checks_;
}

scene::RequestFacts& SideBySide::requests() const {
  // While the host is still tracing in slices, so is this side.
  const scene::RequestFacts& own = host_.requests();
  if (!requests_ || !requests_->is_ready()) requests_ = own;
  requests_->follow(timeline_, own.is_ready() ? SIZE_MAX : 0);
  return *requests_;
}

}  // namespace orrery::gui
