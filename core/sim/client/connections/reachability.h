// What a handshake or a ping from this client would find at each member. The simulated network carries neither, so the
// world reports their outcome instead (sim/client_connections.cc).
#pragma once

#include <array>
#include <cstdint>

namespace orrery::client {

enum class MemberReach : std::uint8_t {
  Serving,
  Refusing,     // its port is closed, or the reset of its last process is still on the way
  Stalled,      // it is paused or still starting: bytes arrive, but nothing reads them
  Unreachable,  // the link to it is cut
  Mute,         // it would handle a request, but a cut loses what it sends back
};

// Members are numbered from 1, as in their names n1, n2 and n3.
class Reachability {
 public:
  MemberReach of(std::uint32_t member) const {
    return member < members_.size() ? members_.at(member) : MemberReach::Serving;
  }
  void set(std::uint32_t member, MemberReach reach) {
    if (member < members_.size()) members_.at(member) = reach;
  }

 private:
  std::array<MemberReach, 64> members_{};
};

}  // namespace orrery::client
