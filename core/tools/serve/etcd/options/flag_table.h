// Lists every flag of etcd 3.4 to 3.7, with the releases that have it and its effect in Orrery. This one table drives
// the command line, the ETCD_ variables, the configuration file and the manual. A flag without effect has a
// description that is printed at startup when it is set.
//   from: etcd server/embed/config.go (Config, AddFlags, experimentalFlagMigrationMap), server/etcdmain/config.go
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "compat/version.h"
#include "serve/etcd/options/go_flags.h"

namespace orrery::etcd {

struct EtcdOptions;

// The Go type of a flag's value and of its setting in a file.
enum class GoType : std::uint8_t { Text, Switch, Uint, Uint32, Uint64, Int, Int64, Time, List };
// "time.Duration"
std::string_view to_text(GoType type);

enum class FlagEffect : std::uint8_t {
  Works,
  Idle,     // accepted, with a warning unless it has its default value
  Refused,  // refused unless it has its default value
  Ignored   // etcd ignores it too
};

// The help text of a flag that is accepted but has no effect.
inline constexpr const char* kIdle = "has no effect here";

struct EtcdFlag {
  std::string name;
  std::string_view lines;  // the minor versions that have it: "56" = 3.5 and 3.6
  GoType type = GoType::Text;
  GoFlags::Read read = {};  // empty if EtcdOptions has no field for it
  std::string_view help = {};
  FlagEffect effect = FlagEffect::Works;
  std::string_view default_value = {};  // the value that needs no support from Orrery
  std::string_view would = {};          // for an idle flag, what it would do in etcd
};

// Returns the flags by name. Each stores its value in `to`.
std::vector<EtcdFlag> flag_rows_into(EtcdOptions& to);
// Returns the same rows for inspection only.
std::span<const EtcdFlag> flag_rows();
// Null = no release has it.
const EtcdFlag* find_flag_row(std::string_view name);
bool is_known_to(const EtcdFlag& row, server::Version version);

// Returns the release's deprecation warning for the flag, or an empty string.
std::string deprecation_of(std::string_view flag, server::Version version);
// The flag that has taken the place of an experimental one in 3.6; empty = none.
std::string_view successor_of(std::string_view flag);

}  // namespace orrery::etcd
