#include "course/function_grader/bridge/line_recorder.h"

#include "course/function_grader/bridge/recording_wire.h"
#include "course/function_grader/submission.h"
#include "debugger/code_outline/probed_copy.h"

namespace orrery::course::function_grader::bridge {
namespace {

probes::Recording without_lines(std::string_view reason) {
  probes::Recording out;
  out.notice = text("This call cannot be stepped through, because {}.", reason);
  return out;
}

}  // namespace

LineRecorder::LineRecorder(const Task& task, const std::string& source, const std::string& build)
    : file_(task.file()), line_count_(lines_in(source).size()) {
  const code_outline::Outline outline = code_outline::outline_of(file_, source);
  for (const code_outline::FunctionOutline& one : outline.functions) {
    if (one.obstacle.empty()) continue;
    notice_ += text("{}{} cannot be stepped through, because {}.", notice_.empty() ? "" : " ",
                    one.name, one.obstacle);
  }
  const std::string copy = code_outline::probed_copy(file_, source, outline);
  const auto checker = Executable::make(task, file_, copy, folder_.folder(), {.build = build});
  platform::Coprocess::Limits limits = CheckerProcess::kLimits;
  limits.line *= 4;
  if (checker) process_.emplace(checker->path(), task.name, limits);
}

std::shared_ptr<const probes::Recording> LineRecorder::record(const std::string& input,
                                                              const std::string& reply,
                                                              bool has_values) {
  constexpr std::size_t kMaxKeptSize = 1'000'000;
  if (kept_size_ > kMaxKeptSize) {
    recordings_.clear();
    kept_size_ = 0;
  }
  std::shared_ptr<const probes::Recording>& kept = recordings_[{input, has_values}];
  if (kept != nullptr) return kept;
  kept = std::make_shared<const probes::Recording>(explained_recording(input, reply, has_values));
  kept_size_ += kept->events.size() + kept->values.size();
  return kept;
}

probes::Recording LineRecorder::explained_recording(const std::string& input,
                                                    const std::string& reply, bool has_values) {
  if (!process_) return without_lines("your file does not compile with the debugger's probes");
  std::optional<probes::Recording> recording = repeat(input, reply, has_values);
  if (!recording && has_values) {
    recording = repeat(input, reply, false);
    if (recording) {
      recording->notice =
          "This call has no values, because reading them failed. Look for a reference that is out "
          "of "
          "range or dangling.";
    }
  }
  if (!recording) {
    return without_lines(reply.empty()
                             ? "it left no recording of how it ended"
                             : "it ended differently when it was repeated. Look for a static or "
                               "uninitialized variable");
  }
  if (recording->notice.empty()) recording->notice = notice_;
  if (!recording->calls.empty() || !notice_.empty()) return *std::move(recording);
  return without_lines("a macro or a preprocessor line hides the statements of your function");
}

std::optional<probes::Recording> LineRecorder::repeat(const std::string& input,
                                                      const std::string& reply, bool has_values) {
  if (!process_->start()) return std::nullopt;
  const auto answers = process_->ask(
      std::string(kRecord) + to_line(RecordRequest{Blob(input), has_values, reply.empty()}));
  std::optional<RecordedReply> sent;
  if (!answers.lines.empty()) sent = read_recording_line(answers.lines.front(), file_, line_count_);
  // After an interrupted call the process is about to exit, and after a bad line it may send another.
  if (!sent || sent->reply.empty()) process_->stop();
  if (!sent || (reply.empty() ? sent->reply.starts_with(kReturned) : sent->reply != reply))
    return std::nullopt;
  return std::move(sent->recording);
}

}  // namespace orrery::course::function_grader::bridge
