// Tests that a syntax error gives the position, what was expected and what was found.
#include <string>

#include <gtest/gtest.h>

#include "base/text.h"
#include "script/console/syntax/parser.h"

namespace orrery::script {
namespace {

struct ErrorRow {
  std::string line;
  std::string error;
};

std::string error_of(const std::string& text) {
  const auto command = parse_command_text("t.crank", text);
  return command ? "no error" : command.error().detail;
}

TEST(ParserErrors, EachErrorGivesTheLineTheColumnAndWhatWasExpected) {
  const ErrorRow rows[] = {
      {"wacth k",
       "t.crank:1:1: expected a command (try help), found \"wacth\"; did you mean watch?"},
      {"frobnicate", "t.crank:1:1: expected a command (try help), found \"frobnicate\""},
      {"put", "t.crank:1:4: expected a key, found the end of the line"},
      {"put k",
       "t.crank:1:1: expected put KEY VALUE, found no value (--ignore-value keeps the key's "
       "current value)"},
      {"put k v w", "t.crank:1:9: expected the end of the line, found \"w\""},
      {"put k v --lease zz",
       "t.crank:1:17: expected a lease id in hexadecimal, or its name (e.g. L1) for --lease, found "
       "\"zz\""},
      {"put k \"v", "t.crank:1:7: this opening quote has no closing \""},
      {"put k \"a\\q\"",
       "t.crank:1:9: expected \\n, \\t, \\r, \\\\, \\\" or \\xNN after a backslash"},
      {"get k -w xml",
       "t.crank:1:10: expected simple, json, fields or table for --write-out, found \"xml\""},
      {"get k --prefx",
       "t.crank:1:7: unknown flag --prefx; expected --prefix, --from-key, --rev, "
       "--limit, --sort-by, --order, --keys-only, --count-only, --consistency, "
       "--print-value-only, --min-mod-rev, --max-mod-rev, --min-create-rev, --max-create-rev, "
       "--name, --write-out, --hex, --endpoints, --via, --user, --keep-token, --command-timeout, "
       "--recorded, --client or "
       "--background"},
      {"get k --rev",
       "t.crank:1:12: expected a revision (a whole number), found the end of the line"},
      {"get k --prefix --from-key", "t.crank:1:1: expected --prefix or --from-key, found both"},
      {"get k z --prefix", "t.crank:1:7: a range end cannot be combined with --prefix"},
      {"step fast",
       "t.crank:1:6: expected phase, event, round, story, change, notable or a positive number, "
       "found "
       "\"fast\""},
      {"step 0",
       "t.crank:1:6: expected phase, event, round, story, change, notable or a positive number, "
       "found "
       "\"0\""},
      {"run", "t.crank:1:4: expected a duration (e.g. 2s, 150ms), found the end of the line"},
      {"run 2", "t.crank:1:5: expected a duration (e.g. 2s, 150ms), found \"2\""},
      {"deliver n1", "t.crank:1:9: expected a link (e.g. n1->n2, n1<->n2), found \"n1\""},
      {"deliver n1<->n2", "t.crank:1:9: expected a link in one direction, such as n1->n2"},
      {"deliver n1->n2 App",
       "t.crank:1:16: expected a type of message (e.g. MsgApp) or a message's position in the "
       "queue (e.g. #1, #2), found \"App\""},
      {"crash n2 keep some", "t.crank:1:15: expected all, none or torn, found \"some\""},
      {"crash n2 at",
       "t.crank:1:12: expected a failpoint (e.g. raftBeforeSave), found the end of the "
       "line"},
      {"crash n2 at walBeforeSync torn 1", "t.crank:1:27: expected keep or for, found \"torn\""},
      {"crash n2 keep all keep none", "t.crank:1:19: expected at or for, found \"keep\""},
      {"fire c1 tick", "t.crank:1:6: expected a member (e.g. n1, n2), found \"c1\""},
      {"partition n1 |",
       "t.crank:1:15: expected groups of members (e.g. n1 | n2 n3), found the end of the "
       "line"},
      {"partition n1 | n2 n1",
       "t.crank:1:11: expected n1 to appear in only one group of the partition"},
      {"until n1.applied == 3 4", "t.crank:1:23: expected within, found \"4\""},
      {"always safe leader == n1",
       "t.crank:1:8: expected a name and a colon (e.g. safe:), found \"safe\""},
      {"cluster 12", "t.crank:1:9: expected at most 9 members"},
      {"as c2: crash n1",
       "t.crank:1:8: expected a client's command (put, get, ...) after \"as\", "
       "found \"crash\""},
      {"as: put k v",
       "t.crank:1:1: expected a command (try help), found \"as:\"; did you mean ask?"},
      {"as c2 put", "t.crank:1:4: expected a client and a colon (e.g. c2:), found \"c2\""},
      {"ask Which?\n- one\n+ two\n+ three",
       "t.crank:4:1: a question may have only one correct choice (+)"},
      {"ask Which?\n- one",
       "t.crank:1:1: expected the question's choices or an expression to predict (`? EXPR`) on the "
       "lines below `ask`. Give two or more choices: either all as `* TEXT | CONDITION`, or one "
       "correct "
       "`+ TEXT` and the others as `- TEXT`"},
      {"txn if mod(\"k\") > \"0\"",
       "t.crank:1:22: expected \"then\" and requests (put, get, del), found "
       "the end of the line"},
      {"txn if mud(\"k\") > \"0\" then",
       "t.crank:1:8: expected version, create, mod, value or lease, "
       "found \"mud\""},
      {"txn if mod(\"k\") ~ \"0\" then", "t.crank:1:17: expected =, !=, > or <, found \"~\""},
      {"txn\nmod(\"k\") = \"x\"", "t.crank:2:12: expected a number, found \"x\""},
      {"txn\n\nput k",
       "t.crank:3:1: expected put KEY VALUE, found no value (--ignore-value keeps the key's "
       "current value)"},
      {"txn\n\nstep", "t.crank:3:1: expected put, get, del or txn inside txn"},
      {"txn if then txn 'if then put k v; step'",
       "t.crank:1:35: expected put, get, del or txn inside txn"},
      {"put k v\nput k w", "t.crank:2:1: expected a single command, found more lines"},
  };
  for (const ErrorRow& row : rows) EXPECT_EQ(error_of(row.line), row.error);
}

std::string repeated(std::string_view text, int times) {
  std::string out;
  for (int i = 0; i < times; ++i) out += text;
  return out;
}

// Each would fill the stack if it were read to its end.
TEST(ParserErrors, NestingDepthIsLimited) {
  constexpr int kDeep = 100'000;
  EXPECT_EQ(error_of("txn if then " + repeated("txn if then ", kDeep) + "get k"),
            "t.crank:1:13: expected a nested transaction in quotes: txn 'if ... then ...'");
  EXPECT_EQ(error_of(repeated("repeat 1 ", kDeep) + "step"),
            "t.crank:1:460: commands may be nested at most 50 levels deep");
  EXPECT_EQ(error_of("print n1" + repeated(".a", kDeep)),
            "t.crank:1:2009: expected a shorter expression, found \".\"");
  EXPECT_EQ(error_of("print " + repeated("(", kDeep)),
            "t.crank:1:58: expressions may be nested at most 50 levels deep");
}

TEST(ParserErrors, AnErrorCarriesItsFileLineAndColumn) {
  const auto command = parse_command_text("dir/a b.crank", "# why\n\n  step fast");

  ASSERT_FALSE(command);
  EXPECT_EQ(place_of(command.error()),
            (TextPlace{.file = "dir/a b.crank", .line = 3, .column = 8}));
  EXPECT_EQ(exit_status(command.error()), 2);
}

}  // namespace
}  // namespace orrery::script
