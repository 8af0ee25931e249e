// Wraps the JSON library for reading external input (tokens, member lists, records, discovery responses), with
// accessors that tolerate missing or wrongly typed members.
//   note: output that must match etcd's or a file format's exact bytes is built with json_string.h instead.
//            Calling the library's parse() or dump() directly adds seconds of compile time to the calling file.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

namespace orrery {

using Json = nlohmann::json;

// Invalid JSON gives a value that is_discarded() and has no members.
Json parse_json(std::string_view text);

// Returns null if the object has no such member.
inline const Json* json_member(const Json& object, std::string_view name) {
  const auto found = object.is_object() ? object.find(name) : object.end();
  return found == object.end() ? nullptr : &*found;
}

// Returns an empty string if the member is missing or is not a string.
inline std::string json_string_field(const Json& object, std::string_view name) {
  const Json* found = json_member(object, name);
  return found != nullptr && found->is_string() ? found->get<std::string>() : std::string();
}

// Returns 0 if the member is missing or is not a non-negative integer.
inline std::uint64_t json_count(const Json& object, std::string_view name) {
  const Json* found = json_member(object, name);
  return found != nullptr && found->is_number_unsigned() ? found->get<std::uint64_t>() : 0;
}

inline bool json_flag(const Json& object, std::string_view name) {
  const Json* found = json_member(object, name);
  return found != nullptr && found->is_boolean() && found->get<bool>();
}

// Serializes on one line, replacing invalid UTF-8 with U+FFFD.
std::string json_text(const Json& value);

}  // namespace orrery
