// Says which server model brought each correction (base/switches/corrections.h), and what the corrected code does.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "base/switches/switch_sets.h"

namespace orrery::server {

using switches::Correction;
using switches::CorrectionSet;

struct CorrectionRow {
  Correction correction = {};
  std::string_view name;      // of the enumerator
  std::uint32_t model = 0;    // the first server model that always has it
  std::string_view source;    // a pull request, or a file and symbol of etcd
  std::string_view sentence;  // what etcd and the corrected code do
};

std::span<const CorrectionRow> correction_table();
// For the simulated client. A member asks its Behavior, which also knows the switches of model 1.
bool model_has(std::uint32_t model, Correction correction);

}  // namespace orrery::server
