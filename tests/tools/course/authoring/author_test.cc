// Tests the tools for lab authors and teachers: new labs, starter code, per-student worlds and the class table.
#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <set>
#include <unistd.h>

#include <gtest/gtest.h>

#include "base/text.h"
#include "course/authoring/check_lab.h"
#include "course/authoring/new_lab.h"
#include "course/authoring/starter_package.h"
#include "course/authoring/zip_writer.h"
#include "course/gradebook/class_table.h"
#include "course/lab_progress.h"
#include "course/lab_record.h"
#include "platform/archive/unpack.h"
#include "platform/destination.h"
#include "platform/files.h"
#include "platform/user_directories.h"
#include "session/student_variant.h"

namespace orrery::course {
namespace {

namespace fs = std::filesystem;

// In a folder of its own, with a lab that `make_lab` has written.
class Author : public testing::Test {
 protected:
  Author() : home_(testing::TempDir() + text("orrery-author-{}", ::getpid())) {
    fs::remove_all(home_);
    fs::create_directories(home_);
    fs::current_path(home_);
    ::setenv("XDG_DATA_HOME", home_.c_str(), 1);
    const auto made = make_lab("first-try");
    EXPECT_TRUE(made) << made.error().detail;
    const auto lab = find_lab("first-try");
    EXPECT_TRUE(lab) << lab.error().detail;
    if (lab) lab_ = *lab;
  }

  ~Author() override {
    ::unsetenv("XDG_DATA_HOME");
    fs::current_path("/");
    fs::remove_all(home_);
  }

  std::string home_;
  Lab lab_;
};

std::string all_of(const std::vector<std::string>& lines) {
  std::string out;
  for (const std::string& line : lines) out += line + "\n";
  return out;
}

TEST_F(Author, ANewLabPassesTheLabCheck) {
  const LabReport report = check_lab(lab_);
  EXPECT_TRUE(report.mistakes.empty()) << all_of(report.mistakes);
  EXPECT_EQ(report.parts, 2U);
}

TEST_F(Author, ANewLabNeedsAnUnusedValidNameAndGetsTheNextNumber) {
  EXPECT_FALSE(make_lab("first-try"));
  EXPECT_FALSE(make_lab("Mine!"));
  EXPECT_EQ(*make_lab("second"), "labs/35-second");
}

TEST_F(Author, ACustomLabDoesNotHideTheBuiltInLabs) {
  EXPECT_EQ(all_labs().size(), 34U);
  EXPECT_EQ(find_lab("34")->name, "first-try");
  // Release 0.1 numbered own labs from 1.
  fs::rename("labs/34-first-try", "labs/01-first-try");
  EXPECT_EQ(find_lab("1")->name, "first-watch");
  EXPECT_EQ(find_lab("first-try")->folder, "labs/01-first-try");
}

TEST_F(Author, AnErrorNamesItsLine) {
  const std::string script = *platform::read_file(lab_.scenario());
  std::string broken_script = script;
  broken_script.replace(broken_script.find("m.status == up"), 14, "m.status == down");
  ASSERT_TRUE(platform::write_file(lab_.scenario(), broken_script));
  const LabReport report = check_lab(lab_);
  ASSERT_FALSE(report.mistakes.empty());
  EXPECT_NE(report.mistakes.front().find("scenario.crank:"), std::string::npos);
  EXPECT_NE(report.mistakes.front().find("m.status == down"), std::string::npos)
      << report.mistakes.front();
}

TEST_F(Author, ALabCanBeInAnotherLanguage) {
  ASSERT_TRUE(platform::write_file(
      lab_.text(),
      "# \xc3\x9c"
      "bung 1: Wer f\xc3\xbchrt?\n\n## Teil 1: Der Erste f\xc3\xa4llt aus\n\nEin "
      "Verbund.\n\n## Teil 2: Schreiben\n\nMit `put`.\n"));
  const auto course = LabProgress::open(lab_.folder);
  ASSERT_TRUE(course);
  EXPECT_EQ(course->parts().front().name, "Der Erste f\xc3\xa4llt aus");
  EXPECT_EQ(course->parts().back().paragraphs, std::vector<std::string>{"Mit `put`."});
  EXPECT_TRUE(check_lab(lab_).mistakes.empty()) << all_of(check_lab(lab_).mistakes);
}

// Who forgets to hold n3's messages back has done another thing, and a goal must tell them apart.
TEST_F(Author, ASolutionLineThatNoGoalChecksIsReported) {
  const std::string script = *platform::read_file(lab_.scenario());
  EXPECT_TRUE(check_lab(lab_).notes.empty()) << all_of(check_lab(lab_).notes);
  std::string loose = script;
  constexpr std::string_view kNeedsIt = " and not n3.exists(\"hello\")";
  loose.erase(loose.find(kNeedsIt), kNeedsIt.size());
  ASSERT_TRUE(platform::write_file(lab_.scenario(), loose));

  const LabReport report = check_lab(lab_);

  ASSERT_EQ(report.notes.size(), 2U) << all_of(report.notes);
  EXPECT_NE(report.notes.front().find("`put hello world1` alone earns 2 of 2"), std::string::npos);
  EXPECT_NE(report.notes.back().find("part 2: a student who omits this line still gets all points"),
            std::string::npos)
      << report.notes.back();
}

TEST_F(Author, EachStudentGetsADifferentCluster) {
  std::set<std::string> leaders;
  std::set<Digest> worlds;
  for (const std::string student : {"anna", "ben", "carla", "dora", "emil", "fred"}) {
    auto course = LabProgress::open(lab_.folder, student);
    ASSERT_TRUE(course);
    ASSERT_NE(course->variation(), Variation()) << student;
    EXPECT_EQ(course->variation(), variation_for(lab_.scenario(), student, server::kServerModel));
    EXPECT_EQ(course->parts().size(), 2U);
    std::string output;
    ASSERT_TRUE(course->begin(1, [&](const LabScene& scene) {
      for (const script::Piece& piece : scene.outcome.pieces) output += piece.text;
    }));
    leaders.insert(output.substr(output.find("own. "), 7));
    worlds.insert(course->session().interpreter().world().digest());
  }
  EXPECT_EQ(worlds.size(), 6U);
  EXPECT_GT(leaders.size(), 1U);
}

TEST_F(Author, AStudentCopyHasNoAnswersAndItsPartsStartFromTheOriginalsStates) {
  ASSERT_TRUE(platform::make_folder(lab_.folder + "/key"));
  ASSERT_TRUE(platform::write_file(lab_.folder + "/key/vote.cc", "secret"));
  const auto files = starter_of(lab_, "anna");
  ASSERT_TRUE(files) << files.error().detail;
  std::string script;
  for (const auto& [name, bytes] : *files) {
    EXPECT_EQ(name.find("key"), std::string::npos);
    if (name == "scenario.crank") script = bytes;
  }
  EXPECT_EQ(script.find("\nrestart"), std::string::npos) << script;
  EXPECT_EQ(script.find("Two of three"), std::string::npos) << script;
  ASSERT_TRUE(platform::make_folder("given"));
  for (const auto& [name, bytes] : *files)
    ASSERT_TRUE(platform::write_file("given/" + name, bytes));
  EXPECT_EQ(student_in("given/scenario.crank"), "anna");
  auto given = LabProgress::open("given", "anna");
  auto whole = LabProgress::open(lab_.folder, "anna");
  ASSERT_TRUE(given && whole) << given.error().detail;
  for (std::size_t part = 0; part < 2; ++part) {
    ASSERT_TRUE(given->begin(part, [](const LabScene&) {}));
    ASSERT_TRUE(whole->begin(part, [](const LabScene&) {}));
    EXPECT_EQ(given->session().interpreter().world().digest(),
              whole->session().interpreter().world().digest());
    EXPECT_FALSE(given->parts()[part].task.has_solution);
    EXPECT_EQ(given->parts()[part].task.goals().size(), whole->parts()[part].task.goals().size());
  }
  EXPECT_EQ(zip_of(*files), zip_of(*starter_of(lab_, "anna")));
  EXPECT_EQ(zip_of(*files).substr(0, 4), "PK\x03\x04");
}

TEST_F(Author, AStudentCopyDoesNotRevealTheRightChoice) {
  ASSERT_TRUE(
      platform::write_file(lab_.scenario(),
                           "cluster 1\nquietly settle\ntask Write a.\n"
                           "ask At which revision is it?\n* 2 | n1.rev == 2\n* 3 | n1.rev == 3\n"
                           "= An empty store is at 1.\n\nput a 1\nreveal\n"
                           "goal n1.exists(\"a\")\n"));

  const auto files = starter_of(lab_, "");

  ASSERT_TRUE(files) << files.error().detail;
  const auto script =
      std::ranges::find(*files, "scenario.crank", [](const auto& one) { return one.first; });
  ASSERT_NE(script, files->end());
  EXPECT_NE(script->second.find("ask At which revision is it?\n* 2\n* 3\n\n"), std::string::npos)
      << script->second;
}

// units: bytes
TEST(Zip, FilesRoundTripThroughAnArchiveWithUtf8Names) {
  const NamedFiles files{{"lab.md", "# Lab 1"}, {"J\u00f6rg/vote.cc", "int one();"}, {"empty", ""}};
  const platform::TempDirectory scratch;
  const std::string zip = scratch.folder() + "/lab.zip";
  ASSERT_TRUE(FolderOrZip::named(zip)->write(files));

  const auto unpacked = platform::unpack(zip);

  ASSERT_TRUE(unpacked) << unpacked.error().detail;
  for (const auto& [name, bytes] : files) {
    EXPECT_EQ(platform::read_file(text("{}/{}", (*unpacked)->folder(), name)), bytes);
  }
  EXPECT_NE(zip_of({files[1]}).at(7) & 8, 0) << "the flag that says that names are UTF-8";
}

TEST_F(Author, AnOldRecordIsUsedUntilThereIsANewOne) {
  std::string output;
  EXPECT_TRUE(LabRecord::open_default("first", output)->commands_of(0).empty());
  ASSERT_TRUE(platform::make_folder("orrery/labs"));
  ASSERT_TRUE(platform::write_file("orrery/labs/first.crank", "# Part 1\nput a 1\nput a 2\n"));

  auto record = LabRecord::open_default("first", output);
  ASSERT_TRUE(record);
  EXPECT_EQ(record->commands_of(0).size(), 2U);
  record->begin(0);
  record->add("put a 3");
  ASSERT_TRUE(record->save());
  EXPECT_EQ(LabRecord::open_default("first", output)->commands_of(0).size(), 1U);
  EXPECT_EQ(output, "");
}

TEST_F(Author, AProgressFileKeepsEveryLabAndIsRenamedWhenDamaged) {
  std::string output;
  for (const std::string lab : {"first-watch", "first"}) {
    auto record = LabRecord::open_own("course.json", lab, output);
    ASSERT_TRUE(record);
    record->set_student("anna");
    record->begin(1);
    record->add("put hello \"" + lab + "\"");
    record->add("show me");
    record->reach();
    ASSERT_TRUE(record->save());
  }
  EXPECT_EQ(output, "");
  const auto back = LabRecord::open("course.json", "first-watch");
  ASSERT_TRUE(back);
  EXPECT_EQ(back->student(), "anna");
  EXPECT_EQ(back->commands_of(1).size(), 2U);
  EXPECT_EQ(back->part(1).hints, 1U);
  EXPECT_EQ(back->part(1).tried, 1U);
  EXPECT_TRUE(back->part(1).is_reached());
  EXPECT_TRUE(back->commands_of(0).empty());

  ASSERT_TRUE(platform::write_file("course.json", "{\"first 1 lines\": \"p"));
  EXPECT_FALSE(LabRecord::open("course.json", "first"));
  EXPECT_TRUE(LabRecord::open_own("course.json", "first", output));
  EXPECT_NE(output.find("course.json.damaged"), std::string::npos) << output;
  EXPECT_EQ(*platform::read_file("course.json.damaged"), "{\"first 1 lines\": \"p");
}

TEST(Cohort, StudentTextIsEscapedInCsvAndHtmlReports) {
  CohortRow row{.name = "=HYPERLINK(\"x\")",
                .student = "@anna",
                .error = {},
                .parts = {{.points = 1,
                           .max_points = 2,
                           .tried = 1,
                           .hints = 0,
                           .lost = "-1 is too few\n",
                           .typed = "+put <script>alert(1)</script> \"a\"\n"}}};
  const auto back = row_in(to_line(row));
  ASSERT_TRUE(back);
  EXPECT_EQ(csv_of({*back}), csv_of({row}));
  const std::string csv = csv_of({row});
  EXPECT_NE(csv.find("\"'=HYPERLINK(\"\"x\"\")\",\"'@anna\",1,2"), std::string::npos) << csv;
  EXPECT_TRUE(csv.starts_with("\ufeffsubmission,")) << "Excel needs it to read UTF-8";
  EXPECT_NE(csv.find("\"'-1 is"), std::string::npos);
  EXPECT_NE(csv.find("\"'+put"), std::string::npos);
  EXPECT_EQ(html_of("<b>", {row}).find("<script>"), std::string::npos);
  EXPECT_NE(html_of("<b>", {row}).find("<h1>&lt;b&gt;</h1>"), std::string::npos);
}

TEST(Cohort, AnHtmlReportCellIsStyledByFullPartialOrZeroPoints) {
  CohortRow row{.name = "anna", .student = {}, .error = {}, .parts = {}};
  for (const std::size_t points : {2U, 1U, 0U})
    row.parts.push_back({.points = points, .max_points = 2});

  const std::string page = html_of("Lab 1", {row});

  for (const char* cell : {"\"all\">2 of 2<", "\"some\">1 of 2<", "\"none\">0 of 2<"}) {
    EXPECT_NE(page.find(text("<td class={}", cell)), std::string::npos) << cell;
  }
}

}  // namespace
}  // namespace orrery::course
