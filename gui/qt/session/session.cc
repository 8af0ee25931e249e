#include "gui/qt/session/session.h"

#include <utility>

#include "base/json_string.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "script/labs/hidden_rule.h"
#include "session/add_ons.h"
#include "sim/replay.h"

namespace orrery::gui {
namespace {

constexpr std::size_t kConsoleLines = 5'000;
// The longest time for which a command may block the event loop.
constexpr int kBlockedMillis = 30;

// The guard that decided a step is the last one that refused, or else the last one.
int deciding_of(const std::vector<GuardRecord>& guards) {
  for (std::size_t i = guards.size(); i > 0; --i) {
    if (!guards[i - 1].held) return static_cast<int>(i - 1);
  }
  return static_cast<int>(guards.size()) - 1;
}

}  // namespace

Session::Session(QObject* parent) : QObject(parent), Controller(Policy{}) {
  connect(&server_, &WorldServer::activity, this, [this] { serve_clients(); });
  connect(&server_, &WorldServer::changed, this, &Session::api_changed);
}

Session::~Session() {
  lab_player().keep_record();
}

Result<void> Session::open(const QStringList& paths, Stepping stepping) {
  std::vector<std::string> names;
  for (const QString& path : paths) names.push_back(path.toStdString());
  return files().open(names, stepping);
}

course::Capabilities Session::capabilities() {
  const auto approves = [this](const std::string& program) {
    // Escapes keep line breaks and control characters from disguising the command.
    return program_prompt_ && program_prompt_(q(json_string(program)));
  };
  auto out = course::Capabilities::of_user(approves);
  out.build_function = course::add_ons().build_function;
  return out;
}

LeftLab Session::left_lab() const {
  const LabBookmark left = lab_player().bookmark();
  return {q(left.title), left.part, left.had_started, left.has_acted, left.done};
}

Result<void> Session::return_to(const LeftLab& left) {
  return files().return_to(
      {left.title.toStdString(), left.part, left.had_started, left.has_acted, left.done});
}

// Converts only after a change, because callers keep references into the result.
const OpenLab& Session::lab() const {
  if (converted_ != Controller::lab()) {
    converted_ = Controller::lab();
    open_lab_ = with_qt_strings(converted_);
  }
  return open_lab_;
}

bool Session::take(const scene::Choice& choice) {
  if (choice.command.empty()) {
    if (!choice.look.empty()) Q_EMIT panel_focus_requested(q(choice.look));
    return !choice.look.empty();
  }
  const QString line = q(choice.command);
  if (choice.is_draft) {
    Q_EMIT drafted(line);
    return true;
  }
  if (!input_.is_holding()) return attempt(line);
  input_.submit(line, [this, line] { attempt(line); });
  return true;
}

const Why& Session::why() const {
  if (why_) return *why_;
  why_.emplace();
  if (position() == 0) return *why_;
  const sim::Action& action = timeline().action_before(position());
  const sim::World before = world_before(timeline());
  why_->action = q(sim::to_text(action));
  why_->exact = q(exact_text(before, action));
  // Explaining performs the step again and would record a guard for each of a million records.
  if (sim::reads_large_store(before, action)) return *why_;
  sim::Explanation found = script::as_shown(interpreter(), before.explain(action));
  why_->deciding = deciding_of(found.guards);
  why_->guards = std::move(found.guards);
  why_->notes = std::move(found.notes);
  return *why_;
}

void Session::print(LineKind kind, const std::string& text) {
  if (console_.size() >= kConsoleLines) {
    console_.erase(console_.begin(), console_.begin() + kConsoleLines / 2);
  }
  console_.push_back({kind, q(text)});
}

void Session::notify(Change change) {
  if (change == Change::Cursor || change == Change::History || change == Change::Lab) why_.reset();
  // A caller that holds the result of lab() across an action sees the new state.
  if (change == Change::Lab) lab();
  switch (change) {
    case Change::Cursor: Q_EMIT cursor_moved(); break;
    case Change::History: Q_EMIT history_changed(); break;
    case Change::Console: Q_EMIT console_changed(); break;
    case Change::Selection: Q_EMIT selection_changed(); break;
    case Change::Lab: Q_EMIT lab_changed(); break;
    case Change::Explanation: Q_EMIT explanation_changed(); break;
    case Change::Runs: Q_EMIT runs_changed(); break;
    case Change::Preview: Q_EMIT preview_opened(); break;
    case Change::WorkBegan: since_look_.start(); break;
    case Change::WorkEnded: Q_EMIT rested(); break;
  }
}

void Session::defer(std::function<void()> task) {
  QMetaObject::invokeMethod(this, std::move(task), Qt::QueuedConnection);
}

void Session::report_progress(std::uint64_t /*done*/, std::uint64_t /*all*/) {
  if (!look_up_ || since_look_.elapsed() < kBlockedMillis) return;
  look_up_();
  since_look_.restart();
}

void Session::add_to_history(const std::string& line) {
  typed_.removeAll(q(line));
  typed_ << q(line);
}

void Session::saved_to(const std::string& file) {
  Q_EMIT run_saved(q(file));
}

}  // namespace orrery::gui
