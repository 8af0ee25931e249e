#include "debugger/source/source_file.h"

#include <algorithm>
#include <span>

#include "base/assert.h"
#include "base/json_string.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::debugger {
namespace {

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

// The opening comment of the first header outside base/ that a file includes.
std::string_view header_comment(std::string_view text) {
  constexpr std::string_view kInclude = "#include \"";
  for (std::string_view line : lines_in(text)) {
    if (!line.starts_with(kInclude) || line.substr(kInclude.size()).starts_with("base/")) continue;
    line = line.substr(kInclude.size(), line.rfind('"') - kInclude.size());
    const auto header = std::ranges::find(embedded_sources(), "core/cluster/" + std::string(line),
                                          &EmbeddedSource::path);
    if (header == embedded_sources().end()) break;
    return header->text.substr(0, header->text.find("#pragma once"));
  }
  return {};
}

}  // namespace

SourceFile::SourceFile(std::string_view path, std::string_view text, bool has_probes)
    : path_(path),
      text_(text),
      lines_(lines_in(text)),
      outline_(code_outline::outline_of(path, text)),
      has_probes_(has_probes) {
  outline_.probes = {};
  if (!has_probes) outline_.statements = {};
  for (const code_outline::FunctionOutline& one : outline_.functions) {
    if (one.is_lambda) continue;
    unsigned comment = one.first_line;
    const auto belongs = [](std::string_view above) {
      return above.starts_with("//") || above.starts_with("template");
    };
    while (comment > 1 && belongs(trimmed(line(comment - 1)))) --comment;
    functions_.push_back({one.name, comment, one.first_line, one.last_line});
  }
}

// The address is never compared.
std::shared_ptr<const SourceFile> SourceFile::of_exercise(const std::string& path,
                                                          std::string_view text, bool has_probes) {
  struct WithText {
    std::string text = {};
    std::optional<SourceFile> file = {};
  };
  const auto owner = std::make_shared<WithText>();
  for (const char c : valid_utf8(text)) {
    if (c == '\t') owner->text += "    ";
    if (c == '\n' || (static_cast<unsigned char>(c) >= ' ' && c != '\x7f')) owner->text += c;
  }
  return {owner, &owner->file.emplace(path, owner->text, has_probes)};
}

SourceFile SourceFile::of_core(const EmbeddedSource& source) {
  SourceFile file(source.path, source.text, source.has_probes);
  file.find_guards();
  return file;
}

void SourceFile::find_guards() {
  conditions_ = code_outline::marked_conditions_in(text_).conditions;
  for (const code_outline::MarkedCondition& one : conditions_) {
    guards_.push_back({.file = path_,
                       .first_line = one.first_line,
                       .last_line = one.last_line,
                       .is_condition = true,
                       .is_guard = true});
  }
}

const SourceFunction* SourceFile::function_at(unsigned line) const {
  const auto found = std::ranges::find_if(functions_, [&](const SourceFunction& one) {
    return one.comment_line <= line && line <= one.last_line;
  });
  return found == functions_.end() ? nullptr : &*found;
}

const SourceSite* SourceFile::guard_at(unsigned line) const {
  const auto found = std::ranges::find_if(guards_, [&](const SourceSite& one) {
    return one.first_line <= line && line <= one.last_line;
  });
  return found == guards_.end() ? nullptr : &*found;
}

const code_outline::StatementOutline* SourceFile::statement_at(unsigned line) const {
  const code_outline::StatementOutline* found = nullptr;
  for (const code_outline::StatementOutline& one : outline_.statements) {
    if (one.first_line == line) return &one;
    if (one.first_line < line && line <= one.head_line) found = &one;
  }
  return found;
}

std::optional<SourceSite> SourceFile::site_at(unsigned line) const {
  if (const SourceSite* guard = guard_at(line)) return *guard;
  if (const code_outline::StatementOutline* statement = statement_at(line)) {
    return SourceSite{.file = path_,
                      .first_line = statement->first_line,
                      .last_line = statement->head_line,
                      .is_condition = statement->kind == code_outline::StatementOutline::Kind::If};
  }
  for (const code_outline::FunctionOutline& one : outline_.functions) {
    const bool is_probed =
        has_probes_ && one.probes == code_outline::FunctionOutline::Probes::Added;
    if (is_probed && one.first_line <= line && line <= one.brace_line)
      return SourceSite{.file = path_, .first_line = one.first_line, .last_line = one.brace_line};
  }
  return std::nullopt;
}

const code_outline::MarkedCondition& SourceFile::condition_at(const SourceSite& site) const {
  const auto found =
      std::ranges::find(conditions_, site.first_line, &code_outline::MarkedCondition::first_line);
  check(found != conditions_.end(), "the site is a traced condition of this file");
  return *found;
}

std::optional<bool> SourceFile::outcome_that_branches(const SourceSite& site) const {
  return site.is_guard ? condition_at(site).outcome_that_branches : true;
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
  return found.empty() ? etcd_source_in(lines_in(header_comment(text_))) : found;
}

}  // namespace orrery::debugger
