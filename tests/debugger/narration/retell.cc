#include "tests/debugger/narration/retell.h"

#include <algorithm>
#include <filesystem>
#include <unistd.h>

#include <gtest/gtest.h>

#include "session/script_player.h"
#include "source_dir.h"

namespace orrery::narration::testing {
namespace {

void walk(const sim::Timeline& timeline, const Look& look) {
  sim::World world(timeline.config());
  for (std::size_t at = 1; at <= timeline.branches()[timeline.branch()].length(); ++at) {
    const sim::World before = world;
    const sim::Action& action = timeline.action_before(at);
    const auto done = world.perform(action);
    ASSERT_TRUE(done) << sim::to_text(action) << ": " << done.error().detail;
    look({.position = at, .action = action, .before = before, .after = world});
  }
}

// Scripts may write files.
void go_to_a_fresh_folder() {
  const std::filesystem::path folder =
      std::filesystem::path(::testing::TempDir()) / ("story-" + std::to_string(getpid()));
  std::filesystem::remove_all(folder);
  std::filesystem::create_directories(folder);
  std::filesystem::current_path(folder);
}

}  // namespace

std::string replay_script(const std::string& file, const Look& look) {
  go_to_a_fresh_folder();
  auto play = course::ScriptPlayer::open(file);
  if (!play) return play.error().detail;
  play->session().grant(course::Capabilities::of_user());
  sim::Timeline last;
  while (!play->done()) {
    const course::LabScene scene = play->next();
    if (scene.outcome.error) return scene.outcome.error->detail;
    // Another run begins: the one before is over.
    if (holds_alternative<script::Cluster>(scene.command.body)) walk(last, look);
    last = play->session().interpreter().timeline();
  }
  walk(last, look);
  return {};
}

std::vector<std::string> scripts_in(const std::vector<std::string>& folders) {
  std::vector<std::string> out;
  for (const std::string& folder : folders) {
    const std::filesystem::path path = std::filesystem::path(ORRERY_SOURCE_DIR) / folder;
    for (const auto& one : std::filesystem::recursive_directory_iterator(path)) {
      if (one.path().extension() == ".crank") out.push_back(one.path().string());
    }
  }
  std::ranges::sort(out);
  return out;
}

std::vector<std::string> default_scripts(bool all) {
  if (all) return scripts_in({"tests/debugger/narration/tales", "tests/golden", "labs"});
  std::vector<std::string> out =
      scripts_in({"tests/debugger/narration/tales", "tests/golden", "labs/museum"});
  std::erase_if(out, [](const std::string& file) {
    const bool in_museum = file.find("/museum/") != std::string::npos;
    // B34 has the only backend that a crash can take back after its fsync.
    return (in_museum && file.find("/B34-") == std::string::npos) ||
           file.ends_with("old-watch.crank");
  });
  return out;
}

}  // namespace orrery::narration::testing
