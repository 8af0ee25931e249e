#include "script/console/commands/why.h"

#include <algorithm>
#include <set>
#include <span>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "narration/condition_text.h"
#include "narration/step_granularity.h"
#include "script/console/debugger/program_links.h"
#include "script/console/debugger/question_reading.h"
#include "script/console/interpreter.h"
#include "script/console/show/describe.h"
#include "script/console/syntax/command_table.h"
#include "script/labs/hidden_rule.h"
#include "script/requests/client_submission.h"
#include "sim/world_lookups.h"
#include "trace/result/client_harm.h"
#include "why/answer_json.h"
#include "why/answer_parts.h"
#include "why/question/world_facts.h"

namespace orrery::script {
namespace {

enum class AnswerFormat : std::uint8_t { Text, Details, Json, Report };

// Users' keys, values and names reach an answer by many ways, and a control character would act on the terminal.
void say_explanation(Interpreter& on, std::string_view lines) {
  on.say_prose(Piece::Wording::Explanation, with_escapes(lines));
}

// A higher term overrides every other check on a message, since even a leader steps down for it.
bool is_higher_term(const GuardRecord& guard) {
  return narration::is_tested_in(guard, "compare_terms");
}

std::string guard_lines(const std::vector<GuardRecord>& guards) {
  if (!are_conditions_traced()) return text("  {}\n", kConditionsUnavailable);
  std::string out;
  for (GuardRecord guard : guards) {
    // to_text() would print a lock's owner as a number.
    if (!guard.facts.empty()) guard.description += text(" ({})", narration::operands_text(guard));
    guard.facts.clear();
    out += "  " + to_text(guard) + "\n";
  }
  return out;
}

std::string explained(std::string_view what, const sim::Explanation& explanation) {
  std::string out = std::string(what) + "\n";
  if (!explanation.outcome) out += "  not possible: " + explanation.outcome.error().detail + "\n";
  for (const std::string& note : explanation.notes) out += "  - " + note + "\n";
  std::vector<GuardRecord> guards = explanation.guards;
  std::ranges::stable_partition(guards, is_higher_term);
  out += guard_lines(guards);
  return out;
}

// The step's sentence, its reason, and the facts that led there. No replay has tested them.
std::string step_lines(sim::Timeline timeline, explain::WhyQuestion question) {
  const explain::WhyAnswer answer = explain::answer_without_tests(timeline, std::move(question));
  if (answer.links.empty()) return {};
  // The opening of any other question begins with its outcome.
  const bool is_of_step = holds_alternative<explain::StepTopic>(answer.question.topic) &&
                          holds_alternative<explain::NoOutcome>(answer.question.outcome);
  std::string out =
      text("\n  {}{}", is_of_step ? answer.links.back().sentence + " " : "", answer.sentence);
  for (const explain::WhyLink& one : std::span(answer.links).first(answer.links.size() - 1)) {
    if (!explain::repeats_opening(one)) out += text("\n    step {}: {}", one.step, one.sentence);
  }
  for (const explain::WhatIfOffer& one : answer.what_if)
    out += text("\n  {} {}", one.question, one.command);
  return out;
}

// Puts an answer below the line of its step.
std::string indented_answer(const explain::WhyAnswer& answer) {
  std::string out = "\n  " + explain::to_text(answer) + explain::margins_text(answer);
  out.pop_back();
  return out;
}

Result<explain::WhyAnswer> tested_answer(Interpreter& on, explain::WhyQuestion question) {
  explain::WhyAnswer answer = explain::answer_why(on.timeline(), std::move(question),
                                                  why_options(on), on.progress_callback());
  if (!answer.is_complete) return on.stopped();
  add_program_lines(on, answer);
  return answer;
}

// The first violation of an invariant that `always` has added. Nothing if there is none.
std::optional<Result<explain::WhyAnswer>> answer_about_own_invariant(const Interpreter& on) {
  for (const UserViolation& one :
       on.monitor().violations_on(on.timeline(), on.timeline().branch())) {
    const auto stated = std::ranges::find(on.invariants(), one.name, &WatchedInvariant::name);
    if (stated == on.invariants().end()) continue;
    Interpreter then = on;
    (void)then.go_to(one.place.position);
    return read_question(then, "not " + to_text(stated->invariant))
        .and_then([&](const explain::Readings& readings) {
          return explain::ask_why(then.timeline(), readings.all.front().topic);
        })
        .and_then([&](explain::WhyQuestion question) {
          return tested_answer(then, std::move(question));
        });
  }
  return std::nullopt;
}

// Of several violations it explains the one on which the debugger opens.
Result<explain::WhyAnswer> answer_about(Interpreter& on, const explain::WhyTopic& topic) {
  if (topic != explain::WhyTopic(explain::ViolationTopic{})) {
    auto question = explain::ask_why(on.timeline(), topic, on.progress_callback());
    return question ? tested_answer(on, *std::move(question)) : fail(question.error());
  }
  auto answer = explain::explain_run(on.timeline(), why_options(on), on.progress_callback());
  if (!answer) return answer_about_own_invariant(on).value_or(answer);
  if (!answer->is_complete) return on.stopped();
  add_program_lines(on, *answer);
  return answer;
}

// One question per line, with the command that asks it.
std::string reading_lines(std::span<const explain::Reading> readings) {
  std::string out;
  for (const explain::Reading& one : readings) out += text("\n  {} {}", one.text, one.command);
  return out;
}

std::string absence_line(const explain::Readings& readings) {
  if (readings.absent_error.empty()) return {};
  return text("{} `outcomes --find \"{}\"` searches for faults that lead to it.\n",
              explain::absence_text(readings), readings.absent_error);
}

std::string understood_line(const explain::Readings& readings) {
  if (readings.fit != explain::Readings::Fit::Words) return {};
  return text("Understood as `{}`.\n", readings.all.front().command);
}

// Adds the keys about the readings to an answer's object.
std::string with_readings(const Interpreter& on, const explain::WhyAnswer& answer,
                          const explain::Readings& readings) {
  const auto scenario = answer.links.empty() ? nullptr : on.scenario_replays();
  explain::AnswerJson out = explain::json_of(answer, on.timeline(), scenario.get());
  auto others = explain::AnswerJson::array();
  for (std::size_t i = readings.is_sure() ? 1 : 0; i < readings.all.size(); ++i)
    others.push_back({{"question", readings.all[i].text}, {"command", readings.all[i].command}});
  const bool is_of_words = readings.fit == explain::Readings::Fit::Words;
  out["understood_as"] = is_of_words ? readings.all.front().command : "";
  out["other_readings"] = std::move(others);
  out["absent_error"] = readings.absent_error;
  return explain::json_line(out);
}

void say_answer(Interpreter& on, const explain::WhyAnswer& answer, AnswerFormat format,
                const explain::Readings& readings) {
  std::string out = understood_line(readings);
  out +=
      format == AnswerFormat::Details ? explain::to_text(answer) : explain::to_brief_text(answer);
  say_explanation(on, out);
}

void say_rest(Interpreter& on, const explain::WhyAnswer& answer,
              const explain::Readings& readings) {
  std::string out = explain::margins_text(answer);
  if (!out.empty()) out.insert(0, "\n");
  if (readings.all.size() > 1)
    out += text("Other questions:{}\n", reading_lines(std::span(readings.all).subspan(1)));
  on.say_prose(Piece::Wording::Free, with_escapes(out));
}

Result<void> print_answer(Interpreter& on, const Result<explain::WhyAnswer>& answer,
                          AnswerFormat format, const explain::Readings& readings = {}) {
  if (!answer) return fail(answer.error());
  if (format == AnswerFormat::Json) {
    on.print(with_readings(on, *answer, readings));
  } else {
    say_answer(on, *answer, format, readings);
    say_rest(on, *answer, readings);
  }
  return {};
}

// The search for the margins can take longer than all other replays, so a front end may show the answer meanwhile.
Result<void> print_answer_early(Interpreter& on, const explain::WhyTopic& topic,
                                AnswerFormat format, const explain::Readings& readings) {
  constexpr std::size_t kStepsPerSlice = 100;
  const ProgressCallback progress = on.progress_callback();
  auto question = explain::ask_why(on.timeline(), topic, progress);
  if (!question) return fail(question.error());
  explain::WhyJob job(on.timeline(), *std::move(question), why_options(on));
  while (!job.answer().is_complete && progress.lasts(0, 0)) job.advance(kStepsPerSlice, progress);
  if (!job.answer().is_complete) return on.stopped();
  explain::WhyAnswer answer = job.answer();
  add_program_lines(on, answer);
  say_answer(on, answer, format, readings);
  while (!job.is_done() && progress.lasts(0, 0)) job.advance(kStepsPerSlice, progress);
  say_rest(on, job.answer(), readings);
  return {};
}

// Whether the step violates an invariant or gives a client an error, as opposed to ending something in the usual way.
bool has_gone_wrong(const explain::WhyQuestion& question, const sim::World& after) {
  if (holds_alternative<explain::ViolationOutcome>(question.outcome)) return true;
  if (const explain::WatchTopic* about = explain::watch_in(question.topic)) {
    const client::Watch* watch = explain::find_watch(after, about->client, about->watch);
    return watch != nullptr && !result::cancel_reason(*watch).empty();
  }
  // A step has an outcome of its own only if it lost a client's entry.
  if (holds_alternative<explain::StepTopic>(question.topic))
    return !holds_alternative<explain::NoOutcome>(question.outcome);
  const explain::RequestTopic* request = explain::request_in(question.topic);
  const client::Client* caller =
      request == nullptr ? nullptr : sim::find_client(after, request->client);
  const client::Call* call = caller == nullptr ? nullptr : caller->calls().find(request->call);
  return call != nullptr && call->answer && call->answer->error;
}

Result<void> why_step(Interpreter& on, std::size_t step, AnswerFormat format) {
  const std::size_t length = on.timeline().branches()[on.timeline().branch()].length();
  if (step == 0 || step > length) {
    return fail(
        Errc::InvalidArgument,
        text("expected a step number from 1 to {}, the last step of this timeline branch", length));
  }
  auto question = explain::ask_why(on.timeline(), explain::StepTopic{step}, on.progress_callback());
  if (!question) return fail(question.error());
  if (format == AnswerFormat::Json)
    return print_answer(on, tested_answer(on, *std::move(question)), format);
  const sim::World before = on.world_at(step - 1);
  const sim::Action action = on.timeline().action_before(step);
  std::string what = text("step {}: {}", step, describe(before, action));
  if (has_gone_wrong(*question, on.world_at(step))) {
    const auto answer = tested_answer(on, *std::move(question));
    if (!answer) return fail(answer.error());
    what += indented_answer(*answer);
  } else {
    what += step_lines(on.timeline(), *std::move(question));
  }
  say_explanation(on, explained(what, as_shown(on, before.explain(action))));
  return {};
}

// What an action would do, or what a lane is waiting for. It is empty if the words name neither.
std::string action_lines(Interpreter& on, const std::string& query) {
  const std::string line = action_text(query);
  for (const sim::BlockedAction& one : on.world().blocked()) {
    if (one.subject == line || "run " + one.subject == line)
      return text("{} is blocked:\n", one.subject) + guard_lines(one.reasons);
  }
  auto action = parse_any_action(line, on.world());
  if (!action) action = parse_any_action("run " + line, on.world());
  if (!action) return {};
  const sim::Explanation explanation = as_shown(on, on.world().explain(*action));
  const bool is_free = explanation.guards.empty() && explanation.outcome;
  return explained(sim::to_text(*action), explanation) +
         (is_free ? "  this action has no preconditions\n" : "");
}

// This is no error, so a script goes on. Its JSON is an empty answer, with the candidates as the other readings.
void ask_back(Interpreter& on, const explain::Readings& readings, AnswerFormat format) {
  if (format == AnswerFormat::Json)
    return on.print(with_readings(on, explain::WhyAnswer(), readings));
  say_explanation(
      on, text("{}Which question do you mean? {}{}\n", absence_line(readings),
               explain::as_sentence(explain::doubt_text(readings)), reading_lines(readings.all)));
}

Result<void> why_question(Interpreter& on, const std::string& words, AnswerFormat format) {
  if (format == AnswerFormat::Text && !explain::is_topic(on.timeline(), words)) {
    if (const std::string lines = action_lines(on, words); !lines.empty()) {
      say_explanation(on, lines);
      return {};
    }
  }
  const auto readings = read_question(on, words, on.progress_callback());
  if (!on.progress_callback().lasts(0, 0)) return on.stopped();
  if (!readings) return fail(readings.error());
  if (readings->fit == explain::Readings::Fit::Nothing) {
    return fail(Errc::NotFound,
                text("nothing in this run fits {}. {}It can answer:{}", excerpt(words),
                     absence_line(*readings), with_escapes(reading_lines(readings->all))));
  }
  if (!readings->is_sure()) {
    ask_back(on, *readings, format);
    return {};
  }
  const auto* step = get_if<explain::StepTopic>(&readings->all.front().topic);
  if (step != nullptr && (format == AnswerFormat::Text || format == AnswerFormat::Details)) {
    say_explanation(on, understood_line(*readings));
    return why_step(on, step->step, format);
  }
  const explain::WhyTopic& topic = readings->all.front().topic;
  if (format != AnswerFormat::Json && topic != explain::WhyTopic(explain::ViolationTopic{}))
    return print_answer_early(on, topic, format, *readings);
  return print_answer(on, answer_about(on, topic), format, *readings);
}

// A question takes the rest of the line, including the flags, and the comment after a step's number.
Result<AnswerFormat> take_format(std::string& words, const Arguments& arguments) {
  const std::size_t comment = words.find(" #");
  if (comment != std::string::npos && words.find_first_not_of("0123456789") == words.find(' '))
    words.resize(comment);
  bool is_json = arguments.is_on("--json");
  bool is_report = arguments.is_on("--report");
  bool has_details = arguments.is_on("--details");
  for (words = std::string(trimmed(words)); words.ends_with(" --json") ||
                                            words.ends_with(" --report") ||
                                            words.ends_with(" --details");) {
    is_json = is_json || words.ends_with("--json");
    is_report = is_report || words.ends_with("--report");
    has_details = has_details || words.ends_with("--details");
    words = std::string(trimmed(words.substr(0, words.rfind(' '))));
  }
  if (is_json && is_report)
    return fail(Errc::InvalidArgument, "give either --json or --report, not both");
  if (is_json) return AnswerFormat::Json;
  if (is_report) return AnswerFormat::Report;
  return has_details ? AnswerFormat::Details : AnswerFormat::Text;
}

bool take_real_data_flag(std::string& words, const Arguments& arguments) {
  constexpr std::string_view kFlag = " --real-data";
  const std::size_t at = words.rfind(kFlag);
  if (at != std::string::npos) words.erase(at, kFlag.size());
  return at != std::string::npos || arguments.is_on("--real-data");
}

// The commands of the run after this position, as text.
std::set<std::string> commands_after(const sim::Timeline& run, std::size_t position) {
  std::set<std::string> out;
  for (std::size_t step = run.branches()[run.branch()].length(); step > position; --step) {
    const sim::Action action = run.action_before(step);
    if (holds_alternative<sim::Submit>(action)) out.insert(sim::to_text(action));
  }
  return out;
}

Result<void> play_actions(Interpreter& on, const explain::Counterfactual& other,
                          const std::set<std::string>& unchanged) {
  for (const sim::Action& recorded : other.actions) {
    // The interpreter asks the programs for their replies itself.
    if (holds_alternative<sim::Reply>(recorded)) continue;
    // A replay edits and adds commands. A saved run needs their lines as the parser would have written them.
    const std::string line = holds_alternative<sim::Submit>(recorded) ? sim::to_text(recorded) : "";
    const auto action = line.empty() || unchanged.contains(line)
                            ? Result<sim::Action>(recorded)
                            : parse_any_action(line, on.world());
    if (!action) return fail(action.error());
    if (const auto done = on.perform(*action); !done) return done;
  }
  return on.process_program_replies();
}

Result<void> enter_branch(Interpreter& on, const explain::Counterfactual& other) {
  const std::set<std::string> unchanged = commands_after(on.timeline(), other.fork);
  if (const auto gone = on.go_to(other.fork); !gone) return gone;
  const bool is_taken =
      std::ranges::count(on.timeline().branches(), other.branch, &sim::Branch::name) > 0;
  if (const auto begun = on.start_branch(is_taken ? std::string() : other.branch); !begun)
    return begun;
  // The replay has the conditional faults and the ends of the timed ones, so they must not fire a second time.
  Conditions waiting = std::exchange(on.conditions(), {});
  Result<void> done = play_actions(on, other, unchanged);
  std::vector<DueFault> played;
  waiting.endings().take_due(on.world(), played);
  waiting.checkpoint(on.timeline());
  on.conditions() = std::move(waiting);
  return done;
}

Result<explain::Counterfactual> counterfactual_for(const sim::Timeline& run, std::size_t step,
                                                   const Arguments& arguments,
                                                   const explain::WhatIfOptions& options) {
  if (arguments.has("--fix") && arguments.has("--remedy"))
    return fail(Errc::InvalidArgument, "give either --fix or --remedy, not both");
  if (arguments.has("--fix"))
    return explain::what_if_fixed(run, step, arguments.text("--fix"), options);
  if (arguments.has("--remedy"))
    return explain::what_if_remedy(run, step, arguments.text("--remedy"), options);
  return explain::what_if_without(run, step, nullptr, options);
}

Result<void> go_to_next_event(Interpreter& on) {
  const auto ahead = narration::look_ahead(on.world(), narration::Rank::Story, on.programs(),
                                           narration::StepPress::CrashWindows::Pass);
  for (std::size_t left = ahead.steps(); left > 0; --left) {
    if (const auto done = on.perform(*on.world().next()); !done) return done;
  }
  return {};
}

}  // namespace

explain::WhyOptions why_options(const Interpreter& run) {
  return {.programs = run.programs(),
          .finds_faulty_line = !run.in_lab(),
          .tries_remedies = !run.in_lab(),
          .scenario = run.scenario_replays()};
}

ReportRequest report_request(const Arguments& arguments) {
  ReportRequest out{arguments.text("QUESTION")};
  out.has_real_data = take_real_data_flag(out.question, arguments);
  (void)take_format(out.question, arguments);
  return out;
}

Result<explain::WhyAnswer> answer_to(Interpreter& on, const std::string& words) {
  const auto step = words.empty() ? on.timeline().position() : whole_number<std::size_t>(words);
  if (step) return answer_about(on, explain::StepTopic{*step});
  const auto readings = read_question(on, words, on.progress_callback());
  if (!readings) return fail(readings.error());
  if (readings->fit != explain::Readings::Fit::Nothing && readings->is_sure())
    return answer_about(on, readings->all.front().topic);
  return fail(Errc::NotFound, text("a report needs one question, and {} is none. It can answer:{}",
                                   excerpt(words), with_escapes(reading_lines(readings->all))));
}

Result<void> why_command(Interpreter& on, const Arguments& arguments) {
  std::string words = arguments.text("QUESTION");
  const bool has_real_data = take_real_data_flag(words, arguments);
  const auto format = take_format(words, arguments);
  if (!format) return fail(format.error());
  if (*format == AnswerFormat::Report) {
    on.demand(AskScenario{{.row = find_command("why"), .arguments = arguments}});
    return {};
  }
  if (has_real_data) return fail(Errc::InvalidArgument, "--real-data needs --report");
  if (const auto step = whole_number<std::size_t>(words)) return why_step(on, *step, *format);
  if (!words.empty()) return why_question(on, words, *format);
  if (on.timeline().position() > 0) return why_step(on, on.timeline().position(), *format);
  return fail(Errc::InvalidState,
              "there is no step to explain, because the simulation has not taken one yet");
}

Result<void> without_command(Interpreter& on, const Arguments& arguments) {
  const std::size_t position = on.timeline().position();
  const std::size_t step = arguments.count("N", position);
  explain::WhatIfOptions options{.programs = on.programs(),
                                 .progress_callback = on.progress_callback()};
  if (!arguments.is_on("--to-end")) options.end = position;
  // Right after the step, there is nothing to play again.
  if (!options.end || step < position) options.scenario = on.scenario_replays();
  if (arguments.has("--fix") && on.in_lab()) {
    return fail(Errc::Unsupported,
                "--fix is not available in a lab, where finding the flaw is the task");
  }
  if (arguments.has("--remedy") && on.in_lab()) {
    return fail(Errc::Unsupported,
                "--remedy is not available in a lab, which chooses the settings");
  }
  const auto other = counterfactual_for(on.timeline(), step, arguments, options);
  if (!other) return fail(other.error());
  if (const auto entered = enter_branch(on, *other); !entered) return entered;
  // Nothing has happened since the fault, so advance to what happens instead of it.
  if (other->actions.empty()) return go_to_next_event(on);
  on.note(other->sentence);
  return {};
}

}  // namespace orrery::script
