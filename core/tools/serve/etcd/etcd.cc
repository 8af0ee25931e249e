#include "serve/etcd/etcd.h"

#include <chrono>
#include <csignal>
#include <memory>
#include <optional>
#include <unistd.h>

#include "base/orrery_version.h"
#include "base/text.h"
#include "base/uncoded_errors.h"
#include "compat/release.h"
#include "platform/files.h"
#include "platform/parent_process.h"
#include "platform/print.h"
#include "serve/etcd/etcd_discovery.h"
#include "serve/etcd/etcd_flag_validation.h"
#include "serve/etcd/etcd_flags.h"
#include "serve/etcd/etcd_log.h"
#include "serve/etcd/etcd_server_options.h"
#include "serve/etcd/log_flag_validation.h"
#include "serve/etcd/runtime_log_messages.h"
#include "serve/etcd/serving/auth_token.h"
#include "serve/etcd/serving/live_console.h"
#include "serve/etcd/serving/release_flag.h"
#include "serve/etcd/serving/server_process.h"
#include "serve/etcd/startup_log_messages.h"
#include "serve/server/live_server.h"

// POSIX has no header that declares it.
extern "C" char** environ;  // NOLINT(readability-redundant-declaration)

namespace orrery::etcd {

namespace {

constexpr auto kLockWarningDelay = std::chrono::seconds(10);

// Shown with a flag that cannot be read.
constexpr const char* kUsage = "Usage: orrery etcd [FLAGS]; orrery etcd --help lists the flags\n";

GoFlags::Variables variables_of_process() {
  GoFlags::Variables out;
  for (char** one = environ; *one != nullptr; ++one) {
    const std::string variable = *one;
    const std::size_t equals = variable.find('=');
    if (equals != std::string::npos) {
      out.emplace_back(variable.substr(0, equals), variable.substr(equals + 1));
    }
  }
  return out;
}

int print_version(const server::Release& release) {
  platform::out(
      text("etcd Version: {}\nGit SHA: none, this is Orrery {}\nGo Version: none, C++23\n"
           "Go OS/Arch: linux/amd64\n",
           server::release_of(release), orrery::release()));
  return platform::kHolds;
}

// Reports flags that parse but fail validation, and returns the exit status.
int refuse_flags(const EtcdLog& log, const std::string& why) {
  log.say(log.is_plain() ? ZapLevel::Error : ZapLevel::Warn, "etcdmain",
          text("error verifying flags, {}. See 'etcd --help'.", why), "failed to verify flags",
          log_field("error", why));
  return platform::kDoesNotHold;
}

// A removed member has nothing left to do, which is not a failure.
int end_removed(const EtcdLog& log, const Error& error) {
  log.say(ZapLevel::Warn, "etcdserver", text("server error: {}", error.detail), "server error",
          log_field("error", error.detail));
  log.say(ZapLevel::Warn, "etcdserver", "the data-dir used by this member must be removed.",
          "data-dir used by this member must be removed", "");
  return platform::kHolds;
}

// A full disk, or a broken one, as Go names it: "write a/member/snap/db: no space left on device". Empty = it is
// another error.
std::string unwritten(const Error& error) {
  for (const std::string_view what : {"write", "sync"}) {
    const std::string cannot = text(": cannot {}: ", what);
    const std::size_t at = error.detail.find(cannot);
    if (error.code != Errc::Io || at == std::string::npos) continue;
    const std::string why = net::uncapitalised(error.detail.substr(at + cannot.size()));
    return text("{} {}: {}", what, error.detail.substr(0, at), why);
  }
  return {};
}

// No client has received an acknowledgment for the data that could not be written.
int end_unwritten(const EtcdLog& log, const std::string& why) {
  const std::string field = log_field("error", why);
  if (why.contains(".wal: ")) {
    log.say(ZapLevel::Fatal, "etcdserver", "failed to save state and entries error: " + why,
            "failed to save Raft hard state and entries", field);
  } else {
    log.say(ZapLevel::Fatal, "mvcc/backend", text("cannot commit tx ({})", why),
            "failed to commit tx", field);
  }
  return platform::kDoesNotHold;
}

// differs: etcd logs a fatal startup error twice, first as "bootstrap failed"; Orrery logs it once.
int end_fatally(const EtcdLog& log, const Error& error) {
  constexpr std::string_view kPanic = "panic: ";
  if (error.detail.starts_with(kPanic)) say_panic(log, error.detail.substr(kPanic.size()));
  if (const std::string why = unwritten(error); !why.empty()) return end_unwritten(log, why);
  if (is_usage_error(error.code)) return platform::stopped(error);
  if (error.code == Errc::Stopped && error.detail.contains("removed")) {
    return end_removed(log, error);
  }
  log.say(ZapLevel::Fatal, "etcdmain", error.detail, "discovery failed",
          log_field("error", error.detail));
  return platform::kDoesNotHold;
}

int end_undiscovered(const EtcdLog& log, const EtcdOptions& options, const Error& error) {
  if (uncoded_kind(error) != UncodedError::DiscoveryFailed) return end_fatally(log, error);
  say_undiscovered(log, options, error.detail);
  return platform::kDoesNotHold;
}

// Returns the termination signal that was received, if any.
std::optional<int> pending_signal() {
  sigset_t pending;
  sigemptyset(&pending);
  if (::sigpending(&pending) != 0) return std::nullopt;
  for (const int signal : {SIGINT, SIGTERM}) {
    if (sigismember(&pending, signal) == 1) return signal;
  }
  return std::nullopt;
}

// Dies of the signal, as its sender expects, except that a container's first process simply exits. 0 means no signal.
int end_by(int signal) {
  if (signal == 0 || ::getpid() == 1) return platform::kHolds;
  sigset_t only;
  sigemptyset(&only);
  sigaddset(&only, signal);
  std::signal(signal, SIG_DFL);
  ::raise(signal);
  ::pthread_sigmask(SIG_UNBLOCK, &only, nullptr);
  return platform::kHolds;
}

// Waits if another process holds the directory, because a restart may begin before the previous process has exited.
platform::DiskMirror::KeepWaiting wait_for_folder(const EtcdLog& log, const std::string& folder) {
  return [&log, folder, since = std::chrono::steady_clock::now(), has_warned = false]() mutable {
    if (!has_warned && std::chrono::steady_clock::now() - since >= kLockWarningDelay) {
      has_warned = true;
      const std::string db = folder + "/member/snap/db";
      log.say(ZapLevel::Warn, "etcdserver",
              text("another etcd process is using {} and holds the file lock, or loading backend "
                   "file is taking >10 seconds",
                   quoted(db)),
              "db file is flocked by another process, or taking too long", log_field("path", db));
    }
    return !pending_signal();
  };
}

// Serves until a signal arrives, and returns that signal. Errors: as LiveServer::open and run.
Result<int> serve_etcd(const EtcdLog& log, const net::LiveServerOptions& options,
                       bool has_console) {
  auto api_server = net::LiveServer::open(options);
  if (!api_server) {
    if (const auto signal = pending_signal()) return *signal;
    return fail(api_server.error());
  }
  if (!(*api_server)->why_alone().empty()) {
    log.say(ZapLevel::Info, "embed", "no other member can join: " + (*api_server)->why_alone(),
            "no other member can join", log_field("error", (*api_server)->why_alone()));
  }
  if (options.defrag_bytes > 0 && !(*api_server)->has_defragmented()) {
    log.say(ZapLevel::Info, "etcdserver", "Skipping defragmentation", "Skipping defragmentation",
            text(R"(,"bootstrap-defrag-threshold-bytes":{})", options.defrag_bytes));
  }
  if (const std::string record = (*api_server)->record(); !record.empty()) {
    log.say(ZapLevel::Info, "embed", "recording the run to " + record, "recording the run",
            log_field("path", record));
  }
  say_ready(log, **api_server);
  if (platform::notify_service_manager("READY=1")) {
    log.say(ZapLevel::Info, "etcdmain", "notified init daemon", "successfully notified init daemon",
            "");
  }
  const auto console = has_console ? std::make_unique<LiveConsole>(**api_server) : nullptr;
  const auto signal = run_until_signal(**api_server);
  if (!signal) return fail(signal.error());
  if (*signal == 0) return 0;
  const std::string_view name = *signal == SIGINT ? "interrupt" : "terminated";
  log.say(ZapLevel::Info, "pkg/osutil", text("received {} signal, shutting down...", name),
          "received signal; shutting down", log_field("signal", name));
  return signal;
}

void log_peer_warning(const EtcdLog& log, const net::PeerWarning& warning) {
  const bool is_error = log.is_plain() ? warning.is_plain_error : warning.is_error;
  log.say(is_error ? ZapLevel::Error : ZapLevel::Warn, warning.package, warning.plain,
          warning.message, warning.fields);
}

// Runs discovery if it is configured. A member that has a WAL already knows its peers and skips it.
Result<EtcdOptions> with_members_found(const EtcdLog& log, const EtcdOptions& options,
                                       server::Version version) {
  const bool has_url = !options.discovery.empty();
  if (!has_url && options.discovery_service.endpoints.empty()) return options;
  const auto say = [&](ZapLevel level, const std::string& message) {
    log.say(level, has_url ? "discovery" : "v3discovery", message, message, "");
  };
  if (has_wal(options)) {
    say(ZapLevel::Warn,
        "discovery token is ignored since cluster already initialized; valid logs are found");
    return options;
  }
  if (!has_url) {
    say(ZapLevel::Info, "Bootstrapping cluster using v3 discovery.");
    return discover_cluster(options,
                            [&](const std::string& variable) { say(ZapLevel::Warn, variable); });
  }
  if (options.initial_cluster_state == "existing") {
    return fail(Errc::Unmapped,
                "discovery URL should not be set when joining existing initial cluster");
  }
  if (version >= server::Version::V3_6) say(ZapLevel::Warn, "V2 discovery is deprecated!");
  return discover_at_url(options, [&log](const DiscoveryLogLine& line) {
    log.say(line.is_warning ? ZapLevel::Warn : ZapLevel::Info, "discovery", line.plain,
            line.message, line.fields);
  });
}

// A command typed at a terminal may have been pasted, so there an address that other hosts can reach needs explicit
// consent. Other ways of starting the server are taken at their word.
EtcdOptions meant_options(const EtcdFlags& flags) {
  EtcdOptions out = flags.options();
  if (!platform::is_typed_by_user()) out.listen_any = true;
  return out;
}

// etcd 3.4 does not log slow calls.
void log_slow_calls(const EtcdLog& log, const EtcdOptions& options, server::Version version,
                    net::GrpcOptions& grpc) {
  const Nanos configured = options.warning_unary_request_duration;
  const Nanos threshold = configured > Nanos(0) ? configured : millis(300);
  if (version == server::Version::V3_4) return;
  grpc.slow_time = std::chrono::nanoseconds(threshold.value());
  grpc.on_slow = [&log](const net::SlowCall& call) {
    const double spent = static_cast<double>(call.time.count()) / 1e6;
    log.say(ZapLevel::Warn, "etcdserver/api/v3rpc", "request stats", "request stats",
            text(R"(,"time spent":"{}ms","method":"{}","request size":{},"response size":{})",
                 spent, call.path, call.request_bytes, call.response_bytes));
  };
}

int run_etcd(const EtcdFlags& flags, const EtcdLog& log, server::Version version) {
  const EtcdOptions options = meant_options(flags);
  const bool must_advertise = flags.file_read().empty() && flags.is_set("listen-client-urls") &&
                              !flags.is_set("advertise-client-urls");
  // Until logging is set up, errors go to the terminal.
  auto begun = flags.check_pairs();
  if (begun) begun = check_log(options, version);
  if (!begun) return refuse_flags(log.at_terminal(), begun.error().detail);
  const auto verified = verify_flags(options, version, must_advertise);
  if (!verified) return refuse_flags(log, verified.error().detail);
  if (const auto reach = check_reach_of(options); !reach) return platform::stopped(reach.error());
  say_start(log, flags, version);
  const auto found = with_members_found(log, options, version);
  if (!found) return end_undiscovered(log, options, found.error());
  auto server_options = etcd_server_options(*found);
  if (!server_options) return end_fatally(log, server_options.error());
  // etcd exits with 1 for an invalid --auth-token, and not with 2 as for a flag that it cannot parse.
  if (const auto set = set_auth_token(options.auth_token, *server_options); !set) {
    (void)platform::stopped(set.error());
    return platform::kDoesNotHold;
  }
  log_slow_calls(log, options, version, server_options->grpc);
  server_options->grpc.on_full = [&log] { say_full(log); };
  server_options->tls.on_refusal = [&log](const auto& refusal) {
    log_peer_warning(log, net::kept_out("client", refusal.address, refusal.reason));
  };
  server_options->on_snapshot = [&log, version](Index newest) {
    say_snapshot(log, version, newest);
  };
  server_options->record = options.record;
  server_options->on_record_lost = [&log](const Error& error) {
    log.say(ZapLevel::Warn, "embed", "stopped recording the run (ORRERY_RECORD): " + error.detail,
            "stopped recording the run (ORRERY_RECORD)", log_field("error", error.detail));
  };
  hold_back_signals();
  server_options->keep_waiting = wait_for_folder(log, data_dir_of(options));
  if (server_options->others) {
    server_options->others->keep_waiting = [] { return !pending_signal(); };
    server_options->others->on_error = [&log](const auto& warning) {
      log_peer_warning(log, warning);
    };
  }
  const auto signal = serve_etcd(log, *server_options, options.console);
  return signal ? end_by(*signal) : end_fatally(log, signal.error());
}

// Applies the ETCD_* environment variables. Returns false if the process must exit with status 1.
bool read_environment(EtcdFlags& flags, const GoFlags::Variables& variables, const EtcdLog& log) {
  const auto around = flags.read_variables(variables);
  if (!around) {
    (void)refuse_flags(log, around.error().detail);
    return false;
  }
  for (const std::string& variable : around->unknown) {
    log.say(ZapLevel::Warn, "pkg/flags", "unrecognized environment variable " + variable,
            "unrecognized environment variable", log_field("environment-variable", variable));
  }
  if (around->conflicting.empty()) return true;
  constexpr std::string_view kCure =
      "is shadowed by corresponding command-line flag (either unset environment variable or "
      "disable flag)";
  log.say(ZapLevel::Fatal, "pkg/flags",
          text("conflicting environment variable {} {}", quoted(around->conflicting), kCure),
          text("conflicting environment variable {}", kCure),
          log_field("environment-variable", around->conflicting));
  return false;
}

std::string config_file_of(const EtcdFlags& flags, const GoFlags::Variables& variables) {
  if (!flags.config_file().empty()) return flags.config_file();
  for (const auto& [name, value] : variables) {
    if (name == "ETCD_CONFIG_FILE") return value;
  }
  return {};
}

void say_loaded(const EtcdLog& log, const std::string& file) {
  constexpr std::string_view kIgnored =
      "ther configuration command line flags and environment variables will be ignored if provided";
  log.say(ZapLevel::Info, "etcdmain",
          text("Loading server configuration from {}. O{}.", quoted(file), kIgnored),
          text("loaded server configuration, o{}", kIgnored), log_field("path", file));
}

}  // namespace

int run(const std::vector<std::string>& args) {
  const GoFlags::Variables variables = variables_of_process();
  // Which release is meant decides which flags there are.
  EtcdFlags all;
  (void)all.parse(args);
  if (const auto own = all.read_own_variables(variables); !own)
    return platform::stopped(own.error());
  const auto requested = requested_release(all.options().as);
  if (!requested) return platform::stopped(requested.error());
  say_instead(all.options().as);
  const server::Version version = requested->release.line;
  // Without --as, the flags of every release are accepted.
  const auto known =
      all.options().as.empty() ? EtcdFlags::Known::ToAny : EtcdFlags::Known::ToRelease;
  EtcdFlags flags(version, known, requested->release.patch);
  const auto parsed = flags.parse(args);
  if (!parsed) {
    platform::err(text("{}\n{}", parsed.error().detail, kUsage));
    return platform::kUsageError;
  }
  if (parsed->wants_help) {
    platform::out(EtcdFlags(version, EtcdFlags::Known::ToRelease, requested->release.patch).help());
    return platform::kHolds;
  }
  (void)flags.read_own_variables(variables);
  const EtcdLog early(flags.options(), version);
  if (!parsed->rest.empty()) {
    const std::string& word = parsed->rest.front();
    const std::string shown = version >= server::Version::V3_6 ? quoted(word) : "'" + word + "'";
    return refuse_flags(early, shown + " is not a valid flag");
  }
  if (flags.wants_version()) return print_version(requested->release);
  const std::string file = config_file_of(flags, variables);
  if (file.empty()) {
    if (!read_environment(flags, variables, early)) return platform::kDoesNotHold;
    return run_etcd(flags, EtcdLog(flags.options(), version), version);
  }
  if (const auto read = flags.read_file(file); !read) {
    if (read.error().code == Errc::Unmapped) {
      platform::err(read.error().detail + "\n");
      return platform::kDoesNotHold;
    }
    if (early.is_plain()) say_loaded(early, file);
    return refuse_flags(early, read.error().detail);
  }
  const EtcdLog log(flags.options(), version);
  say_loaded(log, file);
  return run_etcd(flags, log, version);
}

}  // namespace orrery::etcd
