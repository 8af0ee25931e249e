// Implements `orrery bugs`, which lists the etcd bugs that can be switched on, as text or JSON.
#include "base/json_string.h"
#include "base/strings/shell_quote.h"
#include "base/text.h"
#include "cli/commands.h"
#include "cli/print.h"
#include "compat/bug_switches.h"
#include "host/bug_catalog/museum_page.h"
#include "host/bug_catalog/museum_scripts.h"
#include "platform/files.h"

namespace orrery::cli {
namespace {

using server::BugRow;

std::string lines_of(const BugRow& row, const char* quote) {
  std::string out;
  for (const server::Releases& one : row.lines) {
    out += text("{}{}{}{}", out.empty() ? "" : ", ", quote, server::to_text(one.line), quote);
  }
  return out;
}

std::string json_names(const server::BugSet& bugs) {
  std::vector<std::string> names;
  for (const server::Bug one : bugs.list()) names.emplace_back(server::to_text(one));
  return json_list(names);
}

std::string json_of(const BugRow& row) {
  const auto field = [](const char* name, std::string_view value) {
    return text(R"("{}":{})", name, json_string(value));
  };
  return "{" + field("name", row.name) + "," + field("card", row.card) + "," +
         field("issue", row.issue) + "," + field("fix", row.fix) + "," +
         field("severity", server::to_text(row.severity)) + "," + field("affected", row.affected) +
         "," + field("claim", row.invariant) + "," + field("sentence", row.sentence) +
         text(R"(,"lines":[{}],"requires":{},"excludes":{}}})", lines_of(row, "\""),
              json_names(row.needs), json_names(row.bars)) +
         "\n";
}

std::string describe_bug(const BugRow& row) {
  std::string out =
      text("{:<4} {}\n     issue {}, fix {}, {}; {}\n     {}\n", row.card, row.name, row.issue,
           row.fix, server::to_text(row.severity), row.affected, row.sentence);
  out += row.invariant.empty() ? "     no invariant detects this bug yet\n"
                               : text("     violates {}\n", row.invariant);
  out += text("     can be switched on when simulating etcd {}\n", lines_of(row, ""));
  if (!row.needs.empty()) out += text("     requires {}\n", server::to_text(row.needs));
  if (!row.bars.empty()) out += text("     excludes {}\n", server::to_text(row.bars));
  return out;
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
      out(text(R"({{"preset":{},"member":"n{}","line":"{}","quirks":{}}})", json_string(name),
               i + 1, server::to_text(preset->release.line), json_names(preset->members[i])) +
          "\n");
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
    if (bytes.find(row->name) == std::string::npos) continue;
    out(json ? json_of(*row) : describe_bug(*row));
    has_switch = true;
  }
  if (json) {
    if (!has_switch) out(text("{{\"script\":{}}}\n", json_string(script)));
    return kHolds;
  }
  if (!has_switch) out(text("{} has a script, but no bug switch\n", name));
  out(text("     orrery play {}\n", shell_word(script)));
  return kHolds;
}

int one(const std::string& name, bool json) {
  const auto bugs = server::parse_bugs(name);
  if (!bugs) {
    // Accepts a release or a preset. Anything else is reported as an unknown bug name.
    if (server::preset_of(name, 3)) return one_preset(name, json);
    const auto script = bug_catalog::find_museum_script(name);
    if (!script) return stopped(bugs.error());
    return one_script(name, *script, json);
  }
  for (const server::Bug bug : bugs->list()) {
    out(json ? json_of(server::row_of(bug)) : describe_bug(server::row_of(bug)));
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
  for (const BugRow& row : server::bug_table()) out(json_of(row));
  return kHolds;
}

}  // namespace orrery::cli
