// LinkShaper delays the bytes of one direction of a proxied connection. On a rafthttp message stream it can also drop
// and reorder whole Raft messages, each of which is a big-endian length of eight bytes and a protobuf.
//   from: etcd server/etcdserver/api/rafthttp/msg_codec.go
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "serve/transport/http_reader.h"
#include "serve/transport/http_text.h"
#include "sim/fault_kinds.h"

namespace orrery::real_etcd {

class LinkShaper {
 public:
  using Moment = std::chrono::steady_clock::time_point;

  explicit LinkShaper(std::uint64_t seed) : seed_(seed) {}

  // The next bytes begin the HTTP response that carries a message stream.
  void expect_messages() { expects_messages_ = true; }
  bool expects_messages() const { return expects_messages_; }

  // Returns false if the bytes are not what was expected.
  bool push(std::string_view bytes, const sim::LinkQuality& quality, Moment now);
  std::string take_due(Moment now);
  bool empty() const { return queue_.empty(); }

 private:
  void push_in_order(std::string bytes, Moment due);
  void push_messages(const sim::LinkQuality& quality, Moment due);

  std::uint64_t seed_;
  std::uint64_t draws_ = 0;
  bool expects_messages_ = false;
  std::string unread_;
  net::HttpReader response_{net::HttpReader::Kind::Response};
  std::string messages_;  // the body without its chunk framing, from the next message on
  std::multimap<Moment, std::string> queue_;
  Moment newest_due_;
};

}  // namespace orrery::real_etcd
