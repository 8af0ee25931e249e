// NameEncoding converts the file names of an archive to UTF-8. Windows writes zip names in the code page of its
// language and does not say which, so the encoding is taken from ORRERY_ARCHIVE_ENCODING, then from the language of the
// user's locale, and is otherwise guessed from the names.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace orrery::platform {

// Converts between two of iconv's encodings. Returns nothing if a character is invalid or has no equivalent.
std::optional<std::string> transcoded(std::string bytes, const std::string& encoding,
                                      const char* target);

class NameEncoding {
 public:
  // `names` are as the archive has them.
  explicit NameEncoding(const std::vector<std::string>& names);

  // The encoding's name for iconv, or an empty string if all names are UTF-8.
  const std::string& name() const { return encoding_; }
  // A byte that is invalid in the encoding becomes %XX, so that different names stay different.
  std::string to_utf8(const std::string& name) const;

 private:
  std::string encoding_;
};

}  // namespace orrery::platform
