// Gives the same input to every lab in the terminal, and in the controller as the window and the web app configure it.
#include <cstdlib>

#include "course/lab_catalog.h"
#include "course/task_starts.h"
#include "source_dir.h"
#include "tests/gui/session/headless_controller.h"

namespace orrery::gui {
namespace {

// What the student gives in one part.
struct PartInput {
  std::vector<std::string> answers;
  std::vector<std::string> lines;
  bool has_task = false;
};

// The first question of the lab is answered wrongly, if it has choices. Each task is begun, restarted and then solved.
std::vector<PartInput> input_for(const course::Lab& lab) {
  course::TaskStarts starts(course::LabProgress::open(lab.folder).value());
  std::vector<PartInput> out;
  for (const course::Part& part : starts.lab().parts()) {
    course::TaskStart start = starts.of(out.size()).value();
    PartInput input{.answers = {}, .lines = {}, .has_task = part.task.is_stated};
    for (const course::SeenQuestion& one : start.questions) {
      const bool is_wrong = out.empty() && !one.ask.choices.empty();
      const std::uint32_t choice = is_wrong ? one.ask.right % 2 + 1 : one.ask.right;
      input.answers.push_back(one.ask.choices.empty() ? one.ask.found : std::to_string(choice));
    }
    if (!part.task.hints.empty()) input.lines.emplace_back("hint");
    if (input.has_task) input.lines.insert(input.lines.end(), {"show members", "again"});
    start.course.begin_way(part.lines.end);
    while (input.has_task && start.course.has_next_scene()) {
      const course::LabScene scene = *start.course.next_scene().value();
      const script::CommandBody& body = scene.command.body;
      const bool is_text = holds_alternative<script::Say>(body) || course::is_declaration(body) ||
                           holds_alternative<script::Ask>(body) ||
                           course::is_command(body, {"goal", "reveal", "expect", "quietly"});
      if (!is_text) input.lines.push_back(script::to_text(body));
    }
    out.push_back(std::move(input));
  }
  return out;
}

std::string record_in_terminal(const course::Lab& lab, const std::vector<PartInput>& parts) {
  const HeadlessController files;
  std::string typed;
  for (const PartInput& part : parts) {
    for (const std::string& answer : part.answers) typed += text("answer {}\n", answer);
    for (const std::string& line : part.lines) typed += line + "\n\n";
    typed += "continue\n";
  }
  const std::string command =
      text("'{}' lab '{}' --record '{}' <'{}' >'{}' 2>&1", ORRERY_PROGRAM, lab.folder,
           files.path("record.json"), files.write("typed", typed), files.path("printed"));
  EXPECT_EQ(std::system(command.c_str()), 0)
      << platform::read_file(files.path("printed")).value_or("");
  return platform::read_file(files.path("record.json")).value_or("");
}

std::string record_in_controller(const course::Lab& lab, const std::vector<PartInput>& parts,
                                 const HeadlessController::Policy& policy) {
  HeadlessController on(policy);
  EXPECT_TRUE(on.files().open_lab(lab.folder, Stepping::Reader, on.path("record.json")));
  for (std::size_t at = 0; at < parts.size(); ++at) {
    on.lab_player().begin_part(at);
    auto answer = parts[at].answers.begin();
    while (!on.lab().task && (parts[at].has_task || answer != parts[at].answers.end())) {
      if (on.lab().waits_for_answer()) on.lab_player().answer_lab_with_text(*answer++);
      if (!on.lab_player().continue_lab()) break;
    }
    for (const std::string& line : parts[at].lines) {
      EXPECT_TRUE(on.execute(line)) << line << ": " << on.error_message();
      on.run_deferred();
    }
  }
  on.lab_player().keep_record();
  return platform::read_file(on.path("record.json")).value_or("");
}

class SameRecord : public testing::TestWithParam<int> {};

TEST_P(SameRecord, InTheTerminalTheWindowAndTheWebApp) {
  const course::Lab lab =
      course::find_lab(std::to_string(GetParam()), course::labs_in(ORRERY_SOURCE_DIR "/labs"))
          .value();
  const std::vector<PartInput> input = input_for(lab);
  const std::string record = record_in_terminal(lab, input);
  EXPECT_THAT(record, testing::HasSubstr(" 1 lines\""));
  EXPECT_EQ(record_in_controller(lab, input, {}), record);
  const HeadlessController::Policy web_app{.confirms_skipping_task = false,
                                           .pauses_after_taskless_part = true};
  EXPECT_EQ(record_in_controller(lab, input, web_app), record);
}

INSTANTIATE_TEST_SUITE_P(Labs, SameRecord, testing::Range(1, 34),
                         testing::PrintToStringParamName());

}  // namespace
}  // namespace orrery::gui
