// Utf8Locale puts the calling thread in a UTF-8 locale while it lives. libarchive and libedit convert text to and from
// the current locale, and in the "C" locale they would lose whatever is not ASCII.
#pragma once

#include <clocale>
#include <initializer_list>

namespace orrery::platform {

class Utf8Locale {
 public:
  Utf8Locale() {
    for (const char* name : {"C.UTF-8", "en_US.UTF-8"}) {
      if (utf8_ == nullptr) utf8_ = ::newlocale(LC_CTYPE_MASK, name, nullptr);
    }
    before_ = ::uselocale(utf8_);
  }
  Utf8Locale(const Utf8Locale&) = delete;
  Utf8Locale& operator=(const Utf8Locale&) = delete;
  ~Utf8Locale() {
    ::uselocale(before_);
    if (utf8_ != nullptr) ::freelocale(utf8_);
  }

  // False on a system that has no such locale.
  bool is_set() const { return utf8_ != nullptr; }

 private:
  locale_t utf8_ = nullptr;
  locale_t before_ = nullptr;
};

}  // namespace orrery::platform
