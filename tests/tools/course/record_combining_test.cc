// Tests that saving and combining lab records only ever adds to them.
#include "course/record_combining.h"

#include <algorithm>
#include <array>
#include <fstream>
#include <random>

#include <gtest/gtest.h>

#include "base/text.h"
#include "course/grade.h"
#include "course/lab_catalog.h"
#include "course/record_integrity.h"
#include "platform/files.h"
#include "platform/temp_directory.h"
#include "source_dir.h"

namespace orrery::course {
namespace {

const std::string kLabFolder = ORRERY_SOURCE_DIR "/labs/01-first-watch";
const std::string kOldRecords = ORRERY_SOURCE_DIR "/tests/tools/course/records/";

std::string both(const std::string& one, const std::string& other) {
  const auto out = combine_stored({{"one", one}, {"other", other}});
  EXPECT_TRUE(out) << out.error().detail;
  return to_json(*out);
}

Grade grade_of(const std::string& bytes) {
  const auto record = LabRecord::read("record", bytes, "first-watch");
  return *grade(*LabProgress::open(kLabFolder, record->worlds()), *record);
}

class Combining : public testing::Test {
 protected:
  std::string path(const std::string& name) const { return home_.folder() + "/" + name; }
  std::string bytes(const std::string& name) const {
    return platform::read_file(path(name)).value_or("");
  }
  LabRecord open(const std::string& name) const {
    return *LabRecord::open(path(name), "first-watch");
  }

  // An attempt at a part of today's lab 1.
  void attempt(const std::string& name, std::initializer_list<const char*> lines,
               std::size_t part = 0) const {
    LabRecord record = open(name);
    record.begin(part, "", edition_);
    for (const char* line : lines) record.add(line);
    ASSERT_TRUE(record.save());
  }

  std::string answer(bool is_right) const {
    LabProgress lab = *LabProgress::open(kLabFolder);
    const script::Ask ask = TaskStarts(lab).of(0)->questions.front().ask;
    return answer_line(ask, std::to_string(is_right ? ask.right : ask.right % 2 + 1));
  }

  platform::TempDirectory home_;
  std::uint32_t edition_ = LabProgress::open(kLabFolder)->edition();
};

// Three writers share two files, and every state that a file has had is a record to combine.
TEST_F(Combining, GivesTheSameInAnyOrderAndHoweverOftenAndKeepsEveryAttempt) {
  const std::array lines{"put a 1", "put a 2", "hint", "show me", "answer 1"};
  for (std::uint32_t seed = 0; seed < 20; ++seed) {
    std::mt19937 random(seed);
    const std::array names{text("{}.json", seed), text("{}.record", seed)};
    std::array writers{open(names[0]), open(names[0]), open(names[1])};
    std::vector<std::string> states{""};
    std::vector<Attempt> made;
    for (int step = 0; step < 40; ++step) {
      const std::size_t who = random() % writers.size();
      LabRecord& writer = writers.at(who);
      if (random() % 3 == 0) writer.begin(0);
      if (random() % 6 == 0) writer.resume(writer.attempt(0));
      writer.add(lines.at(random() % lines.size()));
      if (random() % 5 == 0) writer.reach();
      ASSERT_TRUE(writer.save());
      states.push_back(bytes(names.at(who / 2)));
      for (const Attempt& one : writer.part(0).attempts) made.push_back(one);
    }
    for (int round = 0; round < 20; ++round) {
      const auto any = [&] { return states[random() % states.size()]; };
      const std::array three{any(), any(), any()};
      const std::string two = both(three[0], three[1]);
      ASSERT_EQ(two, both(three[1], three[0])) << seed;
      ASSERT_EQ(two, both(two, three[0])) << seed;
      ASSERT_EQ(both(two, three[2]), both(three[0], both(three[1], three[2]))) << seed;
    }
    const PartRecord all =
        LabRecord::read("all", both(bytes(names[0]), bytes(names[1])), "first-watch")->part(0);
    EXPECT_FALSE(lacks_show_me(all)) << seed;
    for (const Attempt& one : made) {
      EXPECT_TRUE(std::ranges::any_of(all.attempts, [&](const Attempt& kept) {
        const auto line = [](const script::Command& it) { return script::to_text(it.body); };
        return std::ranges::mismatch(one.commands, kept.commands, {}, line, line).in1 ==
               one.commands.end();
      })) << seed;
    }
  }
}

TEST_F(Combining, AnOlderCopyAddsNothing) {
  attempt("own.json", {"put hello world"});
  const std::string older = bytes("own.json");
  attempt("own.json", {"step"}, 1);
  EXPECT_EQ(both(older, bytes("own.json")), bytes("own.json"));
}

TEST_F(Combining, AResumedAttemptReplacesItsEarlierVersion) {
  attempt("own.json", {"step"});
  LabRecord later = open("own.json");
  later.begin(0, "", edition_);
  ASSERT_TRUE(later.resume(later.attempt(0)));
  later.add("put hello world");
  ASSERT_TRUE(later.save());
  EXPECT_EQ(open("own.json").part(0).tried, 1U);
  EXPECT_EQ(open("own.json").commands_of(0).size(), 2U);
}

TEST_F(Combining, NoNumberOfAttemptsPushesOneOut) {
  for (int i = 0; i < 40; ++i) attempt("own.json", {"step"});
  EXPECT_EQ(open("own.json").part(0).attempts.size(), 40U);
}

TEST_F(Combining, AnAnswerOnAnotherComputerCostsNothingButALaterOneEarnsNothing) {
  attempt("home.json", {answer(true).c_str()});
  attempt("school.json", {answer(false).c_str()});
  EXPECT_EQ(grade_of(both(bytes("home.json"), bytes("school.json"))).points(), 1U);
  attempt("school.json", {answer(true).c_str()});
  EXPECT_EQ(grade_of(bytes("school.json")).points(), 0U);
}

TEST_F(Combining, AFirstAnswerCountsWhicheverNumberItsAttemptHas) {
  for (const std::string ending : {".json", ".record"}) {
    attempt("home" + ending, {"hint"});
    attempt("home" + ending, {answer(true).c_str()});
    attempt("school" + ending, {answer(false).c_str()});
    ASSERT_TRUE(add_records(path("home" + ending), {path("school" + ending)}, ""));
    const PartGrade part = grade_of(bytes("home" + ending)).parts[0];
    EXPECT_EQ(part.points, 1U) << ending;
    EXPECT_TRUE(part.predictions.at(0).has_rival) << ending;
  }
}

// Adding a record lowers no points, and raises none above the best that a first answer or a task has earned.
TEST_F(Combining, EarnsWhatTheBestOfTheRecordsEarns) {
  const std::array<std::string, 3> lines{"hint", answer(false), answer(true)};
  std::vector<std::string> records;
  // Every way to make three attempts of one line each, as the digits of a number in base 3.
  for (std::size_t way = 0; way < 27; ++way) {
    const std::string name = text("{}.json", way);
    for (const std::size_t digit : {1U, 3U, 9U}) attempt(name, {lines.at(way / digit % 3).c_str()});
    records.push_back(bytes(name));
  }
  std::mt19937 random(1);
  for (int round = 0; round < 60; ++round) {
    const std::string& one = records[random() % records.size()];
    const std::string& other = records[random() % records.size()];
    EXPECT_EQ(grade_of(both(one, other)).points(),
              std::max(grade_of(one).points(), grade_of(other).points()))
        << one << other;
  }
}

TEST_F(Combining, GoingOnWithAnAttemptLowersNoPoints) {
  const std::string script = path("two-goals.crank");
  std::ofstream(script)
      << "quietly cluster 1\nquietly settle\ntask Write a and b.\nput a 1\nput b 1\n"
         "goal n1.version(\"a\") > 0\ngoal n1.version(\"b\") > 0\n";
  LabRecord record;
  record.begin(0);
  for (const char* line : {"put a 1", "del a"}) {
    record.add(line);
    const Grade earned = *grade(*LabProgress::open(script), record);
    EXPECT_EQ(earned.points(), 1U) << line;
    EXPECT_EQ(earned.parts[0].lost.size(), 1U) << line;
  }
}

TEST_F(Combining, AnEditedCopyDoesNotReplaceTheAttempt) {
  attempt("own.record", {"put hello world"});
  const std::string intact = bytes("own.record");
  EXPECT_EQ(grade_of(intact + "step\n").points(), 0U);
  EXPECT_EQ(grade_of(both(intact, intact + "step\n")).points(), 1U);
}

TEST_F(Combining, ACopyWithoutItsShowMeTakesNothingFromAnotherAttempt) {
  attempt("own.record", {"put hello world"});
  attempt("other.json", {"step", "show me"});
  std::string edited = bytes("other.json");
  edited.replace(edited.find("show me"), 7, "step");
  ASSERT_TRUE(lacks_show_me(LabRecord::read("edited", edited, "first-watch")->part(0)));
  EXPECT_EQ(grade_of(both(bytes("own.record"), edited)).points(), 1U);
}

TEST_F(Combining, WorkInAnotherEditionLowersNoPoints) {
  std::vector<std::string> records;
  for (const auto& folder : platform::names_in(kOldRecords)) {
    for (const auto& name : platform::names_in(kOldRecords + folder)) {
      const std::string old = *platform::read_file(text("{}{}/{}", kOldRecords, folder, name));
      const auto own = combine_stored({{.name = name, .bytes = old, .is_own = true}}, "7");
      if (own && own->labs.contains("first-watch"))
        records.push_back(to_json(only_lab(*own, "first-watch")));
    }
  }
  ASSERT_GE(records.size(), 3U);
  std::vector<std::size_t> points(records.size());
  std::ranges::transform(records, points.begin(), [](auto& one) { return grade_of(one).points(); });
  for (std::size_t one = 0; one < records.size(); ++one) {
    for (std::size_t other = 0; other < one; ++other) {
      EXPECT_GE(grade_of(both(records[one], records[other])).points(),
                std::max(points[one], points[other]));
    }
  }
}

TEST_F(Combining, AnotherStudentsRecordIsRefusedAndNothingIsWritten) {
  for (const std::string name : {"anna", "ben"}) {
    LabRecord record = open(name);
    record.set_student(name);
    record.add("step");
    ASSERT_TRUE(record.save());
  }
  const std::string before = bytes("anna");
  const auto refused = add_records(path("anna"), {path("ben")}, "");
  ASSERT_FALSE(refused);
  EXPECT_TRUE(refused.error().detail.ends_with(
      R"(this is the work of "ben", so it cannot be added to the record of "anna")"));
  EXPECT_FALSE(add_records(path("anna"), {path("ben")}, "anna"));
  EXPECT_FALSE(add_records(path("anna"), {path("ben")}, "ben"));
  EXPECT_FALSE(open("ben").copy_to(path("anna")));
  EXPECT_EQ(bytes("anna"), before);
  EXPECT_EQ(open("anna").other_owner("ben"), "anna");
}

TEST_F(Combining, AStudentsOwnRecordsTakeTheirNewId) {
  const std::string old = R"({"student": "Anna", "first-watch 1 lines": "step"})";
  EXPECT_EQ(combine_stored({{.name = "own", .bytes = old, .is_own = true}}, "7")->student, "7");
  EXPECT_FALSE(combine_stored({{.name = "file", .bytes = old}}, "7"));
}

TEST_F(Combining, OldRecordsKeepTheirPoints) {
  for (const char* name : {"first-format.json", "first-format.crank", "first-edition/partly.json",
                           "before-rewording/student-copy.json", "second-edition/right.json"}) {
    const std::string old = *platform::read_file(kOldRecords + name);
    const std::size_t points = grade_of(old).points();
    EXPECT_GT(points, 0U) << name;
    EXPECT_EQ(grade_of(both(old, old)).points(), points) << name;
  }
}

TEST_F(Combining, WhatWasEarnedBeforeTheSolutionWasShownStays) {
  attempt("own.json", {answer(true).c_str(), "show me"});
  EXPECT_EQ(grade_of(bytes("own.json")).parts[0].points, 1U);
  attempt("own.json", {answer(true).c_str(), "put hello world"});
  EXPECT_EQ(grade_of(bytes("own.json")).parts[0].points, 2U);
  attempt("solved.json", {"put hello world", "show me"});
  EXPECT_EQ(grade_of(bytes("solved.json")).parts[0].points, 1U);
  attempt("helped.json", {"show me", answer(true).c_str(), "again", "put hello world"});
  EXPECT_EQ(grade_of(bytes("helped.json")).parts[0].points, 0U);
}

TEST_F(Combining, AnAnswerThatAnOlderReleaseVoidedHasItsReason) {
  const std::string head =
      text("# Part 1\n# Worlds:\n# Release: 0.4.5\n# Edition: {}\n{}\n", edition_, answer(true));
  const PartGrade part = grade_of(head + "show me\n\n" + head + "put hello world\n").parts[0];
  EXPECT_EQ(part.points, 1U);
  ASSERT_EQ(part.lost.size(), 1U);
  EXPECT_TRUE(part.lost[0].why.ends_with("solved with `show me`.")) << part.lost[0].why;
}

}  // namespace
}  // namespace orrery::course
