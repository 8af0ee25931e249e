// orrery::ClusterTest is a GoogleTest fixture that gives each test a fresh cluster named `etcd`. It checks the
// invariants when the test ends. If the test has failed, it saves the run as SUITE.TEST.orrery in the working
// directory and prints the command that opens it in the debugger.
//
//   using Registry = orrery::ClusterTest;
//   TEST_F(Registry, SurvivesAFailover) { etcd.crash(etcd.leader()); ... }
#pragma once

#include <exception>
#include <filesystem>
#include <iostream>
#include <orrery/cluster.h>
#include <string>

#include <gtest/gtest.h>

namespace orrery {

class ClusterTest : public ::testing::Test {
 protected:
  ClusterTest() = default;
  explicit ClusterTest(const Cluster::Options& options) : etcd(options) {}

  // This is not in TearDown(), so that a derived fixture can override that freely.
  ~ClusterTest() override {
    try {
      if (checks_invariants) {
        for (const std::string& violation : etcd.violations()) ADD_FAILURE() << violation;
      }
      if (HasFailure()) save_run();
    } catch (const std::exception& error) {
      ADD_FAILURE() << error.what();
    }
  }

  Cluster etcd;
  bool checks_invariants = true;  // clear it in a test that triggers an etcd bug on purpose

 private:
  void save_run() const {
    const ::testing::TestInfo& test = *::testing::UnitTest::GetInstance()->current_test_info();
    std::string name = std::string(test.test_suite_name()) + "." + test.name() + ".orrery";
    for (char& c : name) c = c == '/' ? '-' : c;  // parameterized tests have slashes
    const std::string file = std::filesystem::absolute(name).string();
    etcd.save(file);
    std::string word;
    for (const char c : file) word += c == '\'' ? std::string("'\\''") : std::string(1, c);
    std::cout << "The run is saved. To open it in the debugger:\n  orrery-gui '" << word << "'\n"
              << std::flush;
  }
};

}  // namespace orrery
