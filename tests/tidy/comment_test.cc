// Checks the opening comment of each header, and the comment tags from which docs/reference/differences.md is
// generated.
#include <algorithm>
#include <array>
#include <cstdlib>
#include <fstream>
#include <regex>
#include <string>

#include <gtest/gtest.h>

#include "tests/tidy/tree.h"

namespace orrery::tidy {
namespace {

bool is_ours(const File& file) {
  return file.in("core") || file.in("gui");
}

TEST(Comments, EveryHeaderOpensWithAComment) {
  for (const File& file : files()) {
    if (!file.is_header() || !is_ours(file)) continue;
    const auto head = file.head_comment();
    ASSERT_FALSE(head.empty()) << file.path << ": open with a sentence that says what it is for";
    const std::size_t after = head.size();
    EXPECT_TRUE(after < file.lines.size() && file.lines[after] == "#pragma once") << file.path;
  }
}

bool declares_a_function(const File& file) {
  static const std::regex function(
      R"(^(?!using|static_assert|extern|return)[A-Za-z][^=(]* [*&]?\w+\(.*\);$)");
  for (std::size_t i = 1; i < file.code.size(); ++i) {
    const bool is_template = file.code[i - 1].starts_with("template");
    if (!is_template && std::regex_search(file.code[i], function)) return true;
  }
  return false;
}

TEST(Comments, AHeaderWithoutAMatchingSourceFileNamesTheFileThatDefinesItsFunctions) {
  for (const File& file : files()) {
    if (!file.is_header() || !is_ours(file) || !declares_a_function(file)) continue;
    if (exists(file.path.substr(0, file.path.size() - 1) + "cc")) continue;
    const bool says_where = std::ranges::any_of(file.head_comment(), [](const std::string& line) {
      return line.find(" in: ") != std::string::npos || line.find(".cc") != std::string::npos;
    });
    EXPECT_TRUE(says_where) << file.path << ": \"in:\" and the source that has its functions";
  }
}

// Generators and tests search for these tags, so a misspelled one would be ignored silently.
TEST(Comments, NoCommentTagIsMisspelled) {
  static const std::regex forbidden(
      R"(//\s*(From|FROM|source|sources|Differs|differ|difference|differences|Invariant|invariants|)"
      R"(Units|unit|Note|NOTE|notes|Requires|require|precondition):( |$))");
  for (const File& file : files()) {
    if (!file.is_code()) continue;
    for (std::size_t i = 0; i < file.lines.size(); ++i) {
      std::smatch match;
      const std::string& line = file.lines[i];
      if (line.find("//") == std::string::npos || !std::regex_search(line, match, forbidden))
        continue;
      ADD_FAILURE() << place(file, i) << ": \"" << match[1]
                    << ":\" is no tag; these are: from: differs: invariant: units: note: requires:";
    }
  }
}

// Line numbers go stale, whereas a symbol can be searched for.
TEST(Comments, UpstreamSourceReferencesUseSymbolsInsteadOfLineNumbers) {
  static const std::regex by_line(R"(//.*from:.*(\.(go|proto|cc|h):\d|\blines? \d|#L\d))");
  for (const File& file : files()) {
    if (!file.is_code()) continue;
    for (std::size_t i = 0; i < file.lines.size(); ++i) {
      const std::string& line = file.lines[i];
      if (line.find("from:") == std::string::npos) continue;
      EXPECT_FALSE(std::regex_search(line, by_line)) << place(file, i) << ": " << line;
    }
  }
}

// A comment must give its reason in place or cite a public source.
TEST(Comments, NoCommentCitesAnUnpublishedPageOrAnUnnamedArticleOrLecture) {
  static const std::regex cited(
      R"(\b(facts|design|style|brief|course)(\.md)? (section )?([A-Z]\.)?\d|\betcd\.md\b)"
      R"(|\bthe articles?\b|\blecture's\b|\bof the lecture\b|\bfacts \"|\.\./shared)",
      std::regex::icase);
  for (const File& file : files()) {
    const bool is_read = (file.is_code() && !file.in("tests/tidy")) || file.is_script();
    if (!is_read) continue;
    for (std::size_t i = 0; i < file.lines.size(); ++i) {
      const std::size_t at = file.lines[i].find(file.is_code() ? "//" : "#");
      if (at == std::string::npos) continue;
      const std::string comment = file.lines[i].substr(at);
      EXPECT_FALSE(std::regex_search(comment, cited)) << place(file, i) << ": " << comment;
    }
  }
}

TEST(Comments, ThereAreNoTodoNotes) {
  const std::array<std::string, 4> words{
      "TO"
      "DO",
      "FIX"
      "ME",
      "XX"
      "X",
      "not "
      "implemented"};
  for (const File& file : files()) {
    for (std::size_t i = 0; i < file.lines.size(); ++i) {
      for (const std::string& word : words) {
        EXPECT_FALSE(has_word(file.lines[i], word)) << place(file, i) << ": " << word;
      }
    }
  }
}

// Returns the text after a tag, including continuation lines: those that are indented further and have no tag.
std::string tagged_text(const std::vector<std::string>& comment, std::size_t& i, std::size_t at) {
  static const std::regex new_tag(R"(^\s*[a-z][a-z ]*( \d+)?:( |$))");
  const std::size_t indent = comment[i].find_first_not_of(' ');
  std::string out = comment[i].substr(at);
  while (i + 1 < comment.size()) {
    const std::string& next = comment[i + 1];
    const std::size_t start = next.find_first_not_of(' ');
    if (start == std::string::npos || start <= indent || std::regex_search(next, new_tag)) break;
    out += " " + next.substr(start);
    ++i;
  }
  return out.substr(std::min(out.find_first_not_of(' '), out.size()));
}

std::vector<std::string> comments_of(const File& file) {
  std::vector<std::string> out;
  for (const std::string& line : file.lines) {
    const std::size_t at = line.find("//");
    out.push_back(at == std::string::npos ? "" : line.substr(at + 2));
  }
  return out;
}

// A comment starts in lower case after its tag. etcd's name does so everywhere.
std::string as_sentence(std::string text) {
  if (!text.starts_with("etcd") && text.find_first_of("abcdefghijklmnopqrstuvwxyz") == 0) {
    text[0] = static_cast<char>(text[0] - 'a' + 'A');
  }
  return text;
}

struct Section {
  std::string_view opening;  // its heading and introduction
  std::string_view pattern;  // a regular expression for "PATH: TEXT" of a difference
};

// In the order of the page, which is that of importance to a user. A difference belongs to the last section that
// matches it, so a new one is listed at the top until a pattern says that it matters less.
constexpr auto kSections = std::to_array<Section>({
    {"## What a client or operator can run into\n\n### Requests and responses", "."},
    {"### The console's etcdctl and clients",
     "^core/sim/client/|^core/debugger/script/\\S*etcdctl"},
    {"### Data directories and startup",
     "force_new_cluster|without_wal|proto/codec|bcrypt|zombie_members|peer_identity|etcd/etcd\\.h"},
    {"### Authentication, TLS and discovery",
     "auth_token|^core/tools/serve/tls/|^core/tools/serve/\\S*discovery"},
    {"## Limits of the simulator\n\n"
     "These matter when you compare a script's run with the same faults on real etcd.",
     "^core/cluster/disk/|^core/sim/(action|event_queue|waiting)|"
     "^\\S*(fault|failpoint)|crash_points|cluster_calls|lease_calls|"
     "server/\\w+/(locks|client_port|bootstrap|restart|start_checks|http2)\\.|"
     "shutdown\\.cc: etcd can take|snapshot_receive|v2watch|commands/reconcile|[Ww]ithout a patch"},
    {"## Logs, metrics and health checks",
     "^core/tools/serve/api/"
     "\\w*(metrics|counters|debug_vars)|peer_transport|peer_warnings|health_probes|"
     "server_log|base/text|etcd/etcd\\.cc"},
    // The last section is a page of its own.
    {"# Internal differences from etcd\n\n"
     "These matter when you read Orrery's source or files beside etcd's. "
     "[Differences](../reference/differences.md) lists those\nthat a user can run into.",
     "^core/cluster/(backend|raft)/|interval_tree|key_index|mvcc/store\\.h|watch/group|"
     "auth_store\\.h: At each change|"
     "lessor\\.h|wal/wal\\.h|auth_records|v2_store|snapshot_send|client_disconnect"},
});

std::size_t section_of(const std::string& path, const std::string& text) {
  const std::string subject = path + ": " + text;
  std::size_t out = kSections.size() - 1;
  while (!std::regex_search(subject, std::regex(std::string(kSections.at(out).pattern)))) --out;
  return out;
}

std::array<std::string, kSections.size()> differences_by_section() {
  std::array<std::string, kSections.size()> items;
  static const std::string tag = "differs:";
  for (const File& file : files()) {
    if (!file.is_code() || !is_ours(file)) continue;
    const auto comments = comments_of(file);
    for (std::size_t i = 0; i < comments.size(); ++i) {
      const std::size_t at = comments[i].find(tag);
      if (at == std::string::npos) continue;
      const std::string text = tagged_text(comments, i, at + tag.size());
      items.at(section_of(file.path, text)) +=
          "- " + as_sentence(text) + " ([source](../../" + file.path + "))\n";
    }
  }
  return items;
}

std::string differences_page() {
  const auto items = differences_by_section();
  std::string out =
      "# Differences from etcd\n\n"
      "This page lists where Orrery deliberately differs from etcd, beginning with what can change "
      "a response, your data\nor whether a member starts. Then come [what etcd risks where Orrery "
      "is safer](#where-orrery-is-safer-than-etcd), the\n[behavior of each "
      "release](#behavior-by-patch-release) and the [effect of each etcd "
      "flag](#flags-of-etcd).\n\n"
      "If you read the source beside etcd's, see also the "
      "[internal differences](../explanation/internal-differences.md).\n";
  for (std::size_t i = 0; i + 1 < kSections.size(); ++i) {
    if (!items.at(i).empty())
      out += "\n" + std::string(kSections.at(i).opening) + "\n\n" + items.at(i);
  }
  return out;
}

TEST(Comments, InternalDifferencesPageMatchesTheCommentsInTheCode) {
  const std::string path = root() + "/docs/explanation/internal-differences.md";
  const std::string expected =
      std::string(kSections.back().opening) + "\n\n" + differences_by_section().back();
  if (std::getenv("ORRERY_REWRITE") != nullptr) std::ofstream(path) << expected;
  std::string found;
  std::ifstream page(path);
  std::getline(page, found, '\0');
  EXPECT_EQ(found, expected) << "rewrite with ORRERY_REWRITE=1";
}

TEST(Comments, DifferencesPageMatchesTheCommentsInTheCode) {
  const std::string path = root() + "/docs/reference/differences.md";
  const File* page = find_file("docs/reference/differences.md");
  std::string found;
  if (page != nullptr) {
    for (const std::string& line : page->lines) found += line + "\n";
  }
  // The next section is written by hand. Other tests generate the rest: tests/cluster/server/rules_test.cc and
  // tests/tools/serve/etcd/flags_page_test.cc.
  const std::size_t tables =
      std::min(found.find("\n## Where Orrery is safer than etcd\n"), found.size());
  const std::string expected = differences_page();
  if (std::getenv("ORRERY_REWRITE") != nullptr) {
    std::ofstream(path) << expected << found.substr(tables);
    return;
  }
  EXPECT_EQ(found.substr(0, tables), expected) << "rewrite with ORRERY_REWRITE=1";
}

}  // namespace
}  // namespace orrery::tidy
