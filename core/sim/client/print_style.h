// PrintStyle: how etcdctl was told to print what it hears.
//   used by: commands.h, calls.h; etcdctl's printers    uses: nothing
//   ideas:   a call or a watch of a person's is an etcdctl process, and this is what it remembers of its flags. It
//            stands in the command's line, too, so it is no part of a digest.
#pragma once

#include <cstdint>

namespace orrery::client {

enum class WriteOut : std::uint8_t { Simple, Json, Fields, Table };

struct PrintStyle {
  WriteOut write_out = WriteOut::Simple;
  bool hex = false;         // bytes as \xNN
  bool value_only = false;  // of a pair, its value

  friend bool operator==(const PrintStyle&, const PrintStyle&) = default;
};

}  // namespace orrery::client
