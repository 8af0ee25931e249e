// Extracts the files of a zip archive.
#pragma once

#include "base/progress_callback.h"
#include "base/result.h"
#include "platform/archive/sparse_file_writer.h"
#include "platform/file_descriptor.h"

namespace orrery::platform {

inline tl::unexpected<Error> damaged_archive() {
  return fail(Errc::Corrupt, "the archive is damaged or truncated");
}

// Reports whether the error aborts the whole extraction instead of one file.
inline bool ends_unpacking(const Error& error) {
  return error.code == Errc::Io || error.code == Errc::Budget;
}

// Errors say what is wrong, without the archive's name.
Result<void> unpack_zip(const Descriptor& zip, NewFolder& folder,
                        const ProgressCallback& progress_callback);

}  // namespace orrery::platform
