// Triggers the bugs of Debian's etcd release from outside, and tests that Orrery has them only with that release's
// preset.
//   note:    a bug that needs precise timing or a snapshot transfer has only a script in labs/museum.
#include <array>
#include <memory>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/text.h"
#include "script/console/interpreter.h"
#include "script/console/syntax/parser.h"
#include "tests/stock/stock.h"
#include "tests/tools/serve/reserved_port.h"

namespace orrery::upstream {
namespace {

class KnownBugs : public BesideStock {};

using Lines = std::vector<std::string>;

constexpr const char* kAsDebian = "--preset v3.4.23";
constexpr const char* kFixedPreset = "--preset fixed";

// Returns what the last line prints on an Orrery cluster, including the next two seconds.
std::string on_ours(const std::string& cluster, const Lines& lines) {
  script::Interpreter interpreter;
  const auto run = [&](const std::string& line) {
    const auto command = script::parse_command_text("t.crank", line);
    EXPECT_TRUE(command) << command.error().detail;
    return script::output_of(interpreter.execute(*command));
  };
  run("cluster " + cluster);
  run("until leader != none within 5s");
  std::string last;
  for (const std::string& line : lines) last = run(line);
  return last + run("run 2s");
}

// What one etcdctl hears that watches, line by line, half a second after each.
std::string watch_output(const Upstream& etcd, const Lines& lines) {
  std::string typed;
  for (const std::string& line : lines) typed += text("printf '{}\\n'; sleep 0.5; ", line);
  return shell(text("( {} sleep 1 ) | ETCDCTL_API=3 timeout 60 '{}' --endpoints={} watch -i "
                    "2>/dev/null",
                    typed, program_of(kDebians, "etcdctl"), etcd.endpoint()))
      .out;
}

// B1
TEST_F(KnownBugs, BothMissTheDeletionInAWatchFromTheCompactedRevision) {
  const TempDirectory scratch("defects-b1");
  const Upstream etcd({.data_dir = scratch / "n1", .peer_url = "", .more = {}});
  ASSERT_TRUE(etcd.healthy()) << etcd.log();
  Lines story{"put k 1", "put k 2", "put k 3", "del k", "put k 4", "compact 5"};
  for (const std::string& line : story) (void)etcd.etcdctl(line);
  (void)shell("sleep 1");
  const std::string upstream = watch_output(etcd, {"watch k --rev=5"});

  story.insert(story.end(), {"settle", "watch k --rev=5 --name w"});
  EXPECT_EQ(upstream, "PUT\nk\n4\n");
  EXPECT_EQ(on_ours(text("1 {}", kAsDebian), story), upstream);
  EXPECT_EQ(on_ours(text("1 {}", kFixedPreset), story), "DELETE\nk\n\n" + upstream);
}

// B8
TEST_F(KnownBugs, BothGiveOneTransactionTwoOutcomes) {
  const TempDirectory scratch("defects-b8");
  std::array<std::string, 3> urls;
  std::string all = "--initial-cluster=";
  for (std::size_t i = 0; i < urls.size(); ++i) {
    urls.at(i) = "http://" + net::testing::reserve_address();
    all += text("{}n{}={}", i == 0 ? "" : ",", i + 1, urls.at(i));
  }
  std::vector<std::unique_ptr<Upstream>> members;
  for (std::size_t i = 0; i < urls.size(); ++i) {
    const std::string name = text("n{}", i + 1);
    members.push_back(std::make_unique<Upstream>(Options{.name = name,
                                                         .data_dir = scratch / name,
                                                         .peer_url = urls.at(i),
                                                         .listens_there = true,
                                                         .more = {all}}));
  }
  for (const auto& one : members) ASSERT_TRUE(one->healthy()) << one->log();
  (void)members[0]->etcdctl("put k1 1");
  // The second member is asked: a read of what is still to come, and a write.
  const ProcessResult refused = members[1]->etcdctl("txn", "\nget k1 --rev=100\nput k2 x\n\n\n");
  EXPECT_NE(refused.out.find("future revision"), std::string::npos) << refused.out;
  (void)shell("sleep 1");
  std::string upstream;
  for (const auto& one : members) upstream += text("{}\n", one->revision());

  EXPECT_EQ(upstream, "3\n2\n3\n");
  const auto revisions = [](const char* as) {
    std::string out;
    for (int no = 1; no <= 3; ++no) {
      out +=
          on_ours(text("3 {}", as),
                  {"settle", "put k1 1",
                   R"(txn --endpoints=n2 if version("none") = "0" then get k1 --rev=100; put k2 x)",
                   "settle", text("print rev(n{})", no)});
    }
    return out;
  };
  EXPECT_EQ(revisions(kAsDebian), upstream);
  EXPECT_EQ(revisions(kFixedPreset), "2\n2\n2\n");
}

// B11
TEST_F(KnownBugs, BothSendAFutureWatchProgressBelowItsStart) {
  const TempDirectory scratch("defects-b11");
  const Upstream etcd({.data_dir = scratch / "n1", .peer_url = "", .more = {}});
  ASSERT_TRUE(etcd.healthy()) << etcd.log();
  (void)etcd.etcdctl("put a 1");
  const std::string upstream = watch_output(etcd, {"watch a --rev=10", "progress"});

  const Lines story{"put a 1", "watch a --rev=10 --name w", "settle", "progress w"};
  EXPECT_EQ(upstream, "progress notify: 2\n");
  EXPECT_EQ(on_ours(text("1 {}", kAsDebian), story), upstream);
  EXPECT_EQ(on_ours(text("1 {}", kFixedPreset), story), "");
}

// B14
TEST_F(KnownBugs, BothSendNothingToAWatchFromRevisionMinusOne) {
  const TempDirectory scratch("defects-b14");
  const Upstream etcd({.data_dir = scratch / "n1", .peer_url = "", .more = {}});
  ASSERT_TRUE(etcd.healthy()) << etcd.log();
  for (const char* line : {"put a 1", "put a 2"}) (void)etcd.etcdctl(line);
  const std::string upstream = watch_output(etcd, {"watch a --rev=-1"});

  const Lines story{"put a 1", "put a 2", "watch a --rev=-1 --name w"};
  EXPECT_EQ(upstream, "");
  EXPECT_EQ(on_ours(text("1 {}", kAsDebian), story), upstream);
  EXPECT_NE(on_ours(text("1 {}", kFixedPreset), story), upstream);
}

}  // namespace
}  // namespace orrery::upstream
