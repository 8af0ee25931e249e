#include "gui/session/controller.h"

#include <algorithm>
#include <span>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/queries/creating_step.h"
#include "gui/scene/queries/inspect.h"
#include "gui/scene/queries/last_change.h"
#include "gui/session/explainer.h"
#include "gui/session/scenario_panels.h"
#include "script/console/debugger/line_session.h"
#include "script/console/shell/paste.h"
#include "script/console/shell/shell.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"
#include "session/add_ons.h"
#include "sim/world_lookups.h"

namespace orrery::gui {
namespace {

bool has_request_since(const sim::Timeline& timeline, std::size_t position) {
  for (std::size_t at = position + 1; at <= timeline.position(); ++at) {
    if (holds_alternative<sim::Submit>(timeline.action_before(at))) return true;
  }
  return false;
}

// Step and Continue keep the members that the views show. Continue lets them go if one of them was down.
bool keeps_members(script::CursorMove move, std::span<const std::uint32_t> shown,
                   const sim::World& before) {
  const auto was_up = [&](std::uint32_t no) { return sim::find_running(before, no) != nullptr; };
  return move == script::CursorMove::Step ||
         (move == script::CursorMove::Continue && std::ranges::all_of(shown, was_up));
}

}  // namespace

Controller::Controller(Policy policy)
    : policy_(policy),
      work_([this](std::uint64_t done, std::uint64_t all) { report_progress(done, all); }),
      explainer_(std::make_unique<Explainer>(*this)),
      scenario_panels_(std::make_unique<ScenarioPanels>(*this)),
      shell_(std::make_unique<script::Shell>()),
      base_(world()) {
  index_.follow();
}

Controller::~Controller() = default;

bool Controller::execute(std::string_view line) {
  const std::string command(trimmed(line));
  if (command.empty() || is_busy()) return false;
  end_play();
  play_pace_.forget_shown();
  say(LineKind::Command, command);
  add_to_history(command);
  const CursorPosition before = stand();
  const RunId run_before = document().id;
  const std::uint64_t edits = session().scenario().changes();
  const bool done = perform(command);
  index_.forget_checks();  // `always` adds an invariant without changing the world
  if (document().id == run_before && stand() != before) {
    document().undo_stack.push_back(before);
    document().redo_stack.clear();
  }
  // The places that the cursor has been to belong to the old lines.
  if (document().id == run_before && session().scenario().changes() != edits)
    document().undo_stack.clear();
  notify(Change::Console);
  lab_player_.follow_guidance();
  return done;
}

bool Controller::execute_typed(std::string_view typed) {
  if (trimmed(typed).empty() || is_busy()) return false;
  script::Shell shell = *shell_;
  script::InputContext context{.members = world().member_count()};
  const auto& branches = timeline().branches();
  if (branches.size() == 1 && branches[0].length() == 0 && !interpreter().in_lab())
    context.empty_run = interpreter().timelines();
  const script::Paste paste = script::read_paste(typed, shell, context);
  const auto checked = paste.check();
  const auto is_command = [](const script::PastedLine& line) {
    return !line.text.starts_with('#');
  };
  if (!checked || std::ranges::none_of(paste.lines, is_command)) {
    say(LineKind::Command, std::string(trimmed(typed)));
    add_to_history(std::string(trimmed(typed)));
    error_message_.clear();
  }
  bool done = checked.has_value();
  if (done) {
    *shell_ = std::move(shell);
    for (const script::PastedLine& line : paste.lines) {
      if (!is_command(line)) {
        session().note_comment(line.text);
        scenario_panels_->follow_run();
      } else if (!execute(line.text)) {
        done = false;
        break;
      }
    }
    for (const std::string& one : paste.notes) say(LineKind::Note, one);
  } else {
    const bool is_one_line = trimmed(typed).find('\n') == std::string_view::npos;
    complain({.code = Errc::Syntax,
              .detail = is_one_line ? paste.lines.back().error
                                    : "nothing was run; " + checked.error().detail});
  }
  notify(Change::Console);
  return done;
}

// What the views show before a command that may keep it.
Controller::HeldMembers Controller::shown_members(script::CursorMove move) const {
  if (move != script::CursorMove::Step && move != script::CursorMove::Continue) return std::nullopt;
  return std::array{member_for(scene::MemberTopic::Store),
                    member_for(scene::MemberTopic::Watchers)};
}

bool Controller::perform(const std::string& line) {
  const Place before = place();
  const std::size_t branches = timeline().branches().size();
  error_message_.clear();
  const auto command = parse_typed(line);
  if (!command) {
    complain(command.error());
    return false;
  }
  const auto* plain = get_if<script::PlainCommand>(&command->body);
  const auto expected_move = plain == nullptr ? script::CursorMove::Skip : plain->row->move;
  is_stepping_ = expected_move == script::CursorMove::Step;
  if (const auto taken = lab_player_.take_input(*command)) return *taken;
  lab_player_.before_command();
  scenario_panels_->follow_run();
  const HeldMembers shown = shown_members(expected_move);
  script::Outcome outcome = run(*command, line);
  const HeldMembers held =
      shown && keeps_members(outcome.move, *shown, before.world) ? shown : std::nullopt;
  is_stepping_ = outcome.move == script::CursorMove::Step;
  if (!opens_own_run(*command)) lab_player_.after_command(*command, outcome);
  const bool is_new_run = separate_replaced(*command);
  serve_demand(*command, outcome);
  show(outcome);
  for (const std::string& one : poll_clients(session().interpreter())) say(LineKind::Note, one);
  const bool has_replayed = script::has_trait(command->body, script::Trait::Replays);
  if (is_new_run && has_replayed) show_edited_function();
  if (is_new_run) {
    restore_view(session().take_loaded_view());
    return !outcome.error.has_value();
  }
  const bool is_refused = outcome.error && position() == before.position;
  moved(before, is_refused ? Route::Steps : route_of(outcome.move), held);
  announce_runs();
  branched_ = timeline().branches().size() == branches + 1 && !branch().actions.empty();
  const bool has_grown = timeline().branch() != before.branch || branch().length() != before.length;
  if (has_grown && std::exchange(starts_over_, false)) branched_ = false;
  // The user asked for the branch of `without`, as with "Switch to this run", and did not act in the past.
  if (script::has_trait(command->body, script::Trait::Branches)) branched_ = false;
  // `rerun` has just described its own branch, and the notice must show its verdict.
  if (branched_ && !has_replayed) announce_branch();
  if (branched_ && has_replayed) explainer_->follow_edit();
  return !outcome.error.has_value();
}

script::Outcome Controller::run(const script::Command& command, const std::string& line) {
  if (script::arguments_of(command.body, "save") != nullptr)
    session().set_view_to_save(view_lines());
  become_busy(script::has_trait(command.body, script::Trait::Replays)
                  ? "Building and replaying your program."
                  : "");
  session().interpreter().set_look_up(work_.look_up());
  session().set_progress_callback(progress_callback());
  session().grant(capabilities());
  session().interpreter().set_before_adopt(
      [this](const script::DebuggedRun& old) { keep_replaced(old); });
  // A script is played like a lab, but has no answer that `why` and `without --fix` could give away.
  const bool may_reveal = interpreter().in_lab() && lab().source.ends_with(".crank") &&
                          (script::arguments_of(command.body, "why") != nullptr ||
                           script::arguments_of(command.body, "without") != nullptr);
  if (may_reveal) session().interpreter().leave_lab();
  script::Outcome outcome = session().execute(command, line, course::add_ons().check_requirement);
  if (may_reveal) session().interpreter().enter_lab();
  session().set_view_to_save({});
  session().interpreter().set_before_adopt({});
  if (replaced_) replaced_->interpreter().set_before_adopt({});
  become_idle();
  return outcome;
}

bool Controller::change_run(const std::function<bool(const ProgressCallback& progress)>& edit) {
  end_play();
  const Place before = place();
  become_busy();
  const bool is_done = edit(progress_callback());
  become_idle();
  if (is_done) document().undo_stack.clear();
  moved(before, Route::Travel);
  announce_runs();
  return is_done;
}

void Controller::serve_demand(const script::Command& command, script::Outcome& outcome) {
  if (const auto* request = get_if<script::Listen>(&outcome.demand)) {
    const auto done = listen(*request, session().interpreter());
    if (done) outcome.add(script::Piece::Kind::Output, *done + "\n");
    if (!done) outcome.error = done.error();
  }
  const script::Arguments* save = script::arguments_of(command.body, "save");
  if (save == nullptr || outcome.error) return;
  const std::string file = save->text("FILE");
  // A script or a single branch is an export, which may hold less than the run.
  if (!file.ends_with(".crank") && !save->is_on("--branch")) note_saved(file);
  saved_to(file);
}

void Controller::serve_clients() {
  if (is_busy()) return;
  const Place before = place();
  const std::vector<std::string> lines = poll_clients(session().interpreter());
  for (const std::string& one : lines) say(LineKind::Note, one);
  moved(before);
  announce_runs();
  if (!lines.empty()) notify(Change::Console);
}

void Controller::say(LineKind kind, const std::string& description) {
  ++printed_;
  print(kind, description);
}

void Controller::show(const script::Outcome& outcome) {
  for (const script::Piece& piece : outcome.pieces) {
    say(kind_of(piece), piece.text.substr(0, piece.text.find_last_not_of('\n') + 1));
  }
  if (outcome.error) complain(*outcome.error);
}

void Controller::complain(const Error& error) {
  error_message_ = error_message_of(error);
  say(LineKind::Error, error_message_);
}

// No command was run, so nothing is printed.
bool Controller::refuse(std::string description) {
  error_message_ = std::move(description);
  notify(Change::Console);
  return false;
}

bool Controller::execute_quietly(const std::string& line) {
  if (is_busy()) return false;
  const std::uint64_t printed = printed_;
  const bool done = perform(line);
  if (printed_ != printed) notify(Change::Console);
  return done;
}

void Controller::echo(const std::string& line) {
  say(LineKind::Command, line);
  notify(Change::Console);
}

void Controller::note(const std::string& line) {
  say(LineKind::Note, line);
  notify(Change::Console);
}

void Controller::scrub(std::size_t position) {
  move_quietly(position, Route::Travel);
}

void Controller::replay_to(std::size_t position) {
  move_quietly(position, Route::Steps);
}

void Controller::move_quietly(std::size_t position, Route route) {
  if (is_busy() || position == this->position()) return;
  const Place before = place();
  const std::string line = text("jump {}", std::min(position, branch().length()));
  const auto jump = script::parse_command_text("", line);
  if (!jump || session().execute(*jump, line).error) return;
  is_stepping_ = true;
  moved(before, route);
}

Controller::Place Controller::place() const {
  return {.world = world(),
          .position = position(),
          .branch = timeline().branch(),
          .length = branch().length()};
}

Controller::Route Controller::route_of(script::CursorMove move) const {
  using script::CursorMove;
  if (move == CursorMove::Travel) return Route::Travel;
  if (move == CursorMove::Step || move == CursorMove::Aim || interpreter().break_met())
    return Route::Steps;
  // The step that made a condition true is news, unless that was the clock.
  const bool skips =
      move != CursorMove::Await || position() == 0 ||
      scene::mark_of(timeline().action_before(position())).kind == scene::StepKind::Tick;
  return skips ? Route::Skip : Route::Steps;
}

void Controller::moved(const Place& before, Route route, HeldMembers held) {
  lab_player_.check_task_later();
  scenario_panels_->follow_run();
  // A world from a replaced timeline is no base for comparison: its entries would appear to be lost.
  const bool is_another_run =
      is_another_run_ || (before.position > 0 && timelines_ != interpreter().timelines());
  const bool is_same_branch = timeline().branch() == before.branch;
  const bool grown = forget_old_timeline() || !is_same_branch || branch().length() != before.length;
  if (!grown && position() == before.position && route != Route::Travel) return;
  if (grown) {
    document().has_strayed = true;
    document().redo_stack.clear();
    index_.follow();
  }
  if (is_another_run) pinned_ = false;
  if (!is_same_branch) earlier_subject_ = {0, 0};
  forget_derived();
  // A breakpoint often stops at a minor step, and the headline must be about the line that it links to.
  const bool is_line_step = interpreter().lines().has_stepped();
  narrates_exact_step_ = interpreter().break_met() || is_line_step;
  is_stepping_ = is_stepping_ || is_line_step;
  // The user asked to see a breakpoint's or a line's step, wherever it runs.
  held_members_ = narrates_exact_step_ ? std::nullopt : held;
  if (route == Route::Travel || is_line_step || is_another_run || position() <= before.position) {
    show_step_alone();
  } else {
    show_steps_since(before, route);
  }
  has_other_requests_ =
      is_another_run || !is_same_branch || has_request_since(timeline(), before.length);
  if (is_outdated(selected())) {
    selection_.drop_item();
    announce_selection();
  }
  if (grown) notify(Change::History);
  notify(Change::Cursor);
}

// Uses only the timeline, so that every route to a step and the saved run give the same screen.
void Controller::show_step_alone() {
  if (!pinned_) base_ = world_before(timeline());
  explainer_->follow_cursor();
}

void Controller::show_steps_since(const Place& before, Route route) {
  if (!pinned_) base_ = before.world;
  const std::size_t from = timeline().branch() == before.branch ? before.position : branch().fork;
  if (route == Route::Skip && position() > from + 1) skipped_from_ = from;
  explainer_->follow_cursor();
}

// A key press must not act on a message that has since been delivered. Requests are numbered along their branch.
bool Controller::is_outdated(const scene::Ref& item) const {
  return item.kind == scene::Ref::Kind::Request ? has_other_requests_
                                                : !scene::is_there(world(), item);
}

// A lab's next part and `compact --batch-limit` each replace the timeline of the current run.
bool Controller::forget_old_timeline() {
  const bool is_same = !std::exchange(is_another_run_, false);
  if (is_same && timelines_ == interpreter().timelines()) return false;
  document().draft.reset();
  forget_timeline();
  return true;
}

void Controller::forget_timeline() {
  ++run_changes_;
  held_members_.reset();
  timelines_ = interpreter().timelines();
  index_.reset();
  earlier_subject_ = {0, 0};
  explainer_->reset();
}

void Controller::forget_derived() {
  narrates_exact_step_ = false;
  skipped_from_.reset();
  stepped_events_.reset();
  cursor_narration_.reset();
  index_.forget_checks();
}

// Acting in the past keeps the old future on its branch, and the user needs to know how to get back to it.
void Controller::announce_branch() {
  say(LineKind::Note, text("You acted at an earlier step, which started the branch {}. Ctrl+Z "
                           "returns to the old one.",
                           branch().name));
}

void Controller::select(const scene::Ref& ref) {
  if (selection_.select(ref)) announce_selection();
}

void Controller::follow_headline() {
  held_members_.reset();
  selection_.select({});
  announce_selection();
}

void Controller::announce_selection() {
  explainer_->follow_selection(selected());
  notify(Change::Selection);
}

bool Controller::look_again(int by) {
  if (!selection_.move(by, world())) return false;
  announce_selection();
  return true;
}

scene::Choices Controller::choices_for(const scene::Ref& item) const {
  scene::Choices out = scene::choices_for(world(), item);
  lab_player_.remove_forbidden(out.rows);
  return out;
}

bool Controller::go_to_origin(const scene::Ref& ref) {
  const auto origin = scene::origin_of(timeline(), ref);
  return origin ? jump(*origin)
                : refuse("The selected item was not created by any step up to the current one.");
}

std::string Controller::go_to_last_change(const scene::Ref& ref) {
  const auto change = scene::last_change_of(timeline(), ref);
  if (!change) refuse("None of the recent steps changed the selected item.");
  return change && jump(change->step) ? "changed " + joined(change->fields, " ") : "";
}

void Controller::set_detail(scene::StepGranularity detail) {
  if (detail_ == detail) return;
  detail_ = detail;
  narrate_again();
  notify(Change::Cursor);
}

void Controller::pin_base() {
  pinned_ = true;
  base_ = world();
  notify(Change::Cursor);
}

void Controller::unpin_base() {
  pinned_ = false;
  base_ = world_before(timeline());
  notify(Change::Cursor);
}

std::uint32_t Controller::shown_member() const {
  return chosen_member() != 0 ? chosen_member() : scene::default_member(world());
}

std::uint32_t Controller::member_for(scene::MemberTopic topic, const scene::Ref& selected,
                                     std::uint32_t pinned) const {
  scene::MemberChoice choice{pinned, selected};
  if (pinned == 0 && held_members_)
    choice.pinned = held_members_->at(static_cast<std::size_t>(topic));
  if (explainer_->overrides_selection()) choice = {};
  return scene::member_for(topic, cursor_narration().evidence, world(), choice);
}

std::uint32_t Controller::offered_member(scene::MemberTopic topic, std::uint32_t shown) const {
  const CursorNarration& headline = cursor_narration();
  const narration::Evidence& evidence = headline.evidence;
  if (headline.telling.sentence.rank == narration::Rank::Quiet || shown == evidence.compared_with)
    return 0;
  const std::uint32_t wanted = scene::member_for(topic, evidence, world());
  // A view that the headline says nothing about has a default member, which is no better than the shown one.
  const bool is_subject =
      wanted == evidence.subject || (topic == scene::MemberTopic::Watchers &&
                                     evidence.names(narration::NamedItem::Kind::Watcher));
  return is_subject && wanted != shown ? wanted : 0;
}

void Controller::offer_member(scene::Scene& scene, std::string_view view) const {
  const scene::PictureRow* row = scene::find_picture_row(view);
  if (row == nullptr || !row->of_one || view == kSideBySidePanel ||
      !world().config().program.empty())
    return;
  scene.offered_member = offered_member(row->topic, scene.member);
  if (scene.offered_member == 0) return;
  scene.evidence.compared_with = 0;
  // A permission check belongs to the request, and is the same on every member.
  std::erase_if(scene.evidence.items, [](const narration::NamedItem& one) {
    return one.kind != narration::NamedItem::Kind::Permission;
  });
}

}  // namespace orrery::gui
