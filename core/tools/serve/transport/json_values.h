// JsonValues splits a byte stream that arrives in arbitrary pieces into consecutive JSON objects. Each byte is
// scanned once, so a slow sender costs no more than a fast one.
//   from: Go encoding/json stream.go (Decoder)
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"

namespace orrery::net {

class JsonValues {
 public:
  // Appends the next piece of the stream.
  void add(std::string_view more);
  // The number of buffered bytes that next() has not returned yet.
  std::size_t size() const { return text_.size() - begin_; }

  // Returns the next object, found by matching braces, or nothing if it is incomplete. It is valid until the next call.
  // Errors: InvalidArgument if the input does not begin an object.
  Result<std::optional<std::string_view>> next();
  // After next() has returned nothing, reports whether an incomplete object is pending.
  bool has_begun_one() const { return depth_ > 0; }

 private:
  std::string text_;
  std::size_t begin_ = 0;  // the start of the unconsumed input
  std::size_t at_ = 0;     // the scan position
  std::size_t depth_ = 0;  // open braces and brackets at that position
  bool is_in_string_ = false;
  bool is_escaped_ = false;  // the previous byte was a backslash inside a string
};

}  // namespace orrery::net
