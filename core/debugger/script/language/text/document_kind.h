// Recognizes files that people hand in where plain text is expected, so that an error can name what the file is.
#pragma once

#include <string_view>

namespace orrery::script {

// Such as "a PDF document", by the file's first bytes. Empty if they are not those of a known format.
std::string_view document_kind(std::string_view bytes);

}  // namespace orrery::script
