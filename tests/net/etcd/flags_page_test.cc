// The table of etcd's flags in docs/differences.md is what the table in the code says. ORRERY_REWRITE=1 writes it anew.
#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <sstream>
#include <string>

#include <gtest/gtest.h>

#include "base/text.h"
#include "net/etcd/options/flag_rows.h"
#include "source_dir.h"

namespace orrery::etcd {
namespace {

std::string releases_of(const EtcdFlag& row) {
  std::string out;
  for (const char line : row.lines) out += text("{}3.{}", out.empty() ? "" : ", ", line);
  return out;
}

std::string effect_of(const EtcdFlag& row) {
  switch (row.effect) {
    case FlagEffect::Works: return "works";
    case FlagEffect::Idle: return text("no effect: it would have {}", row.would);
    case FlagEffect::Refused: return text("refused: it would have {}", row.would);
    case FlagEffect::Ignored: return "ignored, by etcd too";
  }
  return "";
}

std::string section() {
  std::string out =
      "\n## Flags of `etcd`\n\n"
      "`orrery etcd` reads them, the variables `ETCD_...` and the file of `--config-file` as the "
      "release\n"
      "that `--as` names, and refuses what that release does not know. Without `--as` flags of "
      "all\n"
      "releases are taken, and the log names those that 3.6 lacks. A flag without an effect is\n"
      "named once in the log if it asks for something. Made from "
      "`core/net/etcd/options/flag_rows.cc`:\n"
      "`ORRERY_REWRITE=1 build/bin/etcd_test --gtest_filter='*FlagsPage*'`.\n\n"
      "| flag | releases | here |\n| --- | --- | --- |\n";
  for (const EtcdFlag& row : flag_rows()) {
    out += text("| `--{}` | {} | {} |\n", row.name, releases_of(row), effect_of(row));
  }
  return out;
}

TEST(FlagsPage, IsWhatTheTableSays) {
  const std::string path = std::string(ORRERY_SOURCE_DIR) + "/docs/differences.md";
  std::stringstream page;
  page << std::ifstream(path).rdbuf();
  const std::string found = page.str();
  const std::size_t at = std::min(found.find("\n## Flags of `etcd`\n"), found.size());
  if (std::getenv("ORRERY_REWRITE") != nullptr) {
    std::ofstream(path) << found.substr(0, at) << section();
    return;
  }
  EXPECT_EQ(found.substr(at), section()) << "rewrite with ORRERY_REWRITE=1";
}

}  // namespace
}  // namespace orrery::etcd
