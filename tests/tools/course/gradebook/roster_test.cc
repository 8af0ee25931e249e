// Tests that a roster gives one row for each student however it was saved, or a message that names the doubt.
#include "course/gradebook/roster.h"

#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/text.h"
#include "platform/files.h"
#include "platform/temp_directory.h"

namespace orrery::course {
namespace {

class Roster : public testing::Test {
 protected:
  // The names of the result's rows, after one student has submitted.
  std::string rows(const std::string& roster, const Owner& owner = {.name = "Anna Smith"}) {
    const std::string file = folder_.folder() + "/list";
    EXPECT_TRUE(platform::write_file(file, roster));
    download_ = {.platform = owner.platform, .students = {{.owner = owner}}};
    const auto notes = add_roster(download_, file, encoding_);
    if (!notes) return notes.error().detail;
    notes_ = joined(*notes, "\n") + download_.students.front().owner.doubt;
    std::vector<std::string> names;
    names.reserve(download_.students.size());
    for (const StudentSubmission& one : download_.students) names.push_back(one.owner.name);
    return joined(names, "|");
  }

  platform::TempDirectory folder_;
  Download download_;
  std::string notes_;
  std::string encoding_;
};

TEST_F(Roster, OnlyStudentsGetRows) {
  for (const char* roster : {
           "Systems 2026,\r\n,\r\nName,Email\r\nAnna Smith,a@x\r\nBob Li,b@x\r\n",
           "Students\nName\nAnna Smith\nBob Li\n2 students\n",
           "sep=;\nName;Email\nSmith, Anna;a@x\nBob Li;b@x\nTotal;2\n",
           "Student Name,Notes\nAnna Smith,\"late\n\"\"ill\"\"\"\nBob Li,a;b\n",
           "Nr.\tName\tVorname\n1\tSmith\tAnna\n2\tLi\tBob\n",
           "Last Name,First Name,Name\nSmith,Anna,Anna Smith\nLi,Bob,Bob Li\n",
           "Name,Tutor\nAnna Smith,Eve\nName,Tutor\nBob Li,Anna Smith\n",
           "Name,Email,Group\nAnna Smith,a@x,1\nBob Li,b@x,1\nBob Li,b@x,2\n",
           "Student,ID\n  Points Possible,\n\"Smith, Anna\",12\nBob Li,\n\"Student, Test\",9\n",
           "Anna Smith,a@x,Student\nBob Li,b@x,Student\n",
           "```csv\nName\n**Anna Smith**\nBob Li\n```\n",
           "Anna Smith <a@x>\nBob Li <b@x>\n",
           "| Name | Email |\n|---|---|\n| Anna Smith | a@x |\n| Bob Li | b@x |\n",
       }) {
    EXPECT_EQ(rows(roster), "Anna Smith|Bob Li") << roster;
  }
}

TEST_F(Roster, ANameIsFoundInAnySpelling) {
  const std::string jose = "Jos\u00e9 M\u00fcller";
  const std::vector<std::pair<std::string, std::string>> spellings{
      {jose, "M\u00dcLLER, JOS\u00c9"},
      {jose, "Jose\u0301 Mu\u0308ller"},
      {jose, "Jose Mueller"},
      {"\u0141ukasz O'Neil", "\u0141ukasz O\u2019Neil"},
      {"\u042e\u0440\u0438\u0438\u0306", "\u042e\u0420\u0418\u0419"},
      {"\u1100\u1175\u11b7", "\uae40"},
      {"smithanna", "Anna Smith"}};
  for (const auto& [submitted, listed] : spellings)
    EXPECT_EQ(rows("Name\r\n" + listed + "\r\n", {.name = submitted}), submitted);
}

TEST_F(Roster, AnEncodingIsGivenAndNeverGuessed) {
  using testing::HasSubstr;
  const std::string roster = "Name\r\nAnna Smith\r\nJos\xe9 M\xfcller\r\n";
  EXPECT_THAT(rows(roster), testing::AllOf(HasSubstr("list:3: "), HasSubstr("--roster-encoding")));
  EXPECT_EQ(rows(std::string("\xff\xfeL\0i\0\r\0\n\0", 10)), "Anna Smith|Li");
  encoding_ = "WINDOWS-1252";
  EXPECT_EQ(rows(roster), "Anna Smith|Jos\u00e9 M\u00fcller");
  encoding_ = "GBK";
  EXPECT_EQ(rows("Name\n\xd5\xc5\xce\xb0\n"), "Anna Smith|\u5f20\u4f1f");
  encoding_ = "WINDOWS";
  EXPECT_THAT(rows(roster), HasSubstr("not text in the encoding"));
}

TEST_F(Roster, SimilarStudentsKeepTheirOwnRows) {
  EXPECT_EQ(rows("Name\nAn L\u00ea\nAn Le\n", {.name = "An Le"}), "An Le|An L\u00ea");
  EXPECT_EQ(notes_, "");
  EXPECT_EQ(rows("Name,Email\nAnna Smith,a@x\nAnna Smith,b@x\n"),
            "Anna Smith|Anna Smith|Anna Smith");
  EXPECT_THAT(notes_, testing::HasSubstr("fits both"));
  EXPECT_EQ(download_.students.front().owner.listed, RosterIds());
}

TEST_F(Roster, AnotherPersonInAStudentsRowIsNotThatStudent) {
  for (const auto& [roster, tutor] : std::vector<std::pair<std::string, std::string>>{
           {"Name,Email,Tutor\nBob Li,b@x,Tutor One\n", "Tutor One"},
           {"Name,Notes\nBob Li,Tutor One\n", "Tutor One"},
           {"Name,Tutor's e-mail\nBob Li,t@x\n", "t@x"},
           {"Name,Email,Tutor,Email\nBob Li,b@x,Tutor One,t@x\n", "t@x"},
           {"Name,Partner ID\nBob Li,7002\n", "7002"},
           {"Bob Li,b@x,Tutor One\n", "Tutor One"},
           {"Bob Li,b@x,t@x\n", "t@x"}}) {
    EXPECT_EQ(rows(roster, {.name = tutor}), tutor + "|Bob Li") << roster;
    EXPECT_THAT(notes_, testing::HasSubstr("not in the roster")) << roster;
  }
  EXPECT_EQ(rows("Name,Tutor\nBob,Eve\n", {.name = "Eve"}), "Eve|Bob");
}

TEST_F(Roster, AStudentIsFoundByEachOfTheirOwnColumns) {
  for (const char* name : {"Bob Li", "li", "b@x", "bli", "7001"}) {
    EXPECT_EQ(rows("First name,Last name,Tutor,Email,Login,ID number\nBob,Li,Eve,b@x,bli,7001\n",
                   {.name = name}),
              name);
    EXPECT_EQ(download_.students.front().owner.listed.mail, "b@x") << name;
  }
}

TEST_F(Roster, OfTwoSubmissionsOnlyOneThatFitsBetterCounts) {
  const std::string file = folder_.folder() + "/list";
  ASSERT_TRUE(platform::write_file(file, "Name,Email\nAnna Maria Smith,a@x\n"));
  const auto addresses = [&](const std::string& first, const std::string& second) {
    Download both{.students = {{.owner = {.name = first}}, {.owner = {.name = second}}}};
    EXPECT_TRUE(add_roster(both, file));
    return both.students[0].owner.listed.mail + "|" + both.students[1].owner.listed.mail;
  };
  EXPECT_EQ(addresses("Anna Smith", "Maria Smith"), "|");
  EXPECT_EQ(addresses("Anna Smith", "Anna Maria Smith"), "|a@x");
}

TEST_F(Roster, ARegistrarsNumberIsNoParticipantOfMoodle) {
  const Owner anna{.platform = Platform::Moodle, .name = "Anna Smith", .id = "2"};
  EXPECT_EQ(rows("ID,Name\n1,Anna Smith\n2,Bob Li\n", anna), "Anna Smith|Bob Li");
  EXPECT_EQ(download_.students.back().owner.id, "");
  EXPECT_EQ(rows("ID,Name\nTeilnehmer/in2,A. Smith\nTeilnehmer/in7,Bob Li\n", anna),
            "Anna Smith|Bob Li");
  EXPECT_EQ(download_.students.back().owner.id, "7");
}

TEST_F(Roster, ADoubtNamesItsLine) {
  using testing::HasSubstr;
  EXPECT_THAT(rows("Name\n\n\"Anna Smith\n\"Bob Li\"\n"), HasSubstr("list:3: "));
  EXPECT_THAT(rows("Name,Email\nSmith, Anna,a@x\n"), HasSubstr("list:2: "));
  EXPECT_THAT(rows("Nimi,Posti\nAnna Smith,a@x\n"), HasSubstr("list:1: "));
  rows("Systems\nName,Email\nMonday,\nAnna Smith,a@x\nTotal,1\n");
  EXPECT_THAT(notes_,
              testing::AllOf(HasSubstr("list:1: "), HasSubstr("list:3: "), HasSubstr("list:5: ")));
}

}  // namespace
}  // namespace orrery::course
