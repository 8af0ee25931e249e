#include "course/gradebook/roster_match.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/strings/ascii.h"
#include "base/strings/excerpt.h"
#include "base/text.h"
#include "course/gradebook/student_name.h"

namespace orrery::course {

namespace {

using RosterRows = std::vector<std::size_t>;

// Each outweighs all the weaker evidence together. Names give at most 31.
constexpr int kByTypedId = 32;
constexpr int kByFileName = 64;
constexpr int kByPlatform = 128;
constexpr int kByTeacher = 256;

bool is_all_digits(const std::string& id) {
  return !id.empty() && std::ranges::all_of(id, is_digit);
}

std::string local_part(const std::string& id) {
  return id.substr(0, id.find('@'));
}

// A student of the roster.
struct RosterPerson {
  const RosterEntry* entry;
  StudentName name;
  std::vector<StudentName> aliases = {};  // the student's own names and IDs
  std::vector<std::string> ids = {};      // folded

  explicit RosterPerson(const RosterEntry& listed) : entry(&listed), name(listed.owner.name) {
    for (const std::string& one : listed.names) aliases.emplace_back(one);
    for (const std::string& one : listed.identifiers) {
      aliases.emplace_back(one);
      aliases.emplace_back(local_part(one));
      ids.push_back(folded_id(one));
    }
  }

  bool is_called(const StudentName& other) const {
    const auto is_like = [&](const StudentName& own) {
      return own.likeness(other) != StudentName::Likeness::Different;
    };
    return is_like(name) || std::ranges::any_of(aliases, is_like);
  }

  // Enough to agree with an ID, but not to find the student.
  bool may_be_called(const StudentName& other) const {
    const auto is_begun = [&](const StudentName& own) { return other.is_short_for(own); };
    return is_called(other) || name.is_short_for(other) || is_begun(name) ||
           std::ranges::any_of(aliases, is_begun);
  }

  // A name in a record counts less than that of the file, because records get copied.
  int name_strength(const StudentName& sent, const StudentName& typed) const {
    using enum StudentName::Likeness;
    const StudentName::Likeness names = name.likeness(sent);
    return (names != Different ? 16 : 0) + (is_called(typed) ? 8 : 0) + (names == Equal ? 4 : 0) +
           (is_called(sent) ? 2 : 0) + (name.overlaps(sent) ? 1 : 0);
  }

  // Whether the roster has another ID of the same kind for this student.
  bool contradicts(const std::string& typed_id) const {
    const RosterIds& own = entry->owner.listed;
    if (is_all_digits(typed_id)) return is_all_digits(own.number);
    return typed_id.contains('@') && !own.mail.empty() &&
           folded_id(local_part(typed_id)) != folded_id(local_part(own.mail));
  }

  std::string place() const {
    return text("{} (line {})", excerpt(entry->owner.name), entry->row.line);
  }
};

// Matches one submission, whatever the others say.
class SenderMatcher {
 public:
  SenderMatcher(const std::vector<RosterPerson>& listed, const Sender& sender)
      : listed_(listed), sender_(sender), name_(sender.owner.name), typed_(sender.typed_id) {}

  RosterMatch match() && {
    const Owner& owner = sender_.owner;
    const RosterRows chosen =
        rows_where([&](const RosterPerson& one) { return one.entry->submission == owner.name; });
    if (!chosen.empty()) return {.rows = chosen, .strength = kByTeacher};
    const auto is_namesake = [&](const RosterPerson& one) {
      return one.name.likeness(name_) != StudentName::Likeness::Different;
    };
    if (!owner.doubt.empty() && rows_where(is_namesake).empty()) return {.doubt = owner.doubt};
    take_ids();
    if (!out_.doubt.empty()) return std::move(out_);
    const bool has_id = !out_.rows.empty();
    take_name();
    if (out_.rows.empty()) return {.doubt = "this student is not in the roster"};
    if (out_.rows.size() > 1) {
      out_.doubt = text("it fits both the roster's {} and {}", listed_[out_.rows[0]].place(),
                        listed_[out_.rows[1]].place());
    } else if (has_id) {
      compare_name();
    } else {
      compare_unknown_ids();
    }
    return std::move(out_);
  }

 private:
  template <class Fits>
  RosterRows rows_where(const Fits& fits) const {
    RosterRows rows;
    for (std::size_t i = 0; i < listed_.size(); ++i) {
      if (fits(listed_[i])) rows.push_back(i);
    }
    return rows;
  }

  void take_ids() {
    const Owner& owner = sender_.owner;
    // A login is no such evidence, because "anna" may also be a first name.
    const std::string file = folded_id(owner.name.substr(owner.name.rfind('/') + 1));
    const std::string typed = folded_id(sender_.typed_id);
    take_id(kByPlatform, rows_where([&](const RosterPerson& one) {
              const Owner& own = one.entry->owner;
              return !owner.id.empty() && own.id == owner.id && own.platform == owner.platform;
            }));
    take_id(kByFileName, rows_where([&](const RosterPerson& one) {
              const RosterIds& own = one.entry->owner.listed;
              return !file.empty() &&
                     (folded_id(own.mail) == file || folded_id(own.number) == file);
            }));
    take_id(kByTypedId, rows_where([&](const RosterPerson& one) {
              return std::ranges::count(one.ids, typed) > 0;
            }));
  }

  void take_id(int strength, const RosterRows& rows) {
    if (rows.empty() || !out_.doubt.empty()) return;
    out_.strength += strength;
    RosterRows both;
    std::ranges::set_intersection(out_.rows.empty() ? rows : out_.rows, rows,
                                  std::back_inserter(both));
    if (both.empty()) return contradict(out_.rows.front(), rows.front());
    out_.rows = std::move(both);
  }

  void contradict(std::size_t named, std::size_t identified) {
    out_.rows = {named, identified};
    out_.doubt = text("it is named after the roster's {}, but has the ID of {}",
                      listed_[named].place(), listed_[identified].place());
  }

  // Keeps the best fits among the students that the IDs allow.
  void take_name() {
    const bool has_id = !out_.rows.empty();
    const RosterRows allowed =
        has_id ? out_.rows : rows_where([](const RosterPerson&) { return true; });
    int best = has_id ? 0 : 1;
    out_.rows.clear();
    for (const std::size_t row : allowed) {
      const int strength = listed_[row].name_strength(name_, typed_);
      if (strength > best) out_.rows.clear();
      if (strength >= best) out_.rows.push_back(row);
      best = std::max(best, strength);
    }
    out_.strength += best;
  }

  void compare_name() {
    const std::size_t row = out_.rows.front();
    if (listed_[row].may_be_called(name_)) return;
    const RosterRows others = rows_where([&](const RosterPerson& one) {
      return one.is_called(name_) || one.name.overlaps(name_) || one.name.has_words_of(name_);
    });
    if (!others.empty()) return contradict(others.front(), row);
    // Moodle numbers groups and participants separately, and names their folders alike.
    if (sender_.owner.platform != Platform::Moodle || out_.strength < kByPlatform) return;
    out_ = {.doubt = text("it has the number of the roster's {} but another name, so it may be a "
                          "group's",
                          listed_[row].place())};
  }

  // A student outside the roster may have the name of one in it.
  void compare_unknown_ids() {
    const Owner& owner = sender_.owner;
    const RosterPerson& person = listed_[out_.rows.front()];
    const Owner& own = person.entry->owner;
    const bool has_other_number = !owner.id.empty() && !own.id.empty();
    // On a platform, the student has logged in, and what they typed matters less.
    const bool has_typed_other =
        owner.platform == Platform::None && person.contradicts(sender_.typed_id);
    if (!has_other_number && !has_typed_other) return;
    out_.doubt =
        text("it is named after the roster's {}, but has the ID {}, which is nobody's there",
             person.place(), excerpt(has_other_number ? owner.id : sender_.typed_id));
  }

  const std::vector<RosterPerson>& listed_;
  const Sender& sender_;
  StudentName name_;
  StudentName typed_;
  RosterMatch out_;
};

}  // namespace

std::vector<RosterMatch> match_to_roster(const std::vector<RosterEntry>& roster,
                                         const std::vector<Sender>& senders) {
  const std::vector<RosterPerson> listed(roster.begin(), roster.end());
  std::vector<RosterMatch> alone;
  alone.reserve(senders.size());
  for (const Sender& one : senders) alone.push_back(SenderMatcher(listed, one).match());
  std::vector<RosterMatch> out = alone;
  for (std::size_t i = 0; i < out.size(); ++i) {
    if (!out[i].doubt.empty()) continue;
    const std::size_t row = out[i].rows.front();
    const auto rival = std::ranges::find_if(alone, [&](const RosterMatch& other) {
      return &other != &alone[i] && other.doubt.empty() && other.strength >= out[i].strength &&
             std::ranges::count(other.rows, row) > 0;
    });
    if (rival == alone.end()) continue;
    out[i].doubt =
        text("the submission {} also fits the roster's {}",
             excerpt(senders[static_cast<std::size_t>(rival - alone.begin())].owner.name),
             listed[row].place());
  }
  return out;
}

}  // namespace orrery::course
