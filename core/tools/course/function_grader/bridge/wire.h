// Writes a call's arguments or result as one line of words, and reads them back in the other process. It handles
// numbers, bytes, optionals, lists and structs whose ORRERY_FIELDS are of these kinds.
//   note: a line from the sandbox may hold anything. A missing or malformed word is read as 0.
#pragma once

#include <algorithm>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>

#include "base/blob.h"
#include "base/digest.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::course::function_grader::bridge {

template <class T>
void write_words(std::string& out, const T& value) {
  if constexpr (std::is_enum_v<T> || std::is_integral_v<T>) {
    out += std::to_string(static_cast<std::int64_t>(value)) + ' ';
  } else if constexpr (requires { typename T::rep; }) {
    write_words(out, value.value());
  } else if constexpr (std::is_same_v<T, Blob>) {
    out += "b" + base64(value.view()) + ' ';
  } else if constexpr (requires { value.has_value(); }) {
    write_words(out, value.has_value());
    if (value) write_words(out, *value);
  } else if constexpr (StdRange<T>) {
    write_words(out, value.size());
    for (const auto& item : value) write_words(out, item);
  } else {
    value.fields([&](const char*, const auto& field) { write_words(out, field); });
  }
}

using Words = std::span<const std::string_view>;

inline std::string_view take_word(Words& words) {
  if (words.empty()) return "0";
  const std::string_view word = words.front();
  words = words.subspan(1);
  return word;
}

template <class T>
T read_words(Words& words) {
  T out{};
  if constexpr (std::is_enum_v<T> || std::is_integral_v<T>) {
    out = static_cast<T>(leading_number<std::int64_t>(take_word(words)));
  } else if constexpr (requires { typename T::rep; }) {
    out = T(read_words<typename T::rep>(words));
  } else if constexpr (std::is_same_v<T, Blob>) {
    out = Blob(from_base64(take_word(words).substr(1)).value_or(""));
  } else if constexpr (requires { out.has_value(); }) {
    if (read_words<bool>(words)) out = read_words<typename T::value_type>(words);
  } else if constexpr (StdRange<T>) {
    for (auto count = read_words<std::size_t>(words); count > 0 && !words.empty(); --count)
      out.push_back(read_words<std::remove_cvref_t<decltype(*out.begin())>>(words));
  } else {
    // fields() is const, but `out` is not.
    out.fields([&]<class Field>(const char*, const Field& field) {
      const_cast<Field&>(field) = read_words<Field>(words);
    });
  }
  return out;
}

template <class T>
std::string to_line(const T& value) {
  std::string out;
  write_words(out, value);
  return out;
}

template <class T>
T from_line(std::string_view line) {
  const std::vector<std::string_view> all = split_fields(line);
  Words words = all;
  return read_words<T>(words);
}

}  // namespace orrery::course::function_grader::bridge
