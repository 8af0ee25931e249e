// Tests that a student's C++ file means the same however it was saved or named.
#include "session/source_text.h"

#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/text.h"
#include "course/function_grader/exercise_source.h"
#include "course/function_grader/submission.h"
#include "course/gradebook/reference_solution.h"
#include "course/lab_catalog.h"
#include "platform/files.h"
#include "platform/temp_directory.h"
#include "source_dir.h"

namespace orrery::course {
namespace {

using function_grader::Task;

struct SolvedExercise {
  Lab lab;
  const Task* task;
  std::string solution;
};

std::vector<SolvedExercise> solved_exercises() {
  std::vector<SolvedExercise> out;
  for (const Lab& lab : labs_in(ORRERY_SOURCE_DIR "/labs")) {
    for (const Task* task : function_grader::tasks_in(lab.folder))
      out.push_back({lab, task, platform::read_file(lab.folder + "/key/" + task->file()).value()});
  }
  return out;
}

std::string with_each(std::string_view source, char old, std::string_view replacement) {
  std::string out;
  for (const char& one : source) out += one == old ? replacement : std::string_view(&one, 1);
  return out;
}

std::string in_utf16(std::string_view ascii, bool is_big_endian) {
  std::string out = is_big_endian ? "\xfe\xff" : "\xff\xfe";
  for (const char one : ascii)
    out += is_big_endian ? std::string{'\0', one} : std::string{one, '\0'};
  return out;
}

std::vector<std::string> ways_to_save(const std::string& ascii) {
  std::vector<std::string> out{"\xef\xbb\xbf" + ascii, ascii + "\x1a",
                               with_each(ascii, ' ', "\u00a0"), with_each(ascii, ' ', "\u3000")};
  for (const char* ending : {"\n", "\r\n", "\r", "\r\r\n"}) {
    out.push_back(with_each(ascii, '\n', ending));
    for (const bool is_big_endian : {false, true})
      out.push_back(in_utf16(with_each(ascii, '\n', ending), is_big_endian));
  }
  return out;
}

TEST(SourceText, EveryEncodingAndLineEndingGivesTheSameText) {
  for (const SolvedExercise& one : solved_exercises()) {
    const std::vector<std::string> saved = ways_to_save(one.solution);
    for (std::size_t i = 0; i < saved.size(); ++i)
      EXPECT_EQ(source_text(saved[i]), one.solution) << one.task->name << ", way " << i;
  }
}

TEST(SourceText, ACodePageIsAcceptedUnlessItWouldHideALineFromTheCompiler) {
  const platform::TempDirectory scratch;
  const std::string file = scratch.folder() + "/vote.cc";
  ASSERT_TRUE(platform::write_file(file, "// J\xf6rg\r\nint x;"));
  EXPECT_EQ(read_source(file), "// J\ufffdrg\nint x;");

  ASSERT_TRUE(platform::write_file(file, "int x;\r\n// \x94\\\r\nint y;"));
  const auto source = read_source(file);
  ASSERT_FALSE(source);
  EXPECT_THAT(source.error().detail, testing::HasSubstr("vote.cc:2: this line is not UTF-8"));
}

TEST(SourceText, ADocumentIsRefusedWithItsKind) {
  const platform::TempDirectory scratch;
  const std::string file = scratch.folder() + "/vote.cc";
  for (const auto& [bytes, kind] : {std::pair{"{\\rtf1\\ansi #include", "rich text"},
                                    {"%PDF-1.7\n", "PDF"},
                                    {"PK\3\4word/", "word processor"}}) {
    ASSERT_TRUE(platform::write_file(file, bytes));
    const auto source = read_source(file);
    ASSERT_FALSE(source) << kind;
    EXPECT_THAT(source.error().detail, testing::HasSubstr(kind));
  }
}

TEST(ExerciseSource, TheTextSelectsTheExerciseUnderAnyName) {
  for (const SolvedExercise& one : solved_exercises()) {
    for (const char* name :
         {"Vote.CC", "vote.cc", "commit.cc", "a.cpp", "a.cc.txt", "a (1).cc", "a"}) {
      EXPECT_TRUE(function_grader::is_cpp_source(name, one.solution)) << name;
      EXPECT_EQ(function_grader::task_of_source(name, one.solution), one.task) << name;
    }
  }
  EXPECT_FALSE(function_grader::is_cpp_source("anna.record", "# Part 1\nput a #include\n"));
}

TEST(ExerciseSource, OrrerysOwnFunctionIsFlaggedAndTheStarterCodeIsNot) {
  for (const SolvedExercise& one : solved_exercises()) {
    const auto remark = [&](const std::string& source) {
      return origin_of_function(one.lab, one.task->file(), {"a.cc", source}).remark;
    };
    const std::string starter = *platform::read_file(given_file(one.lab.folder, *one.task));
    const std::string core =
        platform::read_file(text("{}/core/{}", ORRERY_SOURCE_DIR, one.task->core_file)).value();
    const std::string_view own = definition_in(core, *one.task);

    EXPECT_THAT(remark(starter + std::string(own)), testing::HasSubstr("Orrery's own function"))
        << one.task->name;
    EXPECT_EQ(remark(starter), "") << one.task->name;
  }
}

}  // namespace
}  // namespace orrery::course
