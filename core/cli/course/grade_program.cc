// orrery grade LAB -- PROGRAM, or LAB FOLDER as it's handed in: a student's own member, in points; and the runs that
// show what is wrong with it.
#include <filesystem>
#include <vector>

#include "base/json_string.h"
#include "base/text.h"
#include "cli/commands.h"
#include "cli/conversation.h"
#include "cli/course/hand_in.h"
#include "cli/print.h"
#include "cli/scenes.h"
#include "console/show/show_story.h"
#include "host/files.h"
#include "host/home.h"
#include "lab/code/shown.h"
#include "lab/labs.h"
#include "lab/ladder/grade.h"
#include "lang/command.h"

namespace orrery::cli {

namespace {

using lab::ladder::Lost;
using lab::ladder::ProgramGrade;

std::string folder_for_program(const GradeOptions& options, const lab::Lab& lab) {
  if (!options.save.empty()) return options.save;
  const std::string home = host::data_home();
  return home.empty() ? "" : text("{}/orrery/graded/{}", home, lab.name);
}

std::string run_of_rule(const std::string& folder, std::size_t number) {
  return text("{}/program-{}.orrery", folder, number);
}

Result<void> save_program_runs(const ProgramGrade& grade, const std::string& folder) {
  if (folder.empty() || grade.lost.empty()) return {};
  if (const auto made = host::make_folder(folder); !made) return made;
  for (std::size_t i = 0; i < grade.lost.size(); ++i) {
    if (grade.lost[i].run.empty()) continue;
    const auto saved = host::write_file(run_of_rule(folder, i + 1), grade.lost[i].run);
    if (!saved) return saved;
  }
  return {};
}

// As the command line has it.
std::string whose_program(const GradeOptions& options) {
  return options.program.empty() ? lang::word_text(options.files.front()) : "-- " + options.program;
}

std::string how_to_see_rule(const GradeOptions& options, const Lost& lost, std::size_t number) {
  if (lost.run.empty()) return "";
  const std::string where = options.save.empty() ? "" : " --save " + lang::word_text(options.save);
  return text("orrery grade {} --see {}{} {}", options.what, number, where, whose_program(options));
}

std::string words_of_program(const GradeOptions& options, const ProgramGrade& grade) {
  std::string out = text("{} of {} points\n", grade.points, grade.most);
  for (std::size_t i = 0; i < grade.lost.size(); ++i) {
    const Lost& lost = grade.lost[i];
    out += text("{}. {} ({} point{}).\n   {}\n", i + 1, lost.says, lost.points,
                lost.points == 1 ? "" : "s", lost.why);
    const std::string see = how_to_see_rule(options, lost, i + 1);
    if (see.empty()) continue;
    out += text("   To see it, in {}: {}\n",
                lost.presses == 1 ? "one step" : text("{} steps", lost.presses), see);
  }
  return out;
}

std::string json_of_program(const GradeOptions& options, const lab::Lab& lab,
                            const ProgramGrade& grade) {
  std::string lost;
  for (std::size_t i = 0; i < grade.lost.size(); ++i) {
    const Lost& one = grade.lost[i];
    lost +=
        text("{}{{\"rule\":{},\"says\":{},\"points\":{},\"why\":{},\"see\":{},\"steps\":{}}}",
             lost.empty() ? "" : ",", json_string(one.rule), json_string(one.says), one.points,
             json_string(one.why), json_string(how_to_see_rule(options, one, i + 1)), one.presses);
  }
  return text("{{\"lab\":{},\"program\":{},\"points\":{},\"of\":{},\"lost\":[{}]}}\n",
              json_string(lab.name),
              json_string(options.program.empty() ? options.files.front() : options.program),
              grade.points, grade.most, lost);
}

// The prompt behind the step that decided, with the program in its members from there on.
int see_program(const GradeOptions& options, const std::string& file) {
  if (!host::file_exists(file)) {
    return stopped({Errc::WrongUse, text("there is no run {}: `orrery grade {} {}` says which "
                                         "lost points have one",
                                         options.see, options.what, whose_program(options))});
  }
  auto run = lab::read_and_replay(file);
  if (!run) return stopped(run.error());
  // There it is started from here on.
  std::error_code stays;
  if (options.program.empty()) std::filesystem::current_path(options.files.front(), stays);
  lab::HostSession session;
  session.interpreter().adopt(*std::move(run));
  const sim::Timeline& timeline = session.interpreter().timeline();
  // The runs that are kept are those of whoever was graded last.
  const std::string& whose = timeline.config().program;
  if (!options.program.empty() && whose != options.program) {
    return stopped({Errc::WrongUse, text("the last program graded in lab {} was `{}`: grade yours "
                                         "again, `orrery grade {} -- {}`",
                                         options.what, whose, options.what, options.program)});
  }
  const std::string story = lang::show_story(timeline, lab::code::presses_of(timeline));
  out(text("This is how it came about:\n\n{}\n", story));
  Conversation conversation(session, terminal_style());
  return conversation.converse(
      text("The cluster stands at step {}, which decides. `why`, `show logs` and `history` look, "
           "`jump N` goes to another\nstep; `help` lists the commands, `quit` ends.\n",
           timeline.position()));
}

}  // namespace

int grade_program(const GradeOptions& options) {
  const auto lab = lab::find_lab(options.what);
  if (!lab) return stopped(lab.error());
  const auto* stage = lab::ladder::find_stage(lab->number);
  if (stage == nullptr) {
    return stopped(
        {Errc::WrongUse, text("lab {} has no program to write; labs 21 to 28 have", lab->name)});
  }
  const std::string folder = folder_for_program(options, *lab);
  if (options.see > 0) return see_program(options, run_of_rule(folder, options.see));
  const auto grade = options.program.empty()
                         ? grade_hand_in(*lab, *stage, options.files.front())
                         : lab::ladder::grade_program(*lab, *stage, options.program);
  if (!grade) return stopped(grade.error());
  // Without a home there is no usual place, and nobody has asked for one.
  const auto saved = save_program_runs(*grade, folder);
  if (!saved && !options.save.empty()) return stopped(saved.error());
  out(options.json ? json_of_program(options, *lab, *grade)
                   : lab::fitted(words_of_program(options, *grade), terminal_style()));
  return grade->points == grade->most ? kHolds : kDoesNotHold;
}

}  // namespace orrery::cli
