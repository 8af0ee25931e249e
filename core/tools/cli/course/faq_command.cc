// Implements `orrery ask`, which answers a common question about etcd by playing a scenario and handing control to
// the user at the key moment.
#include <filesystem>
#include <system_error>

#include "base/text.h"
#include "cli/commands.h"
#include "cli/print.h"
#include "cli/repl.h"
#include "cli/script_terminal_io.h"
#include "cli/trust.h"
#include "course/faq.h"
#include "platform/temp_directory.h"
#include "platform/terminal.h"
#include "session/script_player.h"

namespace orrery::cli {

namespace {

namespace fs = std::filesystem;

// Some answers write a member's disk and load it again. They use a temporary folder, not the working directory.
class OwnFolder {
 public:
  OwnFolder() : before_(fs::current_path()) {
    std::error_code refused;
    if (!own_.folder().empty()) fs::current_path(own_.folder(), refused);
    is_entered_ = !own_.folder().empty() && !refused;
  }

  OwnFolder(const OwnFolder&) = delete;
  OwnFolder& operator=(const OwnFolder&) = delete;

  ~OwnFolder() {
    std::error_code ignored;
    fs::current_path(before_, ignored);
  }

  bool is_entered() const { return is_entered_; }

 private:
  platform::TempDirectory own_;
  fs::path before_;
  bool is_entered_ = false;
};

int list(const std::vector<course::Question>& questions) {
  if (questions.empty()) {
    return stopped(
        {Errc::NotFound,
         "cannot find the directory labs/questions in the current directory or its parents"});
  }
  for (const course::Question& one : questions) out(text("{:>3}  {}\n", one.number, one.text));
  out("\n`orrery ask 1` simulates the answer to the first question and then opens the console.\n");
  return kHolds;
}

}  // namespace

int ask(const std::vector<std::string>& args) {
  const std::vector<course::Question> questions = course::all_questions();
  if (args.empty()) return list(questions);
  const auto question = course::find_question(joined(args, " "), questions);
  if (!question) return stopped(question.error());
  auto play = course::ScriptPlayer::open(fs::absolute(question->file));
  if (!play) return stopped(play.error());
  play->session().grant(script_capabilities());
  const course::OutputFormat style = terminal_style();
  out(question->text + "\n");
  {
    const OwnFolder folder;
    if (!folder.is_entered()) {
      return stopped({Errc::Io,
                      "cannot create a temporary directory for the answer; set TMPDIR to a "
                      "writable directory"});
    }
    narration::ShownGlosses reasons;
    while (!play->done()) {
      const course::LabScene scene = play->next();
      if (!print_scene(scene, *play, style, reasons)) return kHolds;
      if (scene.outcome.error) return stopped(*scene.outcome.error);
    }
  }
  if (!platform::is_terminal(platform::StandardStream::In)) return kHolds;
  Repl conversation(play->session(), style);
  if (!conversation.take("jump here")) return conversation.status();
  return conversation.converse(
      "The simulation is paused at the step that answers the question. `forward` continues the "
      "run,\n`why` explains the last step, and any new action branches off from the recorded "
      "run;\n`help` lists the commands, `quit` exits.\n");
}

}  // namespace orrery::cli
