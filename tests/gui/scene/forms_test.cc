// Tests that the forms produce commands that run, quote what users type, and are enough to reproduce etcd's bugs.
#include "gui/scene/actions/forms.h"

#include <gtest/gtest.h>

#include "script/console/interpreter.h"
#include "script/language/parser.h"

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

 private:
  script::Interpreter interpreter_;
};

TEST_F(Forms, EveryFormRunsWithItsDefaults) {
  for (const std::string_view id : form_ids()) {
    EXPECT_EQ(submit(id).find("Error"), std::string::npos) << id;
  }
}

TEST_F(Forms, TypedTextStaysText) {
  for (const char* typed :
       {"a b",  "--prefix", "-1",   "#x",      "&",    "x &", "a;crash n1", "\"",
        "it's", "\\",       "a\nb", "$HOME",   "`id`", "|",   "a|b",        ">",
        "50%",  "{x}",      "“x”",  "—prefix", "日本", "if"}) {
    EXPECT_EQ(submit("put", {{"key", typed}, {"value", typed}}), "OK\n") << typed;
    EXPECT_EQ(submit("get", {{"key", typed}}), std::string(typed) + "\n" + typed + "\n");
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

TEST_F(Forms, DefaultsFollowTheSelection) {
  const Ref revision{.kind = Ref::Kind::Revision, .member = 2, .number = 7, .text = "my key"};
  EXPECT_EQ(commands("watch", {}, revision).value(),
            CommandLines{"watch \"my key\" --rev=7 --endpoints=n2"});
  EXPECT_EQ(commands("crash", {}, revision).value(), CommandLines{"crash n2"});
}

TEST_F(Forms, PartitionsIntoGroupsOrOneWay) {
  EXPECT_EQ(commands("partition", {{"first", "n2"}}).value(), CommandLines{"partition n2 | n1 n3"});
  EXPECT_EQ(commands("partition", {{"first", "n2"}, {"second", "n3"}}).value(),
            CommandLines{"partition n2 | n3 | n1"});
  EXPECT_EQ(commands("partition", {{"first", "n2"}, {"direction", "in"}}).value(),
            CommandLines{"partition --one-way n1 n3 | n2"});
}

// etcd #19179.
TEST_F(Forms, ReproduceTheLostDelete) {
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
TEST_F(Forms, ReproduceTheAuthRevisionBug) {
  for (const std::string bugs : {"auth_ops_skip_ci_save", ""}) {
    submit("cluster", {{"release", "v3.4"}, {"bugs", bugs}});
    submit("auth");
    submit("auth", {{"operation", "add-role"}});
    submit("put");
    submit("auth", {{"operation", "grant-permission"}});
    run("run 200ms");
    submit("crash", {{"member", "n3"}, {"keep", "all"}});
    submit("restart");
    run("settle");  // n3 was the leader
    submit("put", {{"member", "n1"}});
    run("settle");
    EXPECT_EQ(run("print rev(n3) < rev(n1)"), bugs.empty() ? "false\n" : "true\n");
  }
}

}  // namespace
}  // namespace orrery::scene
