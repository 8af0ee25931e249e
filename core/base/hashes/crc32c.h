// crc32c(): CRC-32C (Castagnoli), updated as Go's hash/crc32 does.
//   used by: wal, backend, mvcc, datadir        uses: nothing
//   ideas:   crc32c(crc32c(0, a), b) == crc32c(0, a + b). Eight bytes a round: by the processor's own instruction where
//            it has one, else through eight tables. A test compares the two.
//   from: RFC 3720 B.4; Intel SDM, CRC32 (SSE 4.2); Go hash/crc32 (Update, crc32_amd64.s)
#pragma once

#include <cstdint>
#include <string_view>

namespace orrery {

std::uint32_t crc32c(std::uint32_t crc, std::string_view bytes);
// The same numbers on any processor.
std::uint32_t crc32c_by_tables(std::uint32_t crc, std::string_view bytes);

}  // namespace orrery
