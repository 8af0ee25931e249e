// Implements `orrery bugs`, which lists the etcd bugs that can be switched on, as text or JSON, and searches them.
#include "base/strings/shell_quote.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "cli/commands.h"
#include "cli/json/json_output.h"
#include "cli/print.h"
#include "compat/bug_switches.h"
#include "course/bug_catalog/descriptions.h"
#include "course/bug_catalog/museum_page.h"
#include "course/bug_catalog/museum_scripts.h"
#include "course/faq.h"
#include "platform/files.h"

namespace orrery::cli {
namespace {

using server::BugRow;

std::vector<std::string> versions_of(const BugRow& row) {
  std::vector<std::string> names;
  for (const server::Releases& one : row.lines) names.emplace_back(server::to_text(one.line));
  return names;
}

std::vector<std::string> names_of(const server::BugSet& bugs) {
  std::vector<std::string> names;
  for (const server::Bug one : bugs.list()) names.emplace_back(server::to_text(one));
  return names;
}

OrderedJson json_of(const BugRow& row) {
  return {{"name", row.name},
          {"card", row.card},
          {"issue", row.issue},
          {"fix", row.fix},
          {"severity", server::to_text(row.severity)},
          {"affected", row.affected},
          {"claim", row.invariant},
          {"sentence", row.sentence},
          {"lines", versions_of(row)},
          {"requires", names_of(row.needs)},
          {"excludes", names_of(row.bars)}};
}

std::string describe_bug(const BugRow& row) {
  const std::string_view pending = bug_catalog::pending_fix_of(row.bug);
  std::string out = text("{}\n     --bug {}\n     issue {}, fix {}, {}; {}\n     {}\n",
                         bug_catalog::entry_of(row).title, row.name, row.issue,
                         pending.empty() ? std::string(row.fix) : text("none ({})", pending),
                         server::to_text(row.severity), row.affected, row.sentence);
  out += row.invariant.empty() ? "     no invariant detects this bug yet\n"
                               : text("     violates {}\n", row.invariant);
  out += text("     can be switched on when simulating etcd {}\n", joined(versions_of(row), ", "));
  if (!row.needs.empty()) out += text("     requires {}\n", server::to_text(row.needs));
  if (!row.bars.empty()) out += text("     excludes {}\n", server::to_text(row.bars));
  return out;
}

void print_bug(const BugRow& row, bool json) {
  if (json) return print_json(json_of(row));
  out(describe_bug(row));
}

std::string describe_all_bugs() {
  std::string out;
  for (const BugRow* row : server::bugs_by_card()) out += describe_bug(*row) + "\n";
  out += "presets (a simulated etcd release with its known bugs):";
  for (const std::string_view name : server::preset_names()) out += text(" {}", name);
  return out + ", and any other release from 3.4 to 3.7\n";
}

int one_preset(const std::string& name, bool json) {
  const auto preset = server::preset_of(name, 3);
  if (!preset) return stopped(preset.error());
  for (std::size_t i = 0; i < preset->members.size(); ++i) {
    if (json) {
      print_json({{"preset", name},
                  {"member", text("n{}", i + 1)},
                  {"line", server::to_text(preset->release.line)},
                  {"quirks", names_of(preset->members[i])}});
    } else {
      const std::string names = server::to_text(preset->members[i]);
      out(text("n{} {} {}\n", i + 1, server::to_text(preset->release.line),
               names.empty() ? "none" : names));
    }
  }
  if (!json && name.starts_with('v')) err(text("orrery: {}\n", server::kPresetLimit));
  return kHolds;
}

// Shows the bug of a script such as B11a, or else the script of an issue that needs no bug switch.
int one_script(const std::string& name, const std::string& script, bool json) {
  const std::string bytes = platform::read_file(script).value_or("");
  bool has_switch = false;
  for (const BugRow* row : server::bugs_by_card()) {
    if (!bytes.contains(row->name)) continue;
    print_bug(*row, json);
    has_switch = true;
  }
  if (json) {
    if (!has_switch) print_json({{"script", script}});
    return kHolds;
  }
  if (!has_switch) out(text("{} has a script, but no bug switch\n", name));
  out(text("     orrery play {}\n", shell_word(script)));
  return kHolds;
}

int search_catalog(const std::string& query, bool json) {
  const bug_catalog::CatalogMatches found = course::bugs_and_questions().find(query);
  if (found.hits.empty()) return stopped({Errc::NotFound, found.heading});
  if (!json) {
    out(bug_catalog::to_text(found));
    return kHolds;
  }
  for (const bug_catalog::SearchHit& hit : found.hits) {
    const bug_catalog::CatalogEntry& entry = *hit.entry;
    print_json(entry.row == nullptr ? OrderedJson{{"script", entry.script}} : json_of(*entry.row));
  }
  return kHolds;
}

int one(const std::string& name, bool json) {
  const auto bugs = server::parse_bugs(name);
  if (!bugs) {
    // Several words are a search. One that is no release, preset or script is reported as an unknown bug name.
    if (split_fields(name).size() > 1) return search_catalog(name, json);
    if (server::preset_of(name, 3)) return one_preset(name, json);
    const auto script = bug_catalog::find_museum_script(name);
    if (!script) return stopped(bugs.error());
    return one_script(name, *script, json);
  }
  for (const server::Bug bug : bugs->list()) {
    print_bug(server::row_of(bug), json);
    const std::string script = bug_catalog::script_for(server::row_of(bug));
    if (!json && !script.empty()) out(text("     orrery play {}\n", shell_word(script)));
  }
  return kHolds;
}

}  // namespace

int bugs(const BugsOptions& options) {
  if (!options.page.empty()) {
    const auto page = bug_catalog::museum_page(options.page);
    if (!page) return stopped(page.error());
    out(*page);
    return kHolds;
  }
  if (!options.name.empty()) return one(options.name, options.json);
  if (!options.json) {
    out(describe_all_bugs());
    return kHolds;
  }
  for (const BugRow& row : server::bug_table()) print_json(json_of(row));
  return kHolds;
}

}  // namespace orrery::cli
