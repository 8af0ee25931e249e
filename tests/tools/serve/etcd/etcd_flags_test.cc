// Tests that etcd's flags, environment variables and settings are parsed as in Go, and refused with etcd's messages.
#include "serve/etcd/etcd_flags.h"

#include <algorithm>
#include <array>

#include <gtest/gtest.h>

#include "base/text.h"
#include "platform/files.h"
#include "serve/etcd/etcd_flag_validation.h"
#include "serve/etcd/etcd_server_options.h"
#include "serve/etcd/etcd_settings.h"
#include "serve/etcd/log_flag_validation.h"
#include "serve/etcd/options/flag_table.h"
#include "serve/etcd/options/settings_file.h"
#include "serve/etcd/serving/server_process.h"
#include "tests/tools/serve/programs.h"

namespace orrery::etcd {
namespace {

using Arguments = std::vector<std::string>;
using server::Version;

std::string refusal(const Arguments& arguments) {
  EtcdFlags flags;
  const auto parsed = flags.parse(arguments);
  return parsed ? "" : parsed.error().detail;
}

TEST(EtcdFlags, AcceptOneOrTwoDashesAndEitherValueSyntax) {
  EtcdFlags flags;
  const auto parsed = flags.parse({"-name", "n1", "--data-dir=/tmp/x", "--snapshot-count", "0x10",
                                   "--strict-reconfig-check=false", "--unsafe-no-fsync",
                                   "-client-cert-auth", "--log-level=warn", "--", "rest"});
  ASSERT_TRUE(parsed) << parsed.error().detail;
  EXPECT_EQ(parsed->rest, Arguments{"rest"});
  const EtcdOptions& options = flags.options();
  EXPECT_EQ(options.name, "n1");
  EXPECT_EQ(options.data_dir, "/tmp/x");
  EXPECT_EQ(options.snapshot_count, 16U);
  EXPECT_FALSE(options.strict_reconfig_check);
  EXPECT_TRUE(options.tls.client_cert_auth);
}

TEST(EtcdFlags, AreRefusedWithGosMessages) {
  struct Row {
    Arguments arguments;
    std::string expected_error;
  };
  const std::array rows{
      Row{{"--nosuchflag"}, "flag provided but not defined: -nosuchflag"},
      Row{{"--name"}, "flag needs an argument: -name"},
      Row{{"---x"}, "bad flag syntax: ---x"},
      Row{{"--snapshot-count", "abc"},
          "invalid value \"abc\" for flag -snapshot-count: parse error"},
      Row{{"--max-txn-ops", "-1"}, "invalid value \"-1\" for flag -max-txn-ops: parse error"},
      Row{{"--max-concurrent-streams", "-1"},
          "invalid value \"-1\" for flag -max-concurrent-streams: strconv.ParseUint: parsing "
          "\"-1\": invalid syntax"},
      Row{{"--strict-reconfig-check=maybe"},
          "invalid boolean value \"maybe\" for -strict-reconfig-check: parse error"},
      Row{{"--initial-cluster-state", "foo"},
          "invalid value \"foo\" for flag -initial-cluster-state: invalid value"},
      Row{{"--listen-client-urls", "127.0.0.1:1"},
          "invalid value \"127.0.0.1:1\" for flag -listen-client-urls: parse \"127.0.0.1:1\": "
          "first path segment in URL cannot contain colon"},
      Row{{"--listen-client-urls", "http://127.0.0.1"},
          "invalid value \"http://127.0.0.1\" for flag -listen-client-urls: URL address does not "
          "have the form \"host:port\": http://127.0.0.1"},
      Row{{"--listen-client-urls", "http://127.0.0.1:x"},
          "invalid value \"http://127.0.0.1:x\" for flag -listen-client-urls: parse "
          "\"http://127.0.0.1:x\": invalid port \":x\" after host"},
      Row{{"--listen-client-urls", "ftp://127.0.0.1:1"},
          "invalid value \"ftp://127.0.0.1:1\" for flag -listen-client-urls: URL scheme must be "
          "http, https, unix, or unixs: ftp://127.0.0.1:1"},
      Row{{"--listen-client-urls", "http://127.0.0.1:1/path"},
          "invalid value \"http://127.0.0.1:1/path\" for flag -listen-client-urls: URL must not "
          "contain a path: http://127.0.0.1:1/path"}};
  for (const Row& row : rows) EXPECT_EQ(refusal(row.arguments), row.expected_error);
}

TEST(EtcdFlags, VariablesAreReadAndUnknownConflictingOrInvalidOnesAreReported) {
  EtcdFlags flags;
  ASSERT_TRUE(flags.parse({"--name", "kim"}));

  const auto around = flags.read_variables({{"ETCD_DATA_DIR", "/tmp/y"},
                                            {"ETCD_SNAPSHOT_COUNT", ""},
                                            {"ETCD_FOO", "1"},
                                            {"ETCDCTL_API", "3"},
                                            {"HOME", "/"}});
  ASSERT_TRUE(around);
  EXPECT_EQ(flags.options().data_dir, "/tmp/y");
  EXPECT_EQ(around->unknown, (Arguments{"ETCD_SNAPSHOT_COUNT=", "ETCD_FOO=1"}));
  EXPECT_EQ(around->conflicting, "");
  EXPECT_EQ(flags.read_variables({{"ETCD_NAME", "zoe"}})->conflicting, "ETCD_NAME");
  const auto invalid = flags.read_variables({{"ETCD_MAX_WALS", "many"}});
  ASSERT_FALSE(invalid);
  EXPECT_EQ(invalid.error().detail, "invalid value \"many\" for ETCD_MAX_WALS: parse error");
}

TEST(EtcdFlags, AConfigFileReplacesEtcdsFlagsButKeepsOrrerysOwn) {
  const net::testing::TempDirectory folder;
  std::filesystem::create_directories(folder.path());
  const std::string file = folder.path() + "/etcd.yml";
  ASSERT_TRUE(
      platform::write_file(file,
                           "# a member\nname: 'one'\ndata-dir:\nsnapshot-count: 10000\n"
                           "strict-reconfig-check: false\nlog-outputs: [stdout]\nunknown: x\n"
                           "listen-client-urls: http://localhost:1,http://localhost:2\n"
                           "client-transport-security:\n  cert-file: a.pem\n"
                           "  client-cert-auth: true\npeer-transport-security:\n"
                           "  cert-file: b.pem\n"));
  EtcdFlags flags;
  ASSERT_TRUE(flags.parse(
      {"--config-file", file, "--initial-cluster-token", "t", "--as=3.4", "--members=3"}));

  const auto read = flags.read_file(flags.config_file());

  ASSERT_TRUE(read) << read.error().detail;
  const EtcdOptions& options = flags.options();
  EXPECT_EQ(options.name, "one");
  EXPECT_EQ(data_dir_of(options), "one.etcd");
  EXPECT_EQ(options.snapshot_count, 10'000U);
  EXPECT_FALSE(options.strict_reconfig_check);
  EXPECT_EQ(options.log_outputs, "stdout");
  EXPECT_EQ(options.listen_client_urls, "http://localhost:1,http://localhost:2");
  EXPECT_EQ(options.tls.cert_file, "a.pem");
  EXPECT_TRUE(options.tls.client_cert_auth);
  EXPECT_EQ(options.initial_cluster_token, "etcd-cluster");
  EXPECT_EQ(options.as, "3.4");
  EXPECT_EQ(options.members, 3U);
}

TEST(Settings, AConfigFileIsParsedAsYamlOrJson) {
  const auto json = parse_settings(R"({"name": "one", "max-wals": 3})");
  ASSERT_TRUE(json);
  ASSERT_EQ(json->size(), 2U);
  EXPECT_EQ(json->back().name, "max-wals");
  EXPECT_EQ(json->back().value, "3");
  EXPECT_TRUE(parse_settings("")->empty());
  EXPECT_FALSE(parse_settings("name: [a"));
  EXPECT_FALSE(parse_settings("- a\n- b\n"));
  // A list inside itself.
  EXPECT_TRUE(parse_settings("a: &x {b: *x}\n"));
}

// What etcd says of flags that can be read and ask for what cannot be. None = it would start.
std::string error_of(const Arguments& arguments, Version version = Version::V3_6) {
  EtcdFlags flags(version);
  const auto parsed = flags.parse(arguments);
  EXPECT_TRUE(parsed) << parsed.error().detail;
  const bool must_advertise =
      flags.is_set("listen-client-urls") && !flags.is_set("advertise-client-urls");
  auto verified = flags.check_pairs();
  if (verified) verified = check_log(flags.options(), version);
  if (verified) verified = verify_flags(flags.options(), version, must_advertise);
  if (!verified) return verified.error().detail;
  const auto server_options = etcd_server_options(flags.options());
  return server_options ? "" : server_options.error().detail;
}

struct RejectedFlags {
  Arguments arguments;
  std::string expected_error;
};

void expect_complaints(const std::vector<RejectedFlags>& rows) {
  for (const RejectedFlags& row : rows) EXPECT_EQ(error_of(row.arguments), row.expected_error);
}

TEST(EtcdServerOptions, AListenUrlWithAHostNameOrANonLoopbackAddressIsRefused) {
  expect_complaints(
      {{{"--listen-peer-urls", "http://example.com:1"},
        "expected IP in URL for binding (http://example.com:1)"},
       {{"--listen-client-urls", "http://0.0.0.0:2379", "--advertise-client-urls", "http://h:1"},
        "--listen-client-urls http://0.0.0.0:2379: anyone who can reach that address could read "
        "and change all data; pass --listen-any or set ORRERY_LISTEN_ANY=1 to allow this"}});
}

TEST(EtcdServerOptions, InvalidValuesGetEtcdsMessages) {
  expect_complaints(
      {{{"--heartbeat-interval", "0"}, "--heartbeat-interval must be >0 (set to 0ms)"},
       {{"--election-timeout", "400"},
        "--election-timeout[400ms] should be at least as 5 times as "
        "--heartbeat-interval[100ms]"},
       {{"--election-timeout", "60000"},
        "--election-timeout[60000ms] is too long, and should be set less than 50000ms"},
       {{"--listen-client-urls", "http://127.0.0.1:1"},
        "--advertise-client-urls is required when --listen-client-urls is set explicitly"},
       {{"--auto-compaction-mode", "foo"}, "unknown auto-compaction-mode \"foo\""},
       {{"--auto-compaction-retention", "xyz"},
        "error parsing CompactionRetention: time: invalid duration \"xyz\""},
       {{"--logger", "foo"}, "unknown logger option \"foo\""},
       {{"--logger", "capnslog"}, "--logger=capnslog is removed in v3.5"},
       {{"--log-format", "xml"}, "unknown log format: xml, supported values json, console"},
       {{"--log-outputs", "default,stderr"},
        R"(multi logoutput for "default" is not supported yet)"},
       {{"--compact-hash-check-time", "0"}, "--compact-hash-check-time must be >0 (set to 0s)"},
       {{"--feature-gates", "LeaseCheckpointPersist=true"},
        "enabling feature gate LeaseCheckpointPersist requires enabling feature gate "
        "LeaseCheckpoint"},
       {{"--corrupt-check-time=1s", "--experimental-corrupt-check-time=1s"},
        "cannot set --experimental-corrupt-check-time and --corrupt-check-time at the same time, "
        "please use --corrupt-check-time only"},
       {{"--feature-gates=CompactHashCheck=true", "--experimental-compact-hash-check-enabled"},
        "cannot specify both flags: --experimental-compact-hash-check-enabled=true and "
        "--feature-gates=CompactHashCheck=true at the same time, please just use "
        "--feature-gates=CompactHashCheck=true"}});
}

TEST(EtcdServerOptions, InitialClusterMustListTheMemberWithItsAdvertisedPeerUrls) {
  expect_complaints(
      {{{}, ""},
       {{"--name", "x", "--initial-advertise-peer-urls", "http://127.0.0.1:5"}, ""},
       {{"--initial-cluster-state", "new", "--initial-cluster", "default=http://localhost:2380"},
        ""},
       {{"--name", "other", "--initial-cluster", "a=http://127.0.0.1:1"},
        "couldn't find local name \"other\" in the initial cluster configuration"},
       {{"--initial-cluster", "garbage"},
        "error setting up initial cluster: URL scheme must be http, https, unix, or unixs: "},
       {{"--initial-cluster", "default=http://127.0.0.1:5"},
        "--initial-cluster has default=http://127.0.0.1:5 but missing from "
        "--initial-advertise-peer-urls=http://localhost:2380"},
       {{"--initial-cluster-state", "existing"},
        "cannot fetch cluster info from peer urls: could not retrieve cluster information from "
        "the given URLs"},
       {{"--initial-advertise-peer-urls", "http://127.0.0.1:5,http://127.0.0.1:6",
         "--initial-cluster", "default=http://127.0.0.1:5"},
        "--initial-advertise-peer-urls has http://127.0.0.1:6 but missing from "
        "--initial-cluster=default=http://127.0.0.1:5,default=http://127.0.0.1:6"},
       {{"--initial-advertise-peer-urls", "http://127.0.0.1:6,http://127.0.0.1:5",
         "--initial-cluster", "default=http://127.0.0.1:5,default=http://127.0.0.1:6"},
        ""}});
}

TEST(EtcdServerOptions, InvalidTlsFlagsAndMissingCertificateFilesAreRejected) {
  const net::testing::TempDirectory folder;  // certificates are made there
  expect_complaints(
      {{{"--tls-min-version", "TLS1.1"},
        R"(unexpected TLS version "TLS1.1" (must be one of: TLS1.2, TLS1.3))"},
       {{"--tls-min-version", "TLS1.3", "--tls-max-version", "TLS1.2"},
        "min version (TLS1.3) is greater than max version (TLS1.2)"},
       {{"--listen-peer-urls", "https://127.0.0.1:2380"},
        "cannot listen on TLS for 127.0.0.1:2380: KeyFile and CertFile are not presented"},
       {{"--listen-peer-urls", "https://127.0.0.1:2380", "--peer-auto-tls", "--data-dir",
         folder.path()},
        ""},
       {{"--listen-metrics-urls", "https://127.0.0.1:2381"},
        "client TLS key/cert (--cert-file, --key-file) must be provided for metrics secure url"},
       {{"--listen-client-urls", "http://127.0.0.1:1,https://127.0.0.1:2",
         "--advertise-client-urls", "http://127.0.0.1:1"},
        "TLS key/cert (--cert-file, --key-file) must be provided for client url "
        "https://127.0.0.1:2 with HTTPS scheme"},
       {{"--listen-metrics-urls", "http://127.0.0.1:2381"}, ""},
       {{"--peer-cert-file", "nosuch.crt"},
        "KeyFile and CertFile must both be present[key: , cert: nosuch.crt]"},
       {{"--peer-cert-file", "nosuch.crt", "--peer-key-file", "nosuch.key"},
        "open nosuch.crt: no such file or directory"}});
}

// The long name of loopback is not known as such: it counts because of --listen-any.
TEST(EtcdServerOptions, EachListenPeerUrlBecomesAPeerListenAddress) {
  EtcdFlags flags;
  ASSERT_TRUE(flags.parse({"--listen-any", "--listen-peer-urls",
                           "http://127.0.0.1:5,http://[0:0:0:0:0:0:0:1]:6,unix://localhost:7"}));

  const auto server_options = etcd_server_options(flags.options());

  ASSERT_TRUE(server_options) << server_options.error().detail;
  ASSERT_TRUE(server_options->others);
  std::string all;
  for (const auto& place : server_options->others->listen)
    all += text("{} {}, ", place.host, place.port);
  EXPECT_EQ(all, "127.0.0.1 5, 0:0:0:0:0:0:0:1 6, unix:localhost:7 0, ");
}

TEST(EtcdServerOptions, AMultiMemberProcessTakesItsMemberNamesFromInitialCluster) {
  EtcdFlags flags;
  ASSERT_TRUE(flags.parse({"--members=3", "--name=b", "--initial-cluster",
                           "a=http://127.0.0.1:1,b=http://127.0.0.1:2,c=http://127.0.0.1:3"}));

  const auto server_options = etcd_server_options(flags.options());

  ASSERT_TRUE(server_options) << server_options.error().detail;
  ASSERT_EQ(server_options->config.places.size(), 3U);
  EXPECT_EQ(server_options->config.places[0].name, "b");
  EXPECT_EQ(server_options->config.places[1].name, "a");
  EXPECT_EQ(server_options->config.places[2].name, "c");
  EXPECT_EQ(error_of({"--members=2", "--initial-cluster",
                      "a=http://127.0.0.1:1,b=http://127.0.0.1:2,c=http://127.0.0.1:3"}),
            "--initial-cluster names 3 members, but --members is 2");
}

// -- releases

std::string refusal_of(Version version, const Arguments& arguments) {
  EtcdFlags flags(version);
  const auto parsed = flags.parse(arguments);
  return parsed ? "" : parsed.error().detail;
}

TEST(FlagRows, AreSortedForLookup) {
  const auto rows = flag_rows();
  ASSERT_GT(rows.size(), 150U);
  EXPECT_TRUE(std::ranges::is_sorted(rows, {}, &EtcdFlag::name));
  for (const EtcdFlag& row : rows) EXPECT_EQ(find_flag_row(row.name), &row) << row.name;
  EXPECT_EQ(find_flag_row("nosuch"), nullptr);
}

TEST(FlagRows, EachReleaseTakesItsOwnFlagsAndRefusesTheOthers) {
  for (const Version version : {Version::V3_4, Version::V3_5, Version::V3_6}) {
    const EtcdFlags flags(version);
    const std::string help = flags.help();
    for (const EtcdFlag& row : flag_rows()) {
      const bool is_taken = help.find(text("  --{} ", row.name)) != std::string::npos ||
                            help.find(text("  --{}\n", row.name)) != std::string::npos;
      EXPECT_EQ(is_taken, is_known_to(row, version)) << row.name;
    }
  }
  EXPECT_EQ(refusal_of(Version::V3_6, {"--enable-v2"}),
            "flag provided but not defined: -enable-v2");
  EXPECT_EQ(refusal_of(Version::V3_5, {"--enable-v2"}), "");
  EXPECT_EQ(refusal_of(Version::V3_4, {"--max-learners", "2"}),
            "flag provided but not defined: -max-learners");
  EXPECT_EQ(refusal_of(Version::V3_6, {"--feature-gates", "Nonsense=true"}),
            "invalid value \"Nonsense=true\" for flag -feature-gates: unrecognized feature gate: "
            "Nonsense");
}

TEST(FlagRows, AFlagAddedInAPatchReleaseIsRejectedBeforeItAndLaxModeAcceptsAnyRelease) {
  for (const int patch : {24, 25}) {
    EtcdFlags flags(Version::V3_4, EtcdFlags::Known::ToRelease, patch);
    EXPECT_EQ(flags.parse({"--tls-min-version=TLS1.3"}).has_value(), patch == 25);
  }
  EtcdFlags lax(Version::V3_6, EtcdFlags::Known::ToAny);
  ASSERT_TRUE(lax.parse({"--enable-v2", "--debug", "--experimental-max-learners=2", "--name=a"}));
  EXPECT_EQ(lax.strangers(), (Arguments{"--debug", "--enable-v2", "--experimental-max-learners"}));
  EXPECT_EQ(lax.options().max_learners, 2U);
}

TEST(FlagRows, AnIgnoredFlagDescribesItsEffectInEtcd) {
  EtcdFlags flags(Version::V3_6);
  ASSERT_TRUE(flags.parse({"--enable-pprof", "--unsafe-no-fsync=false", "--backend-batch-limit=0",
                           "--memory-mlock=true", "--feature-gates=StopGRPCServiceOnDefrag=true",
                           "-v", "--snapshot-count=5"}));

  const auto idle = flags.without_effect();

  ASSERT_EQ(idle.size(), 3U);
  EXPECT_EQ(idle[0].name, "--enable-pprof");
  EXPECT_EQ(idle[0].would, "served Go profiles at /debug/pprof/");
  EXPECT_EQ(idle[1].name, "--memory-mlock");
  EXPECT_EQ(idle[2].name, "--feature-gates=StopGRPCServiceOnDefrag");
  EXPECT_EQ(flags.deprecations(),
            Arguments{"--snapshot-count is deprecated in 3.6 and will be decommissioned in 3.7."});
}

TEST(FlagRows, SupportedFlagsAreAppliedToTheServerOptions) {
  EtcdFlags flags(Version::V3_6);
  ASSERT_TRUE(flags.parse({"--wal-dir=/w", "--host-whitelist=a,b", "--cors=http://x:1",
                           "--enable-grpc-gateway=false", "--watch-progress-notify-interval=5s",
                           "--feature-gates=InitialCorruptCheck=true,CompactHashCheck=true",
                           "--max-wals=3", "--pre-vote=false", "--client-cert-allowed-hostname=h",
                           "--tls-min-version=TLS1.3"}));
  ASSERT_TRUE(flags.without_effect().empty());

  const auto server_options = etcd_server_options(flags.options());

  ASSERT_TRUE(server_options) << server_options.error().detail;
  EXPECT_EQ(server_options->places.front().wal_dir, "/w");
  EXPECT_FALSE(server_options->grpc.http.lets_in("c:2379"));
  EXPECT_TRUE(server_options->grpc.http.lets_in("b:2379"));
  EXPECT_EQ(server_options->grpc.http.reader_for("http://x:1"), "http://x:1");
  EXPECT_EQ(server_options->grpc.http.reader_for("http://y:1"), "");
  EXPECT_FALSE(server_options->grpc.http.has_gateway);
  const server::Settings& settings = server_options->config.settings;
  EXPECT_EQ(settings.watches.progress_interval, seconds(5));
  EXPECT_TRUE(settings.checks.at_start);
  EXPECT_EQ(settings.checks.compactions_every, seconds(60));
  EXPECT_EQ(settings.disk.max_wals, 3U);
  EXPECT_EQ(settings.raft.pre_vote, std::optional(false));
}

TEST(EtcdServerOptions, TheRequestTimeoutIsFiveSecondsPlusTwoElectionTimeouts) {
  EtcdFlags flags;
  ASSERT_TRUE(flags.parse({"--election-timeout=3000", "--heartbeat-interval=300"}));
  const auto server_options = etcd_server_options(flags.options());
  ASSERT_TRUE(server_options) << server_options.error().detail;
  EXPECT_EQ(server_options->config.settings.calls.request_timeout, seconds(11));
}

TEST(Settings, DiscoveryConfigIsParsedWithTheFieldsOfTheGoClient) {
  const auto read = read_etcd_settings(
      "discovery-config:\n  token: t\n  client:\n    endpoints: [http://a:1, http://b:1]\n"
      "    dial-timeout: 5000000000\n    secure: {cacert: ca, insecure-transport: false}\n"
      "    auth: {username: kim, password: secret}\n    unknown: 1\n",
      Version::V3_6);
  ASSERT_TRUE(read) << read.error().detail;
  std::string all;
  for (const FlagSetting& one : *read) all += text("{}={} ", one.flag, one.value);
  EXPECT_EQ(all,
            "discovery-token=t discovery-endpoints=http://a:1,http://b:1 "
            "discovery-dial-timeout=5000000000ns discovery-cacert=ca "
            "discovery-insecure-transport=false discovery-user=kim discovery-password=secret ");
  const auto invalid =
      read_etcd_settings("discovery-config: {client: {endpoints: x}}\n", Version::V3_6);
  EXPECT_EQ(invalid ? "" : invalid.error().detail,
            "error unmarshaling JSON: while decoding JSON: json: cannot unmarshal string into Go "
            "struct field ConfigSpec.discovery-config.client.endpoints of type []string");
}

// Each message is that of upstream etcd 3.4.23.
TEST(Settings, WrongTypesAndBadYamlInAConfigFileGiveUpstreamEtcdsErrors) {
  struct Row {
    std::string file;
    std::string expected_error;
  };
  const std::string cannot =
      "error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ";
  const std::array rows{
      Row{"grpc-keepalive-min-time: 5s",
          cannot + "string into Go struct field configYAML.grpc-keepalive-min-time of type "
                   "time.Duration"},
      Row{"snapshot-count: \"100\"",
          cannot + "string into Go struct field configYAML.snapshot-count of type uint64"},
      Row{"snapshot-count: -1",
          cannot + "number -1 into Go struct field configYAML.snapshot-count of type uint64"},
      Row{"snapshot-count: 1.5",
          cannot + "number 1.5 into Go struct field configYAML.snapshot-count of type uint64"},
      Row{"snapshot-count: {a: 1}",
          cannot + "object into Go struct field configYAML.snapshot-count of type uint64"},
      Row{"name: 5", cannot + "number into Go struct field configYAML.name of type string"},
      Row{"name: yes", cannot + "bool into Go struct field configYAML.name of type string"},
      Row{"name: [a]", cannot + "array into Go struct field configYAML.name of type string"},
      Row{"log-outputs: stdout",
          cannot + "string into Go struct field configYAML.log-outputs of type []string"},
      Row{"client-transport-security: x",
          cannot + "string into Go struct field configYAML.client-transport-security of type "
                   "embed.securityConfig"},
      Row{"client-transport-security: {cert-file: 5}",
          cannot + "number into Go struct field "
                   "securityConfig.client-transport-security.cert-file of type string"},
      Row{"- a", cannot + "array into Go value of type embed.configYAML"},
      Row{"name: [a",
          "error converting YAML to JSON: yaml: line 1: did not find expected ',' or ']'"},
      Row{"a: b: c",
          "error converting YAML to JSON: yaml: mapping values are not allowed in this context"}};
  for (const Row& row : rows) {
    const auto read = read_etcd_settings(row.file + "\n", Version::V3_4);
    EXPECT_EQ(read ? "" : read.error().detail, row.expected_error) << row.file;
  }
}

TEST(Settings, AcceptNumbersAsDurationsAndYamlWordsAsBooleans) {
  const auto read = read_etcd_settings(
      "grpc-keepalive-min-time: 5000000000\nenable-pprof: yes\nsnapshot-count: 0x10\n"
      "max-wals: 010\nmax-snapshots: 08\n"
      "name: 2026-01-01\ndata-dir: ~\ncert-file: passed over\nfoo: bar\n"
      "peer-transport-security: {allowed-hostname: [a, b]}\n",
      Version::V3_5);
  ASSERT_TRUE(read) << read.error().detail;
  std::string all;
  for (const FlagSetting& one : *read) all += text("{}={} ", one.flag, one.value);
  EXPECT_EQ(all,
            "grpc-keepalive-min-time=5000000000ns enable-pprof=true snapshot-count=16 "
            "max-wals=8 max-snapshots=8 name=2026-01-01 peer-cert-allowed-hostname=a,b ");
}

TEST(Loopback, AHostNameThatBeginsLikeALoopbackAddressIsNotOne) {
  for (const char* host : {"localhost", "::1", "127.0.0.1", "127.1"})
    EXPECT_TRUE(is_loopback(host)) << host;
  for (const char* host :
       {"127.example", "127.0.0.1.example", "127.0.0.1.2", "127.0.0.256", "0.0.0.0", ""})
    EXPECT_FALSE(is_loopback(host)) << host;
}

}  // namespace
}  // namespace orrery::etcd
