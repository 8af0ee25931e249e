// Builds a run from the lines of a console session.
#pragma once

#include <initializer_list>
#include <string>

#include <gtest/gtest.h>

#include "script/console/syntax/parser.h"
#include "session/file_session.h"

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

}  // namespace orrery::course
