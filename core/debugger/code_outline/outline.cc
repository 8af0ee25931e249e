#include "debugger/code_outline/outline.h"

#include <cstdlib>
#include <utility>

#include "debugger/code_outline/cpp_tokens.h"
#include "debugger/code_outline/function_body.h"

namespace orrery::code_outline {
namespace {

using FunctionProbes = FunctionOutline::Probes;

// Where a declaration stands. Each name ends in "::".
struct EnclosingScope {
  std::string namespaces;
  std::string classes;
};

// Reads the declarations of namespaces and classes.
class FileReader {
 public:
  FileReader(std::string_view path, std::string_view text) : tokens_(text), path_(path) {}

  Outline read() {
    outline_.is_understood = tokens_.is_balanced();
    if (outline_.is_understood) declarations(0, tokens_.size(), {});
    return std::move(outline_);
  }

 private:
  void declarations(std::size_t at, std::size_t end, const EnclosingScope& scope) {
    while (at < end) at = declaration(after_prefixes(at), end, scope);
  }

  std::size_t after_prefixes(std::size_t at) const {
    while (true) {
      if (tokens_.is_any(at, {"public", "private", "protected"}) && tokens_[at + 1] == ":") {
        at += 2;
      } else if (tokens_[at] == "template" && tokens_[at + 1] == "<" &&
                 tokens_.after_angles(at + 1) != 0) {
        at = tokens_.after_angles(at + 1);
      } else {
        return at;
      }
    }
  }

  // The first `(`, `=`, `{` or `;` outside template arguments.
  std::size_t first_sign(std::size_t at, std::size_t end) const {
    while (at < end && !tokens_.is_any(at, {"(", "=", "{", ";", "operator"})) {
      const std::size_t angles = tokens_[at] == "<" ? tokens_.after_angles(at) : 0;
      const bool takes_parentheses = tokens_.is_any(at, {"decltype", "alignas", "__attribute__"});
      at = angles != 0 ? angles : tokens_.after(takes_parentheses ? at + 1 : at);
    }
    return at < end ? at : end;
  }

  void add_name(std::size_t at) {
    if (tokens_.is_word(at)) outline_.names.push_back({std::string(tokens_[at]), tokens_.line(at)});
  }

  // Returns the index after it.
  std::size_t declaration(std::size_t first, std::size_t end, const EnclosingScope& scope) {
    const std::size_t sign = first_sign(first, end);
    if (sign >= end) return end;
    if (tokens_.is_any(sign, {"(", "operator"})) return function(first, sign, end, scope);
    const std::size_t key =
        tokens_.find(first, sign, {"namespace", "struct", "class", "union", "enum"});
    if (tokens_[sign] == "{" && tokens_[first] == "extern") {
      declarations(sign + 1, tokens_.after(sign) - 1, scope);
      return tokens_.after(sign);
    }
    if (tokens_[sign] == "{" && key < sign) return braced(key, sign, scope);
    if (key == sign && !tokens_.is_any(first, {"friend", "extern", "template"}) && sign > first + 1)
      add_name(sign - 1);
    return tokens_.find(sign, end, {";"}) + 1;
  }

  // A namespace, a class or an enumeration.
  std::size_t braced(std::size_t key, std::size_t brace, EnclosingScope scope) {
    std::size_t at = key + 1;
    while (tokens_.is_any(at, {"class", "struct", "["})) at = tokens_.after(at);
    std::string name;
    for (; at < brace && !tokens_.is_any(at, {":", "<", "final"}); ++at) name += tokens_[at];
    const std::size_t close = tokens_.after(brace) - 1;
    if (tokens_[key] != "namespace" && !name.empty()) add_name(at - 1);
    if (tokens_[key] == "enum") {
      enumeration(scope.namespaces + scope.classes + name, brace, close);
    } else {
      if (!name.empty())
        (tokens_[key] == "namespace" ? scope.namespaces : scope.classes) += name + "::";
      declarations(brace + 1, close, scope);
    }
    return close + 1;
  }

  void enumeration(std::string name, std::size_t brace, std::size_t close) {
    EnumOutline out{std::move(name)};
    std::int64_t value = 0;
    // After a value that is computed, or a list that is included, the numbers are unknown.
    bool is_known = tokens_.directive_line(brace, close) == 0;
    for (std::size_t at = brace + 1; at < close; ++value) {
      const std::size_t comma = tokens_.find(at, close, {","});
      if (comma > at + 1) {
        is_known = comma == at + 3 && !tokens_.is_word(at + 2);
        value = std::strtoll(std::string(tokens_[at + 2]).c_str(), nullptr, 0);
      }
      add_name(at);
      if (is_known) out.enumerators.push_back({std::string(tokens_[at]), value});
      at = comma + 1;
    }
    outline_.enums.push_back(std::move(out));
  }

  // The body's brace, or else the semicolon of a declaration. Braces after a name initialize a member.
  std::size_t body_or_semicolon(std::size_t at, std::size_t end) const {
    bool has_initializers = false;
    for (; at < end && tokens_[at] != ";"; at = tokens_.after(at)) {
      if (tokens_[at] == ":") has_initializers = true;
      if (tokens_[at] == "=") return tokens_.find(at, end, {";"});
      if (tokens_[at] != "{" || tokens_[at - 1] == "requires") continue;
      if (!has_initializers || tokens_.is_any(at - 1, {")", "}", "..."})) return at;
    }
    return at < end ? at : end;
  }

  // The first token of a name such as Store::put or ~Store, whose last token is given.
  std::size_t start_of_name(std::size_t first, std::size_t at) const {
    if (at > first && tokens_[at - 1] == "~") --at;
    while (at >= first + 2 && tokens_[at - 1] == "::" && tokens_.is_word(at - 2)) at -= 2;
    return at;
  }

  std::size_t function(std::size_t first, std::size_t sign, std::size_t end,
                       const EnclosingScope& scope) {
    const bool is_operator = tokens_[sign] == "operator";
    const std::size_t open = is_operator ? tokens_.find(tokens_.after(sign + 1), end, {"("}) : sign;
    const std::size_t brace = body_or_semicolon(tokens_.after(open), end);
    if (tokens_[brace] != "{") return brace + 1;
    if ((sign == first && !is_operator) || tokens_[first] == "catch") return tokens_.after(brace);
    const std::size_t name = start_of_name(first, is_operator ? sign : sign - 1);
    FunctionHead head{scope.classes, first, open, brace};
    for (std::size_t at = name; at < open; ++at) head.name += tokens_[at];
    if (tokens_[name - 1] != "::") head.result_type = result_type_in(tokens_, first, name);
    outline_.functions.push_back({head.name, tokens_.line(first), tokens_.line(brace),
                                  tokens_.line(tokens_.after(brace) - 1), false,
                                  probes_of(head, is_operator)});
    if (outline_.functions.back().probes == FunctionProbes::Added)
      add_function_body({tokens_, path_, macros_, types_}, head, outline_);
    return tokens_.after(brace);
  }

  // The scheduler asks every lane after every step whether it can run, which would be most of the probes' cost.
  bool is_scheduling(const FunctionHead& head) const {
    const std::size_t end = tokens_.after(head.parameters) - 1;
    const auto takes = [&](std::initializer_list<std::string_view> types) {
      return tokens_.find(head.parameters + 1, end, types) < end;
    };
    if (path_.starts_with("core/sim/")) {
      return !takes(
          {"Effects", "ActionContext", "ClientContext", "ConnectionContext", "CallContext"});
    }
    return head.result_type == "Readiness" || takes({"ConstContext"}) ||
           tokens_.is_any(head.parameters - 1,
                          {"find_slot", "edit_slot", "drop_slot", "awaits_initial_check"});
  }

  FunctionProbes probes_of(const FunctionHead& head, bool is_operator) const {
    const std::size_t close = tokens_.after(head.brace) - 1;
    if (tokens_.find(head.first, head.parameters, {"constexpr", "consteval"}) < head.parameters)
      return FunctionProbes::CompileTime;
    if (is_operator || tokens_.is_any(head.parameters - 1, {"fields", "digest"}))
      return FunctionProbes::Plumbing;
    if (is_scheduling(head)) return FunctionProbes::Scheduling;
    const bool is_one_statement = tokens_.find(head.brace + 1, close, {";"}) + 1 >= close &&
                                  !tokens_.is_any(head.brace + 1, {"if", "for", "while", "switch"});
    return is_one_statement && path_.ends_with(".h") ? FunctionProbes::Accessor
                                                     : FunctionProbes::Added;
  }

  CppTokens tokens_;
  std::string_view path_;
  MacroUses macros_{tokens_};
  FileTypes types_{tokens_};
  Outline outline_;
};

}  // namespace

Outline outline_of(std::string_view path, std::string_view text) {
  return FileReader(path, text).read();
}

}  // namespace orrery::code_outline
