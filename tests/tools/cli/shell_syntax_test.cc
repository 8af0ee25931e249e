// Shell syntax at the prompt and in scripts is honored or refused by name, and is never taken as an argument. The
// last tests cover what else a console session meets: etcd's flags, a lost leader, typos and a memory limit.
#include <cstdlib>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "base/strings/shell_quote.h"
#include "tests/tools/cli/program.h"

namespace orrery {
namespace {

using Cases = std::vector<std::pair<std::string, std::string>>;

bool mentions(const std::string& all, std::string_view part) {
  return all.find(part) != std::string::npos;
}

// Types the lines into a cluster that has the keys /a and /b.
ProcessResult typed_with_keys(const std::string& lines) {
  return orrery("console", "put /a 1 >/dev/null\nput /b 2 >/dev/null\n" + lines + "\n");
}

void expect_outputs(const Cases& cases) {
  for (const auto& [lines, output] : cases) {
    const ProcessResult result = typed_with_keys(lines);
    EXPECT_EQ(result.status, 0) << lines << "\n" << result.err;
    EXPECT_EQ(result.out, output) << lines;
  }
}

TEST(ShellSyntax, RedirectionsAndOperatorsAreHonored) {
  expect_outputs({
      {"etcdctl del /a >/dev/null\nprint leader.keys", "1\n"},
      {"del /a > /dev/null 2>&1\nprint leader.keys", "1\n"},
      {"etcdctl del /a&>/dev/null;etcdctl get /b", "/b\n2\n"},
      {"etcdctl get /a 2>/dev/null", "/a\n1\n"},
      {"etcdctl get /a --rev=99 2>/dev/null || echo failed", "failed\n"},
      {"etcdctl get /a --rev=99 2>/dev/null && etcdctl del /a\nprint leader.keys", "2\n"},
      {"etcdctl get /a --rev=99 2>&1 | grep -o future", "future\n"},
      {"etcdctl get /a --rev=99 2>/dev/null | grep -o future", ""},
      {"get / --prefix |\n  tail -1", "2\n"},
      {"etcdctl del /a #cleanup\nprint leader.keys", "1\n1\n"},
      {"repeat 3 put k% v >/dev/null\nprint leader.keys", "5\n"},
      {"KEY=/b\nget $KEY", "/b\n2\n"},
  });
}

TEST(ShellSyntax, TheExitStatusIsEtcdctls) {
  const std::string no_quorum = "quietly crash n1\nquietly crash n2\nrun 7s >/dev/null\n";
  const std::string status = " --endpoints=n3 >/dev/null 2>&1; echo $?";
  const Cases cases{
      {"etcdctl get /a" + status, "0\n"},
      {"etcdctl get /a -w table" + status, "4\n"},
      {no_quorum + "etcdctl get /a --user=a:b" + status, "2\n"},
      {no_quorum + "etcdctl lease keep-alive --once 7" + status, "2\n"},
      {no_quorum + "etcdctl move-leader n1" + status, "128\n"},
      {no_quorum + "etcdctl elect e me" + status, "124\n"},
      {"lock m\nlock m echo mine && echo ran\necho $?", "124\n"},
  };
  for (const auto& [lines, last] : cases) {
    const std::string out = typed_with_keys(lines).out;
    EXPECT_TRUE(("\n" + out).ends_with("\n" + last)) << lines << "\n" << out;
  }
}

TEST(ShellSyntax, ALineContinuationOrUnspacedOperatorIsNotParsedAsARangeEnd) {
  expect_outputs({
      {"del /a \\\n  --prefix\nprint leader.keys", "1\n1\n"},
      {"del \\\n  /a \\\n  --prefix\nprint leader.keys", "1\n1\n"},
      {"del /a|grep 1\nprint leader.keys", "1\n1\n"},
      {"get \"/a\"|tail -1", "1\n"},
      {"del /a&&get /b", "1\n/b\n2\n"},
      {"get /a;get /b", "/a\n1\n/b\n2\n"},
      {"del /a /b;\nprint leader.keys", "1\n1\n"},
      {"put k $'a\\tb'\nget k", "OK\nk\na\tb\n"},
      {"put k head|tail\nget k", "OK\nk\nhead|tail\n"},
      {"put k a;\nget k", "OK\nk\na;\n"},
  });
}

TEST(ShellSyntax, ValuesThatResembleShellSyntaxStayValues) {
  expect_outputs({
      {"put k <html>\nget k", "OK\nk\n<html>\n"},
      {"put k a|b\nget k", "OK\nk\na|b\n"},
      {"etcdctl put k '>x'\nget k", "OK\nk\n>x\n"},
      {"etcdctl put k \\>x\nget k", "OK\nk\n>x\n"},
      {"V='a>b'\netcdctl put k $V\nget k", "OK\nk\na>b\n"},
      {"txn if value(\"/a\") > \"0\" then put k v; del /b >/dev/null\nprint leader.keys", "2\n"},
  });
}

TEST(ShellSyntax, TxnAndPutReadStandardInput) {
  const std::string done = "SUCCESS\n\nOK\n";
  expect_outputs({
      {"etcdctl txn <<EOF\nvalue(\"/a\") = \"1\"\n\nput k \"it's\"\n\n\nEOF\nget k",
       done + "k\nit's\n"},
      {"V=7\ntxn <<-EOF\n\n\tput k $V\n\tEOF\nget k", done + "k\n7\n"},
      {"cat <<'EOF' | etcdctl txn\n\nput k $V\n\n\nEOF\nget k", done + "k\n$V\n"},
      {"etcdctl txn <<<'mod(\"/a\") > \"0\"\n\nput k v\n\n'", done},
      {"etcdctl txn <<< $'\\nput k v\\n\\n'", done},
      {"printf 'create(\"k\") = \"0\"\\n\\nput %s v\\n\\n\\n' k | etcdctl txn", done},
      {"echo -e '\\nput k v\\n\\n' | etcdctl txn | head -1", "SUCCESS\n"},
      {"echo -n 'a b' | etcdctl put k\nget k", "OK\nk\na b\n"},
  });
}

TEST(ShellSyntax, EtcdctlSendsNothingIfItsInputEndsEarly) {
  const std::string then = " 2>/dev/null; echo status=$?\nprint leader.keys";
  for (const auto& [line, ending] :
       Cases{{R"(printf '\nput k v\n' | etcdctl txn -i)", "status=3\n2\n"},
             {R"(printf '\nput k v\n\n' | etcdctl txn)", "status=3\n2\n"},
             {R"(printf '\nput k v\n\n ' | etcdctl txn)", "status=3\n2\n"},
             {"true | etcdctl put k", "status=128\n2\n"}}) {
    const ProcessResult result = typed_with_keys(line + then);
    EXPECT_TRUE(result.out.ends_with(ending)) << line << "\n" << result.out;
  }
}

TEST(ShellSyntax, FiltersPrintWhatTheRealProgramsPrint) {
  const std::string value = "echo '/app/web, a+b, 12' | ";
  expect_outputs({
      {value + "awk -F', ' '{print $2}'", "a+b\n"},
      {value + "cut -d/ -f1,3-", "/web, a+b, 12\n"},
      {value + "cut -f2", "/app/web, a+b, 12\n"},
      {value + "grep -o 'a+b\\|[0-9]\\+'", "a+b\n12\n"},
      {value + "grep x || echo none", "none\n"},
      {"etcdctl get / --prefix | tail -n +4", "2\n"},
  });
}

TEST(ShellSyntax, WordsAreExpandedInTheOrderAndWithTheQuotingOfAShell) {
  expect_outputs({
      {"etcdctl put /a 7; echo $(etcdctl get /a --print-value-only)", "OK\n7\n"},
      {"echo a || V=$(etcdctl del /a) # $(etcdctl del /b)\nprint leader.keys", "a\n2\n"},
      {"V=$(etcdctl get /a); echo \"$V\" $V", "/a\n1 /a 1\n"},
      {R"(etcdctl put k "a\tb" >/dev/null; get k)", "k\na\\tb\n"},
      {R"(put k "a\tb" >/dev/null; get k)", "k\na\tb\n"},
      {R"(etcdctl get / "--prefix" --print-value-only)", "1\n2\n"},
  });
}

TEST(EtcdctlFlags, AUserGetsAPasswordFromStandardInputAndItsRolesInDetail) {
  const std::string users =
      "echo 'pw ignored' | etcdctl user add root --interactive=false >/dev/null\n"
      "quietly role add r\nquietly role grant-permission r read /a\n"
      "quietly user grant-role root r\nquietly auth enable\n";
  expect_outputs({
      {users + "etcdctl user get root --detail --user root:pw",
       "User: root\n\nRole r\nKV Read:\n\t/a\nKV Write:\n\nRole root\nKV Read:\nKV Write:\n"},
      {users + "echo new | etcdctl user passwd root --interactive=false --user root:pw\n"
               "get /a --user root:new",
       "Password updated\n/a\n1\n"},
      {"user add ann:pw\nuser get ann --detail", "User ann created\nUser: ann\n"},
  });
}

TEST(ShellSyntax, UnsupportedSyntaxIsRefusedByName) {
  const Cases cases{
      {"etcdctl del /a > out.txt", "the redirection \"> out.txt\""},
      {"del /a >>log", "the redirection \">>log\""},
      {"etcdctl txn <requests", "the redirection \"<requests\""},
      {"etcdctl del /a | jq .", "found \"jq\""},
      {"etcdctl del /a | grep -c 1", "not \"-c\""},
      {"etcdctl del /a | cut -c1-3", "not \"-c\""},
      {"etcdctl del /a | awk '{print $1, $2}'", "not \"{print $1, $2}\""},
      {"etcdctl del /a | grep '[[:digit:]]'", "not \"[[:digit:]]\""},
      {"etcdctl del /{a,b}", "the shell expansion"},
      {"export V={1..3}", "the shell expansion"},
      {"etcdctl del /a ${END:-/c}", "the shell expansion"},
      {"etcdctl del /{a..b}", "the shell expansion"},
      {"etcdctl compact $((1+1))", "arithmetic"},
      {"echo x | etcdctl del /a", "does not read standard input"},
      {"etcdctl txn <<EOF\n\ndel /a", "to end this here-document"},
      {"for i in 1 2; do etcdctl put $i v; done", "`repeat "},
      {"etcdctl del /a; sleep soon", "one duration"},
      {"etcdctl del /a; kill 1", "`crash n1`"},
  };
  for (const auto& [line, expected_error] : cases) {
    const ProcessResult result = typed_with_keys(line);
    EXPECT_EQ(result.status, 2) << line;
    EXPECT_EQ(result.out, "") << line;
    EXPECT_TRUE(mentions(result.err, expected_error)) << line << "\n" << result.err;
  }
}

TEST(ShellSyntax, AScriptRefusesShellSyntaxAndASavedScriptQuotesIt) {
  const std::string file = scratch("it's $(here).crank");
  ASSERT_TRUE(platform::write_file(file, "put /a 1\n# why\ndel /a >/dev/null\n"));
  const ProcessResult refused = orrery("play " + shell_word(file));
  EXPECT_EQ(refused.status, 2);
  EXPECT_TRUE(mentions(refused.err, ":3:8: \">/dev/null\" is shell syntax")) << refused.err;

  const std::string saved = scratch("quoted.crank");
  ASSERT_EQ(orrery("console", "put k '>x'\nget k\nsave " + saved + "\n").status, 0);
  EXPECT_EQ(orrery("play --quiet " + saved).out, "OK\nk\n>x\n");
  ::unlink(file.c_str());
  ::unlink(saved.c_str());
}

TEST(ShellSyntax, TheCommandThatShareSuggestsQuotesTheFileNameAndWorksWhenPasted) {
  const std::string script = scratch("Bob's $(run).crank");
  const std::string page = scratch("Bob's $(run).html");
  ASSERT_TRUE(platform::write_file(script, "cluster 1\nput a b\n"));
  const ProcessResult shared =
      orrery("share --text " + shell_word(script) + " --page " + shell_word(page));
  const std::size_t advice = shared.out.find("orrery console ");
  ASSERT_NE(advice, std::string::npos) << shared.out << shared.err;

  const std::string pasted =
      shared.out.substr(advice + 7, shared.out.find('\n', advice) - advice - 7);
  EXPECT_TRUE(orrery(pasted, "get a\n").out.ends_with("a\nb\n")) << pasted;
  ::unlink(script.c_str());
  ::unlink(page.c_str());
}

TEST(EtcdLine, FlagsOfAPastedEtcdCommandAreAppliedOrReportedAsIgnored) {
  const std::string start =
      "ETCD_SNAPSHOT_COUNT=5 etcd --name a --quota-backend-bytes 65536 --election-timeout=2000 "
      "--initial-cluster a=http://x:1,b=http://y:1 > etcd.log 2>&1 &\n";
  const ProcessResult fresh = orrery("console", start + "print members\n");
  EXPECT_TRUE(mentions(fresh.out,
                       "`cluster 2 --election-timeout=2000ms "
                       "--quota-backend-bytes=65536 --snapshot-count=5`"))
      << fresh.out << fresh.err;
  EXPECT_TRUE(mentions(fresh.out, "ignored --name;"));
  EXPECT_TRUE(fresh.out.ends_with("[\"n1\", \"n2\"]\n"));

  const ProcessResult late = typed_with_keys("etcd --quota-backend-bytes=65536\nprint leader.keys");
  EXPECT_TRUE(mentions(late.out, "ignored --quota-backend-bytes")) << late.out;
  EXPECT_TRUE(late.out.ends_with("\n2\n"));
}

TEST(Prompt, AWatchIsCanceledWhenItsMemberHasNoLeaderAsInEtcdctl) {
  const ProcessResult result =
      typed_with_keys("watch /a --via=n1\npartition n1\nrun 10s\nprint w1.canceled");
  EXPECT_TRUE(mentions(result.out, "watch was canceled (etcdserver: no leader)")) << result.out;
  EXPECT_TRUE(result.out.ends_with("true\n"));
}

TEST(Prompt, ATypoInPipedConsoleInputDoesNotStopAPausedServer) {
  const ProcessResult result = orrery("serve --members 1 --listen-client-port 0 --paused --console",
                                      "bogus\nprint 41 + 1\nquit\n");
  EXPECT_EQ(result.status, 0);
  EXPECT_TRUE(result.out.ends_with("\n42\n")) << result.out << result.err;
}

// Sanitizers reserve more address space than the limit allows.
#ifndef ORRERY_SANITIZED
TEST(Limits, RunningOutOfMemoryIsReportedWithStatus3) {
  const std::string err = scratch("memory");
  const std::string line =
      text("ulimit -c 0; ulimit -v 300000; echo 'repeat 100000 put k% {}' | {} console 2>{}",
           std::string(100'000, 'v'), shell_word(ORRERY_PROGRAM), shell_word(err));
  const int status = std::system(
      line.c_str());  // NOLINT(concurrency-mt-unsafe,cert-env33-c): ulimit needs a shell

  EXPECT_TRUE(WIFEXITED(status) && WEXITSTATUS(status) == 3) << status;
  EXPECT_TRUE(mentions(platform::read_file(err).value_or(""), "memory"));
  ::unlink(err.c_str());
}
#endif

}  // namespace
}  // namespace orrery
