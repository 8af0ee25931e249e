// Tests that from etcd 3.5 on, a typed password appears in no world, disk or saved run. etcd 3.4 stores it.
#include <gtest/gtest.h>

#include "auth/bcrypt.h"
#include "script/console/interpreter.h"
#include "script/console/syntax/parser.h"
#include "script/requests/password_hashing.h"
#include "script/runs/run_file.h"

namespace orrery::script {
namespace {

class Talk {
 public:
  explicit Talk(const std::string& version) {
    run("cluster 1 --seed 3 --as " + version);
    run("settle");
  }

  std::string run(const std::string& line) {
    const auto command = parse_command_text("t", line);
    EXPECT_TRUE(command) << command.error().detail;
    if (!command) return {};
    const Outcome outcome = interpreter.execute(*command);
    EXPECT_FALSE(outcome.error) << line << ": " << outcome.error->detail;
    return output_of(outcome);
  }

  bool disk_holds(const std::string& word) const {
    const disk::Disk& disk = interpreter.world().member(1).disk();
    for (const std::string& path : disk.paths()) {
      const auto bytes = disk.read(path, 0, disk.size(path).value_or(0));
      if (bytes && std::string(bytes->begin(), bytes->end()).find(word) != std::string::npos) {
        return true;
      }
    }
    return false;
  }

  Interpreter interpreter;
};

Talk with_users(const std::string& version) {
  Talk talk(version);
  talk.run("user add root:topsecret");
  talk.run("user grant-role root root");
  talk.run("user add alice --new-user-password=wonderland");
  talk.run("auth enable");
  talk.run("put a 1 --user root:topsecret");
  talk.run("user passwd alice looking-glass --user root:topsecret");
  talk.run("run 1s");
  return talk;
}

TEST(Secrets, NoPasswordIsInASavedRunOrOnADisk) {
  for (const std::string version : {"v3.5.29", "v3.6.0"}) {
    const Talk talk = with_users(version);
    const std::string saved = to_text(record(talk.interpreter.timeline()));
    for (const std::string word : {"topsecret", "wonderland", "looking-glass"}) {
      EXPECT_EQ(saved.find(word), std::string::npos) << word;
      EXPECT_FALSE(talk.disk_holds(word)) << word;
    }
  }
}

TEST(Secrets, AHashedPasswordStillLogsIn) {
  Talk talk = with_users("v3.6.0");

  EXPECT_EQ(talk.run("get a --user root:topsecret"), "a\n1\n");
  EXPECT_EQ(talk.run("get a --user root:guess"),
            "Error: etcdserver: authentication failed, invalid user ID or password\n");
  EXPECT_EQ(talk.run("get a --user alice:looking-glass"), "Error: etcdserver: permission denied\n");
  EXPECT_EQ(talk.run("get a --user alice:wonderland"),
            "Error: etcdserver: authentication failed, invalid user ID or password\n");
}

TEST(Secrets, ARunWithLoginsReplaysToTheSameDigests) {
  const Talk talk = with_users("v3.6.0");
  const SavedRun saved = record(talk.interpreter.timeline());

  const auto again = replay("t", saved);

  ASSERT_TRUE(again) << again.error().detail;
  EXPECT_EQ(again->world().digest(), talk.interpreter.world().digest());
}

TEST(Secrets, Etcd34WritesPlaintextPasswordsToDisk) {
  const Talk talk = with_users("v3.4.23");

  EXPECT_TRUE(talk.disk_holds("topsecret"));
  EXPECT_TRUE(talk.disk_holds("looking-glass"));
}

TEST(Secrets, HashingAPasswordTwiceChangesNothing) {
  const Talk talk("v3.6.0");
  const auto typed = parse_command_text("t", "put a 1 --user alice:pw");
  ASSERT_TRUE(typed);

  const auto once = without_passwords(typed->body, talk.interpreter.world());
  ASSERT_TRUE(once);
  const auto twice = without_passwords(*once, talk.interpreter.world());

  ASSERT_TRUE(twice);
  EXPECT_EQ(*once, *twice);
  const std::string user = get<PlainCommand>(*once).arguments.text("--user");
  constexpr std::string_view kStart = "alice:bcrypt:";
  ASSERT_TRUE(user.starts_with(kStart)) << user;
  EXPECT_TRUE(auth::is_hash(user.substr(kStart.size())));
}

TEST(Secrets, APasswordOverBcryptsLimitOf72BytesIsAnError) {
  Talk talk("v3.6.0");
  const auto command = parse_command_text("t", "user add bob:" + std::string(80, 'x'));
  ASSERT_TRUE(command);

  const Outcome outcome = talk.interpreter.execute(*command);

  ASSERT_TRUE(outcome.error);
  EXPECT_NE(outcome.error->detail.find("72 bytes"), std::string::npos);
}

TEST(Secrets, ALoginMayUseAPasswordLongerThanBcryptsLimit) {
  const Talk talk("v3.6.0");
  const auto typed = parse_command_text("t", "get a --user bob:" + std::string(80, 'x'));
  ASSERT_TRUE(typed);
  const rpc::Request login =
      rpc::AuthRequest(rpc::AuthenticateRequest{.name = "bob", .password = std::string(80, 'x')});

  EXPECT_TRUE(without_passwords(typed->body, talk.interpreter.world()));
  EXPECT_TRUE(without_passwords(login, talk.interpreter.world()));
}

TEST(Secrets, APasswordGivenWithTheNoPasswordFlagIsNotInTheSavedRun) {
  Talk talk("v3.6.0");
  talk.run("user add bob --no-password --new-user-password=topsecret");

  const SavedRun saved = record(talk.interpreter.timeline());

  EXPECT_EQ(to_text(saved).find("topsecret"), std::string::npos);
}

TEST(Secrets, CommandLinesThatContainAPasswordAreDetected) {
  EXPECT_TRUE(names_a_password("user add bob:pw"));
  EXPECT_TRUE(names_a_password("get a --user bob:pw"));
  EXPECT_FALSE(names_a_password("put user bob"));
}

}  // namespace
}  // namespace orrery::script
