#include "search/fuzz/scenario_player.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "script/console/show/world_terms.h"
#include "script/console/syntax/parser.h"
#include "script/faults/fault_actions.h"
#include "script/language/text/duration.h"
#include "script/requests/client_submission.h"
#include "script/requests/password_hashing.h"
#include "search/fuzz/line_placeholders.h"
#include "sim/world_lookups.h"

namespace orrery::fuzz {
namespace {

constexpr std::string_view kPerform = "perform ";
constexpr std::int64_t kOneMillisecond = millis(1).value();

// Without some safety rules, members answer each other forever. An idle cluster of five needs 400 steps a second.
// A program may also poll every millisecond.
std::uint64_t max_steps_within(Nanos time, const sim::World& world) {
  const std::uint64_t pollers = world.config().program.empty() ? 0 : world.member_count();
  return 5'000 + (1 + pollers) * static_cast<std::uint64_t>(time.value() / kOneMillisecond);
}

bool is_watch_in(const sim::World& world, const std::string& name, client::Watch::State state) {
  const client::Watch* watch = script::find_watch(world, name).watch;
  return watch != nullptr && watch->state == state;
}

// The wait that a violation has cut short becomes the time that it took.
void cut_short(ScenarioLine& line, Nanos took) {
  const Nanos time = millis(took.value() / kOneMillisecond + 1);
  line = {.wait = {WaitKind::Time}, .limit = time, .leader = line.leader};
  line.text = "run " + script::duration_text(time);
}

}  // namespace

std::optional<ScenarioLine> ScenarioPlayer::play(CheckedRun& run, ScenarioLine line) {
  CheckedRun before = run;
  line.leader = sim::leader_number(run.world());
  const bool has_waited = line.wait.kind == WaitKind::None || play_wait(run, line);
  const bool is_played = has_waited && (line.command.empty() || play_command(run, line));
  if (run.found() || (is_played && run.world().steps() > before.world().steps())) return line;
  run = std::move(before);
  return std::nullopt;
}

void ScenarioPlayer::finish(CheckedRun& run) {
  run.check_at_rest();
  run.check_progress();
}

bool ScenarioPlayer::perform(CheckedRun& run, const sim::Action& action) {
  ++work_;
  return run.perform(action);
}

template <class Goal>
bool ScenarioPlayer::advance(CheckedRun& run, Nanos limit, const Goal& is_reached) {
  const sim::World& world = run.world();
  const Nanos start = world.now();
  for (std::uint64_t steps = 0; !is_reached(world); ++steps) {
    const auto next = world.next();
    if (run.found() || !next || *world.next_due() > start + limit.value()) return false;
    if (steps > max_steps_within(Nanos(world.now() - start), world)) {
      ++storms_;
      return false;
    }
    perform(run, *next);
  }
  return true;
}

bool ScenarioPlayer::play_wait(CheckedRun& run, ScenarioLine& line) {
  const WaitKind kind = line.wait.kind;
  if (kind == WaitKind::Steps) return play_steps(run, line);
  const WaitTest test(line.wait, run.world());
  if (!test.is_possible()) return false;
  const Nanos start = run.world().now();
  const std::uint64_t storms = storms_;
  const bool is_met =
      advance(run, line.limit, [&](const sim::World& world) { return test.is_met(world); });
  if (is_met && test.needs_one_more_step() && !run.found()) perform(run, *run.world().next());
  const bool is_time = kind == WaitKind::Time && storms == storms_;
  if (run.found() && !is_time && (!is_met || kind == WaitKind::Point)) {
    cut_short(line, Nanos(run.world().now() - start));
    return false;
  }
  if (kind == WaitKind::Settled && is_met) run.check_at_rest();
  if (kind == WaitKind::Settled && !is_met && line.limit >= kSettleLimit && storms == storms_) {
    run.report_unsettled(line.limit);
    line.text = "run " + script::duration_text(line.limit);
  }
  const bool is_program = !run.world().config().program.empty();
  if (!is_met && is_program && kind != WaitKind::Settled && storms == storms_) {
    line = {.wait = {WaitKind::Time}, .limit = line.limit, .leader = line.leader};
    line.text = "run " + script::duration_text(line.limit);
    return true;
  }
  if (!is_met && !is_time) return false;
  if (kind != WaitKind::Point) line.text = test.text_at(run.world(), line.limit);
  return true;
}

bool ScenarioPlayer::play_steps(CheckedRun& run, ScenarioLine& line) {
  std::uint64_t done = 0;
  for (; done < line.wait.count && !run.found(); ++done) {
    const auto next = run.world().next();
    if (!next) break;
    perform(run, *next);
  }
  line.wait.count = done;
  line.text = WaitTest(line.wait, run.world()).text_at(run.world(), {});
  return true;
}

bool ScenarioPlayer::play_command(CheckedRun& run, ScenarioLine& line) {
  const auto filled = with_placeholders_filled(line.command, run.world());
  if (!filled) return false;
  if (line.times > 1) return play_repeated(run, line, *filled);
  line.text = *filled;
  if (filled->starts_with(kPerform)) {
    const auto action = script::parse_any_action(filled->substr(kPerform.size()), run.world());
    return action && perform(run, *action);
  }
  const auto command = parsed(*filled, run.world());
  if (!command) return false;
  if (command->row->begin != nullptr) return play_request(run, line, *command);
  if (line.wait.kind == WaitKind::Point) line.text += " at " + line.wait.name;
  const auto actions = command->row->actions(run.world(), command->arguments);
  return actions && !actions->all.empty() &&
         std::ranges::all_of(actions->all, [&](const sim::Action& action) {
           return run.found() || perform(run, action);
         });
}

// All requests but the last must be answered, because `repeat` waits for each.
bool ScenarioPlayer::play_repeated(CheckedRun& run, ScenarioLine& line,
                                   const std::string& command) {
  const auto request = parsed(command, run.world());
  if (!request || request->row->begin == nullptr) return false;
  const auto submit = script::submission_of(*request, run.world());
  if (!submit) return false;
  for (std::uint32_t turn = 1; turn <= line.times; ++turn) {
    const bool is_answered = perform(run, *submit) && await_response(run, *submit, line.limit);
    if (run.found()) line.times = turn;
    if (!is_answered && !run.found()) return false;
  }
  line.text = text("repeat {} {}", line.times, command);
  return true;
}

// A request that is not answered within the line's limit becomes one that does not wait.
bool ScenarioPlayer::play_request(CheckedRun& run, ScenarioLine& line,
                                  const script::PlainCommand& command) {
  const auto submit = script::submission_of(command, run.world());
  if (!submit || !perform(run, *submit)) return false;
  if (holds_alternative<client::CancelWatch>(submit->command)) {
    return await_response(run, *submit, seconds(1));
  }
  const bool is_program = holds_alternative<client::BeginProgram>(submit->command);
  if (!is_program && !holds_alternative<client::BeginCall>(submit->command) &&
      !holds_alternative<client::BeginWatch>(submit->command)) {
    return true;
  }
  if (line.limit != Nanos(0) && !is_program) {
    CheckedRun submitted = run;
    if (await_response(run, *submit, line.limit) || run.found()) return true;
    run = std::move(submitted);
  }
  line.limit = {};
  line.text += " &";
  return true;
}

bool ScenarioPlayer::await_response(CheckedRun& run, const sim::Submit& submit, Nanos limit) {
  using State = client::Watch::State;
  const auto* watch = get_if<client::BeginWatch>(&submit.command);
  const auto* cancel = get_if<client::CancelWatch>(&submit.command);
  const std::uint64_t call = sim::find_client(run.world(), submit.client)->next_call() - 1;
  // The console waits five seconds for a watch.
  return advance(run, watch != nullptr ? std::min(limit, seconds(5)) : limit,
                 [&](const sim::World& world) {
                   if (watch != nullptr) return !is_watch_in(world, watch->name, State::Opening);
                   if (cancel != nullptr) return !is_watch_in(world, cancel->name, State::Open);
                   return !sim::find_client(world, submit.client)->open_calls().contains(call);
                 });
}

std::optional<script::PlainCommand> ScenarioPlayer::parsed(const std::string& command,
                                                           const sim::World& world) {
  const auto read = script::parse_command_text("", command);
  const auto* plain = read ? get_if<script::PlainCommand>(&read->body) : nullptr;
  if (plain == nullptr || (plain->row->begin == nullptr && plain->row->actions == nullptr)) {
    return std::nullopt;
  }
  if (!script::may_hold_password(read->body)) return *plain;
  script::PlainCommand out = *plain;
  const std::string login = out.arguments.text("--user");
  const std::string key = text("{} {}", world.config().seed, login);
  const auto known = hashed_logins_.find(key);
  if (known != hashed_logins_.end()) out.arguments.set("--user", known->second);
  const auto hidden = script::without_passwords(out, world);
  if (!hidden) return std::nullopt;
  out = get<script::PlainCommand>(*hidden);
  if (out.arguments.text("--user") != login) hashed_logins_[key] = out.arguments.text("--user");
  return out;
}

sim::Timeline timeline_of(const FuzzFind& find) {
  sim::Timeline out(find.scenario.config);
  CheckedRun run(find.scenario.config, find.invariants, &out);
  ScenarioPlayer player;
  for (const ScenarioLine& line : find.scenario.lines) {
    out.begin_command(line.text);
    (void)player.play(run, line);
  }
  return out;
}

}  // namespace orrery::fuzz
