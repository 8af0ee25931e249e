#include "gui/session/saved_view.h"

#include <algorithm>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "gui/session/controller.h"
#include "gui/session/explainer.h"
#include "gui/session/mark_keeper.h"
#include "gui/session/presenter.h"
#include "gui/session/side_by_side.h"
#include "script/console/debugger/question_reading.h"

namespace orrery::gui {
namespace {

script::RecordedProbe view_line(std::string name, std::string words) {
  return {script::RecordedProbe::Kind::View, std::move(name), std::move(words)};
}

// Answering would start the student's code, and such a run opens at its failure anyway.
bool runs_own_code(const sim::World& world) {
  return !world.config().program.empty() || world.config().function != nullptr;
}

}  // namespace

// The headline's line comes last, because asking moves the cursor.
std::vector<script::RecordedProbe> view_lines(const Controller& host) {
  std::vector<script::RecordedProbe> out;
  if (!runs_own_code(host.world())) host.explainer().add_view_lines(out);
  host.narrator().add_view_lines(out);
  if (std::string name = host.presenter().shown_mark(); !name.empty())
    out.push_back(view_line("mark", std::move(name)));
  return out;
}

void restore_view(Controller& host, const std::vector<script::RecordedProbe>& lines) {
  if (lines.empty()) return host.presenter().resume();
  const std::size_t saved_at = host.position();
  const script::TimelineMark* mark = nullptr;
  for (const script::RecordedProbe& line : lines) {
    // A shared copy may have left the mark out.
    if (line.label == "mark") {
      mark = host.interpreter().marks().find(line.text);
      continue;
    }
    const bool is_restored =
        host.narrator().restore_headline(line.label, line.text) ||
        (!runs_own_code(host.world()) && host.explainer().restore(line.label, line.text));
    host.scrub(saved_at);
    if (is_restored || line.line == 0) continue;
    host.transcript().note(
        text("Line {} of the saved run does not fit it, and was left out: view {}", line.line,
             excerpt(line.label + " " + line.text)));
  }
  host.narrator().forget_headline();
  host.notify(FrontEnd::Change::Cursor);
  if (mark != nullptr && mark->position == saved_at &&
      script::is_on_current_branch(host.timeline(), *mark))
    host.marks().show(script::TimelineMark(*mark));
  host.presenter().resume();
}

// There is no line if the step alone gets the same headline, so that most runs stay in format 1.
void Narrator::add_view_lines(std::vector<script::RecordedProbe>& out) const {
  if (cursor_narration().telling.sentence.text == narrate_step_alone().telling.sentence.text)
    return;
  const std::string base = text("{}", std::min<std::size_t>(base_.steps(), host_.position()));
  if (narrates_exact_step_) out.push_back(view_line("exact", base));
  if (skipped_from_) out.push_back(view_line("since", text("{}", *skipped_from_)));
  if (stepped_events_ == 0U) out.push_back(view_line("waiting", base));
}

bool Narrator::restore_headline(std::string_view name, std::string_view words) {
  const std::size_t step = whole_number<std::size_t>(words).value_or(SIZE_MAX);
  if (step > host_.position() || (name != "exact" && name != "since" && name != "waiting"))
    return false;
  if (name == "exact") narrates_exact_step_ = true;
  if (name == "waiting") stepped_events_ = 0;
  if (name == "since" && step + 1 < host_.position()) skipped_from_ = step;
  base_ = sim::Timeline(host_.timeline()).world_at(step);
  return true;
}

void Explainer::add_view_lines(std::vector<script::RecordedProbe>& out) const {
  if (harm_ && harm_->at == host_.stand())
    out.push_back(view_line("harm", text("{}", harm_->length)));
  if (is_open_ && !is_stale_ && !model_.answer.question.text.empty()) {
    const std::size_t step = question_position_.position;
    const std::string topic = explain::to_text(model_.answer.question.topic,
                                               sim::Timeline(host_.timeline()).world_at(step));
    if (topic.contains('\n')) return;
    out.push_back(view_line("why", text("{} {}", step, topic)));
    if (model_.shows_details) out.push_back(view_line("details", "on"));
    if (link_) out.push_back(view_line("link", text("{}", *link_ + 1)));
  }
  if (other_ && std::ranges::count(featured_, kSideBySidePanel) > 0) {
    out.push_back(view_line("beside", text("{} {}", other_->view(), other_->switch_command())));
  }
}

bool Explainer::restore(std::string_view name, std::string_view words) {
  const std::string_view first = words.substr(0, words.find(' '));
  const std::size_t number = whole_number<std::size_t>(first).value_or(SIZE_MAX);
  if (name == "details" && is_open_) {
    if (!model_.shows_details) choose_links(name, {});
    return true;
  }
  if (name == "link" || name == "beside") {
    SavedChoice& saved = saved_ ? *saved_ : saved_.emplace();
    if (name == "link") saved.link = number;
    if (name == "beside") saved.beside = words;
    changed();
    return true;
  }
  if ((name != "harm" && name != "why") || number > host_.branch().length()) return false;
  host_.scrub(number);
  if (name == "harm") return find_harm().has_value();
  const auto readings = script::read_question(host_.interpreter(), words.substr(first.size()));
  if (!readings || readings->fit != explain::Readings::Fit::Exact) return false;
  is_open_ = true;
  const explain::WhyTopic& topic = readings->all.front().topic;
  const bool is_harm = harm_ && harm_->answer.question.topic == topic;
  ask(is_harm ? harm_->answer.question : explain::ask_why(host_.timeline(), topic));
  is_held_ = true;
  return true;
}

// The links and the remedies are known only now. The cursor stays where it was saved.
void Explainer::show_saved_choice(const SavedChoice& saved) {
  show_link(saved.link - 1);
  const std::optional<std::size_t> link = link_;
  const std::string view = saved.beside.substr(0, saved.beside.find(' '));
  const std::string command(trimmed(std::string_view(saved.beside).substr(view.size())));
  if (!command.empty() && model_.shown_remedy != command) {
    const std::vector<explain::Remedy>& remedies = model_.answer.remedies;
    const auto remedy = std::ranges::find(remedies, command, &explain::Remedy::command);
    const std::string argument = command.substr(command.find(' ') + 1);
    if (remedy != remedies.end()) {
      show_remedy(static_cast<std::size_t>(remedy - remedies.begin()));
    } else {
      apply(text("why {} {}", command.starts_with("switch ") ? "compare" : "without", argument));
    }
    link_ = link;
  }
  apply("why view " + view);
}

}  // namespace orrery::gui
