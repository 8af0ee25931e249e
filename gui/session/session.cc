#include "gui/session/session.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/scene/queries/describe.h"
#include "gui/scene/queries/inspect.h"
#include "gui/scene/queries/invariant_status.h"
#include "gui/scene/queries/origin.h"
#include "script/language/parser.h"
#include "sim/replay.h"

namespace orrery::gui {
namespace {

constexpr std::size_t kConsoleLines = 5'000;
constexpr std::size_t kLookedAtLast = 200;

// How long a command keeps the reader waiting at most. units: milliseconds
constexpr int kUnseenFor = 30;

// The guard that settled a step: the last that refused, else the last.
int deciding_of(const std::vector<GuardRecord>& guards) {
  for (std::size_t i = guards.size(); i > 0; --i) {
    if (!guards[i - 1].held) return static_cast<int>(i - 1);
  }
  return static_cast<int>(guards.size()) - 1;
}

}  // namespace

Session::Session(QObject* parent)
    : QObject(parent), own_run_(std::make_unique<lab::FileSession>()), run_(own_run_.get()) {
  base_ = world();
  steps_.update(timeline());
  follow_story();
  connect(&server_, &WorldServer::activity, this, &Session::poll_server);
  connect(&server_, &WorldServer::changed, this, &Session::api_changed);
}

Session::~Session() {
  keep_record();
}

bool Session::execute(const QString& line) {
  const QString trimmed = line.trimmed();
  if (trimmed.isEmpty() || busy_) return false;
  say(ConsoleLine::Kind::Command, trimmed);
  typed_.removeAll(trimmed);
  typed_ << trimmed;
  const Stand before = stand();
  const bool done = perform(trimmed);
  checks_.reset();  // `always` and `break` change no world
  if (stand() != before) stood_.push_back(before);
  Q_EMIT console_changed();
  if (const auto wish = std::exchange(wish_, {})) guide(*wish);
  return done;
}

bool Session::perform(const QString& line) {
  const Place before = place();
  const std::size_t branches = timeline().branches().size();
  complaint_.clear();
  const auto command = parse_typed(line.toStdString());
  if (!command) {
    complain(command.error());
    return false;
  }
  if (lab_.task) note_place();
  lang::Outcome outcome = run(*command, line.toStdString());
  if (const auto* wish = get_if<lang::Guidance>(&outcome.demand)) wish_ = *wish;
  if (lab_.task && !wish_) note_operation(*command);
  if (const auto* wish = get_if<lang::Listen>(&outcome.demand)) {
    const auto done = server_.run_listen_command(*wish, run_->interpreter());
    if (done) outcome.add(lang::Piece::Kind::Output, done->toStdString() + "\n");
    if (!done) outcome.error = done.error();
  }
  const lang::Arguments* save = lang::arguments_of(command->body, "save");
  if (save != nullptr && !outcome.error) {
    saved_length_ = length_of_all();
    Q_EMIT run_saved(q(save->text("FILE")));
  }
  show(outcome);
  for (const QString& one : server_.poll(run_->interpreter())) say(ConsoleLine::Kind::Note, one);
  moved(before);
  branched_ = timeline().branches().size() == branches + 1 && !branch().actions.empty();
  // Who has started a part again knows that he went back.
  const bool has_grown = timeline().branch() != before.branch || branch().length() != before.length;
  if (has_grown && std::exchange(starts_over_, false)) branched_ = false;
  if (branched_) announce_branch();
  return !outcome.error.has_value();
}

lang::Outcome Session::run(const lang::Command& command, const std::string& line) {
  become_busy();
  run_->interpreter().set_look_up(&Session::look_up, this);
  run_->set_progress_callback(progress_callback());
  lang::Outcome outcome = run_->execute(command, line);
  busy_ = false;
  return outcome;
}

// The world stands between two actions, so views may look at it; they see how far the command has come.
bool Session::look_up(void* session) {
  auto& self = *static_cast<Session*>(session);
  if (self.look_up_ && self.since_look_.elapsed() >= kUnseenFor) {
    // What has happened is noted on the way, not all of it at the end.
    if (self.timelines_ == self.interpreter().timelines()) self.steps_.update(self.timeline());
    self.look_up_();
    self.since_look_.restart();
  }
  return !self.stops_;
}

// Who comes does not wait for the reader's next act, and does not move the cursor out of the past.
void Session::poll_server() {
  if (busy_) return;
  const Place before = place();
  const QStringList lines = server_.poll(run_->interpreter());
  for (const QString& one : lines) say(ConsoleLine::Kind::Note, one);
  moved(before);
  if (!lines.isEmpty()) Q_EMIT console_changed();
}

void Session::show(const lang::Outcome& outcome) {
  for (const lang::Piece& piece : outcome.pieces) {
    QString text = q(piece.text);
    while (text.endsWith(QLatin1Char('\n'))) text.chop(1);
    say(kind_of(piece), text);
  }
  if (outcome.error) complain(*outcome.error);
}

void Session::complain(const Error& error) {
  complaint_ = q(complaint_of(error));
  say(ConsoleLine::Kind::Error, complaint_);
}

// It was no line, so the console has nothing to show of it.
bool Session::refuse(const char* words) {
  complaint_ = phrase(words);
  Q_EMIT console_changed();
  return false;
}

bool Session::execute_quietly(const QString& line) {
  if (busy_) return false;
  const std::size_t said = console_.size();
  const bool done = perform(line);
  if (console_.size() != said) Q_EMIT console_changed();
  return done;
}

void Session::note_performed(const QString& line) {
  say(ConsoleLine::Kind::Command, line);
  Q_EMIT console_changed();
}

void Session::scrub(std::size_t position) {
  if (busy_) return;
  const Place before = place();
  const std::string line = text("jump {}", std::min(position, branch().length()));
  const auto jump = lang::parse_command_text("", line);
  if (!jump || run_->execute(*jump, line).error) return;
  moved(before);
}

Session::Place Session::place() const {
  return {.world = world(),
          .position = position(),
          .branch = timeline().branch(),
          .length = branch().length()};
}

void Session::moved(const Place& before) {
  mark_task();
  const bool is_another_run = is_another_run_;
  const Place now = place();
  const bool is_same_line = now.branch == before.branch && now.length == before.length;
  const bool grown = forget_old_timeline() || !is_same_line;
  if (is_same_line && !grown && now.position == before.position) return;
  if (grown) {
    has_strayed_ = true;
    steps_.update(timeline());
    follow_story();
  }
  if (!pinned_) {
    // Forwards: what the act changed. Backwards: what the step that led here had changed.
    const bool forwards =
        now.position > before.position && (now.branch == before.branch || grown) && !is_another_run;
    base_ = forwards ? before.world : world_before(timeline());
  }
  forget_derived();
  drop_what_is_gone();
  if (grown) Q_EMIT history_changed();
  Q_EMIT cursor_moved();
}

// A script may begin another cluster, or load a run; a lab's next part has a world of its own.
bool Session::forget_old_timeline() {
  const bool is_same = !std::exchange(is_another_run_, false);
  if (is_same && timelines_ == interpreter().timelines()) return false;
  forget_timeline();
  return true;
}

void Session::forget_timeline() {
  ++runs_;
  timelines_ = interpreter().timelines();
  steps_ = {};
  branch_summary_ = {};
  sampler_ = {};
}

// A message that has arrived must not be acted on again in the guise of another.
void Session::drop_what_is_gone() {
  if (selected_.kind == Ref::Kind::Nothing || is_there(world(), selected_)) return;
  selected_ = {};
  Q_EMIT selection_changed();
}

void Session::forget_derived() {
  why_.reset();
  tells_exact_step_ = false;
  told_.reset();
  checks_.reset();
}

// Acting in the past never overwrites it; who did so should know where the old line is.
void Session::announce_branch() {
  const sim::Branch& now = branch();
  say(ConsoleLine::Kind::Note,
      phrase(
          "You acted in the past. What came after is kept: Ctrl+Z returns to it. (Here begins %1, "
          "from step %2 of %3.)")
          .arg(q(now.name), q(now.fork), q(timeline().branches()[now.parent].name)));
}

bool Session::take(const scene::Choice& choice) {
  if (choice.command.empty()) {
    if (!choice.look.empty()) Q_EMIT look_wanted(q(choice.look));
    return !choice.look.empty();
  }
  if (!choice.is_draft) return execute(q(choice.command));
  Q_EMIT drafted(q(choice.words), q(choice.command));
  return true;
}

void Session::select(const Ref& ref) {
  if (selected_ == ref) return;
  if (ref.kind != Ref::Kind::Nothing) {
    if (looked_.size() == kLookedAtLast) looked_.erase(looked_.begin());
    looked_.resize(std::min(looked_at_, looked_.size()));
    looked_.push_back(ref);
    looked_at_ = looked_.size();
  }
  show_selected(ref);
}

// What is gone from this world is passed over.
bool Session::look_again(int by) {
  const bool is_left = by < 0 && selected_.kind == Ref::Kind::Nothing;
  std::size_t at = is_left ? looked_at_ + 1 : looked_at_;
  while (by < 0 ? at > 1 : at < looked_.size()) {
    at = by < 0 ? at - 1 : at + 1;
    const Ref& ref = looked_[at - 1];
    if (ref == selected_ || !is_there(world(), ref)) continue;
    looked_at_ = at;
    show_selected(Ref(ref));
    return true;
  }
  return false;
}

bool Session::go_to_origin() {
  const auto origin = origin_of(timeline(), selected_);
  return origin ? jump(*origin) : refuse("No step up to here has made this.");
}

void Session::show_selected(const Ref& ref) {
  selected_ = ref;
  // A message belongs to nobody; who chooses nothing has chosen no member.
  if (ref.kind != Ref::Kind::Message && (ref.member != 0 || ref.kind == Ref::Kind::Nothing)) {
    member_ = ref.member;
  }
  Q_EMIT selection_changed();
}

void Session::set_detail(Detail detail) {
  if (detail_ == detail) return;
  detail_ = detail;
  Q_EMIT cursor_moved();
}

void Session::pin_base() {
  pinned_ = true;
  base_ = world();
  Q_EMIT cursor_moved();
}

void Session::unpin_base() {
  pinned_ = false;
  base_ = world_before(timeline());
  Q_EMIT cursor_moved();
}

const Why& Session::why() const {
  if (why_) return *why_;
  why_.emplace();
  if (position() == 0) return *why_;
  const sim::Action& action = timeline().action_before(position());
  const sim::World before = world_before(timeline());
  why_->action = q(sim::to_text(action));
  why_->exact = q(exact_words(before, action));
  // It would start a second time, and decide something about each of a million rows.
  if (sim::reads_large_store(before, action)) return *why_;
  sim::Explanation found = before.explain(action);
  why_->deciding = deciding_of(found.guards);
  why_->guards = std::move(found.guards);
  why_->notes = std::move(found.notes);
  return *why_;
}

const std::vector<CheckLight>& Session::checks() const {
  if (checks_) return *checks_;
  checks_ = scene::lights_of(run_->interpreter(), hashes_);
  return *checks_;
}

std::uint32_t Session::chosen_member() const {
  return member_ <= world().member_count() ? member_ : 0;
}

std::uint32_t Session::shown_member() const {
  if (chosen_member() != 0) return chosen_member();
  std::uint32_t shown = 0;
  for (std::uint32_t no = world().member_count(); no >= 1; --no) {
    if (!world().member(no).up()) continue;
    const bool leads = shown != 0 && world().member(shown).running().raft.is_leader();
    if (!leads) shown = no;
  }
  return shown == 0 ? 1 : shown;
}

std::string Session::hash_badge(std::uint32_t member) const {
  const auto hash = hashes_.hash(world(), member);
  return hash ? text("{:04x}", *hash & 0xffffU) : std::string();
}

void Session::say(ConsoleLine::Kind kind, const QString& text) {
  if (console_.size() >= kConsoleLines) {
    console_.erase(console_.begin(), console_.begin() + kConsoleLines / 2);
  }
  console_.push_back({kind, text});
}

}  // namespace orrery::gui
