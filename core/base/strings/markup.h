// Escapes arbitrary bytes for HTML, XML and SVG. The result is always valid UTF-8.
#pragma once

#include <string>
#include <string_view>

namespace orrery {

// For an element or an attribute in double quotes. A byte that is not text becomes a character reference.
std::string html_text(std::string_view bytes);
// Recovers the bytes that html_text() was given.
std::string from_html_text(std::string_view html);

// For an element or an attribute in double quotes. XML 1.0 cannot represent most control characters, even as
// references, so they become U+FFFD, as does a byte that is not text.
std::string xml_text(std::string_view bytes);
// For one line in an element, but not for an attribute: quotes stay, and control characters become spaces.
std::string svg_text(std::string_view bytes);

}  // namespace orrery
