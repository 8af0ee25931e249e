#include "gui/session/play_pace.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/strings/split.h"
#include "gui/session/step_preview.h"
#include "narration/state_change.h"
#include "narration/step_granularity.h"

namespace orrery::gui {
namespace {

using narration::Rank;

// How long a picture stays at normal speed.
constexpr int kNotableMillis = 2'000;
constexpr int kAfterCommandMillis = 1'200;
constexpr int kEventTickMillis = 800;
constexpr int kMinorStepMillis = 300;
constexpr int kHurriedMillis = 50;

// Keeps one tick short enough for the front end to stay responsive.
constexpr std::size_t kMaxTickSteps = 600;
// New steps are kept for good, so an idle cluster that is left playing must not make them as fast as it can.
constexpr Nanos kMaxNewTime = seconds(1);
constexpr std::int64_t kMaxTimeLapse = 4;  // virtual seconds in a real one
// Longer than an election timeout, so that elections which keep failing are bulk work.
constexpr Nanos kPauseInRun = seconds(3);

// What Play makes of a step. A change that the views draw is an event, however minor its step.
struct PlayedStep {
  std::string_view kind;
  Rank rank = Rank::Quiet;
  bool is_notable = false;
};

PlayedStep played_step_of(const sim::World& before, const sim::Action& action,
                          const sim::World& after) {
  constexpr std::array<std::string_view, narration::kChangeTopics> kTopicKinds{
      "log-change", "store-change", "group-change", "delivery-change", "tree-change"};
  const narration::StepNarration step = narration::narrate(before, action, after);
  PlayedStep out{step.sentence.kind, step.sentence.rank, narration::is_notable(step)};
  if (out.is_notable) return out;
  for (const narration::StateChange& change : narration::find_changes(before, action, after)) {
    out.kind = kTopicKinds.at(static_cast<std::size_t>(change.topic()));
    out.rank = std::min(out.rank, Rank::Story);
    out.is_notable = out.is_notable || (change.as<narration::RevisionRead>() == nullptr &&
                                        change.as<narration::WatchDelivered>() == nullptr);
  }
  return out;
}

}  // namespace

PlayTick PlayPace::next_tick(const sim::Timeline& timeline,
                             const sim::ExternalNodeInterface& programs, Rank limit,
                             std::size_t end) {
  StepPreview preview(timeline, programs);
  Nanos new_time;
  int stay = 0;
  while (timeline.position() + preview.steps() < end) {
    const sim::World before = preview.world();
    const bool is_new = !preview.is_recorded();
    const auto action = preview.advance();
    if (!action) break;
    if (is_new) new_time = new_time + (preview.world().now().value() - before.now().value());
    stay = std::max(stay, note_step(before, *action, preview.world(), limit));
    const bool is_full = preview.steps() >= kMaxTickSteps || new_time >= kMaxNewTime;
    if ((stay > 0 || is_full) && !preview.is_within_event()) break;
  }
  if (preview.steps() == 0) return {.steps = 0, .millis = at_speed(kEventTickMillis)};
  const auto lapse =
      static_cast<int>(std::min(new_time, kMaxNewTime).value() / millis(kMaxTimeLapse).value());
  return {.steps = preview.steps(), .millis = at_speed(std::max({stay, lapse, kHurriedMillis}))};
}

int PlayPace::note_step(const sim::World& before, const sim::Action& action,
                        const sim::World& after, Rank limit) {
  const auto [kind, rank, is_notable] = played_step_of(before, action, after);
  if (rank > limit && !is_notable) return 0;
  const bool is_fault = rank == Rank::Landmark && narration::is_act_of_people(action);
  const Nanos previous = std::exchange(last_event_, after.now());
  if (is_fault || after.now() > previous + kPauseInRun.value()) forget_shown();
  // Every member takes its turn at most kinds of event, so this shows one whole request.
  const std::uint32_t shown_alike = std::max<std::uint32_t>(after.member_count(), 3);
  // Most minor steps share a few kinds of sentence, so they are bulk work only once the events around them are.
  if (rank > Rank::Story && !is_notable) return is_in_bulk_ ? 0 : kMinorStepMillis;
  is_in_bulk_ = ++shown_[kind] > shown_alike;
  if (is_in_bulk_) return 0;
  return is_notable ? kNotableMillis : kEventTickMillis;
}

int PlayPace::millis_after_command() const {
  return at_speed(kAfterCommandMillis);
}

void PlayPace::set_speed(int speed) {
  speed_ = std::clamp(speed, 0, static_cast<int>(kPlaySpeeds.size()) - 1);
}

int PlayPace::at_speed(int duration) const {
  return duration * 100 / kPlaySpeeds.at(static_cast<std::size_t>(speed_)).percent;
}

int reading_millis(std::string_view sentences) {
  constexpr int kGlanceMillis = 1'500;
  constexpr int kWordMillis = 300;  // 200 words a minute
  return kGlanceMillis + kWordMillis * static_cast<int>(split_fields(sentences).size());
}

}  // namespace orrery::gui
