#include "real_etcd/confirm/real_member.h"

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "platform/data_dir.h"
#include "platform/own_files.h"
#include "platform/system_layer.h"
#include "real_etcd/confirm/processes.h"
#include "script/console/show/etcd_assertions.h"
#include "script/console/show/known_messages.h"
#include "serve/peer/outgoing_connection.h"

namespace orrery::real_etcd {

Result<RealMember::Port> RealMember::bind_port(std::uint16_t number) {
  Port port{.socket = platform::open_socket(AF_INET, SOCK_STREAM, platform::SocketMode::Blocking)};
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  address.sin_port = htons(number);
  socklen_t size = sizeof address;
  auto* const name = reinterpret_cast<sockaddr*>(&address);
  const int on = 1;
  const int socket = port.socket.number();
  // Go sets SO_REUSEADDR too, which lets the member listen on a port that is only bound here.
  if (::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) != 0 ||
      ::bind(socket, name, size) != 0 || ::getsockname(socket, name, &size) != 0) {
    return platform::failed("reserve a port", "127.0.0.1");
  }
  port.number = ntohs(address.sin_port);
  return port;
}

Result<RealMember::Port> RealMember::reserve_port(PortRange& ports) {
  if (ports.is_any()) return bind_port(0);
  while (ports.first <= ports.last) {
    if (auto port = bind_port(static_cast<std::uint16_t>(ports.first++))) return port;
  }
  return fail(Errc::Unavailable,
              text("too few ports up to {} are free; widen the range of --ports", ports.last));
}

Result<std::uint16_t> RealMember::proxy_port(PortRange& ports) {
  if (ports.is_any()) return std::uint16_t{0};
  return reserve_port(ports).transform([](const Port& free) { return free.number; });
}

Result<std::unique_ptr<RealMember>> RealMember::create(std::uint32_t no, const std::string& folder,
                                                       PeerLinks& links, PortRange& ports) {
  std::unique_ptr<RealMember> member(new RealMember());
  member->name_ = text("n{}", no);
  member->no_ = no;
  member->folder_ = folder;
  member->log_ = RealMemberLog(text("{}/n{}.log", folder, no));
  for (Port* port : {&member->client_, &member->peer_, &member->gofail_}) {
    auto reserved = reserve_port(ports);
    if (!reserved) return fail(reserved.error());
    *port = std::move(*reserved);
  }
  const auto port = proxy_port(ports);
  if (!port) return fail(port.error());
  auto proxy = PeerProxy::start(links, no, member->peer_.number, *port);
  if (!proxy) return fail(proxy.error());
  member->proxy_ = std::move(*proxy);
  return member;
}

Result<void> RealMember::add_client_proxy(std::uint32_t client, PeerLinks& links,
                                          PortRange& ports) {
  const auto port = proxy_port(ports);
  if (!port) return fail(port.error());
  auto proxy = PeerProxy::start_for_client(links, client, no_, client_.number, *port);
  if (!proxy) return fail(proxy.error());
  client_proxies_[client] = std::move(*proxy);
  return {};
}

std::uint16_t RealMember::port_for(std::uint32_t client) const {
  const auto proxy = client_proxies_.find(client);
  return proxy == client_proxies_.end() ? client_.number : proxy->second->port();
}

Result<void> RealMember::start(std::vector<std::string> argv) {
  kill();
  argv.insert(argv.end(), {"--name=" + name_, "--data-dir=" + data_dir(),
                           "--listen-client-urls=http://" + endpoint(),
                           "--advertise-client-urls=http://" + endpoint(),
                           text("--listen-peer-urls=http://127.0.0.1:{}", peer_.number),
                           "--initial-advertise-peer-urls=" + peer_url()});
  if (writes_fail_) argv.insert(argv.begin(), {"prlimit", "--fsize=0:"});
  if (is_log_piped_) {
    argv.insert(
        argv.begin(),
        {"sh", "-c", R"(mkfifo "$0" || exit; { rm "$0"; cat; } <"$0" & exec "$@" >"$0" 2>&1)",
         name_ + ".pipe"});
  }
  std::vector<std::string> terms;
  terms.reserve(closed_gates_.size());
  for (const std::string& gate : closed_gates_) terms.push_back(gate + "=return");
  next_terms_.insert(lasting_terms_.begin(), lasting_terms_.end());
  for (const auto& [name, term] : next_terms_) terms.push_back(text("{}={}", name, term));
  next_terms_.clear();
  std::vector<std::string> variables{text("GOFAIL_HTTP=127.0.0.1:{}", gofail_.number),
                                     "GOFAIL_FAILPOINTS=" + joined(terms, ";")};
  if (!verify_.empty()) variables.push_back("ETCD_VERIFY=" + verify_);
  log_start_ = log_.size();
  auto child = launch({.argv = std::move(argv),
                       .log = log_.path(),
                       .folder = folder_,
                       .variables = std::move(variables)});
  if (!child) return fail(child.error());
  process_ = std::move(*child);
  return {};
}

void RealMember::kill() {
  const bool was_up = is_up();
  process_.reset();
  if (was_up) verify_files();
  has_panicked_ = false;
  is_paused_ = false;
}

Result<void> RealMember::stop() {
  if (is_up() && process_) ::kill(process_->id(), SIGTERM);
  if (poll_until(seconds(60), [&] { return !is_up(); })) return {};
  return fail(Errc::Unavailable, text("the etcd member {} did not exit after SIGTERM", name_));
}

void RealMember::set_paused(bool is_paused) {
  is_paused_ = is_paused && is_up();
  if (process_) process_->set_paused(is_paused_);
}

Result<void> RealMember::set_writes_fail(bool writes_fail) {
  if (std::exchange(writes_fail_, writes_fail) == writes_fail) return {};
  const bool is_running = is_up() && process_;
  // Without a process, this only finds out whether the next start will work.
  const auto passed =
      run_to_end({.argv = {"prlimit", writes_fail ? "--fsize=0:" : "--fsize=unlimited:",
                           is_running ? text("--pid={}", process_->id()) : "true"},
                  .log = "/dev/null"});
  if (passed.value_or(false) || (is_running && !is_up())) return {};
  return fail(Errc::Unavailable, "failing writes need Linux and its program prlimit");
}

std::string RealMember::data_dir() const {
  return text("{}/{}.etcd", folder_, name_);
}

void RealMember::erase_data() const {
  (void)platform::remove_own(data_dir());
}

// etcd makes this check only at the end of a clean shutdown. Here it also follows a kill and a panic.
void RealMember::verify_files() {
  const std::string setting = script::message_words(verify_);
  if (setting != script::message_words("all") && setting != script::message_words("storage_wal"))
    return;
  const auto files = platform::read_data_dir(data_dir());
  std::string error = files ? script::verify_data_directory(*files) : "";
  if (!error.empty()) failed_assertions_.push_back(std::move(error));
}

void RealMember::note_exit() {
  std::string last_words = last_words_in(log_.from(log_start_));
  if (has_panicked_ || !last_words.empty()) exits_.push_back({has_panicked_, last_words});
  verify_files();
  if (!script::message_within(script::MessageKind::Assertion, last_words).empty())
    failed_assertions_.push_back(std::move(last_words));
}

std::string RealMember::status() {
  if (const auto ended = process_ ? process_->status() : std::nullopt) {
    constexpr int kGoPanic = 2;  // the exit status of a Go program that panics
    process_.reset();
    has_panicked_ = WIFEXITED(*ended) && WEXITSTATUS(*ended) == kGoPanic;
    note_exit();
  }
  if (process_) return "up";
  return has_panicked_ ? "panicked" : "down";
}

bool RealMember::is_listening() const {
  return connect_to_loopback(client_.number).is_open();
}

std::string RealMember::endpoint() const {
  return text("127.0.0.1:{}", client_.number);
}

Result<std::string> RealMember::ask_http(const Port& port, std::string_view method,
                                         const std::string& path, const std::string& body) const {
  const std::string url = text("http://127.0.0.1:{}", port.number);
  const net::PeerAnswer answer = net::wait_for_answer(
      {.url = url}, net::http_request(method, "/" + path, url, "", body), std::chrono::seconds(5));
  if (answer.status / 100 == 2) return answer.body;
  return fail(Errc::Unavailable,
              text("the etcd member {} rejected the HTTP request {} /{}: {}", name_, method, path,
                   answer.status != 0 ? trimmed(answer.body) : "no response"));
}

Result<std::string> RealMember::cluster_version() const {
  const auto page = ask_http(client_, "GET", "version");
  if (!page) return fail(page.error());
  const std::vector<std::string_view> words = split_fields(*page, "{}\":,");
  const auto key = std::ranges::find(words, "etcdcluster");
  if (words.end() - key < 2 || key[1] == "not_decided") return std::string();
  return std::string(key[1]);
}

Result<std::uint64_t> RealMember::metric(std::string_view name) const {
  const auto page = ask_http(client_, "GET", "metrics");
  if (!page) return fail(page.error());
  const std::string start = text("\n{} ", name);
  const std::size_t at = page->find(start);
  if (at == std::string::npos) {
    return fail(Errc::Unavailable,
                text("the etcd member {} does not report the metric {} at /metrics", name_, name));
  }
  return static_cast<std::uint64_t>(std::strtod(page->c_str() + at + start.size(), nullptr));
}

std::set<std::string> RealMember::failpoints() const {
  const std::string list = ask_http(gofail_, "GET", "").value_or("");
  std::set<std::string> names;
  for (const std::string_view line : lines_in(list)) names.emplace(line.substr(0, line.find('=')));
  return names;
}

Result<void> RealMember::set_failpoint(const std::string& name, const std::string& term) {
  const auto response = ask_http(gofail_, term.empty() ? "DELETE" : "PUT", name, term);
  if (!response) return fail(response.error());
  return {};
}

Result<void> RealMember::set_term(const std::string& failpoint, const std::string& term,
                                  bool is_lasting) {
  if (is_lasting) lasting_terms_[failpoint] = term;
  if (is_up()) return set_failpoint(failpoint, term);
  next_terms_[failpoint] = term;
  return {};
}

void RealMember::forget_terms() {
  lasting_terms_.clear();
  next_terms_.clear();
}

Result<void> RealMember::set_gate(const std::string& gate, bool is_closed) {
  const bool changes =
      is_closed ? closed_gates_.insert(gate).second : closed_gates_.erase(gate) > 0;
  if (!changes || !is_up()) return {};
  auto done = set_failpoint(gate, is_closed ? "return" : "");
  // Opening a gate may lead straight to a crash point.
  if (!done && !is_closed && poll_until(seconds(2), [&] { return !is_up(); })) return {};
  return done;
}

Result<void> RealMember::pass_gate(const std::string& gate) {
  auto done = set_failpoint(gate, "1*sleep(0)->return");
  if (!done) return done;
  const auto has_arrived = [&](std::uint64_t times) {
    return !is_up() ||
           leading_number(ask_http(gofail_, "GET", gate + "/count").value_or("")) >= times;
  };
  if (!poll_until(seconds(5), [&] { return has_arrived(1); })) {
    return fail(
        Errc::Unavailable,
        text("the etcd member {} did not reach the gofail failpoint {} within 5 s", name_, gate));
  }
  // The work behind the gate is done when the goroutine returns to it, which it does only if there is more work.
  (void)poll_until(millis(500), [&] { return has_arrived(2); });
  return {};
}

}  // namespace orrery::real_etcd
