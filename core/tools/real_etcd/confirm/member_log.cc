#include "real_etcd/confirm/member_log.h"

#include <algorithm>
#include <filesystem>

#include "base/json.h"
#include "base/strings/split.h"
#include "platform/files.h"
#include "script/console/show/known_messages.h"

namespace orrery::real_etcd {
namespace {

// etcd logs in JSON since 3.5. Before, a line has its level as a letter, with C for critical.
std::string fatal_message_in(std::string_view line) {
  for (const std::string_view start : {"panic: ", "fatal error: "}) {
    if (line.starts_with(start)) return std::string(line.substr(start.size()));
  }
  if (line.starts_with("flag provided but not defined") || line.starts_with("invalid value "))
    return std::string(line);
  constexpr std::string_view kCritical = " C | ";
  if (const std::size_t at = line.find(kCritical); at != std::string_view::npos)
    return std::string(line.substr(at + kCritical.size()));
  if (!line.starts_with(R"({"level":"panic")") && !line.starts_with(R"({"level":"fatal")"))
    return {};
  const Json fields = parse_json(line);
  // etcd's scheduler catches the panic of a job, and panics again with its own message.
  if (std::string first = json_string_field(fields, "panic"); !first.empty()) return first;
  const std::string cause = json_string_field(fields, "error");
  return json_string_field(fields, "msg") + (cause.empty() ? "" : ": " + cause);
}

}  // namespace

std::string last_words_in(std::string_view log) {
  for (const std::string_view line : lines_in(log)) {
    if (std::string message = fatal_message_in(line); !message.empty()) return message;
  }
  return {};
}

bool is_start_up_problem(std::string_view last_words) {
  return last_words.contains("address already in use") || last_words.starts_with("flag provided") ||
         last_words.starts_with("invalid value ");
}

std::size_t RealMemberLog::size() const {
  std::error_code missing;
  const std::uintmax_t bytes = std::filesystem::file_size(path_, missing);
  return missing ? 0 : bytes;
}

std::string RealMemberLog::from(std::size_t offset) const {
  const std::string all = platform::read_file(path_).value_or("");
  return all.substr(std::min(offset, all.size()));
}

// Every release logs "8e9e05c52164694d became candidate at term 7", also when it starts.
std::optional<std::uint64_t> RealMemberLog::last_term() const {
  constexpr std::string_view kBeforeTerm = " at term ";
  const std::string all = from(0);
  std::optional<std::uint64_t> out;
  for (const std::string_view line : lines_in(all)) {
    const std::size_t at = line.find(kBeforeTerm, line.find(" became "));
    if (at != std::string_view::npos) out = leading_number(line.substr(at + kBeforeTerm.size()));
  }
  return out;
}

bool RealMemberLog::has_line(std::string_view pattern) const {
  const script::MessagePattern wanted(pattern);
  const std::string all = from(0);
  return std::ranges::any_of(lines_in(all), [&](std::string_view line) {
    const auto at = static_cast<std::size_t>(line.data() - all.data());
    const auto contains = [&](const auto& part) { return part.first <= at && at < part.second; };
    return std::ranges::none_of(disregarded_, contains) &&
           wanted.matches(script::message_words(line));
  });
}

}  // namespace orrery::real_etcd
