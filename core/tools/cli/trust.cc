#include "cli/trust.h"

#include "base/json_string.h"
#include "base/text.h"
#include "cli/print.h"
#include "course/function_grader/bridge/runner.h"
#include "platform/terminal.h"
#include "session/file_session.h"

namespace orrery::cli {

namespace {

// The program is shown with escapes, so that control characters in it cannot disguise it.
bool approves_on_terminal(const std::string& program) {
  using platform::StandardStream;
  if (!platform::is_terminal(StandardStream::In) || !platform::is_terminal(StandardStream::Out)) {
    return false;
  }
  const auto answer =
      platform::read_shown(text("Opening this file would start the program {}, which can read your "
                                "files.\nStart the program? [y/N] ",
                                json_string(program)));
  return answer == "y" || answer == "Y" || answer == "yes";
}

}  // namespace

course::Capabilities user_capabilities(bool trusts_files) {
  course::Capabilities out = trusts_files ? course::Capabilities::all()
                                          : course::Capabilities::of_user(approves_on_terminal);
  out.build_function = course::function_grader::build_function;
  return out;
}

course::Capabilities input_capabilities(bool trusts_files) {
  return trusts_files ? course::Capabilities::all() : course::Capabilities();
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
