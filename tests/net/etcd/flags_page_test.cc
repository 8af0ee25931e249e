// Checks that the flag table in docs/differences.md matches the code. ORRERY_REWRITE=1 regenerates it.
#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <sstream>
#include <string>

#include <gtest/gtest.h>

#include "base/text.h"
#include "net/etcd/options/flag_table.h"
#include "source_dir.h"

namespace orrery::etcd {
namespace {

std::string releases_of(const EtcdFlag& row) {
  if (std::string_view(row.lines) == "4567") return "all";
  std::string out;
  for (const char line : row.lines) out += text("{}3.{}", out.empty() ? "" : ", ", line);
  return out;
}

std::string effect_of(const EtcdFlag& row) {
  switch (row.effect) {
    case FlagEffect::Works: return "works";
    case FlagEffect::Idle: return text("no effect: it would have {}", row.would);
    case FlagEffect::Refused: return text("refused: it would have {}", row.would);
    case FlagEffect::Ignored: return "ignored, as in etcd";
  }
  return "";
}

std::string section() {
  std::string out =
      "\n## Flags of `etcd`\n\n"
      "`orrery etcd` reads flags, `ETCD_...` variables and `--config-file` like the release named\n"
      "by `--as`, and rejects flags that this release lacks. Without `--as` it accepts the flags\n"
      "of every version, and logs flags you set that 3.6 lacks. A flag you set that has no effect\n"
      "is logged once. Generated from `core/net/etcd/options/flag_table.cc` by\n"
      "`ORRERY_REWRITE=1 build/bin/etcd_test --gtest_filter='*FlagsPage*'`.\n\n"
      "| Flag | Versions | In Orrery |\n| --- | --- | --- |\n";
  for (const EtcdFlag& row : flag_rows()) {
    out += text("| `--{}` | {} | {} |\n", row.name, releases_of(row), effect_of(row));
  }
  return out;
}

TEST(FlagsPage, MatchesTheFlagTable) {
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
