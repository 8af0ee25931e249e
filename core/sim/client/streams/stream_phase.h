// A watch stream and a keep-alive stream get to their member in the same way:
//
//   AwaitConnection  if no connection is ready, sleep until one may be
//   AwaitLogin       if there is a user, fetch a token, which the stream then keeps
//   Open             send requests and read responses, until the stream ends
//   BackOff          pause, and begin again at the next endpoint
#pragma once

#include <cstdint>

namespace orrery::client {

// Saved runs depend on this order.
enum class StreamPhase : std::uint8_t { Open, AwaitConnection, BackOff, AwaitLogin };

}  // namespace orrery::client
