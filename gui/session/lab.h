// OpenLab: what a lab in the window is, and how it stands: what it says, what it asks, what it gives the reader to do.
//   used by: Session (keeps it), the guide, the lab view, the start page    uses: lab (labs), host (files)
//   ideas:   a lab tells until it asks something, which stops it until it is answered, or until it hands the crank to
//            its reader. Whoever shows it looks here and acts through Session.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <QString>
#include <QStringList>

#include "base/result.h"
#include "course/lab_catalog.h"
#include "gui/session/status_text.h"
#include "script/language/command.h"

namespace orrery::gui {

// Whose the crank is where a lab has a task: a script shows one way to do it and goes on by itself.
enum class Stepping : std::uint8_t { Script, Reader };

// How what the reader is to do stands at the cursor.
struct TaskState {
  // Free: nothing in it can be checked. Undone: it was done at a step before, and isn't here.
  enum class State : std::uint8_t { Free, Open, Done, Undone };

  State state = State::Open;
  Stand done_at = {};     // where it was done last; no branch = never
  bool is_left = false;   // the reader wants to go on all the same
  QString closing = {};   // what the part says to whoever has done it; empty = it isn't done here
  std::size_t worth = 0;  // points that it costs to leave it
  bool is_kept = false;   // it was done before, and what was done stays

  // Nothing more is to be done here.
  bool is_settled() const { return is_left || state == State::Free || state == State::Done; }
  bool may_be_left() const { return is_settled() || is_kept; }

  friend bool operator==(const TaskState&, const TaskState&) = default;
};

struct OpenLab {
  // -- what it is
  QString title;       // the folder's name, or the script's own; empty = no lab is open
  QString name;        // as lab.md calls it: "the first watch"; empty = a script alone
  int number = 0;      // 0 = a script alone
  QString text;        // Markdown
  QStringList parts;   // their names; at least one
  std::string source;  // its folder, or the script

  // -- how it stands
  std::size_t at = 0;    // part
  std::size_t told = 0;  // how often it has spoken; another number = something new
  QString said;          // last
  std::optional<lang::Ask> question;
  std::optional<std::uint32_t>
      answer;                     // the reader's, from 1; 0 = he wants to see it without a guess
  std::string typed;              // instead of a choice, where there is none to make
  QString given;                  // what the part gives its reader to do, once it was told
  std::optional<TaskState> task;  // set = the crank is the reader's
  bool shows_way = false;         // it does what the reader was asked to do
  std::vector<bool> done;         // parts, now or at an earlier visit
  // Where points are missing, when its reader is after those: the lab goes from one of these parts to the next.
  std::vector<std::size_t> missing;
  bool over = false;
  std::uint32_t asked = 0;
  std::uint32_t right = 0;

  // Its reader has something to do in it, and points for it.
  bool has_points = false;

  bool is_open() const { return !title.isEmpty(); }
  // A script that has been played to its end, and has said nothing: what follows is its reader's.
  bool is_silent() const { return number == 0 && is_over() && said.isEmpty() && !task; }
  bool has_guide() const { return is_open() && !is_silent(); }
  // It tells or asks something: what comes next is its Continue, not a step.
  bool speaks() const { return is_open() && !task && !is_over(); }
  bool is_over() const { return over; }
  bool waits_for_answer() const { return question && !answer; }
  // There is something to find out in it, and nobody has yet: who explains what is broken would say it.
  bool keeps_secret() const {
    const bool is_done = over || (task && task->state == TaskState::State::Done);
    return is_open() && !source.ends_with(".crank") && !is_done;
  }
  std::size_t part() const { return at; }
  // "first-watch", by which `orrery grade` knows it
  std::string record_name() const;
  // None = behind this one the lab is over.
  std::optional<std::size_t> next_part() const;
  bool is_last_part() const { return !next_part(); }
  // What it costs to go on without an answer to the question at hand.
  std::size_t question_worth() const { return question && has_points ? question->points : 0; }
};

// Where a reader has left a lab. What he did in the part is in his record.
struct LeftLab {
  QString title;  // empty = no lab with points was open
  std::size_t part = 0;
  bool was_told = false;  // it had begun to speak
  bool has_acted = false;
  std::vector<bool> done = {};  // parts

  friend bool operator==(const LeftLab&, const LeftLab&) = default;
};

// What lab.md tells before its first part.
OpenLab lab_head(const QString& title, const QString& text);
// The one with the next number in the same folder; none = this is the last.
std::optional<OpenLab> lab_after(const OpenLab& lab);
// A folder with lab.md and scenario.crank, a lab's name or number, or a *.crank file alone. Errors: there is none.
Result<OpenLab> find_lab(const std::string& path);

}  // namespace orrery::gui
