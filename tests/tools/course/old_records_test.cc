// Checks that records written before the labs were reworded keep their points.
//
// Release 0d6668e wrote the records in records/before-rewording and graded them into points.txt. full.json solves every
// lab in the default worlds. partial.json has wrong answers and unfinished tasks in one student's worlds.
// student-copy.json was made in another student's copy of the labs, which orders the choices differently.
//
// Commit 7076e10b did the same for records/first-edition, in the variants of three students.
// Commit 02beace4 did so for records/second-edition, from the last hints and the `wrong` lines, with random answers.
// Commit e95ddf3a did so for records/before-shortcuts. loose.json has attempts that later editions judge differently.
// Commit 600dd7ff did so for records/before-whole-state, whose loose.json also deletes an order and grants too much.
// Release 0.4.5 did so for records/before-one-meaning, from the solutions in docs/teaching/labs.
#include <regex>
#include <string>

#include <gtest/gtest.h>

#include "base/strings/split.h"
#include "base/text.h"
#include "course/grade.h"
#include "course/lab_catalog.h"
#include "platform/files.h"
#include "source_dir.h"

namespace orrery::course {
namespace {

std::string old_file(const std::string& name, std::string_view folder = "before-rewording") {
  return platform::read_file(
             text("{}/tests/tools/course/records/{}/{}", ORRERY_SOURCE_DIR, folder, name))
      .value_or("");
}

// Returns a line in the format of points.txt, such as "partial voting 0/2 2/2 2/3".
std::string points_today(const Lab& lab, const std::string& name, const std::string& bytes) {
  const auto record = LabRecord::read(name + ".json", bytes, lab.name);
  if (!record) return record.error().detail;
  auto course = LabProgress::open(lab.folder, record->worlds());
  const auto graded = course ? grade(std::move(*course), *record) : fail(course.error());
  if (!graded) return graded.error().detail;
  std::string out = name + " " + lab.name;
  for (const PartGrade& part : graded->parts) out += text(" {}/{}", part.points, part.max_points);
  return out;
}

std::string points_then(const Lab& lab, const std::string& name,
                        std::string_view folder = "before-rewording") {
  const std::string all = old_file("points.txt", folder);
  for (const std::string_view line : lines_in(all)) {
    if (line.starts_with(name + " " + lab.name + " ")) return std::string(line);
  }
  return "no line in points.txt";
}

class OldRecords : public testing::TestWithParam<int> {
 protected:
  const Lab lab_ = *find_lab(std::to_string(GetParam()), labs_in(ORRERY_SOURCE_DIR "/labs"));
};

TEST_P(OldRecords, KeepTheirPoints) {
  for (const std::string name : {"full", "partial", "student-copy"}) {
    EXPECT_EQ(points_today(lab_, name, old_file(name + ".json")), points_then(lab_, name));
  }
}

// Scripts and first-format records answer with a bare number, which depends on the order of the choices.
// They have no digest of their lines either; with the digest left in, the record would count as edited.
TEST_P(OldRecords, NumberedAnswersMeanTheSameChoices) {
  const std::regex worded(R"((answer \d)\) .*?\\u000a)");
  const std::regex digest(R"(  "[^"]* end": "[^"]*",\n)");
  for (const std::string name : {"full", "partial"}) {
    const std::string bytes = std::regex_replace(old_file(name + ".json"), digest, "");
    const std::string numbered = std::regex_replace(bytes, worded, "$1\\u000a");
    ASSERT_LT(numbered.size(), bytes.size());
    EXPECT_EQ(points_today(lab_, name, numbered), points_then(lab_, name));
  }
}

class FirstEditionRecords : public OldRecords {};

TEST_P(FirstEditionRecords, KeepTheirPoints) {
  for (const std::string name : {"right", "partly", "wrong"}) {
    EXPECT_EQ(points_today(lab_, name, old_file(name + ".json", "first-edition")),
              points_then(lab_, name, "first-edition"));
  }
}

class SecondEditionRecords : public OldRecords {};

TEST_P(SecondEditionRecords, KeepTheirPoints) {
  for (const std::string name : {"right", "wrong"}) {
    EXPECT_EQ(points_today(lab_, name, old_file(name + ".json", "second-edition")),
              points_then(lab_, name, "second-edition"));
  }
}

class BeforeShortcutsRecords : public OldRecords {};

TEST_P(BeforeShortcutsRecords, KeepTheirPoints) {
  for (const std::string name : {"right", "loose"}) {
    EXPECT_EQ(points_today(lab_, name, old_file(name + ".json", "before-shortcuts")),
              points_then(lab_, name, "before-shortcuts"));
  }
}

class BeforeWholeStateRecords : public OldRecords {};

TEST_P(BeforeWholeStateRecords, KeepTheirPoints) {
  for (const std::string name : {"right", "loose"}) {
    EXPECT_EQ(points_today(lab_, name, old_file(name + ".json", "before-whole-state")),
              points_then(lab_, name, "before-whole-state"));
  }
}

class BeforeOneMeaningRecords : public OldRecords {};

TEST_P(BeforeOneMeaningRecords, KeepTheirPoints) {
  EXPECT_EQ(points_today(lab_, "right", old_file("right.json", "before-one-meaning")),
            points_then(lab_, "right", "before-one-meaning"));
}

INSTANTIATE_TEST_SUITE_P(Labs, BeforeOneMeaningRecords,
                         testing::Values(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17,
                                         18, 19, 20, 29, 30, 31, 32, 33),
                         testing::PrintToStringParamName());
INSTANTIATE_TEST_SUITE_P(Labs, BeforeWholeStateRecords,
                         testing::Values(3, 5, 10, 13, 14, 17, 18, 30, 31),
                         testing::PrintToStringParamName());
INSTANTIATE_TEST_SUITE_P(Labs, BeforeShortcutsRecords,
                         testing::Values(2, 3, 7, 8, 9, 10, 11, 12, 13, 14, 16, 17, 19, 22, 23, 26,
                                         27, 30, 31, 32),
                         testing::PrintToStringParamName());
INSTANTIATE_TEST_SUITE_P(Labs, SecondEditionRecords, testing::Range(1, 33),
                         testing::PrintToStringParamName());
INSTANTIATE_TEST_SUITE_P(Labs, FirstEditionRecords, testing::Range(1, 30),
                         testing::PrintToStringParamName());
INSTANTIATE_TEST_SUITE_P(Labs, OldRecords, testing::Range(1, 29),
                         testing::PrintToStringParamName());

}  // namespace
}  // namespace orrery::course
