// Records what each view says about each subject at one step, and detects contradictions.
//   used by: glance.h, one_truth_test.cc    uses: base/text.h
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "base/text.h"

namespace orrery::scene {

class Statements {
 public:
  // Nothing is said with an empty value.
  void say(const std::string& source, const std::string& of, const std::string& value) {
    if (value.empty()) return;
    const auto [row, is_first] = statements_.try_emplace(of, Statement{source, value});
    if (is_first) return;
    if (row->second.value == value) {
      ++agreed_[source];
      return;
    }
    contradictions_.push_back(
        text("{}: {} has {}, {} has {}", of, row->second.source, row->second.value, source, value));
  }

  void say(const std::string& source, const std::string& of, bool is_so) {
    say(source, of, std::string(is_so ? "yes" : "no"));
  }

  std::string value(const std::string& of) const {
    const auto found = statements_.find(of);
    return found == statements_.end() ? std::string() : found->second.value;
  }

  void object(const std::string& what) { contradictions_.push_back(what); }
  const std::vector<std::string>& contradictions() const { return contradictions_; }
  // How often each source said what another one had said before.
  const std::map<std::string, std::size_t>& agreed() const { return agreed_; }

 private:
  struct Statement {
    std::string source;
    std::string value;
  };
  std::map<std::string, Statement> statements_;
  std::map<std::string, std::size_t> agreed_;
  std::vector<std::string> contradictions_;
};

}  // namespace orrery::scene
