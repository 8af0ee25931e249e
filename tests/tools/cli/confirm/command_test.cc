// Tests the conclusions, source edits and process handling of `orrery confirm`. Shell scripts stand in for etcd.
#include <csignal>
#include <filesystem>
#include <sys/socket.h>

#include <gmock/gmock.h>

#include "base/strings/split.h"
#include "base/text.h"
#include "platform/destination.h"
#include "platform/files.h"
#include "platform/temp_directory.h"
#include "platform/user_directories.h"
#include "real_etcd/confirm/failpoints.h"
#include "real_etcd/confirm/processes.h"
#include "real_etcd/confirm/real_endpoints.h"
#include "real_etcd/confirm/real_member.h"
#include "real_etcd/confirm/summary.h"
#include "tests/tools/serve/programs.h"

namespace orrery::real_etcd {
namespace {

// One letter per run: reproduced, not reproduced, or ? for no verdict.
RunSeries series_from(std::string_view runs) {
  RunSeries series{.role = "etcd", .version = "3.5.0"};
  for (const char letter : runs) {
    RunResult& run = series.runs.emplace_back();
    if (letter == 'r') run.verdict = RunResult::Verdict::Reproduced;
    if (letter == 'n') run.verdict = RunResult::Verdict::NotReproduced;
  }
  return series;
}

TEST(Conclusion, RunsWithoutAVerdictCountForNeitherSide) {
  const auto status = [](std::string_view affected, std::string_view fixed) {
    return conclusion_of({}, {series_from(affected), series_from(fixed)}).status;
  };

  EXPECT_EQ(status("rn?", "nn"), 0);
  EXPECT_EQ(status("nn", "nn"), 1);
  EXPECT_EQ(status("rr", "nr"), 1);
  EXPECT_EQ(status("n?", "nn"), 3);
  EXPECT_EQ(status("rr", "n?"), 3);
}

TEST(Conclusion, AnApproximatedScriptCanConfirmABugButNotRuleItOut) {
  ConfirmPlan plan;
  plan.approximated = {"line 2"};

  EXPECT_EQ(conclusion_of(plan, {series_from("rn"), series_from("nn")}).status, 0);
  EXPECT_EQ(conclusion_of(plan, {series_from("nn")}).status, 3);
}

TEST(Summary, ListsDifferencesInTheScriptsOrderAndOnlyAFewOfEachLine) {
  RunSeries series = series_from("r");
  series.runs[0].differences = {"watch w", "line 10, get"};
  for (int turn = 1; turn <= 7; ++turn)
    series.runs[0].differences.push_back(text("line 9, put {}", turn));

  EXPECT_THAT(summary_text({}, {series}),
              ::testing::HasSubstr(
                  "line 9, put 5\n- and 2 more of line 9\n- in 1 of the runs, line 10, get\n"
                  "- in 1 of the runs, watch w\n"));
}

class ConfirmCommand : public ::testing::Test {
 protected:
  std::string write(const std::string& name, std::string_view content) const {
    const std::string path = scratch_.folder() + "/" + name;
    EXPECT_TRUE(platform::make_folder(platform::folder_of(path)));
    EXPECT_TRUE(platform::write_file(path, content));
    return path;
  }

  std::string read(const std::string& name) const {
    return platform::read_file(scratch_.folder() + "/" + name).value_or("");
  }

  // `member` is what the stand-in does when it is started as a member.
  net::testing::Output run(const std::string& member, const std::string& more = "") const {
    const std::string etcd =
        write("etcd", "#!/bin/sh\n[ \"$1\" = --version ] && echo 'etcd Version: 3.5.99' && exit\n" +
                          member);
    std::filesystem::permissions(etcd, std::filesystem::perms::owner_all);
    write("s.crank", "cluster 1\nput a 1\nexpect n1.rev == 2\n");
    return net::testing::shell(text(
        "cd '{}' && ETCD_NAME=x ETCD_VERIFY=assert '{}' confirm s.crank --etcd ./etcd --runs 2 {}",
        scratch_.folder(), ORRERY_PROGRAM, more));
  }

  // `orrery etcd` stands in for etcd.
  net::testing::Output run_on_orrery(std::string_view script, const std::string& more = "",
                                     const std::string& etcd_flags = "") const {
    const std::string etcd =
        write("etcd", text("#!/bin/sh\nexec '{}' etcd \"$@\" {}\n", ORRERY_PROGRAM, etcd_flags));
    std::filesystem::permissions(etcd, std::filesystem::perms::owner_all);
    write("s.crank", script);
    return net::testing::shell(text("cd '{}' && '{}' confirm s.crank --etcd ./etcd --runs 1 {}",
                                    scratch_.folder(), ORRERY_PROGRAM, more));
  }

  platform::TempDirectory scratch_;
};

TEST_F(ConfirmCommand, StopsAndTruncatesARealMemberAndEvaluatesWhatItsClientsSaw) {
  const auto result = run_on_orrery(
      "cluster 1\nput a 1\nstop n1\ntruncate n1 db 0\nrestart n1\nsettle election\n"
      "get a\nexpect output\na\n1\n\n"
      "get a --rev=9\nexpect c1.told(\"a\") == \"1\" and c1.error != \"\" and c1.answers == 3 and "
      "n1.lead == n1 and n1.role == leader\n");

  EXPECT_EQ(result.status, 0) << result.output;
  EXPECT_THAT(result.output, ::testing::Not(::testing::HasSubstr("Not checked")));
  EXPECT_THAT(result.output, ::testing::Not(::testing::HasSubstr("Other differences")));
}

TEST_F(ConfirmCommand, ACanceledLockPassesToTheNextRealClient) {
  const auto result = run_on_orrery(
      "cluster 1\nsettle election\nlock m --name a\nlock m --name b --client c2\n"
      "expect holds(a) and not holds(b)\ncancel a\nsettle\n"
      "expect holds(b) and not holds(a) and token(b) == 3 and n1.keys == 1\n");

  EXPECT_EQ(result.status, 0) << result.output;
  EXPECT_THAT(result.output, ::testing::Not(::testing::HasSubstr("Not checked")));
  EXPECT_THAT(result.output, ::testing::Not(::testing::HasSubstr("Other differences")));
}

TEST_F(ConfirmCommand, AReportOrAGoTestHasTheDataOfARecordingOnlyOnRequest) {
  constexpr std::string_view kScript =
      "cluster 1\nsettle election\nput payroll confidential --via=n1 --recorded\n"
      "expect n1.value(\"payroll\") == \"confidential\"\n";
  for (const char* output : {"--report out", "--go-test out_test.go"}) {
    const auto refused = run_on_orrery(kScript, output);
    EXPECT_EQ(refused.status, 2) << refused.output;
    EXPECT_THAT(refused.output, ::testing::HasSubstr("--real-data"));
  }
  EXPECT_EQ(read("out/summary.md") + read("out_test.go"), "");

  const auto result = run_on_orrery(kScript, "--report out --real-data");

  EXPECT_EQ(result.status, 0) << result.output;
  EXPECT_THAT(read("out/summary.md"), ::testing::HasSubstr("put payroll confidential"));
}

TEST_F(ConfirmCommand, OverlappingGrantsAllTakeEffect) {
  const auto result = run_on_orrery(
      "cluster 1\nsettle election\nrepeat 150 lease grant 600 &\nsettle\n"
      "expect eventually within 30s: count(n1.leases) == 150\n");

  EXPECT_EQ(result.status, 0) << result.output;
}

TEST_F(ConfirmCommand, ARefusedRequestRulesABugOutOnlyIfItIsTheEvidence) {
  const std::string script = text("cluster 1\nput a {}\nexpect ", std::string(600, 'x'));
  const std::string limit = "--max-request-bytes=500";

  const auto setup = run_on_orrery(script + "n1.rev == 2\n", "", limit);
  const auto evidence = run_on_orrery(script + "c1.error == \"\"\n", "", limit);

  EXPECT_EQ(setup.status, 3) << setup.output;
  EXPECT_THAT(setup.output, ::testing::HasSubstr("the script's situation: line 2"));
  EXPECT_EQ(evidence.status, 1) << evidence.output;
}

TEST_F(ConfirmCommand, ASetUpRequestThatSucceedsWithAnotherResponseRulesNothingOut) {
  // A longer election timeout raises a lease's minimum TTL.
  const auto result = run_on_orrery("cluster 1\nlease grant 20\nexpect n1.rev == 7\n", "",
                                    "--election-timeout=20000");

  EXPECT_EQ(result.status, 3) << result.output;
  EXPECT_THAT(result.output, ::testing::HasSubstr("the script's situation: line 2"));
}

TEST_F(ConfirmCommand, ConfirmsNothingAfterAWriteThatTheScriptReliesOnWasRefused) {
  const std::string script =
      text("cluster 1\nput a {}\nput b 1\nexpect n1.exists(\"b\")\n", std::string(600, 'x'));

  const auto result = run_on_orrery(script, "", "--max-request-bytes=500");

  EXPECT_EQ(result.status, 3) << result.output;
  EXPECT_THAT(result.output, ::testing::HasSubstr("the script's situation: line 2"));
}

TEST_F(ConfirmCommand, ConfirmsNothingAfterAnEarlierExpectHasFailed) {
  const auto result = run_on_orrery(
      "cluster 1\nlease grant 2\nexpect all id in n1.leases: n1.ttl(id) < 9\nexpect n1.rev == 1\n",
      "", "--election-timeout=20000");

  EXPECT_EQ(result.status, 3) << result.output;
}

TEST_F(ConfirmCommand, SaysWhenRealEtcdRefutesTheSimulator) {
  // A longer election timeout raises a lease's minimum TTL, so the key outlives the wait.
  const auto result = run_on_orrery(
      "cluster 1\nsettle\nfreeze n1\nthaw n1\nlease grant 2\nput k v --lease=L1\nrun 3s\n"
      "get k --client c2\nexpect not exists(\"k\")\n",
      "", "--election-timeout=20000");

  EXPECT_EQ(result.status, 1) << result.output;
  EXPECT_THAT(result.output, ::testing::HasSubstr("Real etcd has refuted the simulator"));
}

TEST_F(ConfirmCommand, ALockThatStillWaitsIsNotCanceled) {
  const auto result = run_on_orrery(
      "cluster 1\nsettle\nlock m --name a\nlock m --name b --client c2\n"
      "expect holds(a) and not canceled(b) and events(b) >= 0\n");

  EXPECT_EQ(result.status, 0) << result.output;
  EXPECT_THAT(result.output, ::testing::HasSubstr("these conditions:\n- b.events >= 0"));
}

TEST_F(ConfirmCommand, AKeepAliveOutlivesARestart) {
  const auto result = run_on_orrery(
      "cluster 1\nsettle\nlease grant 5\nput k v --lease=L1\nlease keep-alive L1 --name a\n"
      "run 500ms\ncrash n1\nrestart n1\nrun 8s\nexpect exists(\"k\") and not canceled(a)\n");

  EXPECT_EQ(result.status, 0) << result.output;
}

TEST_F(ConfirmCommand, APlainCutLosesAClientsRequest) {
  const auto result = run_on_orrery(
      "cluster 1\nsettle\npartition c1\nput a 1 --command-timeout 1s\nheal\nput b 1\n"
      "expect not exists(\"a\") and exists(\"b\")\n");

  EXPECT_EQ(result.status, 0) << result.output;
}

TEST_F(ConfirmCommand, PassesOnlyEtcdVerifyOnAndPrintsAMembersPanic) {
  const auto result = run("echo \"panic: verify=$ETCD_VERIFY name=$ETCD_NAME.\"; exit 2\n");

  EXPECT_THAT(result.output, ::testing::HasSubstr("n1 panicked: verify=assert name=."));
  EXPECT_THAT(result.output, ::testing::HasSubstr("the members do not get ETCD_NAME"));
}

TEST_F(ConfirmCommand, ChecksTheFilesOfAKilledMember) {
  const auto result = run_on_orrery(
      "cluster 1\nsettle\nput a 1\nrun 500ms\ncrash n1\n"
      "expect fails_verify(\"must be <= WAL.HardState.commit\") and "
      "n1.consistent_on_disk > n1.commit_on_disk\n");

  EXPECT_EQ(result.status, 0) << result.output;
  EXPECT_THAT(result.output, ::testing::HasSubstr("n1 left files that fail etcd's check"));
}

TEST(RealMemberLog, FindsTheLastWordsInEachOfEtcdsFormats) {
  EXPECT_EQ(last_words_in("started\npanic: tocommit(9) is out of range\n\ngoroutine 1\n"),
            "tocommit(9) is out of range");
  EXPECT_EQ(last_words_in(R"({"level":"fatal","msg":"discovery failed","error":"no \"peer\""})"),
            R"(discovery failed: no "peer")");
  EXPECT_EQ(last_words_in(R"({"level":"panic","msg":"execute job failed","panic":"the cause"})"),
            "the cause");
  EXPECT_EQ(last_words_in("2020-01-01 10:00:00.0 C | etcdmain: no data"), "etcdmain: no data");
  EXPECT_EQ(last_words_in(R"({"level":"info","msg":"panic: a key"})"), "");
}

// Status reports the term of the last applied entry, so a member that campaigns in vain seems to stand still.
TEST_F(ConfirmCommand, AMembersTermIsReadFromItsLogInEachOfEtcdsFormats) {
  const auto term_in = [&](std::string_view log) {
    return RealMemberLog(write("n1.log", log)).last_term();
  };

  EXPECT_EQ(term_in("raft2024/05/01 INFO: 8e9e became follower at term 3\n"
                    "raft2024/05/01 INFO: 8e9e became candidate at term 7\n"
                    "raft2024/05/01 INFO: 8e9e received MsgVoteResp from 91bc at term 9\n"),
            7U);
  EXPECT_EQ(term_in(R"({"level":"info","msg":"8e9e became pre-candidate at term 12"})"), 12U);
  EXPECT_EQ(term_in("peer 91bc became active\n"), std::nullopt);
}

TEST(RealEndpoints, PassOverARefusedPortAlwaysAndOverASilentOneIfTheClientIsCareful) {
  const auto silent = net::Acceptor::listen("127.0.0.1", 0).value();
  const auto serving = net::Acceptor::listen("127.0.0.1", 0).value();
  std::vector<platform::Descriptor> accepted;
  serving->start({.known = {}, .any = [&](int descriptor) {
                    (void)::send(accepted.emplace_back(descriptor).number(), "s", 1, MSG_NOSIGNAL);
                  }});
  const std::uint16_t closed = net::Acceptor::listen("127.0.0.1", 0).value()->port();
  const std::vector<RealEndpoint> all{{1, closed}, {2, silent->port()}, {3, serving->port()}};

  EXPECT_EQ(RealEndpoints(all, {.avoids_silent_members = false}, true).pick(), 2U);
  RealEndpoints careful(all, {.avoids_silent_members = true}, true);
  std::uint32_t picked = 0;
  (void)poll_until(seconds(30), [&] { return (picked = careful.pick()) != 0; });
  EXPECT_EQ(picked, 3U);
  serving->stop();
}

TEST_F(ConfirmCommand, SaysWhenTheTestedEtcdReplacesTheReleaseOfARestart) {
  const auto result = run_on_orrery(
      "cluster 1\nput a 1\nstop leader\nrestart n1 --as v3.6.2 --exact=false\nexpect n1.status == "
      "up\n");

  EXPECT_THAT(result.output, ::testing::HasSubstr("remove --exact=false to run 3.6.2"));
}

TEST_F(ConfirmCommand, AnUnconfirmedScriptIsNotExported) {
  const auto result =
      run_on_orrery("cluster 1\nput a 1\nexpect n1.rev == 7\n", "--go-test a_test.go");

  EXPECT_EQ(result.status, 1) << result.output;
  EXPECT_THAT(result.output, ::testing::HasSubstr("a_test.go was not written"));
  EXPECT_EQ(read("a_test.go"), "");
}

TEST_F(ConfirmCommand, AnExportedTestHasNoPassword) {
  const auto result = run_on_orrery(
      "cluster 1\nuser add root:MarkerPassw0rd\nrole add root\nuser grant-role root root\n"
      "auth enable\nput a 1 --user=root:MarkerPassw0rd\nexpect c1.error == \"\"\n",
      "--go-test a_test.go");

  EXPECT_EQ(result.status, 0) << result.output;
  EXPECT_THAT(read("a_test.go"), ::testing::HasSubstr("UserAdd"));
  EXPECT_THAT(read("a_test.go"), ::testing::Not(::testing::HasSubstr("MarkerPassw0rd")));
}

TEST_F(ConfirmCommand, AnIssueNumberSelectsItsScriptAndTheReleasesThatConfirmedIt) {
  const auto result = net::testing::shell(text(
      "PATH='{0}' XDG_CACHE_HOME='{0}' '{1}' confirm 19179", scratch_.folder(), ORRERY_PROGRAM));

  EXPECT_THAT(result.output, ::testing::HasSubstr("A1-lost-delete.crank\n"));
  EXPECT_THAT(result.output, ::testing::HasSubstr("each: etcd v3.5.16, etcd v3.5.37\n"));
}

TEST_F(ConfirmCommand, ABugWithoutAFixedReleaseHasNoControl) {
  const auto result =
      net::testing::shell(text("PATH='{0}' XDG_CACHE_HOME='{0}' '{1}' confirm {2}",
                               scratch_.folder(), ORRERY_PROGRAM, "removed_leader_answers_reads"));

  EXPECT_THAT(result.output, ::testing::HasSubstr("before the first run: etcd v3.4.16\n"));
}

TEST(MemberCommands, AGivenBinaryIsUsedAndGetsOnlyTheFlagsOfItsRelease) {
  const std::vector<MemberStart> starts{
      {.release = {server::Version::V3_5, 21}},
      {.release = {server::Version::V3_4, 23}},
      {.release = {server::Version::V3_4, 23}, .imitated = "3.3.15"}};

  const auto given =
      member_commands(starts,
                      {.tested = {"/new/etcd", "3.5.21"},
                       .stands_for = 5,
                       .others = {{"/old/etcd", "3.4.30"}, {"/older/etcd", "3.3.6"}}},
                      "");

  ASSERT_TRUE(given);
  EXPECT_THAT(given->at(1).argv, ::testing::ElementsAre("/old/etcd", "--bcrypt-cost=4"));
  EXPECT_THAT(given->at(2).argv, ::testing::ElementsAre("/older/etcd"));
}

TEST_F(ConfirmCommand, Etcd34RestoresASnapshotWithTheEtcdctlBesideIt) {
  const EtcdBinary etcd{.path = write("etcd", ""), .version = "3.4.23"};
  EXPECT_THAT(find_restore_tool(etcd).error().detail, ::testing::HasSubstr("the program etcdctl"));

  const std::string etcdctl = write("etcdctl", "");

  EXPECT_EQ(find_restore_tool(etcd).value_or(""), etcdctl);
}

TEST_F(ConfirmCommand, FindsTheVersionOfABinaryThatWarnsFirst) {
  const std::string etcd = write("etcd", "#!/bin/sh\necho WARNING\necho 'etcd Version: 3.4.45'\n");
  std::filesystem::permissions(etcd, std::filesystem::perms::owner_all);

  EXPECT_EQ(find_etcd(etcd, scratch_.folder()).value().version, "3.4.45");
}

// A conda client that installs a stand-in of any release but 3.4.22 and 3.4.23. The stand-in logs its start, and exits.
constexpr std::string_view kCondaClient = R"sh(#!/bin/sh
PATH=/usr/bin:/bin
echo "$*" >>"$HOME/calls"
for word; do case $word in */env) prefix=$word ;; etcd==*) version=${word#etcd==} ;; esac; done
[ "$version" = 3.4.23 ] && echo 'nothing provides it' && exit 1
[ "$version" = 3.4.22 ] && echo 'cannot resolve host' && exit 1
mkdir -p "$prefix/bin"
printf '#!/bin/sh\n[ "$1" = --version ] && echo "etcd Version: %s" && exit\necho "%s $*"\n' "$version" "$version" \
  >"$prefix/bin/etcd"
chmod +x "$prefix/bin/etcd"
)sh";

class OldRelease : public ConfirmCommand {
 protected:
  void add_conda_client() const {
    std::filesystem::permissions(write("mamba", kCondaClient), std::filesystem::perms::owner_all);
  }

  net::testing::Output confirm(const std::string& arguments) const {
    write("s.crank", "cluster 1\nput a 1\nexpect n1.rev == 2\n");
    return net::testing::shell(
        text("cd '{0}' && PATH='{0}' HOME='{0}' XDG_CACHE_HOME= MAMBA_EXE= CONDA_EXE= '{1}' "
             "confirm --runs 1 {2}",
             scratch_.folder(), ORRERY_PROGRAM, arguments));
  }
};

TEST_F(OldRelease, IsAnnouncedAndFetchedFromCondaForgeOnce) {
  add_conda_client();

  const auto first = confirm("s.crank --etcd v3.4.7");
  const auto second = confirm("s.crank --etcd v3.4.7");

  EXPECT_THAT(first.output,
              ::testing::StartsWith(
                  "orrery: to download from conda-forge before the first run: etcd v3.4.7\n"));
  EXPECT_THAT(second.output, ::testing::StartsWith("3.4.7 run 1: "));
  const std::string calls = read("calls");
  EXPECT_THAT(lines_in(calls), ::testing::ElementsAre(::testing::EndsWith(
                                   "--override-channels --channel conda-forge etcd==3.4.7")));
}

TEST_F(OldRelease, WithoutAClientOrABuildTheUserLearnsWhichBinaryToGive) {
  const auto no_client = confirm("s.crank --etcd v3.4.7");
  add_conda_client();
  const auto no_build = confirm("s.crank --etcd v3.4.23");

  EXPECT_EQ(no_client.status, 3);
  EXPECT_THAT(no_client.output, ::testing::HasSubstr("releases/tag/v3.4.7, and give the path"));
  EXPECT_EQ(no_build.status, 3);
  EXPECT_THAT(no_build.output, ::testing::HasSubstr("releases/tag/v3.4.23, and give the path"));
  EXPECT_THAT(no_build.output, ::testing::HasSubstr("nothing provides it"));
  EXPECT_THAT(platform::names_in(scratch_.folder() + "/.cache/orrery/etcd"), ::testing::IsEmpty());
}

TEST_F(OldRelease, OnlyAMissingPackageIsBlamedOnTheChoiceOfRelease) {
  add_conda_client();

  EXPECT_THAT(confirm("s.crank --etcd v3.4.23").output, ::testing::HasSubstr("Choose another"));
  EXPECT_THAT(confirm("s.crank --etcd v3.4.22").output,
              ::testing::AllOf(::testing::HasSubstr("cannot resolve host"),
                               ::testing::Not(::testing::HasSubstr("Choose another"))));
}

TEST_F(OldRelease, AMixedClusterRunsBothReleasesAndItsControlIsNamed) {
  add_conda_client();

  const auto result = confirm("11689 --report out");

  EXPECT_THAT(result.output, ::testing::HasSubstr("The control is a cluster of 3.3.15 alone"));
  EXPECT_THAT(result.output, ::testing::HasSubstr("3.2.21 with 3.3.15: 0 of 1"));
  EXPECT_THAT(read("out/etcd/run-1/n2.log"), ::testing::StartsWith("3.2.21 "));
  EXPECT_THAT(read("out/etcd/run-1/n3.log"), ::testing::StartsWith("3.3.15 "));
  EXPECT_THAT(read("out/fixed/run-1/n2.log"), ::testing::StartsWith("3.3.15 "));
}

TEST(Ports, EachJobGetsItsOwnPartOfTheRange) {
  EXPECT_THAT(port_ranges_for("2000-2024", 2, 3).value(),
              ::testing::ElementsAre(PortRange{2000, 2011}, PortRange{2012, 2023}));
  EXPECT_THAT(port_ranges_for("2000-2022", 2, 3).error().detail,
              ::testing::HasSubstr("at least 24"));
  for (const char* wrong : {"2000", "0-99", "99-50", "65000-66000", "a-b", "-"})
    EXPECT_FALSE(port_ranges_for(wrong, 1, 1)) << wrong;
}

TEST(Ports, AMemberSkipsAPortThatIsInUse) {
  const platform::TempDirectory scratch;
  PeerLinks links;
  const auto listener = net::Acceptor::listen("127.0.0.1", 0).value();
  PortRange only{listener->port(), listener->port()};
  PortRange more{listener->port(), UINT16_MAX};

  const auto refused = RealMember::create(1, scratch.folder(), links, only);
  const auto created = RealMember::create(1, scratch.folder(), links, more);

  EXPECT_THAT(refused.error().detail, ::testing::HasSubstr("--ports"));
  ASSERT_TRUE(created);
  for (const std::string& address : {(*created)->endpoint(), (*created)->peer_url()}) {
    const std::uint64_t port = leading_number(address.substr(address.rfind(':') + 1));
    EXPECT_TRUE(port > listener->port() && port < more.first) << address;
  }
}

TEST_F(ConfirmCommand, AMemberThatDoesNotStartGivesNoVerdict) {
  const auto result = run("echo \"name=$ETCD_NAME $*\"; exit 1\n", "--report out");

  EXPECT_EQ(result.status, 3) << result.output;
  EXPECT_THAT(read("out/summary.md"),
              ::testing::HasSubstr("Could not check. 3.5.99: 0 of 2 (2 without a verdict)"));
  const std::string log = read("out/etcd/run-2/n1.log");
  EXPECT_THAT(log, ::testing::StartsWith("name= "));
  EXPECT_THAT(log, ::testing::HasSubstr("--listen-client-urls=http://127.0.0.1:"));
  EXPECT_THAT(log, ::testing::HasSubstr("--listen-peer-urls=http://127.0.0.1:"));
  EXPECT_EQ(run("", "--report out").status, 2);
}

TEST_F(ConfirmCommand, AnInterruptTerminatesTheMemberProcesses) {
  const auto result =
      run(text("echo $$ > '{}/pid'; kill -INT $PPID; exec sleep 600\n", scratch_.folder()));

  EXPECT_EQ(result.status, 3) << result.output;
  EXPECT_THAT(result.output, ::testing::HasSubstr("could not check: interrupted"));
  const auto process = leading_number<pid_t>(read("pid"));
  ASSERT_GT(process, 0);
  EXPECT_NE(::kill(process, 0), 0);
}

TEST_F(ConfirmCommand, FailpointsArePatchedIntoEtcdSourceInlineUnlessAlreadyPresent) {
  const std::string own =
      "if len(keys) < n {\n// gofail: var compactBeforeSetFinishedCompact struct{}\n";
  write("storage/mvcc/kvstore_compaction.go",
        "totalStart := time.Now()\nstart := time.Now()\n" + own);

  ASSERT_TRUE(add_failpoints(scratch_.folder()));

  EXPECT_EQ(read("storage/mvcc/kvstore_compaction.go"),
            "totalStart := time.Now()\nholdCompactionBatch(); start := time.Now()\n" + own);
  EXPECT_THAT(read("storage/mvcc/holdCompactionBatch.go"), ::testing::StartsWith("package mvcc\n"));

  const std::string wait =
      "// wait for raftNode to persist snapshot onto the disk\n<-apply.notifyc";
  write("etcdserver/server.go", "<-apply.notifyc\n" + wait + "\n");
  ASSERT_TRUE(add_failpoints(scratch_.folder()));
  EXPECT_EQ(read("etcdserver/server.go"), "<-apply.notifyc\n" + wait + "; holdApply()\n");
}

TEST_F(ConfirmCommand, TheApplyGateFollowsItsLineToThePackageApplyAndAMissIsReported) {
  const std::string line = "var raftReq pb.InternalRaftRequest\n";
  write("etcdserver/server.go", "e := es[i]\n");
  EXPECT_THAT(add_failpoints(scratch_.folder()).value(),
              ::testing::Contains("holdApplyTransaction"));

  write("etcdserver/apply/apply.go", line);

  EXPECT_THAT(add_failpoints(scratch_.folder()).value(),
              ::testing::Not(::testing::Contains("holdApplyTransaction")));
  EXPECT_EQ(read("etcdserver/apply/apply.go"), "holdApplyTransaction(); " + line);
}

TEST_F(ConfirmCommand, EveryBuildIsAnnouncedBeforeTheFirstBegins) {
  write("s.crank",
        "cluster 1 --as v3.5.16\nrun 3s\ncrash n1\nrestart n1 --as v3.6.4 --exact=false\nexpect "
        "n1.status == up\n");

  // Without Go, the first build fails at once.
  const auto result = net::testing::shell(text(
      "cd '{0}' && PATH='{0}' XDG_CACHE_HOME='{0}' '{1}' confirm s.crank --etcd v3.5.16 --fixed "
      "v3.5.21",
      scratch_.folder(), ORRERY_PROGRAM));

  EXPECT_EQ(result.status, 3) << result.output;
  EXPECT_THAT(result.output,
              ::testing::HasSubstr("each: etcd v3.5.16, etcd v3.5.21, etcd v3.6.4\n"));
}

TEST(RealMember, ReadsAMetricOverHttpAndReportsAMemberThatIsDown) {
  const platform::TempDirectory scratch;
  PeerLinks links;
  PortRange any;
  const auto created = RealMember::create(1, scratch.folder(), links, any);
  ASSERT_TRUE(created);
  RealMember& member = **created;
  EXPECT_TRUE(member.metric("etcd_server_has_leader").error().detail.ends_with("no response"));

  ASSERT_TRUE(member.start({ORRERY_PROGRAM, "etcd", "--initial-cluster=n1=" + member.peer_url()}));

  EXPECT_TRUE(
      poll_until(seconds(60), [&] { return member.metric("etcd_server_has_leader") == 1U; }));
  EXPECT_TRUE(member.failpoints().empty());
}

TEST(RealMember, OutputIsStillLoggedWhileFileWritesFail) {
  const platform::TempDirectory scratch;
  PeerLinks links;
  PortRange any;
  const auto created = RealMember::create(1, scratch.folder(), links, any);
  ASSERT_TRUE(created);
  RealMember& member = **created;
  member.pipe_log();
  if (!member.set_writes_fail(true)) GTEST_SKIP() << "prlimit is not installed";
  const auto log_has = [&](std::string_view expected) {
    return poll_until(seconds(60), [&] {
      return platform::read_file(scratch.folder() + "/n1.log").value_or("").find(expected) !=
             std::string::npos;
    });
  };

  ASSERT_TRUE(member.start({"sh", "-c",
                            "trap '' XFSZ; until echo a >file; do echo failed; sleep 0.1; done; "
                            "echo written; sleep 60"}));

  EXPECT_TRUE(log_has("failed"));
  EXPECT_TRUE(member.set_writes_fail(false));
  EXPECT_TRUE(log_has("written"));
}

}  // namespace
}  // namespace orrery::real_etcd
