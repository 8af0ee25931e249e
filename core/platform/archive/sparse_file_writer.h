// NewFile writes one file extracted from an archive, leaving holes where the data is all zero. File names are
// converted to UTF-8 regardless of the system that packed them, and a file that is not written completely is removed.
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
  std::string name = {};  // of a file in the archive; empty = all that follows
  Error error = {};
};

// Where an archive's files go.
struct NewFolder {
  std::string path = {};
  std::uint64_t room = kMostStored;  // so many bytes may still come
  std::vector<Unread> unread = {};
};

// In UTF-8 as it is, otherwise as DOS and Windows have packed it.
std::string name_in_utf8(std::string_view name);

class NewFile {
 public:
  // `name` as an archive has it; the folders in it are made. Nothing leads out of `folder`.
  NewFile(NewFolder& folder, std::string_view name);
  NewFile(const NewFile&) = delete;
  NewFile& operator=(const NewFile&) = delete;
  ~NewFile();

  Result<void> add(std::string_view bytes);
  Result<void> end();

 private:
  Result<void> write_block(std::string_view block);

  NewFolder& folder_;
  std::string path_;
  Descriptor file_;
  std::uint64_t size_ = 0;
  std::uint64_t room_ = 0;  // so many bytes were found free
  bool is_whole_ = false;
};

}  // namespace orrery::platform
