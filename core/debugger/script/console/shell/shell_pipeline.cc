#include "script/console/shell/shell_pipeline.h"

#include <algorithm>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "script/console/shell/shell_operators.h"
#include "script/console/shell/shell_text.h"
#include "script/language/text/scanner.h"

namespace orrery::script {

namespace {

// Errors beyond this column are reported without one, so that a long line is not padded once per command.
constexpr std::size_t kLastColumn = 1000;

class PipelineReader {
 public:
  explicit PipelineReader(const SourceLine& line) : line_(line), operators_(operators_of(line)) {}

  Result<std::vector<Pipeline>> read() {
    std::size_t end = line_.text.size();
    for (std::size_t i = 0; i < operators_.size(); ++i) {
      const ShellOperator& one = operators_[i];
      if (one.sign == "#") end = one.begin;
      const std::size_t next =
          i + 1 < operators_.size() ? operators_[i + 1].begin : line_.text.size();
      if (auto taken = take(one, next); !taken) return fail(taken.error());
    }
    if (auto ended = end_stage(end, end); !ended) return fail(ended.error());
    end_pipeline(RunsIf::Always);
    return std::move(all_);
  }

 private:
  // `next` is where the following operator begins.
  Result<void> take(const ShellOperator& one, std::size_t next) {
    const std::string_view sign = one.sign;
    if (sign == "#") return {};
    if (sign == "(" || sign == ")") {
      return fail_at(line_.place(one.begin),
                     "the shell's subshells and arithmetic are not supported; put a parenthesis "
                     "in quotes if it is part of an argument");
    }
    if (sign.find_first_of("<>") != std::string_view::npos) return redirect(one, next);
    if (sign == "|&") stage_.errors = stage_.output;
    const bool is_pipe = sign == "|" || sign == "|&";
    if (is_pipe && stage_.output != Destination::Next) {
      return fail_at(line_.place(one.begin),
                     "the output before this | is redirected, which is not supported; redirect "
                     "only the last command of a pipeline");
    }
    auto ended = end_stage(sign == "&" ? one.end : one.begin, one.end, is_pipe);
    if (!is_pipe) end_pipeline(runs_after(sign));
    return ended;
  }

  // The end of the word that starts at `at`, which may contain quotes and escaped spaces.
  std::size_t word_end(std::size_t at, std::size_t limit) const {
    const std::string& all = line_.text;
    while (at < limit && all[at] != ' ' && all[at] != '\t') {
      at = behind_shell_token(all, at);
    }
    return std::min(at, limit);
  }

  Result<void> redirect(const ShellOperator& one, std::size_t next) {
    const std::size_t begin = std::min(line_.text.find_first_not_of(" \t", one.end), next);
    const std::size_t end = word_end(begin, next);
    if (begin == end) {
      return fail_at(
          line_.place(one.begin),
          text(
              "the shell redirection {} is incomplete: expected a file name or input text after it",
              one.sign));
    }
    std::string target = line_.text.substr(begin, end - begin);
    std::erase_if(target, is_quote);
    if (one.sign == "<<<") {
      stage_.input = part(begin, end);
    } else if (!honor(one, target)) {
      stage_.refused =
          fail_at(line_.place(one.begin),
                  text("the redirection {} is not supported: output can go to /dev/null or a "
                       "filter, and input can come from <<EOF, <<<, echo or printf. To pass < or > "
                       "as part of an argument, quote the argument",
                       excerpt(line_.text.substr(one.begin, end - one.begin))))
              .error();
    }
    line_.text.replace(one.begin, end - one.begin, end - one.begin, ' ');
    return {};
  }

  bool honor(const ShellOperator& one, std::string_view target) {
    if (one.sign.starts_with('<')) return one.sign == "<" && target == "/dev/null";
    const bool copies = one.sign == ">&";
    std::optional<Destination> to;
    if (target == "/dev/null") to = Destination::Nowhere;
    if (target == "/dev/stdout" || (copies && target == "1")) to = stage_.output;
    if (target == "/dev/stderr" || (copies && target == "2")) to = stage_.errors;
    if (!to || one.descriptor == '0' || one.descriptor > '2') return false;
    const bool is_both = one.sign.starts_with('&') || (copies && target == "/dev/null");
    if (is_both || one.descriptor != '2') stage_.output = *to;
    if (is_both || one.descriptor == '2') stage_.errors = *to;
    return true;
  }

  SourceLine part(std::size_t begin, std::size_t end) const {
    const std::string padding(begin < kLastColumn ? begin : 0, ' ');
    return {line_.file, line_.number, padding + line_.text.substr(begin, end - begin)};
  }

  Result<void> end_stage(std::size_t end, std::size_t next, bool is_piped = false) {
    // A line that ends in an operator continues on the next one.
    stage_.command = part(std::min(line_.text.find_first_not_of(" \t\n", begin_), end), end);
    begin_ = next;
    PipelineStage stage = std::exchange(stage_, {});
    if (!stage.command.is_blank()) {
      pipeline_.stages.push_back(std::move(stage));
    } else if (stage.refused) {
      return fail(*stage.refused);
    } else if (is_piped || !pipeline_.stages.empty()) {
      return fail_at(line_.place(end), "expected a command on each side of |");
    }
    return {};
  }

  void end_pipeline(RunsIf next) {
    if (!pipeline_.stages.empty()) all_.push_back(std::move(pipeline_));
    pipeline_ = {.runs_if = next, .stages = {}};
  }

  SourceLine line_;
  std::vector<ShellOperator> operators_;
  std::size_t begin_ = 0;  // of the current command
  PipelineStage stage_;
  Pipeline pipeline_;
  std::vector<Pipeline> all_;
};

}  // namespace

RunsIf runs_after(std::string_view sign) {
  if (sign == "&&") return RunsIf::Succeeded;
  if (sign == "||") return RunsIf::Failed;
  return RunsIf::Always;
}

Result<std::vector<Pipeline>> pipelines_of(const SourceLine& line) {
  return PipelineReader(line).read();
}

}  // namespace orrery::script
