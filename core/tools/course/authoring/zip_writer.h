// Writes a zip archive of a few small files. They carry no dates, so that equal files give equal archives.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "platform/output_file.h"

namespace orrery::course {

using platform::NamedFiles;

std::string zip_of(const NamedFiles& files);

// A folder, or an archive if its name ends in .zip.
class FolderOrZip {
 public:
  static Result<FolderOrZip> named(const std::string& path, const platform::Consent& consent = {},
                                   const std::vector<std::string>& inputs = {});

  Result<void> write(const NamedFiles& files) const;

 private:
  FolderOrZip() = default;

  platform::OutputFile zip_;
  std::optional<platform::OutputFolder> folder_;
};

}  // namespace orrery::course
