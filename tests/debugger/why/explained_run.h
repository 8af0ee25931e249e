// ExplainedRun plays console lines or a script of the museum, and asks Why? about it.
#pragma once

#include <algorithm>
#include <fstream>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include <gmock/gmock.h>

#include "script/console/debugger/question_reading.h"
#include "script/console/syntax/script.h"
#include "source_dir.h"
#include "tests/debugger/script/console/console_fixture.h"
#include "why/why_job.h"

namespace orrery::explain::testing {

using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using ::testing::StartsWith;

inline std::string project_file(const std::string& path) {
  std::stringstream out;
  out << std::ifstream(ORRERY_SOURCE_DIR "/" + path).rdbuf();
  return out.str();
}

inline std::vector<WhyLink> links_of(const WhyAnswer& answer, LinkRole role) {
  std::vector<WhyLink> out = answer.links;
  std::erase_if(out, [&](const WhyLink& link) { return link.role != role; });
  return out;
}

class ExplainedRun : public script::TestConsole {
 public:
  // On three members that n1 leads.
  explicit ExplainedRun(std::string_view lines, std::string_view flags = "") {
    run("cluster 3 --seed 2 " + std::string(flags) + "\nuntil leader != none within 5s\nsettle");
    run(lines);
  }

  // Some scripts expect errors, or use files, which a bare interpreter leaves to its caller.
  static ExplainedRun of_museum(const std::string& name) {
    ExplainedRun out;
    const auto read = script::read_script(name, project_file("labs/museum/" + name + ".crank"));
    for (const script::ScriptBlock& block : read.value().blocks) {
      for (const script::Command& command : block.commands) out.interpreter.execute(command);
    }
    return out;
  }

  const sim::Timeline& timeline() const { return interpreter.timeline(); }
  IndexedRun indexed() const { return script::indexed_run(interpreter); }

  WhyQuestion question(std::string_view words) const {
    return ask_why(timeline(), parse_topic(indexed(), words).value()).value();
  }

  WhyAnswer why(std::string_view words) const { return answer_why(timeline(), question(words)); }

  // Plays a line and returns its last step.
  std::size_t step_of(std::string_view line) {
    run(line);
    return timeline().position();
  }

 private:
  ExplainedRun() = default;
};

}  // namespace orrery::explain::testing
