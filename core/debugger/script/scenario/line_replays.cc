#include "script/scenario/line_replays.h"

#include <algorithm>
#include <map>
#include <utility>

#include "narration/narration.h"
#include "replay/scenario_replays.h"
#include "script/console/syntax/parser.h"
#include "script/scenario/exact_replay.h"
#include "script/scenario/recording_lines.h"

namespace orrery::scenario {
namespace {

// Without its fault, a line such as `until n1.status == down` can wait for very long.
constexpr std::size_t kMaxExtraLineSteps = 200'000;
// Many seeds are tried, and with most of them a line such as `until leader == n3` never ends.
constexpr std::size_t kMaxExtraStepsBySeed = 2'000;

// What all replays of one scenario share.
struct RecordedLines {
  sim::Timeline timeline;
  UserLines lines;
  ProgressCallback progress = {};
  bool is_canceled = false;
  std::size_t steps_played = 0;

  bool goes_on(std::uint64_t done, std::uint64_t all) {
    is_canceled = is_canceled || !progress.lasts(done, all);
    return !is_canceled;
  }
};

class PlayedLines : public explain::EditedRun {
 public:
  // `player` has played the lines before `first`.
  PlayedLines(RecordedLines& recorded, LinePlayer player, std::size_t first,
              std::optional<explain::ScenarioEdit> edit)
      : recorded_(recorded), player_(std::move(player)), edit_(std::move(edit)), first_(first) {
    player_.stop_after(4 * recorded.lines.back().end + kMaxExtraLineSteps);
  }

  // A line that takes much longer than it did in the run then fails the replay.
  void limit_each_line() { limits_each_line_ = true; }

  std::size_t next_line() const override { return first_ + played_.size(); }
  bool has_failed() const override { return has_failed_; }
  std::span<const explain::LineSteps> steps_of(std::size_t line) const override {
    return played_[line - first_].steps;
  }
  std::size_t end_of(std::size_t line) const override { return played_[line - first_].end; }
  const sim::Timeline& timeline() const override { return player_.run().timeline(); }
  const result::RunWitness& witness() const override { return player_.witness(); }

  void play_line() override {
    if (recorded_.is_canceled || has_failed_) return;
    LinePlayer before = player_;
    Played out{.lines = lines_for(next_line())};
    if (const UserLine& own = recorded_.lines[next_line()]; limits_each_line_)
      player_.stop_after(player_.position() + 10 * (own.end - own.begin) + kMaxExtraStepsBySeed);
    for (UserLine& line : out.lines) {
      const Nanos began = player_.world().now();
      if (!player_.play(line, {std::bind_front(&RecordedLines::goes_on, &recorded_)})) {
        has_failed_ = !recorded_.is_canceled;
        player_ = std::move(before);
        return;
      }
      out.steps.push_back({line.begin, line.end, began});
    }
    out.end = player_.position();
    recorded_.steps_played += out.end - before.position();
    if (!edit_) check_line(std::move(before));
    played_.push_back(std::move(out));
  }

  const LinePlayer& player() const { return player_; }
  // requires: nothing is edited, and the line has been played
  const LinePlayer& player_before(std::size_t line) const { return checkpoints_[line]; }

  // The scenario as far as it has been played. A mark belongs to the branch on which it was made.
  UserLines lines() const {
    UserLines out(std::from_range, std::span(recorded_.lines).first(first_));
    for (const Played& one : played_) {
      std::ranges::copy_if(one.lines, std::back_inserter(out),
                           [](const UserLine& line) { return line.kind != UserLine::Kind::Mark; });
    }
    return out;
  }

 private:
  struct Played {
    UserLines lines = {};
    std::vector<explain::LineSteps> steps = {};
    std::size_t end = 0;
  };

  UserLines lines_for(std::size_t index) {
    const UserLine& own = recorded_.lines[index];
    if (!edit_ || !edit_->contains(index)) return {own};
    UserLines out;
    for (const std::string& text : edit_->at(index)) {
      const auto line = parse_line(text);
      has_failed_ = has_failed_ || !line;
      if (line) out.push_back(*line);
    }
    return out;
  }

  void check_line(LinePlayer before) {
    has_failed_ = player_.position() != recorded_.lines[next_line()].end ||
                  !follows(player_, recorded_.timeline, before.position());
    checkpoints_.push_back(std::move(before));
  }

  RecordedLines& recorded_;  // not state
  LinePlayer player_;
  std::optional<explain::ScenarioEdit> edit_;  // the control has none
  std::size_t first_;
  std::vector<Played> played_;
  std::vector<LinePlayer> checkpoints_;
  bool has_failed_ = false;
  bool limits_each_line_ = false;
};

class LineReplays : public explain::ScenarioReplays {
 public:
  LineReplays(const EditableScenario& scenario, const script::Interpreter& run,
              const RowWords& words)
      : recorded_{run.timeline(), scenario.lines()},
        unedited_(recorded_, LinePlayer(scenario.config(), LinePlayer::Use::Trial), 0,
                  std::nullopt) {
    const auto fired = run.conditions().fired(run.timeline(), SIZE_MAX);
    for (const script::FiredFault& one : fired) {
      for (std::size_t i = 1; i <= one.actions; ++i) fired_lines_[one.at + i] = std::nullopt;
    }
    const std::vector<std::string> labels = labels_of(recorded_.lines);
    for (const UserLine& line : recorded_.lines) {
      lines_.push_back(described(line, labels[lines_.size()]));
      const script::FiredFault* fault = fault_of(line, fired);
      if (fault == nullptr) continue;
      lines_.back().acts = {fault->at, fault->at + fault->actions};
      if (words) lines_.back().row.words = words(line, fault->at);
      for (std::size_t i = 1; i <= fault->actions; ++i)
        fired_lines_[fault->at + i] = lines_.size() - 1;
    }
  }

  LineReplays(const sim::Timeline& timeline, const PlainLines& plain)
      : recorded_{timeline, plain.lines},
        lines_(plain.described),
        fired_lines_(plain.fired_lines),
        unedited_(recorded_, LinePlayer(plain.config, LinePlayer::Use::Trial), 0, std::nullopt) {}

  PlainLines plain() const {
    return {unedited_.timeline().config(), recorded_.lines, lines_, fired_lines_};
  }

  std::span<const explain::ReplayedLine> lines() const override { return lines_; }

  std::optional<std::size_t> line_of(std::size_t step) const override {
    if (const auto fired = fired_lines_.find(step); fired != fired_lines_.end())
      return fired->second;
    const auto line = std::ranges::lower_bound(recorded_.lines, step, {}, &UserLine::end);
    const auto index = static_cast<std::size_t>(line - recorded_.lines.begin());
    if (index == lines_.size() || !lines_[index].acts.has(step)) return std::nullopt;
    return index;
  }

  std::string plain_spelling(std::size_t line) const override {
    const auto command = command_of(recorded_.lines[line]);
    return command ? script::to_text(command->body) : recorded_.lines[line].text;
  }

  explain::EditedRun& unedited() override { return unedited_; }

  // The pointer is never compared.
  std::shared_ptr<explain::EditedRun> edited(explain::ScenarioEdit edit,
                                             std::optional<std::uint64_t> seed) override {
    const std::size_t first = seed ? 0 : edit.begin()->first;
    last_ = std::make_shared<PlayedLines>(
        recorded_, seed ? player_with_seed(*seed) : unedited_.player_before(first), first,
        std::move(edit));
    if (seed) last_->limit_each_line();
    return last_;
  }

  void set_progress(ProgressCallback progress_callback) override {
    recorded_.progress = std::move(progress_callback);
    recorded_.is_canceled = false;
  }
  std::size_t steps_played() const override { return recorded_.steps_played; }

  std::vector<std::string> caveats(std::size_t step) const override {
    return caveats_of(recorded_.lines, step);
  }

  const PlayedLines* last() const { return last_.get(); }

 private:
  LinePlayer player_with_seed(std::uint64_t seed) const {
    sim::WorldConfig config = recorded_.timeline.config();
    config.seed = seed;
    return {config, LinePlayer::Use::Trial};
  }

  static Nanos period_of(const UserLine& line) {
    const auto command = command_of(line);
    const auto* plain = command ? get_if<script::PlainCommand>(&command->body) : nullptr;
    return plain == nullptr ? Nanos(0) : plain->arguments.duration("PERIOD").value_or(Nanos(0));
  }

  explain::ReplayedLine described(const UserLine& line, const std::string& label) const {
    explain::ReplayedLine out{.row = {label, line.text}, .steps = {line.begin, line.end}};
    out.is_fault = line.kind == UserLine::Kind::Fault || line.kind == UserLine::Kind::WaitingFault;
    if (line.kind == UserLine::Kind::Fault || line.kind == UserLine::Kind::Request)
      out.acts = out.steps;
    if (line.kind == UserLine::Kind::Fault) out.period = period_of(line);
    out.picks_event = line.kind == UserLine::Kind::Fault && line.end == line.begin + 1 &&
                      !narration::is_act_of_people(recorded_.timeline.action_before(line.end));
    return out;
  }

  RecordedLines recorded_;
  std::vector<explain::ReplayedLine> lines_;
  // The steps of a `when` or of the end of a timed fault are not those of the line during which they come.
  std::map<std::size_t, std::optional<std::size_t>> fired_lines_;
  PlayedLines unedited_;
  std::shared_ptr<PlayedLines> last_;  // never compared
};

}  // namespace

// The pointer is never compared.
std::shared_ptr<explain::ScenarioReplays> replays_of(EditableScenario& scenario,
                                                     const script::Interpreter& run,
                                                     const ProgressCallback& progress,
                                                     const RowWords& words) {
  // The lines of a lab are its author's, and may give its answer away.
  if (run.is_lab_run() || !scenario.follow(run, progress) || !scenario.refusal().empty())
    return nullptr;
  return std::make_shared<LineReplays>(scenario, run, words);
}

PlainLines plain_lines_of(const explain::ScenarioReplays& replays) {
  return static_cast<const LineReplays&>(replays).plain();
}

// The pointer is never compared.
std::shared_ptr<explain::ScenarioReplays> replays_of(const sim::Timeline& timeline,
                                                     const PlainLines& lines) {
  return std::make_shared<LineReplays>(timeline, lines);
}

void keep_replayed_lines(const explain::ScenarioReplays& replays, EditableScenario& scenario,
                         script::Interpreter& run) {
  const PlayedLines* last = static_cast<const LineReplays&>(replays).last();
  const sim::Timeline& timeline = run.timeline();
  if (last != nullptr && timeline.at_tip() && last->player().position() == timeline.position() &&
      follows(last->player(), timeline, 0))
    scenario.take_lines(run, last->lines(), last->player());
}

}  // namespace orrery::scenario
