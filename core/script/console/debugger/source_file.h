// SourceFile is one embedded file of the reference implementation, with its functions, its traced lines and its
// counterpart in etcd. All of these are read from the text, so that they cannot fall out of step with the code.
//
// The scanner relies on the project's formatting: a function starts and ends in the first column, or in the third
// inside a class.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "script/console/debugger/breakpoints.h"

namespace orrery::script {

struct SourceFunction {
  std::string name;
  unsigned comment_line = 0;  // where its comment starts, or first_line if it has none
  unsigned first_line = 0;
  unsigned last_line = 0;
};

// A traced condition as the source spells it.
struct SourceCondition {
  std::string code;      // without blanks
  std::string sentence;  // what is true when it holds; a format string keeps its braces
};

class SourceFile {
 public:
  SourceFile(std::string_view path, std::string_view text, std::string_view header_comment);
  // An exercise's file (exercise_source.h), which owns a printable copy of its text. The address is never compared.
  static std::shared_ptr<const SourceFile> of_exercise(const std::string& path,
                                                       std::string_view text,
                                                       std::vector<SourceSite> sites);

  const std::string& path() const { return path_; }
  unsigned line_count() const { return static_cast<unsigned>(lines_.size()); }
  std::span<const std::string_view> lines() const { return lines_; }
  // requires: 1 <= number <= line_count()
  std::string_view line(unsigned number) const { return lines_[number - 1]; }

  const std::vector<SourceFunction>& functions() const { return functions_; }
  const std::vector<SourceSite>& sites() const { return sites_; }
  // These return null if the line is not part of one.
  const SourceFunction* function_at(unsigned line) const;
  const SourceSite* site_at(unsigned line) const;

  // requires: `site` is a condition of this file
  SourceCondition condition_at(const SourceSite& site) const;
  // The outcome of the traced condition with which its `if` takes the branch: false for `if (!guards(...))`. Nothing if
  // the condition is not all that an `if` tests. requires: the same
  std::optional<bool> outcome_that_branches(const SourceSite& site) const;

  // Where etcd has this code, from the nearest `from:` comment: the function's, the file's or its header's. Empty for
  // code that only a simulator needs.
  std::string counterpart(unsigned line) const;

 private:
  void find_functions();
  void find_sites();

  std::string path_;
  std::vector<std::string_view> lines_;
  std::string_view header_comment_;
  std::vector<SourceFunction> functions_;
  std::vector<SourceSite> sites_;
};

// Null if no embedded file has this path.
const SourceFile* source_file(std::string_view path);
// The shortest end of the path that names no other file: "commit.cc", but "raft/membership.cc".
std::string short_file_name(std::string_view path);
// For example "commit.cc:19".
std::string to_text(const SourceSite& site);

struct SourcePlace {
  const SourceFile* file = nullptr;
  unsigned line = 0;
};

// Accepts FILE, FILE:LINE or the name of a function. Any end of a path will do for FILE.
Result<SourcePlace> find_place(std::string_view name);
// The line that tests the bug's switch. `bug` is its name in the bug table. Errors: NotFound.
Result<SourcePlace> find_bug_line(std::string_view bug);
// The traced line that stands for FILE:LINE. As in gdb, a line that cannot be stopped at stands for the next one in its
// function that can, or else for the last one before it.
Result<SourceSite> find_site(std::string_view file_and_line);

}  // namespace orrery::script
