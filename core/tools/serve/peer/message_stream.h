// Encodes and decodes Raft messages for the two rafthttp streams between peers. The append stream omits the fields
// that the receiver can infer from the previous append, and the general stream carries whole messages.
// On the append stream, type byte 0 is a link heartbeat; 1 is followed by a u64 entry count, each entry as a u64
// length and its bytes, and a u64 commit index; 2 is followed by a u64 length and a whole message. The general stream
// has a u64 length before each message. Integers are big-endian.
//   from: etcd server/etcdserver/api/rafthttp msgappv2_codec.go, msg_codec.go
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "base/blob.h"
#include "base/result.h"
#include "base/strong_types.h"
#include "proto/raftpb.h"

namespace orrery::net {

enum class StreamKind : std::uint8_t { Appends, Others };

class StreamWriter {
 public:
  explicit StreamWriter(StreamKind kind) : kind_(kind) {}

  // Appends the encoded message to `out`.
  void write(Bytes& out, const raftpb::Message& message);
  // Writes a link heartbeat, which shows that an idle stream is alive.
  void write_sign(Bytes& out) const;

 private:
  StreamKind kind_;
  Term term_;    // of the last message
  Index index_;  // of the last entry in it
};

class StreamReader {
 public:
  StreamReader(StreamKind kind, NodeId local, NodeId remote)
      : kind_(kind), local_(local), remote_(remote) {}

  void feed(BytesView bytes) { buffer_ += bytes; }
  // Returns the next message, or nothing if more bytes are needed. Errors: Corrupt, which ends the stream.
  Result<std::optional<raftpb::Message>> next();

 private:
  struct Piece {
    std::size_t size = 0;  // 0 if it has not fully arrived
    std::size_t needed = 0;
    raftpb::Message message = {};
  };

  Result<Piece> read_append(BytesView rest);
  Result<Piece> read_entries(BytesView rest);
  static Result<Piece> read_whole(BytesView rest, std::size_t head);
  void follow(const raftpb::Message& message);

  StreamKind kind_;
  NodeId local_;
  NodeId remote_;
  Term term_;  // mirrors StreamWriter::term_
  Index index_;
  Bytes buffer_;
  std::size_t read_ = 0;    // bytes of the buffer already read
  std::size_t needed_ = 1;  // further bytes needed before decoding is retried
};

// Appends the message prefixed with its length, which is how the body of a snapshot request begins.
void write_whole(Bytes& out, const raftpb::Message& message);

// Reports whether the message type is local to a member, and so must be ignored from a peer.
// from: etcd raft util.go (IsLocalMsg)
bool is_local(raftpb::MessageType type);

}  // namespace orrery::net
