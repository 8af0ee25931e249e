#include "serve/transport/json_values.h"

#include <algorithm>
#include <utility>

#include "base/text.h"

namespace orrery::net {

namespace {

constexpr std::string_view kSpace = " \t\r\n";

}  // namespace

void JsonValues::add(std::string_view more) {
  text_.erase(0, begin_);
  at_ -= begin_;
  begin_ = 0;
  text_ += more;
}

Result<std::optional<std::string_view>> JsonValues::next() {
  if (depth_ == 0) {
    begin_ = at_ = std::min(text_.find_first_not_of(kSpace, at_), text_.size());
    if (at_ < text_.size() && text_[at_] != '{') {
      return fail(Errc::InvalidArgument,
                  text("invalid character '{}' looking for beginning of value", text_[at_]));
    }
  }
  for (; at_ < text_.size(); ++at_) {
    const char one = text_[at_];
    if (is_escaped_) {
      is_escaped_ = false;
    } else if (is_in_string_) {
      is_escaped_ = one == '\\';
      is_in_string_ = one != '"';
    } else if (one == '"') {
      is_in_string_ = true;
    } else if (one == '{' || one == '[') {
      ++depth_;
    } else if ((one == '}' || one == ']') && --depth_ == 0) {
      ++at_;
      const std::size_t begin = std::exchange(begin_, at_);
      return std::string_view(text_).substr(begin, at_ - begin);
    }
  }
  return std::nullopt;
}

}  // namespace orrery::net
