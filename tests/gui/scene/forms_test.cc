// Tests that the forms produce commands that run, quote what users type, and are enough to reproduce etcd's bugs.
#include "gui/scene/actions/forms.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "gui/scene/actions/line_forms.h"
#include "gui/scene/queries/member_release.h"
#include "script/console/interpreter.h"
#include "script/console/syntax/parser.h"

namespace orrery::scene {
namespace {

using CommandLines = std::vector<std::string>;

class Forms : public testing::Test {
 protected:
  void SetUp() override { submit("cluster"); }

  std::string run(const std::string& line) {
    const auto command = script::parse_command_text("test", line);
    if (!command) return ADD_FAILURE() << line << ": " << command.error().detail, "";
    const script::Outcome outcome = interpreter_.execute(*command, line);
    if (outcome.error) ADD_FAILURE() << line << ": " << outcome.error->detail;
    return script::output_of(outcome);
  }

  Result<CommandLines> commands(std::string_view id, const FormValues& values = {},
                                const Ref& selected = {}) const {
    return make_form(id, interpreter_.world(), selected).and_then([&](const Form& form) {
      return form_commands(form, values);
    });
  }

  std::string submit(std::string_view id, const FormValues& values = {}) {
    const auto lines = commands(id, values);
    if (!lines) return ADD_FAILURE() << id << ": " << lines.error().detail, "";
    std::string output;
    for (const std::string& line : *lines) output += run(line);
    return output;
  }

  std::string error(std::string_view id, const FormValues& values) const {
    const auto lines = commands(id, values);
    return lines ? "accepted" : lines.error().detail;
  }

  std::vector<FormOption> options(std::string_view id, std::string_view field) const {
    const Form form = make_form(id, interpreter_.world()).value();
    return std::ranges::find(form.fields, field, &FormField::name)->options;
  }

  std::string failure(const std::string& line) {
    const auto outcome =
        interpreter_.execute(script::parse_command_text("test", line).value(), line);
    return outcome.error ? outcome.error->detail : "succeeded";
  }

  const sim::World& world() const { return interpreter_.world(); }

 private:
  script::Interpreter interpreter_;
};

TEST_F(Forms, EveryFormRunsWithItsDefaults) {
  for (const std::string_view id : form_ids()) {
    const std::string output = submit(id);
    EXPECT_EQ(output.find("Error"), std::string::npos) << id << ": " << output;
    if (id == "members") run("member remove n4");  // a learner refuses the maintenance calls
  }
}

TEST_F(Forms, EveryFormOpensAtEveryStepOfAWriteACompactionAndADefragmentation) {
  submit("cluster", {{"size", "1"}});
  submit("put");
  int steps_in_a_commit = 0;
  for (const char* request : {"put a 1 &", "compact 2 &", "defrag &"}) {
    run(request);
    for (int step = 0; step < 80; ++step) {
      run("step");
      if (world().member(1).running().backend.is_committing()) ++steps_in_a_commit;
      for (const std::string_view id : form_ids()) ASSERT_NO_THROW((void)commands(id)) << id;
    }
  }
  EXPECT_GT(steps_in_a_commit, 0);
}

TEST_F(Forms, ShellAndFlagCharactersInAFieldAreTakenLiterally) {
  for (const char* typed :
       {"a b",  "--prefix", "-1",   "#x",      "&",    "x &", "a;crash n1", "\"",
        "it's", "\\",       "a\nb", "$HOME",   "`id`", "|",   "a|b",        ">",
        "50%",  "{x}",      "“x”",  "—prefix", "日本", "if"}) {
    EXPECT_EQ(submit("put", {{"key", typed}, {"value", typed}}), "OK\n") << typed;
    EXPECT_EQ(submit("get", {{"key", typed}}), std::string(typed) + "\n" + typed + "\n");
    EXPECT_EQ(submit("txn", {{"key", typed}, {"text", typed}, {"then-value", typed}}),
              "SUCCESS\n\nOK\n")
        << typed;
    EXPECT_EQ(submit("delete", {{"key", typed}}), "1\n") << typed;
  }
}

TEST_F(Forms, ErrorsNameTheField) {
  EXPECT_EQ(error("cluster", {{"size", "10"}}), "Members: enter a whole number from 1 to 9");
  EXPECT_EQ(error("put", {{"key", ""}}), "Key: enter a value");
  EXPECT_EQ(error("put", {{"member", "n1 &"}}), "Send to: choose one of the listed options");
  EXPECT_EQ(error("compact", {{"revision", ""}}), "Revision: enter a whole number, 1 or more");
  EXPECT_EQ(error("watch", {{"scope", "range"}, {"end", "a"}}),
            "Range end: enter a key that sorts after the one in the Key field");
  EXPECT_EQ(error("cluster", {{"flags", "--program=true"}}),
            "etcd flags: enter only etcd server flags, such as --snapshot-count=5");
  EXPECT_EQ(error("restart", {}), "Member: no member can be restarted, because all are running");
  EXPECT_EQ(error("partition", {{"first", "n1"}, {"second", "n1,n2"}}),
            "Group B: n1 cannot be on both sides of the partition");
  EXPECT_EQ(error("partition", {{"first", "n1,n2,n3"}}),
            "Group A: leave at least one member for the other side of the partition");
  EXPECT_TRUE(error("cluster", {{"release", "v3.7"}, {"bugs", "auth_ops_skip_ci_save"}})
                  .starts_with("Bugs: "));
  EXPECT_TRUE(error("nothing", {}).starts_with("there is no form"));
}

TEST_F(Forms, AReleaseComesWithItsBugsUnlessTheyAreSwitchedOff) {
  const std::pair<FormValues, const char*> rows[] = {
      {{}, "cluster 3"},
      {{{"release", " 3.4.3 "}}, "cluster 3 --preset=v3.4.3"},
      {{{"release", "v3.5.16"}, {"known-bugs", ""}}, "cluster 3 --as=v3.5.16"},
      {{{"release", "3.5"}, {"known-bugs", ""}}, "cluster 3 --as=v3.5"},
      {{{"release", "3.4.23"}, {"bugs", "auth_ops_skip_ci_save"}},
       "cluster 3 --preset=v3.4.23 --bug=auth_ops_skip_ci_save"}};
  for (const auto& [values, line] : rows) {
    EXPECT_EQ(commands("cluster", values).value().front(), line);
    EXPECT_EQ(form_of_line(line, world()).value_or(Form()).id, "cluster") << line;
  }
  EXPECT_EQ(form_commands(*form_of_line("cluster 3", world()), {{"release", "3.4.3"}}).value(),
            CommandLines{"cluster 3 --preset=v3.4.3"});
  for (const auto& [typed, advice] : {std::pair("3.4", "enter that too, as in 3.4.23"),
                                      {"3.5.99", "the nearest known release is v3.5.37"},
                                      {"3.3.15", "from 3.4 to 3.7"},
                                      {"3.5.1 --program=true", "from 3.4 to 3.7"}}) {
    const std::string refusal = error("cluster", {{"release", typed}});
    EXPECT_TRUE(refusal.starts_with("etcd release: ") && refusal.contains(advice)) << refusal;
  }
}

TEST_F(Forms, TheClustersTitleSaysWhichReleaseItIsAndWhetherItsBugsAreOn) {
  for (const auto& [line, title] : {std::pair("cluster 3", "etcd v3.6"),
                                    {"cluster 3 --as v3.4", "etcd v3.4, bugs off"},
                                    {"cluster 3 --as v3.4.3", "etcd v3.4.3, bugs off"},
                                    {"cluster 3 --as v3.4.3 --bug 11651", "etcd v3.4.3, 1 bug on"},
                                    {"cluster 3 --preset v3.4.3", "etcd v3.4.3, bugs on"}}) {
    run(line);
    EXPECT_EQ(release_title(world()), title);
  }
  run("crash n1");
  run("restart n1 --preset v3.4.9");
  EXPECT_EQ(release_title(world()), "etcd v3.4.3 and v3.4.9, bugs on");
}

TEST_F(Forms, DefaultsFollowTheSelection) {
  const Ref revision{.kind = Ref::Kind::Revision, .member = 2, .number = 7, .text = "my key"};
  EXPECT_EQ(commands("watch", {}, revision).value(),
            CommandLines{"watch \"my key\" --rev=7 --endpoints=n2"});
  EXPECT_EQ(commands("crash", {}, revision).value(), CommandLines{"crash n2"});
}

TEST_F(Forms, AFaultWithADurationEndsByItself) {
  EXPECT_EQ(commands("crash", {{"member", "n2"}, {"restart", "2s"}}).value(),
            CommandLines{"crash n2 for 2s"});
  EXPECT_EQ(commands("partition", {{"first", "n2"}, {"heal", "500ms"}}).value(),
            CommandLines{"partition n2 for 500ms"});
  EXPECT_EQ(error("partition", {{"heal", "2s; crash n1"}}),
            "Heal it: choose one of the listed options");
  for (const char* restart : {"1", "2s"}) {
    submit("crash", {{"member", "n2"}, {"point", "raftBeforeSave"}, {"restart", restart}});
    const auto starts = world().member(2).restarts();
    run("put a 1 &");
    run("run 5s");
    EXPECT_TRUE(world().member(2).up()) << restart;
    EXPECT_NE(world().member(2).restarts(), starts) << restart;
  }
  submit("partition", {{"first", "n2"}, {"direction", "in"}, {"heal", "2s"}});
  const auto is_cut = [&] {
    return world().network().is_cut(server::member_address(1), server::member_address(2));
  };
  EXPECT_TRUE(is_cut());
  run("run 3s");
  EXPECT_FALSE(is_cut());
  submit("lock");
  EXPECT_EQ(commands("lock", {{"operation", "pause"}, {"resume", "5s"}}).value(),
            CommandLines{"pause lock1 for 5s"});
  submit("lock", {{"operation", "pause"}, {"resume", "5s"}});
}

TEST_F(Forms, ARepeatedPutNumbersItsKeys) {
  submit("put", {{"key", "a b%"}, {"value", "v"}, {"times", "2"}});
  EXPECT_EQ(submit("get", {{"key", "a b"}, {"scope", "prefix"}}), "a b1\nv\na b2\nv\n");
}

TEST_F(Forms, ARestoreRestartsEveryMember) {
  EXPECT_EQ(commands("maintenance", {{"operation", "restore"}, {"bump", "9"}}).value(),
            (CommandLines{"snapshot restore backup.db --bump-revision=9 --mark-compacted",
                          "restart n1", "restart n2", "restart n3", "settle election"}));
}

TEST_F(Forms, TheAuthFormGrantsARangeThatExcludesItsEnd) {
  submit("auth", {{"operation", "grant"}, {"key", "a"}, {"end", "c"}});
  EXPECT_EQ(submit("put", {{"key", "b"}, {"login", "bob"}}), "OK\n");
  EXPECT_NE(submit("put", {{"key", "c"}, {"login", "bob"}}).find("permission denied"),
            std::string::npos);
  EXPECT_EQ(error("auth", {{"operation", "grant"}, {"prefix", "1"}, {"end", "z"}}),
            "Or range end: leave this empty if the key is a prefix");
}

TEST_F(Forms, PartitionsIntoGroupsOrOneWay) {
  EXPECT_EQ(commands("partition", {{"first", "n2"}}).value(), CommandLines{"partition n2"});
  EXPECT_EQ(commands("partition", {{"first", "n2"}, {"second", "n3"}}).value(),
            CommandLines{"partition n2 | n3 | n1"});
  EXPECT_EQ(commands("partition", {{"first", "n2"}, {"direction", "in"}}).value(),
            CommandLines{"partition --one-way n1 n3 | n2"});
}

TEST_F(Forms, EveryRequestFormButTheWorkloadPassesTheChosenMemberAndUserAsFlags) {
  submit("auth");
  for (const RequestMenuEntry& entry : request_menu()) {
    if (entry.form == "workload") continue;
    const CommandLines lines = commands(entry.form, {{"member", "n2"}, {"login", "alice"}}).value();
    EXPECT_TRUE(std::ranges::any_of(lines, [](const std::string& line) {
      return line.find(" --endpoints=n2 --user=alice:secret") != std::string::npos;
    })) << entry.form;
  }
}

TEST_F(Forms, TheAuthFormGrantsANewUserAccessAndSkipsStepsAlreadyDone) {
  const FormValues grant{
      {"operation", "grant"}, {"user", "b o b"}, {"key", "/a/"}, {"prefix", "1"}};
  EXPECT_EQ(submit("auth", grant).find("Error"), std::string::npos);
  EXPECT_EQ(submit("put", {{"key", "/a/1"}, {"login", "b o b"}}), "OK\n");
  EXPECT_EQ(submit("put", {{"key", "/b/1"}, {"login", "b o b"}}),
            "Error: etcdserver: permission denied\n");
  EXPECT_EQ(commands("auth", grant).value().size(), 1U);

  submit("auth", {{"operation", "remove"}});  // the first choice is the permission
  EXPECT_EQ(submit("put", {{"key", "/a/1"}, {"login", "b o b"}}),
            "Error: etcdserver: permission denied\n");
  EXPECT_EQ(submit("auth", {{"operation", "disable"}}), "Authentication Disabled\n");
  EXPECT_EQ(submit("auth", {{"operation", "enable"}}), "Authentication Enabled\n");
}

TEST_F(Forms, LeasesAreGrantedRenewedAndRevokedByName) {
  submit("lease", {{"keys", "a b"}});
  submit("put", {{"key", "c"}, {"lease", "L1"}});
  submit("lease", {{"operation", "keep-alive"}});
  run("run 15s");
  EXPECT_NE(submit("lease", {{"operation", "timetolive"}}).find("keys([a b c])"),
            std::string::npos);
  submit("lease", {{"operation", "stop"}});
  EXPECT_EQ(submit("lease", {{"operation", "renew"}}).find("Error"), std::string::npos);
  submit("lease", {{"operation", "revoke"}});
  EXPECT_EQ(submit("get", {{"key", ""}, {"scope", "prefix"}}), "");
}

TEST_F(Forms, ReleasingALockPassesItToTheNextClient) {
  EXPECT_TRUE(submit("lock").starts_with("/locks/job/"));
  EXPECT_EQ(submit("lock"), "");
  EXPECT_TRUE(submit("lock", {{"operation", "release"}}).starts_with("/locks/job/"));
}

TEST_F(Forms, MembersAreAddedPromotedMadeLeaderAndRemovedByName) {
  submit("members");
  run("expect n1.learners == [n4]");
  submit("members");
  run("expect n1.voters == [n1, n2, n3, n4]");
  submit("members", {{"operation", "move"}, {"successor", "n4"}});
  run("expect leader == n4");
  submit("members", {{"operation", "remove"}, {"removed", "n2"}});
  run("expect n4.voters == [n1, n3, n4]");
}

TEST_F(Forms, TheCompactFormOffersOnlyReachableCrashPoints) {
  for (const int puts : {0, 1, 3}) {
    for (const bool has_compacted : {false, true}) {
      const auto set_up = [&] {
        submit("cluster", {{"size", "1"}});
        if (has_compacted) submit("put"), submit("compact");
        for (int i = 0; i < std::max(puts, has_compacted ? 1 : 0); ++i) submit("put");
      };
      set_up();
      const std::vector<FormOption> points = options("compact", "point");
      const auto offers = [&](std::string_view name) {
        return std::ranges::count(points, name, &FormOption::value) == 1;
      };
      EXPECT_TRUE(offers("compactBeforeSetFinishedCompact"));
      EXPECT_EQ(offers("compactAfterCommitBatch"), puts > 0 || has_compacted);
      EXPECT_EQ(offers("compactAfterSetFinishedCompact"), puts > 1 || has_compacted);
      for (const FormOption& point : points) {
        set_up();
        submit("compact", {{"point", point.value}});
        EXPECT_EQ(run("print n1.status == up"), point.value.empty() ? "true\n" : "false\n")
            << point.value;
      }
    }
  }
}

TEST_F(Forms, ALaterCompactionGetsAnotherBatchSizeByARestartOfItsMember) {
  run("repeat 5 put a %");
  submit("compact");
  run("repeat 9 put a %");
  FormValues values{{"batch", "4"}, {"member", "n1"}, {"point", "compactAfterCommitBatch"}};
  submit("compact", values);
  EXPECT_FALSE(world().member(1).up());
  EXPECT_EQ(world().settings_of(1).compaction.batch, 4);
  submit("restart");
  run("settle election");
  run("repeat 9 put a %");
  EXPECT_EQ(commands("compact", values).value().size(), 1U) << "n1 has that size by now";
  values.insert({"restart", ""});
  values["batch"] = "2";
  EXPECT_EQ(error("compact", values), "Batch size: n1 keeps its size of 4 until it restarts");
}

TEST_F(Forms, ALineOpensInTheFormThatWritesIt) {
  run("lease grant 60");
  run("repeat 5 put a %");
  run("crash n2");
  const std::map<std::string, std::vector<std::string>> lines{
      {"cluster", {"cluster 3", "cluster 5 --seed 7 --bug 19179 --snapshot-count=5"}},
      {"put", {"put a \"1 2\"", "as c7: put a 1 --lease=L1 --via leader &", "repeat 3 put k% v"}},
      {"get", {"get a", "get a m --rev=2 --consistency=s", "get a --prefix"}},
      {"delete", {"del a", "del a --prefix &"}},
      {"txn", {R"(txn if mod("a") > "2" then put b 1 else get a)"}},
      {"watch", {"watch a --rev=2", "watch a --prefix --slow --small-buffers"}},
      {"compact",
       {"compact 3", "compact 6 --batch-limit=2 --via n1 --crash=n1 --at=compactAfterCommitBatch"}},
      {"lease", {"lease grant 5", "lease revoke L1", "lease keep-alive L1 --once"}},
      {"lock", {"lock a", "as c2: lock a --ttl=5"}},
      {"members", {"move-leader n1"}},
      {"maintenance", {"defrag"}},
      {"workload", {"workload --keys=20 --watchers=3"}},
      {"crash",
       {"crash n1", "crash leader keep all for 4s", "crash n1 keep torn 1",
        "crash n1 at raftBeforeSave --arm"}},
      {"restart", {"restart n2", "restart n2 --snapshot-count=5 --force-new-cluster"}},
      {"partition", {"partition leader for 2s", "partition --one-way n1 | n2 n3 --silent"}},
      // No field holds these.
      {"", {"put a 1 --prev-kv", "watch a --name mine", "repeat 2 get a", "run 1s", "# put a 1"}}};
  for (const auto& [id, all] : lines) {
    for (const std::string& line : all)
      EXPECT_EQ(form_of_line(line, world()).value_or(Form()).id, id) << line;
  }
  EXPECT_EQ(form_commands(*form_of_line("crash leader for 4s", world()), {{"keep", "all"}}).value(),
            CommandLines{"crash leader keep all for 4s"});
}

TEST_F(Forms, TheCompactFormDoesNotProposeAPartitionedMember) {
  submit("put");
  run("partition n1");
  run("run 5s");
  const auto lines = commands("compact", {{"point", "compactBeforeSetFinishedCompact"}},
                              {.kind = Ref::Kind::Member, .member = 1});
  for (const std::string& line : lines.value()) run(line);
  EXPECT_TRUE(world().member(1).up());
  EXPECT_NE(world().member(2).up(), world().member(3).up());
}

TEST_F(Forms, TheCompactFormAndCommandExplainWhyACrashPointIsUnreachable) {
  submit("cluster", {{"size", "1"}});
  submit("put");
  EXPECT_TRUE(error("compact", {{"batch", "5"}, {"point", "compactAfterCommitBatch"}})
                  .starts_with("Crash that member at: that point lies between two"));
  EXPECT_NE(failure("compact 9 --crash=n1").find("revision 9 is in the future"), std::string::npos);
  EXPECT_NE(failure("compact 2 --crash=n1 --at=compactAfterCommitBatch")
                .find("fewer records than its batch limit of 1000"),
            std::string::npos);
  EXPECT_NE(failure("compact 2 --crash=n1").find("already compacted revision 2"),
            std::string::npos);
}

// etcd #19179.
TEST_F(Forms, AWatchMissesTheDeleteOnlyWithTheLostDeleteBugOn) {
  for (const std::string bugs : {"mvcc_restore_ignores_lone_tombstone", ""}) {
    submit("cluster", {{"size", "1"}, {"bugs", bugs}});
    submit("put");
    submit("delete");
    submit("compact", {{"batch", "1"}, {"point", "compactBeforeSetFinishedCompact"}});
    submit("restart");
    submit("put", {{"key", "other"}});
    run("run 200ms");
    std::string events = submit("watch", {{"revision", "3"}});
    events += run("run 1s");
    EXPECT_EQ(events.find("DELETE") == std::string::npos, !bugs.empty()) << events;
  }
}

// etcd #11651.
TEST_F(Forms, ARestartedMembersRevisionLagsOnlyWithTheAuthRevisionBugOn) {
  for (const std::string bugs : {"auth_ops_skip_ci_save", ""}) {
    submit("cluster", {{"release", "v3.4"}, {"known-bugs", ""}, {"bugs", bugs}});
    submit("auth");
    submit("crash", {{"member", "n3"}, {"restart", "1"}});
    submit("put", {{"member", "n1"}});
    run("settle");
    EXPECT_EQ(run("print rev(n3) < rev(n1)"), bugs.empty() ? "false\n" : "true\n");
  }
}

}  // namespace
}  // namespace orrery::scene
