#include "tests/golden/pinned_digests.h"

#include <algorithm>
#include <filesystem>

#include <gtest/gtest.h>

#include "mvcc/compat_switches.h"
#include "platform/files.h"
#include "script/runs/changed_core.h"
#include "script/runs/run_file.h"
#include "source_dir.h"

namespace orrery {

std::vector<std::string> moved_digests() {
  std::vector<std::string> moved;
  if (digest_of(mvcc::Rules()) != 12'992'024'368'174'091'094U) moved.emplace_back("mvcc::Rules");
  server::Settings legacy;
  legacy.legacy.emplace();
  if (digest_of(legacy) != 16'420'366'984'406'993'964U) moved.emplace_back("server::Settings");
  for (const auto& entry :
       std::filesystem::recursive_directory_iterator(ORRERY_SOURCE_DIR "/tests/golden")) {
    const std::string name = entry.path().lexically_relative(ORRERY_SOURCE_DIR).string();
    if (!name.starts_with("tests/golden/release-") || !name.ends_with(".orrery")) continue;
    const auto run =
        script::read_run(name, platform::read_file(entry.path().string()).value_or(""));
    if (!run || !script::replay(name, *run)) moved.push_back(name);
  }
  std::ranges::sort(moved);
  return moved;
}

bool has_user_moved_digests() {
  return script::is_core_changed() && !moved_digests().empty();
}

TEST(PinnedDigests, AreThoseOfEarlierReleases) {
  std::string list;
  for (const std::string& name : moved_digests()) list += "  " + name + "\n";
  if (list.empty()) return;
  FAIL() << "This build computes other digests than earlier releases did, for:\n"
         << list
         << "A saved run stores a hash of the whole state after each step. A new field in "
            "ORRERY_FIELDS, or any\n"
            "change in what a member does, changes those hashes. It does not mean that your change "
            "is wrong.\n"
            "- In an experiment or a term project, ignore this test. Only the old saved runs no "
            "longer open.\n"
            "- To keep them opening, hash a new field only when it is set, and put new behavior "
            "behind a setting.\n"
            "See docs/contributing/change-orrery.md, \"Saved runs and pinned digests\". "
            "`build/bin/orrery "
            "replay FILE` names the\n"
            "first step that differs.";
}

}  // namespace orrery
