// Tests that the API server and its transports answer or refuse any input on a connection.
#include "tests/fuzz/endure.h"

namespace orrery::parser_fuzz {
namespace {

TEST_P(FuzzTarget, MutatedNetworkInputNeverCrashesTheHandler) {
  expect_reads_or_refuses(GetParam());
}

INSTANTIATE_TEST_SUITE_P(Connections, FuzzTarget,
                         testing::ValuesIn(network_targets().begin(), network_targets().end()),
                         name_of);

}  // namespace
}  // namespace orrery::parser_fuzz
