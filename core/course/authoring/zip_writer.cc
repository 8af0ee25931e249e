#include "course/authoring/zip_writer.h"

#include <cstdint>
#include <cstdio>
#include <string_view>

#include "base/text.h"
#include "platform/destination.h"
#include "platform/files.h"
#include "platform/user_directories.h"

namespace orrery::lab {

namespace {

// units: bytes
void put_number(std::string& out, std::uint32_t number, int size) {
  for (int i = 0; i < size; ++i) out += static_cast<char>((number >> (8 * i)) & 0xFFU);
}

std::uint32_t crc32_of(std::string_view bytes) {
  std::uint32_t crc = 0xFFFF'FFFFU;
  for (const char c : bytes) {
    crc ^= static_cast<unsigned char>(c);
    for (int bit = 0; bit < 8; ++bit) crc = (crc >> 1U) ^ ((crc & 1U) != 0 ? 0xEDB8'8320U : 0U);
  }
  return ~crc;
}

// The fields shared by a file's two headers: version 1.0, UTF-8 names, no compression, dated January 1, 1980.
void put_facts(std::string& out, const std::pair<std::string, std::string>& file) {
  const auto size = static_cast<std::uint32_t>(file.second.size());
  put_number(out, 10, 2);
  put_number(out, 0x800, 2);
  put_number(out, 0, 2);
  put_number(out, 0, 2);
  put_number(out, 0x21, 2);
  put_number(out, crc32_of(file.second), 4);
  put_number(out, size, 4);
  put_number(out, size, 4);
  put_number(out, static_cast<std::uint32_t>(file.first.size()), 2);
  put_number(out, 0, 2);
}

}  // namespace

std::string zip_of(const NamedFiles& files) {
  std::string out;
  std::string directory;
  for (const auto& file : files) {
    const auto at = static_cast<std::uint32_t>(out.size());
    put_number(out, 0x0403'4b50, 4);
    put_facts(out, file);
    out += file.first + file.second;
    put_number(directory, 0x0201'4b50, 4);
    put_number(directory, 10, 2);
    put_facts(directory, file);
    put_number(directory, 0, 2);  // no comment, disk 0, binary, no permissions
    put_number(directory, 0, 2);
    put_number(directory, 0, 2);
    put_number(directory, 0, 4);
    put_number(directory, at, 4);
    directory += file.first;
  }
  const auto begin = static_cast<std::uint32_t>(out.size());
  const auto count = static_cast<std::uint32_t>(files.size());
  out += directory;
  put_number(out, 0x0605'4b50, 4);
  put_number(out, 0, 4);
  put_number(out, count, 2);
  put_number(out, count, 2);
  put_number(out, static_cast<std::uint32_t>(directory.size()), 4);
  put_number(out, begin, 4);
  put_number(out, 0, 2);
  return out;
}

Result<void> write_files(const std::string& to, const NamedFiles& files) {
  if (to.ends_with(".zip")) return platform::write_file(to, zip_of(files));
  for (const auto& [name, bytes] : files) {
    const std::string file = text("{}/{}", to, name);
    auto done = platform::make_folder(platform::folder_of(file));
    // Feedback may go into a submitted folder, where a link could lead to any of the teacher's files.
    if (platform::link_target(file) != file || platform::is_stream(file))
      (void)std::remove(file.c_str());
    if (done) done = platform::write_file(file, bytes);
    if (!done) return done;
  }
  return {};
}

}  // namespace orrery::lab
