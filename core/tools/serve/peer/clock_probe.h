// Formats and parses /raft/probing, the endpoint through which peers read a member's clock.
//   from: github.com/xiang90/probing server.go (Health), status.go (record)
#pragma once

#include <chrono>
#include <optional>
#include <string>

namespace orrery::net {

// Returns the page that reports this host's current time.
std::string clock_page();

// Returns how far this host's clock is ahead of the time in the page (negative if behind), or nothing if the page has
// no time.
std::optional<std::chrono::nanoseconds> ahead_of(const std::string& page);

}  // namespace orrery::net
