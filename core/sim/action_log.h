// ActionLog stores the actions of one timeline branch. An Action is as large as its largest kind, a client's request,
// but nearly all of the 64 actions of a put deliver a message or run a lane. Those two kinds are packed into 12 bytes.
//   invariant: log[i] equals the i-th action that was appended.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "base/containers/sequence.h"
#include "sim/action.h"

namespace orrery::sim {

class ActionLog {
 public:
  std::size_t size() const { return entries_.size(); }
  bool empty() const { return entries_.empty(); }
  // requires: index < size()
  Action operator[](std::size_t index) const;
  void push_back(const Action& action);

 private:
  struct Entry {
    enum class Kind : std::uint8_t { Unpacked, Deliver, RunLane };
    std::uint32_t number = 0;  // the message's or the lane's number, or the index in unpacked_
    std::uint16_t from = 0;    // the sender, or the lane's member
    std::uint16_t to = 0;      // the receiver, or the lane's select case
    Kind kind = Kind::Unpacked;
    std::uint8_t route = 0;  // the channel, or the kind of lane
    server::Address::Kind from_kind = server::Address::Kind::Member;
    server::Address::Kind to_kind = server::Address::Kind::Member;
  };

  // Returns nothing for other kinds of action, and for numbers that do not fit.
  static std::optional<Entry> packed(const Action& action);

  Sequence<Entry> entries_;
  Sequence<Action> unpacked_;
};

}  // namespace orrery::sim
