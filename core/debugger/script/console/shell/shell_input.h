// Produces the standard input that shell lines give to etcdctl: here-documents, and the output of echo and printf.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/result.h"
#include "script/language/text/source_location.h"

namespace orrery::script {

// Rewrites "<<EOF" and the lines up to EOF as the equivalent here-string, so that the result is one logical line.
// Errors: the here-document's terminating line has not been entered yet.
Result<SourceLine> with_here_document_inlined(const SourceLine& lines);

// Whether the word is echo, printf, cat or true.
bool is_text_source(std::string_view word);
// What the command prints. `input` is its own standard input.
// requires: the line starts with a text source, and its variables are expanded
Result<std::string> text_printed_by(const SourceLine& line, const std::string& input);

// The three differ in their octal escapes and in which quotes may be escaped.
enum class Escapes : std::uint8_t { Echo, Printf, AnsiQuotes };
// Decodes the escapes of `echo -e`, of printf's format, or of $'...'. Errors: \c, \u and \U, which are not supported.
Result<std::string> unescaped(std::string_view text, Escapes escapes);

}  // namespace orrery::script
