#include "course/authoring/zip_writer.h"

#include <archive.h>
#include <archive_entry.h>
#include <memory>
#include <utility>

#include "base/assert.h"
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

Result<FolderOrZip> FolderOrZip::named(const std::string& path, const platform::Consent& consent,
                                       const std::vector<std::string>& inputs) {
  FolderOrZip out;
  if (path.ends_with(".zip")) {
    auto zip = platform::OutputFile::named(path, ".zip", consent, inputs);
    if (!zip) return fail(zip.error());
    out.zip_ = *std::move(zip);
    return out;
  }
  auto folder = platform::OutputFolder::named(path, consent);
  if (!folder) return fail(folder.error());
  out.folder_ = *std::move(folder);
  return out;
}

Result<void> FolderOrZip::write(const NamedFiles& files) const {
  return folder_ ? folder_->write(files) : zip_.write(zip_of(files));
}

}  // namespace orrery::course
