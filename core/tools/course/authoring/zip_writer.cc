#include "course/authoring/zip_writer.h"

#include <archive.h>
#include <archive_entry.h>
#include <cstdio>
#include <memory>

#include "base/assert.h"
#include "base/text.h"
#include "platform/destination.h"
#include "platform/files.h"
#include "platform/user_directories.h"
#include "platform/utf8_locale.h"

namespace orrery::course {

std::string zip_of(const NamedFiles& files) {
  const platform::Utf8Locale locale;
  std::string out;
  const auto append = [](archive* /*zip*/, void* whose, const void* bytes, std::size_t count) {
    static_cast<std::string*>(whose)->append(static_cast<const char*>(bytes), count);
    return static_cast<la_ssize_t>(count);
  };
  const std::unique_ptr<archive, int (*)(archive*)> zip(::archive_write_new(),
                                                        ::archive_write_free);
  ::archive_write_set_format_zip(zip.get());
  ::archive_write_set_bytes_per_block(zip.get(), 0);  // no padding at the end
  bool is_written = ::archive_write_open(zip.get(), &out, nullptr, append, nullptr) == ARCHIVE_OK;
  for (const auto& [name, bytes] : files) {
    const std::unique_ptr<archive_entry, void (*)(archive_entry*)> entry(::archive_entry_new(),
                                                                         ::archive_entry_free);
    const auto size = static_cast<la_ssize_t>(bytes.size());
    ::archive_entry_set_pathname(entry.get(), name.c_str());
    ::archive_entry_set_mode(entry.get(), AE_IFREG | 0644U);
    ::archive_entry_set_size(entry.get(), size);
    is_written = is_written && ::archive_write_header(zip.get(), entry.get()) >= ARCHIVE_WARN &&
                 ::archive_write_data(zip.get(), bytes.data(), bytes.size()) == size;
  }
  is_written = ::archive_write_close(zip.get()) == ARCHIVE_OK && is_written;
  check(is_written, "a zip archive can be written to memory");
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

}  // namespace orrery::course
