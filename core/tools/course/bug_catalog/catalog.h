// Lists what the gallery of bugs shows and searches. An entry is a bug with a switch, a report without one, or a
// common question about etcd (course/faq.h adds those), and has a script that plays it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace orrery::server {
struct BugRow;
}  // namespace orrery::server

namespace orrery::bug_catalog {

struct CatalogEntry {
  enum class Kind : std::uint8_t { Bug, Report, Question };

  Kind kind = Kind::Bug;
  std::string name;        // for URLs and file names: "19179-lost-delete"
  std::string title;       // "A watch that lost a delete"
  std::string issue = {};  // "#19179"; empty if it has none
  std::string summary;     // what the user saw, or a question's answer
  std::string keywords;    // searched, but not shown
  std::string details = {};
  std::string script;                   // a path
  const server::BugRow* row = nullptr;  // null unless it is a bug
};

CatalogEntry entry_of(const server::BugRow& row);

// The bugs in the museum's order, and then the reports.
std::vector<CatalogEntry> museum_entries();

// The line below the title: the issue number and the affected releases, or the kind of entry.
std::string label_of(const CatalogEntry& entry);

}  // namespace orrery::bug_catalog
