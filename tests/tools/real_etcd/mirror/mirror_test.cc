// Tests `orrery mirror-script`, which plays a script against upstream etcd or `orrery serve` and compares each response
// with the model's.
#include <algorithm>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/text.h"
#include "cli/mirror/compare_with_etcd.h"
#include "platform/files.h"
#include "real_etcd/mirror/mirrorable_commands.h"
#include "script/console/syntax/script.h"
#include "tests/stock/stock.h"
#include "tests/tools/serve/programs.h"
#include "tests/tools/serve/reserved_port.h"

namespace orrery::net {
namespace {

using testing::Output;
using testing::Serving;
using testing::shell;
using testing::TempDirectory;

Output mirror(const std::string& file, const std::string& endpoints, const std::string& more = "") {
  return shell(std::string("'") + ORRERY_PROGRAM + "' mirror-script '" + file + "' --endpoints " +
               endpoints + " " + more);
}

std::string plain(const std::string& url) {
  const std::size_t at = url.find("//");
  return at == std::string::npos ? url : url.substr(at + 2);
}

// A script of this test's own, in a file.
class MirrorCommand : public ::testing::Test {
 protected:
  void SetUp() override { std::filesystem::create_directories(folder_.path()); }

  std::string script(const std::string& lines) const {
    const std::string file = folder_.path() + "/script.crank";
    EXPECT_TRUE(platform::write_file(file, lines));
    return file;
  }

  TempDirectory folder_;
};

// All scripts of tests/golden and labs.
std::vector<std::string> all_scripts() {
  std::vector<std::string> out;
  const std::string root = ORRERY_SOURCE_DIR;
  for (const std::string folder : {"/tests/golden", "/labs"}) {
    for (const auto& entry : std::filesystem::recursive_directory_iterator(root + folder)) {
      const bool is_nested =
          folder == "/tests/golden" && entry.path().parent_path() != root + folder;
      if (entry.path().extension() == ".crank" && !is_nested) out.push_back(entry.path().string());
    }
  }
  return out;
}

// How long it takes about: the time that it lets pass, and calls by the hundred. units: seconds
std::int64_t time_limit_for(const script::Command& command) {
  if (const auto* run = script::arguments_of(command.body, "run")) {
    return run->duration("DURATION")->value() / seconds(1).value();
  }
  const auto* repeat = script::arguments_of(command.body, "repeat");
  return repeat == nullptr ? 0 : repeat->integer("COUNT", 0) / 100;
}

// Returns the script's cluster, or nothing if the script has more than client commands, uses bugs or takes long.
// Scripts with a quota are excluded too, because file sizes depend on timing.
std::optional<script::Cluster> cluster_command_of(const std::string& file) {
  const auto contents = platform::read_file(file);
  const auto script = contents ? script::read_script(file, *contents) : fail(contents.error());
  const auto all = script ? real_etcd::unrolled_commands(*script) : fail(script.error());
  if (!all || real_etcd::first_unmapped(*all) != nullptr) return std::nullopt;
  constexpr std::int64_t kLongest = 15;
  std::int64_t timeout = 0;
  script::Cluster out;
  for (const script::ScriptBlock& block : script->blocks) {
    for (const script::Command& command : block.commands) {
      if (const auto* cluster = get_if<script::Cluster>(&command.body)) out = *cluster;
      timeout += time_limit_for(command);
    }
  }
  const bool has_known_bugs = !out.preset.empty() || !out.bugs.empty();
  const bool has_quota =
      std::ranges::count(out.flags, "quota-backend-bytes", &server::ServerFlag::name) > 0;
  const bool is_left_out = has_known_bugs || has_quota || timeout > kLongest;
  return is_left_out ? std::nullopt : std::optional(out);
}

bool wants_release(const script::Cluster& cluster, std::string_view line) {
  return cluster.version.empty() || cluster.version.starts_with(line);
}

class MirrorOnUpstreamEtcd : public MirrorCommand {
 protected:
  void SetUp() override {
    if (const std::string why = upstream::unavailable(); !why.empty()) GTEST_SKIP() << why;
    MirrorCommand::SetUp();
  }

  static upstream::Options options(const upstream::TempDirectory& place, const std::string& name) {
    upstream::Options out;
    out.data_dir = place / name;
    return out;
  }
};

TEST_F(MirrorOnUpstreamEtcd, UpstreamEtcdAnswersShortClientOnlyScriptsAsTheSimulatorDoes) {
  std::size_t played = 0;
  for (const std::string& file : all_scripts()) {
    const auto cluster = cluster_command_of(file);
    if (!cluster || !wants_release(*cluster, "v3.4")) continue;
    SCOPED_TRACE(file);
    const upstream::TempDirectory place("mirror");
    const upstream::Upstream upstream(options(place, "etcd"));
    ASSERT_TRUE(upstream.healthy()) << upstream.log();

    const Output result = mirror(file, plain(upstream.endpoint()), "--quiet");

    EXPECT_EQ(result.status, 0) << result.output;
    EXPECT_NE(result.output.find("different: 0,"), std::string::npos) << result.output;
    ++played;
  }
  EXPECT_GE(played, 4U);
}

// Upstream 3.4.23 has this bug (etcd #18089), so only the model with the bug agrees with it.
TEST_F(MirrorOnUpstreamEtcd, ABugOfTheRealClusterIsADifferenceUnlessTheModelHasItToo) {
  const std::string story =
      "until leader != none within 5s\nput a 1\ndel a\nput b 1\ncompact 3 --physical\n"
      "watch a --rev=3\nput a 2\n";
  for (const bool has_it : {true, false}) {
    const upstream::TempDirectory place("mirror");
    const upstream::Upstream upstream(options(place, "etcd"));
    ASSERT_TRUE(upstream.healthy()) << upstream.log();
    const std::string cluster = std::string("cluster 1 --as v3.4.23") +
                                (has_it ? " --bug compact_drops_tombstone_at_rev\n" : "\n");

    const Output result = mirror(script(cluster + story), plain(upstream.endpoint()));

    EXPECT_EQ(result.status, has_it ? 0 : 1) << result.output;
    if (has_it) continue;
    EXPECT_NE(result.output.find("   7 watch a --rev=3 (2 line(s) received)\n     DIFFERS\n"),
              std::string::npos)
        << result.output;
    EXPECT_NE(result.output.find("! events: type: DELETE"), std::string::npos) << result.output;
  }
}

TEST_F(MirrorCommand, OrrerysRealServersAnswerScriptsAsTheSimulatorDoes) {
  std::size_t played = 0;
  for (const std::string& file : all_scripts()) {
    const auto cluster = cluster_command_of(file);
    if (!cluster) continue;
    SCOPED_TRACE(file);
    std::string flags = "--members " + std::to_string(cluster->members) + " --listen-client-port 0";
    for (std::uint32_t no = 2; no <= cluster->members; ++no) flags += ",0";
    if (!cluster->version.empty()) flags += " --as " + cluster->version;
    const Serving serving(flags);

    const Output result = mirror(file, serving.endpoints(), "--quiet");

    EXPECT_EQ(result.status, 0) << result.output;
    ++played;
  }
  EXPECT_GE(played, 6U);
}

TEST_F(MirrorCommand, KvLeaseClusterMaintenanceAndAuthCallsAreCompared) {
  const Serving serving("--as v3.5.9 --members 3 --listen-client-port 0,0,0");
  const Output result = mirror(
      script(
          "cluster 3 --as v3.5.9\nuntil leader != none within 5s\nput a 1\nput a 2 --prev-kv\n"
          "get a --rev=2\nget a --rev=99\ndel none\ntxn if value(\"a\") = \"2\" then put b 1; get "
          "a "
          "else del a\nlease grant 100\nlease list\nput --lease=77 c 1\nlease revoke 77\nmember "
          "list\n"
          "endpoint status --cluster\nendpoint hashkv --cluster\nendpoint health\ndefrag "
          "--cluster\n"
          "alarm list\nalarm disarm\ncompact 3\nget a --rev=2\nmember remove 1234\nrole add r\n"
          "role grant-permission r read a\nuser add bob:b\nuser grant-role bob r\nuser list\n"
          "user add root:pw\nauth enable\nget a --user bob:b\nput a 3 --user bob:b\nget a --user "
          "bob:no\n"
          "put a 3\nuser get bob --user root:pw\nauth disable --user root:pw\nrepeat 3 put r% %\n"
          "put big 1 &\nget --prefix r\n"),
      serving.endpoints());

  EXPECT_EQ(result.status, 0) << result.output;
  EXPECT_NE(result.output.find("compared: 44,"), std::string::npos) << result.output;
}

// 3.4 has no method for the second line, and later releases do.
TEST_F(MirrorCommand, AScriptThatNamesNoReleaseIsSimulatedAsTheRealClustersRelease) {
  const Serving serving("--as v3.4.23 --listen-client-port 0");

  const Output result = mirror(script("put a 1\nauth status\n"), serving.endpoints());

  EXPECT_EQ(result.status, 0) << result.output;
  EXPECT_NE(result.output.find("   2 auth status\n     same\n"), std::string::npos)
      << result.output;
}

TEST_F(MirrorCommand, EventsAreComparedInTheirOrderWhenAWatchEnds) {
  const Serving serving("--listen-client-port 0");
  const Output result =
      mirror(script("cluster 1\nsettle\nwatch k --prefix --name w1\nput k1 1\nput k2 2\ndel k1\n"
                    "watch k --prefix --rev=1 --prev-kv --name w2\ntxn if version(\"z\") = \"0\" "
                    "then put k3 3; put k4 4\ncancel w1\n"
                    "put k5 5\ncompact 4\nwatch k --prefix --rev=2 --name w3\n"),
             serving.endpoints());

  EXPECT_EQ(result.status, 0) << result.output;
  EXPECT_NE(result.output.find("(5 line(s) received)"), std::string::npos) << result.output;
  EXPECT_NE(result.output.find("(6 line(s) received)"), std::string::npos) << result.output;
  EXPECT_NE(result.output.find("--name=w3 (1 line(s) received)"), std::string::npos)
      << result.output;
}

// Each `cancel` waits 200 ms for surplus events, so the real cluster falls behind the simulated time.
std::string slow_commands(int count) {
  std::string out;
  for (int i = 0; i < count; ++i) out += text("watch k --name w{0}\ncancel w{0}\n", i);
  return out;
}

TEST_F(MirrorCommand, SlowCommandsBeforeAGrantDoNotShortenTheWaitForTheLeaseToExpire) {
  const Serving serving("--listen-client-port 0");
  const std::string lines = slow_commands(30) + "lease grant 2\nrun 4s\nlease list\n";

  const Output result = mirror(script(lines), serving.endpoints(), "--quiet");

  EXPECT_EQ(result.status, 0) << result.output;
}

TEST_F(MirrorCommand, SlowCommandsBeforeARenewalDoNotShortenTheWaitForTheLeaseToExpire) {
  const Serving serving("--listen-client-port 0");
  const std::string lines =
      "lease grant 12\n" + slow_commands(20) + "lease keep-alive L1 --once\nrun 14s\nlease list\n";

  const Output result = mirror(script(lines), serving.endpoints(), "--quiet");

  EXPECT_EQ(result.status, 0) << result.output;
}

TEST_F(MirrorCommand, AMismatchIsReportedWithTheScriptLineAndBothResponses) {
  const Serving serving("--listen-client-port 0");
  EXPECT_EQ(mirror(script("cluster 1\nput a 1\ndel a\n"), serving.endpoints()).status, 0);

  const Output result =
      mirror(script("cluster 1\nput b 1\nget a --rev=2\n"), serving.endpoints(), "--quiet");

  EXPECT_EQ(result.status, 1) << result.output;
  EXPECT_NE(result.output.find("   2 put b 1\n     DIFFERS\n"), std::string::npos) << result.output;
  EXPECT_NE(result.output.find("! header: revision: 2"), std::string::npos) << result.output;
  EXPECT_NE(result.output.find("| kvs: key: \"a\""), std::string::npos) << result.output;
  EXPECT_NE(result.output.find("responses and watches compared: 2, different: 2,"),
            std::string::npos)
      << result.output;
}

TEST_F(MirrorCommand, AScriptThatInjectsAFaultIsRefusedBeforeAnythingIsSent) {
  const Serving serving("--members 3 --listen-client-port 0,0,0");
  for (const std::string line :
       {"crash n1", "cut n2->n3", "cluster 1", "repeat 2 quietly crash n1"}) {
    const Output result =
        mirror(script("cluster 3\nsettle\nput a 1\n" + line + "\nget a\n"), serving.endpoints());

    EXPECT_EQ(result.status, 3) << result.output;
    EXPECT_NE(result.output.find("script.crank:4: "), std::string::npos) << result.output;
    EXPECT_EQ(result.output.find("same"), std::string::npos) << result.output;
  }
  EXPECT_EQ(mirror(script("cluster 3\nget a\n"), serving.endpoints()).status, 0);
}

TEST_F(MirrorCommand, CommandsUnderQuietlyAreSentAndInspectionCommandsAreReportedAsSkipped) {
  const Serving serving("--listen-client-port 0");
  const Output result = mirror(script("cluster 1\nsettle\nquietly put a 1\nget a\nprint n1.rev\n"),
                               serving.endpoints(), "--quiet");

  EXPECT_EQ(result.status, 0) << result.output;
  for (const char* line :
       {"   5 print n1.rev\n     left out: it only inspects the simulation",
        "responses and watches compared: 2, different: 0, commands skipped: 3"}) {
    EXPECT_NE(result.output.find(line), std::string::npos) << line << " in\n" << result.output;
  }
}

TEST_F(MirrorCommand, AWaitThatIsTooLongStopsTheScript) {
  const Serving serving("--listen-client-port 0");
  const Output result = mirror(script("cluster 1\nput a 1\nrun 2m\nget a\n"), serving.endpoints());

  EXPECT_EQ(result.status, 3) << result.output;
  EXPECT_NE(result.output.find("and the limit is 60 s"), std::string::npos) << result.output;
}

TEST_F(MirrorCommand, TheLockAndElectCommandsAreComparedRpcByRpc) {
  const Serving serving("--listen-client-port 0");
  const Output result =
      mirror(script("cluster 1\nsettle\nlock m --name a\nlock m --name b &\nget m --prefix\n"
                    "cancel a\nrun 1s\nget m --prefix\nelect e me --name c\nlease grant 5\nrun 3s\n"
                    "lease list\ncancel b\ncancel c\nget --prefix ''\n"),
             serving.endpoints());

  EXPECT_EQ(result.status, 0) << result.output;
  for (const char* line : {"lock m --name=a: /etcdserverpb.Lease/LeaseGrant\n     same",
                           "lock m --name=b: /etcdserverpb.KV/Txn\n     same",
                           "elect e me --name=c: /etcdserverpb.KV/Txn\n     same"}) {
    EXPECT_NE(result.output.find(line), std::string::npos) << line << " in\n" << result.output;
  }
}

TEST_F(MirrorCommand, TheUserFlagAuthenticatesCallsThatNameNoUser) {
  const Serving serving("--as v3.4.23 --listen-client-port 0");
  const std::string enable =
      "cluster 1 --as v3.4.23\nuser add root:pw\nuser grant-role root root\n"
      "auth enable\n";
  EXPECT_EQ(mirror(script(enable), serving.endpoints()).status, 0);
  const std::string story = script("cluster 1 --as v3.4.23\nput a 1\nget a\n");

  const Output as_nobody = mirror(story, serving.endpoints());
  EXPECT_EQ(as_nobody.status, 2) << as_nobody.output;
  EXPECT_NE(
      as_nobody.output.find("(n1: etcdserver: user name is empty), so the script was not sent"),
      std::string::npos)
      << as_nobody.output;
  const Output as_root = mirror(story, serving.endpoints(), "--user root:pw");
  EXPECT_EQ(as_root.status, 0) << as_root.output;
}

TEST_F(MirrorCommand, AFailureToStartGivesItsReason) {
  const std::string silent = testing::reserve_address();
  const Output missing = mirror("/nonexistent.crank", silent);
  EXPECT_EQ(missing.status, 2);
  EXPECT_NE(missing.output.find("/nonexistent.crank"), std::string::npos) << missing.output;
  const Output unreadable = mirror(script("put a\n"), silent);
  EXPECT_EQ(unreadable.status, 2);
  EXPECT_NE(unreadable.output.find("script.crank:1"), std::string::npos) << unreadable.output;
  const Output nobody = mirror(script("put a 1\n"), silent);
  EXPECT_EQ(nobody.status, 2);
  EXPECT_NE(nobody.output.find("--endpoints " + silent), std::string::npos) << nobody.output;
}

}  // namespace
}  // namespace orrery::net
