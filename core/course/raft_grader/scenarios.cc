#include "course/raft_grader/scenarios.h"

#include <utility>

#include "base/text.h"
#include "course/file_session.h"
#include "course/raft_grader/postconditions.h"
#include "course/raft_grader/test_cluster.h"
#include "course/scoring/failure_text.h"
#include "script/console/interpreter.h"
#include "script/language/script.h"

namespace orrery::lab::raft_grader {

namespace {

class Teller {
 public:
  Teller(std::string program, sim::Programs programs) : program_(std::move(program)) {
    player_.set_programs(programs);
  }

  // Returns false if the scenario ends here.
  bool tell(lang::Command command) {
    if (const auto* cluster = get_if<lang::Cluster>(&command.body)) {
      lang::Cluster own = *cluster;
      own.program = program_;
      command.body = std::move(own);
    }
    const std::string line = lang::to_text(command.body);
    constexpr std::string_view kMark = "mark ";
    if (line.starts_with(kMark)) {
      if (!ends_well()) return false;
      sections_.push_back({.rule = line.substr(kMark.size()), .begin = position()});
    }
    const lang::Outcome outcome = player_.execute(command, line);
    if (!outcome.error) return true;
    complain(missed_words(command, outcome.error->detail, player_.world()), line);
    return false;
  }

  PlayedStory told() && {
    if (!found_) ends_well();
    PlayedStory out{
        .run = player_.timeline(), .sections = std::move(sections_), .found = std::move(found_)};
    look_again(out);
    return out;
  }

 private:
  std::size_t position() const { return player_.timeline().position(); }

  void complain(const std::string& why, const std::string& line) {
    found_ = SafetyEvent{.what = SafetyEventKind::Silence,
                         .why = line.empty() ? why : text("At `{}`: {}", line, why),
                         .step = position()};
  }

  bool ends_well() {
    if (sections_.empty()) return true;
    const Section& last = sections_.back();
    const std::string wrong = look_at_section(last.rule, player_.timeline(), last.begin);
    if (!wrong.empty()) complain(wrong, "");
    return wrong.empty();
  }

  // A violation that the safety monitor finds takes precedence over a later failure of the script.
  void look_again(PlayedStory& out) const {
    TestCluster test_cluster(out.run.config(), {});
    for (std::size_t at = 1; at <= out.run.position(); ++at) {
      if (!test_cluster.repeat(out.run.action_before(at))) break;
    }
    if (!test_cluster.found()) return;
    out.found = test_cluster.found();
    out.is_seen = true;
    while (out.sections.size() > 1 && out.sections.back().begin >= out.found->step)
      out.sections.pop_back();
  }

  std::string program_;
  lang::Interpreter player_;
  std::vector<Section> sections_;
  std::optional<SafetyEvent> found_;
};

}  // namespace

Result<PlayedStory> tell_story(const std::string& file, const std::string& program,
                               sim::Programs programs) {
  const auto script = script_in(file);
  if (!script) return fail(script.error());
  Teller teller(program, programs);
  for (const lang::Command* command : commands_of(*script)) {
    if (!teller.tell(*command)) break;
  }
  return std::move(teller).told();
}

}  // namespace orrery::lab::raft_grader
