#include "course/function_grader/earlier_form.h"

#include <algorithm>
#include <array>
#include <set>

#include "debugger/code_outline/cpp_tokens.h"

namespace orrery::course::function_grader {
namespace {

struct MovedHeader {
  std::string_view was;
  std::string_view is;
};

constexpr auto kMovedHeaders = std::to_array<MovedHeader>({
    {"\"raft/vote_answer.h\"", "\"raft/election.h\""},
    {"\"server/lanes/apply/save_index.h\"", "\"server/consistent_index.h\""},
});

class EarlierFormAdapter {
 public:
  explicit EarlierFormAdapter(std::string_view source) : source_(source), tokens_(source) {}

  std::string adapted() {
    for (std::size_t at = 0; tokens_.is_balanced() && at < tokens_.size(); ++at) {
      if (is_earlier_type(at)) {
        at = remove_parameter(at) - 1;
      } else if (tokens_[at + 1] == "." && tokens_[at + 2] == "guards") {
        replace_use(at, at + 3);
        at += 2;
      } else if (names_.contains(tokens_[at]) && !tokens_.is_any(at - 1, {".", "->", "::"})) {
        replace_use(at, at + 1);
      }
    }
    return out_.append(source_.substr(done_));
  }

 private:
  // A student may have a type of such a name too.
  bool is_earlier_type(std::size_t at) const {
    if (!tokens_.is_any(at, {"Guards", "Rules", "BugSet"})) return false;
    for (std::size_t other = 1; other < tokens_.size(); ++other) {
      if (tokens_[other] == tokens_[at] && tokens_.is_any(other - 1, {"struct", "class", "enum"}))
        return false;
    }
    return true;
  }

  // Returns the token after the declaration.
  std::size_t remove_parameter(std::size_t type) {
    std::size_t begin = type;
    while (tokens_[begin - 1] == "::")
      begin -= tokens_.is_word(begin - 2) && tokens_[begin - 2] != "const" ? 2U : 1U;
    if (tokens_[begin - 1] == "const") --begin;
    if (tokens_[begin - 1] == "]" && tokens_[begin - 3] == "maybe_unused") begin -= 5;
    std::size_t end = type + 1;
    while (tokens_.is_any(end, {"const", "&"})) ++end;
    if (tokens_.is_word(end)) names_.insert(tokens_[end++]);
    // A default argument, or a temporary such as `Guards()`.
    if (tokens_.is_any(begin - 1, {"(", ","})) end = tokens_.find(end, tokens_.size(), {",", ")"});
    if (is_in_list(begin, end)) remove_from_list(begin, end);
    return end;
  }

  void replace_use(std::size_t begin, std::size_t end) {
    if (is_in_list(begin, end)) return remove_from_list(begin, end);
    replace(begin, end, "::orrery::EarlierParameter()");
  }

  // Whether the tokens are a whole argument or parameter. `(void)(guards)` and `(void)guards` are none.
  bool is_in_list(std::size_t begin, std::size_t end) const {
    const bool is_first = tokens_[begin - 1] == "(" && tokens_.is_word(begin - 2);
    return (is_first || tokens_[begin - 1] == ",") && tokens_.is_any(end, {",", ")"});
  }

  void remove_from_list(std::size_t begin, std::size_t end) {
    const bool follows_comma = tokens_[begin - 1] == "," && tokens_.begin_of(begin - 1) >= done_;
    if (follows_comma) return replace(begin - 1, end, "");
    replace(begin, tokens_[end] == "," ? end + 1 : end, "");
  }

  void replace(std::size_t begin, std::size_t end, std::string_view with) {
    const std::size_t from = tokens_.begin_of(begin);
    const std::size_t to = tokens_.end_of(end - 1);
    out_.append(source_.substr(done_, from - done_)).append(with);
    out_.append(static_cast<std::size_t>(std::ranges::count(source_.substr(from, to - from), '\n')),
                '\n');
    done_ = to;
  }

  std::string_view source_;
  code_outline::CppTokens tokens_;
  std::set<std::string_view> names_;  // of the parameters that were removed
  std::string out_;
  std::size_t done_ = 0;  // the offset up to which `out_` stands for the source
};

}  // namespace

std::string in_todays_form(std::string_view source) {
  std::string out = EarlierFormAdapter(source).adapted();
  for (const MovedHeader& header : kMovedHeaders) {
    for (std::size_t at = 0; (at = out.find(header.was, at)) != std::string::npos;
         at += header.is.size())
      out.replace(at, header.was.size(), header.is);
  }
  if (out == source || !(out.contains("EarlierParameter") || out.contains("Guards"))) return out;
  // Every starter file began with a comment, which can share its line, so that no line moves.
  const char* separator = out.starts_with("//") ? "  " : "\n";
  return std::string("#include \"course/function_grader/earlier_names.h\"") + separator + out;
}

}  // namespace orrery::course::function_grader
