#include "course/gradebook/roster_table.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <set>
#include <span>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "course/gradebook/student_name.h"

namespace orrery::course {

namespace {

// `Name` is the last name beside a column of first names, and otherwise the full name.
enum class RosterColumn : std::uint8_t {
  Other,
  FullName,
  Name,
  FirstName,
  LastName,
  Id,
  Identifier,
  Login,
  Submission
};
using RosterColumns = std::vector<RosterColumn>;

// Each heading is folded, and written without its spaces.
constexpr auto kRosterHeadings = std::to_array<std::pair<RosterColumn, std::string_view>>({
    {RosterColumn::FullName,
     "fullname student students participant participants displayname sortablename "
     "lastnamefirstname "
     "firstnamelastname firstnamesurname vollstandigername namevorname teilnehmer teilnehmerin "
     "nomcomplet etudiant nombrecompleto estudiante alumno nomecompleto aluno volledigenaam "
     "\u59d3\u540d \u6c0f\u540d \uc774\ub984 \u0444\u0438\u043e"},
    {RosterColumn::Name, "name names nom nombre nome naam namn navn"},
    {RosterColumn::FirstName,
     "firstname firstnames first givenname givennames forename forenames vorname prenom voornaam "
     "imie "
     "\u0438\u043c\u044f"},
    {RosterColumn::LastName,
     "lastname last surname familyname nachname familienname nomdefamille apellido apellidos "
     "cognome "
     "apelido apelidos efternamn etternavn efternavn sukunimi prijmeni soyadi "
     "sobrenome achternaam nazwisko \u0444\u0430\u043c\u0438\u043b\u0438\u044f"},
    {RosterColumn::Id, "id identifier identifiant identificador identificativo"},
    {RosterColumn::Identifier,
     "email mail emailaddress emailadresse courriel adressedecourriel correo "
     "sid idnumber studentid studentnumber studentno sisuserid "
     "orgdefinedid matriculationnumber matrikelnummer matrikelnr \u5b66\u53f7 \u90ae\u7bb1"},
    {RosterColumn::Login,
     "username login loginid loginname userid netid account benutzername sisloginid github "
     "githubusername"},
    {RosterColumn::Submission, "submission"},
});

// What spreadsheets and Canvas put in the column of names.
constexpr std::string_view kSummaryLabels =
    "total totals subtotal grandtotal totalstudents sum count average classaverage overallaverage "
    "mean "
    "median summe gesamt durchschnitt moyenne pointspossible studenttest teststudent";

// A column whose heading has one of these words is about another person, even if it has names or addresses.
constexpr std::string_view kOtherPeople =
    "tutor tutors ta tas assistant teacher instructor lecturer professor supervisor advisor "
    "adviser "
    "mentor grader marker examiner staff partner partners teammate parent parents guardian "
    "emergency "
    "tutorin betreuer betreuerin dozent dozentin lehrer lehrkraft tuteur enseignant profesor "
    "docente "
    "\u043f\u0440\u0435\u043f\u043e\u0434\u0430\u0432\u0430\u0442\u0435\u043b\u044c";

bool is_listed_in(std::string_view list, std::string_view word) {
  return std::ranges::count(split_fields(list), word) > 0;
}

RosterColumn column_headed(const std::string& cell) {
  const std::vector<std::string> words = folded_words(cell);
  std::vector<std::string> bare = words;  // "Name of student"
  std::erase_if(bare, [](const std::string& word) {
    return is_listed_in("student students participant learner legal of", word);
  });
  for (const std::string& heading : {joined(words, ""), joined(bare, "")}) {
    for (const auto& [column, headings] : kRosterHeadings) {
      if (is_listed_in(headings, heading)) return column;
    }
  }
  return RosterColumn::Other;
}

bool is_about_others(const std::string& heading) {
  return std::ranges::any_of(folded_words(heading), [](const std::string& word) {
    return is_listed_in(kOtherPeople, word);
  });
}

bool is_name_column(RosterColumn one) {
  return one >= RosterColumn::FullName && one <= RosterColumn::LastName;
}

RosterColumns columns_headed(const CsvRow& row) {
  RosterColumns out(row.cells.size());
  std::ranges::transform(row.cells, out.begin(), column_headed);
  return out;
}

bool looks_like_identifier(const std::string& cell) {
  return cell.find_first_of("@0123456789") != std::string::npos && !cell.contains(' ');
}

bool is_mail_address(const std::string& cell) {
  return looks_like_identifier(cell) && cell.contains('@');
}

// Longer than a row's number or a score, and without the signs of a date or a phone number.
bool is_student_number(const std::string& cell) {
  return cell.size() >= 4 && looks_like_identifier(cell) &&
         cell.find_first_of("@.,/:+-%") == std::string::npos;
}

bool has_identifier_cell(const CsvRow& row) {
  return std::ranges::any_of(row.cells, looks_like_identifier);
}

// "24 students", "Source: registrar"
bool looks_like_remark(const RosterEntry& entry) {
  const std::string& name = entry.owner.name;
  return entry.identifiers.empty() && name.contains(' ') &&
         name.find_first_of(":#*0123456789") != std::string::npos;
}

// A lone "Student" can also be a value in a column of roles.
std::size_t heading_count(const CsvRow& row, std::span<const CsvRow> all) {
  const RosterColumns columns = columns_headed(row);
  const auto is_known = [](RosterColumn one) { return one != RosterColumn::Other; };
  const auto count = static_cast<std::size_t>(std::ranges::count_if(columns, is_known));
  if (count != 1) return count;
  const auto at =
      static_cast<std::size_t>(std::ranges::find_if(columns, is_known) - columns.begin());
  const bool is_value = std::ranges::any_of(all, [&](const CsvRow& other) {
    return other.cell(at) == row.cell(at) && other.cells != row.cells;
  });
  return is_value ? 0 : 1;
}

class RosterReader {
 public:
  RosterReader(std::string file, std::span<const CsvRow> rows)
      : file_(std::move(file)), rows_(rows) {}

  Result<RosterTable> read() {
    take_headings();
    leave_out_repeated_columns();
    find_other_half_of_names();
    find_unheaded_identifiers(is_mail_address, "e-mail addresses");
    find_unheaded_identifiers(is_student_number, "student numbers");
    std::vector<RosterEntry> entries;
    for (const CsvRow& row : rows_) {
      if (row.cells == headings_) continue;
      if (const std::string_view doubt = doubt_about(row); !doubt.empty())
        return fail(Errc::InvalidArgument, about(row, doubt));
      entries.push_back(columns_.size() > 1 ? entry_by_headings(row) : entry_by_content(row));
      entries.back().owner.listed = ids_of(entries.back());
    }
    // In some classes, every name has a number.
    const bool has_remarks =
        2 * std::ranges::count_if(entries, looks_like_remark) <= std::ssize(entries);
    for (RosterEntry& entry : entries) add(std::move(entry), has_remarks);
    note_doubtful_students();
    return std::move(out_);
  }

 private:
  std::string about(const CsvRow& row, std::string_view what) const {
    return text("{}:{}: {} {}", file_, row.line, excerpt(joined(row.cells, ", ")), what);
  }

  void note(const CsvRow& row, std::string_view what) { out_.notes.push_back(about(row, what)); }

  // A title can have a heading's word too, but has fewer cells.
  void take_headings() {
    constexpr std::size_t kMaxTitleRows = 30;
    const auto top = rows_.first(std::min(rows_.size(), kMaxTitleRows));
    const auto found = std::ranges::max_element(top, {}, [&](const CsvRow& row) {
      return std::pair(heading_count(row, top), row.cells.size());
    });
    if (found == top.end() || heading_count(*found, top) == 0) return;
    headings_ = found->cells;
    columns_ = columns_headed(*found);
    const auto above = static_cast<std::size_t>(found - top.begin());
    for (const CsvRow& row : top.first(above)) note(row, "is above the headings, and was left out");
    rows_ = rows_.subspan(above + 1);
  }

  // In "Name, Email, Tutor, Email", the second address is the tutor's.
  void leave_out_repeated_columns() {
    std::set<std::vector<std::string>> seen;
    for (std::size_t column = 0; column < columns_.size(); ++column) {
      if (!seen.insert(folded_words(headings_[column])).second)
        columns_[column] = RosterColumn::Other;
    }
  }

  // If the only known column of names has single words, the rest is in a neighbor whose heading is unknown.
  void find_other_half_of_names() {
    if (rows_.empty() || std::ranges::count_if(columns_, is_name_column) != 1) return;
    const auto at =
        static_cast<std::size_t>(std::ranges::find_if(columns_, is_name_column) - columns_.begin());
    const auto is_one_word = [&](const CsvRow& row) {
      return folded_words(row.cell(at)).size() == 1;
    };
    if (columns_[at] == RosterColumn::FullName ||
        2 * std::ranges::count_if(rows_, is_one_word) <= std::ssize(rows_))
      return;
    for (const std::size_t other : {at + 1, at - 1}) {
      if (other >= columns_.size() || columns_[other] != RosterColumn::Other || !has_names(other) ||
          is_about_others(headings_[other]))
        continue;
      columns_[other] =
          columns_[at] == RosterColumn::LastName ? RosterColumn::FirstName : RosterColumn::LastName;
      out_.notes.push_back(text("{}: the column {} was read as a part of the students' names",
                                file_, excerpt(headings_[other])));
      return;
    }
  }

  // No list has the headings of every language. Unless a known column has such cells, this takes the first that does.
  void find_unheaded_identifiers(bool (*fits)(const std::string&), std::string_view what) {
    std::size_t found = columns_.size();
    for (std::size_t column = 0; column < columns_.size(); ++column) {
      std::set<std::string> cells;
      std::size_t count = 0;
      for (const CsvRow& row : rows_) {
        if (!fits(row.cell(column))) continue;
        cells.insert(row.cell(column));
        ++count;
      }
      if (2 * count <= rows_.size() || cells.size() < count) continue;
      if (columns_[column] == RosterColumn::Submission) continue;
      if (columns_[column] != RosterColumn::Other) return;
      if (!is_about_others(headings_[column])) found = std::min(found, column);
    }
    if (found == columns_.size()) return;
    columns_[found] = RosterColumn::Identifier;
    out_.notes.push_back(
        text("{}: the column {} was read as {}", file_, excerpt(headings_[found]), what));
  }

  // Groups and roles repeat, and names seldom do.
  bool has_names(std::size_t column) const {
    std::set<std::string> names;
    for (const CsvRow& row : rows_) {
      const std::string cell = row.cell(column);
      if (cell.size() > 1 && cell.find_first_of("@0123456789") == std::string::npos)
        names.insert(cell);
    }
    return 2 * names.size() > rows_.size();
  }

  // A column that is headed only "ID" may have the platform's own numbers, so the others go first.
  RosterIds ids_of(const RosterEntry& entry) const {
    const std::string bare_id = cell_under(RosterColumn::Id, entry.row);
    RosterIds out{.login = cell_under(RosterColumn::Login, entry.row)};
    for (const std::string& one : entry.identifiers) {
      if (one.contains('@')) {
        if (out.mail.empty()) out.mail = one;
      } else if (out.number.empty() && one != bare_id && one != out.login) {
        out.number = one;
      }
    }
    if (out.number.empty() && entry.owner.platform == Platform::None && bare_id != out.mail)
      out.number = bare_id;
    return out;
  }

  std::string_view doubt_about(const CsvRow& row) const {
    // A comma in a name moves the rest of the name to the next column, and pushes the last cell beyond the headings.
    if (columns_.size() > 1) {
      const bool is_shifted = row.cells.size() > columns_.size() &&
                              looks_like_identifier(row.cells.back()) &&
                              !looks_like_identifier(row.cells[1]);
      return is_shifted
                 ? "has more cells than there are headings; put a name with a comma in quotes"
                 : "";
    }
    const bool may_be_headings = columns_.empty() && &row == rows_.data() && row.cells.size() > 1 &&
                                 rows_.size() > 1 && !has_identifier_cell(row) &&
                                 std::ranges::all_of(rows_.subspan(1), has_identifier_cell);
    return may_be_headings
               ? R"(may be headings or a student; head the names "Name", or "First name" and "Last name")"
               : "";
  }

  std::string cell_under(RosterColumn column, const CsvRow& row) const {
    const auto found = std::ranges::find(columns_, column);
    return found == columns_.end() ? ""
                                   : row.cell(static_cast<std::size_t>(found - columns_.begin()));
  }

  std::string name_by_headings(const CsvRow& row) const {
    std::string full = cell_under(RosterColumn::FullName, row);
    if (!full.empty() && !looks_like_identifier(full)) return full;
    std::string name = cell_under(RosterColumn::Name, row);
    std::string first = cell_under(RosterColumn::FirstName, row);
    std::string last = cell_under(RosterColumn::LastName, row);
    if (first.empty() || last.empty()) {
      const bool is_full = std::ranges::count(split_fields(name, " ,"), first + last) > 0;
      if (is_full) return name;
      (first.empty() ? first : last) = name;
    }
    return first.empty() && last.empty() ? full : std::string(trimmed(first + " " + last));
  }

  RosterEntry entry_by_headings(const CsvRow& row) const {
    RosterEntry out{.row = row, .owner = {.name = name_by_headings(row)}};
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      const bool identifies = columns_[i] == RosterColumn::Id ||
                              columns_[i] == RosterColumn::Identifier ||
                              columns_[i] == RosterColumn::Login;
      if (identifies && !row.cell(i).empty()) out.identifiers.push_back(row.cell(i));
      if (is_name_column(columns_[i])) out.names.push_back(row.cell(i));
    }
    out.submission = cell_under(RosterColumn::Submission, row);
    if (out.owner.name.empty() && !out.identifiers.empty())
      out.owner.name = out.identifiers.front();
    const std::string id = cell_under(RosterColumn::Id, row);
    out.owner.id = id.substr(id.find_last_not_of("0123456789") + 1);
    // Moodle writes "Participant 12" or "Teilnehmer/in12".
    if (id.find_first_of(" /") != std::string::npos) out.owner.platform = Platform::Moodle;
    if (headings_[0] == "Student" && headings_[1] == "ID") out.owner.platform = Platform::Canvas;
    return out;
  }

  // A name has at most two cells, as in "Smith, Anna". It has one if every row begins with several words.
  RosterEntry entry_by_content(const CsvRow& row) const {
    RosterEntry out{.row = row};
    std::vector<std::string> names;
    for (const std::string& cell : row.cells) {
      const std::size_t address = cell.ends_with('>') ? cell.find(" <") : std::string::npos;
      if (address != std::string::npos)
        out.identifiers.push_back(cell.substr(address + 2, cell.size() - address - 3));
      if (looks_like_identifier(cell)) out.identifiers.push_back(cell);
      if (!looks_like_identifier(cell) && !cell.empty()) names.push_back(cell.substr(0, address));
    }
    // Without headings, nothing says whose a second address is.
    auto& ids = out.identifiers;
    if (const auto own = std::ranges::find_if(ids, is_mail_address); own != ids.end())
      ids.erase(std::remove_if(own + 1, ids.end(), is_mail_address), ids.end());
    const bool is_whole = names.size() > 1 && std::ranges::all_of(rows_, [](const CsvRow& one) {
                            const auto first =
                                std::ranges::find_if_not(one.cells, looks_like_identifier);
                            return first == one.cells.end() || first->contains(' ');
                          });
    names.resize(std::min<std::size_t>(names.size(), is_whole ? 1 : 2));
    out.owner.name = names.empty() ? out.identifiers.front() : joined(names, " ");
    out.names = std::move(names);
    return out;
  }

  void add(RosterEntry entry, bool has_remarks) {
    const auto is_summary = [](const std::string& cell) {
      return is_listed_in(kSummaryLabels, joined(folded_words(cell), ""));
    };
    const std::string& name = entry.owner.name;
    const bool is_label =
        is_summary(name) || (looks_like_identifier(name) && is_summary(entry.row.cell(0)));
    if (folded_words(name).empty() || is_label || column_headed(name) != RosterColumn::Other ||
        (has_remarks && looks_like_remark(entry))) {
      return note(entry.row, "does not seem to be a student, and was left out");
    }
    const auto same = std::ranges::find_if(out_.students, [&](const RosterEntry& other) {
      return other.owner.name == name && other.identifiers == entry.identifiers &&
             (!entry.identifiers.empty() || other.row.cells == entry.row.cells);
    });
    if (same == out_.students.end()) return out_.students.push_back(std::move(entry));
    note(entry.row, text("repeats line {}, and was left out; give namesakes their e-mail addresses",
                         same->row.line));
  }

  void note_doubtful_students() {
    const auto is_bare = [](const RosterEntry& one) { return one.identifiers.empty(); };
    const bool is_rare =
        2 * std::ranges::count_if(out_.students, is_bare) <= std::ssize(out_.students);
    for (const RosterEntry& one : out_.students) {
      if (columns_.empty() && &one == out_.students.data()) {
        note(one.row, R"(was read as a student, because no row has a heading such as "Name")");
      } else if (is_rare && is_bare(one)) {
        note(one.row,
             "was read as a student, although it lacks the address or ID that others have");
      }
    }
  }

  std::string file_;
  std::span<const CsvRow> rows_;  // those below the headings
  std::vector<std::string> headings_;
  RosterColumns columns_;
  RosterTable out_;
};

}  // namespace

Result<RosterTable> roster_table(const std::string& file, const std::vector<CsvRow>& rows) {
  return RosterReader(file, rows).read();
}

}  // namespace orrery::course
