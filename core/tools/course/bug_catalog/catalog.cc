#include "course/bug_catalog/catalog.h"

#include "base/strings/split.h"
#include "base/text.h"
#include "compat/bug_lookup.h"
#include "course/bug_catalog/descriptions.h"
#include "course/bug_catalog/museum_scripts.h"

namespace orrery::bug_catalog {
namespace {

CatalogEntry report_entry(const BugDescription& report) {
  const std::uint64_t issue = leading_number(report.script);
  return {.kind = CatalogEntry::Kind::Report,
          .name = std::string(report.script),
          .title = std::string(report.title),
          .issue = issue == 0 ? "" : text("#{}", issue),
          .summary = std::string(report.seen),
          .keywords = std::string(report.keywords),
          .script = text("{}/reports/{}.crank", museum_folder(), report.script)};
}

}  // namespace

CatalogEntry entry_of(const server::BugRow& row) {
  const BugDescription& description = description_of(row.bug);
  const auto issue = server::issue_number_in(row.issue);
  const std::string_view words = description.script.substr(description.script.find('-') + 1);
  return {.name = issue ? text("{}-{}", *issue, words) : std::string(words),
          .title = std::string(description.title),
          .issue = issue ? text("#{}", *issue) : "",
          .summary = std::string(description.seen),
          .keywords = text("{} {}", description.keywords, row.log_text),
          .details = text("{} {} {}", row.sentence, row.name, row.invariant),
          .script = script_for(row),
          .row = &row};
}

std::vector<CatalogEntry> museum_entries() {
  std::vector<CatalogEntry> out;
  for (const server::BugRow* row : server::bugs_by_card()) out.push_back(entry_of(*row));
  for (const BugDescription& report : report_descriptions()) out.push_back(report_entry(report));
  return out;
}

std::string label_of(const CatalogEntry& entry) {
  if (entry.kind == CatalogEntry::Kind::Question) return "Question";
  const std::string issue = entry.issue.empty() ? "" : entry.issue + " \u00b7 ";
  if (entry.row == nullptr) return issue + "Report";
  return text("{}Releases: {}", issue, entry.row->affected);
}

}  // namespace orrery::bug_catalog
