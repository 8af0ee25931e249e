// Tests the GoogleTest fixture by running this program's disabled tests, which fail on purpose, in a child process.
#include <array>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <orrery/gtest.h>
#include <string>

#include <gmock/gmock.h>

namespace orrery {
namespace {

using Child = ClusterTest;

TEST_F(Child, DISABLED_Passes) {
  etcd.put("k", "v");
}

TEST_F(Child, DISABLED_Throws) {
  etcd.put("binary", std::string("\0\n\xff", 3));
  etcd.txn({{"k", Cluster::Field::Version, Cluster::Is::Equal, 0}}, {Cluster::Put{"k", "a b"}});
  etcd.crash(etcd.leader());
  etcd.run_until([&] { return etcd.leader() != 0; });
  etcd.advance(std::chrono::milliseconds(5));
  etcd.compact(99);
}

TEST_F(Child, DISABLED_ViolatesAnInvariant) {
  etcd.run("counterexample one_vote_per_term");
}

class GtestFixture : public ::testing::Test {
 protected:
  void SetUp() override { ASSERT_NE(::mkdtemp(folder.data()), nullptr); }
  void TearDown() override { std::filesystem::remove_all(folder); }

  std::string output_of(const std::string& command) const {
    std::string out;
    std::FILE* pipe = ::popen(("cd '" + folder + "' && " + command + " 2>&1").c_str(), "r");
    std::array<char, 4096> buffer{};
    while (const std::size_t got = std::fread(buffer.data(), 1, buffer.size(), pipe)) {
      out.append(buffer.data(), got);
    }
    ::pclose(pipe);
    return out;
  }

  std::string run_child(const std::string& name) const {
    return output_of("'" + std::filesystem::read_symlink("/proc/self/exe").string() +
                     "' --gtest_also_run_disabled_tests --gtest_filter=Child.DISABLED_" + name);
  }

  std::string folder = ::testing::TempDir() + "orrery fixture XXXXXX";
};

TEST_F(GtestFixture, APassingTestSavesNoRunFile) {
  EXPECT_THAT(run_child("Passes"), ::testing::HasSubstr("[  PASSED  ] 1 test"));
  EXPECT_TRUE(std::filesystem::is_empty(folder));
}

TEST_F(GtestFixture, AFailingTestSavesARunFileThatTheConsoleCanOpen) {
  const std::string file = "Child.DISABLED_Throws.orrery";

  EXPECT_THAT(run_child("Throws"), ::testing::ContainsRegex("orrery-gui '/.*/" + file + "'"));
  EXPECT_THAT(output_of("echo 'print leader.value(\"k\")' | '" ORRERY_PROGRAM "' console " + file),
              ::testing::HasSubstr("a b"));
}

TEST_F(GtestFixture, AViolatedInvariantFailsTheTest) {
  const std::string output = run_child("ViolatesAnInvariant");

  EXPECT_THAT(output, ::testing::HasSubstr(" is violated: "));
  EXPECT_THAT(output, ::testing::HasSubstr("orrery-gui '"));
}

}  // namespace
}  // namespace orrery
