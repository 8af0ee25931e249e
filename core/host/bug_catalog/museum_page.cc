#include "host/bug_catalog/museum_page.h"

#include <map>
#include <string_view>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "compat/bug_switches.h"
#include "platform/files.h"

namespace orrery::bug_catalog {
namespace {

using server::BugRow;

struct Exhibit {
  std::string name;   // "A1-lost-delete"
  std::string title;  // its first comment
  std::string look;   // what to look at
};

Result<Exhibit> read_exhibit(const std::string& folder, const std::string& file) {
  const auto bytes = platform::read_file(folder + "/" + file);
  if (!bytes) return fail(bytes.error());
  Exhibit out{.name = file.substr(0, file.rfind('.')), .title = {}, .look = {}};
  constexpr std::string_view kLook = "Look at: ";
  for (std::string_view line : lines_in(*bytes)) {
    if (!line.starts_with("# ")) break;
    line.remove_prefix(2);
    std::string& part = out.look.empty() && !line.starts_with(kLook) ? out.title : out.look;
    const std::string content(line.starts_with(kLook) ? line.substr(kLook.size()) : line);
    part += (part.empty() ? "" : " ") + content;
  }
  if (!out.title.empty() && !out.look.empty()) return out;
  return fail(Errc::Syntax, text("{}/{}: a bug scenario must start with comment lines that give "
                                 "its title and then \"Look at: ...\"",
                                 folder, file));
}

Result<std::vector<Exhibit>> exhibits(const std::string& folder) {
  std::vector<Exhibit> out;
  for (const std::string& file : platform::names_in(folder)) {
    if (!file.ends_with(".crank") || file.ends_with("-fixed.crank")) continue;
    auto one = read_exhibit(folder, file);
    if (!one) return fail(one.error());
    out.push_back(std::move(*one));
  }
  return out;
}

// "#19188", "PR #22377": issues and pull requests share one number space, so one URL form serves both.
std::string linked(std::string_view issue) {
  const std::size_t mark = issue.find('#');
  if (mark == std::string_view::npos) return std::string(issue);
  return text("[{}](https://github.com/etcd-io/etcd/issues/{})", issue, issue.substr(mark + 1));
}

// The text of the column "On real etcd", by bug name.
using Confirmations = std::map<std::string, std::string, std::less<>>;

Result<Confirmations> confirmations_in(const std::string& file) {
  Confirmations out;
  if (!platform::file_exists(file)) return out;
  const auto bytes = platform::read_file(file);
  if (!bytes) return fail(bytes.error());
  std::size_t number = 0;
  for (const std::string_view line : lines_in(*bytes)) {
    ++number;
    if (line.empty() || line.starts_with('#')) continue;
    const auto cells = split_fields(line, "\t");
    if ((cells.size() != 2 && cells.size() != 7) || !server::parse_bugs(cells[0])) {
      return fail(
          Errc::Syntax,
          text(
              "{}:{}: expected 7 tab-separated columns (bug name, script, affected release, "
              "control release, runs on each, reproductions on the affected release, reproductions "
              "on the control) or 2 (bug name, why it was not confirmed on real etcd)",
              file, number));
    }
    out[std::string(cells[0])] = cells.size() == 2
                                     ? text("Not confirmed: {}", cells[1])
                                     : text("{}: {} of {}; {}: {} of {}", cells[2], cells[5],
                                            cells[4], cells[3], cells[6], cells[4]);
  }
  return out;
}

std::string known_bug_row(const BugRow& row, const Confirmations& confirmations) {
  const auto found = confirmations.find(row.name);
  return text("| {} | `{}` | {} | {} | {} | {} | {} | {} | {} |\n", row.card, row.name,
              linked(row.issue), linked(row.fix), server::to_text(row.severity), row.affected,
              row.invariant.empty() ? "-" : text("`{}`", row.invariant), row.sentence,
              found == confirmations.end() ? "Not tried" : found->second);
}

std::string preset_row(std::string_view name) {
  const auto preset = server::preset_of(name, 3);
  std::string out = text("| `{}` | {} | ", name, server::to_text(preset->release.line));
  std::string known;
  for (std::size_t i = 0; i < preset->members.size(); ++i) {
    std::string cards;
    for (const BugRow* row : server::bugs_by_card()) {
      if (!preset->members[i].has(row->bug) || cards.ends_with(row->card)) continue;
      cards += (cards.empty() ? "" : " ") + std::string(row->card);
    }
    if (i > 0 && cards == known) continue;
    out +=
        text("{}{}", i == 0 ? "" : text("; from n{} on: ", i + 1), cards.empty() ? "none" : cards);
    known = cards;
  }
  return out + " |\n";
}

constexpr std::string_view kHead = R"(# Museum of etcd bugs

Orrery reproduces these historical etcd bugs. Each can be switched on per member: `cluster 3 --bug NAME` or
`restart n2 --bug NAME`. See also the [invariants](invariants.md) that they violate and
[how fast the fuzzer finds them](benchmarks.md#time-to-find-each-bug).

Generated from the scripts and `core/base/switches/bug_table.inc` by
`orrery bugs --page labs/museum > docs/museum.md`.

## Bugs

"On real etcd" counts the runs in which [`orrery confirm`](reproduce-a-bug.md#confirm-it-on-real-etcd) reproduced the
bug, on an affected release and then on one without it. `labs/museum/confirmations.tsv` has the scripts and the
method.

| ID | Bug | Issue | Fix | Severity | Releases | Violated invariant | Effect | On real etcd |
| --- | --- | --- | --- | --- | --- | --- | --- | --- |
)";

constexpr std::string_view kScripts = R"(
## Scripts

Each script in `labs/museum` reproduces a bug, and `NAME-fixed.crank` runs the same scenario without it.
Run one with `orrery play FILE`; `show violations` lists the violated invariants.

| Script | Scenario | Look at |
| --- | --- | --- |
)";

constexpr std::string_view kReports = R"(
## Reports

etcd's users or Orrery's fuzzer found these bugs and surprising behaviors. They have no `--bug` switch.
Each script in `labs/museum/reports` reproduces one, usually by following etcd's regression test.

| Script | Scenario | Look at |
| --- | --- | --- |
)";

constexpr std::string_view kReleases = R"(
## Releases

`cluster 3 --preset NAME` simulates an etcd release with its bugs from this page; the real release may have others.
NAME is a preset below, or any release up to 3.4.45, 3.5.37, 3.6.18 or 3.7.5.

| Preset | Minor version | Bugs |
| --- | --- | --- |
)";

std::string exhibit_rows(const std::vector<Exhibit>& scripts) {
  std::string out;
  for (const Exhibit& one : scripts) {
    out += text("| `{}` | {} | {} |\n", one.name, one.title, one.look);
  }
  return out;
}

}  // namespace

Result<std::string> museum_page(const std::string& folder) {
  const auto scripts = exhibits(folder);
  if (!scripts) return fail(scripts.error());
  const auto reports = exhibits(folder + "/reports");
  if (!reports) return fail(reports.error());
  const auto confirmations = confirmations_in(folder + "/confirmations.tsv");
  if (!confirmations) return fail(confirmations.error());
  std::string out(kHead);
  for (const BugRow* row : server::bugs_by_card()) out += known_bug_row(*row, *confirmations);
  out += kScripts;
  out += exhibit_rows(*scripts);
  out += kReports;
  out += exhibit_rows(*reports);
  out += kReleases;
  for (const std::string_view name : server::preset_names()) out += preset_row(name);
  return out;
}

}  // namespace orrery::bug_catalog
