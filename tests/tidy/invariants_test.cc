// Checks that docs/reference/invariants.md matches the catalog, that some test violates each invariant, and that no
// check reports a name that the catalog lacks.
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

std::string without_blanks(std::string text) {
  std::erase_if(text, [](char c) { return c == ' ' || c == '\n'; });
  return text;
}

// Formats a path in this repository as code, and leaves references to etcd or a paper as text.
std::string pointer(std::string_view where) {
  return exists(where) ? "`" + std::string(where) + "`" : std::string(where);
}

std::string invariants_page() {
  std::string out =
      "# Invariants\n\n"
      "Orrery checks these safety properties, and one liveness property, while a cluster runs.\n"
      "`show violations` lists the violated ones, `break violation` stops at the step that "
      "violates one, and\n"
      "`orrery fuzz` searches for such steps. The [museum](museum.md) has historical etcd bugs "
      "that violate them.\n"
      "A cluster is idle when all requests are answered and only heartbeats are in flight, as "
      "after `settle`.\n\n"
      "Generated from `core/base/invariant_catalog.h` by\n"
      "`ORRERY_REWRITE=1 build/bin/tidy_test --gtest_filter='Invariants.Page*'`.\n";
  for (const InvariantGroup& group : kInvariantGroups) {
    out += "\n## " + std::string(group.title) + "\n\nOrrery checks these " +
           std::string(group.when) +
           ".\n\n| Invariant | Meaning | Source | Violating test |\n| --- | --- | --- | --- |\n";
    for (const Invariant& invariant : group.invariants) {
      out += "| `" + std::string(invariant.name) + "` | " + std::string(invariant.says) + " | " +
             pointer(invariant.from) + " | " + pointer(invariant.broken_in) + " |\n";
    }
  }
  return out;
}

TEST(Invariants, PageInTheDocsMatchesTheCatalog) {
  const std::string expected = invariants_page();
  if (std::getenv("ORRERY_REWRITE") != nullptr) {
    std::ofstream(root() + "/docs/reference/invariants.md") << expected;
    return;
  }
  const File* page = find_file("docs/reference/invariants.md");
  EXPECT_EQ(page == nullptr ? "" : joined(*page), expected) << "rewrite with ORRERY_REWRITE=1";
}

TEST(Invariants, NamesAreUnique) {
  std::set<std::string_view> names;
  for (const InvariantGroup& group : kInvariantGroups) {
    for (const Invariant& invariant : group.invariants) {
      EXPECT_TRUE(names.insert(invariant.name).second) << invariant.name;
    }
  }
}

// A check that never fails proves nothing. A script must expect the violation, and a test must name the invariant.
TEST(Invariants, EachIsNamedInTheTestThatTheCatalogListsAsViolatingIt) {
  for (const InvariantGroup& group : kInvariantGroups) {
    for (const Invariant& invariant : group.invariants) {
      const File* file = find_file(invariant.broken_in);
      ASSERT_NE(file, nullptr) << invariant.name << ": no " << invariant.broken_in;
      const std::string name = "\"" + std::string(invariant.name) + "\"";
      const std::string text = joined(*file);
      const bool named = file->is_script()
                             ? text.find("violations(" + name + ") > 0") != std::string::npos ||
                                   text.find("violations(" + name + ") == 1") != std::string::npos
                             : text.find(name) != std::string::npos;
      EXPECT_TRUE(named) << invariant.name << " is not violated in " << invariant.broken_in;
    }
  }
}

// Returns the first string literal after `at`.
std::string literal_after(const std::string& text, std::size_t at) {
  const std::size_t begin = text.find('"', at) + 1;
  return text.substr(begin, text.find('"', begin) - begin);
}

// Finds the places where a check reports a violation. Whitespace is ignored because clang-format may break any line.
TEST(Invariants, EveryReportedNameIsInTheCatalog) {
  static const std::array<std::string, 8> beginnings{
      "push_back({\"", "check_violations({{\"", "return{{\"",           ".what={\"",
      "broken(\"",     "invariants.holds(",     "expect_not_fallen(\"", "report_missing(\""};
  std::set<std::string> known;
  for (const InvariantGroup& group : kInvariantGroups) {
    for (const Invariant& invariant : group.invariants)
      known.insert(without_blanks(std::string(invariant.name)));
  }
  std::set<std::string> found;
  std::set<std::string> matched;
  for (const File& file : files()) {
    if (!file.path.ends_with(".cc") || !(file.in("core") || file.in("gui"))) continue;
    const std::string text = without_blanks(joined(file));
    if (text.find("Violations") == std::string::npos) continue;
    for (const std::string& beginning : beginnings) {
      for (std::size_t at = text.find(beginning); at != std::string::npos;
           at = text.find(beginning, at + 1)) {
        matched.insert(beginning);
        const std::string name = literal_after(text, at);
        EXPECT_TRUE(known.contains(name)) << file.path << ": no invariant is called " << name;
        found.insert(name);
      }
    }
  }
  EXPECT_EQ(matched, std::set<std::string>(beginnings.begin(), beginnings.end()));
  EXPECT_GT(found.size(), known.size() / 2) << "the patterns above no longer match the checks";
}

}  // namespace
}  // namespace orrery::tidy
