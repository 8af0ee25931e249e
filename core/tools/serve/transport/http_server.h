// HttpServer serves one member's HTTP/1 pages, such as /health and /metrics, on one thread with one request per
// connection. It posts each request to the world's mailbox and gets the page back through deliver().
// limits: 8 KiB per request, 10 seconds, and 256 connections, beyond which the oldest is closed. A request at the
// control address may also have a body of 2 MiB, and waits for its response without a time limit.
#pragma once

#include <chrono>
#include <cstdint>
#include <list>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "serve/api/http_access.h"
#include "serve/api/rpc_events.h"
#include "serve/api/version_metrics_pages.h"
#include "serve/transport/acceptor.h"
#include "serve/transport/http_reader.h"
#include "serve/transport/http_text.h"

namespace orrery::net {

class HttpServer {
 public:
  // The mailbox outlives the server.
  HttpServer(std::uint32_t member, Mailbox<Incoming>& to, HttpAccess access = {});
  ~HttpServer();
  HttpServer(const HttpServer&) = delete;
  HttpServer& operator=(const HttpServer&) = delete;

  // What a connection may request. A TLS client may name any host.
  enum class Scope : std::uint8_t { Everything, EverythingSecurely, Health, Control };
  // Takes ownership of an accepted connection. This and deliver() are thread-safe.
  void adopt(int descriptor, Scope scope = Scope::Everything);
  void deliver(CallId call_id, const HttpResponse& response);
  void stop();
  // Returns the handlers for an address that serves only metrics and health.
  Acceptor::Handlers handlers();

 private:
  struct Connection {
    platform::Descriptor socket;
    Scope scope = Scope::Everything;
    std::chrono::steady_clock::time_point since = std::chrono::steady_clock::now();
    std::string unread = {};
    HttpReader reader = HttpReader();
    std::string body = {};
    std::string method = {};    // set once the request has been parsed
    std::string origin = {};    // the CORS origin
    CallId call_id = 0;         // 0 = no response is awaited
    std::string response = {};  // what is left to be sent
  };
  struct Answer {
    CallId call_id = 0;
    HttpResponse response;
  };

  void run();
  void take_updates();
  // Returns false when the connection has ended.
  bool serve(Connection& connection, bool is_readable);
  bool read(Connection& connection);
  static bool write(Connection& connection);
  void handle_request(Connection& connection);
  void cancel(const Connection& connection);

  std::uint32_t member_;
  Mailbox<Incoming>& to_;
  HttpAccess access_;
  platform::WakePipe wake_pipe_;
  std::mutex mutex_;  // guards the three below
  std::list<Connection> adopted_;
  std::vector<Answer> answers_;
  bool stopping_ = false;
  std::list<Connection> connections_;  // used only by the server's thread; oldest first
  std::thread thread_;
};

}  // namespace orrery::net
