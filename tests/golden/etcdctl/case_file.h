// Parses a recorded etcdctl session into its steps and their expected output.
//   used by: conversations_test.cc
//   format:  "$ put foo bar -w json" runs etcdctl. "< " begins a line of its input, "| " one of its output and "E " one
//            of its stderr. "rc 1" gives a nonzero exit code. "$[watch=4] ..." has options for the test runner, and "@
//            sleep 1" is a command for the runner.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "base/result.h"

namespace orrery::conversation {

struct CaseStep {
  char kind = '$';  // '$' a command of etcdctl's, '@' one to the player
  std::map<std::string, std::string> options;
  std::string text;
  std::vector<std::string> input;     // lines of its standard input
  std::vector<std::string> expected;  // "| ...", "E ...", "rc N"
  int line = 0;
};

struct CaseFile {
  std::string title;
  std::string needs;  // words: fresh, single, cluster, slow
  std::vector<CaseStep> steps;

  bool needs_word(const std::string& word) const {
    return (" " + needs + " ").find(" " + word + " ") != std::string::npos;
  }
};

Result<CaseFile> read_case(const std::string& name, const std::string& bytes);

}  // namespace orrery::conversation
