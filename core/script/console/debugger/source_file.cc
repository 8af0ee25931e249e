#include "script/console/debugger/source_file.h"

#include <algorithm>
#include <array>
#include <span>

#include "base/json_string.h"
#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/debugger/embedded_sources.h"
#include "script/language/text/ascii.h"
#include "script/plain_code/source_tokens.h"

namespace orrery::script {
namespace {

using plain_code::SourceToken;
using plain_code::tokens_of;

bool tokens_start_with(std::span<const SourceToken> tokens,
                       std::initializer_list<std::string_view> texts) {
  return tokens.size() >= texts.size() &&
         std::ranges::equal(tokens.first(texts.size()), texts, {}, &SourceToken::text);
}

// A cheap test that spares most lines the tokenizer.
bool may_be_traced(std::string_view line) {
  return std::ranges::any_of(
      std::array{"guards(", "guards_(", ".rule(", "trace_call("},
      [&](const char* call) { return line.find(call) != std::string_view::npos; });
}

bool starts_traced_call(std::span<const SourceToken> tokens) {
  if (tokens_start_with(tokens, {"trace_call", "("})) return true;
  const bool is_initializer = tokens_start_with(tokens, {"guards_", "(", "guards", ")"});
  if (tokens_start_with(tokens, {"guards_", "("})) return !is_initializer;
  // Without a condition, rule() is a switch and records nothing while the rule is on.
  if (tokens_start_with(tokens, {".", "rule", "("}))
    return tokens.size() < 7 || tokens[6].text != ")";
  if (tokens_start_with(tokens, {"guards", "(", ")", "("})) return true;
  const bool is_getter = tokens_start_with(tokens, {"guards", "(", ")"});
  const bool is_declaration = tokens_start_with(tokens, {"guards", "(", "&"});
  return tokens_start_with(tokens, {"guards", "("}) && !is_getter && !is_declaration;
}

// A parenthesis that closes an enclosing expression is ignored.
int unclosed_parentheses(std::span<const SourceToken> tokens, int open) {
  for (const SourceToken& token : tokens) {
    if (token.text == "(") ++open;
    if (token.text == ")" && open > 0) --open;
  }
  return open;
}

// The arguments of the call that the tokens start with. The empty list of a getter, as in guards()(...), is skipped.
std::vector<std::vector<SourceToken>> call_arguments(std::span<const SourceToken> tokens) {
  std::vector<std::vector<SourceToken>> arguments(1);
  int depth = 0;
  for (const SourceToken& token : tokens) {
    if (token.text == ")" || token.text == "}" || token.text == "]") --depth;
    if (depth == 0 && !arguments.front().empty()) break;
    if (depth == 1 && token.text == ",") {
      arguments.emplace_back();
    } else if (depth > 0 && token.kind != SourceToken::Kind::Comment) {
      arguments.back().push_back(token);
    }
    if (token.text == "(" || token.text == "{" || token.text == "[") ++depth;
  }
  return arguments;
}

std::vector<SourceToken> tokens_of_site(const SourceFile& file, const SourceSite& site) {
  std::vector<SourceToken> out;
  for (unsigned number = site.first_line; number <= site.last_line; ++number) {
    for (const SourceToken& token : tokens_of(file.line(number))) out.push_back(token);
  }
  return out;
}

std::string code_without_blanks(std::span<const SourceToken> tokens) {
  std::string code;
  for (const SourceToken& token : tokens) code += token.text;
  return code;
}

// The string literals of an expression. Those that are not adjacent are alternatives.
std::string string_literals_in(std::span<const SourceToken> tokens) {
  std::string literals;
  bool continues = false;
  for (const SourceToken& token : tokens) {
    const bool is_string = token.text.starts_with('"');
    if (is_string && !continues && !literals.empty()) literals += " / ";
    if (is_string) literals += token.text.substr(1, token.text.size() - 2);
    continues = is_string;
  }
  std::erase(literals, '\\');
  return literals;
}

// The qualified name before the first parenthesis; empty if the line cannot start a function.
std::string_view defined_name(std::string_view line) {
  const std::size_t open = line.find('(');
  if (open == std::string_view::npos || line.find_first_of("=/") < open) return {};
  if (!is_letter(line.front()) && line.front() != '[') return {};
  const std::size_t blank = line.find_last_of(" *&", open);
  const std::size_t start = blank == std::string_view::npos ? 0 : blank + 1;
  return line.substr(start, open - start);
}

bool ends_signature(std::string_view line) {
  return line.ends_with('{') || line.ends_with('}') || line.ends_with(';');
}

// Joins the `from:` paragraphs of a comment, and returns them from the first mention of etcd on.
std::string etcd_source_in(std::span<const std::string_view> comment) {
  std::string sources;
  bool continues = false;
  for (const std::string_view line : comment) {
    if (!line.starts_with("//")) continue;
    const std::size_t label = line.find("from: ");
    const bool is_indented = line.starts_with("//      ");
    if (label != std::string_view::npos) {
      sources += text("{}{}", sources.empty() ? "" : "; ", trimmed(line.substr(label + 5)));
      continues = true;
    } else if (continues && (is_indented || sources.ends_with(','))) {
      sources += text(" {}", trimmed(line.substr(2)));
    } else {
      continues = false;
    }
  }
  const std::size_t etcd = sources.find("etcd ");
  if (etcd != std::string::npos) return sources.substr(etcd + 5);
  // etcd leaves HTTP/2 to this library.
  return sources.substr(std::min(sources.find("grpc-go"), sources.size()));
}

std::vector<std::string_view> paths_ending_in(std::string_view end) {
  std::vector<std::string_view> out;
  for (const EmbeddedSource& one : embedded_sources()) {
    if (!one.path.ends_with(end)) continue;
    const std::size_t before = one.path.size() - end.size();
    if (before == 0 || one.path[before - 1] == '/') out.push_back(one.path);
  }
  return out;
}

Result<const SourceFile*> find_source_file(std::string_view name) {
  const std::vector<std::string_view> paths = paths_ending_in(name);
  if (paths.size() == 1) return source_file(paths.front());
  if (paths.empty()) {
    const auto distance = [&](const EmbeddedSource& one) {
      return letters_apart(name.substr(0, kExcerpt), short_file_name(one.path));
    };
    const auto nearest = std::ranges::min_element(embedded_sources(), {}, distance);
    return fail(Errc::NotFound, text("Orrery's source code has no file {}; the nearest name is {}",
                                     excerpt(name), short_file_name(nearest->path)));
  }
  std::vector<std::string> names;
  names.reserve(paths.size());
  for (const std::string_view path : paths) names.push_back(short_file_name(path));
  return fail(Errc::InvalidArgument,
              text("several source files are named {}; specify {}", name, joined(names, " or ")));
}

// Makes a bug's name and its enumerator equal.
std::string without_word_breaks(std::string_view code) {
  std::string out;
  for (const char c : code) {
    if (c != '_') out += lower_case(c);
  }
  return out;
}

Result<SourcePlace> find_function(std::string_view name) {
  std::vector<SourcePlace> places;
  std::vector<std::string> names;
  for (const EmbeddedSource& one : embedded_sources()) {
    if (one.text.find(name) == std::string_view::npos) continue;
    const SourceFile* file = source_file(one.path);
    for (const SourceFunction& function : file->functions()) {
      if (function.name != name && !function.name.ends_with(text("::{}", name))) continue;
      places.push_back({file, function.first_line});
      names.push_back(text("{}:{}", short_file_name(one.path), function.first_line));
    }
  }
  if (places.size() == 1) return places.front();
  if (places.empty()) {
    return fail(Errc::NotFound, text("Orrery's source code has no function {}; expected a name "
                                     "such as maybe_commit, or a file such as commit.cc",
                                     excerpt(name)));
  }
  return fail(Errc::InvalidArgument,
              text("several functions are named {}; specify {}", name, joined(names, " or ")));
}

std::string traced_lines_near(const SourcePlace& place) {
  const std::vector<SourceSite>& sites = place.file->sites();
  if (sites.empty()) return "the file has no traced line";
  const auto nearest = std::ranges::min_element(sites, {}, [&](const SourceSite& one) {
    return std::max(one.first_line, place.line) - std::min(one.first_line, place.line);
  });
  return text("the nearest traced line is {}", to_text(*nearest));
}

}  // namespace

SourceFile::SourceFile(std::string_view path, std::string_view text,
                       std::string_view header_comment)
    : path_(path), lines_(lines_in(text)), header_comment_(header_comment) {
  find_functions();
  find_sites();
}

// The address is never compared.
std::shared_ptr<const SourceFile> SourceFile::of_exercise(const std::string& path,
                                                          std::string_view text,
                                                          std::vector<SourceSite> sites) {
  struct WithText {
    std::string text = {};
    SourceFile file;
  };
  const auto owner = std::make_shared<WithText>(WithText{.file = SourceFile(path, "", "")});
  for (const char c : valid_utf8(text)) {
    if (c == '\t') owner->text += "    ";
    if (c == '\n' || (static_cast<unsigned char>(c) >= ' ' && c != '\x7f')) owner->text += c;
  }
  // The scanner relies on the project's formatting, and no line of such a file is traced.
  owner->file.lines_ = lines_in(owner->text);
  owner->file.sites_ = std::move(sites);
  return {owner, &owner->file};
}

void SourceFile::find_functions() {
  for (unsigned first = 1; first <= line_count(); ++first) {
    const std::string_view indent = line(first).starts_with("  ") ? "  " : "";
    const std::string_view name = defined_name(line(first).substr(indent.size()));
    if (name.empty()) continue;
    unsigned last = first;
    while (last < line_count() && !ends_signature(line(last))) ++last;
    if (line(last).ends_with(';')) continue;
    const std::string closing = std::string(indent) + "}";
    const bool has_body = line(last).ends_with('{');
    while (has_body && last < line_count() && !line(last).starts_with(closing)) ++last;
    unsigned comment = first;
    while (comment > 1 && trimmed(line(comment - 1)).starts_with("//")) --comment;
    functions_.push_back({std::string(name), comment, first, last});
    first = last;
  }
}

// Compilers disagree on which line of a call its source_location names, so a site covers all of them. Conditions that
// share a line cannot be told apart by it, and are one site.
void SourceFile::find_sites() {
  for (unsigned first = 1; first <= line_count(); ++first) {
    if (!may_be_traced(line(first))) continue;
    const std::vector<SourceToken> tokens = tokens_of(line(first));
    std::span<const SourceToken> call = tokens;
    while (!call.empty() && !starts_traced_call(call)) call = call.subspan(1);
    if (call.empty()) continue;
    unsigned last = first;
    int open = unclosed_parentheses(call, 0);
    while (open > 0 && last < line_count())
      open = unclosed_parentheses(tokens_of(line(++last)), open);
    sites_.push_back({.file = path_,
                      .first_line = first,
                      .last_line = last,
                      .is_condition = call.front().text != "trace_call"});
    first = last;
  }
}

const SourceFunction* SourceFile::function_at(unsigned line) const {
  const auto found = std::ranges::find_if(functions_, [&](const SourceFunction& one) {
    return one.comment_line <= line && line <= one.last_line;
  });
  return found == functions_.end() ? nullptr : &*found;
}

const SourceSite* SourceFile::site_at(unsigned line) const {
  const auto found = std::ranges::find_if(
      sites_, [&](const SourceSite& one) { return one.contains(path_, line); });
  return found == sites_.end() ? nullptr : &*found;
}

SourceCondition SourceFile::condition_at(const SourceSite& site) const {
  const std::vector<SourceToken> tokens = tokens_of_site(*this, site);
  std::span<const SourceToken> call = tokens;
  while (!call.empty() && !starts_traced_call(call)) call = call.subspan(1);
  // rule() takes the rule's name first.
  const std::size_t first = tokens_start_with(call, {".", "rule"}) ? 1 : 0;
  auto arguments = call_arguments(call);
  arguments.resize(first + 2);
  SourceCondition condition{code_without_blanks(arguments[first]),
                            string_literals_in(arguments[first + 1])};
  // The sentence is a parameter of the enclosing function.
  if (condition.sentence.empty()) condition.sentence = condition.code;
  return condition;
}

std::optional<bool> SourceFile::outcome_that_branches(const SourceSite& site) const {
  const std::vector<SourceToken> tokens = tokens_of_site(*this, site);
  std::span<const SourceToken> test = tokens;
  while (!test.empty() && !tokens_start_with(test, {"if", "("})) test = test.subspan(1);
  if (test.empty()) return std::nullopt;
  const bool is_negated = tokens_start_with(test, {"if", "(", "!"});
  bool has_call = false;
  int depth = 0;
  for (test = test.subspan(2); !test.empty(); test = test.subspan(1)) {
    const std::string_view token = test.front().text;
    has_call = has_call || (depth == 0 && starts_traced_call(test));
    if (depth == 0 && token.find_first_of("&|?=") == 0) break;
    if (token == "(") ++depth;
    if (token == ")" && depth-- == 0) return has_call ? std::optional(!is_negated) : std::nullopt;
  }
  return std::nullopt;
}

std::string SourceFile::counterpart(unsigned line) const {
  const std::span<const std::string_view> all = lines_;
  std::string found;
  if (const SourceFunction* function = function_at(line)) {
    found = etcd_source_in(
        all.subspan(function->comment_line - 1, function->first_line - function->comment_line));
  }
  const auto code =
      std::ranges::find_if(all, [](std::string_view one) { return one.starts_with("namespace"); });
  if (found.empty()) found = etcd_source_in({all.begin(), code});
  return found.empty() ? etcd_source_in(lines_in(header_comment_)) : found;
}

const SourceFile* source_file(std::string_view path) {
  static const std::vector<SourceFile> all_files = [] {
    std::vector<SourceFile> files;
    for (const EmbeddedSource& one : embedded_sources()) {
      files.emplace_back(one.path, one.text, one.header_comment);
    }
    return files;
  }();
  const auto found = std::ranges::find(all_files, path, &SourceFile::path);
  return found == all_files.end() ? nullptr : &*found;
}

std::string short_file_name(std::string_view path) {
  std::size_t slash = path.rfind('/');
  while (slash != std::string_view::npos && slash > 0) {
    if (paths_ending_in(path.substr(slash + 1)).size() <= 1) {
      return std::string(path.substr(slash + 1));
    }
    slash = path.rfind('/', slash - 1);
  }
  return std::string(path);
}

std::string to_text(const SourceSite& site) {
  return text("{}:{}", short_file_name(site.file), site.first_line);
}

Result<SourcePlace> find_place(std::string_view name) {
  if (name.find('.') == std::string_view::npos) return find_function(name);
  const std::size_t colon = name.find(':');
  const auto file = find_source_file(name.substr(0, colon));
  if (!file) return fail(file.error());
  if (colon == std::string_view::npos) return SourcePlace{*file, 1};
  const unsigned line = whole_number<unsigned>(name.substr(colon + 1)).value_or(0);
  if (line >= 1 && line <= (*file)->line_count()) return SourcePlace{*file, line};
  return fail(Errc::NotFound,
              text("{} has no line {}; expected a number from 1 to {}", name.substr(0, colon),
                   excerpt(name.substr(colon + 1)), (*file)->line_count()));
}

Result<SourcePlace> find_bug_line(std::string_view bug) {
  const std::string test = without_word_breaks(text("has_bug(Bug::{})", bug));
  for (const EmbeddedSource& source : embedded_sources()) {
    const std::vector<std::string_view> lines = lines_in(source.text);
    for (unsigned i = 0; i < lines.size(); ++i) {
      if (lines[i].find("has_bug(") == std::string_view::npos) continue;
      if (without_word_breaks(lines[i]).find(test) != std::string::npos)
        return SourcePlace{source_file(source.path), i + 1};
    }
  }
  return fail(
      Errc::NotFound,
      text("no line in the Source layout tests the bug {}; name a function or FILE:LINE", bug));
}

Result<SourceSite> find_site(std::string_view file_and_line) {
  const auto place = find_place(file_and_line);
  if (!place) return fail(place.error());
  const SourceFunction* function = place->file->function_at(place->line);
  const SourceSite* found = nullptr;
  for (const SourceSite& site : place->file->sites()) {
    if (function == nullptr || place->file->function_at(site.first_line) != function) continue;
    found = &site;
    if (site.last_line >= place->line) break;
  }
  if (found != nullptr) return *found;
  return fail(Errc::Unsupported,
              text("{}:{} is not in a traced function (the debugger records the execution of "
                   "selected functions only); {}",
                   short_file_name(place->file->path()), place->line, traced_lines_near(*place)));
}

}  // namespace orrery::script
