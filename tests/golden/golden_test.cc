// Checks that each block of a golden script prints the output below it. `orrery play --rewrite FILE` updates a script.
// Museum scripts come in pairs, with and without the bug.
#include <filesystem>
#include <string>
#include <unistd.h>

#include <gtest/gtest.h>

#include "base/text.h"
#include "course/bug_catalog/museum_page.h"
#include "platform/files.h"
#include "script/console/violation_log.h"
#include "session/script_player.h"
#include "source_dir.h"
#include "tests/saved_failure.h"

namespace orrery::course {
namespace {

const std::string kFolder = std::string(ORRERY_SOURCE_DIR) + "/tests/golden";

std::vector<std::string> scripts() {
  std::vector<std::string> out;
  for (const char* folder : {"", "museum/", "museum/reports/"}) {
    for (const std::string& name : platform::names_in(kFolder + "/" + folder)) {
      if (name.ends_with(".crank")) out.push_back(folder + name);
    }
  }
  return out;
}

class Golden : public testing::TestWithParam<std::string> {};

// Scripts may write data directories: each plays in a folder of its own.
void go_to_fresh_folder() {
  const std::filesystem::path folder =
      std::filesystem::path(testing::TempDir()) / ("golden-" + std::to_string(getpid()));
  std::filesystem::remove_all(folder);
  std::filesystem::create_directories(folder);
  std::filesystem::current_path(folder);
}

// Saves the run at its first violation, or else where the script failed.
std::string how_to_open(FileSession& session, const std::string& file) {
  const sim::Timeline& timeline = session.interpreter().timeline();
  const auto found = script::ViolationLog().findings(timeline, timeline.position());
  if (!found.empty()) (void)session.interpreter().go_to(found.front().position);
  return save_failure(std::filesystem::path(file).stem().string(),
                      session.saved_text().value_or(""));
}

TEST_P(Golden, PrintsTheExpectedOutput) {
  go_to_fresh_folder();
  auto play = ScriptPlayer::open(kFolder + "/" + GetParam());
  ASSERT_TRUE(play) << play.error().detail;
  play->session().grant(Capabilities::of_user());
  play->session().set_strict(true);
  while (!play->done()) {
    const LabScene scene = play->next();
    ASSERT_FALSE(scene.outcome.error)
        << scene.outcome.error->detail << how_to_open(play->session(), GetParam());
  }
  EXPECT_GT(play->held(), 0U);
}

TEST_P(Golden, RewritingChangesNothing) {
  go_to_fresh_folder();
  const auto bytes = platform::read_file(kFolder + "/" + GetParam());
  ASSERT_TRUE(bytes);
  auto script = script::read_script(GetParam(), *bytes);
  ASSERT_TRUE(script) << script.error().detail;

  const auto again = rewrite(std::move(*script));

  ASSERT_TRUE(again) << again.error().detail;
  EXPECT_EQ(script::to_text(*again), *bytes);
}

INSTANTIATE_TEST_SUITE_P(Scripts, Golden, testing::ValuesIn(scripts()), [](const auto& one) {
  std::string name = one.param.substr(0, one.param.find('.'));
  for (char& c : name) c = c == '-' || c == '/' ? '_' : c;
  return name;
});

TEST(Museum, EveryBugScriptHasACounterpartWithTheBugFixed) {
  for (const std::string& name : platform::names_in(kFolder + "/museum")) {
    if (!name.ends_with(".crank") || name.ends_with("-fixed.crank")) continue;
    const std::string twin = name.substr(0, name.size() - 6) + "-fixed.crank";
    EXPECT_TRUE(platform::file_exists(text("{}/museum/{}", kFolder, twin))) << twin;
  }
}

TEST(Museum, ItsPageMatchesTheBugTableAndScripts) {
  const auto page = bug_catalog::museum_page(kFolder + "/museum");
  ASSERT_TRUE(page) << page.error().detail;
  EXPECT_EQ(platform::read_file(std::string(ORRERY_SOURCE_DIR) + "/docs/reference/museum.md")
                .value_or(""),
            *page)
      << "orrery bugs --page labs/museum > docs/reference/museum.md";
}

}  // namespace
}  // namespace orrery::course
