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

// Returns no answer at the end of input or on an empty line.
TerminalAnswer hear(platform::LineEditor& reader, const script::Ask& ask) {
  const std::string prompt =
      ask.sought.empty()
          ? text("  your choice (1-{}, or Enter to see the answer): ", ask.choices.size())
          : "  your answer (or Enter to see the correct answer): ";
  while (const auto line = reader.read_line(prompt)) {
    const std::size_t begin = line->find_first_not_of(' ');
    if (begin == std::string::npos) return {};
    std::string words = line->substr(begin, line->find_last_not_of(' ') + 1 - begin);
    if (is_command(words, "quit")) return {.answer = {}, .quits = true};
    if (words.starts_with(kAnswerCommand))
      words = std::string(trimmed(std::string_view(words).substr(kAnswerCommand.size())));
    const bool asks_for_help = is_command(words, "help") || is_command(words, "hint");
    const auto form = course::check_answer_form(ask, asks_for_help ? "" : words);
    if (form) return {.answer = words};
    std::string why = ask.sought.empty()
                          ? text("expected a number from 1 to {}", ask.choices.size())
                          : form.error().detail;
    why.front() = 'E';
    out(
        text("  {}. Press Enter to skip the question, or type `quit`; other commands work "
             "after the question.\n",
             why));
  }
  return {};
}

// `is_shown` means that the simulation will show the answer, which `reveal` then reports.
TerminalAnswer ask(const script::Ask& question, bool is_shown, const course::OutputFormat& style,
                   platform::LineEditor* reader) {
  out(course::question_text(question, style));
  TerminalAnswer heard;
  if (reader != nullptr) {
    if (reader->is_interactive()) heard = hear(*reader, question);
  } else if (platform::is_terminal(platform::StandardStream::In) &&
             platform::is_terminal(platform::StandardStream::Out)) {
    platform::LineEditor own("", {});
    heard = hear(own, question);
  }
  if (!is_shown && !heard.quits) out(course::answer_text(question, heard.answer, style));
  return heard;
}

}  // namespace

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

bool tell_scene(const course::LabScene& scene, course::ScriptPlayer& play,
                const course::OutputFormat& style, narration::ShownGlosses& reasons) {
  constexpr std::size_t kMostLandmarks = 6;
  const std::string became =
      scene.outcome.quiet ? ""
                          : course::narrate(play.landmarks(scene, kMostLandmarks), reasons, style);
  const TerminalAnswer heard = show_scene(scene, style, nullptr, became);
  if (heard.answer) (void)play.session().interpreter().answer(*heard.answer);
  return !heard.quits;
}

}  // namespace orrery::cli
