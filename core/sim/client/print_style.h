// PrintStyle holds the etcdctl output flags of a call, watch or program, and says which etcdctl it stands for. All of
// it follows from the command's text and the cluster's release, so it is not part of the digest.
#pragma once

#include <cstdint>

namespace orrery::client {

enum class WriteOut : std::uint8_t { Simple, Json, Fields, Table };

// The minor version whose etcdctl is modeled. Common is 3.4's behavior and tables with 3.6's -w fields, which scripts
// can rely on whatever the members' release is.
enum class EtcdctlVersion : std::uint8_t { Common, V3_4, V3_5, V3_6 };

struct PrintStyle {
  WriteOut write_out = WriteOut::Simple;
  bool hex = false;         // --hex: print bytes as \xNN
  bool value_only = false;  // --print-value-only
  // Not only a matter of printing: it also decides deadlines, retries and the end of a session.
  bool as_etcdctl = false;  // the command was typed as an etcdctl process, and follows its logic
  EtcdctlVersion version = EtcdctlVersion::Common;
  // What patch releases have changed in `endpoint status -w fields`.
  bool prints_quota = false;
  bool prints_term_once = false;

  friend bool operator==(const PrintStyle&, const PrintStyle&) = default;
};

}  // namespace orrery::client
