#include "search/fuzz/scenario_shrink.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/language/text/scanner.h"
#include "script/scenario/exact_replay.h"
#include "script/scenario/recording_lines.h"
#include "script/scenario/scenario_command.h"
#include "search/fuzz/client_harm.h"
#include "search/fuzz/delta_debugging.h"
#include "search/fuzz/run_harm.h"
#include "search/fuzz/scenario_rewrites.h"
#include "sim/world_lookups.h"

namespace orrery::fuzz {
namespace {

using scenario::LinePlayer;
using scenario::UserLine;
using scenario::UserLines;

// units: steps
constexpr std::uint64_t kScenarioShrinkBudget = 1'500'000;
constexpr std::uint64_t kCostOfALine = 20;
constexpr std::size_t kStepsBeyondTheBest = 10'000;  // a request may now wait for its timeout

// The pass that removes two lines at once is quadratic.
constexpr std::size_t kLongestForPairs = 30;
// The lines that exact_lines() adds have no ID, and the harm may be the result of one.
constexpr std::uint64_t kFirstBorrowedId = std::uint64_t{1} << 62U;

// Lines, and the run after each of them.
struct PlayedLines {
  UserLines lines;
  std::vector<LinePlayer> players;

  const LinePlayer& end() const { return players.back(); }
  void keep(std::size_t count) {
    lines.resize(count);
    players.erase(players.begin() + static_cast<std::ptrdiff_t>(count), players.end());
  }
  // Lower is simpler.
  auto cost() const {
    return std::tuple(lines.size(), end().world().config().members, end().position());
  }
};

std::int64_t revision_after(const LinePlayer& player) {
  const server::VolatileState* furthest = sim::find_furthest(player.world());
  return furthest == nullptr ? 0 : furthest->store.current_revision();
}

class ScenarioShrinker {
 public:
  ScenarioShrinker(PlayedLines played, RunHarm harm, const ProgressCallback& progress)
      : best_(std::move(played)), harm_(std::move(harm)), progress_(progress) {}

  void shrink() {
    for (bool has_shrunk = true; has_shrunk && goes_on();) {
      const auto before = best_.cost();
      remove_groups(
          RemovalGroups::Overlapping, [&] { return best_.lines.size() - 1; },
          [&] { return goes_on(); },
          [&](std::size_t at, std::size_t count) {
            return tries(without(best_.lines, at + 1, count), at + 1);
          });
      remove_members();
      shorten_lines();
      if (best_.cost() == before) remove_pairs();
      has_shrunk = best_.cost() != before;
    }
  }

  const PlayedLines& best() const { return best_; }
  const RunHarm& harm() const { return harm_; }
  bool is_cut_short() const { return is_canceled_ || work_ >= kScenarioShrinkBudget; }

 private:
  bool goes_on() {
    is_canceled_ = is_canceled_ ||
                   !progress_.lasts(std::min(work_, kScenarioShrinkBudget), kScenarioShrinkBudget);
    return !is_cut_short();
  }

  // Later lines that name a revision go on naming the same write. requires: the lines up to the last removed one are
  // those of the best scenario
  UserLines without(UserLines lines, std::size_t at, std::size_t count) const {
    const auto first = lines.begin() + static_cast<std::ptrdiff_t>(at);
    lines.erase(first, first + static_cast<std::ptrdiff_t>(count));
    // While all members are down, the run has no revision.
    const std::int64_t from = revision_after(best_.players[at - 1]);
    const std::int64_t to = from == 0 ? 0 : revision_after(best_.players[at + count - 1]);
    for (std::size_t i = at; i < lines.size(); ++i)
      lines[i] = without_revisions(lines[i], from, to);
    return lines;
  }

  // Plays the lines from `same` on. One that can no longer do anything, such as the restart of a member that is up,
  // is left out. Returns false if a line fails on its way, since a script would stop there.
  bool play(const UserLines& lines, std::size_t same, PlayedLines& out) {
    const ProgressCallback asks{[this](std::uint64_t, std::uint64_t) { return goes_on(); }};
    LinePlayer player = out.end();
    player.stop_after(2 * best_.end().position() + kStepsBeyondTheBest);
    for (std::size_t i = same; i < lines.size(); ++i) {
      UserLine line = lines[i];
      const bool has_ended = player.play(line, asks);
      work_ += kCostOfALine + line.end - line.begin;
      const bool is_void = !line.error.empty() && line.end == line.begin;
      if (!has_ended || (!is_void && !line.error.empty() && lines[i].error.empty())) return false;
      if (is_void) continue;
      out.lines.push_back(std::move(line));
      out.players.push_back(player);
    }
    return true;
  }

  // The first `same` lines are those of the best scenario.
  bool tries(const UserLines& lines, std::size_t same) {
    if (!goes_on()) return false;
    PlayedLines played;
    if (same > 0) {
      const auto count = static_cast<std::ptrdiff_t>(same);
      played = {{lines.begin(), lines.begin() + count},
                {best_.players.begin(), best_.players.begin() + count}};
    } else {
      const auto config =
          scenario::config_of(lines.front().text, best_.end().world().config().settings.model());
      if (!config) return false;
      played = {{lines.front()}, {LinePlayer(*config, LinePlayer::Use::Trial)}};
    }
    if (!play(lines, played.lines.size(), played) || played.cost() >= best_.cost() ||
        !has_harm(played.lines, played.end(), harm_))
      return false;
    // The user's own lines may have the real keys too, and only a recorded request marks the run as having any.
    if (scenario::has_recorded_requests(best_.lines) &&
        !scenario::has_recorded_requests(played.lines))
      return false;
    best_ = std::move(played);
    return true;
  }

  // Of two members that disagree, neither is the one that has diverged, so the sizes are odd.
  void remove_members() {
    for (const std::uint32_t members : {1U, 3U}) {
      if (members < best_.end().world().config().members &&
          tries(with_members(best_.lines, members), 0))
        return;
    }
  }

  void shorten_lines() {
    for (std::size_t at = 1; at < best_.lines.size() && goes_on();) {
      const auto helps = [&](const UserLine& shorter) {
        UserLines lines = best_.lines;
        lines[at] = shorter;
        return tries(lines, at) || tries(with_fewer_revisions(std::move(lines), at), at);
      };
      if (std::ranges::none_of(shorter_forms(best_.lines[at]), helps)) ++at;
    }
  }

  // For lines in which the one at `at` makes fewer revisions than in the best scenario.
  UserLines with_fewer_revisions(UserLines lines, std::size_t at) {
    LinePlayer player = best_.players[at - 1];
    player.stop_after(best_.end().position());
    UserLine shorter = lines[at];
    player.play(shorter);
    work_ += shorter.end - shorter.begin;
    for (std::size_t i = at + 1; i < lines.size(); ++i) {
      lines[i] =
          without_revisions(lines[i], revision_after(player), revision_after(best_.players[at]));
    }
    return lines;
  }

  // A fault and its repair may be needless only together.
  void remove_pairs() {
    for (std::size_t first = 1; first < best_.lines.size(); ++first) {
      if (best_.lines.size() > kLongestForPairs) return;
      for (std::size_t second = first + 2; second < best_.lines.size(); ++second) {
        if (tries(without(without(best_.lines, second, 1), first, 1), first)) second = first + 1;
      }
    }
  }

  PlayedLines best_;
  RunHarm harm_;
  const ProgressCallback& progress_;
  std::uint64_t work_ = 0;  // units: steps
  bool is_canceled_ = false;
};

// The numbered lines that give the branch's steps, without the checks that take none.
Result<PlayedLines> played_lines(const scenario::EditableScenario& scenario,
                                 const script::Interpreter& run, const ProgressCallback& progress) {
  const sim::WorldConfig& config = scenario.config();
  if (!config.program.empty() || config.function != nullptr) {
    return fail(Errc::Unsupported,
                "this run executes your own code; `orrery fuzz --shrink` shrinks such runs");
  }
  const auto exact = scenario::exact_lines(run.timeline(), config, scenario.lines(), progress);
  if (!exact) return fail(exact.error());
  PlayedLines out;
  LinePlayer player(config, LinePlayer::Use::Trial);
  for (UserLine line : without_asides(exact->lines)) {
    if (line.begin == line.end && (line.kind == UserLine::Kind::Check || !line.error.empty()))
      continue;
    if (!player.play(line, progress)) return fail(Errc::Budget, "shrinking was canceled");
    if (line.id == 0) line.id = kFirstBorrowedId + out.lines.size();
    out.lines.push_back(std::move(line));
    out.players.push_back(player);
  }
  return out;
}

// Returns the harm that the user sees at this position, and drops the lines that come after it.
RunHarm harm_seen_at(std::size_t position, PlayedLines& played) {
  const UserLines& lines = played.lines;
  const auto at = std::ranges::lower_bound(lines, position, {}, &UserLine::end);
  RunHarm whole = harm_of(lines, played.end(), at == lines.end() ? 0 : at->id);
  // A line's result is the one at the end of the run, wherever the cursor is.
  if (at == lines.end() || (whole.line && whole.line->id == at->id)) return whole;
  // The waits after a request let its work finish on the other members.
  const auto end = std::find_if(
      at + 1, lines.end(), [](const UserLine& line) { return line.kind != UserLine::Kind::Wait; });
  const auto count = static_cast<std::size_t>(end - lines.begin());
  RunHarm so_far = harm_of({lines.begin(), end}, played.players[count - 1]);
  if (so_far.empty() || (so_far.is_internal && !whole.is_internal)) return whole;
  played.keep(count);
  return so_far;
}

std::string shrinking_summary(const ScenarioShrinker& shrinker, std::size_t lines,
                              std::uint32_t members) {
  const PlayedLines& best = shrinker.best();
  const std::uint32_t left = best.end().world().config().members;
  std::string out = best.lines.size() < lines
                        ? text("Shrunk from {} lines to {}", lines, best.lines.size())
                        : std::string("No line could be left out");
  if (left < members) out += text(", on {}", count_text(left, "member"));
  out += text(": {}.", harm_text(best.lines, best.end(), shrinker.harm()));
  if (shrinker.is_cut_short()) out += " It stopped early, so shrinking it again may remove more.";
  return out;
}

// Empty if there are none, or if they do not work under the run's own server model.
std::string lines_to_client_harm(const PlayedLines& played, const sim::WorldConfig& config,
                                 const ProgressCallback& progress) {
  std::string commands;
  for (std::size_t i = 1; i < played.lines.size(); ++i) commands += played.lines[i].text + "\n";
  std::string out = client_harm_lines(
      {.scenario = {config}, .invariants = {}, .violation = {}, .steps = played.end().position()},
      commands);
  LinePlayer player = played.end();
  for (const std::string_view written : lines_in(out)) {
    auto line = scenario::parse_line(std::string(written));
    if (!line || !player.play(*line, progress) || !line->error.empty()) return {};
  }
  return out;
}

Result<std::size_t> position_named_in(const script::Arguments& arguments, const UserLines& lines,
                                      const script::Interpreter& run) {
  if (!arguments.has("LINE")) return run.timeline().position();
  const std::size_t number = whole_number<std::size_t>(arguments.text("LINE")).value_or(0);
  if (number > 0 && number <= lines.size()) return lines[number - 1].end;
  return fail(Errc::OutOfRange,
              text("expected a line from 1 to {}, found {}; `scenario` lists them", lines.size(),
                   arguments.text("LINE")));
}

}  // namespace

Result<ShrunkScenario> shrink_scenario(const scenario::EditableScenario& scenario,
                                       const script::Interpreter& run, std::size_t position,
                                       const ProgressCallback& progress) {
  auto played = played_lines(scenario, run, progress);
  if (!played) return fail(played.error());
  RunHarm harm = harm_seen_at(position, *played);
  if (harm.empty()) {
    return fail(Errc::InvalidState,
                "there is nothing to shrink the run to, because no invariant is violated and no "
                "request has a bad result");
  }
  ScenarioShrinker shrinker(*std::move(played), std::move(harm), progress);
  shrinker.shrink();
  ShrunkScenario out{.lines = shrinker.best().lines,
                     .position = position_of(shrinker.harm(), shrinker.best().end()),
                     .summary = shrinking_summary(shrinker, without_asides(scenario.lines()).size(),
                                                  scenario.config().members)};
  for (UserLine& line : out.lines) {
    if (line.id >= kFirstBorrowedId) line.id = 0;
  }
  return out;
}

Result<std::string> lines_expecting_harm(const scenario::EditableScenario& scenario,
                                         const script::Interpreter& run,
                                         const ProgressCallback& progress) {
  auto played = played_lines(scenario, run, progress);
  if (!played) return fail(played.error());
  const RunHarm harm = harm_of(played->lines, played->end());
  std::vector<std::string> violated;
  for (const RunHarm::Broken& one : harm.broken) {
    std::string fact = text("violations({}) > 0", quoted(one.invariant));
    UserLine check{.text = "expect " + fact, .kind = UserLine::Kind::Check};
    if (played->players.back().play(check, progress) && check.error.empty())
      violated.push_back(std::move(fact));
  }
  if (violated.empty()) return "";
  return text("expect {}\n{}", joined(violated, " and "),
              lines_to_client_harm(*played, scenario.config(), progress));
}

Result<void> run_shrink_command(scenario::EditableScenario& scenario, script::Interpreter& run,
                                const script::Arguments& arguments,
                                const ProgressCallback& progress, script::Outcome& outcome) {
  if (!scenario.follow(run, run.progress_callback())) return run.stopped();
  if (run.is_lab_run()) return fail(Errc::InvalidState, "the lines of a lab cannot be edited");
  if (!scenario.refusal().empty()) return fail(Errc::Unsupported, scenario.refusal());
  const auto shrunk =
      position_named_in(arguments, without_asides(scenario.lines()), run)
          .and_then([&](std::size_t at) { return shrink_scenario(scenario, run, at, progress); });
  if (!shrunk) return fail(shrunk.error());
  UserLines commented = scenario.lines();
  if (shrunk->lines.size() < without_asides(commented).size())
    std::erase_if(commented, scenario::is_comment_on_recording);
  // The shortest lines so far are kept after Ctrl-C too, and playing them once more takes no longer than one trial.
  const auto remark = scenario.edit(run, with_asides(shrunk->lines, commented), {});
  if (!remark) return fail(remark.error());
  if (scenario::catch_up(scenario, run))
    outcome.add(script::Piece::Kind::Output, listing(scenario, run), script::Piece::Wording::Free);
  outcome.add(script::Piece::Kind::Output, shrunk->summary + "\n", script::Piece::Wording::Free);
  if (!remark->empty()) outcome.add(script::Piece::Kind::Note, *remark + "\n");
  outcome.add(script::Piece::Kind::Note, "`scenario undo` brings the other lines back\n");
  return {};
}

}  // namespace orrery::fuzz
