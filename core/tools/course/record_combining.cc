#include "course/record_combining.h"

#include <algorithm>
#include <compare>
#include <cstdint>
#include <iterator>
#include <tuple>
#include <utility>

#include "base/text.h"
#include "course/record_integrity.h"

namespace orrery::course {

namespace {

// Commands that were read from different files differ in their places, so only their text can be compared.
std::vector<std::string> lines_of_attempt(const Attempt& attempt) {
  std::vector<std::string> out;
  out.reserve(attempt.commands.size());
  for (const script::Command& one : attempt.commands) out.push_back(script::to_text(one.body));
  return out;
}

auto lineage_of(const Attempt& one) {
  return std::tie(one.edition, one.number, one.worlds, one.release);
}

// Of two versions with the same lines, the one that may replace the other is the greater.
auto details_of(const Attempt& one) {
  return std::tuple(one.is_reached, -std::int64_t{one.repeated_answers}, one.end, one.checksum,
                    one.owner);
}

bool comes_before(const Attempt& one, const Attempt& other) {
  if (lineage_of(one) != lineage_of(other)) return lineage_of(one) < lineage_of(other);
  if (one.commands.size() != other.commands.size())
    return one.commands.size() < other.commands.size();
  const auto lines = lines_of_attempt(one) <=> lines_of_attempt(other);
  return std::is_neq(lines) ? std::is_lt(lines) : details_of(one) < details_of(other);
}

// Whether `later` has all that `earlier` has. Its checksum shows that nobody has appended lines with an editor, which
// would turn an attempt that earns points into one that earns none. requires: `earlier` does not come after `later`
bool continues(std::size_t part, const Attempt& later, const Attempt& earlier) {
  if (lineage_of(later) != lineage_of(earlier) || (earlier.is_reached && !later.is_reached))
    return false;
  // On another computer, the same line may have been a first answer.
  if (std::min(later.repeated_answers, earlier.answers()) > earlier.repeated_answers) return false;
  std::vector<std::string> lines = lines_of_attempt(later);
  lines.resize(earlier.commands.size());
  if (lines != lines_of_attempt(earlier)) return false;
  return integrity_of(part, later) != Integrity::Edited ||
         integrity_of(part, earlier) == Integrity::Edited;
}

std::uint32_t solutions_in(const PartRecord& part) {
  std::uint32_t out = 0;
  for (const Attempt& one : part.attempts) out += solutions_shown(one);
  return out;
}

// Older releases dropped attempts and went on counting them.
std::uint32_t excess(std::uint32_t counted, std::size_t listed) {
  return counted > listed ? counted - static_cast<std::uint32_t>(listed) : 0;
}

template <class Visit>
void for_each_attempt(RecordText& record, const Visit& visit) {
  for (auto& [lab, parts] : record.labs) {
    for (auto& [number, part] : parts) std::ranges::for_each(part.attempts, visit);
  }
}

void give_to(const std::string& student, RecordText& record) {
  record.student = student;
  for_each_attempt(record, [&](Attempt& one) { one.owner = student; });
}

// A record that has lost its name still has those of its attempts.
void name_after_attempts(RecordText& record) {
  for_each_attempt(record, [&](const Attempt& one) {
    if (record.student.empty()) record.student = one.owner;
  });
}

}  // namespace

PartRecord combine(std::size_t part, PartRecord one, PartRecord other) {
  PartRecord out{.tried = std::max(excess(one.tried, one.attempts.size()),
                                   excess(other.tried, other.attempts.size())),
                 .hints = std::max(excess(one.hints, solutions_in(one)),
                                   excess(other.hints, solutions_in(other)))};
  std::vector<Attempt> all = std::move(one.attempts);
  std::ranges::move(other.attempts, std::back_inserter(all));
  std::ranges::sort(all, comes_before);
  for (auto at = all.begin(); at != all.end(); ++at) {
    const auto replaces = [&](const Attempt& later) { return continues(part, later, *at); };
    if (!at->commands.empty() && std::none_of(at + 1, all.end(), replaces))
      out.attempts.push_back(std::move(*at));
  }
  out.tried += static_cast<std::uint32_t>(out.attempts.size());
  out.hints += solutions_in(out);
  return out;
}

PartRecords combine(PartRecords one, PartRecords other) {
  for (const auto& [number, _] : other) one.try_emplace(number);
  for (auto& [number, part] : one)
    part = combine(number, std::move(part), std::move(other[number]));
  return one;
}

Result<RecordText> combine(RecordText one, RecordText other) {
  if (!one.student.empty() && !other.student.empty() && one.student != other.student) {
    return fail(Errc::InvalidArgument,
                text(R"(this is the work of "{}", so it cannot be added to the record of "{}")",
                     other.student, one.student));
  }
  if (one.student.empty()) one.student = std::move(other.student);
  for (const auto& [lab, _] : other.labs) one.labs.try_emplace(lab);
  for (auto& [lab, parts] : one.labs) parts = combine(std::move(parts), std::move(other.labs[lab]));
  std::erase_if(one.labs, [](const auto& lab) { return lab.second.empty(); });
  for (const auto& [key, value] : other.more) one.more[key] = std::max(one.more[key], value);
  return one;
}

Result<RecordText> combine_stored(const std::vector<StoredRecord>& records,
                                  const std::string& student) {
  std::vector<std::pair<const StoredRecord*, RecordText>> all;
  RecordText out{.student = student};
  for (const StoredRecord& one : records) {
    if (one.bytes.empty()) continue;
    auto read = read_record(one.name, one.bytes);
    if (!read) return read;
    name_after_attempts(*read);
    const bool is_first_name = out.student.empty() || read->student < out.student;
    if (student.empty() && one.is_own && !read->student.empty() && is_first_name)
      out.student = read->student;
    all.emplace_back(&one, std::move(*read));
  }
  const std::string owner = out.student;
  for (auto& [stored, read] : all) {
    if (!owner.empty() && (stored->is_own || read.student.empty())) give_to(owner, read);
    auto both = combine(std::move(out), std::move(read));
    if (!both) return fail(both.error().code, text("{}: {}", stored->name, both.error().detail));
    out = std::move(*both);
  }
  return out;
}

RecordText only_lab(RecordText record, const std::string& lab) {
  PartRecords own = std::move(record.labs[lab]);
  if (!lab.empty()) own = combine(std::move(own), std::move(record.labs[""]));
  record.labs.clear();
  if (!own.empty()) record.labs[lab] = std::move(own);
  return record;
}

}  // namespace orrery::course
