#include "script/console/shell/pasted_results.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/strings/ascii.h"
#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "compat/release.h"
#include "script/console/syntax/command_table.h"
#include "script/language/text/placeholders.h"
#include "script/language/text/result_reference.h"

namespace orrery::script {
namespace {

constexpr std::string_view kPastedPrefix = "expect pasted ";
constexpr std::string_view kPastedError = "Error: ";
// A shorter number in the output may be anything else.
constexpr std::size_t kShortestPastedId = 12;

std::vector<std::string_view> words_in_output(std::string_view line) {
  return split_fields(line, " \t\n,|/:\"{}[]()=");
}

std::uint64_t hexadecimal_id(std::string_view word) {
  return word.size() < kShortestPastedId ? 0 : whole_number(word, 16).value_or(0);
}

// The number of the first field with one of these names, in the formats json and fields.
std::uint64_t pasted_field(std::string_view output, std::string_view json,
                           std::string_view fields) {
  const std::vector<std::string_view> words = words_in_output(output);
  for (std::size_t i = 0; i + 1 < words.size(); ++i) {
    if (words[i] == json || words[i] == fields) return whole_number(words[i + 1]).value_or(0);
  }
  return 0;
}

bool has_numbers_in_output(const Arguments& arguments) {
  const std::string format = arguments.text("--write-out");
  return format == "json" || format == "fields";
}

bool is_client_log(std::string_view line) {
  return line.starts_with("{\"level\":");
}

bool asks_for_password(std::string_view line) {
  line = trimmed(line);
  return line == "Password:" || (line.ends_with(':') && (line.starts_with("Password of ") ||
                                                         line.starts_with("Type password of ")));
}

// A command that is still running when it has printed this.
bool prints_a_stream(const PlainCommand& command) {
  const std::string_view name = command.row->name;
  const Arguments& arguments = command.arguments;
  if (name == "watch") return !arguments.has("--rev");
  return name == "lock" || name == "elect" || arguments.is_on("--background") ||
         (arguments.has("keep-alive") && !arguments.is_on("--once"));
}

// Whether a number after this text differs from one cluster to the next.
bool is_before_own_number(std::string_view before) {
  constexpr auto kNames = std::to_array<std::string_view>(
      {"_id\":", "ID\":", "evision\":", "term\":", "ease\":", "TTL\":", "ersion\":", "ID\" : ",
       "evision\" : ", "Term\" : ", "ease\" : ", "TTL\" : ", "remaining(", "revision "});
  return std::ranges::any_of(kNames, [&](std::string_view name) { return before.ends_with(name); });
}

std::string without_own_numbers(std::string_view line) {
  std::string out;
  while (!line.empty()) {
    const std::string_view word = line.substr(0, line.find_first_not_of("0123456789abcdef"));
    const bool is_own = word.size() >= 15 || (!word.empty() && is_before_own_number(out));
    out += is_own ? "#" : line.substr(0, std::max<std::size_t>(word.size(), 1));
    line.remove_prefix(std::max<std::size_t>(word.size(), 1));
  }
  return out;
}

// An error comes with the client's log, and etcdctl's releases wrap its text in different ways.
std::vector<std::string> comparable_lines(std::string_view output) {
  constexpr std::string_view kWrapper = " desc = ";
  std::vector<std::string> out;
  for (std::string_view line : split_fields(output, "\r\n")) {
    line = trimmed(line);
    if (line.starts_with(kPastedError)) {
      const std::size_t inner = line.rfind(kWrapper);
      line.remove_prefix(inner == line.npos ? kPastedError.size() : inner + kWrapper.size());
      return {std::string(kPastedError), without_own_numbers(trimmed(line))};
    }
    if (!line.empty() && !is_client_log(line)) out.push_back(without_own_numbers(line));
  }
  return out;
}

}  // namespace

void PastedResults::refer_to_results(PlainCommand& command) const {
  const auto refer_to_id = [&](const std::string& word) {
    const std::string* name = ids_.name_of(whole_number(word, 16).value_or(0));
    if (name == nullptr) return word;
    return is_member_name(*name) ? *name : to_text(ResultReference{*name});
  };
  const auto refer = [&](RequestPart part, const std::string& word) -> Result<std::string> {
    if (part == RequestPart::Text) return ids_.with_references(word);
    if (part != RequestPart::Revision) return refer_to_id(word);
    const std::int64_t revision = whole_number<std::int64_t>(word).value_or(0);
    for (const std::int64_t offset : {0, 1}) {
      const auto found = revisions_.find(revision - offset);
      if (found != revisions_.end() && (offset == 0 || command.row->name == "watch"))
        return text("{{{}{}}}", found->second, offset == 0 ? "" : "+1");
    }
    return word;
  };
  if (auto changed = with_parts_changed(command, refer); *changed) command = **std::move(changed);
}

// Only a result that can show a number needs a name.
std::string PastedResults::name_result(PlainCommand& command) {
  Arguments& arguments = command.arguments;
  const std::string kind(command.row->name);
  if (arguments.has("--name")) return arguments.text("--name");
  if (kind == "member") return arguments.text("NAME");
  const bool is_about_keys = kind == "put" || kind == "get" || kind == "del" || kind == "txn";
  if (!arguments.has("grant") && !(is_about_keys && has_numbers_in_output(arguments))) return {};
  arguments.set("--name", text("{}{}", kind, ++names_[kind]));
  return arguments.text("--name");
}

void PastedResults::take_command(CommandBody& command, bool shows_output) {
  if (holds_alternative<Cluster>(command)) *this = {};
  last_.reset();
  ++commands_;
  auto* plain = get_if<PlainCommand>(&command);
  if (plain == nullptr || !plain->row->is_call) return;
  refer_to_results(*plain);
  const std::string kind(plain->row->name);
  has_watches_ = has_watches_ || kind == "watch";
  name_ = shows_output ? name_result(*plain) : "";
  // These have a name anyway.
  if ((kind == "lock" || kind == "elect") && !plain->arguments.has("--name"))
    name_ = text("{}{}", kind, ++names_[kind]);
  if (shows_output) last_ = *plain;
}

void PastedResults::take_output(std::string_view line) {
  constexpr std::size_t kMaxLines = 10'000;
  has_seen_output_ = has_seen_output_ || !trimmed(line).empty();
  const bool is_prompt =
      asks_for_password(line) && std::ranges::all_of(output_, &std::string::empty);
  if (last_ && !is_client_log(line) && !is_prompt && output_.size() < kMaxLines)
    output_.emplace_back(line);
}

void PastedResults::find_numbers(const std::string& output) {
  const std::string_view kind = last_->row->name;
  const bool has_numbers = has_numbers_in_output(last_->arguments);
  if (kind == "lease" || kind == "member" || kind == "lock" || kind == "elect") {
    const std::vector<std::string_view> words = words_in_output(output);
    const auto word = std::ranges::find_if(words, hexadecimal_id);
    const std::uint64_t first = word == words.end() ? 0 : hexadecimal_id(*word);
    const std::uint64_t id = has_numbers ? pasted_field(output, "ID", "ID") : first;
    if (ids_.name_of(id) == nullptr) ids_.add(id, name_);
    return;
  }
  // A revision keeps its first origin, which is the write that made it if the transcript has that.
  const auto note = [&](std::string_view json, std::string_view fields, std::string_view field) {
    const auto revision = static_cast<std::int64_t>(pasted_field(output, json, fields));
    if (revision > 1) revisions_.try_emplace(revision, text("{}.{}", name_, field));
  };
  if (!has_numbers || kind == "watch") return;
  if (kind == "get") note("mod_revision", "ModRevision", "mod");
  if (kind == "get") note("create_revision", "CreateRevision", "create");
  note("revision", "Revision", "rev");
}

// The members become n1, n2, ... in the order of their names, unless a host has already been given a member.
void PastedResults::find_members(ExampleHosts& machines) {
  std::map<std::string, std::pair<std::uint64_t, std::string>> members;  // the ID and the address
  for (const std::string& line : output_) {
    const std::vector<std::string_view> cells = split_fields(line, " ,|");
    const bool is_list = last_->row->name == "member";
    if (cells.size() < 5 || hexadecimal_id(cells[is_list ? 0 : 1]) == 0) continue;
    members[std::string(cells[is_list ? 2 : 0])] = {hexadecimal_id(cells[is_list ? 0 : 1]),
                                                    std::string(cells[is_list ? 4 : 0])};
  }
  std::vector<std::string> addresses;
  addresses.reserve(members.size());
  for (const auto& [name, member] : members) addresses.push_back(member.second);
  std::vector<std::string> notes;
  const std::vector<std::string> here = split_list(machines.here(joined(addresses, ","), notes));
  std::size_t index = 0;
  for (const auto& [name, member] : members) {
    const bool is_known = index < here.size() && is_member_name(here[index]);
    if (ids_.name_of(member.first) == nullptr)
      ids_.add(member.first, is_known ? here[index] : text("n{}", index + 1));
    ++index;
  }
}

std::string PastedResults::finish(ExampleHosts& machines, bool is_at_prompt) {
  const bool is_alone = std::exchange(commands_, 0) == 1;
  std::string out;
  if (last_ && is_alone) {
    const std::string_view kind = last_->row->name;
    // A watch in the background prints its events after any command.
    const auto is_event = [](const std::string& line) { return line == "PUT" || line == "DELETE"; };
    if (has_watches_ && kind != "watch")
      output_.erase(std::ranges::find_if(output_, is_event), output_.end());
    std::erase(output_, "^C");
    const std::string output(trimmed(joined(output_, "\n")));
    if (!name_.empty()) find_numbers(output);
    if ((kind == "member" && last_->arguments.has("list")) || kind == "endpoint")
      find_members(machines);
    // Many reports leave out all output.
    const bool found_nothing =
        (kind == "get" || kind == "watch") && is_at_prompt && has_seen_output_;
    if (!prints_a_stream(*last_) && (found_nothing || !output.empty()))
      out = text("{}{}", kPastedPrefix, quoted(output));
  }
  last_.reset();
  output_.clear();
  return out;
}

std::string note_on_release(std::string_view output_line) {
  constexpr std::string_view kLabel = "etcd Version: ";
  if (!output_line.starts_with(kLabel)) return {};
  const std::string_view version = trimmed(output_line.substr(kLabel.size()));
  const auto named = server::find_release(text("v{}", version));
  if (!named || !named->release.patch) {
    return text("the transcript is from etcd {}, which Orrery does not simulate",
                version.substr(0, kExcerpt));
  }
  return text(
      "the transcript is from etcd {}; for that release and its bugs, begin with `cluster 3 "
      "--preset {}`",
      version, server::word_of(named->release));
}

bool is_pasted_result(std::string_view line) {
  return line.starts_with(kPastedPrefix);
}

bool agrees_with_pasted(std::string_view printed, std::string_view pasted, bool only_outcome) {
  const std::vector<std::string> own = comparable_lines(printed);
  const std::vector<std::string> real = comparable_lines(pasted);
  const auto is_error = [](const std::vector<std::string>& lines) {
    return !lines.empty() && lines.front() == kPastedError;
  };
  return only_outcome && !is_error(real) ? !is_error(own) : own == real;
}

}  // namespace orrery::script
