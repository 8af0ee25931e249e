// Detects lab records that were edited outside Orrery. Each attempt carries a checksum of its lines, its part and its
// variant. The checksum has no secret, since the source is public: it catches a text editor, not a forger.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "course/lab_record.h"

namespace orrery::course {

enum class Integrity : std::uint8_t {
  Intact,
  Edited,
  Unknown,  // it has no checksum, or one from a release that may spell commands differently
};

// The attempt's checksum once the command is appended to it. `part` counts from 0.
std::string checksum_with(std::size_t part, const Attempt& attempt, const script::Command& command);

Integrity integrity_of(std::size_t part, const Attempt& attempt);

// For an attempt that was parsed from in_current_spelling(stored). Its checksum and digest cover the words as they were
// typed, so each is verified on those, and only then computed again for today's.
void carry_over_checksums(std::size_t part, std::string_view stored, Attempt& attempt);

// How often the attempt has `show me`.
std::uint32_t solutions_shown(const Attempt& attempt);
bool is_show_me(const script::Command& command);
bool shows_solution(const Attempt& attempt);

// Whether the record counts more uses of `show me` than its lines contain, although no attempt was dropped.
bool lacks_show_me(const PartRecord& part);

// What a teacher should know about a part, one sentence each.
std::vector<std::string> integrity_remarks(std::size_t part, const PartRecord& record);

}  // namespace orrery::course
