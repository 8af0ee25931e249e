// The crank and the way back: how far a press goes, what there is to say of it, and what undoes it.
#include <algorithm>
#include <utility>

#include "gui/qt/paint/qt_strings.h"
#include "gui/session/session.h"
#include "sim/narration/step_granularity.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr std::size_t kFollowedAtOnce = 1'000;  // steps

narration::Rank limit_of(Detail detail) {
  if (detail == Detail::Student) return narration::Rank::Story;
  return detail == Detail::Storage ? narration::Rank::Storage : narration::Rank::Quiet;
}

}  // namespace

// The rest in slices, between whatever else there is to do.
void Session::follow_story() {
  if (branch_summary_.follow(timeline(), kFollowedAtOnce) || follows_) return;
  follows_ = true;
  QMetaObject::invokeMethod(
      this,
      [this] {
        follows_ = false;
        if (busy_) return;
        follow_story();
        if (!follows_) Q_EMIT history_changed();
      },
      Qt::QueuedConnection);
}

bool Session::step() {
  if (detail_ != Detail::Engineer) return step_to(limit_of(detail_));
  return execute(timeline().at_tip() ? u"step phase"_s : u"forward"_s);
}

bool Session::step_to(narration::Rank rank) {
  if (busy_) return false;
  if (!timeline().at_tip()) {
    return execute(u"forward "_s + q(branch_summary_.stop_after(position(), rank) - position()));
  }
  const narration::Press press =
      narration::look_ahead(world(), rank, run_->interpreter().programs());
  // A member whose program isn't there can't go on: the command says so.
  const bool waits = world().awaited_program() != 0;
  if (press.steps() > 0 || waits) {
    const bool done = execute(u"step "_s + q(std::max<std::size_t>(press.steps(), 1)));
    if (press.end() == narration::Press::End::Idle) Q_EMIT idled();
    return done;
  }
  return refuse("Nothing more happens by itself.");
}

bool Session::back() {
  if (position() == 0) return false;
  if (detail_ == Detail::Engineer) return execute(u"back"_s);
  return execute(u"back "_s +
                 q(position() - branch_summary_.stop_before(position(), limit_of(detail_))));
}

const ToldHere& Session::told() const {
  const narration::Rank limit = tells_exact_step_ ? narration::Rank::Quiet : limit_of(detail_);
  if (!told_) told_ = told_here(timeline(), branch_summary_, limit);
  return *told_;
}

std::vector<SmallerStep> Session::smaller_steps() const {
  return steps_along(timeline(), branch_summary_, limit_of(detail_));
}

bool Session::jump(std::size_t position) {
  return execute(u"jump "_s + q(position));
}

bool Session::go_to_violation(std::size_t position) {
  if (!jump(position)) return false;
  // The violating step is often a minor one, and the last narrated step may belong to a healthy member.
  tells_exact_step_ = true;
  told_.reset();
  const std::uint32_t owner = position == 0 ? 0U : steps_.marks()[position - 1].owner;
  select(owner == 0 ? Ref() : Ref{.kind = Ref::Kind::Member, .member = owner});
  Q_EMIT cursor_moved();
  return true;
}

bool Session::undo() {
  if (stood_.empty() && left_) {
    const Place before = place();
    is_another_run_ = true;
    *run_ = *std::exchange(left_, nullptr);
    moved(before);
    return true;
  }
  if (stood_.empty() && gone_) return bring_back();
  if (stood_.empty()) {
    say(ConsoleLine::Kind::Note, phrase("There is nothing to undo."));
    Q_EMIT console_changed();
    return false;
  }
  const Stand to = stood_.back();
  const std::size_t left = stood_.size() - 1;
  bool done = to.branch == stand().branch || execute(u"switch "_s + q(to.branch));
  if (done && position() != to.position) done = jump(to.position);
  stood_.resize(left);
  return done;
}

}  // namespace orrery::gui
