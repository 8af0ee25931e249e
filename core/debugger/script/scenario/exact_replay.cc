#include "script/scenario/exact_replay.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "script/console/syntax/command_table.h"

namespace orrery::scenario {
namespace {

class ExactReplay {
 public:
  ExactReplay(const sim::Timeline& timeline, const sim::WorldConfig& config,
              const ProgressCallback& progress)
      : timeline_(timeline), progress_(progress), player_(config, LinePlayer::Use::Trial) {}

  // Notes the results in the line.
  Result<void> take(UserLine& line) {
    const UserLine recorded = line;
    const bool is_same = attempt(line, recorded.end, recorded.end);
    if (!progress_.lasts(0, 0)) return fail(Errc::Budget, "the replay was canceled");
    if (is_same) return {};
    line.begin = recorded.begin;
    line.end = recorded.end;
    line.error.clear();
    while (player_.position() < recorded.end) {
      if (!progress_.lasts(0, 0)) return fail(Errc::Budget, "the replay was canceled");
      if (auto done = take_steps(recorded.end); !done) return done;
    }
    return {};
  }

  LinePlayer& player() { return player_; }
  UserLines& lines() { return lines_; }
  // After the first step that no line can take, because a pending fault would follow it. SIZE_MAX if there is none.
  std::size_t first_forced() const { return first_forced_; }

 private:
  // Keeps the line if it stays on the branch, and ends at `least` or later.
  bool attempt(UserLine& line, std::size_t least, std::size_t most) {
    const std::size_t begin = player_.position();
    LinePlayer before = player_;
    player_.stop_after(std::max(begin, most));
    const bool is_same = player_.play(line, progress_) && player_.position() >= least &&
                         player_.position() <= std::max(begin, most) &&
                         follows(player_, timeline_, begin);
    player_.stop_after(SIZE_MAX);
    is_same ? lines_.push_back(line) : void(player_ = std::move(before));
    return is_same;
  }

  // How far the default schedule follows the branch.
  std::size_t end_of_wait(std::size_t end) const {
    LinePlayer ahead = player_;
    std::size_t out = ahead.position();
    while (out < end && progress_.lasts(0, 0)) {
      const auto next = ahead.run().next_action();
      if (!next || !ahead.perform(*next, true) || !follows(ahead, timeline_, out)) break;
      out = ahead.position();
    }
    return out;
  }

  Result<void> take_steps(std::size_t end) {
    const std::size_t at = player_.position();
    const std::size_t length = timeline_.branches()[timeline_.branch()].length();
    const std::size_t waited = end_of_wait(end);
    UserLine wait{.text = text("until steps >= {} within 1000h", waited),
                  .kind = UserLine::Kind::Wait};
    if (waited > at && attempt(wait, at + 1, length)) return {};
    const sim::Action action = timeline_.action_before(at + 1);
    UserLine step{.text = "perform " + sim::to_text(action), .kind = UserLine::Kind::Fault};
    if (attempt(step, at + 1, length)) return {};
    first_forced_ = std::min(first_forced_, at + 1);
    if (player_.perform(action, false)) return {};
    return fail(Errc::Corrupt, text("step {} cannot be taken again", at + 1));
  }

  const sim::Timeline& timeline_;
  const ProgressCallback& progress_;
  LinePlayer player_;
  UserLines lines_;
  std::size_t first_forced_ = SIZE_MAX;
};

// The steps of a fault that waits, or of a fault's end, then get lines of their own. Returns false if it has none.
bool drop_pending_fault(UserLine& line) {
  const auto command = command_of(line);
  const auto* plain = command ? get_if<script::PlainCommand>(&command->body) : nullptr;
  if (plain == nullptr) return false;
  const bool is_nested = plain->row->is(script::Trait::Nests);
  if (line.kind == UserLine::Kind::WaitingFault ||
      (is_nested && line.kind == UserLine::Kind::Fault)) {
    line.text = "# " + line.text;
    line.kind = UserLine::Kind::Comment;
  } else if (plain->arguments.has("PERIOD")) {
    line.text = script::to_text(script::without_duration(*plain));
  } else {
    return false;
  }
  return true;
}

struct PlainerLines {
  UserLines given;
  ExactLines played;
  std::size_t first_forced = 0;
};

Result<PlainerLines> play_plainer(const sim::Timeline& timeline, const sim::WorldConfig& config,
                                  UserLines lines, const ProgressCallback& progress) {
  ExactReplay replay(timeline, config, progress);
  for (UserLine line : lines) {
    if (const auto done = replay.take(line); !done) return fail(done.error());
  }
  return PlainerLines{std::move(lines),
                      {std::move(replay.lines()), std::move(replay.player())},
                      replay.first_forced()};
}

// Gets past the first forced step by giving up one of the latest pending faults, or else all before that step.
Result<PlainerLines> past_forced_step(const sim::Timeline& timeline, const sim::WorldConfig& config,
                                      const PlainerLines& stuck, const ProgressCallback& progress) {
  constexpr int kMaxSuspects = 12;
  UserLines without_all = stuck.given;
  int suspects = 0;
  for (std::size_t i = without_all.size(); i-- > 0;) {
    if (without_all[i].begin >= stuck.first_forced || !drop_pending_fault(without_all[i]) ||
        ++suspects > kMaxSuspects)
      continue;
    UserLines lines = stuck.given;
    lines[i] = without_all[i];
    auto played = play_plainer(timeline, config, std::move(lines), progress);
    if (!played || played->first_forced > stuck.first_forced) return played;
  }
  auto played = play_plainer(timeline, config, std::move(without_all), progress);
  if (!played || played->first_forced > stuck.first_forced) return played;
  return fail(Errc::Corrupt, text("no line can take step {}", stuck.first_forced));
}

}  // namespace

bool follows(const LinePlayer& player, const sim::Timeline& timeline, std::size_t begin) {
  if (player.position() > timeline.branches()[timeline.branch()].length()) return false;
  for (std::size_t at = begin + 1; at <= player.position(); ++at) {
    if (player.run().timeline().action_before(at) != timeline.action_before(at)) return false;
  }
  return true;
}

Result<ExactLines> exact_lines(const sim::Timeline& timeline, const sim::WorldConfig& config,
                               const UserLines& lines, const ProgressCallback& progress) {
  auto played = play_plainer(timeline, config, lines, progress);
  while (played && played->first_forced != SIZE_MAX)
    played = past_forced_step(timeline, config, *played, progress);
  if (!played) return fail(played.error());
  return std::move(played->played);
}

Result<LinePlayer> replay_along(const sim::Timeline& timeline, const sim::WorldConfig& config,
                                UserLines& lines, const ProgressCallback& progress) {
  ExactReplay replay(timeline, config, progress);
  for (UserLine& line : lines) {
    if (const auto done = replay.take(line); !done) return fail(done.error());
  }
  return std::move(replay.player());
}

}  // namespace orrery::scenario
