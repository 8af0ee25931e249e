// Tests that tab completion and help are derived from the command table.
#include "script/console/syntax/completion.h"

#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "script/console/syntax/help.h"

namespace orrery::script {
namespace {

using Completions = std::vector<std::string>;

CompletionNames names() {
  CompletionNames out;
  out.members = {"n1", "n2"};
  out.clients = {"c1"};
  out.watches = {"w1", "w2"};
  out.branches = {"main", "what-if"};
  out.lanes = {"apply", "raft"};
  out.points = {"raftAfterSave", "raftBeforeSave"};
  out.types = {"MsgApp", "MsgVote"};
  return out;
}

Completions completions(std::string_view line) {
  return complete(line, names()).words;
}

TEST(Completion, OffersTheWordsThatAreValidAtTheCursor) {
  EXPECT_EQ(completions("par"), Completions{"partition"});
  EXPECT_EQ(completions("step "),
            (Completions{"change", "event", "notable", "phase", "round", "story"}));
  EXPECT_EQ(completions("step ev"), Completions{"event"});
  EXPECT_EQ(completions("cancel "), (Completions{"w1", "w2"}));
  EXPECT_EQ(completions("cluster 3 --bug auth_op"), Completions{"auth_ops_skip_ci_save"});
  EXPECT_EQ(completions("cluster 3 --preset mixed"), Completions{"mixed-3.2-3.3"});
  EXPECT_EQ(completions("restart n"), (Completions{"n1", "n2"}));
  EXPECT_EQ(completions("deliver n1"), (Completions{"n1->c1", "n1->n2"}));
  EXPECT_EQ(completions("deliver n1->n2 "), (Completions{"MsgApp", "MsgVote"}));
  EXPECT_EQ(completions("hold n1 "), (Completions{"apply", "raft"}));
  EXPECT_EQ(completions("crash n1 "), (Completions{"at", "for", "keep"}));
  EXPECT_EQ(completions("crash n1 keep "), (Completions{"all", "none", "torn"}));
  EXPECT_EQ(completions("crash n1 at raftB"), Completions{"raftBeforeSave"});
  EXPECT_EQ(completions("switch "), (Completions{"main", "what-if"}));
  EXPECT_EQ(completions("help watc"), Completions{"watch"});
  EXPECT_EQ(completions("get k --pre"), Completions{"--prefix"});
  EXPECT_EQ(completions("get k -w "), (Completions{"fields", "json", "simple", "table"}));
  EXPECT_EQ(completions("get k --via n"), (Completions{"n1", "n2"}));
  EXPECT_EQ(completions("as c1: wa"), Completions{"watch"});
}

TEST(Completion, CompletesTermsAndPropertiesInExpressions) {
  EXPECT_EQ(completions("until set"), Completions{"settled"});
  EXPECT_EQ(completions("expect n1.appl"), Completions{"applied"});
  EXPECT_EQ(completions("expect n1.role == lead"), (Completions{"lead", "leader"}));
  EXPECT_EQ(completions("expect out"), Completions{"output"});
  EXPECT_EQ(completions("always safe: count(mem"),
            (Completions{"member", "member_list", "members"}));
  EXPECT_EQ(complete("expect n1.appl", names()).begin, 10U);
}

TEST(Completion, CompletesTheKeywordsOfConditions) {
  EXPECT_EQ(completions("until eventu"), Completions{"eventually"});
  EXPECT_EQ(completions("until leader == n1 an"), (Completions{"and", "answers", "any"}));
}

TEST(Completion, GivesAHintWhenThereAreNoCandidatesToList) {
  EXPECT_EQ(complete("run ", names()).hint, "a duration (e.g. 2s, 150ms)");
  EXPECT_EQ(complete("put ", names()).hint, "a key");
  EXPECT_EQ(complete("bogus ", names()).hint, "no such command");
}

TEST(Help, ShowsEachCommandWithItsExample) {
  const std::string all = help_text();
  for (const CommandRow& row : command_table()) {
    const std::string own = help_text(row);
    const std::string first_line(row.example.substr(0, row.example.find('\n')));
    EXPECT_NE(all.find("\n  " + std::string(row.name)), std::string::npos) << row.name;
    EXPECT_NE(own.find(first_line), std::string::npos) << own;
    EXPECT_NE(own.find(row.help), std::string::npos) << own;
  }
}

}  // namespace
}  // namespace orrery::script
