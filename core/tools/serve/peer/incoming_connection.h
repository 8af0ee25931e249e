// IncomingConnection serves one connection to a member's peer address. It handles HTTP requests in turn until one
// asks for a Raft stream; from then on, it carries this member's messages to that peer as an endless response.
//   from: etcd server/etcdserver/api/rafthttp/http.go (pipelineHandler, streamHandler, snapshotHandler)
#pragma once

#include <optional>
#include <string>

#include "serve/peer/message_stream.h"
#include "serve/peer/peer_connection.h"
#include "serve/transport/http_reader.h"
#include "serve/transport/http_text.h"

namespace orrery::net {

class IncomingConnection : public PeerConnection {
 public:
  struct Stream {
    NodeId to;
    StreamKind kind = StreamKind::Appends;
    StreamWriter writer;
  };

  IncomingConnection(int descriptor, std::unique_ptr<TlsStream> tls, PeerContext& peer_context)
      : PeerConnection(descriptor, std::move(tls)), peer_context_(&peer_context) {}

  bool serve(short happened, PeerClock::time_point now) override;

  // Unset if this connection is not a stream.
  const std::optional<Stream>& stream() const { return stream_; }
  // Returns the number of bytes written.
  std::size_t write(const raftpb::Message& message);
  void write_sign();

  // The ID of the call that this connection waits for, or 0.
  CallId call_id() const { return call_id_; }
  void answer(const PeerAnswer& answer);

 protected:
  bool receive() override;

 private:
  bool begin_request();
  void end_request();
  void open_stream();
  void take_message();
  void take_snapshot();
  // Rejects the request if the caller is not acceptable, and returns whether it did.
  bool refuse();
  void refuse(int status, std::string_view why);
  void meet_sender();

  // The sender of the snapshot that is being received, or 0.
  NodeId snapshot_from_;
  PeerClock::time_point since_;  // when the current request began

  PeerContext* peer_context_;
  HttpReader reader_;
  std::string bytes_;  // the body so far
  PeerRequest request_;
  CallId call_id_ = 0;
  bool closes_ = false;  // close the connection after the response
  std::optional<Stream> stream_;
};

}  // namespace orrery::net
