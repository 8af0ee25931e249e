// OutgoingConnection is a connection that a member opens to a peer, to send one HTTP request and read its response.
//   from: etcd server/etcdserver/api/rafthttp stream.go (streamReader), pipeline.go, snapshot_sender.go
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "serve/peer/dial.h"
#include "serve/peer/message_stream.h"
#include "serve/peer/peer_connection.h"
#include "serve/tls/peer_tls.h"
#include "serve/transport/http_reader.h"
#include "serve/transport/http_text.h"

namespace orrery::net {

// The peer that a connection is to reach.
struct Callee {
  std::string url;         // "https://127.0.0.1:2380"
  PeerTls* tls = nullptr;  // for https
};

class OutgoingConnection : public PeerConnection {
 public:
  // The time limit is how long the peer may stay silent.
  OutgoingConnection(Callee callee, std::string request, PeerClock::duration time_limit)
      : PeerConnection(-1),
        callee_(std::move(callee)),
        dial_(std::make_unique<Dial>(callee_.url)),
        request_(std::move(request)),
        time_limit_(time_limit),
        began_(PeerClock::now()) {}

  short events() const override;
  // Returns the descriptor to poll, also while the connection is being established.
  int polled() const { return dial_ == nullptr ? descriptor() : dial_->descriptor(); }
  bool serve(short happened, PeerClock::time_point now) override;
  // Returns the connection error in Go's wording, or an empty string if the peer was reached or merely silent.
  std::string why_unreached() const {
    return unreached_.empty() && tls() != nullptr ? tls()->why() : unreached_;
  }

 protected:
  // Called when the response's head has arrived. Returns false to close the connection.
  virtual bool on_head(int status) = 0;
  // Called when more of the body has been appended to bytes_. Returns false to close the connection.
  virtual bool on_body() = 0;
  // Called when the response is complete or has broken off.
  virtual void on_complete(bool is_whole) = 0;

  PeerClock::duration since_question() const { return PeerClock::now() - began_; }
  // Reports whether the peer stayed silent beyond the time limit.
  bool is_silent() const { return is_silent_; }

  HttpReader response_{HttpReader::Kind::Response};
  std::string bytes_;  // the body so far

 private:
  bool receive() final;
  void on_end() final;
  void report_result(bool is_whole);
  bool serve_dial(PeerClock::time_point now);
  // Starts TLS. Returns false if there is no certificate for it.
  bool secure();

  Callee callee_;
  std::unique_ptr<Dial> dial_;  // null once the connection is established
  std::string unreached_;
  std::string request_;
  PeerClock::duration time_limit_;
  PeerClock::time_point began_;
  std::size_t waited_ = 0;  // the unsent bytes at the last serve(), to detect progress
  bool is_completion_reported_ = false;
  bool is_silent_ = false;
};

// A request whose response is returned to a caller.
class QuestionLine : public OutgoingConnection {
 public:
  using Done = std::function<void(const PeerAnswer& answer)>;

  QuestionLine(Callee callee, std::string request, PeerClock::duration time_limit, Done done)
      : OutgoingConnection(std::move(callee), std::move(request), time_limit),
        done_(std::move(done)) {}

 private:
  bool on_head(int status) override;
  bool on_body() override;
  void on_complete(bool is_whole) override;

  Done done_;
  int status_ = 0;
};

// Sends the request and waits for the response. Status 0 means that there was none, and the body then holds the
// reason in Go's wording, if known.
PeerAnswer wait_for_answer(const Callee& callee, const std::string& request,
                           std::chrono::milliseconds time_limit);

// Receives a peer's Raft messages for as long as the connection lasts.
class StreamLine : public OutgoingConnection {
 public:
  StreamLine(const Callee& callee, StreamKind kind, NodeId from, PeerContext& peer_context);

  // Reports whether the stream has ever opened. If not, the peer may have another address.
  bool is_open() const { return is_open_; }
  // Returns etcd's text for why an open stream ended or the peer rejected it, and otherwise an empty string.
  const std::string& why_over() const { return why_over_; }
  // The cluster ID in the peer's response.
  std::string cluster() const;
  NodeId from() const { return from_; }
  StreamKind kind() const { return kind_; }

 private:
  bool on_head(int status) override;
  bool on_body() override;
  void on_complete(bool is_whole) override;

  PeerContext* peer_context_;
  NodeId from_;
  StreamKind kind_;
  StreamReader reader_;
  std::string why_over_;
  bool is_open_ = false;
};

// Formats a request to the server at `url`. Each of `headers` ends with CRLF.
std::string http_request(std::string_view method, std::string_view target, std::string_view url,
                         std::string_view headers = "", std::string_view body = "");
// Formats a request to a peer, with the headers that identify this member.
std::string request_text(const PeerIdentity& self, const std::string& url,
                         const PeerRequest& request, const std::string& more = "");

}  // namespace orrery::net
