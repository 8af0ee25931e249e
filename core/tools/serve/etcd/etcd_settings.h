// Converts an etcd configuration file into the equivalent flags. Each setting has the type of its Go field, and other
// types are rejected with Go's JSON error text; for example, a duration is a number of nanoseconds, not "5s". Unknown
// names are ignored, as in etcd.
//   from: etcd server/embed/config.go (configYAML, configFromFile)
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "compat/version.h"

namespace orrery::etcd {

struct FlagSetting {
  std::string flag;
  std::string value;  // as on the command line
};

// Returns the settings in file order. Without a version, those of any release are accepted. Errors: Syntax.
Result<std::vector<FlagSetting>> read_etcd_settings(std::string_view bytes,
                                                    std::optional<server::Version> version);

}  // namespace orrery::etcd
