#include "gui/scene/real_etcd/imported_members.h"

#include <string>
#include <vector>

#include "base/text.h"

namespace orrery::scene {
namespace {

// Extracts the folder from a disk step's command, such as "load n1 infra0.etcd".
std::string folder_in(const std::string& line) {
  const std::size_t blank = line.find(' ', line.find(' ') + 1);
  return blank == line.npos ? "" : line.substr(blank + 1);
}

}  // namespace

std::optional<diagnose::Diagnosis> opened_in(const sim::Timeline& timeline) {
  const sim::Branch& first = timeline.branches().front();
  std::vector<diagnose::DirectoryScan> found;
  for (const sim::CommandMark& mark : first.commands) {
    if (mark.at >= first.actions.size()) break;
    const sim::Action action = first.actions[mark.at];
    const auto* install = get_if<sim::Install>(&action);
    if (install == nullptr || install->is_restored) break;
    found.push_back(
        diagnose::directory_scan(text("n{}", install->member), install->archive.disk()));
    found.back().path = folder_in(mark.line);
  }
  if (found.empty()) return std::nullopt;
  return diagnose::account_of(found);
}

}  // namespace orrery::scene
