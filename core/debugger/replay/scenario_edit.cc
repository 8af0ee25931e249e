#include "replay/scenario_edit.h"

#include <algorithm>
#include <ranges>
#include <string>
#include <utility>
#include <vector>

#include "base/strings/go_duration.h"
#include "base/text.h"
#include "narration/narration.h"
#include "replay/intervention.h"
#include "sim/world_lookups.h"
#include "why/question/world_facts.h"

namespace orrery::explain {
namespace {

auto steps_in(const LineSteps& steps) {
  return std::views::iota(steps.begin + 1, steps.end + 1);
}

class EditWriter {
 public:
  EditWriter(const ReplaySource& source, std::size_t end)
      : source_(source),
        run_(source.timeline()),
        scenario_(*source.scenario()),
        lines_(scenario_.lines().first(last_line_with(scenario_, line_at(scenario_, end)) + 1)) {}

  std::optional<ScenarioEdit> write(const RunChange& change) {
    if (!leave_out(change.omitted) || !add_remedy(change.remedy) || !add_fixes(change)) return {};
    for (const std::size_t line : change.idle_lines) edit_.try_emplace(line);
    for (const auto& [line, texts] : change.rewritten) edit_[line] = texts;
    if (edit_.empty() && !change.seed) return {};
    // After the edit, the messages and lanes that the user picked by hand are no longer there to pick.
    const auto later =
        lines_.subspan(change.seed ? 0 : std::min(edit_.begin()->first, lines_.size()));
    if (later.empty() || std::ranges::any_of(later, &ReplayedLine::picks_event)) return {};
    return std::move(edit_);
  }

 private:
  bool leave_out(const std::vector<std::size_t>& omitted) {
    for (const std::size_t step : omitted) {
      const auto line = scenario_.line_of(step);
      if (!line) return false;
      edit_.try_emplace(*line);
    }
    const auto is_whole = [&](std::size_t line) {
      return std::ranges::none_of(steps_in(scenario_.lines()[line].acts), [&](std::size_t step) {
        return is_intervention(run_.action_before(step)) && scenario_.line_of(step) == line &&
               !std::ranges::binary_search(omitted, step);
      });
    };
    if (!std::ranges::all_of(edit_ | std::views::keys, is_whole)) return false;
    for (std::size_t i = edit_.empty() ? lines_.size() : edit_.begin()->first; i < lines_.size();
         ++i) {
      if (only_ends_omitted_faults(lines_[i])) edit_.try_emplace(i);
    }
    return true;
  }

  // A `heal` may end other faults too.
  bool only_ends_omitted_faults(const ReplayedLine& line) const {
    bool ends_one = false;
    for (const std::size_t step : steps_in(line.acts)) {
      if (is_intervention(run_.action_before(step))) return false;
      const std::size_t fault = fault_ended_by(run_, step);
      const auto its_line = fault == 0 ? std::nullopt : scenario_.line_of(fault);
      if (fault != 0 && !(its_line && edit_.contains(*its_line))) return false;
      ends_one = ends_one || fault != 0;
    }
    return ends_one;
  }

  // Both add to what takes the line's place.
  std::vector<std::string>& texts_of(std::size_t line) {
    return edit_.try_emplace(line, std::vector{lines_[line].row.text}).first->second;
  }
  void add_before(std::size_t line, const std::vector<std::string>& added) {
    std::vector<std::string>& texts = texts_of(line);
    texts.insert(texts.begin(), added.begin(), added.end());
  }

  // A fix in the middle of a line waits for its step.
  bool add_fixes(const RunChange& change) {
    if (change.fixed.empty()) return true;
    const std::size_t line = line_at(scenario_, change.fixed_from);
    if (line >= lines_.size() || edit_.contains(line) || returns_later(change)) return false;
    // The end of a timed fault, such as a restart, comes before a `when` that is due with it.
    std::size_t position = change.fixed_from - 1;
    while (position > lines_[line].steps.begin &&
           narration::is_act_of_people(run_.action_before(position + 1)))
      --position;
    const std::string wait =
        position == lines_[line].steps.begin ? "" : text("when steps >= {} ", position);
    std::vector<std::string> added;
    added.reserve(change.fixed.size());
    for (const Flaw flaw : change.fixed)
      added.push_back(text("{}perform {}", wait, sim::to_text(fix_of(flaw))));
    add_before(line, added);
    return true;
  }

  // Whether a later line turns the rule off again, or starts a member with the bug.
  bool returns_later(const RunChange& change) const {
    return std::ranges::any_of(steps_in({change.fixed_from - 1, lines_.back().steps.end}),
                               [&](std::size_t step) {
                                 const sim::Action action = run_.action_before(step);
                                 return without_flaws(action, change.fixed) != action;
                               });
  }

  bool add_remedy(const RemedyChange& remedy) {
    if (remedy.row == nullptr) return true;
    const std::size_t line = line_at(scenario_, remedy.step);
    if (line >= lines_.size() || edit_.contains(line)) return false;
    if (remedy.row->is_about_request() && !is_only_command(line, remedy.step)) return false;
    if (remedy.row->edit != nullptr && !edit_command(line, remedy)) return false;
    if (remedy.row->retries) return add_retry(line, remedy);
    if (remedy.row->commands != nullptr)
      add_before(line, commands_of(remedy, source_.state_at(remedy.step - 1).world()));
    return remedy.flags().empty() || add_flags(line, remedy);
  }

  bool is_only_command(std::size_t line, std::size_t own) const {
    return scenario_.line_of(own) == line &&
           std::ranges::none_of(steps_in(lines_[line].acts), [&](std::size_t step) {
             return step != own && holds_alternative<sim::Submit>(run_.action_before(step));
           });
  }

  // The recorded command has IDs in the place of `leader` and L1, so the edit is made to the user's own line.
  bool edit_command(std::size_t line, const RemedyChange& remedy) {
    client::ClientCommand command = get<sim::Submit>(run_.action_before(remedy.step)).command;
    std::string* words = visit(
        [](auto& one) -> std::string* {
          if constexpr (requires { one.line; }) return &one.line;
          return nullptr;
        },
        command);
    if (words == nullptr) return false;
    *words = scenario_.plain_spelling(line);
    const bool is_in_background = words->ends_with(" &");
    if (is_in_background) words->resize(words->size() - 2);
    if (!remedy.row->edit(command, remedy.value)) return false;
    texts_of(line) = {*words + (is_in_background ? " &" : "")};
    return true;
  }

  std::vector<std::string> commands_of(const RemedyChange& remedy, const sim::World& world) const {
    const auto request = get<sim::Submit>(run_.action_before(remedy.step));
    std::vector<std::string> out;
    for (const client::BeginCall& call :
         remedy.row->commands(world, get<client::BeginCall>(request.command))) {
      out.push_back(request.client == 1 ? call.line
                                        : text("as c{}: {}", request.client, call.line));
    }
    return out;
  }

  // A request in the background fails during a later line.
  bool add_retry(std::size_t line, const RemedyChange& remedy) {
    const std::uint32_t client = get<sim::Submit>(run_.action_before(remedy.step)).client;
    const client::Call* call =
        find_call(source_.at_end().world(), client, source_.object(remedy.step).next_call);
    if (call == nullptr || !call->answer || !call->answer->error) return false;
    const auto end_of = [&](std::size_t one) {
      return std::min(lines_[one].steps.end, source_.end());
    };
    while (line + 1 < lines_.size() && source_.timing(end_of(line)).time < *call->returned) ++line;
    const auto retry = commands_of(remedy, source_.state_at(end_of(line)).world());
    if (retry.empty() || edit_.contains(line)) return false;
    std::vector<std::string>& texts = texts_of(line);
    if (remedy.value != 0) texts.push_back("run " + go_duration_text(millis(remedy.value)));
    texts.push_back(retry.front());
    return true;
  }

  bool add_flags(std::size_t line, const RemedyChange& remedy) {
    // Before an election of the same line, a flag of Raft could elect another member.
    if (source_.leadership_at(remedy.step - 1).since > lines_[line].steps.begin) return false;
    // A member that starts with flags of its own would lack this one.
    for (std::size_t step = remedy.step + 1; step <= lines_.back().steps.end; ++step) {
      const sim::Action action = run_.action_before(step);
      if (narration::is_act_of_people(action) && with_remedy(action, step, remedy) != action)
        return false;
    }
    add_before(line, {"perform " + sim::to_text(sim::Action(sim::SetFlags{remedy.flags()}))});
    return true;
  }

  const ReplaySource& source_;           // not state
  const sim::Timeline& run_;             // not state
  const ScenarioReplays& scenario_;      // not state
  std::span<const ReplayedLine> lines_;  // up to the end of the replay
  ScenarioEdit edit_;
};

}  // namespace

std::size_t line_at(const ScenarioReplays& scenario, std::size_t step) {
  const auto lines = scenario.lines();
  const auto found = std::ranges::lower_bound(
      lines, step, {}, [](const ReplayedLine& line) { return line.steps.end; });
  return static_cast<std::size_t>(found - lines.begin());
}

std::size_t last_line_with(const ScenarioReplays& scenario, std::size_t line) {
  return line_at(scenario, scenario.lines()[line].steps.end + 1) - 1;
}

std::optional<ScenarioEdit> edit_for(const ReplaySource& source, const RunChange& change,
                                     std::size_t end) {
  if (source.scenario() == nullptr) return std::nullopt;
  return EditWriter(source, end).write(change);
}

}  // namespace orrery::explain
