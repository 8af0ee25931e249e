#include "course/authoring/starter_package.h"

#include <array>
#include <cctype>
#include <utility>

#include "base/digest.h"
#include "base/seeded_random.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "course/lab_editions.h"
#include "course/lab_progress.h"
#include "course/raft_grader/stages.h"
#include "platform/files.h"
#include "platform/user_directories.h"
#include "script/console/syntax/parser.h"
#include "script/language/text/command_tokens.h"

namespace orrery::course {

namespace {

// The first word that says what the line does.
std::string_view verb_of(std::string_view line) {
  constexpr std::string_view kQuietly = "quietly ";
  if (line.starts_with(kQuietly)) line.remove_prefix(kQuietly.size());
  return first_word(line);
}

using Commands = std::vector<const script::Command*>;

// A lab's third hint names the commands of its solution, and in older labs it is the solution.
constexpr std::size_t kHintsWithoutSolution = 2;

// An assertion often states what a question asks for. One that lets time pass is part of the setup.
bool is_pure_assertion(const script::CommandBody& body) {
  const script::CommandBody command = script::without_quietly(body);
  const script::Arguments* expect = script::arguments_of(command, "expect");
  return expect != nullptr &&
         (!expect->has("ASSERTION") || !script::eventually_within(expect->expression("ASSERTION")));
}

// Shuffles the choices per student, so that copying a choice's number does not help.
void shuffle_for(const std::string& student, script::Ask& ask) {
  const Digest whose = digest_bytes(student);
  for (std::size_t i = ask.choices.size(); i > 1; --i) {
    const auto other = below(draw(whose, Purpose::TestData, digest_bytes(ask.shuffle_key()), i), i);
    ask.swap_choices(i - 1, other);
  }
}

std::string question_in(script::Ask ask, const std::string& student) {
  ask.explanation.clear();
  ask.right = 0;
  ask.conditions.clear();
  // The question still asks for a value, but `reveal` finds none in an empty list.
  if (!ask.query.empty()) ask.query = script::parse_filling("[]").value().expression;
  if (!student.empty()) shuffle_for(student, ask);
  return script::to_text(script::CommandBody(ask)) + "\n\n";
}

// The count of `some` depends on its line number, which differs in the student's copy. The copy gets the original's
// count, or else the student would answer questions about another cluster than the grader's.
Result<std::string> with_fixed_count(const LabProgress& course, const Commands& commands,
                                     std::size_t at) {
  std::string line = script::to_text(commands[at]->body);
  const std::size_t number = line.find_first_of("0123456789");
  if (verb_of(line) != "some" || number == std::string::npos) return line;
  auto play = ScriptPlayer::open(course.file(), course.variation());
  const auto played = play ? play->skip_to(at) : fail(play.error());
  if (!played) return fail(played.error());
  const std::size_t verb = line.find("some");
  const std::uint64_t count =
      script::random_repeat_count(play->session().interpreter().world(), commands[at]->place.line,
                                  leading_number(line.substr(number)));
  return line.replace(verb, line.find(' ', number) - verb, text("repeat {}", count));
}

// What is said after a task is kept, unless it could answer one of the part's questions.
std::string lesson_of(const Part& part, const Commands& commands) {
  std::string out;
  if (part.task.goals().empty() || !part.questions.points.empty()) return out;
  for (std::size_t at = part.lines.end; at < part.lines.behind; ++at) {
    if (holds_alternative<script::Say>(commands[at]->body))
      out += script::to_text(commands[at]->body) + "\n";
  }
  return out;
}

Result<std::string> part_of(const LabProgress& course, const Part& part, const Commands& commands) {
  std::string out;
  bool has_world = false;
  std::size_t hints = 0;
  for (std::size_t at = part.lines.first; at < part.lines.turn; ++at) {
    const script::CommandBody& body = commands[at]->body;
    const std::string line = script::to_text(body);
    const std::string_view verb = verb_of(line);
    has_world = has_world || is_one_of(verb, {"cluster", "include", "load"});
    if (!has_world && !is_declaration(body) && !is_one_of(verb, {"say", "ask", "task"})) {
      return script::fail_at(
          commands[at]->place,
          "expected `cluster` or `include` before this line: in the students' "
          "copy of a lab, each part must start its own cluster, because "
          "continuing with the previous cluster would reveal an earlier solution");
    }
    if (is_pure_assertion(body) || (verb == "hint" && ++hints > kHintsWithoutSolution)) continue;
    const auto* ask = get_if<script::Ask>(&body);
    auto copied = with_fixed_count(course, commands, at);
    if (!copied) return copied;
    out += ask == nullptr ? *copied + "\n" : question_in(*ask, course.worlds());
  }
  for (std::size_t at = part.lines.turn; at < part.lines.end; ++at) {
    const script::Arguments* goal = script::arguments_of(commands[at]->body, "goal");
    if (goal == nullptr) continue;
    const std::string name = goal->text("TEXT");
    out += text("aim {}{}\n", script::to_text(goal->expression("CONDITION")),
                name.empty() ? "" : " as " + name);
  }
  out += lesson_of(part, commands);
  if (!part.task.faulty_line.empty()) out += text("faulty-line {}\n", part.task.faulty_line);
  return out;
}

Result<std::string> script_for(const LabProgress& course, const script::Script& script,
                               const std::string& mark) {
  const Commands commands = commands_of(script);
  std::string out = mark + edition_line(course.edition());
  for (std::size_t i = 0; i < course.parts().size(); ++i) {
    const auto part = part_of(course, course.parts()[i], commands);
    if (!part) return part;
    out += text("{}{}", i == 0 ? "" : text("\n# Part {}\n", i + 1), *part);
  }
  return out;
}

// Removes the answers that the web version shows collapsed.
std::string without_answers(std::string text) {
  constexpr std::string_view kEnd = "</details>";
  for (std::size_t at = text.find("<details>"); at != std::string::npos;
       at = text.find("<details>", at)) {
    const std::size_t end = text.find(kEnd, at);
    text.erase(at, end == std::string::npos ? end : end + kEnd.size() - at);
  }
  return text;
}

// Replaces `from` where it does not end in the middle of a name or number.
void replace_words(std::string& page, const std::string& from, std::string_view to) {
  const auto is_in_name = [](char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0; };
  for (std::size_t at = page.find(from); at != std::string::npos; at = page.find(from, at + 1)) {
    const char next = page[at + from.size()];
    if (is_in_name(from.back()) && (is_in_name(next) || next == '-')) continue;
    // A Raft program is graded by the lab's number.
    if (page.compare(at + from.size(), 4, " -- ") != 0) page.replace(at, from.size(), to);
  }
}

// A link that leaves the lab's folder leads nowhere in a copy, so only its text stays.
void unlink_outside(std::string& page) {
  for (std::size_t at = page.find("](../"); at != std::string::npos; at = page.find("](../", at)) {
    const std::size_t open = page.rfind('[', at);
    const std::size_t close = page.find(')', at);
    if (open == std::string::npos || close == std::string::npos) return;
    const std::size_t docs = page.find("docs/", at);
    const std::string place =
        docs < close ? text(" ({} in Orrery's manual)", page.substr(docs, close - docs)) : "";
    page.replace(at, close + 1 - at, place).erase(open, 1);
  }
}

// A lab's page gives the commands for a checkout. A student's copy has neither its folders nor its build, and the lab's
// number would open the built-in lab instead of the student's variant.
std::string for_student_copy(std::string page, const Lab& lab) {
  unlink_outside(page);
  replace_words(page, "build/bin/", "");
  replace_words(page, text("labs/{:02}-{}/", lab.number, lab.name), "./");
  for (const std::string& name : {std::to_string(lab.number), lab.name}) {
    // The spaces keep the explanations of the three commands aligned.
    replace_words(page, text("./labs/start {}        ", name), "orrery-gui .");
    replace_words(page, "./labs/start " + name, "orrery-gui .");
    replace_words(page, "orrery lab " + name, "orrery lab .");
    replace_words(page, "orrery grade " + name, "orrery grade .");
  }
  return page;
}

Result<void> add_files(const std::string& folder, const std::string& below,
                       const Variation& variation, NamedFiles& out) {
  const std::string directory = folder + "/" + below;
  for (const std::string& name : platform::names_in(directory)) {
    const std::string path = directory + name;
    if (name.starts_with('.') || (below.empty() && name == "key")) continue;
    if (platform::folder_exists(path)) {
      const auto added = add_files(folder, below + name + "/", variation, out);
      if (!added) return added;
      continue;
    }
    auto bytes = platform::read_file(path);
    if (!bytes) return fail(bytes.error());
    const bool is_text = name.ends_with(".md") || name.ends_with(".crank");
    out.emplace_back(below + name, is_text ? varied(*bytes, variation) : std::move(*bytes));
  }
  return {};
}

}  // namespace

Result<NamedFiles> starter_of(const Lab& lab, const std::string& student) {
  const auto course = LabProgress::open(lab.folder, student);
  if (!course) return fail(course.error());
  const auto written = script_in(lab.scenario(), course->variation());
  if (!written) return fail(written.error());
  NamedFiles out;
  const auto added = add_files(lab.folder, "", course->variation(), out);
  if (!added) return fail(added.error());
  for (auto& [name, bytes] : out) {
    if (name == "lab.md") bytes = for_student_copy(without_answers(std::move(bytes)), lab);
    if (name != "scenario.crank") continue;
    auto script = script_for(*course, *written, mark_of(student, lab.record_name()));
    if (!script) return fail(script.error());
    bytes = std::move(*script);
  }
  return out;
}

Result<NamedFiles> starter_for(const Lab& lab, const std::string& language) {
  // One program grows through all the Raft labs, and the first has its starter code.
  const auto first = find_lab("it-answers");
  const bool is_later = first && raft_grader::find_stage(lab.number) != nullptr;
  const std::string folder = (is_later ? first->folder : lab.folder) + "/hand-out/";
  std::string known;
  for (const std::string& name : platform::names_in(folder)) {
    if (platform::folder_exists(folder + name)) known += (known.empty() ? "" : ", ") + name;
  }
  if (known.empty()) {
    return fail(Errc::Unsupported,
                text("lab {} does not ask for a Raft implementation, so it has no "
                     "starter program; use lab 21",
                     lab.name));
  }
  if (language.empty() || !platform::folder_exists(folder + language)) {
    return fail(
        Errc::NotFound,
        text("there is no starter code for the language {}; expected one of {}", language, known));
  }
  NamedFiles out;
  const auto added = add_files(folder + language, "", {}, out);
  if (!added) return fail(added.error());
  const std::array<std::pair<std::string, std::string>, 2> pages{
      {{"README.md", folder + "README.md"},
       {"protocol.md", platform::share_folder() + "/docs/reference/node-protocol.md"}}};
  for (const auto& [name, file] : pages) {
    auto bytes = platform::read_file(file);
    if (!bytes) return fail(bytes.error());
    out.emplace_back(name, *std::move(bytes));
  }
  return out;
}

}  // namespace orrery::course
