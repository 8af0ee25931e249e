// Tests that the parsers of on-disk formats read or refuse any input.
#include "tests/fuzz/endure.h"

namespace orrery::parser_fuzz {
namespace {

TEST_P(FuzzTarget, MutatedFileInputNeverCrashesTheParser) {
  expect_reads_or_refuses(GetParam());
}

INSTANTIATE_TEST_SUITE_P(Parsers, FuzzTarget,
                         testing::ValuesIn(file_targets().begin(), file_targets().end()), name_of);

}  // namespace
}  // namespace orrery::parser_fuzz
