#include "gui/session/controller.h"

#include <algorithm>
#include <span>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/queries/creating_step.h"
#include "gui/scene/queries/inspect.h"
#include "gui/scene/queries/invariant_status.h"
#include "gui/scene/queries/last_change.h"
#include "gui/session/explainer.h"
#include "gui/session/mark_keeper.h"
#include "gui/session/presenter.h"
#include "gui/session/saved_view.h"
#include "gui/session/scenario_panels.h"
#include "script/console/shell/paste.h"
#include "script/console/shell/shell.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"
#include "session/add_ons.h"
#include "sim/world_lookups.h"

namespace orrery::gui {

namespace {

// Step and Continue keep the members that the views show. Continue lets them go if one of them was down.
bool keeps_members(script::CursorMove move, std::span<const std::uint32_t> shown,
                   const sim::World& before) {
  const auto was_up = [&](std::uint32_t no) { return sim::find_running(before, no) != nullptr; };
  return move == script::CursorMove::Step ||
         (move == script::CursorMove::Continue && std::ranges::all_of(shown, was_up));
}

}  // namespace

Controller::Controller(Policy policy)
    : FrontEnd(policy),
      work_([this](std::uint64_t done, std::uint64_t all) { report_progress(done, all); }),
      explainer_(std::make_unique<Explainer>(*this)),
      scenario_panels_(std::make_unique<ScenarioPanels>(*this)),
      marks_(std::make_unique<MarkKeeper>(*this)),
      presenter_(std::make_unique<Presenter>(*this)),
      shell_(std::make_unique<script::Shell>()) {
  index_.follow();
}

Controller::~Controller() = default;

// -- Commands

bool Controller::execute(std::string_view line) {
  const std::string command(trimmed(line));
  if (command.empty() || is_busy()) return false;
  stepper_.end_play();
  stepper_.play_pace().forget_shown();
  transcript_.say(LineKind::Command, command);
  add_to_history(command);
  const CursorPosition before = stand();
  const RunId run_before = document().id;
  const std::uint64_t edits = session().scenario().changes();
  const bool done = perform(command);
  index_.forget_checks();  // `always` adds an invariant without changing the world
  if (stand() != before) transcript_.note_moved_cursor();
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
  const server::VolatileState* member = sim::find_furthest(world());
  script::InputContext context{.members = world().member_count(),
                               .has_auth = member != nullptr && member->auth.enabled(),
                               .keeps_results = !interpreter().in_lab()};
  const auto& branches = timeline().branches();
  if (branches.size() == 1 && branches[0].length() == 0 && !interpreter().in_lab())
    context.empty_run = interpreter().timelines();
  const script::Paste paste = script::read_paste(typed, shell, context);
  const auto checked = paste.check();
  const auto is_command = [](const script::PastedLine& line) {
    return !line.text.starts_with('#');
  };
  if (!checked || std::ranges::none_of(paste.lines, is_command)) {
    transcript_.say(LineKind::Command, std::string(trimmed(typed)));
    add_to_history(std::string(trimmed(typed)));
    transcript_.clear_error();
  }
  bool done = checked.has_value();
  if (done) {
    *shell_ = std::move(shell);
    for (const script::PastedLine& line : paste.lines) {
      if (!is_command(line)) {
        session().note_comment(line.text);
        scenario_panels_->follow_run();
      } else if (!execute(line.text) && !script::is_pasted_result(line.text)) {
        done = false;
        break;
      }
    }
    for (const std::string& one : paste.notes) transcript_.say(LineKind::Note, one);
  } else {
    const bool is_one_line = !trimmed(typed).contains('\n');
    transcript_.complain({.code = Errc::Syntax,
                          .detail = is_one_line ? paste.lines.back().error
                                                : "nothing was run; " + checked.error().detail});
  }
  notify(Change::Console);
  return done;
}

bool Controller::execute_quietly(const std::string& line) {
  if (is_busy()) return false;
  const std::uint64_t printed = transcript_.printed_lines();
  const bool done = perform(line);
  if (transcript_.printed_lines() != printed) notify(Change::Console);
  return done;
}

bool Controller::perform(const std::string& line) {
  const PlaceBefore before = follower_.place();
  const std::size_t branches = timeline().branches().size();
  transcript_.clear_error();
  const auto command = parse_typed(line);
  if (!command) {
    transcript_.complain(command.error());
    return false;
  }
  const auto* plain = get_if<script::PlainCommand>(&command->body);
  const auto expected_move = plain == nullptr ? script::CursorMove::Skip : plain->row->move;
  follower_.set_stepping(expected_move == script::CursorMove::Step);
  if (const auto taken = lab_player_.take_input(*command)) return *taken;
  lab_player_.before_command();
  presenter_->prepare_for(*command);
  scenario_panels_->follow_run();
  const bool may_hold =
      expected_move == script::CursorMove::Step || expected_move == script::CursorMove::Continue;
  const HeldMembers shown = may_hold ? view_members_.shown() : std::nullopt;
  const std::string unused_mark = interpreter().marks().unused_name();
  script::Outcome outcome = run(*command, line);
  const HeldMembers held =
      shown && keeps_members(outcome.move, *shown, before.world) ? shown : std::nullopt;
  follower_.set_stepping(outcome.move == script::CursorMove::Step);
  if (!switcher_.opens_own_run(*command, is_attempting_))
    lab_player_.after_command(*command, outcome);
  const bool is_new_run = switcher_.separate_replaced(*command, is_attempting_);
  serve_demand(*command, outcome);
  transcript_.show(outcome);
  for (const std::string& one : poll_clients(session().interpreter()))
    transcript_.say(LineKind::Note, one);
  const bool has_replayed = script::has_trait(command->body, script::Trait::Replays);
  if (is_new_run && has_replayed) switcher_.show_edited_function();
  if (is_new_run) {
    restore_view(*this, session().take_loaded_view());
    return !outcome.error.has_value();
  }
  const bool is_refused = outcome.error && position() == before.position;
  follower_.moved(before, is_refused ? CursorRoute::Steps : follower_.route_of(outcome.move), held);
  if (!outcome.error) follow_marks(*command, unused_mark);
  switcher_.announce_runs();
  follower_.note_branches(before, branches);
  // The user asked for the branch of `without`, as with "Switch to this run", and did not act in the past.
  if (script::has_trait(command->body, script::Trait::Branches)) follower_.forget_branching();
  // `rerun` has just described its own branch, and the notice must show its verdict.
  if (has_just_branched() && !has_replayed) announce_branch();
  if (has_just_branched() && has_replayed) explainer_->follow_edit();
  return !outcome.error.has_value();
}

void Controller::follow_marks(const script::Command& command, const std::string& unused_name) {
  if (const script::Arguments* jump = script::arguments_of(command.body, "jump")) {
    const script::TimelineMark* mark = interpreter().marks().find(jump->text("NAME"));
    if (mark != nullptr && mark->is_slide()) marks_->show(script::TimelineMark(*mark));
    return;
  }
  const script::Arguments* mark = script::arguments_of(command.body, "mark");
  if (mark == nullptr && script::arguments_of(command.body, "marks") == nullptr) return;
  if (mark != nullptr) marks_->follow_mark(*mark, unused_name);
  scenario_panels_->follow_run();
  notify(Change::Explanation);
}

script::Outcome Controller::run(const script::Command& command, const std::string& line) {
  if (script::arguments_of(command.body, "save") != nullptr)
    session().set_view_to_save(view_lines(*this));
  become_busy(script::has_trait(command.body, script::Trait::Replays)
                  ? "Building and replaying your program."
                  : "");
  session().interpreter().set_look_up(work_.look_up());
  session().set_progress_callback(progress_callback());
  session().grant(capabilities());
  switcher_.begin_command();
  // A script is played like a lab, but has no answer that `why` and `without --fix` could give away.
  const bool may_reveal = interpreter().in_lab() && lab().source.ends_with(".crank") &&
                          (script::arguments_of(command.body, "why") != nullptr ||
                           script::arguments_of(command.body, "without") != nullptr);
  if (may_reveal) session().interpreter().leave_lab();
  script::Outcome outcome = session().execute(command, line, course::add_ons().check_requirement);
  if (may_reveal) session().interpreter().enter_lab();
  session().set_view_to_save({});
  switcher_.end_command();
  become_idle();
  return outcome;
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
  if (!file.ends_with(".crank") && !save->is_on("--branch")) files_.note_saved(file);
  saved_to(file);
}

// Acting in the past keeps the old future on its branch, and the user needs to know how to get back to it.
void Controller::announce_branch() {
  if (presenter_->is_presenting()) {
    return transcript_.note(
        text("This runs on the branch {}. Page Up returns to the slide.", branch().name));
  }
  transcript_.say(LineKind::Note,
                  text("You acted at an earlier step, which started the branch {}. Ctrl+Z "
                       "returns to the old one.",
                       branch().name));
}

bool Controller::change_run(const std::function<bool(const ProgressCallback& progress)>& edit) {
  stepper_.end_play();
  const PlaceBefore before = follower_.place();
  presenter_->prepare_for_edit();
  become_busy();
  const bool is_done = edit(progress_callback());
  become_idle();
  if (is_done) document().undo_stack.clear();
  follower_.moved(before, CursorRoute::Travel);
  switcher_.announce_runs();
  return is_done;
}

void Controller::serve_clients() {
  if (is_busy()) return;
  const PlaceBefore before = follower_.place();
  const std::vector<std::string> lines = poll_clients(session().interpreter());
  for (const std::string& one : lines) transcript_.say(LineKind::Note, one);
  follower_.moved(before);
  switcher_.announce_runs();
  if (!lines.empty()) notify(Change::Console);
}

// -- Going somewhere

bool Controller::jump(std::size_t position) {
  return execute(text("jump {}", position));
}

void Controller::scrub(std::size_t position) {
  move_quietly(position, CursorRoute::Travel);
}

void Controller::replay_to(std::size_t position) {
  move_quietly(position, CursorRoute::Steps);
}

void Controller::move_quietly(std::size_t position, CursorRoute route) {
  if (is_busy() || position == this->position()) return;
  const PlaceBefore before = follower_.place();
  const std::string line = text("jump {}", std::min(position, branch().length()));
  const auto jump = script::parse_command_text("", line);
  if (!jump || session().execute(*jump, line).error) return;
  follower_.set_stepping(true);
  follower_.moved(before, route);
}

bool Controller::go_to_origin(const scene::Ref& ref) {
  const auto origin = scene::origin_of(timeline(), ref);
  return origin ? jump(*origin)
                : transcript_.refuse(
                      "The selected item was not created by any step up to the current one.");
}

std::string Controller::go_to_last_change(const scene::Ref& ref) {
  const auto change = scene::last_change_of(timeline(), ref);
  if (!change) transcript_.refuse("None of the recent steps changed the selected item.");
  return change && jump(change->step) ? "changed " + joined(change->fields, " ") : "";
}

bool Controller::go_to_violation(std::size_t position) {
  // In a student's Raft, the step that violates an invariant usually runs correct code.
  if (const std::string command = explainer_->open_failure(position); !command.empty())
    return execute(command);
  if (!jump(position)) return false;
  // The violating step is often a minor one, and the last narrated step may belong to a healthy member.
  narrator_.report_exact_step();
  const std::uint32_t owner =
      position == 0 ? 0U : scene::mark_of(timeline().action_before(position)).owner;
  // Unlike a selection, this lasts only until the next command.
  select({});
  if (owner != 0) view_members_.hold(std::array{owner, owner});
  notify(Change::Cursor);
  return true;
}

// -- The selection

void Controller::select(const scene::Ref& ref) {
  if (selection_.select(ref)) follower_.announce_selection();
}

void Controller::follow_headline() {
  view_members_.hold({});
  selection_.select({});
  follower_.announce_selection();
}

bool Controller::look_again(int by) {
  if (!selection_.move(by, world())) return false;
  follower_.announce_selection();
  return true;
}

scene::Choices Controller::choices_for(const scene::Ref& item) const {
  scene::Choices out = scene::choices_for(world(), item);
  lab_player_.remove_forbidden(out.rows);
  return out;
}

std::uint32_t Controller::shown_member() const {
  return chosen_member() != 0 ? chosen_member() : scene::default_member(world());
}

// -- Long work

void Controller::become_busy(std::string description) {
  work_.begin(std::move(description));
  notify(Change::WorkBegan);
}

void Controller::become_idle() {
  work_.end();
  index_.resume();
  lab_player_.check_task_later();
  notify(Change::WorkEnded);
}

void Controller::work(std::string description,
                      const std::function<void(ProgressCallback progress_callback)>& act) {
  become_busy(std::move(description));
  act(progress_callback());
  become_idle();
}

std::size_t Controller::steps_to_check() const {
  return index_.unchecked_steps() + index_.unchecked_later_steps();
}

void Controller::advance_checks(std::size_t max_steps) {
  if (is_busy()) return;
  index_.summarize_steps(max_steps);
  // Reading the scenario's results checks the same steps.
  if (steps_to_check() == 0 || !scenario_panels_->read_steps(max_steps)) return;
  if (index_.unchecked_steps() == 0) {
    if (index_.check_later_steps(max_steps)) notify(Change::History);
    return;
  }
  if (!index_.check_steps(max_steps)) return;
  if (scene::summarize_invariants(checks()).is_violated) explainer_->follow_cursor();
  notify(Change::History);
}

std::string Controller::pending_checks_text() const {
  if (!has_pending_checks()) return {};
  if (const std::size_t steps = steps_to_check(); steps > 0)
    return text("Checking invariants: {} left", scene::counted(steps, "step"));
  return text("Marking the timeline: {} left", scene::counted(index_.unsummarized_steps(), "step"));
}

}  // namespace orrery::gui
