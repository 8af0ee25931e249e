#include "course/scoring/answer_form.h"

#include <algorithm>
#include <array>

#include "base/strings/ascii.h"
#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/strings/wide_text.h"
#include "base/text.h"
#include "script/console/interpreter.h"
#include "script/language/text/encoding.h"

namespace orrery::course {

namespace {

struct AnswerShape {
  bool (*fits)(std::string_view item);
  std::string_view expected;
};

bool is_number_item(std::string_view item) {
  return whole_number<std::int64_t>(item).has_value();
}

bool is_member_item(std::string_view item) {
  return lower_case(item.front()) == 'n' && is_number_item(item.substr(1));
}

constexpr std::array kAnswerKinds{AnswerShape{is_number_item, "a number, such as 4"},
                                  AnswerShape{is_member_item, "a member, such as n2"}};

std::vector<std::string_view> answer_items(std::string_view answer) {
  std::vector<std::string_view> out = split_fields(answer, " ,\"'");
  std::erase(out, "or");
  return out;
}

}  // namespace

Result<void> check_answer_form(const script::Ask& ask, std::string_view answer) {
  if (ask.query.empty()) {
    if (script::choice_of(ask, answer) != 0) return {};
    return fail(Errc::InvalidArgument,
                text("expected the number of one of the question's choices, from 1 to {}",
                     ask.choices.size()));
  }
  if (script::foreign_byte(answer))
    return fail(Errc::InvalidArgument, "expected text in UTF-8; the question is still open");
  const std::string narrow = half_width(answer);
  const std::vector<std::string_view> given = answer_items(narrow);
  if (given.empty())
    return fail(Errc::InvalidArgument, "expected the value that the question asks for");
  const std::vector<std::string_view> right = answer_items(ask.found);
  if (right.empty() || narrow == "none") return {};
  for (const AnswerShape& kind : kAnswerKinds) {
    if (!std::ranges::all_of(right, kind.fits) || std::ranges::all_of(given, kind.fits)) continue;
    return fail(Errc::InvalidArgument, text("expected {}, found {}; the question is still open",
                                            kind.expected, excerpt(answer)));
  }
  return {};
}

}  // namespace orrery::course
