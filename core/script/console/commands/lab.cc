// Commands that a lab's script says, and those of its student.
#include <algorithm>
#include <array>

#include "base/seeded_random.h"
#include "base/strings/excerpt.h"
#include "base/text.h"
#include "script/console/commands/command_groups.h"
#include "script/console/interpreter.h"
#include "script/console/replay_searches.h"
#include "script/console/show/describe.h"
#include "script/language/text/scanner.h"

namespace orrery::lang {

namespace {

Result<CommandBody> say(const Arguments& arguments) {
  return Say{.words = arguments.text("TEXT")};
}

// "* the leader alone | count(m.durable >= 6) == 1". In a hand-out the condition is missing: who has the whole lab
// knows.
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
Result<void> add_sought(Ask& ask, const SourceLine& line, std::size_t begin) {
  Scanner scanner(line, begin);
  auto sought = parse_any(scanner);
  if (!sought) return fail(sought.error());
  if (!scanner.at_end()) return fail_at(scanner.place(), "expected the end of the expression");
  if (!ask.sought.empty()) return fail_at(line.place(0), "expected one ?, found another");
  ask.sought = std::move(*sought);
  return {};
}

// One line of a question's block: "- choice", "+ the right choice", "= a line of the explanation"; or "* choice | when
// it is right", or "? what is to be typed".
Result<void> add_line(Ask& ask, const SourceLine& line) {
  const char kind = line.text.front();
  const std::size_t begin = std::min(line.text.find_first_not_of(' ', 1), line.text.size());
  const std::string words = line.text.substr(begin);
  if (kind == '*') return add_judged(ask, line, begin);
  if (kind == '?') return add_sought(ask, line, begin);
  if (kind == '=') {
    ask.explanation += (ask.explanation.empty() ? "" : "\n") + words;
    return {};
  }
  if (kind != '-' && kind != '+') {
    return fail_at(line.place(0),
                   "expected a choice (-, *), the right choice (+), what is asked for (?) or why "
                   "it is so (=)");
  }
  ask.choices.push_back(words);
  if (kind == '+') {
    if (ask.right != 0)
      return fail_at(line.place(0), "expected one right choice (+), found another");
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
  const bool is_typed = !ask.sought.empty() && ask.choices.empty();
  const bool is_judged = ask.choices.size() > 1 && ask.conditions.size() == ask.choices.size();
  const bool is_kept_back = std::ranges::none_of(
      arguments.block(), [](const SourceLine& line) { return line.text.starts_with('-'); });
  const bool is_told =
      ask.choices.size() > 1 && ask.conditions.empty() && (ask.right != 0 || is_kept_back);
  if (is_typed || (ask.sought.empty() && (is_judged || is_told))) return ask;
  return fail_at(arguments.place(),
                 "expected, below the question, two choices or more, all with their conditions (*) "
                 "or one of them right (- and +), or what is asked for (?)");
}

// Alone it only repeats the one at hand, whose numbers are of the moment when it began.
Result<void> task(Interpreter& on, const Arguments& arguments) {
  const std::string written = arguments.text("TEXT");
  if (!written.empty()) {
    const auto words = on.filled(written);
    if (!words) return fail(words.error());
    on.begin_task(*words);
  }
  if (on.task_words().empty()) return fail(Errc::WrongUse, "there is no task here; labs have them");
  on.say(Piece::Kind::Say, "Task: " + on.task_words() + "\n");
  return {};
}

// The script that shows one way proves that it leads there.
Result<void> goal(Interpreter& on, const Arguments& arguments) {
  return on.require(arguments.expression("CONDITION"), "the goal is not reached:");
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
  on.put_question({.question = "After which step could it no longer be avoided? Say its number.",
                   .choices = {},
                   .right = 0,
                   .explanation = text("{}. Without it the run would have ended well.",
                                       describe(on.world_at(*step - 1), action)),
                   .sought = number(*step),
                   .found = std::to_string(*step)});
  return {};
}

// The position before the last request that a client sent.
std::size_t last_request(const sim::Timeline& timeline) {
  std::size_t at = timeline.position();
  while (at > 0 && !holds_alternative<sim::Submit>(timeline.action_before(at))) --at;
  return at == 0 ? 0 : at - 1;
}

Result<void> sweep(Interpreter& on, const Arguments& arguments) {
  const Expression wanted = arguments.expression("CONDITION");
  const auto found =
      crash_kinds(on.timeline(), last_request(on.timeline()), wanted, on.progress_callback());
  if (!found) return fail(found.error());
  const std::vector<CrashKind>& kinds = *found;
  std::string list;
  std::string table =
      text("The power has failed after every step. Is it so then that {}?", to_text(wanted));
  std::string lost;
  for (std::size_t i = 0; i < kinds.size(); ++i) {
    const CrashKind& kind = kinds[i];
    list += text("\n{:>3} {}", i + 1, kind.name);
    table += text("\n{:>3} {:<28} {}", i + 1, kind.name,
                  kind.is_lost ? text("no, after step {}", kind.step) : "yes");
    if (kind.is_lost) lost += text("{}{}", lost.empty() ? "" : " ", i + 1);
  }
  on.put_question(
      {.question = text("All machines lose their power and start again. After which of these "
                        "steps is it then not so that {}? Say their numbers, or none.{}",
                        to_text(wanted), list),
       .choices = {},
       .right = 0,
       .explanation = table,
       .sought = number(0),
       .found = lost.empty() ? "none" : lost,
       .points = 3});
  return {};
}

// Whoever leads through a lab counts; where a script shows one way, that is its author's.
Result<void> state(Interpreter& /*on*/, const Arguments& /*arguments*/) {
  return {};
}

Result<void> is_limit(const Arguments& arguments) {
  const std::string name = arguments.text("NAME");
  if (name == "deeds" || find_command(name) != nullptr) return {};
  return fail_at(arguments.find("NAME")->place,
                 text("expected deeds or a command, found {}", excerpt(name)));
}

Result<void> some(Interpreter& on, const Arguments& arguments) {
  const std::uint64_t most = arguments.count("N", 1);
  const std::uint64_t random =
      draw(on.world().config().seed, Purpose::TestData, arguments.place().line, 0);
  return on.repeat(1 + below(random, most), *arguments.find("TEXT"));
}

template <Guidance kWish>
Result<void> guide(Interpreter& on, const Arguments& /*none*/) {
  on.demand(kWish);
  return {};
}

Result<void> answer(Interpreter& on, const Arguments& arguments) {
  return on.answer(arguments.text("TEXT"));
}

Result<void> reveal(Interpreter& on, const Arguments& /*none*/) {
  return on.reveal();
}

constexpr std::array kLabCommands{
    CommandRow{.name = "say",
               .usage = "TEXT",
               .help = "tells the reader something",
               .example = "say The leader now writes the entry to its own WAL.",
               .build = say},
    CommandRow{
        .name = "ask",
        .usage = "TEXT",
        .block = Block::Ask,
        .help =
            "asks the reader to predict: below it choices (* TEXT | when it is right), or what is "
            "to be typed (? EXPR), and why it is so (=)",
        .example = "ask Which revision does the first put get?\n* 1 | leader.rev == 1\n* 2 | "
                   "leader.rev == "
                   "2\n= An empty store is at 1.",
        .build = ask},
    CommandRow{.name = "reveal",
               .help = "finds the answer to the last question in the world, and tells it",
               .example = "reveal",
               .act = reveal},
    CommandRow{.name = "task",
               .usage = "[TEXT]",
               .help =
                   "says what the reader is to do from here on, and what follows shows one way; "
                   "alone it repeats the last task",
               .example = "task Make n2 lead, and lose no write.",
               .act = task},
    CommandRow{
        .name = "goal",
        .usage = "CONDITION",
        .help = "states what the task asks for: it must hold here, and where the reader ends",
        .example = "goal leader == n2",
        .act = goal},
    CommandRow{.name = "aim",
               .usage = "CONDITION",
               .help = "a goal to which no way is shown: hand-outs have it in place of goal",
               .example = "aim leader == n2",
               .act = state},
    CommandRow{.name = "limit",
               .usage = "NAME COUNT",
               .help = "below a task: the most deeds that it allows (what clients send, and "
                       "faults), or the most of one command",
               .example = "limit crash 1",
               .act = state,
               .check = is_limit},
    CommandRow{.name = "blame",
               .usage = "CONDITION",
               .help = "asks which step of the run decided that it ends like this",
               .example = "blame leader.version(\"hello\") == 0",
               .act = blame},
    CommandRow{.name = "sweep",
               .usage = "CONDITION",
               .help = "asks after which steps since the last request a power cut makes this false",
               .example = "sweep leader.exists(\"hello\")",
               .act = sweep},
    CommandRow{
        .name = "vary",
        .usage = "TEXT",
        .help = "lets another of these words stand for the first, as the student's id has it",
        .example = "vary hello greeting motto",
        .act = state},
    CommandRow{
        .name = "some",
        .usage = "N TEXT",
        .help = "as repeat, but as often as the seed has it, so that revisions differ: 1 to N",
        .example = "some 9 put old% 1",
        .act = some},
    CommandRow{
        .name = "answer",
        .usage = "TEXT",
        .help = "answers the last question: with a choice's number, or with what is asked for",
        .example = "answer 2",
        .act = answer},
    CommandRow{.name = "again",
               .help = "starts a lab's part anew; what was done stays on its branch",
               .example = "again",
               .act = guide<Guidance::Again>},
    CommandRow{.name = "continue",
               .help = "goes on to the next part of a lab",
               .example = "continue",
               .act = guide<Guidance::Continue>},
};

}  // namespace

std::span<const CommandRow> lab_commands() {
  return kLabCommands;
}

}  // namespace orrery::lang
