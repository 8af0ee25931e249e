// Defines the command-line options of `serve`, `monitor` and `mirror-script`.
#include "cli/arguments/program_commands.h"
#include "cli/mirror/mirror_script.h"
#include "cli/monitor.h"
#include "cli/serve.h"
#include "net/etcd/serving/auth_token.h"

namespace orrery::cli {

namespace {

void add_serve(ProgramCommands& all) {
  const auto [command, options] =
      all.add("serve", serve, "a cluster that etcdctl and other clients of etcd can use");
  command->add_option("--as", options.as, "the release to be, e.g. v3.4.23");
  command->add_option("--members", options.members, "how many, one endpoint each");
  command->add_option("--seed", options.seed, "of the random-looking numbers");
  command
      ->add_option("--listen-client-port", options.ports,
                   "a port for each member; 0 is one that is free (without: 2379, 22379, ...)")
      ->delimiter(',');
  command->add_option("--listen-host", options.host, "the address to listen on (127.0.0.1)");
  command->add_flag("--listen-any", options.listen_any, "allows an address that others can reach");
  command
      ->add_option("--metrics-port", options.metrics_ports,
                   "a further port for each member, for /metrics and /health alone")
      ->delimiter(',');
  auto* cert =
      command->add_option("--cert-file", options.tls.cert_file, "TLS with this certificate (PEM)");
  auto* key = command->add_option("--key-file", options.tls.key_file, "and its key");
  cert->needs(key);
  key->needs(cert);
  command
      ->add_option("--trusted-ca-file", options.tls.trusted_ca_file,
                   "clients must show a certificate that this CA has signed")
      ->needs(cert);
  command
      ->add_flag("--client-cert-auth", options.tls.client_cert_auth,
                 "the certificate's common name is the user")
      ->needs("--trusted-ca-file");
  command
      ->add_option("--client-crl-file", options.tls.client_crl_file,
                   "a list of certificates that count no more")
      ->needs("--trusted-ca-file");
  command
      ->add_option("--cipher-suites", options.tls.cipher_suites,
                   "of TLS 1.2, as Go names them, with commas")
      ->needs(cert);
  command->add_option("--auth-token", options.auth_token, etcd::kAuthTokenHelp)
      ->envname("ETCD_AUTH_TOKEN");
  command->add_option("--max-concurrent-streams", options.grpc.max_concurrent_streams,
                      "of a connection");
  command->add_option("--grpc-keepalive-min-time", options.grpc.keepalive_min_time,
                      "the least between two pings of a client's (5s)");
  command->add_option("--grpc-keepalive-interval", options.grpc.keepalive_interval,
                      "of silence before the server pings (2h)");
  command->add_option("--grpc-keepalive-timeout", options.grpc.keepalive_timeout,
                      "for the answer to that (20s)");
  command->add_flag("--paused", options.paused,
                    "a console beside the door: callers wait until you crank their messages");
  command->add_flag(
      "--console", options.console,
      "carries out lines of standard input (crash n2, restart n2, partition n1, heal, "
      "show, quit) even if it is no terminal");
  command->add_option("--data-dir", options.data_dir,
                      "keeps the members' files here, fsync for fsync, and goes on from them");
  command->add_option("--record", options.record, "saves the session in this file at its end");
  command->footer("example: orrery serve --members 3 --listen-client-port 0,0,0");
}

void add_monitor(ProgramCommands& all) {
  const auto [command, options] =
      all.add("monitor", monitor,
              "asks the members of a cluster, ours or stock, whether they have the same data");
  command->add_option("--endpoints", options.endpoints, "HOST:PORT of each member")
      ->delimiter(',')
      ->required();
  command->add_option("--user", options.user, "NAME:PASSWORD, where users are asked for");
  command->add_option("--cacert", options.cacert, "TLS: whom to trust, in PEM");
  auto* cert = command->add_option("--cert", options.cert, "TLS: one's own certificate");
  command->add_option("--key", options.key, "and its key")->needs(cert);
  command->add_flag(
      "--once", options.once,
      "one round; 1 if they differ, 2 if nobody answers, 3 if not all could be compared");
  command->add_option("--every", options.every_seconds, "seconds between two rounds (10)")
      ->check(CLI::Range(1, 86'400));
  command->add_option("--tolerance", options.tolerance, "entries one may be behind (100)");
  command->add_option("--rounds", options.rounds, "in a row before that is an alert (3)");
  command->add_option("--metrics-port", options.metrics_port,
                      "serves /metrics on 127.0.0.1 between the rounds");
  command->footer("example: orrery monitor --endpoints 127.0.0.1:2379,127.0.0.1:22379 --once");
}

void add_mirror(ProgramCommands& all) {
  const auto [command, options] = all.add(
      "mirror-script", mirror_script,
      "plays a script's client commands against a real cluster, ours or a stock etcd, that is as "
      "new as the script's, and compares each answer and each watch's events with the model's; 1 "
      "if "
      "something differs. Commands of nobody's (crash, cut, tick, ...) are named and left out. Not "
      "compared: ids of the cluster and of members, Raft's term and indexes, who leads, sizes of "
      "files, releases, tokens, members' names and addresses, numbers of watches, hashes of whole "
      "files. Leases are granted with the ids that the model has chosen; a lease's remaining time "
      "may differ by two seconds");
  command->add_option("FILE", options.file, "a *.crank file")->required();
  command
      ->add_option("--endpoints", options.endpoints,
                   "HOST:PORT of n1, n2, ...; with fewer than the script names, round and round")
      ->delimiter(',')
      ->required();
  command->add_option("--user", options.user,
                      "NAME:PASSWORD for calls that the script makes as nobody");
  command->add_flag("--quiet", options.quiet, "does not name what is the same");
  command->footer(
      "example: orrery mirror-script tests/golden/first-watch.crank --endpoints 127.0.0.1:2379");
}

}  // namespace

void add_serve_commands(ProgramCommands& all) {
  add_serve(all);
  add_monitor(all);
  add_mirror(all);
}

}  // namespace orrery::cli
