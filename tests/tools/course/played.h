// Builds a run from the lines of a console session.
#pragma once

#include <initializer_list>
#include <string>

#include <gtest/gtest.h>

#include "script/console/syntax/parser.h"
#include "session/file_session.h"
#include "session/shared_page.h"

namespace orrery::course {

inline script::Interpreter played_run(std::initializer_list<std::string> lines) {
  FileSession session;
  session.grant(Capabilities::of_user());
  for (const std::string& line : lines) {
    const auto command = script::parse_command_text("test", line);
    EXPECT_TRUE(command) << line;
    if (!command) continue;
    const script::Outcome outcome = session.execute(*command, line);
    EXPECT_FALSE(outcome.error) << outcome.error->detail;
  }
  return session.interpreter();
}

inline sim::Timeline played(std::initializer_list<std::string> lines) {
  return played_run(lines).timeline();
}

// The page of a run whose data, even if it is real, the user has asked for.
inline std::string shared_page(const std::string& title, const sim::Timeline& run) {
  return shared_page(
      SharedRun::of(run, {.data = SharedData::All, .texts = {.title = title}}).value());
}

}  // namespace orrery::course
