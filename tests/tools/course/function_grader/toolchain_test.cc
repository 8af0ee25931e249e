// Tests grading with compilers and libraries that are outside the system's folders, missing or broken.
#include "course/function_grader/toolchain.h"

#include <cstdlib>
#include <filesystem>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "course/function_grader/compiler.h"
#include "platform/files.h"
#include "platform/real_path.h"
#include "platform/system_calls.h"
#include "platform/temp_directory.h"

namespace orrery::course::function_grader {
namespace {

using testing::Contains;
using testing::HasSubstr;
using testing::Not;

class OwnToolchain : public testing::Test {
 protected:
  ~OwnToolchain() override { ::setenv("PATH", search_path_.c_str(), 1); }

  std::string add(const std::string& name, const std::string& bytes = "") const {
    const std::string path = home_ + "/" + name;
    std::filesystem::create_directories(platform::folder_of(path));
    EXPECT_TRUE(platform::write_file(path, bytes));
    std::filesystem::permissions(path, std::filesystem::perms::owner_all);
    return path;
  }

  // Compiles with a compiler in the home folder that prints `report` and fails.
  Error error_with(const std::string& report) const {
    add("build/core/base/liborrery_base.a");
    add("build/core/toolchain.txt", "compiler ../bin/c++\n");
    add("bin/c++", "#!/bin/sh\necho \"" + report + "\"\nexit 1\n");
    const auto done = compile({.file = add("vote.cc", "int x;\n"),
                               .name = "vote.cc",
                               .function = "vote",
                               .build = home_ + "/build",
                               .program = add("scratch/judge")},
                              "int x;\n");
    return done ? Error{} : done.error();
  }

  const std::string search_path_ = platform::variable("PATH");
  const platform::TempDirectory scratch_;
  const std::string home_ = platform::real_path(scratch_.folder()) + "/my home";
};

TEST_F(OwnToolchain, ACompilerInAHomeFolderCanReadItsInstallationButNotTheRestOfTheFolder) {
  const std::string compiler = add("bin/g++");
  add("lib/gcc/cc1plus");
  add("grades/class.csv");
  ::setenv("PATH", (home_ + "/bin").c_str(), 1);

  const auto found = find_toolchain(home_ + "/build");

  ASSERT_TRUE(found);
  EXPECT_EQ(found->compiler, compiler);
  EXPECT_THAT(found->folders(), Contains(home_ + "/lib"));
  EXPECT_THAT(found->folders(), Not(Contains(home_)));
  EXPECT_THAT(found->folders(), Not(Contains(home_ + "/grades")));
}

TEST_F(OwnToolchain, AMissingCompilerIsNamed) {
  ::setenv("PATH", home_.c_str(), 1);

  const auto found = find_toolchain(home_);

  ASSERT_FALSE(found);
  EXPECT_EQ(found.error().code, Errc::Io);
  EXPECT_THAT(found.error().detail, HasSubstr("Install g++"));
}

TEST_F(OwnToolchain, TheBundlesLibrariesAreLinkedByTheirVersionedNames) {
  const std::string format = add("lib/libfmt.so.12");
  const std::string runtime = add("lib/libstdc++.so.6");
  add("lib/libzstd.so.1");
  add("lib/orrery/core/toolchain.txt", "compiler " + add("c++") + "\nlibraries ..\n");

  const auto found = find_toolchain(home_ + "/lib/orrery");

  ASSERT_TRUE(found);
  EXPECT_THAT(found->link_flags(),
              testing::IsSupersetOf<std::string>({format, runtime, "-lz", home_ + "/lib"}));
}

TEST_F(OwnToolchain, ABrokenToolchainIsNotTheStudentsMistake) {
  for (const char* report :
       {"c++: error: unrecognized command-line option '-std=c++23'",
        "ld: cannot find -lfmt: No such file\ncollect2: error: ld returned 1 exit status",
        "liborrery_base.a(text.o): undefined reference to 'fmt'\ncollect2: error: ld returned 1",
        "In file included from vote.cc:1:\ntext.h:3:1: fatal error: fmt/core.h: No such file"}) {
    const Error error = error_with(report);
    EXPECT_EQ(error.code, Errc::Io) << report;
    EXPECT_THAT(error.detail, HasSubstr("/bin/c++ cannot build")) << report;
  }
}

TEST_F(OwnToolchain, ACallOfAnUndefinedFunctionIsTheStudentsMistakeAndNamesThatFunction) {
  const Error error = error_with(
      "vote.cc:(.text+0x5): undefined reference to 'helper()'\ncollect2: error: ld returned");

  EXPECT_EQ(error.code, Errc::InvalidArgument);
  EXPECT_THAT(error.detail, HasSubstr("undefined reference to 'helper()'"));
}

TEST(IncludedFiles, EscapedCharactersInTheCompilersListBelongToThePath) {
  EXPECT_THAT(included_files("judge: /tmp/vote.cc \\\n /my\\ lab\\#1/a$$.h /b.h\n"),
              testing::ElementsAre("/tmp/vote.cc", "/my lab#1/a$.h", "/b.h"));
}

}  // namespace
}  // namespace orrery::course::function_grader
