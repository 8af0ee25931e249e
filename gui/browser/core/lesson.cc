#include "gui/browser/core/lesson.h"

#include <utility>

#include "course/lab_catalog.h"
#include "gui/browser/core/page_files.h"
#include "script/console/password_hashing.h"

namespace orrery::browser {
namespace {

// Where the page's record lies among its files.
constexpr const char* kRecord = "course.json";

}  // namespace

Result<PageLesson> PageLesson::open(const std::string& lab, const std::string& kept) {
  const auto found = lab::find_lab(lab);
  if (!found) return fail(found.error());
  if (!kept.empty()) page_files()[kRecord] = kept;
  auto record = lab::LabRecord::open(kRecord, found->name);
  if (!record) return fail(record.error());
  // Who has a name there has worlds of their own.
  auto course = lab::Course::open(found->folder, record->student());
  if (!course) return fail(course.error());
  return PageLesson(std::move(*course), std::move(*record));
}

void PageLesson::begin_part(Visit& visit, std::size_t part) {
  if (part >= course_.parts().size()) return;
  task_ = Task::None;
  said_.clear();
  given_.clear();
  closing_.clear();
  is_part_over_ = is_over_ = shows_way_ = false;
  record_.begin(part, course_.worlds());
  const auto there = course_.approach(part);
  if (!there) {
    said_ = there.error().detail;
    is_part_over_ = true;
    return;
  }
  tell_on(visit);
}

void PageLesson::go_on(Visit& visit) {
  if (question_ && !answered_ && task_ == Task::None) return;
  const bool turns_page = task_ != Task::None || is_part_over_;
  if (!turns_page) return tell_on(visit);
  if (!course_.is_last()) return begin_part(visit, course_.part() + 1);
  is_over_ = true;
}

// The scenes up to the next one that is for the reader.
void PageLesson::tell_on(Visit& visit) {
  question_.reset();
  answered_.reset();
  while (tell_next(visit)) {
  }
  visit.go_to(&course_.session());
}

// False = the lab waits for its reader.
bool PageLesson::tell_next(Visit& visit) {
  const auto scene = course_.next_scene();
  if (!scene) {
    said_ = scene.error().detail;
    is_part_over_ = true;
    return false;
  }
  return *scene ? show_scene(visit, **scene) : turn_page();
}

bool PageLesson::show_scene(Visit& visit, const lab::LabScene& scene) {
  if (const auto* ask = get_if<lang::Ask>(&scene.outcome.demand)) {
    question_ = *ask;
    return false;
  }
  if (holds_alternative<lang::Say>(scene.command.body)) {
    said_ = gui::words_said(scene.outcome);
    return false;
  }
  if (lang::arguments_of(scene.command.body, "task") != nullptr) {
    given_ = gui::task_given(scene.outcome);
  }
  visit.say(VisitLine::Kind::Command, scene.line);
  visit.show(scene.outcome);
  return true;
}

// Behind a part's beginning comes its reader's turn; where it has no task, the lab's own way.
bool PageLesson::turn_page() {
  if (!shows_way_ && !given_.empty()) {
    hand_over();
    return false;
  }
  if (!shows_way_) {
    shows_way_ = true;
    course_.begin_way(course_.parts()[course_.part()].behind);
    return true;
  }
  is_part_over_ = true;
  return false;
}

void PageLesson::hand_over() {
  shows_way_ = false;
  is_part_over_ = false;
  task_ = Task::Open;
  look_at_task();
}

void PageLesson::answer(const std::string& words) {
  if (!question_ || answered_) return;
  answered_ = words;
  course_.answer(words);
  if (!shows_way_ || given_.empty()) record_.add("answer " + lang::word_text(words));
  if (task_ != Task::None) look_at_task();
  hear_answer();
}

void PageLesson::again(Visit& visit) {
  if (given_.empty()) return;
  record_.add("again");
  course_.again();
  closing_.clear();
  hand_over();
  visit.go_to(&course_.session());
}

void PageLesson::show_way(Visit& visit) {
  if (task_ == Task::None || !course_.parts()[course_.part()].has_way) return;
  record_.add("show me");
  course_.begin_way(course_.parts()[course_.part()].behind);
  task_ = Task::None;
  shows_way_ = true;
  said_.clear();
  tell_on(visit);
}

void PageLesson::follow(Visit& visit) {
  const std::vector<lang::Command> operations = visit.take_operations();
  if (const auto wish = visit.take_wish()) {
    if (*wish == lang::Guidance::Again) return again(visit);
    if (*wish == lang::Guidance::ShowMe) return show_way(visit);
    return go_on(visit);
  }
  if (task_ == Task::None) return;
  for (const lang::Command& one : operations) {
    const auto body = lang::without_passwords(one.body, visit.world());
    if (body) record_.add(lang::to_text(*body));
  }
  look_at_task();
}

void PageLesson::hear_answer() {
  const auto& asked = course_.session().interpreter().asked();
  if (question_ && asked && asked->ask.question == question_->question) question_ = asked->ask;
}

void PageLesson::look_at_task() {
  hear_answer();
  const lab::Part& part = course_.parts()[course_.part()];
  if (part.goals.empty() && part.trials.empty() && !part.asks) {
    task_ = Task::Free;
  } else if (course_.is_reached()) {
    task_ = Task::Done;
    closing_ = course_.closing_words();
    record_.reach();
  } else if (task_ == Task::Done) {
    task_ = Task::Undone;
  }
}

Result<lab::Grade> PageLesson::grade() {
  return lab::grade(course_, record_);
}

Result<std::string> PageLesson::record_text() const {
  const auto saved = record_.save();
  if (!saved) return fail(saved.error());
  return page_files()[kRecord];
}

}  // namespace orrery::browser
