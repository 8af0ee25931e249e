#include "course/lab_parts.h"

#include <algorithm>
#include <utility>

#include "base/strings/split.h"
#include "course/lab_heading.h"
#include "platform/files.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/forbidden_commands.h"
#include "script/language/text/encoding.h"
#include "session/file_session.h"

namespace orrery::course {

namespace {

// Where each part begins, from the marks above the script's blocks.
std::vector<Part> marked_parts(const script::Script& script) {
  std::vector<Part> out(1);
  std::size_t position = 0;
  for (const script::ScriptBlock& block : script.blocks) {
    for (const std::string& comment : block.comments) {
      const auto heading = with_plain_spaces(comment).starts_with("# Part ")
                               ? lab_heading(comment, "# ")
                               : std::nullopt;
      if (heading && heading->number == out.size() + 1) out.emplace_back().lines.first = position;
    }
    position += block.commands.size();
  }
  return out;
}

bool asks(const script::CommandBody& body) {
  return holds_alternative<script::Ask>(body) || script::has_trait(body, script::Trait::Asks);
}

LabInitialView focus_of(const script::Arguments& arguments) {
  // The view is a fixed word of the usage line, so it is captured under its own name.
  const auto view = std::ranges::find_if(arguments.captures(), [](const script::Capture& one) {
    return one.name != "MEMBER" && !one.name.starts_with("--");
  });
  const std::string member = arguments.text("MEMBER");
  return {.view = view->name == "stage" ? "" : view->name,
          .member = member.empty() ? 0 : whole_number<std::uint32_t>(member.substr(1)).value_or(0),
          .entry = arguments.count("--entry", 0),
          .revision = arguments.count("--revision", 0),
          .key = arguments.text("--key"),
          .watcher = arguments.text("--watcher"),
          .hides_commit = arguments.has("--hide-commit"),
          .hides_faults = arguments.has("--hide-faults")};
}

// Finds where the student takes control and where the reference solution ends.
void find_turn(Part& part, const std::vector<const script::Command*>& commands) {
  const bool has_world = part.lines.first < part.lines.behind &&
                         holds_alternative<script::Cluster>(commands[part.lines.first]->body);
  part.lines.turn = part.lines.first + (has_world ? 1 : 0);
  part.lines.end = part.lines.behind;
  bool has_task = false;
  for (std::size_t at = part.lines.first; at < part.lines.behind; ++at) {
    const script::CommandBody& body = commands[at]->body;
    const bool belongs_to_task =
        asks(body) || script::has_trait(body, script::Trait::QualifiesTask);
    if (has_task && at == part.lines.turn && belongs_to_task) {
      part.lines.turn = at + 1;
      part.questions.has_one_below_task = part.questions.has_one_below_task || asks(body);
      if (const script::Arguments* limit = script::arguments_of(body, "limit")) {
        part.task.limits.push_back(
            {.what = limit->text("NAME"), .maximum = limit->count("COUNT", 0)});
      }
    }
    // Where nothing is to be done, it is over when the world has shown the answer.
    const bool is_shown = !has_task && is_command(body, {"reveal"});
    const bool is_task = is_command(body, {"task"});
    if (is_task || is_shown) part.lines.turn = at + 1;
    has_task = has_task || is_task;
    if (script::has_trait(body, script::Trait::StatesGoal)) part.lines.end = at + 1;
  }
  part.task.is_stated = has_task;
  part.task.has_solution = std::any_of(
      commands.begin() + static_cast<std::ptrdiff_t>(part.lines.turn),
      commands.begin() + static_cast<std::ptrdiff_t>(part.lines.end),
      [](const script::Command* one) { return !is_command(one->body, {"aim", "faulty-line"}); });
}

void take_declaration(const script::PlainCommand& command, Part& part) {
  const std::string_view name = command.row->name;
  const script::Arguments& arguments = command.arguments;
  const std::string declaration_text = arguments.text("TEXT");
  if (name == "hint" && !declaration_text.empty()) part.task.hints.push_back(declaration_text);
  if (name == "focus") part.focus = focus_of(arguments);
  if (name == "layout") part.layout = arguments.captures().front().name;
  if (name == "reading") part.reading = declaration_text;
  if (name == "faulty-line") part.task.faulty_line = arguments.text("PLACE");
  if (name != "forbid") return;
  for (std::string& one : script::forbidden_in(declaration_text))
    part.task.forbidden.push_back(std::move(one));
}

void take_declarations(Part& part, const std::vector<const script::Command*>& commands) {
  bool is_below_question = false;
  PartQuestions& questions = part.questions;
  questions.first = part.lines.behind;
  for (std::size_t at = part.lines.first; at < part.lines.behind; ++at) {
    const script::CommandBody& body = commands[at]->body;
    if (asks(body)) {
      questions.first = std::min(questions.first, at);
      questions.before_turn += at < part.lines.turn ? 1 : 0;
      questions.points.push_back(0);
    }
    if (asks(body) || is_command(body, {"task"})) is_below_question = asks(body);
    if (const script::Arguments* points = script::arguments_of(body, "points")) {
      (is_below_question ? questions.points.back() : part.task.points) =
          static_cast<std::size_t>(points->count("COUNT", 0));
    }
    if (const auto* plain = get_if<script::PlainCommand>(&body)) take_declaration(*plain, part);
  }
}

TaskKind kind_of_task(const Part& part, const std::vector<const script::Command*>& commands,
                      std::vector<KeyTrial> trials) {
  std::vector<TaskGoal> goals;
  for (std::size_t at = part.lines.first; at < part.lines.behind; ++at) {
    if (!script::has_trait(commands[at]->body, script::Trait::StatesGoal)) continue;
    const script::Arguments& arguments = get<script::PlainCommand>(commands[at]->body).arguments;
    goals.push_back({arguments.expression("CONDITION"), arguments.text("TEXT")});
  }
  if (!trials.empty()) return InvariantTask{std::move(trials), std::move(goals)};
  if (!goals.empty()) return GoalTask{std::move(goals)};
  if (part.questions.has_one_below_task) return QuestionTask{};
  return UncheckedTask{};
}

// Removes emphasis markers, except between backticks, where text must be typed as it is.
std::string without_emphasis(std::string_view line) {
  std::string out;
  bool is_code = false;
  for (const char one : line) {
    is_code = is_code != (one == '`');
    if (one != '*' || is_code) out += one;
  }
  return out;
}

// One more line of the page. An empty one ends the paragraph.
void add_text(std::string_view line, std::vector<std::string>& paragraphs) {
  if (paragraphs.empty() || (line.empty() && !paragraphs.back().empty())) paragraphs.emplace_back();
  std::string& last = paragraphs.back();
  if (!last.empty()) last += ' ';
  last += without_emphasis(line);
}

}  // namespace

std::span<const TaskGoal> PartTask::goals() const {
  if (const auto* task = std::get_if<GoalTask>(&kind)) return task->goals;
  if (const auto* task = std::get_if<InvariantTask>(&kind)) return task->goals;
  return {};
}

std::span<const KeyTrial> PartTask::trials() const {
  if (const auto* task = std::get_if<InvariantTask>(&kind)) return task->trials;
  return {};
}

Result<std::vector<Part>> parts_of(const script::Script& script, const std::string& folder) {
  std::vector<Part> parts = marked_parts(script);
  const auto commands = commands_of(script);
  for (std::size_t i = 0; i < parts.size(); ++i) {
    Part& part = parts[i];
    part.lines.behind = i + 1 < parts.size() ? parts[i + 1].lines.first : commands.size();
    if (i > 0) part.layout = parts[i - 1].layout;
    find_turn(part, commands);
    take_declarations(part, commands);
    auto trials = trials_of(folder, i);
    if (!trials) return fail(trials.error());
    part.task.kind = kind_of_task(part, commands, std::move(*trials));
    // A task that is only a question has nothing else to earn its points.
    if (part.task.is<QuestionTask>() && part.questions.points.back() == 0)
      part.questions.points.back() = std::exchange(part.task.points, 0);
  }
  return parts;
}

std::string read_page(const std::string& folder, const Variation& variation,
                      std::vector<Part>& parts) {
  const auto bytes = platform::read_file(folder + "lab.md");
  std::string title;
  if (!bytes) return title;
  Part* part = nullptr;  // whose words these are
  for (const script::SourceLine& line :
       script::lines_of("", varied(script::utf8_text(*bytes), variation))) {
    const std::string plain = with_plain_spaces(line.text);
    if (title.empty() && plain.starts_with("# ")) title = plain.substr(2);
    if (!plain.starts_with("## ")) {
      if (part != nullptr) add_text(line.text, part->paragraphs);
      continue;
    }
    const auto heading = lab_heading(line.text, "## ");
    part = heading && heading->number <= parts.size() ? &parts[heading->number - 1] : nullptr;
    if (part != nullptr && !part->name.empty())
      part = nullptr;  // a later section with the same number
    if (part != nullptr) part->name = heading->name;
  }
  for (Part& one : parts) std::erase(one.paragraphs, "");
  return title;
}

bool is_declaration(const script::CommandBody& body) {
  return script::has_trait(body, script::Trait::Declares);
}

}  // namespace orrery::course
