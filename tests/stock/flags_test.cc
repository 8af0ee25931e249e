// Compares `orrery etcd` with the same upstream release: flags, accepted values, startup errors and exit statuses.
#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <regex>
#include <sstream>
#include <string>

#include <gtest/gtest.h>

#include "base/text.h"
#include "serve/etcd/options/flag_table.h"
#include "tests/stock/stock.h"

namespace orrery::upstream {
namespace {

class AgainstUpstreamRelease : public testing::TestWithParam<const char*> {
 protected:
  void SetUp() override {
    if (const std::string why = unavailable(GetParam()); !why.empty()) GTEST_SKIP() << why;
  }

  static std::string upstream() { return program_of(GetParam(), "etcd"); }
  static std::string ours() { return text("'{}' etcd --as v{}", ORRERY_PROGRAM, GetParam()); }
};

// What each flag says to each of these words, with its status: the first line, as the usage below it is the program's
// own. What 3.4 says besides of flags that it ignores is left out.
std::string answers_to_arguments(const std::string& program, const std::string& file) {
  const ProcessResult result =
      shell(text("while read -r word; do printf '%s: ' \"$word\"; {} --version $word "
                 ">out 2>&1; status=$?; grep -v 'no longer supported' out | head -n 1 | sed "
                 "'s/^etcd Version.*/taken/'; "
                 "echo \"status $status\"; done <'{}'",
                 program, file));
  return result.out;
}

TEST_P(AgainstUpstreamRelease, EveryFlagAcceptsAndRejectsTheSameValuesAsUpstreamEtcd) {
  const TempDirectory scratch("flags");
  std::filesystem::create_directories(scratch / "here");
  std::filesystem::current_path(scratch / "here");
  {
    std::ofstream flags_file(scratch / "words");
    for (const etcd::EtcdFlag& row : etcd::flag_rows()) {
      if (row.name == "version" || row.name.starts_with("test.")) continue;
      for (const char* value : {"", "=", "=nonsense", "=-1", "=12", "=5s", "=true"}) {
        flags_file << "--" << row.name << value << "\n";
      }
    }
  }

  std::istringstream theirs(answers_to_arguments("'" + upstream() + "'", scratch / "words"));
  std::istringstream ours_too(answers_to_arguments(ours(), scratch / "words"));
  std::filesystem::current_path(std::filesystem::temp_directory_path());

  std::size_t lines = 0;
  std::string before;
  for (std::string expected, found; std::getline(theirs, expected); ++lines) {
    ASSERT_TRUE(std::getline(ours_too, found)) << expected;
    EXPECT_EQ(found, expected) << before;
    before = expected;
  }
  EXPECT_GT(lines, 1'000U);
}

// The reason that a log gives, in whatever form.
std::string reason_in(const std::string& log) {
  static const std::regex json(R"re("error":"((?:[^"\\]|\\.)*)")re");
  static const std::regex plain(R"(error verifying flags, (.*)\. See 'etcd --help'\.)");
  static const std::regex fatal(R"( C \| etcdmain: (.*))");
  std::smatch found;
  for (const std::regex* form : {&json, &plain, &fatal}) {
    if (std::regex_search(log, found, *form)) return found[1];
  }
  return log;
}

// Starts that are refused, whatever there is in the folder.
constexpr std::array kRefused{
    "--heartbeat-interval 0",
    "--election-timeout 400",
    "--election-timeout 60000",
    "--listen-client-urls http://127.0.0.1:1",
    "--listen-peer-urls http://example.com:1",
    "--auto-compaction-mode foo",
    "--auto-compaction-retention xyz",
    "--logger foo",
    "--name other --initial-cluster a=http://127.0.0.1:1",
    "--initial-cluster garbage",
    "--log-outputs default,stderr",
    "--experimental-enable-lease-checkpoint-persist",
    "--listen-peer-urls https://127.0.0.1:20380",
    "--listen-peer-urls http://127.0.0.1:20380 --listen-client-urls https://127.0.0.1:20379 "
    "--advertise-client-urls https://127.0.0.1:20379",
    "--config-file nosuch",
    "--config-file .",
    "nonsense",
};

TEST_P(AgainstUpstreamRelease, InvalidStartupFlagsFailWithTheSameMessageAndStatusAsUpstreamEtcd) {
  ASSERT_TRUE(reserve_default_ports());
  const TempDirectory scratch("refused");
  for (const char* flags : kRefused) {
    const auto run = [&](const std::string& program) {
      const std::string here = scratch / "here";
      const ProcessResult result =
          shell(text("rm -rf '{0}' && mkdir -p '{0}' && cd '{0}' && timeout 20 {1} {2}", here,
                     program, flags));
      return text("{}, status {}", reason_in(result.out), result.status);
    };
    EXPECT_EQ(run(ours()), run("'" + upstream() + "'")) << flags;
  }
}

INSTANTIATE_TEST_SUITE_P(Releases, AgainstUpstreamRelease,
                         testing::Values(kDebians, "3.5.21", "3.6.4"), [](const auto& release) {
                           std::string name = release.param;
                           std::ranges::replace(name, '.', '_');
                           return "v" + name;
                         });

}  // namespace
}  // namespace orrery::upstream
