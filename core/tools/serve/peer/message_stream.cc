#include "serve/peer/message_stream.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "base/big_endian.h"
#include "base/text.h"
#include "proto/codec.h"
#include "proto/raftpb.h"

namespace orrery::net {

namespace {

constexpr char kLinkHeartbeat = 0;
constexpr char kEntries = 1;
constexpr char kMessage = 2;
constexpr std::size_t kNumber = 8;
constexpr std::uint64_t kReadBytesLimit = 512ULL * 1024 * 1024;  // etcd: readBytesLimit

std::uint64_t number_at(BytesView bytes, std::size_t at) {
  return *from_big_endian(bytes.substr(at, kNumber));
}

bool is_sign(const raftpb::Message& message) {
  return message.type == raftpb::MessageType::Heartbeat && message.from == NodeId(0) &&
         message.to == NodeId(0);
}

std::unexpected<Error> too_long(std::uint64_t size) {
  return fail(Errc::Corrupt,
              text("a Raft message of {} bytes from a peer exceeds the size limit", size));
}

Index last_index(const raftpb::Message& message) {
  return message.entries.empty() ? message.index : message.entries.back().index;
}

}  // namespace

void write_whole(Bytes& out, const raftpb::Message& message) {
  const Bytes bytes = raftpb::encode(message);
  out += big_endian(bytes.size());
  out += bytes;
}

void StreamWriter::write_sign(Bytes& out) const {
  if (kind_ == StreamKind::Appends) {
    out += kLinkHeartbeat;
  } else {
    raftpb::Message sign;
    sign.type = raftpb::MessageType::Heartbeat;
    write_whole(out, sign);
  }
}

void StreamWriter::write(Bytes& out, const raftpb::Message& message) {
  if (kind_ == StreamKind::Others) return write_whole(out, message);
  const bool follows =
      message.index == index_ && message.log_term == term_ && message.log_term == message.term;
  if (follows) {
    out += kEntries;
    out += big_endian(message.entries.size());
    for (const raftpb::Entry& entry : message.entries) {
      out += big_endian(raftpb::encoded_size(entry));
      raftpb::append_encoded(out, entry);
    }
    out += big_endian(message.commit.value());
  } else {
    out += kMessage;
    write_whole(out, message);
  }
  term_ = message.term;
  index_ = last_index(message);
}

Result<StreamReader::Piece> StreamReader::read_whole(BytesView rest, std::size_t head) {
  if (rest.size() < head + kNumber) return Piece{.needed = head + kNumber};
  const std::uint64_t size = number_at(rest, head);
  if (size > kReadBytesLimit) return too_long(size);
  const std::size_t whole = head + kNumber + size;
  if (rest.size() < whole) return Piece{.needed = whole};
  auto message = raftpb::decode<raftpb::Message>(rest.substr(head + kNumber, size));
  if (!message) return fail(message.error());
  return Piece{.size = whole, .message = std::move(*message)};
}

// Finds the end of the last entry before decoding any, so that an incomplete message is not decoded repeatedly.
Result<StreamReader::Piece> StreamReader::read_entries(BytesView rest) {
  std::size_t at = 1 + kNumber;
  if (rest.size() < at) return Piece{.needed = at};
  const std::uint64_t count = number_at(rest, 1);
  raftpb::Message message;
  std::vector<BytesView> entries;
  for (std::uint64_t i = 0; i < count; ++i) {
    if (rest.size() < at + kNumber) return Piece{.needed = at + kNumber};
    const std::uint64_t size = number_at(rest, at);
    if (size > kReadBytesLimit || at > kReadBytesLimit) return too_long(size);
    at += kNumber + size;
    if (rest.size() < at) return Piece{.needed = at};
    entries.push_back(rest.substr(at - size, size));
  }
  if (rest.size() < at + kNumber) return Piece{.needed = at + kNumber};
  for (const BytesView bytes : entries) {
    auto entry = raftpb::decode<raftpb::Entry>(bytes);
    if (!entry) return fail(entry.error());
    message.entries.push_back(std::move(*entry));
  }
  message.type = raftpb::MessageType::App;
  message.from = remote_;
  message.to = local_;
  message.term = term_;
  message.log_term = term_;
  message.index = index_;
  message.commit = Index(number_at(rest, at));
  return Piece{.size = at + kNumber, .message = std::move(message)};
}

Result<StreamReader::Piece> StreamReader::read_append(BytesView rest) {
  switch (rest.front()) {
    case kLinkHeartbeat: {
      Piece out{.size = 1};
      out.message.type = raftpb::MessageType::Heartbeat;
      return out;
    }
    case kEntries: return read_entries(rest);
    case kMessage: return read_whole(rest, 1);
    default:
      return fail(Errc::Corrupt, text("failed to parse type {} in msgappv2 stream",
                                      static_cast<int>(static_cast<unsigned char>(rest.front()))));
  }
}

void StreamReader::follow(const raftpb::Message& message) {
  term_ = message.term;
  index_ = last_index(message);
}

Result<std::optional<raftpb::Message>> StreamReader::next() {
  for (;;) {
    const BytesView rest = BytesView(buffer_).substr(read_);
    if (rest.size() < needed_) return std::nullopt;
    auto piece = kind_ == StreamKind::Appends ? read_append(rest) : read_whole(rest, 0);
    if (!piece) return fail(piece.error());
    needed_ = std::max<std::size_t>(piece->needed, 1);
    if (piece->size == 0) return std::nullopt;
    read_ += piece->size;
    if (read_ == buffer_.size() || read_ > buffer_.size() / 2) {
      buffer_.erase(0, std::exchange(read_, 0));
    }
    if (is_sign(piece->message)) continue;
    if (kind_ == StreamKind::Appends) follow(piece->message);
    return std::move(piece->message);
  }
}

bool is_local(raftpb::MessageType type) {
  using enum raftpb::MessageType;
  constexpr std::array kLocal{Hup,
                              Beat,
                              Unreachable,
                              SnapStatus,
                              CheckQuorum,
                              StorageAppend,
                              StorageAppendResp,
                              StorageApply,
                              StorageApplyResp};
  return std::ranges::find(kLocal, type) != kLocal.end();
}

}  // namespace orrery::net
