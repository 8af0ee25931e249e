// PrintStyle holds the etcdctl output flags of a call or watch. They are also in the command's text, so they are not
// part of the digest.
#pragma once

#include <cstdint>

namespace orrery::client {

enum class WriteOut : std::uint8_t { Simple, Json, Fields, Table };

struct PrintStyle {
  WriteOut write_out = WriteOut::Simple;
  bool hex = false;         // --hex: print bytes as \xNN
  bool value_only = false;  // --print-value-only

  friend bool operator==(const PrintStyle&, const PrintStyle&) = default;
};

}  // namespace orrery::client
