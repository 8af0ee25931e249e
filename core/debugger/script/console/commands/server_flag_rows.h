// Adds etcd's own flags (server/startup/server_flags.h) to the commands `cluster` and `restart`, and reads them back.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <string_view>

#include "script/console/commands/command_groups.h"
#include "server/startup/server_flags.h"

namespace orrery::script {

consteval std::size_t count_server_flags() {
  std::size_t count = 0;
  server::each_server_flag([&](const server::ServerFlagRow& /*row*/, auto /*field*/) { ++count; });
  return count;
}

// The placeholder only names the kind of value. server::with_flags() checks it.
constexpr std::string_view placeholder_of(const server::ServerFlagRow& row) {
  if (row.is_switch()) return "";
  if (row.go_type == "string") return "VALUE";
  if (row.go_type == "int64") return "LIMIT";
  // etcd declares these two as numbers of milliseconds.
  const bool is_time = row.go_type == "time.Duration" || row.name == "heartbeat-interval" ||
                       row.name == "election-timeout";
  return is_time ? "TIME" : "COUNT";
}

// Returns the flags that choose a release, then the command's own, then etcd's.
template <std::size_t N>
consteval auto with_member_flags(const std::array<FlagRow, N>& own) {
  std::array<FlagRow, kBinaryFlags.size() + N + count_server_flags() + 1> out{};
  auto next = std::ranges::copy(own, std::ranges::copy(kBinaryFlags, out.begin()).out).out;
  server::each_server_flag([&](const server::ServerFlagRow& row, auto /*field*/) {
    *next++ = FlagRow{.name = row.name,
                      .letter = '\0',
                      .value = placeholder_of(row),
                      .choices = "",
                      .help = row.help,
                      .old_name = row.old_name,
                      .says_false = row.is_switch()};
  });
  *next = FlagRow{"feature-gates", '\0', "VALUE", "",
                  "comma-separated feature gates, such as CompactHashCheck=true"};
  return out;
}

// Returns the etcd flags among the arguments, in the table's order, with each feature gate converted to its flag.
// Errors: a feature gate that the simulator does not have.
Result<server::ServerFlags> server_flags_in(const Arguments& arguments);

}  // namespace orrery::script
