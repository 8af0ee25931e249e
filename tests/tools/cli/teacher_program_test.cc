// Tests the teacher's commands for creating starter code and grading a class.
#include <array>
#include <filesystem>
#include <regex>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "platform/system_calls.h"
#include "tests/tools/cli/program.h"

namespace orrery {
namespace {

namespace fs = std::filesystem;

class Teacher : public testing::Test {
 protected:
  Teacher() : folder_(scratch("class")) {
    fs::remove_all(folder_);
    fs::create_directories(folder_ + "/hand-ins/carla");
  }

  ~Teacher() override { fs::remove_all(folder_); }

  std::string folder_;
};

TEST_F(Teacher, AStudentCopyIsAWorkingLabWithoutTheSolution) {
  const ProcessResult given = orrery("lab starter timed-out " + folder_ + "/given --student anna");
  ASSERT_EQ(given.status, 0) << given.err;
  const std::string script = platform::read_file(folder_ + "/given/scenario.crank").value_or("");
  EXPECT_EQ(script.find("\ngoal "), std::string::npos);
  const ProcessResult result = orrery("lab " + folder_ + "/given --part 2", "show me\nquit\n");
  EXPECT_EQ(result.status, 0) << result.err;
  EXPECT_NE(result.out.find("Task: "), std::string::npos) << result.out;
  EXPECT_NE(result.out.find("contains no solution"), std::string::npos) << result.out;
  ASSERT_EQ(orrery("lab starter timed-out " + folder_ + "/given.zip").status, 0);
  EXPECT_EQ(platform::read_file(folder_ + "/given.zip").value_or("").substr(0, 2), "PK");
}

TEST_F(Teacher, TheLabCheckCommandPassesAValidLabAndRejectsAnUnknownOne) {
  const ProcessResult good = orrery("lab check 1");
  EXPECT_EQ(good.status, 0) << good.err;
  EXPECT_TRUE(good.out.starts_with("  1  first-watch        4 parts, 13 points, ")) << good.out;
  EXPECT_TRUE(good.out.ends_with(": all passed\n")) << good.out;
  const ProcessResult none = orrery("lab check nothing-here");
  EXPECT_EQ(none.status, 2);
  EXPECT_NE(none.err.find("nothing-here: no such script and no such lab"), std::string::npos);
}

// A terminal would obey some of it.
TEST_F(Teacher, TerminalEscapesPrintedByStudentCodeAreShownAsPlainText) {
  const std::string file = folder_ + "/search.cc";
  ASSERT_TRUE(
      platform::write_file(file,
                           "#include <cstdio>\n"
                           "#include \"base/containers/range_search.h\"\n"
                           "orrery::Turn orrery::turn_at(RangeNode node) {\n"
                           "  static const int once = std::printf(\"a \\x1b[2Jnode\");\n"
                           "  return {.here = once > 0 && !node.begins_later && !node.has_ended};\n"
                           "}\n"));

  const ProcessResult result = orrery("grade interval-tree " + file + " --save " + folder_);

  EXPECT_EQ(result.status, 1) << result.err;
  EXPECT_NE(result.out.find("2 of 9 points\n"), std::string::npos) << result.out;
  EXPECT_NE(result.out.find("It printed:\na ?[2Jnode\n"), std::string::npos) << result.out;
}

TEST_F(Teacher, AllLabsAreGradedIntoOneGradebookInTeachingOrder) {
  const std::string hand_ins = folder_ + "/hand-ins";
  for (const char* how :
       {"13 --record %/anna.json", "29 --record %/anna.json", "13 --record %/ben.json"}) {
    ASSERT_EQ(orrery("lab " + std::regex_replace(how, std::regex("%"), hand_ins), "step\n").status,
              0);
  }
  ASSERT_TRUE(platform::write_file(hand_ins + "/dora.json", "{\"timed-out 1 li"));
  const std::string own = std::regex_replace(platform::read_file(hand_ins + "/ben.json").value(),
                                             std::regex("revisions"), "two-tills");
  ASSERT_TRUE(platform::write_file(hand_ins + "/emil.json", own));
  const auto gradebook = [&](const std::string& labs) {
    const ProcessResult result =
        orrery("grade " + labs + " --class " + hand_ins + " --csv " + folder_ + "/all.csv");
    EXPECT_EQ(result.status, 0) << result.err;
    return platform::read_file(folder_ + "/all.csv").value_or("");
  };

  const std::string all = gradebook("all");

  EXPECT_NE(all.find("trouble,Lab 29,of,Lab 13,of\r\n"), std::string::npos) << all;
  EXPECT_TRUE(std::regex_search(all, std::regex(R"("anna","",\d+,(\d+),[^]*"ben","",\d+,\1,)")))
      << all;
  EXPECT_NE(all.find(R"("dora","",,)"), std::string::npos)
      << "an unreadable record is not zero points";
  EXPECT_NE(all.find(R"("emil","",,)"), std::string::npos) << "nor is work on an unknown lab";
  EXPECT_NE(gradebook("storage,2,13").find("trouble,Lab 6,of,Lab 13,of,Lab 2,of\r\n"),
            std::string::npos);
  EXPECT_EQ(orrery("grade all").status, 2);
  EXPECT_EQ(orrery("grade storage,nothing --class " + hand_ins).status, 2);
}

TEST_F(Teacher, AShellLineIsRecordedAsItsCommandSoThatAnHonestRecordIsNotFlagged) {
  const std::string record = folder_ + "/hand-ins/cleo.json";
  const ProcessResult typed =
      orrery("lab 1 --record " + record, "campaign n2\nsettle\nv=$(etcdctl put a 1)\nprint 1\n");
  ASSERT_EQ(typed.status, 0) << typed.err;

  const std::string lines = platform::read_file(record).value_or("");

  EXPECT_NE(lines.find(R"("campaign n2\u000asettle\u000aput a 1\u000a)"), std::string::npos)
      << lines;
  EXPECT_EQ(orrery("grade 1 --class " + folder_ + "/hand-ins").out.find("replay"),
            std::string::npos);
}

TEST_F(Teacher, OneBadSubmissionDoesNotStopTheClassFromBeingGraded) {
  const std::string hand_ins = folder_ + "/hand-ins";
  ASSERT_TRUE(platform::write_file(hand_ins + "/=anna.crank",
                                   "# Part 1\nput ticket ann &\ncut n1->c1\nrun 6s\n"));
  ASSERT_TRUE(platform::write_file(hand_ins + "/ben.json", "{\"timed-out 1 li"));
  ASSERT_TRUE(platform::write_file(hand_ins + "/dora.crank", "repeat 100000000 put a %\n"));
  ASSERT_TRUE(platform::write_file(hand_ins + "/carla/course.json",
                                   "{\"student\":\"carla\",\"timed-out 1 lines\":\"step 1\\n\"}"));
  const std::string line = "grade timed-out --class " + hand_ins + " --csv ";
  const ProcessResult result = orrery(line + folder_ + "/1.csv --html " + folder_ + "/1.html");
  EXPECT_EQ(result.status, 0) << result.err;
  EXPECT_NE(result.out.find("this is not a lab record"), std::string::npos) << result.out;
  const std::string csv = platform::read_file(folder_ + "/1.csv").value_or("");
  EXPECT_NE(csv.find("\"'=anna\""), std::string::npos) << csv;
#ifdef ORRERY_SANITIZED
  // Under a sanitizer, the limit on CPU time may come before the limit on steps.
  EXPECT_TRUE(csv.find("Stopped: ") != std::string::npos ||
              csv.find("stopped after 60 seconds") != std::string::npos)
      << csv;
#else
  EXPECT_NE(csv.find("Stopped: "), std::string::npos) << csv;
#endif
  EXPECT_NE(csv.find("\"carla\",\"carla\",0,"), std::string::npos) << csv;
  // A name that may begin with a dash stands behind two.
  ASSERT_EQ(
      orrery("grade --class " + hand_ins + " --csv " + folder_ + "/2.csv -- timed-out").status, 0);
  EXPECT_EQ(platform::read_file(folder_ + "/2.csv").value_or(""), csv);
}

TEST_F(Teacher, ClassGradingAlsoScoresEachStudentsSubmittedFunction) {
  const std::string hand_ins = folder_ + "/hand-ins";
  const std::string lab = ORRERY_SOURCE_DIR "/labs/10-interval-tree/";
  fs::copy(lab + "key/search.cc", hand_ins + "/carla/search.cc");
  fs::copy(lab + "hand-out/search.cc", hand_ins + "/ben.cc");
  ASSERT_TRUE(platform::write_file(hand_ins + "/dora.crank", "# Part 1\nput fruit/x 1\n"));
  const ProcessResult result =
      orrery("grade interval-tree --class " + hand_ins + " --csv " + folder_ + "/1.csv");
  EXPECT_EQ(result.status, 0) << result.err;
  EXPECT_NE(result.out.find("9/9"), std::string::npos) << result.out;
  const std::string csv = platform::read_file(folder_ + "/1.csv").value_or("");
  EXPECT_NE(csv.find(",part 3 typed,search.cc,of,"), std::string::npos) << csv;
  EXPECT_NE(csv.find("No submission was received."), std::string::npos) << csv;
  EXPECT_NE(csv.find("The starter code is unchanged. The function has not been implemented yet."),
            std::string::npos)
      << csv;
  EXPECT_NE(result.out.find("ben"), std::string::npos);
  EXPECT_NE(result.out.find("0/9"), std::string::npos) << result.out;
}

TEST_F(Teacher, AnAttemptAtAnEditionWithoutCodeKeepsItsTotal) {
  const std::string hand_ins = folder_ + "/leases";
  fs::create_directories(hand_ins + "/new");
  fs::copy(ORRERY_SOURCE_DIR "/labs/14-leases/hand-out/countdown.cc", hand_ins + "/new");
  for (const auto& [file, edition] : {std::pair{"/old.crank", "4"}, {"/new/new.crank", "5"}}) {
    ASSERT_TRUE(platform::write_file(
        hand_ins + file, std::string("# Part 1\n# Edition: ") + edition + "\ncrash n1\nrun 10s\n"));
  }

  const ProcessResult result = orrery("grade leases --class " + hand_ins);

  EXPECT_NE(result.out.find(" 2 of 13 "), std::string::npos) << result.out;
  EXPECT_NE(result.out.find(" 2 of 21 "), std::string::npos) << result.out;
}

TEST_F(Teacher, AHandEditedLabRecordScoresZero) {
  const std::string record = folder_ + "/hand-ins/anna.json";
  ASSERT_EQ(orrery("lab 1 --part 4 --record " + record, "crash n3\nrun 5s\nmark here\n").status, 0);
  const std::string line = "grade 1 --class " + folder_ + "/hand-ins";
  const ProcessResult honest = orrery(line);
  EXPECT_EQ(honest.out.find("edited"), std::string::npos) << honest.out;
  std::string kept = platform::read_file(record).value_or("");
  const std::size_t at = kept.find("run 5s");
  ASSERT_NE(at, std::string::npos) << kept;
  ASSERT_TRUE(platform::write_file(record, kept.replace(at, 6, "run 6s")));

  const ProcessResult changed = orrery(line);

  EXPECT_NE(honest.out.find("4 of 13"), std::string::npos) << honest.out;
  EXPECT_NE(changed.out.find("0 of 13"), std::string::npos) << changed.out;
  EXPECT_NE(changed.out.find("Part 4: the record was edited"), std::string::npos) << changed.out;
}

// Neither edit changes the state that the commands lead to.
TEST_F(Teacher, EditingAnAnswerOrAShowMeCommandOutOfALabRecordScoresZero) {
  const std::vector<std::array<std::string, 3>> edits{
      {"answer 1\nput hello world1\nsettle\n", "answer 1) ", "answer 3\\u000aanswer 1) "},
      {"answer 3\nshow me\nagain\nput hello world1\nsettle\n", "show me", "show members"}};
  const std::string record = folder_ + "/anna.json";
  for (const auto& [typed, from, to] : edits) {
    fs::remove(record);
    ASSERT_EQ(orrery("lab 1 --record " + record, typed).status, 0);
    EXPECT_EQ(orrery("grade 1 " + record).err, "");
    std::string kept = platform::read_file(record).value_or("");
    ASSERT_TRUE(platform::write_file(record, kept.replace(kept.find(from), from.size(), to)));

    const ProcessResult result = orrery("grade 1 " + record);

    EXPECT_NE(result.out.find("Part 1: 0 of 2"), std::string::npos) << result.out;
    EXPECT_NE(result.err.find("part 1: the record was edited"), std::string::npos) << result.err;
  }
}

TEST_F(Teacher, EveryGradeExportHasTheCombinedScoreOfLabRecordAndProgram) {
  const std::string anna = folder_ + "/all/Anna Smith_12_assignsubmission_file";
  fs::create_directories(anna);
  fs::copy(ORRERY_SOURCE_DIR "/labs/28-short-logs/key/node.py", anna);
  ASSERT_TRUE(platform::write_file(anna + "/start", "python3 node.py\n"));
  const std::string line = "grade 21 --class " + folder_ + "/all";
  const ProcessResult alone = orrery(line);
  EXPECT_NE(alone.out.find(" 5 of 5 "), std::string::npos) << alone.out;
  EXPECT_NE(alone.out.find("100% of the lines of the reference solution"), std::string::npos);
  ASSERT_TRUE(platform::write_file(anna + "/course.json", R"({"it-answers 1 lines": "step\n"})"));

  const ProcessResult result =
      orrery(text("{0} --csv {1}/a --moodle {1}/b --canvas {1}/c", line, folder_));

  std::smatch total;
  ASSERT_TRUE(std::regex_search(result.out, total, std::regex("Smith +(\\d+) of (\\d+)")))
      << result.out;
  EXPECT_GT(std::stoi(total[2]), 5);
  const auto has = [&](const char* file, const std::string& expected) {
    return platform::read_file(folder_ + file).value_or("").find(expected) != std::string::npos;
  };
  EXPECT_TRUE(has("/a", text(",{},{},", total.str(1), total.str(2))));
  EXPECT_TRUE(has("/b", text(",{},{},", total.str(1), total.str(2))));
  EXPECT_TRUE(has("/c", text(",{}\r\n", total.str(1))));
  orrery(text("grade 21 '{}' --gradescope {}/d", anna, folder_));
  EXPECT_TRUE(has("/d", text("\n  \"score\": {},", total.str(1))));
}

TEST_F(Teacher, AProgramGetsItsPointsWhileAVirtualEnvironmentIsActive) {
  const std::string anna = folder_ + "/all/Anna Smith_12_assignsubmission_file";
  fs::create_directories(anna);
  fs::copy(ORRERY_SOURCE_DIR "/labs/28-short-logs/key/node.py", anna);
  ASSERT_TRUE(platform::write_file(anna + "/start", "python3 node.py\n"));
  ASSERT_EQ(std::system(text("python3 -m venv --without-pip '{}/env'", folder_).c_str()), 0);
  const std::string path = platform::variable("PATH");
  ::setenv("PATH", text("{}/env/bin:{}", folder_, path).c_str(), 1);

  const ProcessResult result = orrery("grade 21 --class " + folder_ + "/all");

  ::setenv("PATH", path.c_str(), 1);
  EXPECT_TRUE(result.out.contains(" 5 of 5 ")) << result.out;
}

TEST_F(Teacher, AStarterRepositoryIsGradedByTheCommandInItsGitHubWorkflow) {
  const std::string repository = folder_ + "/submission";
  ASSERT_EQ(orrery("lab starter 1 " + repository + " --github uni/orrery@v1").status, 0);
  const std::string workflow =
      platform::read_file(repository + "/.github/workflows/grade.yml").value_or("");
  EXPECT_NE(workflow.find("grade \"$LAB\" submission/course.json --junit"), std::string::npos);
  orrery(text("lab {0} --record {0}/course.json", repository), "put hello world1\nsettle\n");

  const ProcessResult result =
      orrery(text("grade first-watch {0}/course.json --junit {0}/x", repository));

  EXPECT_EQ(result.status, 1);
  EXPECT_TRUE(result.out.ends_with("\n1 of 13 points\n")) << result.out;
  EXPECT_EQ(orrery("lab starter 1 " + repository + " --github 'a/b; c'").status, 2);
}

// Moodle's folders, and what it takes back.
TEST_F(Teacher, FeedbackUsesTheFolderLayoutOfMoodlesDownload) {
  const std::string all = folder_ + "/all/";
  const std::string anna = all + "Anna Smith_12_assignsubmission_file_/";
  const std::string ben = all + "Ben Li_13_assignsubmission_file_/";
  fs::create_directories(anna);
  fs::create_directories(ben);
  ASSERT_TRUE(platform::write_file(anna + "course (1).json.txt",
                                   "{\"student\":\"anna@example.org\",\"timed-out 1 lines\":\"put "
                                   "ticket ann &\\nrun 6s\\n\"}"));
  ASSERT_TRUE(platform::write_file(ben + "photo.jpg", "\xff\xd8"));

  const ProcessResult result =
      orrery("grade timed-out --class " + all + " --moodle " + folder_ + "/moodle.csv --canvas " +
             folder_ + "/canvas.csv --feedback " + folder_ + "/back");

  EXPECT_EQ(result.status, 0) << result.err;
  EXPECT_NE(result.out.find("photo.jpg: it is not a lab record"), std::string::npos) << result.out;
  const std::string moodle = platform::read_file(folder_ + "/moodle.csv").value_or("");
  EXPECT_NE(moodle.find("\r\nParticipant 12,\"Anna Smith\","), std::string::npos) << moodle;
  EXPECT_NE(moodle.find("\r\nParticipant 13,\"Ben Li\",,"), std::string::npos) << moodle;
  EXPECT_NE(result.out.find("Not in " + folder_ + "/canvas.csv:\nBen Li: "), std::string::npos)
      << result.out;
  const std::string file = folder_ + "/back/Anna Smith_12_assignsubmission_file/feedback.html";
  const std::string page = platform::read_file(file).value_or("");
  EXPECT_NE(page.find("<h1>Lab 7"), std::string::npos) << page;
  // A platform hands each file out alone, under a name of its own choice.
  EXPECT_EQ(page.find("href=\"part-"), std::string::npos) << page;
  EXPECT_NE(page.find("<summary>See it, step "), std::string::npos) << page;
  const ProcessResult opened = orrery("console '" + file + "'");
  EXPECT_EQ(opened.status, 0) << opened.err;
}

TEST_F(Teacher, ARosterGivesARowToEachStudentWhoSubmittedNothing) {
  const std::string record = R"({"student":"anna@example.org","timed-out 1 lines":"run 6s\n"})";
  const std::string moodle = "Anna Smith_12_assignsubmission_file/course.json";
  const std::vector<std::pair<std::string, std::string>> classes{
      {moodle,
       "\ufeffIdentifier,\"Full name\"\r\n\"Participant 12\",\"Anna Smith\"\r\n\"Participant "
       "13\",\"Ben Li\"\r\n"},
      {moodle, "First name;Last name\nAnna;Smith\nBen;Li\n"},
      {"smithanna_12_345_course.json",
       "Student,ID\n    Points Possible,\n\"Smith, Anna\",12\nBen Li,13\n"},
      {"smithanna_12_345_course.json", "Smith, Anna\n\nBen Li\n"},
      {"a.json", "Anna@example.org\nBen Li"}};
  const std::string line =
      text("grade timed-out --class {0}/all --roster {0}/list --csv {0}/", folder_);
  for (const auto& [path, roster] : classes) {
    fs::remove_all(folder_ + "/all");
    fs::create_directories(fs::path(folder_ + "/all/" + path).parent_path());
    ASSERT_TRUE(platform::write_file(folder_ + "/all/" + path, record));
    ASSERT_TRUE(platform::write_file(folder_ + "/list", roster));

    EXPECT_EQ(orrery(line + "out.csv").status, 0) << roster;

    const std::string table = platform::read_file(folder_ + "/out.csv").value_or("");
    const std::regex row("\n\"[A-Za-z]");  // cells hold line breaks too
    EXPECT_EQ(std::distance(std::sregex_iterator(table.begin(), table.end(), row), {}), 2) << table;
    EXPECT_NE(table.find("has submitted no file", table.find("Ben Li")), std::string::npos)
        << table;
    EXPECT_EQ(table.find("not in the roster"), std::string::npos) << table;
    EXPECT_EQ(table.find("the submission contains"), std::string::npos) << table;
  }
  EXPECT_EQ(orrery(line + "list").status, 2) << "an output must not replace the roster";
  ASSERT_TRUE(platform::write_file(folder_ + "/list", "Ben Li\n"));
  EXPECT_NE(orrery(line + "out.csv").out.find("not in the roster"), std::string::npos);
  ASSERT_TRUE(platform::write_file(folder_ + "/list", "\n"));
  EXPECT_NE(orrery(line + "out.csv").err.find("this is no roster"), std::string::npos);
}

TEST_F(Teacher, FeedbackForProgramsUsesMoodlesFolderLayoutToo) {
  const std::string all = folder_ + "/all/";
  const std::string anna = all + "Anna Smith_12_assignsubmission_file";
  fs::create_directories(all);
  fs::copy(ORRERY_SOURCE_DIR "/labs/21-it-answers/hand-out/python", anna);

  const ProcessResult result = orrery("grade 21 --class " + all + " --moodle " + folder_ +
                                      "/moodle.csv --feedback " + folder_ + "/back");

  EXPECT_EQ(result.status, 0) << result.err;
  const std::string moodle = platform::read_file(folder_ + "/moodle.csv").value_or("");
  EXPECT_NE(moodle.find("\r\nParticipant 12,\"Anna Smith\","), std::string::npos) << moodle;
  const std::string page =
      platform::read_file(folder_ + "/back/Anna Smith_12_assignsubmission_file/feedback.html")
          .value_or("");
  EXPECT_NE(page.find("<h2>program</h2>"), std::string::npos) << page;
}

}  // namespace
}  // namespace orrery
