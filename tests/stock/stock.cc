#include "tests/stock/stock.h"

#include <array>
#include <atomic>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <fcntl.h>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <sys/file.h>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>
#include <utility>

#include <nlohmann/json.hpp>

#include "base/text.h"
#include "datadir/disk_archive.h"
#include "source_dir.h"
#include "tests/tools/serve/reserved_port.h"

namespace orrery::upstream {
namespace {

const std::string kFolder = ORRERY_STOCK_FOLDER;

std::string slurp(const std::string& path) {
  std::ifstream file(path);
  std::stringstream out;
  out << file.rdbuf();
  return out.str();
}

nlohmann::json answer_in(const std::string& output) {
  return nlohmann::json::parse(output, nullptr, false);
}

// The process itself: output to a file, arguments as they are.
pid_t spawn(const std::vector<std::string>& arguments, const std::string& log) {
  std::vector<char*> argv;
  argv.reserve(arguments.size() + 1);
  for (const std::string& one : arguments) argv.push_back(const_cast<char*>(one.c_str()));
  argv.push_back(nullptr);
  const pid_t pid = ::fork();
  if (pid != 0) return pid;
  const int file = ::open(log.c_str(), O_WRONLY | O_CREAT | O_APPEND, 0600);
  ::dup2(file, 1);
  ::dup2(file, 2);
  ::execv(argv[0], argv.data());
  ::_exit(127);
}

// Leaves the child to be reaped, so that its ID cannot pass to another process.
bool has_exited(pid_t child) {
  siginfo_t info{};
  return ::waitid(P_PID, static_cast<id_t>(child), &info, WEXITED | WNOHANG | WNOWAIT) != 0 ||
         info.si_pid != 0;
}

// Returns the child's exit status. Kills it after a minute, or once waiting is in vain, and then returns -1.
template <class Predicate>
int reap(pid_t child, const Predicate& is_in_vain) {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(1);
  while (!has_exited(child) && !is_in_vain() && std::chrono::steady_clock::now() < deadline)
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  ::kill(child, SIGKILL);
  int status = 0;
  ::waitpid(child, &status, 0);
  return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

}  // namespace

std::string program_of(const std::string& release, const std::string& name) {
  if (release == kDebians) return text("{}/usr/bin/{}", kFolder, name);
  return text("{}-{}/{}", kFolder, release, name);
}

std::string unavailable(const std::string& release) {
  if (release != kDebians) {
    if (std::filesystem::exists(program_of(release, "etcd"))) return "";
    return text("no stock etcd {0}: tests/stock/fetch-release {0} {1}-{0}", release, kFolder);
  }
  static const ProcessResult fetched =
      shell(text("'{}/tests/stock/fetch' '{}'", ORRERY_SOURCE_DIR, kFolder));
  if (fetched.status != 0) return "no stock etcd: " + fetched.out;
  // Later releases of Debian have another.
  static const ProcessResult version_result =
      shell(text("'{}' --version", program_of(release, "etcd")));
  if (version_result.out.find(release) != std::string::npos) return "";
  return text("the system's etcd is not {}: {}", release,
              version_result.out.substr(0, version_result.out.find('\n')));
}

TempDirectory::TempDirectory(const std::string& name)
    : path_((std::filesystem::temp_directory_path() / text("orrery-{}-{}", name, ::getpid()))
                .string()) {
  std::filesystem::remove_all(path_);
  std::filesystem::create_directories(path_);
}

TempDirectory::~TempDirectory() {
  std::error_code ignored;
  std::filesystem::remove_all(path_, ignored);
}

ProcessResult shell(const std::string& command) {
  ProcessResult result;
  std::FILE* pipe = ::popen(("( " + command + " ) 2>&1").c_str(), "r");
  std::array<char, 65536> buffer{};
  while (const std::size_t got = std::fread(buffer.data(), 1, buffer.size(), pipe)) {
    result.out.append(buffer.data(), got);
  }
  const int status = ::pclose(pipe);
  result.status = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  return result;
}

bool reserve_default_ports() {
  static const int lock =
      ::open((kFolder + "-ports.lock").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  if (::flock(lock, LOCK_EX) != 0) return false;
  // 42380 is an ephemeral port, so any client's closed connection can block it for the minute of TIME_WAIT.
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(3);
  for (const std::uint16_t port : std::to_array<std::uint16_t>({2379, 2380, 22380, 32380, 42380})) {
    while (!net::testing::try_reserve_port(port)) {
      if (std::chrono::steady_clock::now() >= deadline) return false;
      std::this_thread::sleep_for(std::chrono::milliseconds(100));
    }
  }
  return true;
}

Upstream::Upstream(Options options)
    : options_(std::move(options)),
      client_port_(net::testing::reserve_port()),
      peer_port_(net::testing::reserve_port()) {
  log_path_ = options_.data_dir + ".log";
  const std::string peer =
      options_.listens_there ? options_.peer_url : text("http://127.0.0.1:{}", peer_port_);
  if (options_.peer_url.empty()) options_.peer_url = peer;
  std::vector<std::string> arguments = {program_of(options_.release, "etcd"),
                                        "--name=" + options_.name,
                                        "--data-dir=" + options_.data_dir,
                                        "--listen-client-urls=" + endpoint(),
                                        "--advertise-client-urls=" + endpoint(),
                                        "--listen-peer-urls=" + peer,
                                        "--initial-advertise-peer-urls=" + options_.peer_url};
  if (!options_.listens_there) {
    arguments.push_back("--initial-cluster=" + options_.name + "=" + options_.peer_url);
  }
  arguments.insert(arguments.end(), options_.more.begin(), options_.more.end());
  pid_ = spawn(arguments, log_path_);
}

std::string Upstream::endpoint() const {
  return text("http://127.0.0.1:{}", client_port_);
}

bool Upstream::is_running() const {
  return pid_ > 0 && !has_exited(pid_);
}

// etcdctl sets no deadline for `txn`, `user`, `role`, `lease list` or `snapshot save`, and would dial a dead member for
// ever.
ProcessResult Upstream::etcdctl(const std::string& arguments, const std::string& input) const {
  static std::atomic<int> calls = 0;
  const TempDirectory files(text("etcdctl-{}", ++calls));
  std::ofstream(files / "in") << input;
  const std::string line =
      text("export ETCDCTL_API=3; exec <'{}' '{}' --endpoints={} {}", files / "in",
           program_of(options_.release, "etcdctl"), endpoint(), arguments);
  const int status =
      reap(spawn({"/bin/sh", "-c", line}, files / "out"), [&] { return !is_running(); });
  const bool has_lost_member = status != 0 && !is_running();
  return {.status = status,
          .out = slurp(files / "out") + (has_lost_member ? "etcd has ended:\n" + log() : "")};
}

bool Upstream::healthy() const {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(60);
  while (std::chrono::steady_clock::now() < deadline) {
    if (etcdctl("endpoint health").status == 0) return true;
    if (!is_running()) return false;
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
  }
  return false;
}

void Upstream::end(int signal) {
  if (pid_ <= 0) return;
  ::kill(pid_, signal);
  (void)reap(pid_, [] { return false; });
  pid_ = -1;
}

void Upstream::kill_hard() {
  end(SIGKILL);
}

void Upstream::stop() {
  end(SIGTERM);
}

std::string Upstream::log() const {
  return slurp(log_path_);
}

std::int64_t Upstream::revision() const {
  const auto status = answer_in(etcdctl("endpoint status -w json").out);
  if (!status.is_array() || status.empty()) return -1;
  return status[0]["Status"]["header"].value("revision", std::int64_t{-1});
}

std::uint32_t Upstream::hash_kv() const {
  const auto hash = answer_in(etcdctl("endpoint hashkv -w json").out);
  if (!hash.is_array() || hash.empty()) return 0;
  return hash[0]["HashKV"].value("hash", std::uint32_t{0});
}

std::string key_line(const std::string& key, const std::string& value, std::int64_t mod_revision,
                     std::int64_t version) {
  return text("{}={}@{}/{}\n", key, value, mod_revision, version);
}

std::string Upstream::all_keys() const {
  const auto answer = answer_in(etcdctl("get '' --prefix -w json").out);
  std::string out;
  if (!answer.is_object() || !answer.contains("kvs")) return out;
  for (const auto& kv : answer["kvs"]) {
    out +=
        key_line(datadir::unbase64(kv.value("key", std::string())).value_or(""),
                 datadir::unbase64(kv.value("value", std::string())).value_or(""),
                 kv.value("mod_revision", std::int64_t{0}), kv.value("version", std::int64_t{0}));
  }
  return out;
}

namespace {

std::string load_line(const Upstream& upstream, int writer) {
  return text(
      "for i in $(seq 1 200); do "
      "ETCDCTL_API=3 '{0}/usr/bin/etcdctl' --endpoints={1} put w{2}-$((i % 20)) value-$i "
      ">/dev/null || exit; "
      "[ $((i % 7)) = 0 ] && ETCDCTL_API=3 '{0}/usr/bin/etcdctl' --endpoints={1} del w{2}-$((i % "
      "11)) >/dev/null; "
      "[ $((i % 31)) = 0 ] && ETCDCTL_API=3 '{0}/usr/bin/etcdctl' --endpoints={1} compact $((i * "
      "2)) >/dev/null; "
      "done; true",
      ORRERY_STOCK_FOLDER, upstream.endpoint(), writer);
}

}  // namespace

void put_under_load(const Upstream& upstream, int seconds) {
  std::string line;
  for (int writer = 1; writer <= 4; ++writer) line += "( " + load_line(upstream, writer) + " ) & ";
  (void)shell(text("{{ {} }} >/dev/null 2>&1; sleep {}", line, seconds));
}

}  // namespace orrery::upstream
