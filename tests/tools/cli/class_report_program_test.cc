// Tests what `orrery grade --class` tells a teacher about variants and a classroom's own folder.
#include <filesystem>
#include <string>

#include <gtest/gtest.h>

#include "platform/temp_directory.h"
#include "tests/tools/cli/program.h"

namespace orrery {
namespace {

class ClassGrading : public testing::Test {
 protected:
  std::string at(const std::string& name) const { return text("{}/{}", home_.folder(), name); }

  void write(const std::string& name, const std::string& bytes) const {
    std::filesystem::create_directories(platform::folder_of(at(name)));
    ASSERT_TRUE(platform::write_file(at(name), bytes));
  }

  ProcessResult grade(const std::string& lab) const {
    return orrery(text("grade {} --class {} --html {} --csv {}", lab, at("class"), at("class.html"),
                       at("class.csv")));
  }

  void expect_in(const std::string& name, const std::string& part) const {
    const std::string bytes = platform::read_file(at(name)).value_or("");
    EXPECT_NE(bytes.find(part), std::string::npos) << part << "\n" << bytes;
  }

  platform::TempDirectory home_;
};

TEST_F(ClassGrading, AChoiceIsTalliedAsOneHoweverVariantsOrderAndNameIt) {
  write("lab/scenario.crank",
        "quietly cluster 3\nask Who?\n- n1 sleeps\n+ nobody\n- n2 leads\n- all\n\nreveal\n");
  std::filesystem::create_directories(at("class"));
  for (const char* student : {"a", "b", "c", "d", "e"}) {
    const std::string lab =
        text("lab {0} --student {1} --record {2}/{1}.json", at("lab"), student, at("class"));
    const std::string shown = orrery(lab, "quit\n").out;
    const char number = shown.at(shown.rfind(')', shown.find(" leads")) - 1);
    orrery(lab, text("answer {}\n", number));
  }

  ASSERT_EQ(grade(at("lab")).status, 0);

  expect_in("class.html", "0 of 5</td><td><b>5</b>: n");
  expect_in("class.html", " leads<br></td>");
}

TEST_F(ClassGrading, AClassroomsFolderGivesItsStudentsNamesAndLatestWork) {
  const std::string solution = R"("pause cache\nreconcile cache\nreconcile cache\n")";
  const std::string record = R"({"format":2,"stale-cache 1 lines":)" + solution + "}";
  write("class/class.json", R"({"door":"d","teacher":{"seat":0,"key":"t"},"students":[
    {"seat":1,"key":"a","name":"Anna Li"},{"seat":2,"key":"b","name":"Ben"},
    {"seat":3,"key":"c","name":"Cem"}]})");
  for (const char* home : {"seats/00", "seats/01", "freed/04-1"}) {
    write(text("class/{}/.local/share/orrery/course.json", home), record);
  }
  write("class/seats/02/record.jsonl", record + "\n");
  write("class/seats/03/.local/share/orrery/course.json", R"({"format":2})");
  write("class/seats/03/journal.jsonl",
        R"({"part":"stale-cache 1","attempt":1,"lines":)" + solution + "}\n");

  for (const char* labs : {"33", "all"}) {
    const ProcessResult result = grade(labs);
    ASSERT_EQ(result.status, 0) << result.err;
    // Work from a journal has the ID of its seat.
    for (const char* row : {R"("Anna Li","",2,)", R"("Ben","",2,)", R"row("Cem","Cem (3)",2,)row"})
      expect_in("class.csv", row);
    for (const char* stray : {"class.json", "seats", "freed"}) {
      EXPECT_EQ(result.out.find(stray), std::string::npos) << result.out;
    }
  }
  expect_in("class/seats/02/record.jsonl", record);
  write("class/class.json", "[");
  EXPECT_NE(grade("33").err.find("class.json: this is not a valid class roster"),
            std::string::npos);
}

}  // namespace
}  // namespace orrery
