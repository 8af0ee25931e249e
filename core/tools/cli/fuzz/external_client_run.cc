#include "cli/fuzz/external_client_run.h"

#include <array>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>

#include "base/text.h"
#include "mvcc/revision.h"
#include "platform/interrupt.h"
#include "platform/system_calls.h"
#include "proto/codec.h"
#include "proto/mvccpb.h"
#include "script/console/syntax/parser.h"
#include "script/faults/conditional_faults.h"
#include "serve/server/live_server.h"
#include "sim/world_lookups.h"

// POSIX has no header that declares it.
extern "C" char** environ;  // NOLINT(readability-redundant-declaration)

namespace orrery::cli {
namespace {

using Clock = std::chrono::steady_clock;

// Returns false on timeout or Ctrl+C.
bool read_to_end(const platform::Descriptor& from, std::string& out) {
  const auto until = Clock::now() + std::chrono::seconds(kMaxSeconds);
  constexpr int kBetweenLooks = 200;
  while (Clock::now() < until && !platform::Interrupt::came()) {
    pollfd input{.fd = from.number(), .events = POLLIN, .revents = 0};
    if (::poll(&input, 1, kBetweenLooks) <= 0) continue;
    if (!platform::read_some(from.number(), out)) return true;
  }
  return false;
}

// A shell's command in a process group of its own, whose output is read to the end.
Result<void> run_shell(const std::string& command, const std::string& endpoints, TriedClient& out) {
  platform::Pipe output(O_CLOEXEC);
  if (!output.from.is_open()) return fail(Errc::Io, std::strerror(errno));
  posix_spawn_file_actions_t files;
  ::posix_spawn_file_actions_init(&files);
  ::posix_spawn_file_actions_adddup2(&files, output.to.number(), STDOUT_FILENO);
  posix_spawnattr_t how;
  ::posix_spawnattr_init(&how);
  ::posix_spawnattr_setflags(&how, POSIX_SPAWN_SETPGROUP);
  std::string shell = "sh";
  std::string flag = "-c";
  std::string line = text("export ETCDCTL_API=3 ETCDCTL_ENDPOINTS={}; {}", endpoints, command);
  std::array<char*, 4> argv{shell.data(), flag.data(), line.data(), nullptr};
  pid_t process = 0;
  const int failed = ::posix_spawn(&process, "/bin/sh", &files, &how, argv.data(), environ);
  ::posix_spawn_file_actions_destroy(&files);
  ::posix_spawnattr_destroy(&how);
  output.to.close();
  if (failed != 0) return fail(Errc::Io, text("{}: {}", command, std::strerror(failed)));
  out.has_ended = read_to_end(output.from, out.printed);
  output.from.close();
  if (!out.has_ended) ::kill(-process, SIGKILL);
  const int status = platform::status_of(process);
  out.exit_status = WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
  return {};
}

Result<script::Condition> condition_in(const std::string& line) {
  const auto command = script::parse_command_text("when", line);
  if (!command) return fail(command.error());
  const auto* plain = get_if<script::PlainCommand>(&command->body);
  if (plain == nullptr || plain->row->name != "when") {
    return fail(
        Errc::InvalidArgument,
        text("expected a conditional fault (a line that begins with `when`), found {}", line));
  }
  return script::condition_of(plain->arguments);
}

std::vector<std::pair<std::string, std::string>> puts_in(const sim::World& world) {
  std::vector<std::pair<std::string, std::string>> out;
  const server::VolatileState* const memory = sim::find_furthest(world);
  if (memory == nullptr) return out;
  memory->backend.range(backend::View::Batch, backend::Bucket::Key, "", "", 0,
                        [&](BytesView key, BytesView value) {
                          const auto row = mvcc::decode_bucket_key(key);
                          const auto pair = mvccpb::decode<mvccpb::KeyValue>(value);
                          if (!row || !pair || row->tombstone) return;
                          out.emplace_back(pair->key.view(), pair->value.view());
                        });
  return out;
}

net::LiveServerOptions server_options(const sim::WorldConfig& config) {
  net::LiveServerOptions out;
  out.config = config;
  out.config.settings = net::live_settings();
  out.recording = true;
  for (std::uint32_t no = 1; no <= config.members; ++no) {
    net::LiveServerOptions::Place place;
    place.addresses.clients = {{.host = "127.0.0.1", .port = 0, .is_secure = false}};
    out.places.push_back(std::move(place));
  }
  return out;
}

}  // namespace

Result<TriedClient> try_client(const std::string& program, const sim::WorldConfig& config,
                               const std::vector<std::string>& lines) {
  std::vector<script::Condition> conditions;
  for (const std::string& line : lines) {
    auto condition = condition_in(line);
    if (!condition) return fail(condition.error());
    conditions.push_back(std::move(*condition));
  }
  auto api_server = net::LiveServer::open(server_options(config));
  if (!api_server) return fail(api_server.error());
  TriedClient out;
  (*api_server)->post([&](net::LiveWorld& live) {
    live.set_fault_callback(
        [&](const std::string& description) { out.faults.push_back(description); });
    for (script::Condition& one : conditions) live.await(std::move(one));
  });
  Result<void> served;
  std::thread world([&] { served = (*api_server)->run(); });
  const auto running = run_shell(program, joined((*api_server)->endpoints(), ","), out);
  (*api_server)->stop();
  world.join();
  if (!running) return fail(running.error());
  if (!served) return fail(served.error());
  out.puts = puts_in((*api_server)->live().world());
  auto run = (*api_server)->live().saved();
  if (!run) return fail(run.error());
  out.run = std::move(*run);
  return out;
}

}  // namespace orrery::cli
