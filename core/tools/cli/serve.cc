#include "cli/serve.h"

#include <unistd.h>

#include "base/text.h"
#include "cli/control/control_server.h"
#include "cli/print.h"
#include "cli/repl.h"
#include "cli/script_terminal_io.h"
#include "cli/unoptimized_notice.h"
#include "platform/destination.h"
#include "platform/files.h"
#include "platform/interrupt.h"
#include "platform/output_file.h"
#include "platform/terminal.h"
#include "serve/etcd/serving/auth_token.h"
#include "serve/etcd/serving/live_console.h"
#include "serve/etcd/serving/release_flag.h"
#include "serve/etcd/serving/server_process.h"
#include "serve/server/live_server.h"

namespace orrery::cli {

namespace {

constexpr std::uint32_t kMaxMembers = 9;

Result<void> check_reach(const ServeOptions& options) {
  if (options.members < 1 || options.members > kMaxMembers) {
    return fail(Errc::InvalidArgument,
                text("--members {}: expected a number from 1 to {}", options.members, kMaxMembers));
  }
  if (!etcd::is_loopback(options.host) && !options.listen_any) {
    return fail(Errc::InvalidArgument,
                text("--listen-host {}: anyone who can reach that address could "
                     "read and change all data; pass --listen-any to allow this",
                     options.host));
  }
  return {};
}

net::LiveServerOptions::Place served_place(const ServeOptions& options, std::uint32_t no) {
  const auto default_port = static_cast<std::uint16_t>(no == 1 ? 2'379 : no * 10'000 + 2'379);
  const std::uint16_t given = no <= options.ports.size() ? options.ports[no - 1] : 0;
  // Tests run side by side, so they must not compete for the usual ports.
  const bool uses_default_port = options.ports.empty() && options.control.empty();
  net::LiveServerOptions::Place place;
  place.addresses.clients = {{.host = options.host,
                              .port = uses_default_port ? default_port : given,
                              .is_secure = !options.tls.empty()}};
  if (no <= options.metrics_ports.size()) {
    place.addresses.metrics = {{.host = options.host, .port = options.metrics_ports[no - 1]}};
  }
  if (!options.data_dir.empty()) {
    place.data_dir = options.members == 1 ? options.data_dir : text("{}/n{}", options.data_dir, no);
  }
  return place;
}

Result<net::LiveServerOptions> api_options(const ServeOptions& options) {
  if (const auto checked = check_reach(options); !checked) return fail(checked.error());
  const auto grpc = etcd::grpc_options_of(options.grpc);
  if (!grpc) return fail(grpc.error());
  net::LiveServerOptions out;
  out.grpc = *grpc;
  out.grpc.accepts_bearer = etcd::accepts_bearer(options.as);
  out.config.seed = etcd::fresh_seed(options.seed);
  out.config.members = options.members;
  out.config.settings = net::live_settings();
  out.config.settings.users.token_seed = etcd::fresh_seed(0);
  if (const auto set = etcd::set_release(options.as, options.has_bugs, out.config); !set)
    return fail(set.error());
  if (const auto writable = platform::check_destination(options.record); !writable)
    return fail(writable.error());
  out.recording = !options.record.empty();
  if (!platform::is_stream(options.record)) out.record = options.record;
  out.on_record_lost = [](const Error& error) { (void)stopped(error); };
  out.tls = options.tls;
  if (const auto set = etcd::set_auth_token(options.auth_token, out); !set)
    return fail(set.error());
  for (std::uint32_t no = 1; no <= options.members; ++no) {
    out.places.push_back(served_place(options, no));
  }
  return out;
}

// While it runs, the server appends to `named`, or to a file beside it if that name is taken. The verified run replaces
// what it has appended, or goes to `named` if that is still empty.
int save(net::LiveServer& api_server, const std::string& named) {
  const auto run = api_server.live().saved();
  if (!run) return stopped(run.error());
  const std::string appended = api_server.record();
  const std::string& file = !appended.empty() && platform::holds_data(named) ? appended : named;
  const auto recording = platform::OutputFile::named(appended, "", {.is_same_run = true});
  const auto written = (file == appended ? recording : platform::OutputFile::derived(named))
                           .and_then([&](const platform::OutputFile& output) {
                             return output.write(script::to_text(*run), {.is_private = true});
                           });
  if (!written) return stopped(written.error());
  if (!appended.empty() && appended != file)
    (void)recording.and_then(&platform::OutputFile::remove);
  err(text("orrery: saved the run ({} actions) to {}\n", script::action_count(*run), file));
  return kHolds;
}

// Links and disks have latency here, so that there are steps to take.
int serve_paused(const ServeOptions& options, const net::LiveServerOptions& server_options) {
  if (!options.tls.empty()) {
    return stopped(Error{.code = Errc::InvalidArgument,
                         .detail = "--cert-file cannot be combined with --paused"});
  }
  if (!options.data_dir.empty()) {
    return stopped(Error{
        .code = Errc::InvalidArgument,
        .detail =
            "--data-dir cannot be combined with --paused, because files on disk cannot be rolled "
            "back when you rewind the simulation; use the console's `eject` and `load` to "
            "write and read data directories"});
  }
  sim::WorldConfig config = server_options.config;
  config.settings = server::Settings();
  config.settings.users.jwt_tokens = server_options.config.settings.users.jwt_tokens;
  config.settings.users.bcrypt_cost = server_options.config.settings.users.bcrypt_cost;
  config.settings.users.token_seed = server_options.config.settings.users.token_seed;
  std::vector<net::MemberAddresses> addresses;
  addresses.reserve(server_options.places.size());
  for (const net::LiveServerOptions::Place& place : server_options.places)
    addresses.push_back(place.addresses);
  auto api_server = net::SteppedServer::listen(config, addresses, server_options.token_key);
  if (!api_server) return stopped(api_server.error());
  const std::vector<std::string> endpoints = (*api_server)->endpoints();
  config.places.resize(config.members);
  for (std::size_t i = 0; i < endpoints.size(); ++i) {
    config.places[i].client_url = "http://" + endpoints[i];
  }
  course::FileSession session;
  session.interpreter().adopt(sim::Timeline(config));
  Repl conversation(session, terminal_style());
  if (options.console) conversation.survive_errors();
  if (!conversation.take("settle")) return conversation.status();
  const auto opened = conversation.open(std::move(*api_server));
  if (!opened) return stopped(opened.error());
  out(net::environment_of(endpoints) + "\n");
  const platform::DeferredHangup hangup;
  const int status = conversation.converse(
      "The simulation is paused: client requests wait until you advance it with `step` (one "
      "step)\nor `settle` (until the cluster is idle). `help` lists the commands, `quit` exits.\n");
  if (options.record.empty()) return status;
  const auto file = platform::OutputFile::numbered(options.record);
  if (!file) return stopped(file.error());
  const auto saved = session.save(*file, true);
  if (saved && file->path() != options.record)
    err(text("orrery: saved the run to {}, because {} exists\n", file->path(), options.record));
  return saved ? status : stopped(saved.error());
}

// The user at the console may inject faults.
Result<int> serve_and_listen(net::LiveServer& api_server, const ServeOptions& options) {
  // A test's server inherits the terminal, but must not take its input.
  const bool is_typed =
      options.control.empty() && platform::is_terminal(platform::StandardStream::In);
  if (!options.console && !is_typed) return etcd::run_until_signal(api_server);
  const etcd::LiveConsole console(api_server);
  return etcd::run_until_signal(api_server);
}

Result<int> serve_with_control(net::LiveServer& api_server, const ServeOptions& options,
                               const net::SocketAddress& address, pid_t parent) {
  const auto control = ControlServer::open(api_server, address, parent);
  if (!control) return fail(control.error());
  out((*control)->announcement() + "\n");
  return serve_and_listen(api_server, options);
}

Result<int> serve_for_user(net::LiveServer& api_server, const ServeOptions& options,
                           server::Version version) {
  out(net::environment_of(api_server.endpoints()) + "\n");
  if (!options.tls.empty()) err("orrery: TLS is enabled, so put https:// before each endpoint\n");
  err(text("orrery: {} member(s), {}, ready to serve client requests; press Ctrl-C to stop\n",
           options.members, server::to_text(version)));
  for (const std::string& metrics : api_server.metrics_endpoints()) {
    err(text("orrery: http://{}/metrics\n", metrics));
  }
  if (const std::string file = api_server.record(); !file.empty() && file != options.record) {
    err(text("orrery: recording to {}, because {} exists\n", file, options.record));
  }
  return serve_and_listen(api_server, options);
}

}  // namespace

int serve(const ServeOptions& options) {
  const pid_t parent = ::getppid();
  const bool is_controlled = !options.control.empty();
  const auto control =
      is_controlled ? control_address(options.control) : Result<net::SocketAddress>();
  if (!control) return stopped(control.error());
  auto server_options = api_options(options);
  if (!server_options) return stopped(server_options.error());
  etcd::say_instead(options.as);
  notice_if_unoptimized();
  if (options.paused) return serve_paused(options, *server_options);
  etcd::stop_on_hangup();
  etcd::hold_back_signals();
  server_options->grpc.on_full = [] {
    err("orrery: too many clients are connected, so new connections are refused; raise the limit "
        "on open files with `ulimit -n`\n");
  };
  auto api_server = net::LiveServer::open(*server_options);
  if (!api_server) return stopped(api_server.error());
  if (!(*api_server)->lost_log().empty()) err(text("orrery: {}\n", (*api_server)->lost_log()));
  const auto served = is_controlled
                          ? serve_with_control(**api_server, options, *control, parent)
                          : serve_for_user(**api_server, options, server_options->config.version);
  if (!served) return stopped(served.error());
  return options.record.empty() ? kHolds : save(**api_server, options.record);
}

}  // namespace orrery::cli
