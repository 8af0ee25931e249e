// Runs the `orrery` program as a user would.
//   used by: the tests of this folder    uses: host
#pragma once

#include <array>
#include <cstdio>
#include <string>
#include <sys/wait.h>
#include <unistd.h>

#include <gtest/gtest.h>

#include "base/text.h"
#include "platform/files.h"
#include "platform/temp_directory.h"
#include "source_dir.h"

namespace orrery {

struct ProcessResult {
  int status = -1;
  std::string out;
  std::string err;
};

inline std::string scratch(const std::string& name) {
  return text("{}orrery-cli-{}-{}", testing::TempDir(), ::getpid(), name);
}

inline ProcessResult orrery(const std::string& arguments, const std::string& input = "") {
  const std::string in = scratch("in");
  const std::string err = scratch("err");
  EXPECT_TRUE(platform::write_file(in, input));
  // Each lab is done by a new student, without a record.
  const platform::TempDirectory home;
  const bool is_lab = arguments.starts_with("lab") || arguments.starts_with("play ");
  const std::string data = is_lab ? text("XDG_DATA_HOME='{}' ", home.folder()) : "";
  const std::string line = text("cd '{}' && {}'{}' {} <'{}' 2>'{}'", ORRERY_SOURCE_DIR, data,
                                ORRERY_PROGRAM, arguments, in, err);
  ProcessResult result;
  std::FILE* pipe = ::popen(line.c_str(), "r");
  std::array<char, 4096> buffer{};
  while (const std::size_t got = std::fread(buffer.data(), 1, buffer.size(), pipe)) {
    result.out.append(buffer.data(), got);
  }
  const int status = ::pclose(pipe);
  result.status = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  result.err = platform::read_file(err).value_or("");
  ::unlink(in.c_str());
  ::unlink(err.c_str());
  return result;
}

}  // namespace orrery
