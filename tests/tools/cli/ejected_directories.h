// Makes real data directories from simulated clusters, for the tests of `open`.
#pragma once

#include <filesystem>
#include <string>

#include <gtest/gtest.h>

#include "tests/tools/cli/program.h"

namespace orrery {

// What `eject` writes of a cluster that did these lines, gone with the object.
class Directories {
 public:
  Directories(const std::string& name, const std::string& lines) : folder_(scratch(name)) {
    std::filesystem::remove_all(folder_);
    eject(lines);
  }
  Directories(const Directories&) = delete;
  Directories& operator=(const Directories&) = delete;
  ~Directories() { std::filesystem::remove_all(folder_); }

  std::string operator/(const std::string& name) const { return folder_ + "/" + name; }

  // `@` stands for the folder.
  void eject(std::string lines) const {
    for (std::size_t at = lines.find('@'); at != std::string::npos; at = lines.find('@')) {
      lines.replace(at, 1, folder_);
    }
    const ProcessResult result = orrery("console", lines);
    ASSERT_EQ(result.status, 0) << result.err;
  }

  std::string all() const { return text("{0}/n1 {0}/n2 {0}/n3", folder_); }

 private:
  std::string folder_;
};

// The only file of a log.
inline std::string log_of(const std::string& member) {
  for (const auto& one : std::filesystem::directory_iterator(member + "/member/wal")) {
    if (one.path().extension() == ".wal") return one.path();
  }
  return {};
}

}  // namespace orrery
