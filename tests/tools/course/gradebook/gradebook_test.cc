// Tests reading submissions as learning platforms export them, and writing grades as they import them.
#include "course/gradebook/gradebook.h"

#include <filesystem>
#include <sys/stat.h>
#include <unistd.h>

#include <gtest/gtest.h>

#include "base/json.h"
#include "base/text.h"
#include "course/authoring/zip_writer.h"
#include "course/function_grader/unmodified_starter.h"
#include "course/gradebook/plagiarism.h"
#include "course/gradebook/submissions.h"
#include "course/gradebook/test_reports.h"
#include "platform/files.h"

namespace orrery::course {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kRecord = "{\"first-watch 1 lines\": \"put a 1\\n\"}";
constexpr std::string_view kOldScript = "# Part 1\nput a 1\n";

std::optional<Owner> owner_of(std::string_view path) {
  const auto file = read_platform({std::string(path)}).files.front();
  return file ? std::optional(file->owner) : std::nullopt;
}

TEST(Platform, AttributesEachFileToItsStudent) {
  const auto is = [](std::string_view path) {
    const auto owner = owner_of(path);
    return owner ? text("{}|{}|{}|{}", static_cast<int>(owner->platform), owner->name, owner->id,
                        owner->place)
                 : "";
  };
  // Moodle since 4.1, before it, without folders, and with the account's name before the person's.
  EXPECT_EQ(is("Anna Smith_12_assignsubmission_file/vote.cc"),
            "1|Anna Smith|12|Anna Smith_12_assignsubmission_file/");
  EXPECT_EQ(is("Anna Smith_12_assignsubmission_file_/sub/vote.cc"),
            "1|Anna Smith|12|Anna Smith_12_assignsubmission_file/");
  EXPECT_EQ(is("Anna Smith_12_assignsubmission_file_my_vote.cc"),
            "1|Anna Smith|12|Anna Smith_12_assignsubmission_file/");
  EXPECT_EQ(is("asmith_Anna Smith_12_assignsubmission_onlinetext/onlinetext.html"),
            "1|asmith Anna Smith|12|asmith_Anna Smith_12_assignsubmission_onlinetext/");
  // Canvas, in time, late, and with hidden names.
  EXPECT_EQ(is("smithanna_12_345_vote-1.cc"), "2|smithanna|12|smithanna_12_345_");
  EXPECT_EQ(is("smithanna_LATE_12_345_my_vote.cc"), "2|smithanna|12|smithanna_LATE_12_345_");
  EXPECT_EQ(is("anon_x1y2z_345_vote.cc"), "2|x1y2z||anon_x1y2z_345_");
  EXPECT_EQ(is("LATE_anon_x1y2z_345_vote.cc"), "2|x1y2z||LATE_anon_x1y2z_345_");
  EXPECT_EQ(is("smithanna_12_345_my lab.zip/lab_1/vote.cc"), "2|smithanna|12|smithanna_12_345_");
  EXPECT_EQ(is("my_12_345_notes/vote.cc"), "");
  EXPECT_EQ(is("Lab 1/Submissions/Smith_Anna_asmith_345/vote.cc"),
            "3|Smith Anna|345|multi_feedback/Smith_Anna_asmith_345/");
  EXPECT_EQ(is("anna/course.json"), "");
  EXPECT_EQ(is("my_lab_1.json"), "");
  EXPECT_EQ(is("group_1_12_900_course.json"), "2|group_1|12|group_1_12_900_");
  EXPECT_EQ(is("smith_12_900_2026_lab.json"), "2|smith|12|smith_12_900_");
  EXPECT_EQ(is("o_brien_LATE_14_text.html"), "2|o_brien|14|o_brien_LATE_14_");
  EXPECT_EQ(is("team_7_14_text.html"), "2|team_7|14|team_7_14_");
  EXPECT_EQ(read_platform({"smithanna_12_345_my_vote.cc"}).files[0]->own_path, "my_vote.cc");
}

class SubmittedFiles : public testing::Test {
 protected:
  SubmittedFiles() : home_(testing::TempDir() + text("orrery-hand-ins-{}/", ::getpid())) {
    fs::remove_all(home_);
  }

  ~SubmittedFiles() override { fs::remove_all(home_); }

  void write(const std::string& name, std::string_view bytes) const {
    fs::create_directories((home_ + name).substr(0, (home_ + name).rfind('/')));
    ASSERT_TRUE(platform::write_file(home_ + name, bytes));
  }

  // "anna: 1 record, 1 function; ..."
  std::string found(const std::string& place = "") const {
    const auto all = read_download(home_ + place, {.function = "vote.cc", .lab_names = {"voting"}});
    if (!all) return all.error().detail;
    std::string out;
    for (const StudentSubmission& one : all->students) {
      out += text("{}: {} {}\n", one.owner.name, one.records.size(), one.functions.size());
      for (const std::string& why : one.unread) out += "  " + why + "\n";
    }
    for (const std::string& why : all->unassigned) out += "nobody's: " + why + "\n";
    return out;
  }

  // Each file is a record. Returns "name#id" of each student.
  std::string students_of(const std::vector<std::string>& paths) const {
    fs::remove_all(home_);
    for (const std::string& path : paths) write(path, kRecord);
    const auto all = read_download(home_, {.lab_names = {"first-watch"}});
    std::vector<std::string> out;
    for (const StudentSubmission& one : all->students) {
      out.push_back(one.owner.name + (one.owner.id.empty() ? "" : "#" + one.owner.id));
    }
    return joined(out, ", ");
  }

  std::string home_;
};

TEST_F(SubmittedFiles, OfOtherLabsNeverBecomeStudents) {
  const auto record_for = [](std::string_view lab) { return text("# Lab: {}\nput a 1\n", lab); };
  write("anna/course.record", record_for("voting"));
  write("anna/mvcc.record", record_for("revisions"));
  write("anna/vote.cc", "void on_vote_request();");
  write("anna/search.cc", "Turn turn_at();");
  write("anna/compaction.cpp", "void KeyIndex::survivors();");
  write("anna/mine/start", "./node");
  write("anna/mine/node.cc", "int main();");
  write("ben-lab3.record", record_for("voting"));
  write("ben-lab13.record", record_for("revisions"));
  write("carla.record", record_for("revisions"));
  write("survivors.cc", "void KeyIndex::survivors();");

  const auto all = read_download(
      home_, {.function = "vote.cc", .lab = "voting", .lab_names = {"voting", "revisions"}});

  std::vector<std::string> rows;
  for (const StudentSubmission& one : all.value().students)
    rows.push_back(text("{} {}", one.owner.name, one.functions.size()));
  EXPECT_EQ(joined(rows, ", "), "anna 1, ben-lab3 0, carla 0");
  EXPECT_EQ(joined(all->unassigned, "; "),
            "ben-lab13.record: it belongs to another lab; survivors.cc: it belongs to another lab");
}

TEST_F(SubmittedFiles, AreRecognizedByTheirContent) {
  write("anna.json", kRecord);
  write("anna.cc", "int x;");
  write("ben/course.json.txt", kRecord);
  write("ben/vote (1).cpp", "int x;");
  write("carla.txt", kOldScript);
  write("dora/vote.cc.txt", "#include \"raft/election.h\"\n");
  write("emil/course.json", kRecord);
  write("emil/course (1).json", kRecord);
  write("emil/.DS_Store", "x");

  EXPECT_EQ(found(), "anna: 1 1\nben: 1 1\ncarla: 1 0\ndora: 0 1\nemil: 2 0\n");
}

TEST_F(SubmittedFiles, AnUnrecognizedFileIsReportedWithTheReason) {
  write("anna/report.pdf", "%PDF");
  write("anna/course.json", "\n");
  write("anna/empty.txt", "");
  write("ben/run.orrery", "orrery 1\nrelease 0.1.0\n");
  write("carla.7z", "7z\xbc\xaf\x27\x1c....");

  EXPECT_EQ(
      found(),
      "anna: 0 0\n"
      "  anna/course.json: it is empty\n"
      "  anna/empty.txt: it is empty\n"
      "  anna/report.pdf: it is neither a lab record nor vote.cc\n"
      "ben: 0 0\n"
      "  ben/run.orrery: it is a saved run; expected the lab record, "
      "~/.local/share/orrery/course.json\n"
      "carla.7z: 0 0\n"
      "  carla.7z: this archive format cannot be read directly; unpack it first, with `7z x`\n");
}

TEST_F(SubmittedFiles, ArchivesInArchivesAreOpened) {
  const std::string inner = zip_of({{"lab/course.json", std::string(kRecord)},
                                    {"__MACOSX/lab/._course.json", "x"},
                                    {"lab/vote.cc", "int x;"}});
  const std::string all =
      zip_of({{"Anna Smith_12_assignsubmission_file/my lab.zip", inner},
              {"Ben Li_13_assignsubmission_file/course.json", std::string(kRecord)},
              {"Carla Roe_14_assignsubmission_onlinetext/onlinetext.html",
               "<p># Part 1</p><p>put a &quot;1 2&quot;<br></p>"}});
  write("CS101-Lab 1-99.zip", all);

  const std::string expected = "Anna Smith: 1 1\nBen Li: 1 0\nCarla Roe: 1 0\n";
  EXPECT_EQ(found("CS101-Lab 1-99.zip"), expected);
  EXPECT_EQ(found(), expected) << "in a folder, too";
}

TEST_F(SubmittedFiles, ADamagedFileInAnArchiveIsReportedAndTheOthersAreStillRead) {
  std::string all = zip_of({{"anna/course.json", std::string(kRecord)},
                            {"ben/course.json", std::string(kRecord)},
                            {"ben/vote.cc", "int damaged;"}});
  all[all.rfind("PK\x07\x08") - 4] ^= 1;  // in the last file's compressed bytes
  write("all.zip", all);
  EXPECT_EQ(found("all.zip"),
            "anna: 1 0\n"
            "ben: 1 0\n"
            "  ben/vote.cc: the archive is damaged or truncated\n");
}

TEST_F(SubmittedFiles, ADeeplyNestedRecordOrANamedPipeDoesNotStopTheOthersFromBeingRead) {
  write("anna.json", kRecord);
  write("ben.json", R"({"x":)" + std::string(200'000, '[') + std::string(200'000, ']') + "}");
  ASSERT_EQ(::mkfifo((home_ + "/carla.json").c_str(), 0600), 0);

  EXPECT_EQ(found(), "anna: 1 0\nben: 1 0\n");
}

TEST_F(SubmittedFiles, ASymlinkLoopIsNotFollowed) {
  write("anna/.local/share/orrery/course.json", kRecord);
  write("ben/course.json", kRecord);
  fs::create_directory_symlink(home_ + "anna", home_ + "anna/again");
  EXPECT_EQ(found(), "anna: 1 0\nben: 1 0\n");
}

TEST_F(SubmittedFiles, ALinkOutOfASubmissionIsNotFollowed) {
  write("key/course.json", kRecord);
  write("class/anna/vote.cc", "int x;");
  fs::create_symlink(home_ + "key/course.json", home_ + "class/anna/course.json");
  fs::create_directory_symlink(home_ + "key", home_ + "class/ben");
  EXPECT_EQ(found("class"),
            "anna: 0 1\n"
            "  anna/course.json: it is a link to a file outside the submission\n"
            "ben: 1 0\n");
}

TEST_F(SubmittedFiles, AWrapperFolderIsNotTakenForAStudent) {
  write("all/hand-ins/anna/course.json", kRecord);
  write("all/hand-ins/ben/course.json", kRecord);
  EXPECT_EQ(found(), "anna: 1 0\nben: 1 0\n");
  fs::remove_all(home_ + "all/hand-ins/ben");
  EXPECT_EQ(found(), "anna: 1 0\n");
  EXPECT_NE(found("nothing").find("expected a directory or archive"), std::string::npos);
}

TEST_F(SubmittedFiles, StudentsAreParsedFromIliasFolderNamesEvenWithMangledLetters) {
  const std::string in = "VS_WS26_Blatt_12/Abgaben/";
  EXPECT_EQ(students_of({in + "Y__lmaz_Ali_ayilmaz_346/course.json",
                         in + "Petrovi___Ana_ap_348/my_first_lab_11/course.json",
                         in + "___________wang_349/course.json", in + "Li_Wei_wli_350/course.json",
                         in + "Li_Wei_wli2_351/course.json"}),
            "Li Wei (350)#350, Li Wei (351)#351, Petrovi__ Ana#348, Y__lmaz Ali#346, wang#349");
  EXPECT_EQ(students_of({"Lab/Submissions/Team 5/Smith_Anna_as_345/course.json",
                         "Lab/Submissions/Team 5/Li_Ben_bl_346/course.json"}),
            "Li Ben#346, Smith Anna#345");
  write("Lab/Lab.xlsx", "cells");
  EXPECT_TRUE(
      found().ends_with("nobody's: Lab/Lab.xlsx: it is neither a lab record nor vote.cc\n"));
}

TEST_F(SubmittedFiles, ANameThatResemblesAnLmsPatternMergesNoStudents) {
  EXPECT_EQ(students_of({"ds_2026_lab_11/anna.json", "ds_2026_lab_11/ben.json"}), "anna, ben");
  EXPECT_EQ(students_of({"lab_1_2_anna.json", "lab_1_2_ben.json"}), "lab_1_2_anna, lab_1_2_ben");
  EXPECT_EQ(students_of({"ds_26_1_anna.json", "ds_26_2_ben.json"}), "ds_26_1_anna, ds_26_2_ben");
  EXPECT_EQ(students_of({"anna/my_first_lab_11/course.json", "ben/my_first_lab_11/course.json"}),
            "anna, ben");
  EXPECT_EQ(students_of({"anna/lab_1_2_x.json", "ben/lab_1_3_x.json"}), "anna, ben");
  EXPECT_EQ(students_of({"anna_12_900_lab.zip/my_first_lab_11/course.json",
                         "ben_13_901_lab.zip/my_first_lab_11/course.json"}),
            "anna#12, ben#13");
}

TEST_F(SubmittedFiles, AmbiguousNumbersInACanvasFileNameAreResolvedUsingTheOtherFiles) {
  EXPECT_EQ(students_of({"owls_3_5120_88001_course.json", "li_5121_88002_1_course.json",
                         "roe_5122_88003_course.json"}),
            "li#5121, owls_3#5120, roe#5122");
}

TEST_F(SubmittedFiles, ACanvasTextEntryIsReadWithoutItsHeading) {
  write("anna_14_text.html",
        text("<html><head><title>Lab 1: Anna</title></head>\n<body>\n<h1>Lab 1: Anna</h1>\n"
             "<div><p>{}</p></div></body></html>",
             kRecord));
  EXPECT_EQ(found(), "anna: 1 0\n");
}

TEST_F(SubmittedFiles, AFolderWithSeveralStudentsRecordsIsSplitIntoOneSubmissionEach) {
  EXPECT_EQ(students_of({"monday/anna.json", "monday/ben/course.json", "friday/carla.json"}),
            "friday/carla, monday/anna, monday/ben");
  EXPECT_EQ(students_of({"anna-ben/anna.json", "anna-ben/ben.json", "dora/course.json"}),
            "anna-ben/anna, anna-ben/ben, dora");
  EXPECT_EQ(students_of({"a/4711.json", "a/4712.json", "b/course.json"}), "a/4711, a/4712, b");
  EXPECT_EQ(students_of({"anna/anna.json", "anna/course.json", "ben/old/course.json",
                         "ben/first-watch (2).json"}),
            "anna, ben");
  write("anna/carla.json", "{ damaged");
  EXPECT_NE(found().find("anna/carla: 1 0\n"), std::string::npos) << found();
}

TEST_F(SubmittedFiles, RecordsOfTwoStudentsAreNeverMerged) {
  const std::string in = "Owls_5_assignsubmission_file/";
  write(in + "course.json", R"({"student": "anna", "voting 1 lines": "step\n"})");
  write(in + "course (1).json", R"({"student": "ben", "voting 1 lines": "step\n"})");
  write(in + "vote.cc", "int x;");
  const auto all = read_download(home_, {.function = "vote.cc"});
  ASSERT_EQ(all->students.size(), 2U);
  for (const StudentSubmission& one : all->students) {
    EXPECT_EQ(one.records.size() + one.functions.size(), 2U);
    EXPECT_EQ(one.owner.id, "") << "the group's number is no participant's";
  }
  EXPECT_EQ(all->students[1].owner.name, "Owls (ben)");
}

TEST_F(SubmittedFiles, AProgramIsCollectedFromAZipOrFromSeparatelyUploadedFiles) {
  const NamedFiles program{{"mine/start", "python3 node.py\n"}, {"mine/node.py", "pass\n"}};
  write("all.zip", zip_of({{"anna_12_900_mine.zip", zip_of(program)},
                           {"ben_13_901_start-1.txt", "python3 node.py\n"},
                           {"ben_13_902_node-2.py", "pass\n"}}));
  const auto all = read_download(home_ + "all.zip", {.has_program = true});
  ASSERT_EQ(all->students.size(), 2U);
  for (const StudentSubmission& one : all->students) {
    ASSERT_EQ(one.programs.size(), 1U) << one.owner.name;
    EXPECT_EQ(platform::names_in(one.programs[0].folder),
              (std::vector<std::string>{"node.py", "start"}));
    EXPECT_TRUE(one.unread.empty());
  }
}

CohortRow row(const std::string& name, const std::string& student, std::size_t points,
              const std::string& typed) {
  return {
      .name = name,
      .student = student,
      .error = {},
      .parts = {{.points = points, .max_points = 3, .lost = "It is not so.\n", .typed = typed}}};
}

TEST(Gradebook, ForMoodleSubmissionsIsAGradingWorksheet) {
  std::vector<CohortRow> rows{row("Anna Smith", "anna@example.org", 2, ""),
                              row("Ben Li", "", 3, ""), row("carla", "", 3, "")};
  rows[0].parts[0].lost = "n1's \"term\" < 2\\\n";
  rows[1].error = "its record can't be read";
  const std::vector<Owner> owners{*owner_of("Anna Smith_12_assignsubmission_file/a"),
                                  *owner_of("Ben Li_13_assignsubmission_file/a"),
                                  {.name = "carla"}};
  const Gradebook book = moodle_gradebook(rows, owners);
  // Comments are HTML there. Who has no points hears why, and keeps earlier ones.
  EXPECT_EQ(book.csv,
            "Identifier,Full name,Grade,Maximum Grade,Last modified (grade),Feedback comments\r\n"
            "Participant 12,\"Anna Smith\",2,3,-,\"Part 1: 2 of 3<br>n1's &quot;term&quot; &lt; "
            "2&#92;\"\r\n"
            "Participant 13,\"Ben Li\",,3,-,\"its record can't be read<br>Part 1: 3 of 3<br>It is "
            "not so.\"\r\n");
  EXPECT_EQ(book.left_out,
            std::vector<std::string>{"carla: the file names contain no Moodle participant ID"});
}

// There a row without an address belongs to the student above it.
TEST(Gradebook, ForOtherSubmissionsUsesOneIdentifierColumn) {
  std::vector<CohortRow> rows{row("anna", "anna@example.org", 2, ""), row("ben", "4711", 3, ""),
                              row("carla", "c@example.org", 1, ""), row("dora", "Dora (4)", 1, "")};
  rows[2].error = "its record can't be read";
  const std::vector<Owner> owners(4);
  const Gradebook book = moodle_gradebook(rows, owners);
  EXPECT_EQ(book.csv,
            "Email address,Full name,Grade,Maximum Grade,Feedback comments\r\n"
            "\"anna@example.org\",\"anna\",2,3,\"Part 1: 2 of 3<br>It is not so.\"\r\n"
            "\"c@example.org\",\"carla\",,3,\"its record can't be read<br>Part 1: 1 of 3<br>It is "
            "not so.\"\r\n");
  EXPECT_EQ(book.left_out, (std::vector<std::string>{"ben: the record has no e-mail address",
                                                     "dora: the record has no e-mail address"}));
  rows[0].student = "4710";
  rows[2] = row("carla", "4712", 1, "");
  EXPECT_TRUE(moodle_gradebook(rows, owners).csv.starts_with("ID number,")) << "most have that";
}

// An empty cell takes earlier points away.
TEST(Gradebook, ForCanvasListsOnlyGradedStudents) {
  std::vector<CohortRow> rows{row("smithanna", "anna@example.org", 2, ""),
                              row("ben", "4711", 3, ""), row("carla", "", 3, "")};
  rows[2].error = "the submission contains nothing that can be graded";
  const std::vector<Owner> owners{*owner_of("smithanna_12_345_a.json"), {.name = "ben"}, {}};
  const Gradebook book = canvas_gradebook("Lab 1: the first watch", rows, owners);
  EXPECT_EQ(book.csv,
            "Student,ID,SIS User ID,SIS Login ID,Section,\"Lab 1: the first watch\"\r\n"
            "    Points Possible,,,,,3\r\n"
            "\"smithanna\",12,,\"anna@example.org\",,2\r\n"
            "\"ben\",,\"4711\",,,3\r\n");
  EXPECT_EQ(book.left_out,
            std::vector<std::string>{"carla: the submission contains nothing that can be graded"});
}

TEST(Gradebook, WarnsOfRowsThatAnImportCouldGiveToTheWrongStudent) {
  const std::vector<CohortRow> rows{row("anna", "a@example.org", 2, ""),
                                    row("ben", "a@example.org", 3, ""), row("carla", "", 3, "")};
  const Gradebook canvas = canvas_gradebook("Lab", rows, std::vector<Owner>(3));
  EXPECT_EQ(canvas.left_out.size(), 2U);
  ASSERT_EQ(canvas.warnings.size(), 1U);
  EXPECT_TRUE(canvas.warnings[0].starts_with("carla: the row has no Canvas ID"));
  EXPECT_EQ(moodle_gradebook(rows, std::vector<Owner>(3)).left_out.size(), 3U);
}

TEST(TestReports, GradescopeAndJUnitReportsListEachCheckAndEscapeStudentOutput) {
  CohortRow one = row("<anna>", "", 2, "");
  one.parts.push_back({.function = "program",
                       .points = 1,
                       .max_points = 5,
                       .checks = {{"Starts", 1, 1}, {"Elects", 0, 4, "it said \x1b]]>\xff"}}});
  const CohortRow back = row_in(to_line(one)).value();
  const Json results = parse_json(gradescope_results(back));
  EXPECT_EQ(json_count(results, "score"), 3U);
  ASSERT_EQ(results.at("tests").size(), 3U);
  EXPECT_EQ(json_string_field(results.at("tests").at(2), "name"), "program: Elects");
  EXPECT_EQ(json_count(results.at("tests").at(2), "max_score"), 4U);
  const std::string xml = junit_report("Lab", {one});
  EXPECT_NE(xml.find(R"x(name="Lab (&lt;anna&gt;)" tests="3" failures="2" errors="0")x"),
            std::string::npos)
      << xml;
  EXPECT_NE(xml.find(">it said \ufffd]]&gt;\ufffd</failure>"), std::string::npos) << xml;
}

TEST(Plagiarism, SimilarSubmissionsAreReportedOncePerGroup) {
  std::string own;
  for (int i = 0; i < 8; ++i) own += text("put my-{} 1\n", i);
  std::vector<CohortRow> rows;
  rows.reserve(100);
  for (int i = 0; i < 100; ++i) rows.push_back(row(text("s{}", i), "anna", 3, i < 10 ? own : ""));
  rows[20].code = rows[21].code = "same";
  const std::vector<SimilarSubmissions> groups = alike_in(rows, "");
  ASSERT_EQ(groups.size(), 3U);
  EXPECT_EQ(groups[0].members.size(), 10U);
  EXPECT_EQ(groups[1].members.size(), 100U);
  EXPECT_EQ(groups[2].members, (std::vector<std::size_t>{20, 21}));
}

TEST(Plagiarism, SubmissionsThatShareRareCommandsAreReportedAsAPair) {
  const std::string lab = "put hello world1\nsettle\n";
  std::vector<CohortRow> rows;
  rows.reserve(20);
  for (int i = 0; i < 20; ++i) {
    rows.push_back(
        row(text("s{}", i), "", 3, text("put hello world1\nsettle\nshow logs\nput k{} 1\n", i)));
  }
  EXPECT_TRUE(alike_in(rows, lab).empty());
  std::string own;
  for (int i = 0; i < 8; ++i) own += text("put my-{} {}\n", i, i * i);
  rows[3].parts[0].typed += own;
  rows[7].parts[0].typed += own;

  const std::vector<SimilarSubmissions> pairs = alike_in(rows, lab);

  ASSERT_EQ(pairs.size(), 1U);
  EXPECT_EQ(pairs[0].members, (std::vector<std::size_t>{3, 7}));
  EXPECT_NE(describe_similarities(pairs, rows).find("s3 and s7 have 8 lines in common"),
            std::string::npos)
      << describe_similarities(pairs, rows);
  EXPECT_NE(html_of(pairs, rows).find("<mark>put my-1 1</mark>"), std::string::npos);
  // A solution that every student has found identifies none of them.
  for (CohortRow& one : rows) one.parts[0].typed = own;
  EXPECT_TRUE(alike_in(rows, lab).empty());
  rows.resize(2);
  EXPECT_EQ(alike_in(rows, lab).front().what, "identical commands throughout")
      << "of two nobody can say what is rare";
}

TEST(Plagiarism, ACopiedRecordNamesItsOriginalStudent) {
  const std::vector<CohortRow> rows{row("Anna", "anna@example.org", 3, "step\n"),
                                    row("Ben", "", 3, "step\n"), row("Emil", "", 3, "step\n"),
                                    row("Carla", "anna@example.org", 3, "step\n")};
  const std::vector<SimilarSubmissions> pairs = alike_in(rows, "step\n");
  ASSERT_EQ(pairs.size(), 1U);
  EXPECT_NE(describe_similarities(pairs, rows)
                .find("Anna and Carla have both submitted a record of anna@example.org."),
            std::string::npos)
      << describe_similarities(pairs, rows);
}

TEST(UnmodifiedStarter, IgnoresCommentsAndWhitespaceButNotCode) {
  const std::string given = "// Write it here.\nint one() {\n  return 0;  // yours\n}\n";
  EXPECT_TRUE(function_grader::is_untouched(given, given));
  EXPECT_TRUE(function_grader::is_untouched("/* Anna */\r\nint one() { return 0; }\r\n", given));
  EXPECT_FALSE(function_grader::is_untouched("int one() { return 1; }", given));
  EXPECT_FALSE(
      function_grader::is_untouched("const char* a = \"// x\";", "const char* a = \"// y\";"));
}

TEST(UnmodifiedStarter, OfAnEarlierReleaseIsStillRecognized) {
  const auto with_test = [](const std::string& test) {
    return "#include \"server/lanes/apply/save_index.h\"\n// Fix it.\nnamespace orrery::server {\n"
           "bool must_save_index(const EndingEntry& entry, const switches::BugSet& /*bugs*/) {\n"
           "  return " +
           test + ";\n}\n}\n";
  };
  EXPECT_TRUE(function_grader::is_earlier_starter(with_test("entry.changed_keys > 0")));
  EXPECT_FALSE(function_grader::is_earlier_starter(with_test("true")));
}

}  // namespace
}  // namespace orrery::course
