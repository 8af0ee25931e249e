// Maps the text of a member's panic back to the wording of Orrery 0.2. A panicked member stores that text, so the
// digests in saved runs and the expected output of scripts depend on it. Users see only the current wording.
//   note: to reword an error that can make a member panic, add or update its row in panic_text.cc.
#pragma once

#include <string>
#include <string_view>

#include "base/digest.h"

namespace orrery::server {

// Returns the message with each reworded part in its original wording. Any other text is returned unchanged.
std::string original_panic_text(std::string_view message);

// Why a member panicked. It is shown as written, but its digest is that of the original wording.
struct PanicText {
  std::string message;

  // NOLINTNEXTLINE(google-explicit-constructor): the inspector shows it as a string
  operator std::string_view() const { return message; }
  Digest digest() const {
    return digest_bytes(message.empty() ? message : original_panic_text(message));
  }
  friend bool operator==(const PanicText&, const PanicText&) = default;
};

}  // namespace orrery::server
