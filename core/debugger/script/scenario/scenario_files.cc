// Writes a scenario as a script or into a saved run, and takes it back from one.
#include <algorithm>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/release_options.h"
#include "script/console/shell/shell_operators.h"
#include "script/console/syntax/earlier_meaning.h"
#include "script/console/syntax/old_spellings.h"
#include "script/language/text/scanner.h"
#include "script/scenario/exact_replay.h"
#include "script/scenario/expected_output.h"
#include "script/scenario/recording_lines.h"
#include "script/scenario/scenario.h"
#include "script/scenario/script_lines.h"
#include "script/scenario/standing_lines.h"
#include "script/scenario/step_spelling.h"

namespace orrery::scenario {
namespace {

using SavedKind = script::RecordedProbe::Kind;

bool stops_a_script(const UserLine& line) {
  return !line.error.empty() && line.kind != UserLine::Kind::Check;
}

std::string checked_text(const std::string& text) {
  return text.starts_with('#') ? text : script::with_shell_syntax_quoted(text);
}

// A probe has one line. No command begins with a quote.
std::string stored_text(const std::string& text) {
  return text.find_first_of("\r\n") == std::string::npos ? checked_text(text)
                                                         : script::word_text(text);
}

Result<UserLine> stored_line(const std::string& text) {
  const script::SourceLine source{"line", 1, text};
  const auto word = script::Scanner(source).word();
  return parse_line(script::in_current_spelling(word && word->quoted ? word->text : text));
}

// "main:9..60", with a "+" if later steps extend the line.
bool read_steps(std::string_view steps, UserLine& line) {
  line.is_spelled = steps.ends_with('+');
  if (line.is_spelled) steps.remove_suffix(1);
  const std::size_t dots = steps.find("..");
  if (dots == std::string_view::npos) return false;
  const auto begin = whole_number<std::size_t>(steps.substr(0, dots));
  const auto end = whole_number<std::size_t>(steps.substr(dots + 2));
  line.begin = begin.value_or(0);
  line.end = end.value_or(0);
  return begin && end && *begin <= *end;
}

// Earlier releases saved only the current branch's lines, and numbered them. Their steps are found by playing them.
bool find_steps(const script::Interpreter& run, UserLines& lines,
                const ProgressCallback& progress) {
  LinePlayer player(run.timeline().config(), LinePlayer::Use::Trial);
  player.stop_after(run.timeline().branches()[run.timeline().branch()].length());
  if (!player.play_all(lines, progress) || !follows(player, run.timeline(), 0)) return false;
  for (const script::WatchedInvariant& one : run.invariants()) {
    if (one.added_at)
      insert_aside(line_stating(one, static_cast<std::size_t>(*one.added_at)), lines);
  }
  return true;
}

bool covers(const UserLines& lines, const sim::Branch& branch) {
  const UserLines numbered = without_asides(lines);
  const auto has_gap = [](const UserLine& a, const UserLine& b) { return a.end != b.begin; };
  return !numbered.empty() && numbered.front().kind == UserLine::Kind::Cluster &&
         numbered.front().end == 0 &&
         std::ranges::count(lines, UserLine::Kind::Cluster, &UserLine::kind) == 1 &&
         std::ranges::adjacent_find(lines, has_gap) == lines.end() &&
         lines.back().end == branch.length();
}

// Empty if the branch has no saved lines. Nothing if they are damaged.
std::optional<UserLines> lines_saved_for(const script::Interpreter& run, sim::BranchId no,
                                         const std::vector<script::RecordedProbe>& saved,
                                         const ProgressCallback& progress) {
  const sim::Branch& branch = run.timeline().branches()[no];
  UserLines out;
  bool is_numbered = false;
  for (const script::RecordedProbe& probe : saved) {
    if (probe.kind != SavedKind::ScenarioLine) continue;
    const std::size_t colon = probe.label.rfind(':');
    const bool has_steps = colon != std::string::npos;
    if (has_steps ? probe.label.substr(0, colon) != branch.name : no != run.timeline().branch())
      continue;
    auto line = stored_line(probe.text);
    if (!line || (has_steps && !read_steps(std::string_view(probe.label).substr(colon + 1), *line)))
      return std::nullopt;
    is_numbered = is_numbered || !has_steps;
    out.push_back(*std::move(line));
  }
  const bool fits =
      out.empty() || ((!is_numbered || find_steps(run, out, progress)) && covers(out, branch));
  return fits ? std::optional(std::move(out)) : std::nullopt;
}

Result<UserLines> without_failures(const script::Interpreter& run, const UserLines& lines,
                                   const ProgressCallback& progress) {
  const auto fired = run.conditions().fired(run.timeline(), SIZE_MAX);
  UserLines out;
  for (const UserLine& line : lines) {
    UserLines spelled;
    if (!stops_a_script(line)) {
      out.push_back(line);
    } else if (spell_steps(run.timeline(), {line.begin, line.end, fired}, spelled, progress)) {
      spelled = spelled_as_failing(line, std::move(spelled));
      out.insert(out.end(), spelled.begin(), spelled.end());
    } else {
      return fail(Errc::Budget);
    }
  }
  return out;
}

std::vector<std::string> later_lines_saved_for(const std::string& branch,
                                               const std::vector<script::RecordedProbe>& saved) {
  std::vector<std::string> out;
  for (const script::RecordedProbe& probe : saved) {
    if (probe.kind != SavedKind::LaterLine || probe.label != branch) continue;
    if (const auto line = stored_line(probe.text)) out.push_back(line->text);
  }
  return out;
}

}  // namespace

Result<std::vector<std::string>> EditableScenario::script_lines(const script::Interpreter& run,
                                                                const ProgressCallback& progress) {
  const sim::Timeline& timeline = run.timeline();
  const auto canceled = [] {
    return fail(Errc::Budget, "saving the run as a script was canceled");
  };
  if (!follow(run, progress)) return canceled();
  if (refusal_ == kRealClientsRefusal) {
    script::Interpreter copy(timeline);
    EditableScenario converted;
    const auto done = convert_recording(converted, copy, progress);
    return done ? converted.script_lines(copy, progress) : fail(done.error());
  }
  Result<UserLines> lines = without_failures(run, this->lines(), progress);
  if (lines && refusal_.empty()) {
    // A loaded run has the settings that its lines ended with, and a line may have been left behind by a rewind.
    if (config_of(cluster_in(*lines).text, config_.settings.model()) != timeline.config()) {
      std::ranges::find(*lines, UserLine::Kind::Cluster, &UserLine::kind)->text =
          script::cluster_line(timeline.config());
    }
    lines = exact_lines(timeline, timeline.config(), *lines, progress)
                .and_then([&](const ExactLines& exact) {
                  return without_failures(run, exact.lines, progress);
                });
  }
  if (!lines) return lines.error().code == Errc::Budget ? canceled() : fail(lines.error());
  // Marks name their facts by lines, and these may be other lines than the user's.
  if (MeantMarks known; refusal_.empty()) spell_marks(run, *lines, known, fact_record());
  std::vector<std::string> out;
  const bool is_old = script::has_earlier_meaning(timeline.config());
  for (const UserLine& line : *lines)
    out.push_back(checked_text(is_old ? script::with_earlier_defaults(line.text) : line.text));
  auto whole = with_expected_output(std::move(out), refusal_.empty(), progress);
  return whole ? whole : canceled();
}

std::vector<script::RecordedProbe> EditableScenario::saved_lines(const script::Interpreter& run) {
  const auto says_more = [](const UserLine& line) {
    return !line.is_recorded && line.kind != UserLine::Kind::Cluster;
  };
  const std::vector<sim::Branch>& all = run.timeline().branches();
  const bool is_told = std::ranges::none_of(enter_branch(run).lines, says_more) &&
                       !has_own_spelling_ && all.size() == 1;
  // A lab's run has lines of its author, which may tell its answer.
  if (is_told || run.is_lab_run() || !refusal_.empty()) return {};
  follow_all(run, {});
  std::vector<script::RecordedProbe> out;
  for (sim::BranchId no = 0; refusal_.empty() && no < all.size(); ++no) {
    for (const UserLine& line : branches_.at(no).lines) {
      out.push_back(
          {SavedKind::ScenarioLine,
           text("{}:{}..{}{}", all[no].name, line.begin, line.end, line.is_spelled ? "+" : ""),
           stored_text(line.text)});
    }
    for (const std::string& line : branches_.at(no).offered)
      out.push_back({SavedKind::LaterLine, all[no].name, stored_text(line)});
  }
  return out;
}

bool EditableScenario::restore(script::Interpreter& run,
                               const std::vector<script::RecordedProbe>& saved,
                               const ProgressCallback& progress) {
  start_over(run);
  if (std::ranges::count(saved, SavedKind::ScenarioLine, &script::RecordedProbe::kind) == 0)
    return true;
  if (!refusal_.empty()) return false;
  sim::Timeline timeline = run.timeline();
  std::map<sim::BranchId, LinePlayer> players;
  BranchOrigins origins(timeline.branches().size());
  bool fits = true;
  for (sim::BranchId no = 0; no < origins.size(); ++no) {
    const std::string name = timeline.branches()[no].name;
    auto lines = lines_saved_for(run, no, saved, progress);
    if (lines && lines->empty()) continue;
    (void)timeline.switch_to(name);
    auto player = lines ? replay_along(timeline, config_, *lines, progress) : fail(Errc::Corrupt);
    fits = fits && player;
    if (!player) continue;
    origins[no].run = &players.emplace(no, *std::move(player)).first->second.run();
    give_ids(*lines);
    const std::size_t count = lines->size();
    branches_[no] = {.lines = *std::move(lines), .gapless = count};
    branches_[no].offered = later_lines_saved_for(name, saved);
  }
  has_own_spelling_ = !players.empty();
  run.revive_faults(origins);
  if (const auto current = players.find(run.timeline().branch()); current != players.end())
    current->second.give_checks_to(run);
  enter_branch(run);
  return fits;
}

}  // namespace orrery::scenario
