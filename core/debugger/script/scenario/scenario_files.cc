// Writes a scenario as a script or into a saved run, and takes it back from one.
#include <algorithm>

#include "base/text.h"
#include "script/console/password_hashing.h"
#include "script/console/release_options.h"
#include "script/console/shell/shell_operators.h"
#include "script/scenario/scenario.h"
#include "script/scenario/step_spelling.h"

namespace orrery::scenario {
namespace {

// Plays the lines. Returns nothing unless they give exactly the steps of the timeline's branch.
std::optional<LinePlayer> repeating(const sim::Timeline& timeline, const sim::WorldConfig& config,
                                    UserLines& lines, const ProgressCallback& progress) {
  const std::size_t length = timeline.branches()[timeline.branch()].length();
  LinePlayer player(config, LinePlayer::Use::Trial);
  player.stop_after(length);
  if (!player.play_all(lines, progress) || player.position() != length) return std::nullopt;
  for (std::size_t at = 1; at <= length; ++at) {
    if (player.run().timeline().action_before(at) != timeline.action_before(at))
      return std::nullopt;
  }
  if (player.world().config() != timeline.config()) return std::nullopt;
  return player;
}

bool stops_a_script(const UserLine& line) {
  return !line.error.empty() && line.kind != UserLine::Kind::Check;
}

}  // namespace

Result<std::vector<std::string>> EditableScenario::script_lines(const script::Interpreter& run,
                                                                const ProgressCallback& progress) {
  const sim::Timeline& timeline = run.timeline();
  const auto canceled = [] {
    return fail(Errc::Budget, "saving the run as a script was canceled");
  };
  if (!follow(run, progress)) return canceled();
  UserLines lines;
  std::multimap<std::size_t, std::string> comments;  // by the index of the next line
  for (UserLine line : this->lines()) {
    line.is_spelled = false;
    if (!stops_a_script(line)) {
      lines.push_back(std::move(line));
      continue;
    }
    comments.emplace(lines.size(), text("# {}: {}", line.text, line.error));
    const StepsToSpell steps{line.begin, line.end, run.conditions().fired(timeline, SIZE_MAX)};
    if (!spell_steps(timeline, steps, lines, progress)) return canceled();
  }
  const auto config = config_of(lines.front().text, config_.settings.model());
  const bool is_exact =
      !refusal_.empty() || (config && repeating(timeline, *config, lines, progress) &&
                            std::ranges::none_of(lines, stops_a_script));
  // A rewind into the middle of a fault can leave steps that only the fault's single actions describe.
  if (!is_exact) {
    comments.clear();
    lines = {{.text = script::cluster_line(timeline.config()), .kind = UserLine::Kind::Cluster}};
    if (!spell_steps(timeline, {0, this->lines().back().end}, lines, progress)) return canceled();
  }
  std::vector<std::string> out;
  for (std::size_t i = 0; i <= lines.size(); ++i) {
    const auto [first, last] = comments.equal_range(i);
    for (auto one = first; one != last; ++one)
      out.push_back(one->second.substr(0, one->second.find('\n')));
    if (i < lines.size()) out.push_back(script::with_shell_syntax_quoted(lines[i].text));
  }
  return out;
}

std::vector<script::RecordedProbe> EditableScenario::saved_lines(const script::Interpreter& run) {
  const auto says_more = [](const UserLine& line) {
    return !line.is_recorded && line.kind != UserLine::Kind::Cluster;
  };
  // A lab's run has lines of its author, which may tell its answer. Edited lines keep their spelling.
  if (run.campaigns_alone() ||
      (std::ranges::none_of(enter_branch(run).lines, says_more) && history_.empty()))
    return {};
  follow(run);
  std::vector<script::RecordedProbe> out;
  for (const UserLine& line : lines()) {
    const bool shows_password = !line.is_recorded && script::names_a_password(line.text) &&
                                run.world().config().version >= server::Version::V3_5;
    if (!refusal_.empty() || shows_password || line.text.find('\n') != std::string::npos) return {};
    out.push_back({script::RecordedProbe::Kind::ScenarioLine, std::to_string(out.size() + 1),
                   script::with_shell_syntax_quoted(line.text)});
  }
  return out;
}

bool EditableScenario::restore(script::Interpreter& run,
                               const std::vector<script::RecordedProbe>& saved,
                               const ProgressCallback& progress) {
  start_over(run);
  UserLines lines;
  for (const script::RecordedProbe& probe : saved) {
    if (probe.kind != script::RecordedProbe::Kind::ScenarioLine) continue;
    auto line = parse_line(probe.text);
    if (!line || (line->kind == UserLine::Kind::Cluster) != lines.empty()) return false;
    lines.push_back(*std::move(line));
  }
  if (lines.empty()) return true;
  const auto player =
      refusal_.empty() ? repeating(run.timeline(), config_, lines, progress) : std::nullopt;
  if (!player) return false;
  run.conditions() = player->run().conditions();
  run.conditions().move_to(run.timeline());
  run.conditions().follow_cursor(run.timeline());
  take_played(run, std::move(lines), *player);
  return true;
}

}  // namespace orrery::scenario
