// Spells a flag of `etcd` as one release takes it. etcd exits at a flag that it does not know, so advice with the
// wrong spelling would keep a member from starting.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "compat/version.h"
#include "sim/world.h"

namespace orrery::explain {

// The release with which the member last started.
server::Release release_of_member(const sim::World& world, std::uint32_t member);

// "--experimental-watch-progress-notify-interval", or nothing if the release lacks the flag.
// requires: `name` is a row of server/startup/server_flags.h
std::optional<std::string> flag_in_release(std::string_view name, server::Release release);

// "etcd 3.4.23 has no flag for it; 3.6 added one." requires: the release lacks the flag
std::string missing_flag_sentence(std::string_view name, const server::Release& release);

}  // namespace orrery::explain
