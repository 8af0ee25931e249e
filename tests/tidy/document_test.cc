// Checks the documentation and scripts: links and source pointers resolve, and each script states its purpose.
#include <algorithm>
#include <array>
#include <filesystem>
#include <regex>
#include <set>
#include <string>

#include <gtest/gtest.h>

#include "tests/tidy/tree.h"

namespace orrery::tidy {
namespace {

namespace fs = std::filesystem;

// Calls visit(place, match) for each match of the pattern in each Markdown file.
template <class Visit>
void each_match(const std::regex& pattern, Visit visit) {
  for (const File& file : files()) {
    if (!file.is_markdown()) continue;
    for (std::size_t i = 0; i < file.lines.size(); ++i) {
      const std::string& line = file.lines[i];
      for (std::sregex_iterator it(line.begin(), line.end(), pattern), end; it != end; ++it) {
        visit(file, i, *it);
      }
    }
  }
}

TEST(Documents, LinksLeadToFilesThatExist) {
  static const std::regex link(R"(\]\(([^)#\s]+)(#[^)]*)?\))");
  each_match(link, [](const File& file, std::size_t i, const std::smatch& match) {
    const std::string target = match[1];
    if (target.find("://") != std::string::npos) return;
    const fs::path from = fs::path(file.path).parent_path();
    EXPECT_TRUE(exists((from / target).lexically_normal().generic_string()))
        << place(file, i) << ": " << target;
  });
}

// `core/cluster/raft/log.h` is a path; `core/cluster/raft/log.h: Log, last_term` points at symbols in it.
TEST(Documents, FileAndSymbolPointersAreValid) {
  static const std::regex pointer(
      R"(`((core|gui|labs|tests|docs)/[\w./-]+)(: ([\w:~]+(, [\w:~]+)*))?`)");
  static const std::regex symbol(R"([\w:~]+)");
  each_match(pointer, [](const File& file, std::size_t i, const std::smatch& match) {
    const std::string path = match[1];
    EXPECT_TRUE(exists(path)) << place(file, i) << ": no " << path;
    const File* target = find_file(path);
    const std::string symbols = match[4];
    for (std::sregex_iterator it(symbols.begin(), symbols.end(), symbol), end; it != end; ++it) {
      const std::string name = it->str().substr(it->str().rfind(':') + 1);
      bool found = false;
      if (target != nullptr) {
        for (const std::string& line : target->lines) found = found || has_word(line, name);
      }
      EXPECT_TRUE(found) << place(file, i) << ": no " << name << " in " << path;
    }
  });
}

// A folder is listed in the nearest MAP.md above it. Small layers share the page of their main user.
std::string map_page_of(const std::string& folder) {
  if (folder.starts_with("core/base")) return "core/cluster/MAP.md";
  if (folder.starts_with("core/tools/session")) return "core/debugger/MAP.md";
  for (const char* layer : {"narration", "trace", "replay"}) {
    if (folder.starts_with(std::string("core/debugger/") + layer))
      return "core/debugger/why/MAP.md";
  }
  if (folder.starts_with("core/tools/api")) return "core/debugger/script/MAP.md";
  if (folder.starts_with("core/tools/platform")) return "core/tools/serve/MAP.md";
  fs::path above = folder;
  while (above.has_parent_path() && find_file((above / "MAP.md").generic_string()) == nullptr)
    above = above.parent_path();
  return (above / "MAP.md").generic_string();
}

TEST(Documents, EverySourceFolderIsListedInTheCodeMapDocs) {
  std::set<std::string> folders;
  for (const File& file : files()) {
    const bool is_ours = file.in("core") || file.in("gui");
    if (is_ours && file.is_code()) folders.insert(file.path.substr(0, file.path.rfind('/')));
  }
  ASSERT_GT(folders.size(), 40U);
  for (const std::string& folder : folders) {
    const File* page = find_file(map_page_of(folder));
    ASSERT_NE(page, nullptr) << folder << ": no " << map_page_of(folder);
    const auto names_it = [&](const std::string& line) {
      return line.find('`' + folder + '`') != std::string::npos ||
             line.find('`' + folder + '/') != std::string::npos;
    };
    EXPECT_TRUE(std::ranges::any_of(page->lines, names_it)) << page->path << ": no " << folder;
  }
}

TEST(Documents, EveryScriptStartsWithADescriptiveComment) {
  for (const File& file : files()) {
    if (!file.is_script() || file.lines.empty()) continue;
    const std::string& first = file.lines.front();
    EXPECT_TRUE(first.starts_with("# ") && first.size() >= 20)
        << file.path << ": the first line is a comment that says why the script matters";
  }
}

TEST(Documents, EveryLabHasItsTextAndItsScenario) {
  static const std::regex lab(R"(^\d\d-[a-z0-9-]+$)");
  for (const auto& entry : fs::directory_iterator(fs::path(root()) / "labs")) {
    const std::string name = entry.path().filename().string();
    if (!entry.is_directory() || name == "questions" || name == "museum" || name == "projects")
      continue;
    if (is_stray("labs/" + name)) continue;
    EXPECT_TRUE(std::regex_match(name, lab)) << "labs/" << name;
    EXPECT_TRUE(fs::exists(entry.path() / "lab.md")) << "labs/" << name;
    EXPECT_TRUE(fs::exists(entry.path() / "scenario.crank")) << "labs/" << name;
  }
}

TEST(Documents, NoFileContainsAMachineSpecificPath) {
  const std::array<std::string, 3> homes{
      "/wo"
      "rk/",
      "/ho"
      "me/",
      "/Us"
      "ers/"};
  for (const File& file : files()) {
    if (file.path == "tests/fresh-debian") continue;  // makes a home of its own
    for (std::size_t i = 0; i < file.lines.size(); ++i) {
      for (const std::string& home : homes) {
        EXPECT_EQ(file.lines[i].find(home), std::string::npos) << place(file, i);
      }
    }
  }
}

TEST(Documents, TheRepositoryRootContainsOnlyAllowedEntries) {
  static const std::set<std::string> agreed{
      "CMakeLists.txt", "CMakePresets.json", "LICENSE", "README.md", "core", "docs", "gui", "labs",
      "tests"};
  if (tracked_paths().empty()) GTEST_SKIP() << "only git can tell the project's files from yours";
  for (const std::string& path : tracked_paths()) {
    const std::string name = path.substr(0, path.find('/'));
    EXPECT_TRUE(name.starts_with(".") || agreed.contains(name)) << path;
  }
}

TEST(StrayFiles, WhatAUserLeavesInTheCheckoutIsNotCheckedButANewSourceFileIs) {
  const std::set<std::string> tracked{"core/base/text.h", "labs/01-first-watch/lab.md"};

  for (const char* path : {"first.orrery", "labs/rescue.db", "labs/01-first", "docs/mine.crank",
                           "labs/01-first-watch/vote.cc", "core/base/first.orrery"}) {
    EXPECT_TRUE(is_stray(path, tracked)) << path;
    EXPECT_FALSE(is_stray(path, {})) << path;
  }
  for (const char* path :
       {"labs/01-first-watch", "labs/01-first-watch/lab.md", "core/base/new.h", "docs/new.md"}) {
    EXPECT_FALSE(is_stray(path, tracked)) << path;
  }
}

}  // namespace
}  // namespace orrery::tidy
