#include "gui/session/explainer.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "gui/scene/why/why_topic.h"
#include "gui/session/controller.h"
#include "gui/session/line_wording.h"
#include "gui/session/scenario_panels.h"
#include "gui/session/side_by_side.h"
#include "gui/session/why_worker.h"
#include "script/console/debugger/program_links.h"
#include "script/console/debugger/question_reading.h"
#include "script/scenario/line_replays.h"
#include "session/why_report.h"
#include "sim/invariants/run_invariants.h"
#include "why/fact_evidence.h"

namespace orrery::gui {
namespace {

using Tests = scene::WhyModel::Tests;

// About 10 ms, so that the window keeps up with the mouse.
constexpr std::size_t kStepsTestedAtOnce = 1'500;
constexpr std::size_t kProgramStepsTestedAtOnce = 100;
// A line of the scenario is played in one piece, so a longer run shows its progress and can be stopped.
constexpr std::size_t kLongestRunInSlices = 50'000;

}  // namespace

Explainer::Explainer(Controller& host) : host_(host) {}
Explainer::~Explainer() = default;

void Explainer::open() {
  if (host_.is_busy()) return;
  is_open_ = true;
  prefers_headline_ = false;
  ask(choose_question());
}

void Explainer::close() {
  saved_.reset();
  if (!is_open_ && featured_.empty()) return;
  is_open_ = false;
  is_stale_ = false;
  model_ = {};
  drop_job();
  link_.reset();
  featured_.clear();
  if (other_ && !other_->branch()) other_.reset();
  changed();
}

// The earliest step whose violation still stands, which the banner shows.
std::optional<std::size_t> Explainer::violation_step() const {
  std::optional<std::size_t> out;
  if (host_.lab().keeps_secret()) return out;
  for (const scene::CheckStatus& one : host_.checks()) {
    if (one.state != scene::CheckStatus::State::Broken || one.invariant.empty()) continue;
    out = std::min(out.value_or(SIZE_MAX), one.since.value_or(host_.position()));
  }
  return out;
}

// ask_why() would check every step of the run again. These two use what the banner has found.
Result<explain::WhyQuestion> Explainer::question_about_violation() const {
  if (harm_ && harm_->at.branch == host_.branch().name && harm_->length == host_.branch().length())
    return harm_->answer.question;
  const auto found = host_.session().interpreter().report(false).steps;
  const auto is_other = [&](const script::Finding& one) {
    return one.what.invariant != found[0].what.invariant;
  };
  if (found.empty() || std::ranges::any_of(found, is_other))
    return explain::ask_about_run(host_.timeline(), options());
  return explain::ask_about_known_violation(host_.timeline(), found[0].position, found[0].what);
}

Result<explain::WhyQuestion> Explainer::question_about_step(std::size_t step) const {
  const auto found = host_.session().interpreter().report(false).steps;
  const auto here = std::ranges::find(found, step, &script::Finding::position);
  if (here != found.end()) {
    const auto first = std::ranges::find_if(found, [&](const script::Finding& one) {
      return one.what.invariant == here->what.invariant;
    });
    return explain::ask_about_known_violation(host_.timeline(), first->position, first->what);
  }
  // Panics and the violations of an idle cluster are not among the steps' findings.
  const bool needs_checks =
      step == host_.branch().length() || !invariants::panic_violations(host_.world()).empty();
  return needs_checks ? explain::ask_why(host_.timeline(), explain::StepTopic{step})
                      : explain::question_about(host_.timeline(), explain::StepTopic{step});
}

Result<void> Explainer::may_answer() const {
  if (host_.lab_player().hidden_faults().until != 0) {
    return fail(Errc::InvalidState,
                "this part of the lab asks you to find the faults, so Why? waits until you have");
  }
  if (host_.position() == 0) return fail(Errc::NotFound, "nothing has happened yet; take a step");
  return {};
}

Result<explain::WhyQuestion> Explainer::choose_question() const {
  if (const auto allowed = may_answer(); !allowed) return fail(allowed.error());
  const sim::Timeline& timeline = host_.timeline();
  // Users select a member to keep the panels on it, and that says nothing about a later step.
  const bool is_pin = selected_.kind == scene::Ref::Kind::Member &&
                      (selected_at_ != host_.stand() || host_.narrator().narrates_exact_step());
  if (const auto topic =
          is_pin || prefers_headline_
              ? std::nullopt
              : scene::topic_of(script::indexed_run(host_.interpreter()), selected_)) {
    if (auto question = explain::ask_why(timeline, *topic)) return question;
  }
  if (harm_ && harm_->at == host_.stand()) return harm_->answer.question;
  // A banner that the last command raised is bigger news than the headline above it.
  const std::size_t since = violation_step().value_or(0);
  if (since > host_.base().steps() && since < host_.position()) {
    if (auto question = question_about_violation()) return question;
  }
  const std::size_t narrated =
      since == host_.position() ? since : host_.cursor_narration().position;
  const explain::StepTopic step{.step = narrated == 0 ? host_.position() : narrated};
  if (since == 0) return explain::question_about(timeline, step);
  auto question = question_about_step(step.step);
  // The button stands beside the banner too, and a step that ends nothing is the lesser news.
  const bool is_plain = question && holds_alternative<explain::StepTopic>(question->topic);
  if (!is_plain || !prefers_headline_ || !timeline.at_tip()) return question;
  return question_about_violation().or_else([&](const Error&) { return question; });
}

// A lab that asks the student to find a bug or a missing rule must not have Why? point at the line. Nor must it
// name the setting that a task asks for.
explain::WhyOptions Explainer::options() const {
  return {.programs = host_.session().interpreter().programs(),
          .finds_faulty_line = !host_.lab().keeps_secret(),
          .tries_remedies = host_.lab().number == 0};
}

// An answer calls a fault what its row in Scenario does. The pointer is never compared.
std::shared_ptr<explain::ScenarioReplays> Explainer::replays() const {
  return scenario::replays_of(host_.session().scenario(), host_.interpreter(), {},
                              [this](const scenario::UserLine& line, std::size_t at) {
                                return fired_fault_words(line, host_.timeline(), at);
                              });
}

void Explainer::ask(Result<explain::WhyQuestion> question, scene::TypedQuestion typed) {
  is_stale_ = false;
  is_held_ = !typed.text.empty();
  opened_from_.clear();
  saved_.reset();
  question_position_ = host_.stand();
  question_length_ = host_.branch().length();
  link_.reset();
  model_ = {.typed = std::move(typed)};
  drop_job();
  if (question && harm_ && harm_->length == question_length_ &&
      harm_->at.branch == question_position_.branch && harm_->answer.question == *question) {
    model_.answer = harm_->answer;
    chain_ = model_.answer.links;
  } else if (question) {
    explain::WhyOptions settings = options();
    if (!holds_alternative<explain::NoOutcome>(question->outcome)) settings.scenario = replays();
    plays_lines_ = settings.scenario != nullptr;
    worker_ = std::make_unique<WhyWorker>(host_.timeline(), *question, settings);
    job_.emplace(host_.timeline(), *std::move(question), settings);
    take_answer();
  } else {
    model_.problem = text("Why? cannot answer here: {}.", question.error().detail);
  }
  changed();
}

// The tests replace the links, so the chosen one is found again by its step.
void Explainer::take_answer() {
  const std::size_t step = link_ ? model_.answer.links[*link_].step : 0;
  model_.answer = job_->answer();
  script::add_program_lines(host_.interpreter(), model_.answer);
  chain_ = model_.answer.links;
  list_links();
  model_.tests = model_.answer.is_complete ? Tests::Done : Tests::Running;
  if (job_->is_done()) drop_job();
  const auto& links = model_.answer.links;
  const auto same = std::ranges::find(links, step, &explain::WhyLink::step);
  const bool is_kept = link_ && same != links.end();
  link_ = is_kept ? std::optional(static_cast<std::size_t>(same - links.begin())) : std::nullopt;
}

void Explainer::list_links() {
  model_.answer.links = chain_;
  const explain::Story* story = model_.shown_story();
  if (model_.shows_details) model_.answer.links = explain::all_facts(model_.answer);
  if (story == nullptr) return;
  model_.answer.links.clear();
  for (const explain::StoryRow& row : story->rows) model_.answer.links.push_back(row.link);
}

bool Explainer::has_work() const {
  if (saved_ && !job_) return true;
  return is_open_ && (is_stale_ || (job_ && model_.tests != Tests::Canceled));
}

bool Explainer::waits_for_thread() const {
  return !is_stale_ && worker_ && worker_->is_running();
}

// Once this has returned false, it always does, and job_ goes on in slices.
bool Explainer::is_testing_elsewhere(StartThreads start_threads) {
  const WhyWorker::State state =
      worker_ ? worker_->advance(start_threads) : WhyWorker::State::Unable;
  if (state == WhyWorker::State::Working) {
    model_.percent_done = worker_->percent_done();
    return true;
  }
  if (state == WhyWorker::State::Done) job_ = worker_->take_job();
  worker_.reset();
  return false;
}

void Explainer::stop_testing_elsewhere() {
  if (worker_) worker_->stop();
}

void Explainer::drop_job() {
  worker_.reset();
  job_.reset();
}

static std::size_t steps_tested_at_once(const sim::World& world) {
  return world.config().program.empty() ? kStepsTestedAtOnce : kProgramStepsTestedAtOnce;
}

void Explainer::advance(StartThreads start_threads) {
  if (!has_work() || host_.is_busy()) return;
  if (saved_ && !job_) return show_saved_choice(*std::exchange(saved_, std::nullopt));
  if (is_stale_) return ask(choose_question());
  if (is_testing_elsewhere(start_threads)) return;
  if (host_.branch().length() > kLongestRunInSlices && plays_lines_ && !job_->is_done()) {
    // The front end handles events meanwhile, and may close the answer.
    explain::WhyJob job = *std::exchange(job_, std::nullopt);
    host_.work("Testing the causes.", [&](const ProgressCallback& progress_callback) {
      while (!job.is_done() && progress_callback.lasts(job.percent_done(), 100))
        job.advance(kStepsTestedAtOnce, progress_callback);
    });
    if (!is_open_) return;
    job_ = std::move(job);
    if (!job_->is_done()) {
      model_.tests = Tests::Canceled;
      return changed();
    }
  }
  job_->advance(steps_tested_at_once(host_.world()));
  model_.percent_done = job_->percent_done();
  if (!job_->is_done() && job_->answer().is_complete == model_.answer.is_complete) return;
  if (model_.answer.is_complete) {
    model_.answer.margins = std::exchange(job_, std::nullopt)->answer().margins;
  } else {
    take_answer();
  }
  changed();
}

void Explainer::offer_questions() {
  model_.other_questions.clear();
  if (!is_open_ || is_stale_) return;
  if (!opened_from_.empty())
    model_.other_questions.push_back({"Back to the previous answer", "why back"});
  if (!model_.typed.readings.absent_error.empty() ||
      host_.scenario_panels().answers(model_.typed.text))
    model_.other_questions.push_back({kFindOutcomeLabel, "why outcome"});
  if ((is_held_ || (prefers_headline_ && explains_violation())) && !model_.chosen) {
    const bool has_topic =
        scene::topic_of(script::indexed_run(host_.interpreter()), selected_).has_value();
    model_.other_questions.push_back(
        {has_topic ? "Ask about the selection instead" : "Ask about this step instead", "why ask"});
  }
  if (!explains_violation() && violation_step())
    model_.other_questions.push_back({"Why was an invariant violated?", "why violation"});
}

bool Explainer::is_at_link() const {
  return link_ && explain::position_showing(model_.answer.links[*link_]) == host_.position();
}

void Explainer::changed() {
  model_.chosen = is_at_link() ? link_ : std::nullopt;
  const bool is_beside = other_ && std::ranges::count(featured_, kSideBySidePanel) > 0;
  model_.shown_remedy = is_beside ? other_->switch_command() : "";
  offer_questions();
  host_.narrator().forget_headline();
  host_.notify(Controller::Change::Explanation);
}

void Explainer::follow_cursor() {
  follow_branch();
  if (!is_open_) return;
  const bool is_same_run = question_position_.branch == host_.branch().name &&
                           question_length_ == host_.branch().length();
  if (!is_same_run) {
    model_.draft = {};
    link_.reset();
    is_held_ = false;
  }
  is_stale_ = !is_held_;
  if (link_ && !is_at_link()) model_.is_playing = false;
  changed();
}

void Explainer::follow_selection(const scene::Ref& item) {
  selected_at_ = host_.stand();
  if (std::exchange(selected_, item) == item && item.kind != scene::Ref::Kind::Member) return;
  prefers_headline_ = false;
  if (item.member != 0 || item.kind == scene::Ref::Kind::Request) is_link_newer_ = false;
  if (!is_open_) return;
  is_stale_ = !is_held_;
  changed();
}

void Explainer::reset() {
  other_.reset();
  harm_.reset();
  saved_.reset();
  selected_ = {};
  drop_job();
  link_.reset();
  model_ = {};
  is_held_ = false;
  is_stale_ = is_open_;
  featured_.clear();
  branch_ = host_.timeline().branch();
}

// The harm is what differs from the run with the fix, so finding it takes the whole answer. A bug's story has no
// scenario, so this leaves the lines out, and a saved story opens with the answer that it had.
std::optional<std::size_t> Explainer::find_harm() {
  Result<explain::WhyAnswer> explained;
  host_.work("Looking for the harm.", [&](const ProgressCallback& progress_callback) {
    explained = explain::explain_run(host_.timeline(), options(), progress_callback);
  });
  if (!explained) return std::nullopt;
  explain::WhyAnswer& answer = *explained;
  if (!answer.is_complete || answer.links.empty()) return answer.question.position;
  const std::size_t step = answer.links.back().step;
  harm_ = {{host_.branch().name, step}, host_.branch().length(), std::move(answer)};
  host_.narrator().forget_headline();
  return step;
}

const explain::WhyLink* Explainer::headline_link() const {
  if (is_at_link()) return &model_.answer.links[*link_];
  return harm_ && harm_->at == host_.stand() ? &harm_->answer.links.back() : nullptr;
}

narration::Evidence Explainer::evidence_of(const explain::WhyLink& link) const {
  const bool is_harm = harm_ && &link == &harm_->answer.links.back();
  return explain::evidence_of_fact(host_.timeline(), is_harm ? harm_->answer : model_.answer, link);
}

bool Explainer::explains_violation() const {
  return is_open_ && holds_alternative<explain::ViolationTopic>(model_.answer.question.topic);
}

Result<course::SharedRun> Explainer::share(course::SharedData data) {
  if (host_.is_busy()) return LongWork::refusal();
  course::FileSession copy = host_.session();
  // A script is played like a lab, but has no answer to give away.
  if (host_.lab().number == 0 && !host_.lab().keeps_secret()) copy.interpreter().leave_lab();
  (void)copy.interpreter().go_to(question_position_.position);
  const course::SharedTexts texts{
      .title = host_.switcher().current_run().name,
      .question = explain::to_text(model_.answer.question.topic, copy.interpreter().world())};
  Result<course::SharedRun> out = fail(Errc::Budget);
  host_.work("Copying the run.", [&](const ProgressCallback& progress) {
    out = course::SharedRun::of(copy, {data, texts, progress});
  });
  return out;
}

std::string Explainer::report() {
  if (!is_open_ || !model_.problem.empty() || host_.is_busy()) return {};
  const Result<std::string> report =
      share(course::SharedData::Simulated).and_then([&](const course::SharedRun& run) {
        Result<std::string> written;
        host_.work("Writing the report.", [&](const ProgressCallback& progress) {
          written = course::why_report(run, progress);
        });
        return written;
      });
  if (!report) host_.transcript().say(LineKind::Error, report.error().detail);
  model_.is_copied = report.has_value();
  changed();
  return report.value_or("");
}

}  // namespace orrery::gui
