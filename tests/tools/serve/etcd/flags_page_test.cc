// Checks that the lists of flags in docs/reference/differences.md match the code. ORRERY_REWRITE=1 regenerates them.
#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/text.h"
#include "serve/etcd/options/flag_table.h"
#include "source_dir.h"

namespace orrery::etcd {
namespace {

bool is_in_every_version(const EtcdFlag& row) {
  return row.lines == "4567";
}

std::string releases_of(const EtcdFlag& row) {
  if (is_in_every_version(row)) return "All versions";
  std::string out;
  for (const char line : row.lines) out += text("{}3.{}", out.empty() ? "" : ", ", line);
  return out;
}

// One item for each set of versions, which names all its flags with this effect.
std::string flags_by_version(FlagEffect effect) {
  std::map<std::string, std::vector<std::string>> names;
  for (const EtcdFlag& row : flag_rows()) {
    if (row.effect == effect) names[releases_of(row)].push_back(text("`--{}`", row.name));
  }
  std::string out;
  for (const auto& [versions, flags] : names) {
    out += text("- **{}:** {}\n", versions, joined(flags, ", "));
  }
  return out;
}

// One item for each flag with this effect, which says what Orrery leaves out.
std::string unsupported_flags(FlagEffect effect) {
  std::string out;
  for (const EtcdFlag& row : flag_rows()) {
    if (row.effect != effect) continue;
    const std::string versions = is_in_every_version(row) ? "" : text(" ({})", releases_of(row));
    out += text("- `--{}`{} would have {}.\n", row.name, versions, row.would);
  }
  return out;
}

std::string section() {
  std::string out =
      "\n## Flags of `etcd`\n\n"
      "`orrery etcd` reads flags, `ETCD_...` variables and `--config-file` like the release named\n"
      "by `--as`, and rejects flags that this release lacks. Without `--as` it accepts the flags\n"
      "of every version, and logs flags you set that 3.6 lacks. A flag you set that has no effect\n"
      "is logged once. Generated from `core/tools/serve/etcd/options/flag_table.cc` by\n"
      "`ORRERY_REWRITE=1 build/bin/etcd_test --gtest_filter='*FlagsPage*'`.\n";
  out += "\n### Supported flags\n\n" + flags_by_version(FlagEffect::Works);
  out += "\n### Flags without effect\n\n" + unsupported_flags(FlagEffect::Idle);
  out += "\n### Refused flags\n\n" + unsupported_flags(FlagEffect::Refused);
  out += "\n### Flags that etcd ignores too\n\n" + flags_by_version(FlagEffect::Ignored);
  return out;
}

TEST(FlagsPage, MatchesTheFlagTable) {
  const std::string path = std::string(ORRERY_SOURCE_DIR) + "/docs/reference/differences.md";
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
