// Computes CRC-32C (Castagnoli) incrementally, like Go's hash/crc32: crc32c(crc32c(0, a), b) == crc32c(0, a + b). It
// processes eight bytes per round, with the CPU's instruction if there is one and with eight lookup tables otherwise.
// A test compares the two.
//   from: RFC 3720 B.4; Intel SDM, CRC32 (SSE 4.2); Go hash/crc32 (Update, crc32_amd64.s)
#pragma once

#include <cstdint>
#include <string_view>

namespace orrery {

std::uint32_t crc32c(std::uint32_t crc, std::string_view bytes);
// The portable implementation, which gives the same results as the processor's instruction.
std::uint32_t crc32c_by_tables(std::uint32_t crc, std::string_view bytes);

}  // namespace orrery
