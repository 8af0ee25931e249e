// SourceFile is one file of the reference implementation, or a student's, with its functions, its statements, its
// traced conditions and its counterpart in etcd. All of these are read from the text, so that they cannot fall out of
// step with the code.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "debugger/code_outline/marked_conditions.h"
#include "debugger/code_outline/outline.h"
#include "debugger/source/embedded_sources.h"
#include "debugger/source/source_site.h"

namespace orrery::debugger {

struct SourceFunction {
  std::string name;
  unsigned comment_line = 0;  // where its comment starts, or first_line if it has none
  unsigned first_line = 0;
  unsigned last_line = 0;
};

class SourceFile {
 public:
  SourceFile(std::string_view path, std::string_view text, bool has_probes);
  static SourceFile of_core(const EmbeddedSource& source);
  // An exercise's file (exercise_source.h), which owns a printable copy of its text. The address is never compared.
  static std::shared_ptr<const SourceFile> of_exercise(const std::string& path,
                                                       std::string_view text, bool has_probes);

  const std::string& path() const { return path_; }
  unsigned line_count() const { return static_cast<unsigned>(lines_.size()); }
  std::span<const std::string_view> lines() const { return lines_; }
  // requires: 1 <= number <= line_count()
  std::string_view line(unsigned number) const { return lines_[number - 1]; }

  const std::vector<SourceFunction>& functions() const { return functions_; }
  // Without probes, it has no statements.
  const code_outline::Outline& outline() const { return outline_; }
  bool has_probes() const { return has_probes_; }
  // The traced conditions (base/condition_trace.h).
  const std::vector<SourceSite>& guards() const { return guards_; }
  // These return null if the line is not part of one.
  const SourceFunction* function_at(unsigned line) const;
  const SourceSite* guard_at(unsigned line) const;
  const code_outline::StatementOutline* statement_at(unsigned line) const;
  // Where a breakpoint on this line stops: at its traced condition, or else its statement, or else the function that
  // it heads.
  std::optional<SourceSite> site_at(unsigned line) const;

  // requires: `site` is a traced condition of this file
  const code_outline::MarkedCondition& condition_at(const SourceSite& site) const;
  // The outcome of the condition with which its `if` takes the branch: false for "Go on only if". Nothing if
  // the condition is not all that an `if` tests. requires: `site` is a condition of this file
  std::optional<bool> outcome_that_branches(const SourceSite& site) const;

  // Where etcd has this code, from the nearest `from:` comment: the function's, the file's or its header's. Empty for
  // code that only a simulator needs.
  std::string counterpart(unsigned line) const;

 private:
  void find_guards();

  std::string path_;
  std::string_view text_;
  std::vector<std::string_view> lines_;
  code_outline::Outline outline_;
  bool has_probes_;
  std::vector<SourceFunction> functions_;
  std::vector<SourceSite> guards_;
  std::vector<code_outline::MarkedCondition> conditions_;
};

struct SourcePlace {
  const SourceFile* file = nullptr;
  unsigned line = 0;

  friend bool operator==(const SourcePlace&, const SourcePlace&) = default;
};

}  // namespace orrery::debugger
