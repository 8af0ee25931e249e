// Describes a backend's read buffer, its open read transactions and the pages that they pin, for the console and views.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "server/volatile_state.h"

namespace orrery::explain {

struct OpenRead {
  std::uint32_t client = 0;
  std::int64_t revision = 0;
  std::uint64_t commit = 0;  // the ID of the backend transaction whose tree it walks
  std::string buffer;        // its copy of the read buffer, as buffer_text has it
};

std::vector<OpenRead> open_reads_of(const server::VolatileState& memory);
// The pages that commits have replaced, and that are not free yet because a read may need them.
std::vector<std::uint64_t> pinned_pages(const backend::Backend& backend);

// "revisions 4 to 6", "revision 4 and 1 other record" or "nothing".
std::string buffer_text(const backend::BucketRows& buffer);
// "2, 5 to 7" or "none".
std::string pages_text(const std::vector<std::uint64_t>& pages);

}  // namespace orrery::explain
