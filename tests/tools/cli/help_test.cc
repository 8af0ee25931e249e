// Tests that each help page names and explains all arguments of its command, and shows an example.
#include <algorithm>
#include <regex>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "tests/tools/cli/program.h"

namespace orrery {
namespace {

struct HelpRow {
  std::string command;
  std::string takes;  // besides --help
};

const std::vector<HelpRow> kHelp{
    {"",
     "--version play ask console lab grade classroom replay rerun debug share export join "
     "raft-script sweep "
     "fuzz bugs rules check-history mirror-script confirm symptoms open dump-logs dump-db diff-db "
     "check-db "
     "snapshot monitor serve etcd"},
    {"play", "WHAT --part --save --json --quiet --strict --rewrite --trust --force"},
    {"lab",
     "WHAT --part --save --record --hand-in --code --add --step --attempt --student --force check "
     "new "
     "starter"},
    {"lab check", "LAB --all --variants --faults"},
    {"lab new", "NAME"},
    {"lab starter", "LAB TO --student --for --github --force"},
    {"grade",
     "LAB FILE --json --student --class --csv --html --roster --roster-encoding --moodle --canvas "
     "--feedback --whole "
     "--gradescope --junit --count --credit --see --save --build --page --allow-unconfined "
     "--force"},
    {"ask", "QUESTION"},
    {"console", "WHAT --trust --force"},
    {"replay", "FILE --json --checks"},
    {"rerun", "RUN --save --trust --force"},
    {"debug", "RUN COMMAND --step --with --at --events --trust --force"},
    {"raft-script", "FILE --rewrite"},
    {"sweep", "WHAT --from --every --json --trust"},
    {"fuzz",
     "SCRIPT --bug --without --preset --as --members --program --go-raft --part --goal --faults "
     "--expected --finds --only --invariant "
     "--violates --seeds "
     "--workers --coverage "
     "--budget --save --shrink --time-limit --all --json --shard --client --merge"},
    {"bugs", "NAME --page --json"},
    {"rules", "NAME --script --page --json"},
    {"share", "RUN --page --title --at --text --anonymize --real-data --trust --force"},
    {"symptoms",
     "TEXT --seen --release --members --restarted --auth --compacted --upgraded --log --json"},
    {"open", "PATH"},
    {"dump-logs", "DATADIR --json"},
    {"dump-db", "FILE --json"},
    {"diff-db", "A B --json"},
    {"check-db", "FILE --hashkv --json"},
    {"check-history", "FILE --seconds --memory --initial --json"},
    {"export", "RUN FORMAT --to --trust --force"},
    {"join", "FILE --to --force"},
    {"snapshot", "save status restore"},
    {"snapshot save", "DATADIR FILE --force"},
    {"snapshot status", "FILE --json"},
    {"snapshot restore",
     "FILE --data-dir --name --initial-cluster --initial-advertise-peer-urls "
     "--initial-cluster-token --as --skip-hash-check"},
    {"serve",
     "--as --preset --members --seed --listen-client-port --listen-host --listen-any "
     "--metrics-port "
     "--cert-file --key-file --trusted-ca-file --client-cert-auth --client-crl-file "
     "--cipher-suites --auth-token --max-concurrent-streams --grpc-keepalive-min-time "
     "--grpc-keepalive-interval --grpc-keepalive-timeout --paused --console --control "
     "--data-dir --record"},
    {"monitor",
     "--endpoints --user --cacert --cert --key --once --every --tolerance --rounds "
     "--metrics-port"},
    {"confirm",
     "SCRIPT --etcd --fixed --with --go-test --real-data --runs --jobs --ports --report"},
    {"mirror-script", "FILE --endpoints --user --quiet"}};

// What has an explanation, behind it or below it in the same column. A range that fills the first column leaves
// only one space before the explanation. Newer releases of CLI11 indent long options.
std::string explained_in(const std::string& page) {
  static const std::regex entry(
      R"(\n  (?:-\w, *| {8})?([\w-]+)[^\n]*?(?:  +|\n {30}|[\]A-Z] (?=[A-Z][a-z]))\S)");
  std::string out;
  for (std::sregex_iterator it(page.begin(), page.end(), entry), end; it != end; ++it) {
    const std::string name = (*it)[1];
    if (!name.starts_with("--help")) out += (out.empty() ? "" : " ") + name;
  }
  return out;
}

class HelpPage : public testing::TestWithParam<HelpRow> {};

TEST_P(HelpPage, ExplainsEveryArgumentOfTheCommandAndHasAnExample) {
  const std::string& command = GetParam().command;

  const ProcessResult result = orrery(command + " --help");

  EXPECT_EQ(result.status, 0);
  EXPECT_EQ(explained_in(result.out), GetParam().takes);
  EXPECT_NE(result.out.find("\nexample: orrery " + command), std::string::npos) << result.out;
}

INSTANTIATE_TEST_SUITE_P(Commands, HelpPage, testing::ValuesIn(kHelp), [](const auto& one) {
  std::string name = one.param.command.empty() ? "orrery" : one.param.command;
  std::ranges::replace_if(name, [](char c) { return c == ' ' || c == '-'; }, '_');
  return name;
});

TEST(OldSpellings, AreRefusedWithTheirNewNames) {
  for (const auto& [line, hint] :
       {std::pair("hunt --seeds 1", "`hunt` is now `fuzz`"),
        {"quirks", "`quirks` is now `bugs`"},
        {"lab hand-out 1 given", "`hand-out` is now `starter`"},
        {"fuzz --quirk=none", "`--quirk` is now `--bug`"},
        {"share missing.orrery --without-values", "`--without-values` is now `--anonymize`"}}) {
    const ProcessResult result = orrery(line);

    EXPECT_EQ(result.status, 2) << line;
    EXPECT_NE(result.err.find(hint), std::string::npos) << result.err;
  }
}

}  // namespace
}  // namespace orrery
