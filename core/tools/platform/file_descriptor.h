// Descriptor owns an open file descriptor and closes it on destruction.
#pragma once

#include <cerrno>
#include <cstring>
#include <string>
#include <string_view>
#include <unistd.h>
#include <utility>

#include "base/result.h"
#include "base/text.h"

namespace orrery::platform {

// Returns an error that describes errno.
inline std::unexpected<Error> failed(std::string_view what, const std::string& path) {
  return fail(Errc::Io, text("{}: cannot {}: {}", path, what, std::strerror(errno)));
}

// A move-only owner of a file descriptor.
class Descriptor {
 public:
  Descriptor() = default;
  explicit Descriptor(int number) : number_(number) {}
  Descriptor(Descriptor&& other) noexcept : number_(other.release()) {}
  Descriptor& operator=(Descriptor&& other) noexcept {
    std::swap(number_, other.number_);
    return *this;
  }

  ~Descriptor() {
    if (number_ >= 0) ::close(number_);
  }

  int number() const { return number_; }

  bool is_open() const { return number_ >= 0; }

  // Returns false if close() fails, in which case written data may be lost.
  bool close() { return ::close(release()) == 0; }

  // The caller becomes responsible for closing it.
  int release() { return std::exchange(number_, -1); }

 private:
  int number_ = -1;
};

}  // namespace orrery::platform
