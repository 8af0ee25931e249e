// Tests that the reference solution in each teacher's page solves its lab.
#include <cstddef>
#include <string>
#include <string_view>
#include <unistd.h>
#include <vector>

#include <gtest/gtest.h>

#include "base/text.h"
#include "course/grade.h"
#include "course/lab_catalog.h"
#include "platform/files.h"
#include "source_dir.h"

namespace orrery::course {
namespace {

const std::string kSources = ORRERY_SOURCE_DIR;
const std::string kPages = kSources + "/docs/teaching/labs/";

// Returns the page's only script block, which is a lab record.
std::string key_in(const std::string& page) {
  constexpr std::string_view kBegin = "```orrery\n";
  const std::size_t from = page.find(kBegin);
  const std::size_t to = page.find("```\n", from + kBegin.size());
  if (from == std::string::npos || to == std::string::npos) return {};
  return page.substr(from + kBegin.size(), to - from - kBegin.size());
}

class TeachersPage : public testing::TestWithParam<std::string> {};

TEST_P(TeachersPage, HasASolutionThatReachesEveryGoal) {
  const std::string key = key_in(platform::read_file(kPages + GetParam() + ".md").value_or(""));
  ASSERT_FALSE(key.empty());
  const auto lab = find_lab(GetParam(), labs_in(kSources + "/labs"));
  ASSERT_TRUE(lab) << lab.error().detail;
  auto course = LabProgress::open(lab->folder);
  ASSERT_TRUE(course) << course.error().detail;
  const std::string file =
      testing::TempDir() + "orrery-key-" + std::to_string(::getpid()) + ".crank";
  ASSERT_TRUE(platform::write_file(file, key));
  const auto record = LabRecord::open(file);
  ::unlink(file.c_str());
  ASSERT_TRUE(record) << record.error().detail;
  const auto grade = course::grade(*course, *record);
  ASSERT_TRUE(grade) << grade.error().detail;
  ASSERT_EQ(grade->edition, course->edition()) << "each part needs a line `# Edition: N`";
  for (std::size_t i = 0; i < grade->parts.size(); ++i) {
    const PartGrade& part = grade->parts[i];
    const bool has_only_questions =
        course->parts()[i].task.goals().empty() && course->parts()[i].task.trials().empty();
    if (has_only_questions) continue;
    for (const LostPoint& lost : part.lost) {
      // The page leaves the questions to its reader.
      EXPECT_TRUE(lost.why.ends_with("was not answered.")) << part.name << ": " << lost.why;
    }
  }
}

std::vector<std::string> labs_with_a_page() {
  std::vector<std::string> out;
  for (const std::string& name : platform::names_in(kPages)) {
    // Labs 21 to 28 share one page, because their solution is a program.
    if (name.ends_with(".md") && name != "raft-labs.md")
      out.push_back(name.substr(0, name.size() - 3));
  }
  return out;
}

INSTANTIATE_TEST_SUITE_P(Pages, TeachersPage, testing::ValuesIn(labs_with_a_page()),
                         [](const auto& one) {
                           std::string name = one.param;
                           for (char& c : name) c = c == '-' ? '_' : c;
                           return name;
                         });

}  // namespace
}  // namespace orrery::course
