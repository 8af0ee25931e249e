#include "script/scenario/scenario_command.h"

#include <algorithm>

#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/syntax/parser.h"
#include "script/requests/recorded_requests.h"
#include "script/scenario/pasted_lines.h"
#include "script/scenario/recording_lines.h"

namespace orrery::scenario {
namespace {

// `past_end` also allows the number after the last line's.
Result<std::ptrdiff_t> index_in(const std::string& label, const UserLines& lines, bool past_end) {
  std::vector<std::string> labels = labels_of(lines);
  const std::size_t last = without_asides(lines).size() + (past_end ? 1 : 0);
  if (past_end) labels.push_back(std::to_string(last));
  const auto number = whole_number(label);
  const auto found = std::ranges::find(labels, number ? std::to_string(*number) : label);
  if (found != labels.end()) return found - labels.begin();
  return fail(Errc::OutOfRange,
              text("expected a line from 1 to {}, found {}; `scenario` lists them", last, label));
}

// A prompt has already turned what was typed there into a script's lines.
Result<UserLines> lines_in_text(const std::string& typed, std::uint32_t members,
                                script::Outcome& outcome) {
  const script::Paste paste =
      read_pasted_lines(script::unquoted_lines(typed), members, script::InputPlace::Script);
  if (const auto checked = paste.check(); !checked) return fail(checked.error());
  for (const std::string& note : paste.notes) outcome.add(script::Piece::Kind::Note, note + "\n");
  UserLines out;
  for (const script::PastedLine& line : paste.lines) out.push_back(*parse_line(line.text));
  if (out.empty()) return fail(Errc::Syntax, "expected a line, such as `put a 1`");
  return out;
}

Result<UserLines> with_offered_lines(const EditableScenario& scenario) {
  if (scenario.offered().empty())
    return fail(Errc::InvalidState, "no lines came later than your last action");
  UserLines lines = scenario.lines();
  for (const std::string& text : scenario.offered()) {
    if (auto line = parse_line(text)) lines.push_back(*std::move(line));
  }
  return lines;
}

// A request that is typed in the place of a real client's most likely has that client's keys.
void mark_as_recorded(UserLine& line) {
  auto command = command_of(line);
  auto* plain = command ? get_if<script::PlainCommand>(&command->body) : nullptr;
  if (plain == nullptr || !plain->row->is_call || line.text.contains(" --recorded")) return;
  plain->arguments.set("--recorded", "true");
  line.text = script::to_text(command->body);
}

Result<UserLines> edited_lines(const EditableScenario& scenario, const script::Arguments& arguments,
                               script::Outcome& outcome) {
  UserLines lines = scenario.lines();
  if (arguments.has("replay")) return with_offered_lines(scenario);
  const std::vector<std::string> labels = arguments.texts("LINE");
  const auto at = index_in(labels.front(), lines, arguments.has("insert"));
  const auto to = index_in(labels.back(), lines, arguments.has("insert"));
  if (!at || !to) return fail(at ? to.error() : at.error());
  auto added = arguments.has("TEXT")
                   ? lines_in_text(arguments.text("TEXT"), scenario.config().members, outcome)
                   : UserLines();
  if (!added) return added;
  if (arguments.has("move")) added->push_back(*(lines.begin() + *at));
  if (arguments.has("edit")) {
    added->front().id = (lines.begin() + *at)->id;
    if (script::is_recorded_line((lines.begin() + *at)->text)) mark_as_recorded(added->front());
  }
  if (!arguments.has("insert")) lines.erase(lines.begin() + *at);
  // A pasted script brings its own cluster.
  if (arguments.has("insert") && lines.size() == 1 &&
      std::ranges::count(*added, UserLine::Kind::Cluster, &UserLine::kind) > 0)
    return added;
  lines.insert(lines.begin() + *to, added->begin(), added->end());
  return lines;
}

Result<std::string> change_lines(EditableScenario& scenario, script::Interpreter& run,
                                 const script::Arguments& arguments, script::Outcome& outcome) {
  if (arguments.has("undo")) return scenario.undo(run, run.progress_callback());
  if (arguments.has("redo")) return scenario.redo(run, run.progress_callback());
  return edited_lines(scenario, arguments, outcome).and_then([&](UserLines lines) {
    return scenario.edit(run, std::move(lines), run.progress_callback());
  });
}

std::size_t changed_results(const EditableScenario& scenario, const script::Interpreter& run) {
  const WitnessedRun seen = scenario.witnessed(run);
  return static_cast<std::size_t>(
      std::ranges::count_if(scenario.lines(), [&](const UserLine& line) {
        return scenario.earlier_result(line, result_of(line, seen)).has_value();
      }));
}

}  // namespace

Result<void> catch_up(EditableScenario& scenario, script::Interpreter& run) {
  const ProgressCallback progress = run.progress_callback();
  bool goes_on = scenario.follow(run, progress);
  while (goes_on && !scenario.witness(run, 256)) goes_on = progress.lasts(0, 0);
  return goes_on ? Result<void>() : run.stopped();
}

std::string listing(const EditableScenario& scenario, const script::Interpreter& run) {
  constexpr std::size_t kWidestColumn = 44;
  std::size_t width = 0;
  for (const UserLine& line : scenario.lines())
    width = std::max(width, std::min(line.text.size(), kWidestColumn));
  const WitnessedRun seen = scenario.witnessed(run);
  std::string out;
  const std::vector<std::string> labels = labels_of(scenario.lines());
  auto label = labels.begin();
  for (const UserLine& line : scenario.lines()) {
    const LineResult now = result_of(line, seen);
    std::string result = shown_text(now);
    if (const auto earlier = scenario.earlier_result(line, now); earlier && !earlier->empty())
      result += text("{}(was: {})", result.empty() ? "" : " ", *earlier);
    out += result.empty() ? text("{:>3}  {}\n", *label++, line.text)
                          : text("{:>3}  {:<{}}  {}\n", *label++, line.text, width, result);
  }
  return out;
}

Result<void> run_scenario_command(EditableScenario& scenario, script::Interpreter& run,
                                  const script::Arguments& arguments, script::Outcome& outcome) {
  const auto note = [&](const std::string& line) {
    if (!line.empty()) outcome.add(script::Piece::Kind::Note, line + "\n");
  };
  if (!scenario.follow(run, run.progress_callback())) return run.stopped();
  const bool changes = !arguments.captures().empty();
  if (changes && run.is_lab_run()) {
    return fail(Errc::InvalidState,
                "the lines of a lab cannot be edited; `again` restarts its part");
  }
  const auto remark = changes ? change_lines(scenario, run, arguments, outcome) : std::string();
  if (!remark) return fail(remark.error());
  if (auto done = catch_up(scenario, run); !done) return done;
  outcome.add(script::Piece::Kind::Output, listing(scenario, run), script::Piece::Wording::Free);
  if (changes && !arguments.has("undo")) {
    const std::size_t changed = changed_results(scenario, run);
    note(text("{} changed", count_text(changed, "result")));
    if (changed > 0 && has_recorded_requests(scenario.lines()))
      note(std::string(kProgramMayDiffer));
  }
  note(*remark);
  note(scenario.refusal());
  if (!scenario.offered().empty()) {
    note(text("`scenario replay` adds what came later: {}", joined(scenario.offered(), "; ")));
  }
  return {};
}

}  // namespace orrery::scenario
