// Converts the file names of an archive to UTF-8. Windows writes zip names in the code page of its language and does
// not say which, so the user names it in ORRERY_ARCHIVE_ENCODING.
#pragma once

#include <optional>
#include <string>

namespace orrery::platform {

// Converts between two of iconv's encodings. Returns nothing if a character is invalid or has no equivalent.
std::optional<std::string> transcoded(std::string bytes, const std::string& encoding,
                                      const char* target);

struct ArchiveName {
  std::string text = {};
  // It is neither UTF-8 nor in the user's encoding. Its bytes became %XX, so that different names stay different.
  bool is_escaped = false;
};

// A short name in a code page can happen to be valid UTF-8, so the caller says whether another name of the archive is
// not.
ArchiveName decoded_name(const std::string& bytes, bool has_foreign_sibling = false);
bool is_utf8_name(const std::string& bytes);

}  // namespace orrery::platform
