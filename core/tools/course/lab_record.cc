#include "course/lab_record.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <tuple>
#include <utility>

#include "base/assert.h"
#include "base/digest.h"
#include "base/orrery_version.h"
#include "base/text.h"
#include "course/lab_catalog.h"
#include "course/lab_record_format.h"
#include "course/record_integrity.h"
#include "platform/destination.h"
#include "platform/files.h"
#include "platform/user_directories.h"
#include "script/console/interpreter.h"
#include "script/console/runs/saved_run.h"
#include "script/console/syntax/parser.h"

namespace orrery::course {

namespace {

constexpr std::size_t kMaxAttempts = 16;

// Drops the earlier attempt with the least work, sparing those that completed the task while others remain. An
// older edition's attempts go last, because the student cannot make them again.
void forget_one(std::vector<Attempt>& attempts) {
  const auto worth = [&](const Attempt& one) {
    return std::tuple(one.edition != attempts.back().edition, one.is_reached, one.commands.size());
  };
  attempts.erase(std::ranges::min_element(attempts.begin(), attempts.end() - 1, {}, worth));
}

bool asks_for_solution(const script::Command& command) {
  const script::Arguments* show = script::arguments_of(command.body, "show");
  return show != nullptr && show->has("me");
}

// An unreadable record is never overwritten. Moves it away and returns its new path.
Result<std::string> put_aside(const std::string& file) {
  const auto bytes = platform::read_file(file);
  if (!bytes) return fail(bytes.error());
  std::string aside = file + ".damaged";
  for (int i = 2; platform::file_exists(aside); ++i) aside = text("{}.damaged-{}", file, i);
  const auto kept = platform::write_file(aside, *bytes);
  return kept ? Result<std::string>(aside) : fail(kept.error());
}

std::string lines_digest(const std::vector<script::Command>& commands) {
  std::string lines;
  for (const script::Command& one : commands) lines += script::to_text(one.body) + "\n";
  return text("{:08x}", script::low_digest(digest_bytes(lines)));
}

// Applies what changed from `before` to `now` to the part as it is in the file.
void merge_part(const PartRecord& before, const PartRecord& now, PartRecord& in_file) {
  std::vector<Attempt> added = now.attempts;
  std::vector<Attempt>& all = in_file.attempts;
  for (const Attempt& old : before.attempts) {
    if (const auto same = std::ranges::find(added, old); same != added.end()) {
      added.erase(same);
      continue;
    }
    // The attempt has grown or was dropped. Commands read from the file have other places, so compare their text.
    const std::string lines = lines_digest(old.commands);
    const auto newest_first = all | std::views::reverse;
    const auto stale = std::ranges::find_if(newest_first, [&](const Attempt& one) {
      return one.worlds == old.worlds && one.edition == old.edition &&
             lines_digest(one.commands) == lines;
    });
    if (stale != newest_first.end()) all.erase(std::next(stale).base());
  }
  all.insert(all.end(), added.begin(), added.end());
  while (all.size() > kMaxAttempts) forget_one(all);
  in_file.tried += now.tried - before.tried;
  in_file.hints += now.hints - before.hints;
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

}  // namespace

bool Attempt::has_its_lines() const {
  return end.ends_with(" " + lines_digest(commands));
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
  out.saved_ = out.parts_;
  return out;
}

Result<LabRecord> LabRecord::open_own(std::string file, std::string lab, std::string& warning) {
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
  out->saved_ = out->parts_;
  return out;
}

void LabRecord::begin(std::size_t part, std::string worlds, std::uint32_t edition) {
  part_ = part;
  edition_ = edition;
  worlds_ = std::move(worlds);
  is_fresh_ = true;
}

void LabRecord::add(const std::string& line) {
  auto command = script::parse_command_text("", line);
  check(command.has_value(), "a command's line can be read again");
  PartRecord& record = parts_[part_];
  if (std::exchange(is_fresh_, false)) {
    record.attempts.push_back(
        {.worlds = worlds_, .release = std::string(release()), .edition = edition_});
    if (record.attempts.size() > kMaxAttempts) forget_one(record.attempts);
    ++record.tried;
  }
  if (asks_for_solution(*command)) ++record.hints;
  Attempt& now = record.attempts.back();
  now.checksum = checksum_with(part_, now, *command);
  now.commands.push_back(std::move(*command));
  is_changed_ = true;
}

void LabRecord::reach() {
  PartRecord& record = parts_[part_];
  if (is_fresh_ || record.attempts.empty()) return;
  Attempt& now = record.attempts.back();
  is_changed_ = is_changed_ || !now.is_reached;
  now.is_reached = true;
}

void LabRecord::note_end(const std::string& end) {
  const auto now = parts_.find(part_);
  const bool has_lines = !is_fresh_ && now != parts_.end() && !now->second.attempts.empty();
  if (!has_lines) return;
  Attempt& last = now->second.attempts.back();
  last.end = end.empty() ? "" : text("{} {}", end, lines_digest(last.commands));
  is_changed_ = true;
}

Result<void> LabRecord::save() {
  if (!is_changed_) return {};
  const std::string folder = platform::folder_of(file_);
  if (!folder.empty()) {
    const auto made = platform::make_folder(folder);
    if (!made) return made;
  }
  const auto merged = platform::with_lock_on(file_, [this] { return merge_into_file(); });
  if (!merged) return merged;
  saved_ = parts_;
  is_changed_ = false;
  return {};
}

Result<void> LabRecord::merge_into_file() const {
  auto all = current_record(file_);
  if (!all) return fail(all.error());
  std::erase_if(all->labs, [](const auto& lab) { return lab.second.empty(); });
  // A script in the first format does not name its lab, and read() has taken it for this one.
  if (!all->labs.contains(lab_)) all->labs.erase("");
  PartRecords& in_file = all->labs[lab_];
  for (const auto& [number, now] : parts_) {
    const auto [part, is_new] = in_file.try_emplace(number, now);
    const auto before = saved_.find(number);
    if (is_new) continue;
    merge_part(before == saved_.end() ? PartRecord() : before->second, now, part->second);
  }
  if (!student_.empty()) all->student = student_;
  // The script form has room for one lab only. Readers recognize JSON under any name.
  const bool is_json = file_.ends_with(".json") || all->labs.size() > 1;
  return platform::write_file(file_,
                              is_json ? to_json(*all) : to_script(lab_, all->student, in_file));
}

std::string LabRecord::what_instead() const {
  if (!parts_.empty() || others_.empty()) return {};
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
  for (const auto& [_, part] : parts_) {
    for (const Attempt& one : part.attempts) {
      if (one.worlds) return *one.worlds;
    }
  }
  return student_;
}

void LabRecord::join(const LabRecord& other) {
  if (student_.empty()) student_ = other.student_;
  for (const auto& [number, theirs] : other.parts_) {
    PartRecord& own = parts_[number];
    own.tried = std::max(own.tried, theirs.tried);
    own.hints = std::max(own.hints, theirs.hints);
    for (const Attempt& one : theirs.attempts) {
      if (std::ranges::find(own.attempts, one) != own.attempts.end()) continue;
      own.attempts.insert(own.attempts.begin(), one);
    }
  }
}

std::vector<std::uint32_t> LabRecord::editions() const {
  std::set<std::uint32_t> all;
  for (const auto& [_, part] : parts_) {
    for (const Attempt& one : part.attempts) all.insert(one.edition);
  }
  return {all.rbegin(), all.rend()};
}

LabRecord LabRecord::of_edition(std::uint32_t edition) const {
  LabRecord out = *this;
  const auto is_other = [&](const Attempt& one) { return one.edition != edition; };
  for (auto& [_, part] : out.parts_) {
    for (const Attempt& one : part.attempts | std::views::filter(is_other)) {
      const auto shown = std::ranges::count_if(one.commands, asks_for_solution);
      part.hints -= std::min(part.hints, static_cast<std::uint32_t>(shown));
      part.tried -= std::min(part.tried, 1U);
    }
    std::erase_if(part.attempts, is_other);
  }
  return out;
}

PartRecord LabRecord::part(std::size_t part) const {
  const auto found = parts_.find(part);
  return found == parts_.end() ? PartRecord() : found->second;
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

std::string default_record_path() {
  const std::string home = platform::data_home();
  return home.empty() ? "" : text("{}/orrery/course.json", home);
}

}  // namespace orrery::course
