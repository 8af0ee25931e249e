#include "course/function_grader/unmodified_starter.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <string>

#include "base/hashes/crc32c.h"

namespace orrery::course::function_grader {

namespace {

// The literal up to its closing quote. Whitespace is significant inside it.
std::string_view quoted_in(std::string_view source) {
  std::size_t at = 1;
  while (at < source.size() && source[at] != source.front() && source[at] != '\n') {
    at += source[at] == '\\' ? 2U : 1U;
  }
  return source.substr(0, std::min(at + 1, source.size()));
}

std::size_t behind(std::string_view source, std::string_view end) {
  const std::size_t at = source.find(end, 2);
  return at == std::string_view::npos ? source.size() : at + end.size();
}

std::string bare(std::string_view source) {
  std::string out;
  while (!source.empty()) {
    std::size_t size = 1;
    if (source.starts_with("//")) {
      size = behind(source, "\n");
    } else if (source.starts_with("/*")) {
      size = behind(source, "*/");
    } else if (source.front() == '"') {
      size = quoted_in(source).size();
      out += source.substr(0, size);
    } else if (source.front() > ' ' || source.front() < 0) {
      out += source.front();
    }
    source.remove_prefix(size);
  }
  return out;
}

}  // namespace

bool is_untouched(std::string_view source, std::string_view handed_out) {
  return bare(source) == bare(handed_out);
}

bool is_earlier_starter(std::string_view source) {
  static constexpr auto kChecksums = std::to_array<std::uint32_t>({
      0xf2067d59,  // vote.cc
      0xd82b6d29,  // catch_up.cc
      0x421403dc,  // survivors.cc
      0xe3d97af1,  // restore_index.cc
      0xd4107958,  // save_index.cc
  });
  return std::ranges::find(kChecksums, crc32c(0, bare(source))) != kChecksums.end();
}

}  // namespace orrery::course::function_grader
