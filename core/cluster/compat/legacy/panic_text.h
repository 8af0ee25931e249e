// Maps the text of a member's panic back to the wording of Orrery 0.2. A panicked member stores that text, so the
// digests of server models 1 to 4 and the expected output of scripts depend on it. Users see only the current wording.
//   note: a new message needs no row in panic_text.cc. A message that Orrery 0.3.1 had needs one when it is reworded.
#pragma once

#include <string>
#include <string_view>

#include "base/digest.h"

namespace orrery::server {

// Returns the message with each reworded part in its original wording. Any other text is returned unchanged.
std::string original_panic_text(std::string_view message);

// Why a member panicked. Only the digests of old server models cover it, in its original wording.
struct PanicText {
  std::string message;
  bool hashes_prose = false;  // see digests_cover_prose()

  // NOLINTNEXTLINE(google-explicit-constructor): the inspector shows it as a string
  operator std::string_view() const { return message; }
  Digest digest() const {
    return digest_bytes(hashes_prose && !message.empty() ? original_panic_text(message) : "");
  }
  friend bool operator==(const PanicText&, const PanicText&) = default;
};

}  // namespace orrery::server
