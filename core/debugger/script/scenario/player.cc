#include "script/scenario/player.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "script/console/syntax/parser.h"
#include "script/requests/member_references.h"
#include "script/requests/password_hashing.h"
#include "script/requests/result_references.h"
#include "script/scenario/own_snapshots.h"
#include "sim/world_lookups.h"

namespace orrery::scenario {
namespace {

sim::Timeline timeline_for(const sim::WorldConfig& config, LinePlayer::Use use) {
  sim::Timeline out(config);
  if (use == LinePlayer::Use::Trial) out.keep_few_checkpoints();
  return out;
}

std::string first_text(const script::Outcome& outcome, script::Piece::Kind kind) {
  const auto found = std::ranges::find(outcome.pieces, kind, &script::Piece::kind);
  return found == outcome.pieces.end() ? "" : found->text.substr(0, found->text.find('\n'));
}

// The member that the word `leader` stands for, if that is the first expression in the command's arguments. Otherwise
// 0.
std::uint32_t leader_named_in(const script::CommandBody& body, const sim::World& world) {
  const auto* plain = get_if<script::PlainCommand>(&body);
  const auto names_leader = [](const script::Capture& one) { return one.text.contains("leader"); };
  if (plain == nullptr || std::ranges::none_of(plain->arguments.captures(), names_leader)) return 0;
  const script::PlainCommand resolved = script::resolved(*plain, world).value_or(*plain);
  const auto& typed = plain->arguments.captures();
  const auto first = std::ranges::mismatch(typed, resolved.arguments.captures(), {},
                                           &script::Capture::text, &script::Capture::text)
                         .in1;
  return first != typed.end() && names_leader(*first) ? sim::leader_number(world) : 0;
}

void note_without_steps(UserLine& line, const script::CommandBody& body,
                        const script::Interpreter& run, const script::Outcome& outcome) {
  const script::CommandBody hidden = script::without_passwords(body, run.world()).value_or(body);
  if (hidden != body) line.text = script::to_text(hidden);
  if (line.kind == UserLine::Kind::WaitingFault && line.error.empty()) {
    line.armed = script::to_text(hidden);
    const auto waiting =
        std::ranges::count(run.conditions().waiting_lines(run.timeline()), line.armed);
    line.twins = waiting == 0 ? 0 : static_cast<std::size_t>(waiting - 1);
  }
  if (line.kind == UserLine::Kind::Fault)
    line.remark = first_text(outcome, script::Piece::Kind::Note);
  if (script::arguments_of(body, "print") != nullptr)
    line.remark = first_text(outcome, script::Piece::Kind::Output);
  if (line.kind == UserLine::Kind::Request && line.error.empty())
    line.error = first_text(outcome, script::Piece::Kind::Error);
}

void note_with_steps(UserLine& line, const script::CommandBody& body, const sim::Timeline& timeline,
                     std::uint32_t named_leader) {
  const auto& commands = timeline.branches()[timeline.branch()].commands;
  if (commands.empty() || commands.back().at != line.begin) return;
  const sim::CommandMark& mark = commands.back();
  const std::string meant = script::to_text(body);
  // The timeline has the password's hash, and so must everything else that is saved.
  const auto* plain = get_if<script::PlainCommand>(&body);
  if (mark.line != meant && script::may_hold_password(body)) {
    // The timeline's line has lost any references.
    const auto filled = script::with_results_filled(*plain, timeline.world());
    const auto hidden = !filled || *filled ? script::without_passwords(body, timeline.world())
                                           : Result<script::CommandBody>(fail(Errc::NotFound));
    if (!hidden || *hidden != body) line.text = hidden ? script::to_text(*hidden) : mark.line;
  }
  if (named_leader != 0) line.remark = text("leader is n{}", named_leader);
  line.is_recorded = (mark.line == meant || mark.line == line.text) && line.error.empty() &&
                     plain != nullptr && !plain->arguments.has("PERIOD") &&
                     !plain->arguments.has("--every");
}

std::optional<UserLine> line_of(const script::CommandBody& body, const std::string& typed) {
  const auto kind = kind_of(body);
  if (!kind) return wait_of_continue(body);
  const std::string meant = script::to_text(body);
  if (typed == meant) return UserLine{.text = meant, .kind = *kind};
  const auto same = parse_line(typed);
  const bool is_usable = same && same->kind == kind && command_of(*same)->body == body;
  return UserLine{.text = is_usable ? same->text : meant, .kind = *kind};
}

// `perform` is left out, because it is the way to choose every single step.
bool goes_its_own_way(const script::CommandBody& body, const std::optional<UserLine>& line) {
  if (const script::Arguments* step = script::arguments_of(body, "step"))
    return !step->has("notable");
  if (script::arguments_of(body, "branch") != nullptr) return true;
  return line && script::arguments_of(body, "perform") == nullptr &&
         (line->kind == UserLine::Kind::Request || line->kind == UserLine::Kind::Fault ||
          line->kind == UserLine::Kind::Wait);
}

// A `when` with a condition fires only once, so a rewind to before its fault takes the fault back.
bool follows_cursor(const script::FiredFault& fault) {
  if (fault.armed_by.empty()) return true;
  const auto when = script::parse_command_text("", fault.armed_by);
  return when && script::arguments_of(when->body, "when")->has("EVENT");
}

// A step and the faults that it sets off happen at once, but a rewind can stop among them. A run that went on from
// there would end a fault too late, or miss one whose event has happened. Returns a note if it has moved the cursor.
std::string complete_due_faults(script::Interpreter& run) {
  const sim::Timeline& timeline = run.timeline();
  // A lab's record must replay as it was made.
  if (timeline.at_tip() || run.is_lab_run() || script::has_old_endings(run.world())) return {};
  std::size_t end = timeline.position();
  std::string due;
  for (const script::FiredFault& one : run.conditions().fired(timeline, SIZE_MAX)) {
    if (one.at > end || one.at + one.actions <= timeline.position()) continue;
    end = std::max(end, one.at + one.actions);
    if (due.empty() && one.actions > 0 && follows_cursor(one)) due = one.line;
  }
  if (due.empty() || !run.go_to(end)) return {};
  return text("`{}` was due, so the run goes on after it, from step {}\n", due, end);
}

}  // namespace

script::Outcome play_line(script::Interpreter& run, UserLine& line, const script::Command& command,
                          std::string recorded) {
  const std::uint64_t violations = run.monitor().user_violations();
  const std::uint32_t named_leader = leader_named_in(command.body, run.world());
  line.begin = run.timeline().position();
  script::Outcome outcome = run.execute(command, std::move(recorded));
  line.end = run.timeline().position();
  // A violated invariant stops the line, but is not its fault. result_of() reports it.
  const bool has_failed = outcome.error && run.monitor().user_violations() == violations;
  line.error = has_failed ? message_of(*outcome.error) : "";
  line.remark.clear();
  line.armed.clear();
  line.is_recorded = false;
  if (line.kind == UserLine::Kind::Cluster) {
    line.begin = line.end = 0;
  } else if (line.end == line.begin) {
    note_without_steps(line, command.body, run, outcome);
  } else {
    note_with_steps(line, command.body, run.timeline(), named_leader);
  }
  return outcome;
}

PlayedCommand play_command(script::Interpreter& run, const script::Command& command,
                           std::string recorded, const std::string& written) {
  std::optional<UserLine> line = line_of(command.body, written.empty() ? recorded : written);
  std::string moved = goes_its_own_way(command.body, line) ? complete_due_faults(run) : "";
  PlayedCommand out{.line = std::move(line),
                    .is_of_script = !written.empty(),
                    .is_nested = script::has_trait(command.body, script::Trait::Nests),
                    .branch = run.timeline().branch(),
                    .position = run.timeline().position(),
                    .was_at_tip = run.timeline().at_tip()};
  const bool looks_around = out.line && out.line->kind == UserLine::Kind::Look &&
                            !out.is_of_script &&
                            script::arguments_of(command.body, "print") == nullptr;
  // The session restores from a file. follow() makes that a line if the run's own snapshot gives the same.
  if (looks_around || !snapshot_file_in(command.body, "restore").empty()) out.line.reset();
  const std::size_t branches = run.timeline().branches().size();
  out.outcome = out.line ? play_line(run, *out.line, command, std::move(recorded))
                         : run.execute(command, std::move(recorded));
  if (!moved.empty()) {
    out.outcome.pieces.insert(out.outcome.pieces.begin(),
                              script::Piece{script::Piece::Kind::Note, std::move(moved)});
  }
  const sim::Timeline& timeline = run.timeline();
  const bool goes_on = timeline.branch() == out.branch
                           ? out.was_at_tip
                           : timeline.branch() >= branches &&
                                 timeline.branches()[timeline.branch()].fork == out.position;
  out.has_stepped = goes_on && timeline.position() > out.position;
  return out;
}

Result<sim::WorldConfig> config_of(const std::string& cluster_line, std::uint32_t model) {
  const auto command = script::parse_command_text("line", cluster_line);
  const auto* cluster = command ? get_if<script::Cluster>(&command->body) : nullptr;
  if (cluster == nullptr)
    return fail(Errc::InvalidArgument, "line 1 must start the cluster, as `cluster 3` does");
  if (!cluster->program.empty())
    return fail(Errc::Unsupported, "a scenario cannot run your own program");
  script::Interpreter run;
  run.use_model(model);
  if (const auto error = run.execute(*command).error) return fail(error->code, message_of(*error));
  return run.timeline().config();
}

LinePlayer::LinePlayer(const sim::WorldConfig& config, Use use)
    : run_(timeline_for(config, use)), use_(use) {}

void LinePlayer::attach(const ProgressCallback& progress) {
  const auto before = [this](const sim::World& world, const sim::Action& action) {
    witness_.before_step(world, action);
  };
  const auto after = [this](const sim::World& world, const sim::Action& action) {
    witness_.after_step(world, action);
    if (use_ == Use::Shown) run_.monitor().log().take_checks(run_.timeline(), world, witness_);
  };
  // They are set for each line, because a copy of the player has another address.
  run_.set_observer({.before = before, .after = after});
  run_.set_look_up([this] {
    is_stopped_ = position() > last_position_ || !progress_.lasts(position(), 0);
    return !is_stopped_;
  });
  progress_ = progress;
  is_stopped_ = false;
}

bool LinePlayer::play(UserLine& line, const ProgressCallback& progress) {
  line.begin = line.end = position();
  if (line.kind == UserLine::Kind::Cluster || line.kind == UserLine::Kind::Comment) return true;
  const auto command = command_of(line);
  if (!command) {
    line.error = message_of(command.error());
    return true;
  }
  // Nobody would see what `show` and its like print.
  if (line.kind == UserLine::Kind::Look && script::arguments_of(command->body, "print") == nullptr)
    return true;
  attach(progress);
  if (line.kind == UserLine::Kind::Check) give_checks_to(run_);
  script::Outcome outcome = play_line(run_, line, *command, script::to_text(command->body));
  if (holds_alternative<script::RestoreSnapshot>(outcome.demand)) {
    outcome = with_own_snapshot(run_, std::move(outcome));
    line.end = position();
    line.error = outcome.error ? message_of(*outcome.error) : "";
  }
  return !is_stopped_;
}

bool LinePlayer::play_all(UserLines& lines, const ProgressCallback& progress) {
  return std::ranges::all_of(lines, [&](UserLine& line) { return play(line, progress); });
}

bool LinePlayer::perform(const sim::Action& action, bool may_fire) {
  const std::size_t before = position();
  attach({});
  script::Conditions waiting;
  if (!may_fire) std::swap(waiting, run_.conditions());
  (void)run_.perform(action);
  if (!may_fire) std::swap(waiting, run_.conditions());
  return position() > before;
}

}  // namespace orrery::scenario
