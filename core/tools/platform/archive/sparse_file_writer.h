// NewFile writes one file extracted from an archive, leaving holes where the data is all zero. A file that is
// not written completely is removed.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "platform/file_descriptor.h"
#include "platform/files.h"

namespace orrery::platform {

struct Unread {
  std::string name = {};  // a file in the archive; empty = the rest of the archive
  Error error = {};
};

// Where an archive's files go.
struct NewFolder {
  std::string path = {};
  std::uint64_t remaining_bytes = kMaxStoredBytes;  // the number of bytes that may still be stored
  std::vector<Unread> unread = {};
  bool has_escaped_names = false;  // see ArchiveName
};

class NewFile {
 public:
  // Creates the file and its parent folders. `name` is in UTF-8, and cannot lead out of `folder`.
  NewFile(NewFolder& folder, std::string_view name);
  NewFile(const NewFile&) = delete;
  NewFile& operator=(const NewFile&) = delete;
  ~NewFile();

  // An error other than Io is about the name, so other files can still be written.
  const Result<void>& created() const { return created_; }

  // requires, for these three: created()
  Result<void> add(std::string_view bytes);
  // Leaves a hole up to this offset, if the file is shorter.
  Result<void> skip_to(std::uint64_t offset);
  Result<void> end();

 private:
  Result<void> write_block(std::string_view block);

  NewFolder& folder_;
  std::string path_;
  Descriptor file_;
  Result<void> created_;
  std::uint64_t size_ = 0;
  std::uint64_t free_bytes_ = 0;  // the free space found at the last check
  bool is_whole_ = false;
};

}  // namespace orrery::platform
