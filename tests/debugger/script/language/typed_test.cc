// Tests lines as users type and paste them.
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "script/console/shell/paste.h"
#include "script/console/shell/pipe_filters.h"
#include "script/console/shell/shell.h"
#include "script/console/syntax/parser.h"
#include "script/console/syntax/unicode_lookalikes.h"

namespace orrery::script {
namespace {

struct Row {
  std::string typed;
  std::string means;
};

TEST(Lookalikes, UnicodeSpacesQuotesAndDashesInACommandAreNormalizedToAscii) {
  const std::vector<Row> rows{
      {"put\u00a0foo\u2009bar", "put foo bar"},
      {"\ufeffput foo bar\u200b", "put foo bar"},
      {"p\u00adut foo bar", "put foo bar"},
      {"put greeting \u201cHello, etcd\u201d", R"(put greeting "Hello, etcd")"},
      {"put greeting \u2018Hello, etcd\u2019", "put greeting 'Hello, etcd'"},
      {"put greeting \u201eHallo\u201c", R"(put greeting "Hallo")"},
      {"put greeting \"Hello\u201d", R"(put greeting "Hello")"},
      {"put k \u201csay \"hi\"\u201d", R"(put k "say \"hi\"")"},
      {"get foo \u2014prefix", "get foo --prefix"},
      {"get foo \u2013prefix", "get foo --prefix"},
      {"get foo \u2011\u2011prefix", "get foo --prefix"},
      {"get foo \u2013w json", "get foo -w json"},
      {"get foo \u2212w=json", "get foo -w=json"},
      {"etcdctl \u2014endpoints=n1 get foo", "etcdctl --endpoints=n1 get foo"},
      {"get foo \u2014write\u2011out=json", "get foo --write-out=json"},
      {"lease keep\u2011alive 2a", "lease keep-alive 2a"},
      {"move\u2011leader 2a", "move-leader 2a"},
      {"txn if value(\u201ck\u201d) = \u201cv w\u201d then get k",
       R"(txn if value("k") = "v w" then get k)"},
  };
  for (const Row& row : rows) {
    EXPECT_EQ(as_it_looks(row.typed).text, row.means);
    EXPECT_EQ(as_it_looks(row.means).text, row.means);
  }
}

TEST(Lookalikes, UnicodeSpacesQuotesAndDashesInsideAValueAreKept) {
  for (const std::string line :
       {"put k \"my\u00a0two words\"", "put k 'a \u2014b \u201cc\u201d'", "put k don\u2019t",
        "put k \u201cno\u00a0break\u200b\u201d", "put k caf\u00e9\u2014bar",
        "put k \U0001f469\u200d\U0001f4bb", "put user\u2011data v", "put k \u20135",
        "say \u201cHello\u201d \u2014 he\u00a0said"}) {
    const NormalizedLine looks = as_it_looks(line);
    std::string means = line;
    if (line.starts_with("put k \u201c")) means = "put k \"no\u00a0break\u200b\"";
    EXPECT_EQ(looks.text, means);
    EXPECT_EQ(looks.hidden, "");
  }
  EXPECT_EQ(as_it_looks("get fo\u200bo").hidden, "fo\u200bo");
}

TEST(Shell, AValueKeepsUnicodeSpaces) {
  Shell shell;
  for (const std::string line : {"put k two\u00a0words", "put k two\vlines"}) {
    const auto read = shell.read({.file = "console", .number = 1, .text = line}, 1);
    ASSERT_TRUE(read && read->commands.size() == 1);
    EXPECT_EQ(read->commands[0].line->text, line);
  }
}

// The lines that it comes to, with blanks as they come, one after the other.
std::string shell_output(Shell& shell, const std::string& typed) {
  const SourceLine line{.file = "console", .number = 1, .text = typed};
  const auto read = shell.read(line, 3);
  if (!read) return read.error().detail;
  std::string out;
  for (const ShellCommand& one : read->commands) {
    const auto command = parse_command(*one.line);
    out += (out.empty() ? "" : " / ") + (command ? to_text(command->body) : command.error().detail);
  }
  return out;
}

TEST(Shell, AcceptsLinesWrittenForARealShell) {
  const std::vector<Row> rows{
      {"put price $5", "put price $5"},
      {"export ETCDCTL_API=3", ""},
      {"ENDPOINTS=localhost:2379", ""},
      {"etcdctl --endpoints=${ENDPOINTS} put foo \"Hello World!\"",
       R"(put foo "Hello World!" --endpoints=localhost:2379)"},
      {"$ ETCDCTL_API=3 ./etcdctl get foo # the newest", "get foo"},
      {"KEY='a b'; etcdctl put \"$KEY\" '$KEY'", R"(put "a b" $KEY)"},
      {"etcdctl put \"say \\\"$KEY\\\"\" \\$5", R"(put "say \"a b\"" $5)"},
      {"etcdctl member \\\n\tlist", "etcdctl member list"},
      {"etcdctl put a 1 && etcdctl get a", "put a 1 / get a"},
      {"etcdctl txn if value(\"a\") > \"0\" then put b 1; get b",
       R"(etcdctl txn if value("a") > "0" then put b 1; get b)"},
      {"docker exec etcd /usr/local/bin/etcdctl put foo bar", "put foo bar"},
      {"kubectl exec -it etcd-0 -- etcdctl member list -wtable", "etcdctl member list -w table"},
      {"etcdctl --user root --password pw get foo", "get foo --user=root:pw"},
      {"ETCDCTL_USER=root:pw etcdctl get foo -w json", "get foo -w json --user=root:pw"},
      {"etcdctl --endpoints=https://localhost:2379 --cert=a.crt --key a.key get foo",
       "get foo --endpoints=https://localhost:2379"},
      {"etcdctl --cluster endpoint hashkv  --write-out=table",
       "etcdctl endpoint hashkv -w table --cluster"},
      {"etcdctl txn --help", "help txn"},
      {"etcdutl --write-out=table snapshot status my.db", "snapshot status my.db -w table"},
      {"goreman run stop etcd2", "crash n2"},
      {"etcd --name infra0 \\\n  --data-dir x", ""},
      {"etcdctl get $NOBODY",
       "console:1:13: the variable NOBODY is not set; set it with NOBODY=..."},
  };
  Shell shell;
  for (const Row& row : rows) EXPECT_EQ(shell_output(shell, row.typed), row.means) << row.typed;
}

TEST(Shell, OutputCanBePipedThroughCommonFilters) {
  const auto through = [](const std::string& answer, const std::string& program) {
    const auto out = filtered(answer, {.file = "t", .number = 1, .text = program});
    return out ? out->text : out.error().detail;
  };
  EXPECT_EQ(through("{\"revision\":12,\"x\":3}\n", "egrep -o '\"revision\":[0-9]*'"),
            "\"revision\":12\n");
  EXPECT_EQ(through("\"revision\":12\n", "egrep -o '[0-9].*'"), "12\n");
  EXPECT_EQ(through("lease 2a granted\n", "cut -f2 -d' '"), "2a\n");
  EXPECT_EQ(through("a\nba\nc\n", "grep -v a"), "c\n");
  EXPECT_EQ(through("a  b c\n", "awk '{print $2}'"), "b\n");
  EXPECT_EQ(through("a\nb\nc\n", "tail -n 2"), "b\nc\n");
  EXPECT_EQ(through("a\nb\n", "head -1"), "a\n");
  EXPECT_EQ(through("a\n", "jq ."),
            "t:1:1: expected grep, cut, head, tail or awk '{print $1}' after |, found \"jq\"");
}

TEST(Shell, MapsExampleHostsToMembers) {
  Shell shell;
  EXPECT_EQ(shell_output(shell, "etcdctl --endpoints=$ENDPOINTS get a"),
            "get a --endpoints=n1,n2,n3");
  shell_output(shell, "HOST_1=10.0.0.17; HOST_2=10.0.0.18");
  EXPECT_EQ(shell_output(shell, "etcdctl --endpoints=$HOST_1:2379,http://$HOST_2:2379 get a"),
            "get a --endpoints=n1,n2");
  EXPECT_EQ(shell_output(shell, "etcdctl --endpoints=10.0.0.18:2379 get a"),
            "get a --endpoints=n2");
  EXPECT_EQ(shell_output(shell, "etcdctl --endpoints=$HOST_3:2379 get a"), "get a --endpoints=n3");
}

TEST(Paste, KeepsPastedOutputAsACheck) {
  const Paste paste = read_paste(
      "$ etcdctl put foo bar\nOK\nlease 32695410dcc0ca06 granted with TTL(60s)\nget foo\nfoo", {});
  ASSERT_EQ(paste.lines.size(), 4U);
  EXPECT_EQ(paste.lines[0].text, "etcdctl put foo bar");
  EXPECT_EQ(paste.lines[1].text,
            R"x(expect pasted "OK\nlease 32695410dcc0ca06 granted with TTL(60s)")x");
  EXPECT_EQ(paste.lines[2].text, "get foo");
  EXPECT_EQ(paste.lines[2].error, "");
  EXPECT_NE(paste.lines[3].error, "");
}

TEST(Paste, OnlyTheTerminalReadsAPlainCommandAsEtcdctls) {
  const auto stored = [](std::string_view typed, InputPlace place) {
    return read_paste(typed, {.place = place}).lines.at(0).text;
  };
  EXPECT_EQ(stored("lock m", InputPlace::OldRun), "etcdctl lock m");
  EXPECT_EQ(stored("lock m", InputPlace::Debugger), "lock m");
  EXPECT_EQ(stored(R"(etcdctl put a "x\ny")", InputPlace::Debugger), R"(put a "x\\ny")");
  EXPECT_EQ(stored(R"(etcdctl put a "x\ny")", InputPlace::Script), R"(etcdctl put a "x\ny")");
}

TEST(Shell, ALineContinuesAfterABackslashOrInsideQuotes) {
  const auto is_whole = [](const std::string& text) {
    return Shell::is_whole({.file = "t", .number = 1, .text = text});
  };
  EXPECT_FALSE(is_whole("etcdctl get \\"));
  EXPECT_FALSE(is_whole("etcdctl put k 'a"));
  EXPECT_TRUE(is_whole("etcdctl put k 'a' # it's over"));
  EXPECT_TRUE(is_whole("put k C:\\"));
}

}  // namespace
}  // namespace orrery::script
