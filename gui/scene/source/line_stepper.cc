#include "gui/scene/source/line_stepper.h"

#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "debugger/flow/flow_text.h"
#include "debugger/stepping/line_steps.h"
#include "debugger/stepping/standing_line.h"
#include "gui/scene/actions/client_connections.h"

namespace orrery::scene {
namespace {

std::string name_to_follow(const sim::World& world, const Ref& ref) {
  if (ref.kind == Ref::Kind::Request) return ref.text;
  if (ref.kind == Ref::Kind::Entry) return text("entry {}", ref.number);
  if (ref.kind != Ref::Kind::Watcher) return {};
  for (const auto& [client, state] : world.clients()) {
    for (const auto& [number, watch] : state->watches()) {
      const Ref own = watcher_ref(world, client, watch);
      if (own.member == ref.member && own.text == ref.text) return watch.name;
    }
  }
  return {};
}

}  // namespace

void LineStepper::agree(const script::Interpreter& run, LineNavigator& lines) {
  script::LineSession& session = run.lines();
  if (session.awaits_command()) return;
  const std::optional<debugger::LinePoint> point = session.cursor();
  const bool has_moved = std::exchange(moves_, session.moves()) != session.moves();
  if (has_moved && point && point->step == lines.debugger().step())
    lines.go_to_stop(run, point->stop);
  if (lines.remark().empty()) session.switch_to({});
  session.show({lines.debugger().step(), lines.debugger().cursor().value_or(0)});
}

void LineStepper::complete(CodeModel& model, const LineNavigator& lines, const Scene& scene) {
  script::LineSession& session = model.run.lines();
  model.candidates = lines.candidates();
  model.sentence = lines.remark();
  model.is_of_step = model.sentence.empty();
  const std::optional<debugger::StopIndex> stop = model.debugger.cursor();
  const bool shows_cursor = stop && model.debugger.trace().place_of(*stop) == model.shown;
  if (shows_cursor && model.sentence.empty()) model.sentence = session.sentence();
  if (!shows_cursor && model.sentence.empty())
    model.sentence = debugger::left_out_text(model.debugger.trace().recording());
  if (!stop && model.notice.empty()) model.notice = session.sentence();
  for (const flow::WorkItem& item : handed_on(session.lines(), session.point()))
    model.offers.push_back(debugger::offer_text(item));
  selected_ = name_to_follow(scene.now, scene.selected);
  if (selected_ != given_) given_.clear();
  if (!selected_.empty() && given_.empty()) {
    model.followed = selected_;
  } else if (const std::optional<flow::Followed> followed = session.followed()) {
    model.followed = followed_name(session.lines().flow(), *followed);
  }
}

std::string LineStepper::step(const script::Interpreter& run,
                              std::span<const std::string_view> words) {
  if (words.empty()) return {};
  frame_.reset();
  script::LineSession& session = run.lines();
  const std::string_view how = words.front();
  if (how == "follow" && !selected_.empty() && std::exchange(given_, selected_) != selected_)
    return "follow " + selected_;
  if (how.starts_with("follow")) return session.go(session.follow(how == "follow-back"));
  return session.go(
      session.step(how, words.size() > 1 ? leading_number<std::size_t>(words[1]) : 0));
}

debugger::LinePoint LineStepper::top_of_stack(const script::Interpreter& run) const {
  script::LineSession& session = run.lines();
  if (const auto& other = session.goroutine()) {
    if (const auto last = last_line_of(session.lines(), *other, run.timeline().position()).to)
      return *last;
  }
  return holds_stack(run) ? top_ : session.point();
}

std::string LineStepper::go_to_frame(const script::Interpreter& run, debugger::LinePoint frame) {
  if (frame.step == 0 || frame.step > run.lines().lines().flow().recorded()) return {};
  top_ = top_of_stack(run);
  frame_ = frame;
  return run.lines().go({frame});
}

bool show_goroutine(const script::Interpreter& run, std::span<const std::string_view> words,
                    LineNavigator& lines) {
  if (words.size() != 3) return false;
  const auto kind = leading_number<std::size_t>(words[1]);
  if (kind > static_cast<std::size_t>(server::LaneKind::Transport)) return false;
  const flow::Goroutine goroutine = flow::lane_goroutine(
      leading_number<std::uint32_t>(words[0]),
      {static_cast<server::LaneKind>(kind), leading_number<std::uint64_t>(words[2])});
  if (!is_alive(run.world(), goroutine)) return false;
  lines.point_at(debugger::standing_line(run.world(), goroutine),
                 wait_sentence(run.world(), goroutine));
  run.lines().switch_to(goroutine);
  return true;
}

}  // namespace orrery::scene
