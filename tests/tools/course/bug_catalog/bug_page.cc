#include "tests/tools/course/bug_catalog/bug_page.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <filesystem>
#include <set>
#include <span>
#include <vector>

#include "base/strings/split.h"
#include "base/switches/bugs.h"
#include "base/text.h"
#include "compat/bug_lookup.h"
#include "compat/release.h"
#include "course/bug_catalog/confirmations.h"
#include "course/bug_catalog/descriptions.h"
#include "course/bug_catalog/museum_page.h"
#include "course/bug_catalog/museum_scripts.h"
#include "course/bug_catalog/story_files.h"
#include "debugger/plain_code/excerpt.h"
#include "debugger/source/bug_helpers.h"
#include "debugger/source/source_lookup.h"
#include "platform/files.h"
#include "source_dir.h"

namespace orrery::bug_catalog {
namespace {

namespace fs = std::filesystem;

using SourceLines = std::vector<std::string_view>;

constexpr std::size_t kPageColumns = 96;

// "auth_ops_skip_ci_save" is switched by "has_bug(Bug::AuthOpsSkipCiSave)".
std::string switch_text(std::string_view name) {
  std::string out;
  for (const std::string_view word : split_fields(name, "_")) {
    out += static_cast<char>(std::toupper(word.front()));
    out += word.substr(1);
  }
  return text("has_bug(Bug::{})", out);
}

// The first and the last line of the function around a line, from 1.
std::pair<unsigned, unsigned> function_around(const SourceLines& lines, unsigned at) {
  unsigned first = at;
  while (first > 1 && (lines[first - 1].empty() || lines[first - 1].starts_with(' '))) --first;
  unsigned last = at;
  while (last < lines.size() && !lines[last - 1].starts_with('}')) ++last;
  return {first, last};
}

// The rows of a diff from the function as it runs with the bug to the function as it runs without it.
std::vector<std::string> diff_rows(const SourceLines& lines, std::pair<unsigned, unsigned> function,
                                   server::Bug bug) {
  const auto variant = [&](bool has_bug) {
    server::Behavior behavior = server::resolve_behavior({}, {});
    behavior.bugs.set(bug, has_bug);
    return behavior;
  };
  std::vector<std::string> out;
  for (const plain_code::Statement& one :
       plain_code::compared(lines, function.first, variant(true), variant(false))) {
    const char sign = std::string_view(" -+")[static_cast<std::size_t>(one.edit)];
    out.push_back(sign + joined(plain_code::typeset(one, kPageColumns), text("\n{}", sign)));
  }
  return out;
}

// The rows that differ, with their neighbors. Empty if none does.
std::string near_changes(const std::vector<std::string>& rows) {
  constexpr std::size_t kContext = 3;
  std::string out;
  bool has_gap = false;
  for (std::size_t at = 0; at < rows.size(); ++at) {
    const std::size_t from = std::max(at, kContext) - kContext;
    const auto near =
        std::span(rows).subspan(from, std::min(at + kContext + 1, rows.size()) - from);
    const bool is_near =
        std::ranges::any_of(near, [](const std::string& row) { return row[0] != ' '; });
    if (is_near) out += text("{}{}\n", has_gap && !out.empty() ? "   // ...\n" : "", rows[at]);
    has_gap = !is_near;
  }
  return out;
}

std::vector<std::string> server_sources() {
  std::vector<std::string> out;
  for (const auto& file : fs::recursive_directory_iterator(ORRERY_SOURCE_DIR "/core/cluster")) {
    const std::string path = file.path().lexically_relative(ORRERY_SOURCE_DIR).generic_string();
    if (path.ends_with(".cc") && !path.starts_with("core/cluster/compat/")) out.push_back(path);
  }
  std::ranges::sort(out);
  return out;
}

// The bodies of the `bug_` functions that this code calls, unless they are among `shown`.
std::string helpers_of(std::string_view code, const debugger::SourceFile& from,
                       std::set<std::string>& shown) {
  std::string out;
  for (const debugger::SourcePlace& place : debugger::bug_helpers_in(code, from)) {
    const debugger::SourceFunction& function = *place.file->function_at(place.line);
    if (!shown.insert(function.name).second) continue;
    std::string body;
    for (const plain_code::Statement& one : plain_code::statements_of(
             place.file->lines(), function.first_line, server::resolve_behavior({}, {})))
      body += joined(plain_code::typeset(one, kPageColumns), "\n") + "\n";
    out += text("\n{}", body);
    out += helpers_of(body, *place.file, shown);
  }
  return out;
}

std::string removed_helpers(std::string_view diff, const std::string& path,
                            std::set<std::string>& shown) {
  const debugger::SourceFile* file = debugger::source_file(path);
  std::string out;
  for (const std::string_view row : lines_in(diff)) {
    if (row.starts_with('-') && file != nullptr) out += helpers_of(row, *file, shown);
  }
  return out.empty() ? "" : text("\nThe faulty code calls:\n\n```cpp{}```\n", out);
}

std::string faulty_lines(const server::BugRow& row) {
  const std::string wanted = switch_text(row.name);
  std::set<std::string> shown;
  std::string out;
  for (const std::string& path : server_sources()) {
    const std::string source = platform::read_file(ORRERY_SOURCE_DIR "/" + path).value_or("");
    const SourceLines lines = lines_in(source);
    for (unsigned at = 1; at <= lines.size(); ++at) {
      if (lines[at - 1].find(wanted) == std::string_view::npos) continue;
      const auto function = function_around(lines, at);
      at = function.second;
      const std::string diff = near_changes(diff_rows(lines, function, row.bug));
      if (diff.empty()) continue;
      const std::string_view head =
          lines[function.first - 1].substr(0, lines[function.first - 1].find('('));
      const std::string name(head.substr(head.rfind(' ') + 1));
      shown.insert(name);
      out += text("\nThe fix in `{}` of [{}](../../{}):\n\n```diff\n{}```\n", name,
                  fs::path(path).filename().string(), path, diff);
      out += removed_helpers(diff, path, shown);
    }
  }
  return out;
}

// The other scripts of the bug's family, unless they belong to another switch.
std::string variants_of(const CatalogEntry& entry) {
  const std::vector<CatalogEntry> all = museum_entries();
  const std::string_view card = entry.row->card;
  std::vector<std::string> links;
  for (const std::string& name : platform::names_in(museum_folder())) {
    const std::string script = text("{}/{}", museum_folder(), name);
    if (!name.starts_with(card) || std::isdigit(name[card.size()]) != 0) continue;
    if (name.ends_with("-fixed.crank") ||
        std::ranges::count(all, script, &CatalogEntry::script) > 0)
      continue;
    links.push_back(text("[{}](../../labs/museum/{})", fs::path(name).stem().string(), name));
  }
  return links.empty() ? "" : text("Variants of the script: {}.\n", joined(links, ", "));
}

// The map that docs/make_pictures.py has written for this bug, if any. Its rows become a list, which wraps on a phone.
std::string crash_points_of(const CatalogEntry& entry) {
  const auto map =
      platform::read_file(text("{}/docs/outcomes/{}.txt", ORRERY_SOURCE_DIR, entry.name));
  if (!map) return "";
  const SourceLines lines = lines_in(*map);
  std::string out = text("\n## Crash points\n\n{}\n\n", lines.front());
  std::string summary;
  for (std::size_t at = 1; at < lines.size(); ++at) {
    const bool has_rows = at + 1 < lines.size() && lines[at + 1].starts_with(' ');
    if (lines[at].starts_with(' ')) {
      out += text("  - {}\n", lines[at].substr(2));
    } else if (has_rows) {
      out += text("- {}\n", lines[at]);
    } else if (!lines[at].empty()) {
      summary += text("{}\n", lines[at]);
    }
  }
  return out + "\n" + summary;
}

// The issue's number, unless another bug has the same.
std::string short_name(const CatalogEntry& entry) {
  const auto same = server::find_bugs(entry.issue);
  return same && same->size() == 1 ? entry.issue.substr(1) : std::string(entry.row->name);
}

struct FixedRelease {
  server::Bug bug;
  std::string_view release;
};

// The fixes that a row's ranges of patch releases cannot express: those before 3.4.1, and those in a new minor version.
constexpr std::array kFixesOutsideRanges{
    FixedRelease{server::Bug::LeaseRevokeUnsorted, "3.1.0"},
    FixedRelease{server::Bug::ReadindexBeforeTermCommit, "3.1.2"},
    FixedRelease{server::Bug::CampaignWithUnappliedConf, "3.2.0"},
    FixedRelease{server::Bug::DefragReusesTmpFile, "3.2.29"},
    FixedRelease{server::Bug::LeaseRevokeWithoutRootToken, "3.2.31"},
    FixedRelease{server::Bug::DefragReusesTmpFile, "3.3.19"},
    FixedRelease{server::Bug::AuthOpsSkipCiSave, "3.3.21"},
    FixedRelease{server::Bug::WalHardstateBeforeSnapshot, "3.3.21"},
    FixedRelease{server::Bug::PrevoteIgnoresLowerTermSilently, "3.4.0"},
    FixedRelease{server::Bug::LearnerRefusesVote, "3.4.0"},
    FixedRelease{server::Bug::TxnStripRangesOnNonproposer, "3.7.0"}};

// The first release without the bug, in each minor version that had it and got the fix.
std::string fixed_releases(const server::BugRow& row) {
  std::vector<std::string> out;
  for (const FixedRelease& one : kFixesOutsideRanges) {
    if (one.bug == row.bug) out.emplace_back(one.release);
  }
  for (const server::Releases& range : row.lines) {
    if (range.from < range.until && range.until != server::kOpen)
      out.push_back(server::release_of({range.line, range.until}));
  }
  return out.empty() ? "no release yet" : joined(out, ", ");
}

}  // namespace

Result<std::string> bug_page(const CatalogEntry& entry) {
  const server::BugRow& row = *entry.row;
  const auto confirmations = read_confirmations(museum_folder());
  if (!confirmations) return fail(confirmations.error());
  const auto confirmation = confirmations->find(row.name);
  const std::string lines = faulty_lines(row);
  if (lines.empty())
    return fail(Errc::NotFound, text("core/cluster has no {}", switch_text(row.name)));
  std::string out =
      text("<!-- bug_catalog_test generates all but \"Behind the bug\". -->\n# {}\n\n{}\n\n",
           entry.title, entry.summary);
  out +=
      text("![The run with the bug, beside the same run with the fix](../figures/bugs/{}.svg)\n\n",
           entry.name);
  out += text("## The cause\n\n{}\n{}{}{}{}\n## In etcd\n\n", row.sentence, lines,
              kBackgroundHeading, background_of(entry), crash_points_of(entry));
  const std::string_view pending = pending_fix_of(row.bug);
  out += text("- **Issue:** {}. **Fix:** {}.\n", issue_link(row.issue),
              pending.empty() ? issue_link(row.fix) : text("none; {}", pending));
  out += text("- **Affected releases:** {}.\n", row.affected);
  out += text("- **Fixed in:** {}.\n", fixed_releases(row));
  out += text("- **On real etcd:** {}\n\n",
              confirmation == confirmations->end() ? "Not tried." : confirmation->second.sentence);
  out += text(
      "## Run it\n\n`orrery-gui {0}` opens this story, `orrery play {0}` plays [the full "
      "script](../../labs/museum/{1}), and "
      "`--bug {2}` gives any cluster this bug.\n",
      short_name(entry), fs::path(entry.script).filename().string(), row.name);
  return out + variants_of(entry) + "\n[All bugs](../reference/museum.md)\n";
}

}  // namespace orrery::bug_catalog
