// Chooses between the singular and the plural of an English word or phrase.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace orrery {

// "key" for a count of 1, and "keys" for any other.
std::string plural(std::uint64_t count, std::string_view noun);
// For what does not just take an "s": plural(count, "has", "have").
std::string plural(std::uint64_t count, std::string_view one, std::string_view many);

// "1 key", "3 keys"
std::string count_text(std::uint64_t count, std::string_view noun);
// "1 entry", "3 entries"
std::string count_text(std::uint64_t count, std::string_view one, std::string_view many);

}  // namespace orrery
