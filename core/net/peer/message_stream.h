// MessageStream: Raft's messages as the bytes of the two streams on which one member tells another.
//   used by: peer_transport.h    uses: proto/codec.h
//   ideas:   most of what a leader says are entries that follow those before, so the stream for appends leaves out what
//            the receiver knows already. The other stream has whole messages, each behind its length.
//   bytes:   appends: 0 = the line is alive · 1, u64 count, for each entry u64 length and its bytes, u64 commit index
//            · 2, u64 length, a whole message. Others: u64 length, a whole message. Numbers are big endian.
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

  // Adds the message's bytes.
  void write(Bytes& out, const raftpb::Message& message);
  // Nothing to say, but the line is alive.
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
  // None = more bytes are needed. Errors: Corrupt: the stream cannot go on.
  Result<std::optional<raftpb::Message>> next();

 private:
  struct Piece {
    std::size_t size = 0;  // 0 = it is not all there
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
  Term term_;  // as the writer's
  Index index_;
  Bytes buffer_;
  std::size_t read_ = 0;    // of the buffer
  std::size_t needed_ = 1;  // bytes behind that before it is worth another look
};

// A message behind its length, as a posted snapshot begins.
void write_whole(Bytes& out, const raftpb::Message& message);

// What only a member tells itself: from another it means nothing.
// from: etcd raft util.go (IsLocalMsg)
bool is_local(raftpb::MessageType type);

}  // namespace orrery::net
