// Tests the course map, and that the teacher's guide shows it.
#include "course/tracks.h"

#include <cstdlib>
#include <set>

#include <gtest/gtest.h>

#include "base/strings/split.h"
#include "base/text.h"
#include "platform/files.h"
#include "source_dir.h"

namespace orrery::course {
namespace {

std::vector<Lab> built_in_labs() {
  return labs_in(ORRERY_SOURCE_DIR "/labs");
}

TEST(Tracks, EveryBuiltInLabIsInOneOfEightTracksAfterItsPrerequisites) {
  const std::vector<Track> tracks = course_map(built_in_labs());
  EXPECT_EQ(tracks.size(), 8U);
  std::set<int> taken;
  for (const Track& track : tracks) {
    for (const TrackLab& one : track.labs) {
      EXPECT_TRUE(is_built_in(one.lab)) << one.lab.folder << " is missing from tracks.cc";
      for (const int need : one.needs) {
        EXPECT_TRUE(taken.contains(need)) << one.lab.name << " comes before lab " << need;
      }
      taken.insert(one.lab.number);
    }
  }
  EXPECT_EQ(taken.size(), built_in_labs().size());
}

TEST(Tracks, TheNextLabFollowsTheTeachingOrderAndNotTheNumbers) {
  const std::vector<Lab> labs = built_in_labs();
  EXPECT_EQ(next_lab(*find_lab("5", labs), labs).value().number, 7);
  EXPECT_EQ(next_lab(*find_lab("29", labs), labs).value().number, 6);
  EXPECT_FALSE(next_lab(*find_lab("28", labs), labs));
}

TEST(Tracks, ATeachersOwnLabIsListedLastAndLeavesItsNumberToABuiltInLab) {
  std::vector<Lab> labs = built_in_labs();
  labs.push_back({.folder = "labs/30-two-tills", .number = 30, .name = "two-tills"});
  labs.push_back({.folder = "labs/03-mine", .number = 3, .name = "mine"});

  EXPECT_EQ(course_map(labs).back().title, "Other labs");
  EXPECT_EQ(course_map(labs).back().labs.size(), 2U);
  EXPECT_EQ(find_lab("two-tills", labs)->number, 30);
  EXPECT_EQ(find_lab("3", labs)->name, "voting");
}

std::string map_as_markdown() {
  std::string out = "| Track | Lab | Topic | After |\n|---|---|---|---|\n";
  for (const Track& track : course_map(built_in_labs())) {
    for (const TrackLab& one : track.labs) {
      std::vector<std::string> needs;
      needs.reserve(one.needs.size());
      for (const int number : one.needs) needs.push_back(std::to_string(number));
      const bool is_first = &one == &track.labs.front();
      out += text("| {} | {} | [{}](labs/{}.md) | {} |\n",
                  is_first ? text("**{}** (`{}`)", track.title, track.name) : "", one.lab.number,
                  one.title, track.name == "own-raft" ? "raft-labs" : one.lab.name,
                  joined(needs, ", "));
    }
  }
  return out;
}

TEST(Tracks, PageOfTheTeachersGuideShowsTheMap) {
  const std::string file = ORRERY_SOURCE_DIR "/docs/teaching/README.md";
  std::string page = platform::read_file(file).value_or("");
  const std::size_t from = page.find("| Track |");
  ASSERT_NE(from, std::string::npos);
  const std::size_t size = page.find("\n\n", from) + 1 - from;
  if (std::getenv("ORRERY_REWRITE") != nullptr) {
    ASSERT_TRUE(platform::write_file(file, page.replace(from, size, map_as_markdown())));
    return;
  }
  EXPECT_EQ(page.substr(from, size), map_as_markdown()) << "run with ORRERY_REWRITE=1";
}

}  // namespace
}  // namespace orrery::course
