// InvariantFilter: docs/claims.md is what base/invariant_catalog.h says, each has been seen broken, and no check makes up one of its own.
#include <array>
#include <cstdlib>
#include <fstream>
#include <set>
#include <string>

#include <gtest/gtest.h>

#include "base/invariant_catalog.h"
#include "tests/tidy/tree.h"

namespace orrery::tidy {
namespace {

std::string joined(const File& file) {
  std::string out;
  for (const std::string& line : file.lines) out += line + "\n";
  return out;
}

std::string without_blanks(std::string words) {
  std::erase_if(words, [](char c) { return c == ' ' || c == '\n'; });
  return words;
}

// A file of ours, or what etcd and the papers call it.
std::string pointer(std::string_view where) {
  return exists(where) ? "`" + std::string(where) + "`" : std::string(where);
}

std::string invariants_page() {
  std::string out =
      "# Claims\n\n"
      "What must hold while a cluster runs. `show violations` lists the claims that are broken, "
      "and\n`break violations(\"CiCoupled\") > 0` stops at the step that breaks one; `orrery hunt` "
      "searches for such steps.\nThe [museum](museum.md) has defects of etcd's that break some of "
      "them.\n\n"
      "This page is made from `core/base/invariant_catalog.h`; a test compares them. To make it "
      "anew:\n"
      "`ORRERY_REWRITE=1 build/bin/tidy_test --gtest_filter='*ClaimsPage*'`.\n";
  for (const InvariantGroup& group : kInvariantGroups) {
    out += "\n## " + std::string(group.title) + "\n\nChecked " + std::string(group.when) +
           ".\n\n| claim | what it says | source | broken in |\n| --- | --- | --- | --- |\n";
    for (const Invariant& invariant : group.invariants) {
      out += "| `" + std::string(invariant.name) + "` | " + std::string(invariant.says) + " | " +
             pointer(invariant.from) + " | " + pointer(invariant.broken_in) + " |\n";
    }
  }
  return out;
}

TEST(InvariantFilter, InvariantsPageIsWhatTheTableSays) {
  const std::string wanted = invariants_page();
  if (std::getenv("ORRERY_REWRITE") != nullptr) {
    std::ofstream(root() + "/docs/claims.md") << wanted;
    return;
  }
  const File* page = find_file("docs/claims.md");
  EXPECT_EQ(page == nullptr ? "" : joined(*page), wanted) << "rewrite with ORRERY_REWRITE=1";
}

TEST(InvariantFilter, EachHasANameOfItsOwn) {
  std::set<std::string_view> names;
  for (const InvariantGroup& group : kInvariantGroups) {
    for (const Invariant& invariant : group.invariants) {
      EXPECT_TRUE(names.insert(invariant.name).second) << invariant.name;
    }
  }
}

// A script expects the claim to be broken; a test names it, and fails when it is not.
TEST(InvariantFilter, EachHasBeenSeenBroken) {
  for (const InvariantGroup& group : kInvariantGroups) {
    for (const Invariant& invariant : group.invariants) {
      const File* file = find_file(invariant.broken_in);
      ASSERT_NE(file, nullptr) << invariant.name << ": no " << invariant.broken_in;
      const std::string name = "\"" + std::string(invariant.name) + "\"";
      const std::string words = joined(*file);
      const bool named = file->is_script()
                             ? words.find("violations(" + name + ") > 0") != std::string::npos ||
                                   words.find("violations(" + name + ") == 1") != std::string::npos
                             : words.find(name) != std::string::npos;
      EXPECT_TRUE(named) << invariant.name << " is not broken in " << invariant.broken_in;
    }
  }
}

// The first literal behind `at`.
std::string literal_after(const std::string& words, std::size_t at) {
  const std::size_t begin = words.find('"', at) + 1;
  return words.substr(begin, words.find('"', begin) - begin);
}

// Where a check says which claim is broken. Blanks are left out, for clang-format breaks lines as it likes.
TEST(InvariantFilter, AViolationIsOfAInvariantInTheTable) {
  static const std::array<std::string, 8> beginnings{
      "push_back({\"", "judge({{\"", "return{{\"",           ".what={\"",
      "broken(\"",     "holds(",     "expect_not_fallen(\"", "report_missing(\""};
  std::set<std::string> known;
  for (const InvariantGroup& group : kInvariantGroups) {
    for (const Invariant& invariant : group.invariants)
      known.insert(without_blanks(std::string(invariant.name)));
  }
  std::set<std::string> found;
  for (const File& file : files()) {
    if (!file.path.ends_with(".cc") || !(file.in("core") || file.in("gui"))) continue;
    const std::string words = without_blanks(joined(file));
    if (words.find("Violations") == std::string::npos) continue;
    for (const std::string& beginning : beginnings) {
      for (std::size_t at = words.find(beginning); at != std::string::npos;
           at = words.find(beginning, at + 1)) {
        if (beginning == "holds(" && words.compare(at - 7, 7, "claims.") != 0) continue;
        const std::string name = literal_after(words, at);
        EXPECT_TRUE(known.contains(name)) << file.path << ": no claim is called " << name;
        found.insert(name);
      }
    }
  }
  EXPECT_GT(found.size(), known.size() / 2) << "the checks are written in another way now";
}

}  // namespace
}  // namespace orrery::tidy
