#include "course/lab_record.h"

#include <algorithm>
#include <functional>
#include <ranges>
#include <set>
#include <utility>

#include "base/assert.h"
#include "base/digest.h"
#include "base/orrery_version.h"
#include "base/text.h"
#include "course/lab_catalog.h"
#include "course/lab_record_format.h"
#include "course/record_combining.h"
#include "course/record_file.h"
#include "course/record_integrity.h"
#include "platform/destination.h"
#include "platform/files.h"
#include "platform/user_directories.h"
#include "script/console/interpreter.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"
#include "script/runs/saved_run.h"

namespace orrery::course {

namespace {

// An unreadable record is never overwritten. Moves it away and returns its new path.
Result<std::string> put_aside(const std::string& file) {
  const auto bytes = platform::read_file(file);
  if (!bytes) return fail(bytes.error());
  std::string aside = file + ".damaged";
  for (int i = 2; platform::file_exists(aside); ++i) aside = text("{}.damaged-{}", file, i);
  const auto kept = platform::OutputFile::derived(aside).and_then(
      [&](const platform::OutputFile& copy) { return copy.write(*bytes); });
  return kept ? Result<std::string>(aside) : fail(kept.error());
}

std::string lines_digest(const std::vector<script::Command>& commands) {
  std::string lines;
  for (const script::Command& one : commands) lines += script::to_text(one.body) + "\n";
  return text("{:08x}", script::low_digest(digest_bytes(lines)));
}

// What the file holds at this moment. A missing, empty or damaged file holds nothing.
Result<RecordText> current_record(const std::string& file) {
  if (!platform::file_exists(file)) return RecordText();
  const auto bytes = platform::read_file(file);
  if (!bytes) return fail(bytes.error());
  if (bytes->empty()) return RecordText();
  if (auto read = read_record(file, *bytes)) return read;
  const auto aside = put_aside(file);
  return aside ? Result<RecordText>(RecordText()) : fail(aside.error());
}

// Writes what `updated` returns, while no other process updates the file.
Result<void> update_record(const std::string& file,
                           const std::function<Result<RecordText>()>& updated) {
  const auto output = record_output(file);
  if (!output) return fail(output.error());
  return platform::with_lock_on(file, [&]() -> Result<void> {
    const auto all = updated();
    if (!all) return fail(all.error());
    // The script form has room for one lab only. Readers recognize JSON under any name.
    if (file.ends_with(".json") || all->labs.size() != 1) return output->write(to_json(*all));
    const auto& [lab, parts] = *all->labs.begin();
    return output->write(to_script(lab, all->student, parts));
  });
}

// A missing file holds no work.
Result<StoredRecord> stored_in(const std::string& file) {
  auto bytes = platform::file_exists(file) ? platform::read_file(file) : std::string();
  if (!bytes) return fail(bytes.error());
  return StoredRecord{file, std::move(*bytes)};
}

}  // namespace

bool Attempt::has_its_lines() const {
  return end.ends_with(" " + lines_digest(commands));
}

std::uint32_t Attempt::answers() const {
  return static_cast<std::uint32_t>(std::ranges::count_if(
      commands, [](const script::Command& one) { return is_command(one.body, {"answer"}); }));
}

std::uint32_t most_answers(const std::vector<Attempt>& attempts, std::uint32_t edition,
                           std::uint32_t below) {
  std::uint32_t out = 0;
  for (const Attempt& one : attempts) {
    if (one.edition == edition && one.number < below) out = std::max(out, one.answers());
  }
  return out;
}

std::string end_of(const sim::Timeline& run) {
  return text("{} {:08x}", run.position(), script::low_digest(run.world().digest()));
}

std::string answer_line(const script::Ask& ask, std::string_view answer) {
  const std::uint32_t choice = ask.query.empty() ? script::choice_of(ask, answer) : 0;
  const std::string answer_text =
      choice == 0 ? std::string(answer) : text("{}) {}", choice, ask.choices[choice - 1]);
  return "answer " + answer_text;
}

Result<LabRecord> LabRecord::open(std::string file, std::string lab) {
  if (!platform::file_exists(file)) return LabRecord(std::move(file), std::move(lab));
  const auto bytes = platform::read_file(file);
  if (!bytes) return fail(bytes.error());
  return read(std::move(file), *bytes, std::move(lab));
}

Result<LabRecord> LabRecord::read(std::string file, std::string_view bytes, std::string lab) {
  LabRecord out(std::move(file), std::move(lab));
  auto read = read_record(out.file_, bytes);
  if (!read) return fail(read.error());
  out.student_ = std::move(read->student);
  out.others_ = std::move(read->labs);
  // A script in the first format does not name its lab.
  for (const std::string& name : {out.lab_, std::string()}) {
    if (!out.parts_.empty()) break;
    auto own = out.others_.extract(name);
    if (!own.empty()) out.parts_ = std::move(own.mapped());
  }
  return out;
}

Result<LabRecord> LabRecord::open_own(std::string file, std::string lab, std::string& warning) {
  if (const auto fits = check_record_file(file); !fits) return fail(fits.error());
  auto out = open(file, lab);
  if (out || out.error().code != Errc::Syntax) return out;
  if (platform::read_file(file) == std::string()) return LabRecord(std::move(file), std::move(lab));
  const auto aside = put_aside(file);
  if (!aside) return fail(aside.error());
  warning = text("{}\nThe file was renamed to {}, and a new record was started.\n",
                 out.error().detail, *aside);
  LabRecord fresh(std::move(file), std::move(lab));
  fresh.is_changed_ = true;
  return fresh;
}

Result<LabRecord> LabRecord::open_default(const std::string& lab, std::string& warning) {
  const std::string file = default_record_path();
  auto out = open_own(file, lab, warning);
  const std::string old_file = text("{}/orrery/labs/{}.crank", platform::data_home(), lab);
  if (!out || file.empty() || !out->parts_.empty() || !platform::file_exists(old_file)) return out;
  auto old = open(old_file);
  if (old) out->parts_ = std::move(old->parts_);
  return out;
}

void LabRecord::begin(std::size_t part, std::string worlds, std::uint32_t edition) {
  parts_ = all_parts();
  part_ = part;
  current_ = {.worlds = std::move(worlds), .edition = edition};
}

bool LabRecord::resume(const Attempt& attempt) {
  const bool is_alike = attempt.release == release() && attempt.worlds == current_.worlds &&
                        attempt.edition == current_.edition;
  if (!is_alike || integrity_of(part_, attempt) != Integrity::Intact) return false;
  parts_ = all_parts();
  current_ = attempt;
  return true;
}

void LabRecord::add(const std::string& line) {
  auto command = script::parse_command_text("", line);
  check(command.has_value(), "a command's line can be read again");
  if (current_.commands.empty()) {
    for (const Attempt& one : part(part_).attempts) {
      if (one.edition == current_.edition) current_.number = std::max(current_.number, one.number);
    }
    ++current_.number;
    current_.owner = student_;
    current_.release = release();
    current_.worlds = current_.worlds.value_or("");
  }
  if (is_command(command->body, {"answer"}) && current_.repeated_answers == current_.answers() &&
      most_answers(part(part_).attempts, current_.edition) > current_.answers()) {
    ++current_.repeated_answers;
  }
  current_.checksum = checksum_with(part_, current_, *command);
  current_.commands.push_back(std::move(*command));
  current_.end.clear();
  is_changed_ = true;
}

void LabRecord::reach() {
  if (current_.commands.empty() || current_.is_reached) return;
  current_.is_reached = true;
  is_changed_ = true;
}

void LabRecord::note_end(const std::string& end) {
  if (current_.commands.empty()) return;
  current_.end = end.empty() ? "" : text("{} {}", end, lines_digest(current_.commands));
  is_changed_ = true;
}

Result<void> LabRecord::save() {
  if (!is_changed_) return {};
  const auto saved = update_record(file_, [this]() -> Result<RecordText> {
    auto all = current_record(file_);
    if (!all) return all;
    parts_ = combine(all_parts(), only_lab(*all, lab_).labs[lab_]);
    all->labs.erase("");
    if (!student_.empty()) all->student = student_;
    return combine(std::move(*all), {.labs = {{lab_, parts_}}});
  });
  is_changed_ = !saved;
  return saved;
}

void LabRecord::refresh() {
  if (file_.empty()) return;
  if (const auto stored = open(file_, lab_)) parts_ = combine(std::move(parts_), stored->parts_);
}

Result<void> LabRecord::copy_to(const std::string& file) const {
  const RecordText own{.student = student_, .labs = {{lab_, all_parts()}}};
  return update_record(file, [&]() -> Result<RecordText> {
    const auto there = stored_in(file);
    if (!there) return fail(there.error());
    return combine_stored({*there, {file_, to_json(own)}});
  });
}

PartRecords LabRecord::all_parts() const {
  PartRecords out = parts_;
  if (!current_.commands.empty()) out[part_] = part(part_);
  return out;
}

std::string LabRecord::other_owner(const std::string& student) const {
  for (const auto& [_, part] : parts_) {
    for (const Attempt& one : part.attempts) {
      if (!one.owner.empty() && one.owner != student) return one.owner;
    }
  }
  return {};
}

std::string LabRecord::what_instead() const {
  if (!is_empty() || others_.empty()) return {};
  std::string names;
  for (const auto& [name, _] : others_) names += (names.empty() ? "" : ", ") + name;
  return text("This file contains nothing for the lab {}: it is a record of {}.", lab_, names);
}

void LabRecord::take_unknown(const std::vector<std::string>& known) {
  for (const auto& [name, parts] : others_) {
    if (std::ranges::find(known, name) != known.end()) continue;
    for (const auto& [number, part] : parts) parts_.try_emplace(number, part);
  }
}

std::string LabRecord::worlds() const {
  for (const auto& [_, part] : all_parts()) {
    for (const Attempt& one : part.attempts) {
      if (one.worlds) return *one.worlds;
    }
  }
  return student_;
}

void LabRecord::join(const LabRecord& other) {
  if (student_.empty()) student_ = other.student_;
  parts_ = combine(std::move(parts_), other.all_parts());
  is_changed_ = true;
}

std::vector<std::uint32_t> LabRecord::editions() const {
  std::set<std::uint32_t> all;
  if (!current_.commands.empty()) all.insert(current_.edition);
  for (const auto& [_, part] : parts_) {
    for (const Attempt& one : part.attempts) all.insert(one.edition);
  }
  return {all.rbegin(), all.rend()};
}

LabRecord LabRecord::of_edition(std::uint32_t edition) const {
  LabRecord out = *this;
  out.begin(part_);
  const auto is_other = [&](const Attempt& one) { return one.edition != edition; };
  for (auto& [_, part] : out.parts_) {
    for (const Attempt& one : part.attempts | std::views::filter(is_other)) {
      part.hints -= std::min(part.hints, solutions_shown(one));
      part.tried -= std::min(part.tried, 1U);
    }
    std::erase_if(part.attempts, is_other);
  }
  return out;
}

PartRecord LabRecord::part(std::size_t part) const {
  const auto found = parts_.find(part);
  PartRecord stored = found == parts_.end() ? PartRecord() : found->second;
  if (part != part_ || current_.commands.empty()) return stored;
  return combine(part, std::move(stored), {.attempts = {current_}});
}

Attempt LabRecord::attempt(std::size_t part, std::size_t number) const {
  const std::vector<Attempt> all = this->part(part).attempts;
  if (number == 0) number = all.size();
  return number == 0 || number > all.size() ? Attempt() : all[number - 1];
}

Result<LabRecord> record_of(const Lab& lab, const std::string& file) {
  const auto bytes = platform::read_file(file);
  return bytes ? record_of(lab, file, *bytes) : fail(bytes.error());
}

Result<LabRecord> record_of(const Lab& lab, const std::string& file, std::string_view bytes) {
  auto out = LabRecord::read(file, bytes, lab.record_name());
  if (!out) return out;
  std::vector<std::string> known;
  for (const Lab& one : all_labs()) known.push_back(one.name);
  out->take_unknown(known);
  return out;
}

Result<void> add_records(const std::string& file, const std::vector<std::string>& others,
                         const std::string& student) {
  std::vector<StoredRecord> all(1);
  for (const std::string& other : others) {
    auto bytes = platform::read_file(other);
    if (!bytes) return fail(bytes.error());
    if (!says_it_is_record(*bytes)) {
      return fail(Errc::InvalidArgument, text("{} is not a lab record. Add a file that `orrery lab "
                                              "--hand-in` or the web app wrote.",
                                              other));
    }
    all.push_back({other, std::move(*bytes)});
  }
  return update_record(file, [&]() -> Result<RecordText> {
    auto there = stored_in(file);
    if (!there) return fail(there.error());
    all.front() = std::move(*there);
    return combine_stored(all, student);
  });
}

std::string default_record_path() {
  const std::string home = platform::data_home();
  return home.empty() ? "" : text("{}/orrery/course.json", home);
}

}  // namespace orrery::course
