#include "cli/trust.h"

#include "base/json_string.h"
#include "base/text.h"
#include "cli/print.h"
#include "course/function_grader/bridge/runner.h"
#include "platform/terminal.h"
#include "session/file_session.h"

namespace orrery::cli {

namespace {

bool& is_forced() {
  static bool value = false;
  return value;
}

bool confirms_on_terminal(const std::string& question) {
  using platform::StandardStream;
  if (!platform::is_terminal(StandardStream::In) || !platform::is_terminal(StandardStream::Out)) {
    return false;
  }
  const auto answer = platform::read_shown(question + " [y/N] ");
  return answer == "y" || answer == "Y" || answer == "yes";
}

// The program is shown with escapes, so that control characters in it cannot disguise it.
bool approves_on_terminal(const std::string& program) {
  return confirms_on_terminal(
      text("Opening this file would start the program {}, which can read your "
           "files.\nStart the program?",
           json_string(program)));
}

}  // namespace

void allow_replacing_files() {
  is_forced() = true;
}

course::Capabilities user_capabilities(bool trusts_files) {
  course::Capabilities out = trusts_files ? course::Capabilities::all()
                                          : course::Capabilities::of_user(approves_on_terminal);
  out.build_function = course::function_grader::build_function;
  out.confirms = confirms_on_terminal;
  out.replaces_files = is_forced();
  return out;
}

course::Capabilities script_capabilities(bool trusts_files) {
  return user_capabilities(trusts_files).for_played_script();
}

course::Capabilities input_capabilities(bool trusts_files) {
  return trusts_files ? user_capabilities(true) : course::Capabilities();
}

Result<platform::OutputFile> named_output(const std::string& path, std::string_view endings,
                                          const std::vector<std::string>& inputs) {
  return platform::OutputFile::named(path, endings, user_capabilities().consent(), inputs);
}

void report_diverted_files(const course::FileSession& session) {
  for (const std::string& name : session.diverted_files()) {
    err(
        text("orrery: {} was not written: this command lets a script write files only if you pass "
             "--trust\n",
             json_string(name)));
  }
}

}  // namespace orrery::cli
