// Why? and the views read a few values of conditions by the names that the member's source gives them. After a
// renaming, they would find nothing and print a 0.
#include <regex>
#include <string>

#include <gtest/gtest.h>

#include "base/text.h"
#include "debugger/code_outline/marked_conditions.h"
#include "tests/tidy/tree.h"

namespace orrery::tidy {
namespace {

TEST(Operands, EachThatIsReadByNameIsRecordedByACondition) {
  std::string probes;
  for (const File& file : files()) {
    if (!file.is_code() || !file.in("core/cluster")) continue;
    for (const auto& one :
         code_outline::marked_conditions_in(orrery::joined(file.lines, "\n")).probes)
      probes += one.code;
  }
  const std::regex lookup(
      R"re((?:failed_fact\(|failed_guard\(|last_with\(|signed_operand\(\*\w+,\s+)("[^"]+")\))re");
  int lookups = 0;
  for (const File& file : files()) {
    if (!file.is_code() || !(file.in("core/debugger") || file.in("gui/scene/comparisons")))
      continue;
    const std::string code = orrery::joined(file.lines, "\n");
    for (std::sregex_iterator one(code.begin(), code.end(), lookup), end; one != end;
         ++one, ++lookups)
      EXPECT_NE(probes.find("(" + one->str(1) + ", "), std::string::npos)
          << file.path << ": " << one->str(1);
  }
  EXPECT_GT(lookups, 10);
}

}  // namespace
}  // namespace orrery::tidy
