#include "gui/session/status_text.h"

#include "base/text.h"
#include "gui/scene/changes/change_text.h"
#include "gui/scene/comparisons/comparison_text.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "narration/change_log.h"
#include "narration/plain_names.h"
#include "narration/sentence_template.h"
#include "script/console/shell/shell_operators.h"
#include "script/console/syntax/parser.h"
#include "sim/replay.h"
#include "sim/world_lookups.h"

namespace orrery::gui {
namespace {

// The source file name of typed commands.
constexpr std::string_view kTyped = "console";

narration::StepNarration beginning(const sim::World& world) {
  const std::size_t members = world.member_count();
  narration::StepNarration out;
  out.sentence.text = members == 1
                          ? "One member has been started."
                          : text("{} members have been started. There is no leader yet.", members);
  out.sentence.why = "The member whose election timeout fires first becomes a candidate.";
  return out;
}

// A sentence's gloss states a rule of Raft or etcd, which a bug, a missing safety rule or a student's code may break.
bool keeps_the_rules(const sim::World& world) {
  if (world.config().function != nullptr || !world.config().program.empty()) return false;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const auto& behavior = world.member(no).behavior();
    if (!behavior.bugs.empty() || !behavior.omitted_rules.empty()) return false;
  }
  return true;
}

// What the step did besides what its sentence says; empty if there is nothing.
std::string further_effect(const sim::World& before, const sim::Action& action,
                           const sim::World& after, bool is_past) {
  if (const auto* crash = get_if<sim::Crash>(&action)) {
    const server::VolatileState* memory = sim::find_running(before, crash->member);
    if (memory != nullptr && !memory->compact.jobs.empty()) {
      return text("The crash interrupts its compaction at revision {}.",
                  memory->compact.jobs.front().job.revision);
    }
  }
  if (is_past) return {};
  const std::vector<narration::StateChange> changes =
      narration::find_changes(before, action, after);
  // A watcher that changes its group leaves a tree too, which is the lesser news.
  const auto is_move = [](const narration::StateChange& one) {
    return one.as<narration::WatcherMoved>() != nullptr;
  };
  if (std::ranges::any_of(changes, is_move)) return {};
  for (const narration::StateChange& change : changes) {
    if (change.as<narration::TreeChanged>() == nullptr) continue;
    const auto [title, detail] = scene::describe_change(change);
    return keeps_the_rules(after) && !detail.empty() ? text("{} {}", title, detail) : title;
  }
  return {};
}

// A row's pattern can go on with a second sentence about the state that the step left.
std::string main_event_text(const narration::StepScene& step) {
  const narration::MatchedSentence main = narration::spoken_of(step).front();
  const std::size_t end = main.row->text.find(". ");
  return narration::with_plain_names(
      main.values.fill(main.row->text.substr(0, end == std::string_view::npos ? end : end + 1)),
      step.after);
}

narration::StepNarration narrate_headline(const sim::World& before, const sim::Action& action,
                                          const sim::World& after, bool is_past) {
  narration::StepNarration telling = narration::narrate(before, action, after);
  // Further sentences and glosses often describe the state at their step, which may have changed since.
  if (std::string& main = telling.sentence.text; is_past && !main.empty())
    main = text("Earlier: {}", main_event_text(narration::StepScene(before, action, after)));
  if (is_past || !keeps_the_rules(before) || !keeps_the_rules(after)) {
    telling.sentence.why.clear();
    for (narration::Sentence& one : telling.more) one.why.clear();
  }
  if (std::string effect = further_effect(before, action, after, is_past); !effect.empty())
    telling.sentence.why = std::move(effect);
  return telling;
}

std::size_t last_narrated_step(std::size_t at, const narration::BranchSummary& branch_summary,
                               narration::Rank limit) {
  const auto& ranks = branch_summary.ranks();
  const bool runs_along = at > 0 && at <= ranks.size() && ranks[at - 1] > limit;
  return runs_along ? branch_summary.stop_before(at, limit) : at;
}

}  // namespace

const sim::Branch& branch_of(const sim::Timeline& timeline) {
  return timeline.branches()[timeline.branch()];
}

CursorPosition stand_of(const sim::Timeline& timeline) {
  return course::cursor_of(timeline);
}

// A timeline exposes only the world at its cursor, so seek on a copy, which is cheap.
sim::World world_before(const sim::Timeline& timeline) {
  sim::Timeline copy = timeline;
  return copy.world_at(timeline.position() == 0 ? 0 : timeline.position() - 1);
}

CursorNarration narration_at_cursor(const sim::Timeline& timeline,
                                    const narration::BranchSummary& branch_summary,
                                    narration::Rank limit) {
  const std::size_t at = last_narrated_step(timeline.position(), branch_summary, limit);
  return narration_of_step(timeline, branch_summary, at, limit);
}

CursorNarration narration_of_step(const sim::Timeline& timeline,
                                  const narration::BranchSummary& branch_summary, std::size_t at,
                                  narration::Rank limit) {
  if (at == 0) return {.telling = beginning(timeline.world())};
  const sim::World before = sim::Timeline(timeline).world_at(at - 1);
  sim::World after = before;
  sim::walk_on(timeline, at - 1, after);
  CursorNarration out{
      .telling =
          narrate_headline(before, timeline.action_before(at), after, at < timeline.position()),
      .position = at,
      .evidence = narration::evidence_of_step(before, timeline.action_before(at), after)};
  if (at == timeline.position()) out.comparison = scene::last_comparison(timeline, &before);
  if (out.comparison) out.telling.sentence.why = scene::describe_comparison(*out.comparison);
  const auto& ranks = branch_summary.ranks();
  for (std::size_t i = branch_summary.stop_before(at, limit); i + 1 < at && i < ranks.size(); ++i) {
    if (ranks[i] != narration::Rank::Quiet) ++out.smaller;
  }
  return out;
}

std::vector<SmallerStep> steps_along(const sim::Timeline& timeline,
                                     const narration::BranchSummary& branch_summary,
                                     std::size_t end, narration::Rank limit) {
  std::vector<SmallerStep> out;
  const auto& ranks = branch_summary.ranks();
  sim::Timeline copy = timeline;
  for (std::size_t i = branch_summary.stop_before(end, limit); i + 1 < end; ++i) {
    if (i < ranks.size() && ranks[i] == narration::Rank::Quiet) continue;
    const sim::World before = copy.world_at(i);
    const sim::Action& action = timeline.action_before(i + 1);
    const std::string description =
        narration::narrate(before, action, copy.world_at(i + 1)).sentence.text;
    out.push_back(
        {i + 1, description.empty() ? scene::describe_action(before, action) : description});
  }
  return out;
}

LineKind kind_of(const script::Piece& piece) {
  if (piece.kind == script::Piece::Kind::Output) return LineKind::Output;
  return piece.kind == script::Piece::Kind::Error ? LineKind::Error : LineKind::Note;
}

Result<script::Command> parse_typed(const std::string& line) {
  const script::SourceLine first{std::string(kTyped), 1, line.substr(0, line.find('\n'))};
  if (auto checked = script::refuse_shell_syntax(first); !checked) return fail(checked.error());
  return script::parse_command_text(kTyped, line);
}

std::string error_message_of(const Error& error) {
  const auto place = script::place_of(error);
  const bool is_typed = place && place->file == kTyped;
  return is_typed ? error.detail.substr(script::to_text(*place).size() + 2) : error.detail;
}

std::string outcome_text(const script::Outcome& outcome) {
  std::string out;
  for (const script::Piece& piece : outcome.pieces) {
    if (piece.kind == script::Piece::Kind::Say) out += piece.text;
  }
  while (out.ends_with('\n')) out.pop_back();
  return out;
}

std::string task_given(const script::Outcome& outcome) {
  constexpr std::string_view kMark = "Task: ";
  const std::string output = outcome_text(outcome);
  return output.starts_with(kMark) ? output.substr(kMark.size()) : output;
}

}  // namespace orrery::gui
