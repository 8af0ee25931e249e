// Starts one `orrery etcd` as a test suite would, and queries it with raw HTTP.
//   used by: tests/tools/serve, tests/tools/cli    uses: programs.h
#pragma once

#include <arpa/inet.h>
#include <array>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <string_view>
#include <sys/socket.h>
#include <thread>
#include <utility>

#include "tests/tools/serve/programs.h"

namespace orrery::net::testing {

inline constexpr std::string_view kReady = "ready to serve client requests";
inline constexpr std::string_view kServing = "serving client traffic insecurely";

// One `orrery etcd` whose words go into a file.
class Etcd {
 public:
  Etcd(const std::string& folder, const std::string& flags, const std::string& before = "",
       const std::string& program = std::string("'") + ORRERY_PROGRAM + "' etcd")
      : log_(folder + "/log" + std::to_string(next_++)) {
    std::filesystem::create_directories(folder);
    pid_ = ::fork();
    if (pid_ != 0) return;
    ::setsid();  // detach from the terminal
    const std::string command = "cd '" + folder + "' && " + before + " exec " + program + " " +
                                flags + " >'" + log_ + "' 2>&1";
    ::execl("/bin/sh", "sh", "-c", command.c_str(), nullptr);
    ::_exit(127);
  }
  Etcd(const Etcd&) = delete;
  Etcd& operator=(const Etcd&) = delete;
  ~Etcd() { (void)end(SIGKILL); }

  std::string output() const {
    std::stringstream out;
    out << std::ifstream(log_).rdbuf();
    return out.str();
  }

  bool says(std::string_view what) const {
    for (int i = 0; i < 400; ++i) {
      if (output().find(what) != std::string::npos) return true;
      std::this_thread::sleep_for(std::chrono::milliseconds(50));
    }
    return false;
  }

  // "127.0.0.1:4001", once it serves.
  std::string endpoint() const {
    if (!says(kServing)) return "";
    const std::string all = output();
    const std::size_t at = all.find("\"address\":\"", all.find(kServing)) + 11;
    return all.substr(at, all.find('"', at) - at);
  }

  // What waitpid gives.
  int end(int signal) {
    if (pid_ <= 0) return -1;
    ::kill(pid_, signal);
    int status = 0;
    ::waitpid(std::exchange(pid_, -1), &status, 0);
    return status;
  }

 private:
  static inline int next_ = 0;
  std::string log_;
  pid_t pid_ = -1;
};

inline const std::string kAnyPort =
    "--listen-client-urls http://127.0.0.1:0 --advertise-client-urls http://127.0.0.1:0 ";

// A connection to "127.0.0.1:4001".
class Line {
 public:
  explicit Line(const std::string& endpoint) {
    const std::size_t colon = endpoint.rfind(':');
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = ::htons(static_cast<std::uint16_t>(std::stoi(endpoint.substr(colon + 1))));
    ::inet_pton(AF_INET, endpoint.substr(0, colon).c_str(), &address.sin_addr);
    socket_ = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const timeval time_limit{.tv_sec = 10, .tv_usec = 0};
    ::setsockopt(socket_, SOL_SOCKET, SO_RCVTIMEO, &time_limit, sizeof time_limit);
    is_open_ = ::connect(socket_, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
  }
  Line(const Line&) = delete;
  Line& operator=(const Line&) = delete;
  ~Line() { ::close(socket_); }

  bool is_open() const { return is_open_; }
  void say(std::string_view data) const {
    (void)!::send(socket_, data.data(), data.size(), MSG_NOSIGNAL);
  }
  // What comes next; empty = the other side has closed, or is silent for ten seconds.
  std::string receive() const {
    std::array<char, 65'536> buffer{};
    const ssize_t got = ::recv(socket_, buffer.data(), buffer.size(), 0);
    return got <= 0 ? std::string() : std::string(buffer.data(), static_cast<std::size_t>(got));
  }
  std::string receive_all() const {
    std::string out;
    for (std::string more = receive(); !more.empty(); more = receive()) out += more;
    return out;
  }

 private:
  int socket_ = -1;
  bool is_open_ = false;
};

// The whole answer, with its head. `more`: further headers, each with its end of line.
inline std::string ask(const std::string& endpoint, const std::string& request,
                       const std::string& more = "", const std::string& body = "") {
  const Line line(endpoint);
  const std::string host = more.find("Host: ") == std::string::npos ? "Host: localhost\r\n" : "";
  const std::string length = "Content-Length: " + std::to_string(body.size()) + "\r\n";
  line.say(request + " HTTP/1.1\r\n" + host + more + length + "\r\n" + body);
  return line.receive_all();
}

// "200 {...}": the status and the body.
inline std::string answer(const std::string& endpoint, const std::string& request,
                          const std::string& more = "", const std::string& body = "") {
  const std::string whole = ask(endpoint, request, more, body);
  const std::size_t head = whole.find("\r\n\r\n");
  if (whole.size() < 12 || head == std::string::npos) return whole;
  return whole.substr(9, 3) + " " + whole.substr(head + 4);
}

}  // namespace orrery::net::testing
