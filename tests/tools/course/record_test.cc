// Tests what a lab record stores, and that it earns the same points wherever it is graded: student copies, attempts and
// old records.
#include <filesystem>
#include <unistd.h>

#include <gtest/gtest.h>

#include "base/text.h"
#include "course/authoring/starter_package.h"
#include "course/grade.h"
#include "course/lab_catalog.h"
#include "course/lab_record.h"
#include "course/lab_record_format.h"
#include "platform/files.h"
#include "source_dir.h"

namespace orrery::course {
namespace {

namespace fs = std::filesystem;

const std::string kFirst = ORRERY_SOURCE_DIR "/labs/01-first-watch";
// These tests type the commands and answers of the first edition, which never changes.
const std::string kFirstEdition = kFirst + "/key/edition-1";
const std::string kRecords = ORRERY_SOURCE_DIR "/tests/tools/course/records/";

class Records : public testing::Test {
 protected:
  Records() : home_(testing::TempDir() + text("orrery-records-{}/", ::getpid())) {
    fs::remove_all(home_);
    fs::create_directories(home_);
  }

  ~Records() override { fs::remove_all(home_); }

  // In a folder that its student has named.
  Lab handed_out_to(const std::string& student, const std::string& folder,
                    const std::string& lab = kFirstEdition) const {
    const auto files = starter_of(*find_lab(lab), student);
    EXPECT_TRUE(files) << files.error().detail;
    for (const auto& [name, bytes] : *files) {
      fs::create_directories(home_ + folder);
      EXPECT_TRUE(platform::write_file(text("{}{}/{}", home_, folder, name), bytes));
    }
    return *find_lab(home_ + folder);
  }

  LabRecord record(const std::string& lab = "first-watch") const {
    return *LabRecord::open(home_ + "course.json", lab);
  }

  std::string home_;
};

Grade graded(const LabRecord& record) {
  auto course = LabProgress::open(kFirst, record.student());
  EXPECT_TRUE(course);
  const auto grade = course::grade(std::move(*course), record);
  EXPECT_TRUE(grade) << grade.error().detail;
  return *grade;
}

std::vector<script::Ask> questions_of(LabProgress& course, std::size_t part) {
  std::vector<script::Ask> out;
  EXPECT_TRUE(course.begin(part, [&](const LabScene& scene) {
    const auto* ask = get_if<script::Ask>(&scene.outcome.demand);
    if (ask != nullptr) out.push_back(*ask);
  }));
  return out;
}

// Returns the numbers that a student with this copy of the lab types for the right answers, or for wrong ones.
std::vector<std::string> answers_to(const Lab& hand_out, const std::string& worlds, bool is_right) {
  auto shown = LabProgress::open(hand_out.folder);
  auto whole = LabProgress::open(kFirstEdition, worlds);
  EXPECT_TRUE(shown && whole);
  std::vector<std::string> out;
  for (std::size_t part = 0; part < whole->parts().size(); ++part) {
    const script::Ask seen = questions_of(*shown, part).front();
    const script::Ask known = questions_of(*whole, part).front();
    const std::string& choice = known.choices[known.right - 1];
    for (std::size_t i = 0; i < seen.choices.size(); ++i) {
      if ((seen.choices[i] == choice) != is_right) continue;
      out.push_back(std::to_string(i + 1));
      break;
    }
  }
  return out;
}

std::size_t count_incorrect_answers(const Grade& grade) {
  std::size_t out = 0;
  for (const PartGrade& part : grade.parts) {
    for (const LostPoint& lost : part.lost)
      out += lost.why.find("\" The answer is \"") != std::string::npos;
  }
  return out;
}

TEST_F(Records, AnAnswerFromAStudentCopyIsGradedByItsText) {
  for (const std::string worlds : {"", "anna", "ben"}) {
    const Lab hand_out = handed_out_to(worlds, "mine" + worlds);
    for (const bool is_right : {true, false}) {
      const std::vector<std::string> answers = answers_to(hand_out, worlds, is_right);
      auto course = LabProgress::open(hand_out.folder);
      ASSERT_TRUE(course && answers.size() == 4);
      EXPECT_EQ(course->worlds(), worlds);
      LabRecord mine;
      mine.set_student("carla");  // who she is says nothing of her worlds
      for (std::size_t part = 0; part < 4; ++part) {
        mine.begin(part, course->worlds());
        mine.add(answer_line(questions_of(*course, part).front(), answers[part]));
      }
      EXPECT_EQ(count_incorrect_answers(graded(mine)), is_right ? 0U : 4U) << worlds;
    }
  }
}

// The record's numbers refer to the copy made for the whole class, but the record does not say so.
TEST_F(Records, RightAnswersInAnOldRecordFromAStudentCopyAreNotMarkedWrong) {
  const std::vector<std::string> answers = answers_to(handed_out_to("", "a"), "", true);
  std::string json = "{\"student\":\"anna\"";
  for (std::size_t i = 0; i < answers.size(); ++i) {
    json += text(",\"first-watch {} lines\":\"answer {}\\n\"", i + 1, answers[i]);
  }
  ASSERT_TRUE(platform::write_file(home_ + "course.json", json + "}"));

  EXPECT_EQ(count_incorrect_answers(graded(record())), 0U);
  EXPECT_GT(graded(record()).parts[0].points, graded(LabRecord()).parts[0].points);
}

TEST_F(Records, ARejectedInputDoesNotCountAsAnAnswer) {
  LabRecord mine;
  mine.begin(0, "");
  for (const char* line : {"answer 9", "answer what", "answer 3"}) mine.add(line);
  EXPECT_EQ(count_incorrect_answers(graded(mine)), 0U);
  EXPECT_GT(graded(mine).parts[0].points, graded(LabRecord()).parts[0].points);
}

TEST_F(Records, BelongToTheirLabWhateverItsFolderIsCalled) {
  EXPECT_EQ(handed_out_to("", "Lab 1 (2)", kFirst).record_name(), "first-watch");
  // Older student copies did not store this, so an unknown name is taken to mean this lab.
  ASSERT_TRUE(platform::write_file(
      home_ + "old.json", "{\"Lab 1 (2) 1 lines\":\"answer 3\\nput hello world1\\nsettle\\n\"}"));
  const auto old = record_of(*find_lab(kFirst), home_ + "old.json");
  ASSERT_TRUE(old) << old.error().detail;
  EXPECT_EQ(graded(*old).parts[0].lost.size(), 0U);
  ASSERT_TRUE(platform::write_file(home_ + "other.json", "{\"timed-out 1 lines\":\"step 1\\n\"}"));
  const auto other = record_of(*find_lab(kFirst), home_ + "other.json");
  ASSERT_TRUE(other);
  EXPECT_EQ(other->what_instead(),
            "This file contains nothing for the lab first-watch: it is a record of timed-out.");
}

// A forged record asserts that everything is solved, but replaying its lines achieves nothing.
TEST_F(Records, AForgedClaimOfSuccessEarnsNoPoints) {
  std::string json = "{\"format\":2,\"student\":\"anna\"";
  for (int part = 1; part <= 4; ++part) {
    json += text(",\"first-watch {0} lines\":\"step 1\\n\",\"first-watch {0} reached\":1", part);
  }
  ASSERT_TRUE(platform::write_file(home_ + "course.json", json + "}"));
  EXPECT_TRUE(record().part(3).is_reached());
  EXPECT_EQ(graded(record()).points(), 0U);
}

TEST_F(Records, TheBestAttemptIsKept) {
  LabRecord mine = record();
  mine.begin(3);
  for (const char* line : {"answer 2", "put hello world3 &", "until rev(n1) == 4"}) mine.add(line);
  mine.reach();
  ASSERT_TRUE(mine.save());
  const std::size_t points = graded(record()).parts[3].points;
  EXPECT_GT(points, 0U);

  for (int again = 0; again < 12; ++again) {
    LabRecord later = record();
    later.begin(3);
    later.add("step 1");
    ASSERT_TRUE(later.save());
  }

  const LabRecord now = record();
  const PartGrade grade = graded(now).parts[3];
  EXPECT_EQ(grade.points, points);
  EXPECT_EQ(now.commands_of(3, grade.attempt).size(), 3U);
  EXPECT_EQ(now.commands_of(3).size(), 1U) << "where the student is now";
  EXPECT_EQ(now.part(3).tried, 13U);
}

// The question in one attempt, the task in another.
TEST_F(Records, PointsEarnedInDifferentAttemptsAtAPartAddUp) {
  LabRecord mine = record();
  mine.begin(3);
  for (const char* line : {"answer 1", "put hello world3 &", "until rev(n1) == 4"}) mine.add(line);
  const std::size_t before = graded(mine).parts[3].points;
  mine.begin(3);
  mine.add("answer 2");
  const PartGrade grade = graded(mine).parts[3];
  EXPECT_EQ(grade.points, before + 1);
  EXPECT_EQ(grade.points, grade.max_points);
  EXPECT_TRUE(grade.lost.empty());
  mine.begin(3);
  for (const char* line : {"answer 3", "show me"}) mine.add(line);
  EXPECT_EQ(graded(mine).parts[3].points, grade.points) << "who is shown a way loses nothing";
}

// This holds however many attempts follow, and whatever they do.
TEST_F(Records, AShortCorrectAttemptKeepsItsPointsAfterManyLongerWrongOnes) {
  LabRecord mine = record();
  mine.begin(1);
  for (const char* line : {"answer 2", "put hello world2 --via=n1 &", "until leader.commit == 6"}) {
    mine.add(line);
  }
  mine.reach();
  const std::size_t points = graded(mine).parts[1].points;
  for (int again = 0; again < 12; ++again) {
    mine.begin(1);
    for (const char* line : {"answer 1", "step 1", "step 2", "back", "step 1"}) mine.add(line);
  }
  EXPECT_EQ(graded(mine).parts[1].points, points);
}

TEST_F(Records, Format1EarnsFullPointsForItsSolvedParts) {
  for (const char* name : {"first-format.json", "first-format.crank"}) {
    const auto old = LabRecord::open(kRecords + name, "first-watch");
    ASSERT_TRUE(old) << old.error().detail;
    const Grade grade = graded(*old);
    EXPECT_EQ(grade.parts[0].points, grade.parts[0].max_points) << name;
    EXPECT_EQ(grade.parts[3].points, grade.parts[3].max_points) << name;
    EXPECT_EQ(grade.parts[1].points, 0U) << name;
  }
}

TEST_F(Records, Format1KeepsItsPointsAndAttemptCountWhenRewritten) {
  ASSERT_TRUE(fs::copy_file(kRecords + "first-format.json", home_ + "course.json"));
  const Grade before = graded(record());
  LabRecord mine = record();
  mine.begin(1, "");
  mine.add("step 1");
  ASSERT_TRUE(mine.save());

  const std::string json = *platform::read_file(home_ + "course.json");
  EXPECT_NE(json.find("\"format\": 4"), std::string::npos) << json;
  const Grade after = graded(record());
  EXPECT_EQ(after.parts[0].points, before.parts[0].points);
  EXPECT_EQ(after.parts[3].points, before.parts[3].points);
  EXPECT_EQ(record().part(3).tried, 2U);
}

TEST_F(Records, RoundTripThroughBothTheJsonAndScriptFormats) {
  PartRecords parts;
  for (const char* line : {"put a \"# Part 9\"", "step 1"}) {
    LabRecord one;
    one.begin(2, "anna b");
    one.add(line);
    one.reach();
    one.note_end("57 00000abc");
    parts[2].attempts.push_back(one.attempt(2));
  }
  parts[2].tried = 2;
  const RecordText record{.student = "anna@example.org", .labs = {{"first-watch", parts}}};
  const auto json = read_record("a.json", to_json(record));
  const auto script = read_record("a.crank", to_script("first-watch", record.student, parts));
  ASSERT_TRUE(json && script);
  EXPECT_EQ(json->student, record.student);
  EXPECT_EQ(script->student, record.student);
  EXPECT_EQ(json->labs.at("first-watch").at(2).attempts, parts[2].attempts);
  ASSERT_EQ(script->labs.at("first-watch").at(2).attempts.size(), 2U);
  EXPECT_TRUE(script->labs.at("first-watch").at(2).attempts[0].led_to("57 00000abc"));
  EXPECT_TRUE(script->labs.at("first-watch").at(2).attempts[0].has_its_lines());
  EXPECT_EQ(script->labs.at("first-watch").at(2).attempts[0].commands,
            parts[2].attempts[0].commands);
}

// Blanks that don't break, and blanks around: a record that was pasted somewhere is the same record.
TEST_F(Records, AreStillReadWithNonBreakingSpacesAndSurroundingWhitespace) {
  PartRecords parts;
  LabRecord one;
  one.begin(0, "anna");
  one.add("put a 1");
  one.note_end("57 00000abc");
  parts[0] = one.part(0);
  const RecordText record{.student = "anna", .labs = {{"first-watch", parts}}};
  const std::string script = to_script("first-watch", "anna", parts);
  const std::string json = to_json(record);
  const auto replaced = [](std::string text, std::string_view needle, std::string_view by) {
    const std::size_t at = text.find(needle);
    EXPECT_NE(at, std::string::npos) << needle;
    return text.replace(std::min(at, text.size()), needle.size(), by);
  };
  for (const std::string& text : {
           replaced(script, "# Worlds: anna", "# Worlds:\u00a0anna  "),
           replaced(script, "# End: 57 ", "#\u00a0End: 57\u00a0"),
           replaced(script, "# Lab: first-watch", "# Lab:first-watch\t"),
           replaced(json, "\"57 ", "\" 57\u00a0"),
           replaced(json, "\"anna\"", "\"anna \""),
       }) {
    const auto read = read_record("a", text);
    ASSERT_TRUE(read) << text;
    EXPECT_EQ(read->student, "anna");
    ASSERT_TRUE(read->labs.contains("first-watch")) << text;
    const Attempt& attempt = read->labs.at("first-watch").at(0).attempts.at(0);
    EXPECT_EQ(attempt.worlds, "anna") << text;
    EXPECT_TRUE(attempt.led_to("57 00000abc") && attempt.has_its_lines()) << text;
  }
  // What is no such place can't say that lines lead elsewhere.
  const auto odd = read_record("a", replaced(json, "\"57 ", "\"<b>57</b> "));
  ASSERT_TRUE(odd);
  EXPECT_EQ(odd->labs.at("first-watch").at(0).attempts.at(0).end, "");
}

TEST_F(Records, ARecordOfANewerReleaseIsNotOverwritten) {
  const std::string newer = "{\"format\": 5, \"first-watch 1 lines\": \"put a 1\\n\"}";
  ASSERT_TRUE(platform::write_file(home_ + "course.json", newer));
  std::string output;
  auto mine = LabRecord::open_own(home_ + "course.json", "first-watch", output);
  ASSERT_TRUE(mine);
  EXPECT_NE(output.find("this saved lab session was written by a newer Orrery"), std::string::npos)
      << output;
  EXPECT_EQ(*platform::read_file(home_ + "course.json.damaged"), newer);
}

TEST_F(Records, TwoTerminalsKeepEachOthersAttempts) {
  for (const std::string name : {"course.json", "mine.crank"}) {
    const auto open = [&](const char* lab) { return *LabRecord::open(home_ + name, lab); };
    const auto type = [](LabRecord& record, const char* line) {
      record.add(line);
      EXPECT_TRUE(record.save());
    };
    LabRecord one = open("first-watch");
    LabRecord two = open("first-watch");
    LabRecord other_lab = open("voting");
    type(one, "put a 1");
    type(two, "put a 1");
    type(two, R"(put "b\xff" 2)");
    type(other_lab, "put v 1");
    two.begin(1);
    type(two, "put c 3");
    type(one, "put a 2");

    const LabRecord all = open("first-watch");
    ASSERT_EQ(all.part(0).attempts.size(), 2U) << name;
    EXPECT_EQ(all.part(0).tried, 2U) << name;
    EXPECT_EQ(script::to_text(all.commands_of(0, 1).back().body), R"(put "b\xff" 2)");
    EXPECT_EQ(script::to_text(all.commands_of(0, 2).back().body), "put a 2");
    EXPECT_EQ(all.commands_of(1).size(), 1U) << name;
    EXPECT_EQ(open("voting").commands_of(0).size(), 1U) << name;
  }
}

}  // namespace
}  // namespace orrery::course
