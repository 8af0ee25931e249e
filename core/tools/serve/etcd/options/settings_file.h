// Reads a YAML or JSON configuration file into names and values.
//   from: etcd's sigs.k8s.io/yaml and gopkg.in/yaml.v2 (resolve)
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace orrery::etcd {

enum class SettingKind : std::uint8_t { Text, Bool, Number, List, Map };

struct FileSetting {
  std::string name;  // dotted if nested: "client-transport-security.cert-file"
  // A list's items are joined with commas. A map's value is empty, and its own settings follow it.
  std::string value;
  SettingKind kind = SettingKind::Text;
};

// Returns the settings in file order, omitting those without a value. Errors: Syntax, with Go's message.
Result<std::vector<FileSetting>> parse_settings(std::string_view bytes);

}  // namespace orrery::etcd
