// Hints for shell commands that are typed at the prompt or written in a script.
#pragma once

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::script {

inline constexpr std::string_view kInsteadOfKill =
    "`crash n1` stops a member, and `restart n1` starts it again";

// For a shell keyword or utility such as `for` or `sleep`, says which command to use instead.
inline std::optional<std::string> instead_of_shell_command(std::string_view name) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 5> kInstead{{
      {"for while do done seq",
       "`repeat 10 put key% value%` runs a command 10 times, with % as the counter"},
      {"sleep", "`run 2s` advances virtual time"},
      {"if then else fi case",
       "`expect` checks a condition, and `when` injects a fault once a condition is true"},
      {"kill killall pkill systemctl service reboot", kInsteadOfKill},
      {"iptables", "`partition n1` isolates a member, and `heal` reconnects it"},
  }};
  for (const auto& [names, instead] : kInstead) {
    const std::vector<std::string_view> all = split_fields(names);
    if (std::ranges::find(all, name) == all.end()) continue;
    return text("the shell's `{}` is not supported; {}", name, instead);
  }
  return std::nullopt;
}

}  // namespace orrery::script
