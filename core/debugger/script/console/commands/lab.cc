// Defines the commands that lab scripts use (say, ask, task, goal, focus) and those that students type (answer, again).
#include <algorithm>
#include <array>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/commands/command_groups.h"
#include "script/console/interpreter.h"
#include "script/console/replay_searches.h"
#include "script/console/show/describe.h"
#include "script/console/syntax/forbidden_commands.h"
#include "script/language/text/scanner.h"

namespace orrery::script {

namespace {

Result<CommandBody> say(const Arguments& arguments) {
  return Say{.text = arguments.text("TEXT")};
}

// "* the leader alone | count(m.durable >= 6) == 1". A student copy omits the condition, because it would
// give the answer away.
Result<void> add_judged(Ask& ask, const SourceLine& line, std::size_t begin) {
  const std::size_t bar = line.text.rfind(" | ");
  if (bar == std::string::npos || bar < begin) {
    ask.choices.push_back(line.text.substr(begin));
    return {};
  }
  Scanner scanner(line, bar + 3);
  auto condition = parse_invariant(scanner);
  if (!condition) return fail(condition.error());
  if (!scanner.at_end()) return fail_at(scanner.place(), "expected the end of the condition");
  const std::size_t end = line.text.find_last_not_of(' ', bar);
  ask.choices.push_back(line.text.substr(begin, end + 1 - begin));
  ask.conditions.push_back(std::move(*condition));
  return {};
}

// "? leader"
Result<void> add_query(Ask& ask, const SourceLine& line, std::size_t begin) {
  Scanner scanner(line, begin);
  auto query = parse_any(scanner);
  if (!query) return fail(query.error());
  if (!scanner.at_end()) return fail_at(scanner.place(), "expected the end of the expression");
  if (!ask.query.empty())
    return fail_at(line.place(0), "a question may have only one line that starts with ?");
  ask.query = std::move(*query);
  return {};
}

// One line of a question's block: "- choice", "+ the right choice", "= a line of the explanation"; or "* choice | when
// it is right", "? what is to be typed", or "~ the original question | and | its choices".
Result<void> add_line(Ask& ask, const SourceLine& line) {
  const char kind = line.text.front();
  const std::size_t begin = std::min(line.text.find_first_not_of(' ', 1), line.text.size());
  const std::string choice = line.text.substr(begin);
  if (kind == '*') return add_judged(ask, line, begin);
  if (kind == '?') return add_query(ask, line, begin);
  if (kind == '~') {
    if (!ask.original.empty()) {
      return fail_at(line.place(0),
                     "an `ask` question may have only one `~` line, which records the question's "
                     "wording before it was edited");
    }
    ask.original = original_wording(line.text);
    return {};
  }
  if (kind == '=') {
    ask.explanation += (ask.explanation.empty() ? "" : "\n") + choice;
    return {};
  }
  if (kind != '-' && kind != '+') {
    return fail_at(line.place(0),
                   "each line below `ask` must start with `+` (the correct choice), `-` (a wrong "
                   "choice), `*` (a choice with a condition), `?` (an expression to predict), `=` "
                   "(an explanation) or `~` (the question's wording before it was edited); a blank "
                   "line ends the question");
  }
  ask.choices.push_back(choice);
  if (kind == '+') {
    if (ask.right != 0)
      return fail_at(line.place(0), "a question may have only one correct choice (+)");
    ask.right = static_cast<std::uint32_t>(ask.choices.size());
  }
  return {};
}

Result<CommandBody> ask(const Arguments& arguments) {
  Ask ask{.question = arguments.text("TEXT"), .choices = {}, .right = 0, .explanation = {}};
  for (const SourceLine& line : arguments.lines_below()) {
    const auto added = add_line(ask, line);
    if (!added) return fail(added.error());
  }
  if (!ask.original.empty() && ask.original.size() != ask.choices.size() + 1) {
    return fail_at(arguments.place(),
                   text("the `~` line records this `ask` question as it was before it was edited: "
                        "expected the question and {} choices, separated by `|`, found {} choices",
                        ask.choices.size(), ask.original.size() - 1));
  }
  const bool is_typed = !ask.query.empty() && ask.choices.empty();
  const bool is_judged = ask.choices.size() > 1 && ask.conditions.size() == ask.choices.size();
  const bool is_kept_back = std::ranges::none_of(
      arguments.block(), [](const SourceLine& line) { return line.text.starts_with('-'); });
  const bool is_multiple_choice =
      ask.choices.size() > 1 && ask.conditions.empty() && (ask.right != 0 || is_kept_back);
  if (is_typed || (ask.query.empty() && (is_judged || is_multiple_choice))) return ask;
  return fail_at(
      arguments.place(),
      "expected the question's choices or an expression to predict (`? EXPR`) on the lines below "
      "`ask`. Give two or more choices: either all as `* TEXT | CONDITION`, or one "
      "correct `+ TEXT` and the others as `- TEXT`");
}

// Without text, repeats the current task with the values that it had when it began.
Result<void> task(Interpreter& on, const Arguments& arguments) {
  const std::string written = arguments.text("TEXT");
  if (!written.empty()) {
    const auto message = fill_in_values(on, written);
    if (!message) return fail(message.error());
    on.task().begin(on.world(), *message);
  }
  if (on.task().description().empty())
    return fail(Errc::InvalidState, "there is no lab task to work on; `orrery lab` lists the labs");
  on.say(Piece::Kind::Say, "Task: " + on.task().description() + "\n");
  return {};
}

// Playing the script checks that its reference solution reaches the goal.
Result<void> goal(Interpreter& on, const Arguments& arguments) {
  const Expression& condition = arguments.expression("CONDITION");
  return require_holds(condition, on.terms(condition), "the goal is not reached:");
}

Expression number(std::size_t value) {
  const Literal literal{.value = Value(static_cast<std::int64_t>(value))};
  return {.nodes = {{.what = literal, .column = 1}}};
}

Result<void> blame(Interpreter& on, const Arguments& arguments) {
  const auto step =
      deciding_step(on.timeline(), arguments.expression("CONDITION"), on.progress_callback());
  if (!step) return fail(step.error());
  const sim::Action& action = on.timeline().action_before(*step);
  Ask ask{.question = "Which step made this outcome unavoidable? Enter its number.",
          .choices = {},
          .right = 0,
          .explanation = text("{}. Without it the run would have ended well.",
                              describe(on.world_at(*step - 1), action)),
          .query = number(*step),
          .found = std::to_string(*step)};
  // A student who tries `jump` and `settle` repairs nothing, and so finds the crash.
  if (const auto crash = deciding_crash(on.timeline(), *step, arguments.expression("CONDITION"))) {
    ask.found = text("{} or {}", *crash, *step);
    ask.explanation = text(
        "Step {} is `{}`: from there on the outcome is certain unless the member restarts. After "
        "step {}, even a restart comes too late.",
        *crash, describe(on.world_at(*crash - 1), on.timeline().action_before(*crash)), *step);
  }
  on.question().pose(on, std::move(ask));
  return {};
}

// The position before the last request that a client sent.
std::size_t last_request(const sim::Timeline& timeline) {
  std::size_t at = timeline.position();
  while (at > 0 && !holds_alternative<sim::Submit>(timeline.action_before(at))) --at;
  return at == 0 ? 0 : at - 1;
}

Result<void> sweep(Interpreter& on, const Arguments& arguments) {
  const Expression condition = arguments.expression("CONDITION");
  const auto found =
      crash_kinds(on.timeline(), last_request(on.timeline()), condition, on.progress_callback());
  if (!found) return fail(found.error());
  const std::vector<CrashKind>& kinds = *found;
  std::string list;
  std::string table =
      text("After a power failure at each kind of step, does {} hold?", to_text(condition));
  std::string lost;
  for (std::size_t i = 0; i < kinds.size(); ++i) {
    const CrashKind& kind = kinds[i];
    list += text("\n{:>3} {}", i + 1, kind.name);
    table += text("\n{:>3} {:<28} {}", i + 1, kind.name,
                  kind.is_lost ? text("no, after step {}", kind.step) : "yes");
    if (kind.is_lost) lost += text("{}{}", lost.empty() ? "" : " ", i + 1);
  }
  on.question().pose(
      on,
      {.question = text("All members lose power and restart. After which of these steps does that "
                        "make {} false? Enter their numbers, or none.{}",
                        to_text(condition), list),
       .choices = {},
       .right = 0,
       .explanation = table,
       .query = number(0),
       .found = lost.empty() ? "none" : lost,
       .points = 3});
  return {};
}

// These commands only declare something. The lab runner reads them from the script (course/lab_progress.h).
Result<void> state(Interpreter& /*on*/, const Arguments& /*arguments*/) {
  return {};
}

// With text, it declares a hint. Without, it is the student's request, which the lab runner answers.
Result<void> hint(Interpreter& on, const Arguments& arguments) {
  if (on.in_lab() || !arguments.text("TEXT").empty()) return {};
  return fail(Errc::InvalidState, "this command works only in a lab; `orrery lab` lists the labs");
}

Result<void> check_points(const Arguments& arguments) {
  constexpr std::uint64_t kMaxPoints = 100;
  const std::uint64_t points = arguments.count("COUNT", 0);
  if (points >= 1 && points <= kMaxPoints) return {};
  return fail_at(arguments.place(), text("expected 1 to {} points, found {}", kMaxPoints, points));
}

Result<void> check_forbidden(const Arguments& arguments) {
  const std::vector<std::string> words = forbidden_in(arguments.text("TEXT"));
  const auto unknown = std::ranges::find_if_not(words, can_be_forbidden);
  if (!words.empty() && unknown == words.end()) return {};
  return fail_at(arguments.place(),
                 text("expected the commands or flags to forbid, such as `crash --bug` or "
                      "`lease revoke`, found {}",
                      words.empty() ? "none" : excerpt(*unknown)));
}

Result<void> is_limit(const Arguments& arguments) {
  const std::string name = arguments.text("NAME");
  if (name == "operations" || find_command(name) != nullptr) return {};
  return fail_at(arguments.find("NAME")->place,
                 text("expected what to limit: a command name, or `operations` (all client "
                      "requests and faults), found {}",
                      excerpt(name)));
}

constexpr std::array kFocusFlags{
    FlagRow{"entry", '\0', "N", "", "select the log entry with this index"},
    FlagRow{"revision", '\0', "N", "", "select this revision of the key given by --key"},
    FlagRow{"key", '\0', "KEY", "", "the key whose revision --revision selects"},
    FlagRow{"watcher", '\0', "KEY", "",
            "select this watcher, by the name that `show MEMBER watch` prints"},
    FlagRow{"hide-commit", '\0', "", "",
            "in the raft-logs view, hide which entries are committed or applied until the student "
            "answers"},
    FlagRow{"hide-faults", '\0', "", "",
            "hide the faults that the part has injected, for the student to diagnose, until the "
            "task is done"},
};

Result<void> check_focus(const Arguments& arguments) {
  const auto items = std::ranges::count_if(std::array{"--entry", "--revision", "--watcher"},
                                           [&](const char* flag) { return arguments.has(flag); });
  if (items > 1) {
    return fail_at(arguments.place(), "expected only one of --entry, --revision and --watcher");
  }
  if (arguments.has("--revision") != arguments.has("--key")) {
    return fail_at(arguments.place(), "expected --revision and --key together");
  }
  if (items == 1 && !arguments.has("MEMBER")) {
    return fail_at(arguments.place(),
                   "--entry, --revision and --watcher select an item on one member; add a member "
                   "name, such as n1");
  }
  return {};
}

Result<void> some(Interpreter& on, const Arguments& arguments) {
  return on.repeat(random_repeat_count(on.world(), arguments.place().line, arguments.count("N", 1)),
                   *arguments.find("TEXT"));
}

template <Guidance kRequest>
Result<void> guide(Interpreter& on, const Arguments& /*none*/) {
  on.demand(kRequest);
  return {};
}

Result<void> answer(Interpreter& on, const Arguments& arguments) {
  return on.question().answer(on, arguments.text("TEXT"));
}

Result<void> reveal(Interpreter& on, const Arguments& /*none*/) {
  return on.question().reveal(on);
}

constexpr std::array kLabCommands{
    CommandRow{.name = "say",
               .traits = {Trait::HasProse},
               .usage = "TEXT",
               .help = "shows a paragraph of text to the student",
               .example = "say The leader now writes the entry to its own WAL.",
               .build = say},
    CommandRow{.name = "ask",
               .traits = {Trait::Asks, Trait::HasProse},
               .usage = "TEXT",
               .block = Block::Ask,
               .help = "asks the student to predict what the cluster will do. The script lines "
                       "after `ask` define the answers. `* TEXT | CONDITION` is a choice that is "
                       "correct if CONDITION holds. `? EXPR` asks for the value of an expression. "
                       "`= TEXT` explains the answer. "
                       "If you reword the question, `~ TEXT` keeps its old wording, which "
                       "identifies students' saved answers",
               .example =
                   "ask Which revision does the first put get?\n* 1 | leader.rev == 1\n* 2 | "
                   "leader.rev == "
                   "2\n= An empty store is at 1.",
               .build = ask},
    CommandRow{.name = "reveal",
               .help = "shows the correct answer to the most recent `ask` question, computed from "
                       "the cluster's current state",
               .example = "reveal",
               .act = reveal},
    CommandRow{.name = "task",
               .traits = {Trait::HasProse},
               .usage = "[TEXT]",
               .help = "gives the student a task. In a lab script, the commands after it are the "
                       "reference solution. Without TEXT, prints the current task again",
               .example = "task Make n2 lead, and lose no write.",
               .act = task},
    CommandRow{.name = "goal",
               .traits = {Trait::Checks, Trait::HasProse, Trait::StatesGoal},
               .usage = "CONDITION [as TEXT]",
               .help = "sets a condition that the student must make true to solve a lab task. The "
                       "student sees TEXT, and whether the condition holds",
               .example = "goal leader == n2 as n2 is the leader",
               .act = goal},
    CommandRow{.name = "aim",
               .traits = {Trait::HasProse, Trait::StatesGoal},
               .usage = "CONDITION [as TEXT]",
               .help = "sets a lab task's goal, like `goal`, but needs no reference solution. "
                       "Students' copies of labs omit the solutions, so they use `aim`",
               .example = "aim leader == n2",
               .act = state},
    CommandRow{.name = "hint",
               .traits = {Trait::Declares, Trait::HasProse, Trait::QualifiesTask, Trait::Responds},
               .usage = "[TEXT]",
               .help = "shows the next hint for the current lab task. In a lab script, `hint TEXT` "
                       "below `task` adds a hint",
               .example = "hint",
               .act = hint},
    CommandRow{.name = "points",
               .traits = {Trait::Declares, Trait::QualifiesTask},
               .usage = "COUNT",
               .help = "sets what the lab task or question above it is worth",
               .example = "points 3",
               .act = state,
               .check = check_points},
    CommandRow{.name = "forbid",
               .traits = {Trait::Declares, Trait::QualifiesTask},
               .usage = "TEXT",
               .help =
                   "refuses these commands, subcommands and flags during a lab task. With the word "
                   "`rewind`, the goals count only in a run that continues from the task's "
                   "start",
               .example = "forbid cluster --bug",
               .act = state,
               .check = check_forbidden},
    CommandRow{.name = "right",
               .traits = {Trait::Declares},
               .usage = "TEXT",
               .help =
                   "lists the commands of another solution to a lab task, which must get all "
                   "points. Only `orrery lab check` plays them, and tests each `expect` among them",
               .example = "right crash n1 ; expect leader == none ; run 5s",
               .act = state},
    CommandRow{.name = "wrong",
               .traits = {Trait::Declares},
               .usage = "TEXT",
               .help = "lists the commands of an attempt at a lab task that must lose points. Only "
                       "`orrery lab check` plays them, and tests each `expect` among them",
               .example = "wrong crash n1 ; run 5s",
               .act = state},
    CommandRow{.name = "layout",
               .traits = {Trait::Declares, Trait::QualifiesTask},
               .usage = "(overview | debugger | requests | storage | source)",
               .help = "sets the debugger's layout for this part of a lab and the later ones",
               .example = "layout storage",
               .act = state},
    CommandRow{.name = "reading",
               .traits = {Trait::Declares, Trait::HasProse, Trait::QualifiesTask},
               .usage = "TEXT",
               .help = "names what to read about this part of a lab",
               .example = "reading Raft paper, section 5.2",
               .act = state},
    CommandRow{.name = "faulty-line",
               .traits = {Trait::Declares},
               .usage = "PLACE",
               .help = "once a lab task is solved, links to a line of Orrery's source. PLACE may "
                       "also be the name of a bug",
               .example = "faulty-line auth_ops_skip_ci_save",
               .act = state},
    CommandRow{.name = "limit",
               .traits = {Trait::Declares, Trait::QualifiesTask},
               .usage = "NAME COUNT",
               .help = "limits how often the student may use a command in a lab task. `limit "
                       "operations 5` allows five writes or faults. Reads and watches are free",
               .example = "limit crash 1",
               .act = state,
               .check = is_limit},
    CommandRow{
        .name = "focus",
        .traits = {Trait::Declares},
        .usage = "(stage | raft-logs | revisions | watchers | interval-tree | key-index | frames | "
                 "old-watch | members | leases | auth | clients | disk | pages | server-log | "
                 "metrics) [MEMBER]",
        .flags = kFocusFlags,
        .help = "sets which debugger view opens at this point in a lab. Options select a log "
                "entry, revision or watcher in that view",
        .example = "focus raft-logs n1 --entry=7",
        .act = state,
        .check = check_focus},
    CommandRow{.name = "blame",
               .traits = {Trait::Asks, Trait::Searches},
               .usage = "CONDITION",
               .help = "asks the student to find the step that caused a bad outcome, such as a "
                       "lost key. CONDITION describes the outcome",
               .example = "blame leader.version(\"hello\") == 0",
               .act = blame},
    CommandRow{.name = "sweep",
               .traits = {Trait::Asks, Trait::Searches},
               .usage = "CONDITION",
               .help = "asks the student at which steps a power failure would make CONDITION "
                       "false. The choices are the steps since the last client request",
               .example = "sweep leader.exists(\"hello\")",
               .act = sweep},
    CommandRow{.name = "vary",
               .traits = {Trait::Declares},
               .usage = "TEXT",
               .help = "gives each student a variant of a lab. After `vary hello greeting motto`, "
                       "the student ID decides which of the three words replaces hello",
               .example = "vary hello greeting motto",
               .act = state},
    CommandRow{.name = "some",
               .traits = {Trait::Nests},
               .usage = "N TEXT",
               .help = "repeats a command a random number of times, from 1 to N, so that revision "
                       "numbers differ between students",
               .example = "some 9 put old% 1",
               .act = some},
    CommandRow{.name = "answer",
               .traits = {Trait::Responds},
               .usage = "TEXT",
               .help = "answers the current lab question; for example, `answer 2` picks choice 2. "
                       "If the question has no choices, type the value that it asks for",
               .example = "answer 2",
               .act = answer},
    CommandRow{.name = "again",
               .help = "restarts the current part of a lab; the earlier attempt is kept as a "
                       "branch of the timeline",
               .example = "again",
               .act = guide<Guidance::Again>},
};

}  // namespace

std::span<const CommandRow> lab_commands() {
  return kLabCommands;
}

}  // namespace orrery::script
