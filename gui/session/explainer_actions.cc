// Carries out what the user clicks in Why? and in side by side, and decides which panels show it.
#include <algorithm>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/session/controller.h"
#include "gui/session/explainer.h"
#include "gui/session/mark_keeper.h"
#include "gui/session/play_pace.h"
#include "gui/session/scenario_panels.h"
#include "gui/session/side_by_side.h"
#include "script/console/show/program_tracer.h"
#include "why/fact_evidence.h"
#include "why/program_failure.h"

namespace orrery::gui {
namespace {

// Returns an empty name unless there is such a view, and two of it can be shown side by side.
std::string comparable_view(std::string_view name) {
  const scene::PictureRow* row = scene::find_picture_row(name);
  return row == nullptr || row->name == kSideBySidePanel ? "" : row->name;
}

// The current branch's parent, or else the newest branch.
sim::BranchId nearest_branch(const sim::Timeline& timeline) {
  return timeline.branch() != 0 ? branch_of(timeline).parent : timeline.branches().size() - 1;
}

// Events lists the same calls as Clients, with their results and the faults between them.
std::string panel_of(const explain::WhyLink& link) {
  if (link.panel == "clients") return "events";
  return link.panel.empty() ? "cluster" : link.panel;
}

// The link's own view, and those that draw what it does not. More than three would be too small to read.
std::vector<std::string> views_of(const explain::WhyLink& link,
                                  const narration::Evidence& evidence) {
  constexpr std::size_t kMaxViews = 3;
  std::vector<std::string> out{panel_of(link)};
  for (const scene::NeededView& view :
       scene::missing_views(evidence, out, scene::PartialViews::DoNotCount)) {
    if (out.size() < kMaxViews) out.emplace_back(view.name);
  }
  return out;
}

// Side by side has room for one view. It is the link's own, unless the link names a value that only another one draws.
std::string single_view_of(const std::string& own, const narration::Evidence& evidence) {
  const std::vector<std::string> shown{own};
  const auto missing = scene::missing_views(evidence, shown, scene::PartialViews::Count);
  if (missing.empty() || (evidence.compared_with != 0 && own == "revisions")) return own;
  const bool names_vote = evidence.names(narration::NamedItem::Kind::Vote);
  return !missing.front().is_routine || names_vote ? std::string(missing.front().name) : own;
}

scene::WhyModel::Tests tests_after(std::string_view verb, scene::WhyModel::Tests before) {
  if (verb == "cancel") return scene::WhyModel::Tests::Canceled;
  return verb == "test" ? scene::WhyModel::Tests::Running : before;
}

void choose_view(SideBySide& other, std::string_view verb, std::string_view argument) {
  other.list_views(verb == "views" && !other.lists_views());
  if (verb == "view" && !comparable_view(argument).empty())
    other.show_view(comparable_view(argument));
}

// Returns the command that goes to the step which the other side has shown.
std::string switch_to(const SideBySide* other, Controller& host, std::size_t question_position) {
  if (other == nullptr) return {};
  // The switch replaces `other`.
  const std::size_t step = other->timeline().position();
  const std::string command = other->switch_command();  // NOLINT(*-unnecessary-copy-initialization)
  // Such a replay ends at the cursor, which has since gone to one of the story's rows.
  if (command.starts_with("without ") && !command.ends_with("--to-end"))
    host.execute(text("jump {}", question_position));
  if (!host.execute(command)) return {};
  return text("jump {}", std::min(step, host.branch().length()));
}

}  // namespace

static bool can_apply(const std::vector<std::string_view>& fields, bool is_busy) {
  return fields.size() >= 2 && fields[0] == kWhyPanel && !is_busy;
}

std::string Explainer::apply(std::string_view action) {
  // It may be a text of the model, which the action replaces.
  const std::string copy(action);
  action = copy;
  std::vector<std::string_view> fields = split_fields(action);
  if (!can_apply(fields, host_.is_busy())) return {};
  fields.resize(3);
  const std::string_view verb = fields[1];
  const std::string_view argument = fields[2];
  if (verb == "tick") return model_.is_playing ? play_next_link() : "";
  saved_.reset();
  if (other_) choose_view(*other_, verb, argument);
  model_.is_playing = verb == "play" && model_.answer.links.size() > 1;
  if (verb == "play") return show_link(0);
  if (verb == "link") return show_link(leading_number<std::size_t>(argument) - 1);
  if (verb == "without") return what_if(leading_number<std::size_t>(argument));
  if (verb == "other") return show_other_run(leading_number<std::size_t>(argument) - 1);
  if (verb == "switch") return switch_to(other_.get(), host_, question_position_.position);
  if (verb == "failure") return open_failure();
  if (verb == "back") return go_back();
  if (verb == "remedy") return show_remedy(leading_number<std::size_t>(argument) - 1);
  choose_question_by(verb, trimmed(action.substr(action.find(verb) + verb.size())));
  choose_links(verb, argument);
  if (job_ && !model_.answer.is_complete) model_.tests = tests_after(verb, model_.tests);
  if (verb == "cancel") stop_testing_elsewhere();
  if (verb == "compare" && compare_with(argument)) featured_ = {std::string(kSideBySidePanel)};
  if (verb == "uncompare") featured_.clear();
  changed();
  return {};
}

void Explainer::choose_question_by(std::string_view verb, std::string_view argument) {
  if (verb == "ask") open();
  if (verb == "outcome") host_.scenario_panels().apply(kFindOutcomeAction);
  if (verb == "open") open_link(leading_number<std::size_t>(argument) - 1);
  if (verb == "draft") filter_questions(argument);
  if (verb == "offered") ask_offered(leading_number<std::size_t>(argument) - 1);
  if (verb == "words") ask_in_words(argument);
  if (verb == "reading") ask_reading(model_.typed, leading_number<std::size_t>(argument) - 1);
  if (verb == "violation" && is_open_) ask(question_about_violation());
  if (verb != "headline") return;
  // The headline of a tried fault is about a request, whose result comes later.
  if (const std::string action = host_.scenario_panels().headline_question(); !action.empty())
    return host_.scenario_panels().apply(action);
  is_open_ = prefers_headline_ = true;
  ask(choose_question());
}

void Explainer::choose_links(std::string_view verb, std::string_view argument) {
  if (verb == "marks") {
    host_.marks().keep_answer();
    model_.is_kept = true;
  }
  const std::size_t story = leading_number<std::size_t>(argument) - 1;
  if (verb != "details" && (verb != "story" || story >= model_.answer.stories.size())) return;
  if (verb == "details") model_.shows_details = !model_.shows_details;
  if (verb == "story") model_.story = story;
  model_.is_kept = false;
  is_held_ = is_open_;
  link_.reset();
  if (model_.problem.empty() && is_open_) list_links();
}

void Explainer::stop_featuring() {
  if (featured_.empty()) return;
  featured_.clear();
  model_.is_playing = false;
  changed();
}

// -- links

std::string Explainer::open_failure(std::size_t step) {
  const sim::WorldConfig& config = host_.world().config();
  if ((config.program.empty() && config.function == nullptr) || host_.is_busy()) return {};
  auto question = step == 0 ? explain::ask_why(host_.timeline(), explain::ViolationTopic{})
                            : explain::ask_why(host_.timeline(), explain::StepTopic{step});
  if (!question || !holds_alternative<explain::ViolationTopic>(question->topic)) return {};
  is_open_ = true;
  ask(std::move(question));
  // The tests would start a program that the user has not approved, or one that was edited since the run.
  for (std::uint32_t no = 1; job_ && !config.program.empty() && no <= host_.world().member_count();
       ++no) {
    if (!host_.interpreter().tracer().last_event(host_.world(), no).error.empty())
      model_.tests = scene::WhyModel::Tests::Canceled;
  }
  const std::vector<explain::WhyLink>& links = model_.answer.links;
  const explain::WhyLink* mistake = explain::first_mistake(links);
  const std::size_t index = mistake != nullptr ? static_cast<std::size_t>(mistake - links.data())
                                               : std::max<std::size_t>(links.size(), 2) - 2;
  show_link(index);
  return text("jump {}", links[index].step);
}

void Explainer::follow_edit() {
  if (!explains_violation()) return;
  if (open_failure().empty() || !link_) return close();
  host_.scrub(model_.answer.links[*link_].step);
}

std::string Explainer::view_of(const explain::WhyLink& link) const {
  return comparable_view(single_view_of(panel_of(link), evidence_of(link)));
}

std::string Explainer::show_link(std::size_t index) {
  if (index >= model_.answer.links.size() || is_stale_) return {};
  const explain::WhyLink& link = model_.answer.links[index];
  is_held_ = true;
  link_ = index;
  is_link_newer_ = true;
  feature_link(link);
  const std::string command = is_at_link() ? "" : text("jump {}", explain::position_showing(link));
  changed();
  return command;
}

void Explainer::open_link(std::size_t index) {
  if (index >= model_.answer.links.size() || is_stale_) return;
  std::vector<OpenedFrom> earlier = std::move(opened_from_);
  earlier.push_back({model_.answer.question, question_position_});
  ask(explain::question_about(host_.timeline(),
                              explain::StepTopic{model_.answer.links[index].step}));
  opened_from_ = std::move(earlier);
  is_held_ = true;
}

std::string Explainer::go_back() {
  if (opened_from_.empty() || is_stale_) return {};
  std::vector<OpenedFrom> earlier = std::move(opened_from_);
  ask(std::move(earlier.back().question));
  question_position_ = earlier.back().at;
  earlier.pop_back();
  opened_from_ = std::move(earlier);
  is_held_ = true;
  changed();
  return text("jump {}", question_position_.position);
}

// From the faulty line on, the link's view is shown beside the same run with the fix.
void Explainer::feature_link(const explain::WhyLink& link) {
  // A program's author needs its variables and event beside the code, which the Source layout has.
  if (!host_.world().config().program.empty() && explains_violation()) return featured_.clear();
  const explain::WhyAnswer& answer = model_.answer;
  const auto& difference = answer.first_difference;
  const bool shows_difference = difference && link.role == explain::LinkRole::FaultyLine;
  const narration::Evidence evidence = evidence_of(link);
  const std::string own =
      shows_difference && !difference->panel.empty() ? difference->panel : panel_of(link);
  // The two runs' outcomes share a row of the harm's own view.
  const std::string view =
      comparable_view(link.role == explain::LinkRole::Harm ? own : single_view_of(own, evidence));
  featured_ = views_of(link, evidence);
  const bool shows_remedy =
      std::ranges::count(answer.remedies, model_.shown_remedy, &explain::Remedy::command) > 0;
  if (shows_remedy && !model_.shown_remedy.empty()) {
    // The user opened it to go through the links in both runs.
    if (!view.empty()) other_->show_view(view);
    featured_ = {std::string(kSideBySidePanel)};
    return;
  }
  if (answer.with_fix && link.step > answer.with_fix->fork && !view.empty()) {
    if (!other_ || other_->switch_command() != answer.with_fix->command)
      other_ = std::make_unique<SideBySide>(host_, *answer.with_fix, answer);
    other_->show_view(view);
    featured_ = {std::string(kSideBySidePanel)};
  }
  const bool has_code = !link.file.empty() || !host_.world().config().program.empty();
  if (has_code && featured_.front() != "source") featured_.emplace_back("source");
}

int Explainer::link_millis() const {
  if (!link_ || *link_ >= model_.answer.links.size()) return reading_millis({});
  const explain::WhyLink& link = model_.answer.links[*link_];
  return reading_millis(link.sentence + " " + link.test);
}

std::string Explainer::play_next_link() {
  const std::size_t next = link_ ? *link_ + 1 : 0;
  model_.is_playing = next + 1 < model_.answer.links.size();
  return show_link(next);
}

// -- side by side

std::string Explainer::what_if(std::size_t step) {
  return show_beside([this, step, question = model_.answer.question](const auto& settings) {
    return explain::what_if_without(host_.timeline(), step, &question, settings);
  });
}

std::string Explainer::show_other_run(std::size_t row) {
  const explain::Story* story = model_.shown_story();
  if (story == nullptr || row >= story->rows.size() || story->other.command.empty()) return {};
  const std::string jump = text("jump {}", explain::position_showing(story->rows[row].link));
  show_beside([other = story->other](const auto&) { return other; });
  if (!is_open_ || !link_) return {};
  link_ = row;
  changed();
  return jump;
}

std::string Explainer::show_remedy(std::size_t index) {
  if (index >= model_.answer.remedies.size()) return {};
  return show_beside([this, remedy = model_.answer.remedies[index]](const auto& settings) {
    return explain::what_if_remedy(host_.timeline(), remedy, settings);
  });
}

// Goes to the outcome, because that is where the two runs are meant to differ.
std::string Explainer::show_beside(const Replay& replay) {
  if (!is_open_ || is_stale_ || model_.answer.links.empty()) return {};
  // The front end handles events during the replay, and may close the answer.
  const explain::WhyAnswer answer = model_.answer;
  Result<explain::Counterfactual> other;
  std::unique_ptr<SideBySide> side;
  host_.work("Replaying the run.", [&](const ProgressCallback& progress_callback) {
    other = replay({.programs = options().programs,
                    .progress_callback = progress_callback,
                    .scenario = replays()});
    if (other) side = std::make_unique<SideBySide>(host_, *other, answer, progress_callback);
  });
  if (host_.long_work().is_stopped() || !is_open_) return {};
  if (!other) {
    host_.transcript().refuse(other.error().detail);
    return {};
  }
  const explain::WhyLink& outcome = model_.answer.links.back();
  other_ = std::move(side);
  const bool is_request = explain::request_in(model_.answer.question.topic) != nullptr;
  const std::string view = comparable_view(panel_of(outcome));
  if (!is_request && !view.empty()) other_->show_view(view);
  is_held_ = true;
  link_ = model_.answer.links.size() - 1;
  is_link_newer_ = true;
  featured_ = {std::string(kSideBySidePanel)};
  const std::string command =
      is_at_link() ? "" : text("jump {}", explain::position_showing(outcome));
  changed();
  return command;
}

bool Explainer::compare_with(std::string_view branch) {
  for (const BranchRow& row : host_.branches()) {
    if (row.name != branch || row.is_current) continue;
    if (!other_ || other_->branch() != row.no) other_ = std::make_unique<SideBySide>(host_, row.no);
    return true;
  }
  return false;
}

// After a switch, the branch that the user has left takes the other side.
void Explainer::follow_branch() {
  const sim::BranchId left = std::exchange(branch_, host_.timeline().branch());
  if (left == branch_ || !other_) return;
  const std::string view = other_->view();
  other_ = std::make_unique<SideBySide>(host_, left);
  other_->show_view(view);
}

void Explainer::complete(scene::Scene& scene, std::string_view panel) {
  if (is_open_) {
    scene.why = &model_;
    scene.causes = scene::cause_markers(model_);
  }
  // These two show the selected request, and otherwise that of the fact's step.
  if (overrides_selection() && (panel == "request-trace" || panel == "transaction"))
    scene.selected = {};
  if (panel != kSideBySidePanel) return;
  if (!other_ && host_.timeline().branches().size() > 1)
    other_ = std::make_unique<SideBySide>(host_, nearest_branch(host_.timeline()));
  if (!other_) return;
  const explain::WhyAnswer& answer = model_.answer;
  const bool is_at_difference = answer.with_fix && answer.first_difference &&
                                other_->switch_command() == answer.with_fix->command &&
                                answer.first_difference->step == host_.position();
  other_->show_difference(is_at_difference ? answer.first_difference : std::nullopt);
  scene.other_run = &other_->follow();
}

}  // namespace orrery::gui
