// PageLesson: a lab in a page, part by part: what it tells and asks, what it gives its reader to do, and the record of
//         that.
//   used by: requests.cc    uses: lab (Course, LabRecord, Grade), page_session.h
//   ideas:   a lab tells until it says or asks something, and then waits; or until it hands the crank to its reader,
//            who acts through the visit. follow() is told of each act. The record is a text that `orrery grade`
//            reads, and that the page keeps where browsers keep such things.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "course/grade.h"
#include "course/lab_progress.h"
#include "course/lab_record.h"
#include "gui/browser/core/page_session.h"

namespace orrery::browser {

class PageLesson {
 public:
  // Free: nothing in the task can be checked. Undone: it was done at a step before, and isn't here.
  enum class Task : std::uint8_t { None, Free, Open, Done, Undone };

  // `kept`: a record of an earlier visit; empty = there is none. Errors: the lab's, or the record's own.
  static Result<PageLesson> open(const std::string& lab, const std::string& kept);

  // -- what can be done with the lab; the visit comes to where it stands then
  void begin_part(Visit& visit, std::size_t part);
  // To its next words, question or task; from a task to the next part.
  void go_on(Visit& visit);
  // A choice's number, or words; kNoAnswer where the reader wants to see it without a guess.
  void answer(const std::string& words);
  void again(Visit& visit);
  void show_way(Visit& visit);
  // After acts of the reader's.
  void follow(Visit& visit);
  Result<lab::Grade> grade();

  // -- how it stands
  const lab::Course& course() const { return course_; }
  const std::string& said() const { return said_; }
  const std::string& given() const { return given_; }
  const std::optional<lang::Ask>& question() const { return question_; }
  const std::optional<std::string>& answered() const { return answered_; }
  Task task() const { return task_; }
  // What the part says to whoever has done its task.
  const std::vector<std::string>& closing() const { return closing_; }
  std::vector<std::string> over_limits() const { return course_.over_limits(); }
  std::string left_undone() { return course_.left_undone(); }
  bool is_part_over() const { return is_part_over_; }
  bool is_over() const { return is_over_; }
  const lab::LabRecord& record() const { return record_; }
  // The record as a file.
  Result<std::string> record_text() const;

 private:
  PageLesson(lab::Course course, lab::LabRecord record)
      : course_(std::move(course)), record_(std::move(record)) {}

  void tell_on(Visit& visit);
  bool tell_next(Visit& visit);
  bool show_scene(Visit& visit, const lab::LabScene& scene);
  bool turn_page();
  void hand_over();
  void look_at_task();
  void hear_answer();  // which the world may have shown

  lab::Course course_;
  lab::LabRecord record_;
  std::string said_;
  std::string given_;
  std::optional<lang::Ask> question_;
  std::optional<std::string> answered_;
  Task task_ = Task::None;
  std::vector<std::string> closing_;
  bool shows_way_ = false;     // the lab does what the reader was asked to do
  bool is_part_over_ = false;  // the next part is next
  bool is_over_ = false;
};

}  // namespace orrery::browser
