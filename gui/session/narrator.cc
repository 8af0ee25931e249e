#include "gui/session/narrator.h"

#include <utility>

#include "base/text.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/comparisons/comparison.h"
#include "gui/scene/queries/watch_knowledge.h"
#include "gui/scene/source/source_workspace.h"
#include "gui/session/controller.h"
#include "gui/session/explainer.h"
#include "gui/session/main_event.h"
#include "gui/session/mark_screen.h"
#include "gui/session/scenario_panels.h"
#include "gui/session/view_steps.h"
#include "gui/session/waiting.h"
#include "narration/change_log.h"
#include "narration/lock_holders.h"
#include "script/console/debugger/line_session.h"
#include "sim/world_lookups.h"
#include "trace/result/client_harm.h"

namespace orrery::gui {

narration::Rank limit_of(scene::StepGranularity detail) {
  if (detail == scene::StepGranularity::Engineer) return narration::Rank::Quiet;
  return detail == scene::StepGranularity::Storage ? narration::Rank::Storage
                                                   : narration::Rank::Story;
}

Narrator::Narrator(Controller& host) : host_(host), base_(host.world()) {}

void Narrator::set_detail(scene::StepGranularity detail) {
  if (detail_ == detail) return;
  detail_ = detail;
  narrate_again();
  host_.notify(FrontEnd::Change::Cursor);
}

void Narrator::pin_base() {
  pinned_ = true;
  base_ = host_.world();
  host_.notify(FrontEnd::Change::Cursor);
}

void Narrator::unpin_base() {
  pinned_ = false;
  base_ = world_before(host_.timeline());
  host_.notify(FrontEnd::Change::Cursor);
}

// -- Following the cursor

void Narrator::forget_move() {
  narrates_exact_step_ = false;
  skipped_from_.reset();
  stepped_events_.reset();
  marked_.reset();
  cursor_narration_.reset();
}

void Narrator::compare_with(sim::World before) {
  if (!pinned_) base_ = std::move(before);
}

void Narrator::report_exact_step() {
  narrates_exact_step_ = true;
  cursor_narration_.reset();
}

void Narrator::show_mark(const script::MarkScreen& screen) {
  forget_move();
  marked_ = screen;
  compare_with(base_of(screen, host_.timeline()));
}

void Narrator::report_step(std::size_t events) {
  stepped_events_ = events;
  narrate_again();
  host_.notify(FrontEnd::Change::Cursor);
}

// Why? asks about what the headline says, so it must follow when the headline turns to another step.
void Narrator::narrate_again() {
  const std::optional<CursorNarration> before = std::exchange(cursor_narration_, std::nullopt);
  if (!host_.explainer().is_open()) return;
  if (!before || before->position != cursor_narration().position) host_.explainer().follow_cursor();
}

// -- The headline

const CursorNarration& Narrator::cursor_narration() const {
  if (cursor_narration_) return *cursor_narration_;
  if (marked_ && host_.explainer().headline_link() == nullptr &&
      !host_.lab_player().hides_commit()) {
    return cursor_narration_.emplace(
        headline_of(*marked_, host_.timeline(), host_.branch_summary()));
  }
  CursorNarration& out = cursor_narration_.emplace(narrate_cursor());
  if (out.comparison && host_.lab_player().hides_commit()) out.telling.sentence.why.clear();
  if (stepped_events_ > 1U && host_.explainer().headline_link() == nullptr) {
    out.telling.sentence.why =
        text("This is the last of {} such events in a row.", *stepped_events_);
  }
  // Otherwise the panels would turn to another member at each heartbeat and tick.
  const bool is_passing = out.telling.sentence.rank == narration::Rank::Quiet &&
                          !narrates_exact_step_ && host_.explainer().headline_link() == nullptr;
  if (is_passing || out.evidence.subject == 0) out.evidence.subject = subject_before(out.position);
  return out;
}

std::uint32_t Narrator::subject_before(std::size_t step) const {
  constexpr narration::Rank kLimit = narration::Rank::Detail;
  const std::size_t earlier = host_.branch_summary().stop_before(step, kLimit);
  if (earlier != earlier_subject_.first) {
    earlier_subject_ = {earlier,
                        narration_of_step(host_.timeline(), host_.branch_summary(), earlier, kLimit)
                            .evidence.subject};
  }
  return earlier_subject_.second;
}

CursorNarration Narrator::narrate_cursor() const {
  using narration::Rank;
  if (const explain::WhyLink* link = host_.explainer().headline_link()) {
    CursorNarration out =
        narration_of_step(host_.timeline(), host_.branch_summary(), host_.position(), Rank::Quiet);
    narration::Sentence& sentence = out.telling.sentence;
    if (sentence.text != link->sentence || link->is_tested())
      sentence.why = scene::with_quotes(link->test);
    if (scene::is_alarming(*link)) sentence.tone = narration::Tone::Lost;
    sentence.text = scene::with_quotes(link->sentence);
    out.evidence = host_.explainer().evidence_of(*link);
    return out;
  }
  if (std::string tried = host_.scenario_panels().headline(); !tried.empty()) {
    CursorNarration out =
        narration_of_step(host_.timeline(), host_.branch_summary(), host_.position(), Rank::Quiet);
    out.telling.sentence.why = std::exchange(out.telling.sentence.text, std::move(tried));
    return out;
  }
  if (auto harm = narrate_client_harm()) return *std::move(harm);
  if (stepped_events_ == 0U) {
    return narrate_waiting({.now = host_.world(),
                            .before = base_,
                            .hidden_faults = host_.lab_player().hidden_faults()});
  }
  if (narrates_exact_step_)
    return narration_at_cursor(host_.timeline(), host_.branch_summary(), Rank::Quiet);
  if (!skipped_from_) return narrate_step_alone();
  // The summary of a long command catches up in slices, and the headline follows then.
  if (host_.branch_summary().ranks().size() < host_.position())
    return narration_at_cursor(host_.timeline(), host_.branch_summary(), limit_of(detail_));
  const std::size_t step = main_event(host_.branch_summary(), *skipped_from_, host_.position());
  return narration_of_step(host_.timeline(), host_.branch_summary(), step, limit_of(detail_));
}

namespace {

bool has_later_call(const sim::World& then, const sim::World& now,
                    const narration::Evidence& evidence) {
  const narration::NamedItem* named = evidence.find(narration::NamedItem::Kind::Client);
  if (named == nullptr) return false;
  const auto last_call = [&](const sim::World& world) -> std::uint64_t {
    const client::Client* one = sim::find_client(world, static_cast<std::uint32_t>(named->number));
    const auto* call = one == nullptr ? nullptr : one->calls().last();
    return call == nullptr || call->second.program != 0 ? 0 : call->first;
  };
  return last_call(now) > last_call(then);
}

// The gravest harm that `after` has and `before` has not; empty if there is none.
std::string harm_to_a_client(const sim::World& before, const sim::World& after) {
  const std::string harm = result::harm_between(before, after).sentence;
  return harm.empty() ? scene::describe_missed_writes(scene::new_missed_writes(before, after))
                      : harm;
}

}  // namespace

// What a client suffers is bigger news than an election. A lab's text decides for itself what the news is.
std::optional<CursorNarration> Narrator::narrate_client_harm() const {
  if (host_.document().lesson || pinned_ || narrates_exact_step_ ||
      base_.steps() >= host_.position() ||
      host_.branch_summary().ranks().size() < host_.position()) {
    return std::nullopt;
  }
  std::string harm = harm_to_a_client(base_, host_.world());
  auto step = static_cast<std::size_t>(base_.steps() + 1);
  std::size_t last = host_.position();
  // A lock may have one holder again by now.
  const bool is_over = harm.empty();
  for (const narration::Landmark& mark : host_.branch_summary().landmarks()) {
    if (!harm.empty() || mark.position > last) break;
    if (mark.kind != narration::kTwoHoldersMark || mark.position < step) continue;
    harm = mark.text;
    step = last = mark.position;
  }
  if (harm.empty()) return std::nullopt;
  sim::Timeline run = host_.timeline();
  while (step < last) {
    const std::size_t middle = step + (last - step) / 2;
    if (harm_to_a_client(base_, run.world_at(middle)) == harm) {
      last = middle;
    } else {
      step = middle + 1;
    }
  }
  CursorNarration out =
      narration_of_step(host_.timeline(), host_.branch_summary(), step, narration::Rank::Quiet);
  narration::Sentence& sentence = out.telling.sentence;
  sentence.why = std::exchange(sentence.text, harm);
  // The client's card may show a later request by now.
  if (is_over || has_later_call(run.world_at(step), host_.world(), out.evidence)) {
    sentence.text = "Earlier: " + harm;
    sentence.why.clear();
  }
  sentence.tone = narration::Tone::Lost;
  return out;
}

// A view may show a change or a comparison of a minor step, and the headline must then be about that step.
CursorNarration Narrator::narrate_step_alone() const {
  const bool is_at_minor_change =
      detail_ == scene::StepGranularity::Change &&
      host_.branch_summary().changes().has_change_at(host_.position()) &&
      host_.branch_summary().ranks()[host_.position() - 1] > narration::Rank::Story;
  const bool is_exact = is_at_minor_change || stepped_view(detail_).has_value() ||
                        scene::last_comparison(host_.timeline()) != nullptr;
  return narration_at_cursor(host_.timeline(), host_.branch_summary(),
                             is_exact ? narration::Rank::Quiet : limit_of(detail_));
}

std::string Narrator::headline_moment() const {
  const std::size_t step = cursor_narration().position;
  return step == 0 || step == host_.position() ? "" : "at step " + scene::with_commas(step);
}

scene::SourceLink Narrator::headline_source() const {
  if (const explain::WhyLink* link = host_.explainer().headline_link()) {
    scene::SourceLink own = scene::source_link(host_.interpreter(), link->file, link->line);
    if (!own.text.empty()) return own;
  }
  return scene::source_link(host_.interpreter(), headline_source_step());
}

std::string Narrator::headline_source_label(const scene::SourceLink& link) const {
  const bool is_wanted =
      detail_ == scene::StepGranularity::Engineer || host_.interpreter().break_met() ||
      host_.explainer().headline_link() != nullptr || !host_.world().config().program.empty();
  // After a line step, Source stands at another line of this step.
  const bool differs =
      host_.interpreter().lines().has_stepped() && !host_.interpreter().break_met();
  return (is_wanted && !differs) || link.text.empty() ? link.text : "Code";
}

// A program's handler runs in a minor step of its own.
std::size_t Narrator::headline_source_step() const {
  const bool is_program_step = !host_.world().config().program.empty() && !skipped_from_;
  return is_program_step ? host_.position() : cursor_narration().position;
}

std::vector<SmallerStep> Narrator::smaller_steps() const {
  return steps_along(host_.timeline(), host_.branch_summary(), cursor_narration().position,
                     limit_of(detail_));
}

}  // namespace orrery::gui
