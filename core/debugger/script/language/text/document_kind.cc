#include "script/language/text/document_kind.h"

namespace orrery::script {

std::string_view document_kind(std::string_view bytes) {
  if (bytes.starts_with("{\\rtf")) return "a rich text (RTF) document";
  if (bytes.starts_with("%PDF")) return "a PDF document";
  if (bytes.starts_with("PK\3\4")) return "a word processor's document or a ZIP archive";
  if (bytes.starts_with("\xd0\xcf\x11\xe0")) return "a word processor's document";
  if (bytes.starts_with("\x1f\x8b")) return "a compressed file (gzip)";
  if (bytes.starts_with("\x89PNG") || bytes.starts_with("\xff\xd8\xff")) return "a picture";
  return bytes.starts_with("\177ELF") ? "a compiled program" : "";
}

}  // namespace orrery::script
