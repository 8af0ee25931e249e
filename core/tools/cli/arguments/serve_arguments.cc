// Defines the command-line options of `serve`, `monitor`, `mirror-script` and `confirm`.
#include "cli/arguments/program_commands.h"
#include "cli/cluster_monitor.h"
#include "cli/confirm/confirm.h"
#include "cli/mirror/compare_with_etcd.h"
#include "cli/serve.h"
#include "serve/etcd/serving/auth_token.h"

namespace orrery::cli {

namespace {

void add_serve_tls_options(CLI::App* command, net::TlsOptions& tls) {
  auto* cert = command->add_option("--cert-file", tls.cert_file,
                                   "Enable TLS with this server certificate (PEM)");
  auto* key =
      command->add_option("--key-file", tls.key_file, "Private key file of the TLS certificate");
  cert->needs(key);
  key->needs(cert);
  command
      ->add_option("--trusted-ca-file", tls.trusted_ca_file,
                   "Require client certificates signed by this CA")
      ->needs(cert);
  command
      ->add_flag("--client-cert-auth", tls.client_cert_auth,
                 "Use the client certificate's common name as the user name")
      ->needs("--trusted-ca-file");
  command
      ->add_option("--client-crl-file", tls.client_crl_file,
                   "Certificate revocation list for client certificates")
      ->needs("--trusted-ca-file");
  command
      ->add_option("--cipher-suites", tls.cipher_suites,
                   "Comma-separated TLS 1.2 cipher suites, named as in Go's crypto/tls package")
      ->needs(cert);
}

void add_serve(ProgramCommands& all) {
  const auto [command, options] =
      all.add("serve", serve, "Serve a simulated cluster to etcdctl and other etcd clients");
  auto* as = command->add_option(
      "--as", options.as, "etcd release to simulate, such as v3.4.23, with its known bugs off");
  command
      ->add_option("--preset", options.as,
                   "etcd release to simulate with its known bugs on, some of which damage data")
      ->each([has_bugs = &options.has_bugs](const std::string&) { *has_bugs = true; })
      ->excludes(as);
  command->add_option("--members", options.members,
                      "Number of members, each with its own endpoint");
  command->add_option("--seed", options.seed,
                      "Seed of the simulator's random number generator (default: a random seed)");
  command
      ->add_option("--listen-client-port", options.ports,
                   "Client port of each member; 0 picks a free port (default: 2379, 22379, ...)")
      ->delimiter(',');
  command->add_option("--listen-host", options.host, "Address to listen on (default: 127.0.0.1)");
  command->add_flag("--listen-any", options.listen_any,
                    "Allow --listen-host to be an address that other machines can reach");
  command
      ->add_option("--metrics-port", options.metrics_ports,
                   "Comma-separated ports, one per member, that serve only /metrics and /health")
      ->delimiter(',');
  add_serve_tls_options(command, options.tls);
  command->add_option("--auth-token", options.auth_token, etcd::kAuthTokenHelp)
      ->envname("ETCD_AUTH_TOKEN");
  command->add_option("--max-concurrent-streams", options.grpc.max_concurrent_streams,
                      "Maximum number of concurrent streams per connection");
  command->add_option("--grpc-keepalive-min-time", options.grpc.keepalive_min_time,
                      "Shortest allowed interval between a client's keepalive pings (default: 5s)");
  command->add_option("--grpc-keepalive-interval", options.grpc.keepalive_interval,
                      "Idle time before the server pings a client (default: 2h)");
  command->add_option("--grpc-keepalive-timeout", options.grpc.keepalive_timeout,
                      "Time to wait for a client's reply to a keepalive ping (default: 20s)");
  command->add_flag("--paused", options.paused,
                    "Start with the simulation paused and open a console. Client requests wait "
                    "until you advance the simulation, for example with `step`");
  command->add_flag("--console", options.console,
                    "Read simulator commands from standard input, even if it is not a terminal. "
                    "Examples are `crash n2`, `restart`, `partition`, `heal`, `show` and `quit`");
  command
      ->add_option(
          "--control", options.control,
          "Accept commands such as `crash n2` over HTTP at this loopback address "
          "(127.0.0.1:0 picks a free port). The server prints its endpoints and an access token as "
          "JSON. With this option, the server exits when its parent process exits")
      ->excludes("--paused");
  command->add_option("--data-dir", options.data_dir,
                      "Keep the members' data in this directory, updated at every fsync. The next "
                      "start resumes from that data");
  command->add_option("--record", options.record,
                      "Save the server's run to this file, so that it can be replayed. If the file "
                      "exists, the run goes to NAME-2.orrery");
  command->footer("example: orrery serve --members 3 --listen-client-port 0,0,0");
}

void add_monitor(ProgramCommands& all) {
  const auto [command, options] = all.add("monitor", monitor,
                                          "Check that a live cluster's members hold the same "
                                          "data\nWorks with Orrery and with upstream etcd.");
  command->add_option("--endpoints", options.endpoints, "HOST:PORT of each member, comma-separated")
      ->delimiter(',')
      ->required();
  command->add_option("--user", options.user,
                      "NAME:PASSWORD to log in with, if authentication is enabled");
  command->add_option("--cacert", options.cacert, "CA certificate that verifies the servers (PEM)");
  auto* cert = command->add_option("--cert", options.cert, "Client certificate for TLS");
  command->add_option("--key", options.key, "Private key file of the client certificate")
      ->needs(cert);
  command->add_flag("--once", options.once,
                    "Check once and exit. Exit status: 1 if the members' data differs, 2 if no "
                    "member responds, 3 if some members could not be compared");
  command->add_option("--every", options.every_seconds, "Seconds between checks (default: 10)")
      ->check(CLI::Range(1, 86'400));
  command->add_option("--tolerance", options.tolerance,
                      "Count a member as lagging when it is more than this many Raft log entries "
                      "behind (default: 100)");
  command->add_option("--rounds", options.rounds,
                      "Alert when a member's log is behind (see --tolerance) in this many "
                      "consecutive checks (default: 3)");
  command->add_option("--metrics-port", options.metrics_port,
                      "Serve the monitor's own /metrics on this port of 127.0.0.1");
  command->footer("example: orrery monitor --endpoints 127.0.0.1:2379,127.0.0.1:22379 --once");
}

void add_mirror(ProgramCommands& all) {
  const auto [command, options] = all.add(
      "mirror-script", mirror_script,
      "Check that a live cluster and the simulator give the same responses\nSends a script's "
      "client requests to both the simulator and an Orrery or etcd cluster without keys.\nExits "
      "with 1 if "
      "any response or watch event differs. Exits with 3 if the script injects faults,\nsuch as "
      "crashes; use `orrery confirm` for such scripts.\nThe comparison ignores cluster and member "
      "IDs, Raft terms and indexes, which member is leader,\nfile sizes, versions, auth tokens, "
      "member names and addresses, watch IDs and whole-file hashes.\nEach lease gets the same ID "
      "in the live cluster as in the simulator. A lease's remaining TTL\ncounts as equal if the "
      "live and simulated values are at most two seconds apart.");
  command->add_option("FILE", options.file, "An Orrery script (*.crank)")->required();
  command
      ->add_option("--endpoints", options.endpoints,
                   "HOST:PORT of each live member, in the order n1, n2, ... The list repeats if it "
                   "is too short: with two endpoints, n3 uses the first")
      ->delimiter(',')
      ->required();
  command->add_option("--user", options.user,
                      "NAME:PASSWORD to log in with when a script command names no user");
  command->add_flag(
      "--quiet", options.quiet,
      "Print a response only if it differs between the live cluster and the simulator");
  command->footer(
      "example: orrery mirror-script tests/golden/first-watch.crank --endpoints 127.0.0.1:2379");
}

void add_confirm(ProgramCommands& all) {
  const auto [command, options] = all.add(
      "confirm", confirm,
      "Run a script, including its faults, on real etcd processes\nUse this command to confirm "
      "that a bug found in the simulator also exists in etcd.\nIt starts the etcd members on "
      "127.0.0.1 and runs the script several times.\nThe script's last `expect` assertion must "
      "describe the bug: if it holds, the run shows the bug.\nSet ETCD_VERIFY=all to enable "
      "etcd's own assertions, and to check the files of each member that stops.\nExits with 0 if "
      "the --etcd binary "
      "shows the bug and the --fixed binary never does.\nExits with 1 if the --etcd binary never "
      "shows the bug, or if the --fixed binary shows it.\nExits with 3 if a script line cannot run "
      "on real etcd, or if errors leave the result unknown.");
  command
      ->add_option("SCRIPT", options.file,
                   "An Orrery script (*.crank), or a bug's etcd issue number, ID or name")
      ->required();
  command->add_option(
      "--etcd", options.etcd,
      "Path of the etcd binary to test, or a release such as v3.5.16. Orrery builds a "
      "release with Go, with failpoints enabled. One before v3.5.0 comes from conda-forge instead, "
      "through micromamba, mamba or conda. For a "
      "bug in the catalog, --etcd and --fixed default to the releases on which it was confirmed");
  command->add_option("--fixed", options.fixed,
                      "A second etcd binary or release, in which the bug should be fixed");
  command
      ->add_option("--with", options.with,
                   "An etcd binary or release for members that the script starts as another minor "
                   "version. May be repeated")
      ->allow_extra_args(false);
  command->add_option("--go-test", options.go_test,
                      "If the bug is confirmed, write a test for etcd's end-to-end suite to this "
                      "file (NAME_test.go)");
  command->add_flag("--real-data", options.real_data,
                    "Let --report and --go-test show the keys and values of a recording's lines");
  command->add_option("--runs", options.runs, "Number of runs on each binary (default: 10)")
      ->check(CLI::Range(1, 10'000));
  command->add_option("--jobs", options.jobs, "Number of runs to execute in parallel (default: 1)")
      ->check(CLI::Range(1, 32));
  command->add_option("--ports", options.ports,
                      "Listen only on the ports FIRST-LAST, four for each member of each job "
                      "(default: any free ports)");
  command->add_option("--report", options.report,
                      "Keep logs, data directories and a Markdown summary in this new folder");
  command->footer(
      "example: orrery confirm labs/museum/A1-lost-delete.crank --etcd v3.5.16 --fixed "
      "v3.5.37");
}

}  // namespace

void add_serve_commands(ProgramCommands& all) {
  add_serve(all);
  add_monitor(all);
  add_mirror(all);
  add_confirm(all);
}

}  // namespace orrery::cli
