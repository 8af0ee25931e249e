// Tests reading submissions as learning platforms export them, and writing grades as they import them.
#include "course/gradebook/gradebook.h"

#include <filesystem>
#include <unistd.h>

#include <gtest/gtest.h>

#include "base/text.h"
#include "course/authoring/zip_writer.h"
#include "course/function_grader/unmodified_starter.h"
#include "course/gradebook/plagiarism.h"
#include "course/gradebook/submissions.h"
#include "platform/files.h"

namespace orrery::lab {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kRecord = "{\"first-watch 1 lines\": \"put a 1\\n\"}";
constexpr std::string_view kOldScript = "# Part 1\nput a 1\n";

TEST(Platform, SaysWhoseAFileIs) {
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
  EXPECT_EQ(own_name("smithanna_12_345_my_vote.cc"), "my_vote.cc");
  EXPECT_EQ(own_name("anna/vote.cc"), "vote.cc");
}

class HandIns : public testing::Test {
 protected:
  HandIns() : home_(testing::TempDir() + text("orrery-hand-ins-{}/", ::getpid())) {
    fs::remove_all(home_);
  }

  ~HandIns() override { fs::remove_all(home_); }

  void write(const std::string& name, std::string_view bytes) const {
    fs::create_directories((home_ + name).substr(0, (home_ + name).rfind('/')));
    ASSERT_TRUE(platform::write_file(home_ + name, bytes));
  }

  // "anna: 1 record, 1 function; ..."
  std::string found(const std::string& place = "") const {
    const auto all = hand_ins_of(home_ + place, "vote.cc");
    if (!all) return all.error().detail;
    std::string out;
    for (const StudentSubmission& one : *all) {
      out += text("{}: {} {}\n", one.owner.name, one.records.size(), one.functions.size());
      for (const std::string& why : one.unread) out += "  " + why + "\n";
    }
    return out;
  }

  std::string home_;
};

TEST_F(HandIns, AreKnownByWhatStandsInThem) {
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

TEST_F(HandIns, WhateverIsNeitherIsNamedWithTheReason) {
  write("anna/report.pdf", "%PDF");
  write("anna/course.json", "\n");
  write("anna/empty.txt", "");
  write("ben/run.orrery", "orrery 1\nrelease 0.1.0\n");
  write("carla.7z", "7z\xbc\xaf\x27\x1c....");

  EXPECT_EQ(found(),
            "anna: 0 0\n"
            "  anna/course.json: it is empty\n"
            "  anna/empty.txt: it is empty\n"
            "  anna/report.pdf: it is neither a lab record nor vote.cc\n"
            "ben: 0 0\n"
            "  ben/run.orrery: it is a saved run; expected the lab record, "
            "~/.local/share/orrery/course.json\n"
            "carla.7z: 0 0\n"
            "  carla.7z: unpack it first, with `7z x`\n");
}

TEST_F(HandIns, ArchivesInArchivesAreOpened) {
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

TEST_F(HandIns, WhatIsDamagedInAnArchiveIsNamedAndTheRestCounts) {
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

TEST_F(HandIns, ALinkThatLeadsBackIsNotFollowed) {
  write("anna/.local/share/orrery/course.json", kRecord);
  write("ben/course.json", kRecord);
  fs::create_directory_symlink(home_ + "anna", home_ + "anna/again");
  EXPECT_EQ(found(), "anna: 1 0\nben: 1 0\n");
}

TEST_F(HandIns, ALinkOutOfASubmissionIsNotFollowed) {
  write("key/course.json", kRecord);
  write("class/anna/vote.cc", "int x;");
  fs::create_symlink(home_ + "key/course.json", home_ + "class/anna/course.json");
  fs::create_directory_symlink(home_ + "key", home_ + "class/ben");
  EXPECT_EQ(found("class"),
            "anna: 0 1\n"
            "  anna/course.json: it is a link to a file outside the submission\n"
            "ben: 1 0\n");
}

TEST_F(HandIns, AFolderAroundAllOfThemIsNobodys) {
  write("all/hand-ins/anna/course.json", kRecord);
  write("all/hand-ins/ben/course.json", kRecord);
  EXPECT_EQ(found(), "anna: 1 0\nben: 1 0\n");
  fs::remove_all(home_ + "all/hand-ins/ben");
  EXPECT_EQ(found(), "anna: 1 0\n");
  EXPECT_NE(found("nothing").find("expected a directory or archive"), std::string::npos);
}

CohortRow row(const std::string& name, const std::string& student, std::size_t points,
              const std::string& typed) {
  return {.name = name,
          .student = student,
          .trouble = {},
          .parts = {{.points = points, .most = 3, .lost = "It is not so.\n", .typed = typed}}};
}

TEST(Gradebook, OfMoodlesFilesIsItsWorksheet) {
  std::vector<CohortRow> rows{row("Anna Smith", "anna@example.org", 2, ""),
                              row("Ben Li", "", 3, ""), row("carla", "", 3, "")};
  rows[0].parts[0].lost = "n1's \"term\" < 2\\\n";
  rows[1].trouble = "its record can't be read";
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
TEST(Gradebook, OfOtherFilesHasOneColumnThatSaysWhose) {
  std::vector<CohortRow> rows{row("anna", "anna@example.org", 2, ""), row("ben", "4711", 3, ""),
                              row("carla", "c@example.org", 1, ""), row("dora", "Dora (4)", 1, "")};
  rows[2].trouble = "its record can't be read";
  const std::vector<Owner> owners(4);
  const Gradebook book = moodle_gradebook(rows, owners);
  EXPECT_EQ(book.csv,
            "Email address,Full name,Grade,Maximum Grade,Feedback comments\r\n"
            "\"anna@example.org\",\"anna\",2,3,\"Part 1: 2 of 3<br>It is not so.\"\r\n");
  EXPECT_EQ(book.left_out, (std::vector<std::string>{"ben: the record has no e-mail address",
                                                     "carla: its record can't be read",
                                                     "dora: the record has no e-mail address"}));
  rows[0].student = "4710";
  rows[2] = row("carla", "4712", 1, "");
  EXPECT_TRUE(moodle_gradebook(rows, owners).csv.starts_with("ID number,")) << "most have that";
}

// An empty cell takes earlier points away.
TEST(Gradebook, OfCanvasHasOnlyWhoHasPoints) {
  std::vector<CohortRow> rows{row("smithanna", "anna@example.org", 2, ""),
                              row("ben", "4711", 3, ""), row("carla", "", 3, "")};
  rows[2].trouble = "the submission contains nothing that can be graded";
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

TEST(Copies, ArePairsThatShareWhatFewOthersHaveTyped) {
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
  EXPECT_EQ(pairs[0].one, 3U);
  EXPECT_EQ(pairs[0].other, 7U);
  EXPECT_NE(words_of(pairs, rows).find("s3 and s7 have 8 lines in common"), std::string::npos)
      << words_of(pairs, rows);
  EXPECT_NE(html_of(pairs, rows).find("<mark>put my-1 1</mark>"), std::string::npos);
  // A solution that every student has found identifies none of them.
  for (CohortRow& one : rows) one.parts[0].typed = own;
  EXPECT_TRUE(alike_in(rows, lab).empty());
  rows.resize(2);
  EXPECT_TRUE(alike_in(rows, lab).front().is_same) << "of two nobody can say what is rare";
}

TEST(Copies, ARecordThatWasHandedOnNamesItsStudent) {
  const std::vector<CohortRow> rows{row("Anna", "anna@example.org", 3, "step\n"),
                                    row("Ben", "", 3, "step\n"), row("Emil", "", 3, "step\n"),
                                    row("Carla", "anna@example.org", 3, "step\n")};
  const std::vector<SimilarSubmissions> pairs = alike_in(rows, "step\n");
  ASSERT_EQ(pairs.size(), 1U);
  EXPECT_NE(words_of(pairs, rows)
                .find("Anna and Carla have both submitted a record of anna@example.org."),
            std::string::npos)
      << words_of(pairs, rows);
}

TEST(Untouched, IsAFileInWhichNobodyHasWrittenCode) {
  const std::string given = "// Write it here.\nint one() {\n  return 0;  // yours\n}\n";
  EXPECT_TRUE(code::is_untouched(given, given));
  EXPECT_TRUE(code::is_untouched("/* Anna */\r\nint one() { return 0; }\r\n", given));
  EXPECT_FALSE(code::is_untouched("int one() { return 1; }", given));
  EXPECT_FALSE(code::is_untouched("const char* a = \"// x\";", "const char* a = \"// y\";"));
}

}  // namespace
}  // namespace orrery::lab
