#include "gui/browser/core/lesson_json.h"

#include <array>
#include <optional>

#include "base/json.h"
#include "course/lab_catalog.h"
#include "gui/browser/core/lesson.h"

namespace orrery::browser {
namespace {

// There for as long as the page: a visit's run may be the lab's.
std::optional<PageLesson>& lesson() {
  static std::optional<PageLesson> one;
  return one;
}

// What is right is told once it was answered.
Json question_json(const PageLesson& lesson) {
  if (!lesson.question()) return nullptr;
  const lang::Ask& ask = *lesson.question();
  Json out{{"text", ask.question}, {"choices", ask.choices}};
  if (!lesson.answered()) return out;
  out["answered"] = *lesson.answered();
  if (ask.is_revealed()) out["right"] = lang::is_right(ask, *lesson.answered());
  if (ask.is_revealed()) out["answer"] = ask.choices.empty() ? Json(ask.found) : Json(ask.right);
  out["why"] = ask.explanation;
  return out;
}

Json parts_json(const PageLesson& lesson) {
  Json out = Json::array();
  for (std::size_t i = 0; i < lesson.course().parts().size(); ++i) {
    const lab::Part& part = lesson.course().parts()[i];
    out.push_back({{"name", part.name},
                   {"told", part.told},
                   {"reached", lesson.record().part(i).is_reached()},
                   {"has_way", part.has_way}});
  }
  return out;
}

Json stand_of(PageLesson& lesson) {
  static constexpr std::array kTasks{"", "free", "open", "done", "undone"};
  const bool is_open =
      lesson.task() == PageLesson::Task::Open || lesson.task() == PageLesson::Task::Undone;
  return {{"title", lesson.course().title()},
          {"parts", parts_json(lesson)},
          {"part", lesson.course().part()},
          {"said", lesson.said()},
          {"given", lesson.given()},
          {"question", question_json(lesson)},
          {"task", kTasks.at(static_cast<std::size_t>(lesson.task()))},
          {"closing", lesson.closing()},
          {"too_much", lesson.over_limits()},
          {"undone", is_open ? lesson.left_undone() : ""},
          {"part_over", lesson.is_part_over()},
          {"over", lesson.is_over()}};
}

Json grade_json(PageLesson& lesson) {
  const auto grade = lesson.grade();
  if (!grade) return {{"error", grade.error().detail}};
  Json parts = Json::array();
  for (const lab::PartGrade& one : grade->parts) {
    Json lost = Json::array();
    for (const lab::LostPoint& point : one.lost) {
      lost.push_back({{"why", point.why}, {"step", point.step}});
    }
    parts.push_back({{"name", one.name},
                     {"points", one.points},
                     {"most", one.most},
                     {"lost", std::move(lost)}});
  }
  return {{"points", grade->points()}, {"most", grade->most()}, {"parts", std::move(parts)}};
}

Json open(Visit& visit, const Json& question) {
  auto opened = PageLesson::open(question.at("lab").get<std::string>(),
                                 question.value("record", std::string()));
  if (!opened) return {{"error", opened.error().detail}};
  visit.go_to(nullptr);
  lesson() = std::move(*opened);
  lesson()->begin_part(visit, question.value("part", std::size_t{0}));
  return stand_of(*lesson());
}

}  // namespace

Json lab_answer(Visit& visit, const Json& question) {
  const auto operation = question.value("do", std::string());
  if (operation == "open") return open(visit, question);
  if (!lesson()) return nullptr;
  if (operation == "part") lesson()->begin_part(visit, question.at("part").get<std::size_t>());
  if (operation == "on") lesson()->go_on(visit);
  if (operation == "answer") lesson()->answer(question.at("words").get<std::string>());
  if (operation == "again") lesson()->again(visit);
  if (operation == "show") lesson()->show_way(visit);
  if (operation == "grade") return grade_json(*lesson());
  if (operation == "record") {
    const auto record = lesson()->record_text();
    return record ? Json{{"text", *record}} : Json{{"error", record.error().detail}};
  }
  if (operation == "leave") {
    visit.go_to(nullptr);
    lesson().reset();
    return nullptr;
  }
  return stand_of(*lesson());
}

void follow_lab(Visit& visit) {
  if (lesson()) return lesson()->follow(visit);
  static_cast<void>(visit.take_operations());
  static_cast<void>(visit.take_wish());
}

Json labs_json() {
  Json out = Json::array();
  for (const lab::Lab& one : lab::all_labs()) {
    out.push_back({{"number", one.number}, {"name", one.name}});
  }
  return out;
}

}  // namespace orrery::browser
