#include "course/record_file.h"

#include <algorithm>

#include "base/json.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "course/lab_record.h"
#include "course/lab_record_format.h"
#include "platform/destination.h"
#include "script/language/text/encoding.h"

namespace orrery::course {

namespace {

// The key of a part's fact, such as "first-watch 2 lines".
bool has_key_of_a_part(std::string_view json) {
  return std::ranges::any_of(split_fields(json, "\""), [](std::string_view key) {
    const auto words = split_fields(key);
    return words.size() == 3 && whole_number(words[1]).has_value() &&
           is_one_of(words[2], {"lines", "tried", "hints"});
  });
}

bool is_record_without_work(std::string_view json) {
  Json object = parse_json(json);
  if (!object.is_object()) return false;
  if (object.contains("format") && object["format"].is_number()) {
    object.erase("format");
    object.erase("student");
  }
  return object.empty();
}

bool has_heading_of_a_record(std::string_view script) {
  const auto has_line = [&](std::string_view start) {
    return std::ranges::any_of(lines_in(script),
                               [&](std::string_view line) { return line.starts_with(start); });
  };
  return script.starts_with(kRecordHeading) || (has_line("# Lab:") && has_line("# Part "));
}

}  // namespace

bool says_it_is_record(std::string_view bytes) {
  const std::string whole = script::utf8_text(bytes);
  const std::string_view text = trimmed(whole);
  if (!text.starts_with('{')) return has_heading_of_a_record(text);
  return has_key_of_a_part(text) || is_record_without_work(text);
}

Result<void> check_record_file(const std::string& file) {
  if (!platform::holds_data(file) || file == default_record_path()) return {};
  const auto bytes = platform::read_file(file);
  if (!bytes) return fail(bytes.error());
  if (says_it_is_record(*bytes)) return {};
  return fail(
      Errc::InvalidArgument,
      text("{} exists and is not a lab record, so it was left as it is. Name a new file.", file));
}

Result<platform::OutputFile> record_output(const std::string& file) {
  Result<void> ready = check_record_file(file);
  if (const std::string folder = platform::folder_of(file);
      ready && !folder.empty() && !platform::folder_exists(folder))
    ready = platform::OutputFolder::named(folder).and_then(&platform::OutputFolder::make);
  if (!ready) return fail(ready.error());
  return platform::OutputFile::named(
      file, "",
      {.is_given = file == default_record_path(), .is_earlier_output = says_it_is_record});
}

}  // namespace orrery::course
