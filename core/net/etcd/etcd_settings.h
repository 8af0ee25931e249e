// EtcdSettings: what a settings file of etcd's says, as the flags that say the same.
//   used by: etcd_flags.cc    uses: settings_file.h, flag_rows.h
//   ideas:   each setting has the type of its field in Go, and a value of another type is refused in the words of Go's
//            JSON: a time is a number of nanoseconds, "5s" is none. Names that nobody knows are passed over, as there.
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

// In the order of the file. Without a version those of all releases. Errors: Syntax, in etcd's words.
Result<std::vector<FlagSetting>> read_etcd_settings(std::string_view bytes,
                                                    std::optional<server::Version> version);

}  // namespace orrery::etcd
