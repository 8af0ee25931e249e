#include "cli/script_terminal_io.h"

#include "base/strings/split.h"
#include "base/text.h"
#include "cli/print.h"
#include "course/scoring/answer_form.h"
#include "platform/line_editor.h"
#include "platform/terminal.h"
#include "script/console/syntax/parser.h"

namespace orrery::cli {

namespace {

constexpr std::string_view kAnswerCommand = "answer ";

bool is_command(const std::string& line, std::string_view name) {
  const auto command = script::parse_command_text("console", line);
  return command && script::arguments_of(command->body, name) != nullptr;
}

// `is_shown` means that the simulation will show the answer, which `reveal` then reports.
TerminalAnswer ask(const script::Ask& question, bool is_shown, const course::OutputFormat& style,
                   platform::LineEditor* reader) {
  out(course::question_text(question, style));
  TerminalAnswer input;
  if (reader != nullptr) {
    if (reader->is_interactive()) input = prompt_for_answer(*reader, question);
  } else if (platform::is_terminal(platform::StandardStream::In) &&
             platform::is_terminal(platform::StandardStream::Out)) {
    platform::LineEditor own("", {});
    input = prompt_for_answer(own, question);
  }
  if (!is_shown && !input.quits) out(course::answer_text(question, input.answer, style));
  return input;
}

}  // namespace

TerminalAnswer prompt_for_answer(platform::LineEditor& reader, const script::Ask& ask,
                                 const ReadOnlyCommands& commands) {
  const std::string prompt =
      ask.query.empty() ? text("  your choice (1-{}, or Enter to skip it): ", ask.choices.size())
                        : "  your answer (or Enter to skip it): ";
  while (const auto line = reader.read_line(prompt)) {
    const std::size_t begin = line->find_first_not_of(' ');
    if (begin == std::string::npos) return {};
    std::string answer = line->substr(begin, line->find_last_not_of(' ') + 1 - begin);
    if (is_command(answer, "quit")) return {.answer = {}, .quits = true};
    if (const auto output = commands ? commands(answer) : std::nullopt) {
      out(*output);
      continue;
    }
    if (answer.starts_with(kAnswerCommand))
      answer = std::string(trimmed(std::string_view(answer).substr(kAnswerCommand.size())));
    const bool asks_for_help = is_command(answer, "help") || is_command(answer, "hint");
    const auto form = course::check_answer_form(ask, asks_for_help ? "" : answer);
    if (form) return {.answer = answer};
    std::string why = ask.query.empty() ? text("expected a number from 1 to {}", ask.choices.size())
                                        : form.error().detail;
    why.front() = 'E';
    out(
        text("  {}. Press Enter to skip the question, or type `quit`; {} commands work "
             "after the question.\n",
             why, commands ? "`show`, `print` and `get` work now, and other" : "other"));
  }
  // The end of the input must not cost the question's points.
  return {.answer = {}, .quits = true};
}

course::OutputFormat terminal_style() {
  return {.colour = platform::wants_colour(platform::StandardStream::Out),
          .width = platform::terminal_width(platform::StandardStream::Out),
          .is_terminal = platform::is_terminal(platform::StandardStream::Out)};
}

TerminalAnswer show_scene(const course::LabScene& scene, const course::OutputFormat& style,
                          platform::LineEditor* reader, const std::string& became) {
  out(course::narrate(scene, style) + became);
  const auto* question = get_if<script::Ask>(&scene.outcome.demand);
  if (question == nullptr) return {};
  // The answers to `blame` and `sweep` questions are computed immediately.
  const auto* written = get_if<script::Ask>(&scene.command.body);
  return ask(*question, written != nullptr && !written->is_revealed(), style, reader);
}

bool print_scene(const course::LabScene& scene, course::ScriptPlayer& play,
                 const course::OutputFormat& style, narration::ShownGlosses& reasons) {
  constexpr std::size_t kMaxLandmarks = 6;
  const std::string became =
      scene.outcome.quiet ? ""
                          : course::narrate(play.landmarks(scene, kMaxLandmarks), reasons, style);
  const TerminalAnswer input = show_scene(scene, style, nullptr, became);
  script::Interpreter& run = play.session().interpreter();
  if (input.answer) (void)run.question().answer(run, *input.answer);
  return !input.quits;
}

}  // namespace orrery::cli
