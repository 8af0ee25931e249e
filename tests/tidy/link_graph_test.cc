// Checks the link graph that CMake resolved: it has no cycle, and no library links one of a higher layer.
// The rules for includes cannot see this, because CMake accepts cycles between static libraries.
#include <algorithm>
#include <fstream>
#include <map>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/tidy/tree.h"

namespace orrery::tidy {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

struct Library {
  std::string folder;
  std::vector<std::string> links;
};

using LinkGraph = std::map<std::string, Library>;

// Reads one library per line, as "NAME FOLDER LINKED...". Links to targets without a line, such as
// orrery_warnings, are dropped: those targets hold no code of core/ or gui/.
LinkGraph read_link_graph(std::istream& in) {
  LinkGraph graph;
  for (std::string line; std::getline(in, line);) {
    std::istringstream fields(line);
    std::string name;
    Library library;
    fields >> name >> library.folder;
    for (std::string linked; fields >> linked;) library.links.push_back(linked);
    graph[name] = library;
  }
  for (auto& [name, library] : graph) {
    std::erase_if(library.links, [&](const std::string& link) { return !graph.contains(link); });
  }
  return graph;
}

LinkGraph configured_link_graph() {
  std::ifstream in(ORRERY_LINK_GRAPH);
  return read_link_graph(in);
}

// The folders that hold libraries, from the lowest layer to the highest.
std::vector<std::string> library_folders() {
  std::vector<std::string> out;
  for (const std::string& folder : folder_order()) out.push_back("core/" + folder);
  out.insert(out.end(), {"gui/scene", "gui/session", "gui"});
  return out;
}

bool links_itself(const LinkGraph& graph, const std::string& name) {
  std::set<std::string> reached;
  std::vector<std::string> pending = graph.at(name).links;
  while (!pending.empty()) {
    const std::string next = pending.back();
    pending.pop_back();
    if (!reached.insert(next).second) continue;
    const std::vector<std::string>& further = graph.at(next).links;
    pending.insert(pending.end(), further.begin(), further.end());
  }
  return reached.contains(name);
}

std::vector<std::string> libraries_on_cycles(const LinkGraph& graph) {
  std::vector<std::string> out;
  for (const auto& [name, library] : graph) {
    if (links_itself(graph, name)) out.push_back(name);
  }
  return out;
}

std::vector<std::string> layer_violations(const LinkGraph& graph) {
  const std::vector<std::string> order = library_folders();
  std::vector<std::string> out;
  for (const auto& [name, library] : graph) {
    const auto own = std::ranges::find(order, library.folder);
    if (own == order.end()) out.push_back(library.folder + " is in no layer");
    for (const std::string& link : library.links) {
      const std::string& folder = graph.at(link).folder;
      if (std::ranges::find(order, folder) > own)
        out.push_back(library.folder + " links " + folder);
    }
  }
  return out;
}

TEST(LinkGraph, HasALibraryForEveryFolderOfCore) {
  const LinkGraph graph = configured_link_graph();
  std::set<std::string> folders;
  for (const auto& [name, library] : graph) folders.insert(library.folder);

  for (const std::string& folder : folder_order()) {
    EXPECT_TRUE(folders.contains("core/" + folder)) << folder;
  }
  EXPECT_THAT(graph.at("orrery_sim").links, testing::Contains("orrery_server"));
}

TEST(LinkGraph, HasNoCycle) {
  EXPECT_THAT(libraries_on_cycles(configured_link_graph()), IsEmpty());
}

TEST(LinkGraph, NoLibraryLinksAHigherLayer) {
  EXPECT_THAT(layer_violations(configured_link_graph()), IsEmpty());
}

TEST(LinkGraph, AnAddedLinkFromRaftToTheSimulatorViolatesBothRules) {
  LinkGraph graph = configured_link_graph();
  graph.at("orrery_raft").links.emplace_back("orrery_sim");

  EXPECT_THAT(libraries_on_cycles(graph),
              testing::IsSupersetOf({"orrery_raft", "orrery_server", "orrery_sim"}));
  EXPECT_THAT(layer_violations(graph), ElementsAre("core/cluster/raft links core/sim"));
}

TEST(LinkGraph, ACycleWithinOneFolderIsFound) {
  std::istringstream in("a core/tools/serve b\nb core/tools/serve a\nc core/tools/serve a\n");
  const LinkGraph graph = read_link_graph(in);

  EXPECT_THAT(libraries_on_cycles(graph), ElementsAre("a", "b"));
  EXPECT_THAT(layer_violations(graph), IsEmpty());
}

TEST(LinkGraph, AnUpwardLinkWithoutACycleAndAnUnlistedFolderAreFound) {
  std::istringstream in("a core/tools/cli b\nb gui/scene\nc core/misc\n");
  const LinkGraph graph = read_link_graph(in);

  EXPECT_THAT(libraries_on_cycles(graph), IsEmpty());
  EXPECT_THAT(layer_violations(graph),
              ElementsAre("core/tools/cli links gui/scene", "core/misc is in no layer"));
}

}  // namespace
}  // namespace orrery::tidy
