#include "gui/browser/core/lesson_json.h"

#include <algorithm>
#include <array>
#include <optional>

#include "base/json.h"
#include "base/strings/split.h"
#include "course/lab_catalog.h"
#include "course/lab_completion.h"
#include "course/question_scores.h"
#include "course/record_combining.h"
#include "course/record_integrity.h"
#include "course/tracks.h"
#include "course/withheld_points.h"
#include "gui/browser/core/page_files.h"
#include "gui/browser/core/picture_json.h"
#include "gui/scene/queries/lab_focus.h"
#include "gui/session/guide_controls.h"
#include "script/console/syntax/command_table.h"

namespace orrery::browser {
namespace {

// What error messages call a record.
constexpr const char* kRecordFile = "course.json";

std::string answer_given(const gui::LabState& lab) {
  if (*lab.answer == 0) return std::string(course::kNoAnswer);
  return lab.typed.empty() ? std::to_string(*lab.answer) : lab.typed;
}

void add_verdict(const script::Ask& ask, const std::string& answer, Json& out) {
  out["why"] = ask.explanation;
  if (!ask.is_revealed()) return;
  out["verdict"] = course::verdict_on(ask, answer);
  if (answer != course::kNoAnswer) out["right"] = script::is_right(ask, answer);
  out["answer"] = ask.choices.empty() ? Json(ask.found) : Json(ask.right);
}

// The right answer is sent only after the student has answered.
Json question_json(const PageSession& session) {
  const gui::LabState& lab = session.lab();
  if (!lab.question) return nullptr;
  // The run may have revealed the answer since the question was asked.
  const auto& posed = session.interpreter().question().posed();
  const bool is_revealed_since =
      posed && posed->ask.question == lab.question->question && posed->ask.is_revealed();
  const script::Ask& ask = is_revealed_since ? posed->ask : *lab.question;
  Json out{{"text", ask.question}, {"choices", ask.choices}, {"worth", lab.question_worth()}};
  if (!lab.malformed.empty()) out["malformed"] = lab.malformed;
  if (!lab.answer) return out;
  out["answered"] = answer_given(lab);
  add_verdict(ask, answer_given(lab), out);
  return out;
}

Json prediction_json(const PageSession& session) {
  const auto prediction = session.lab_player().prediction();
  if (!prediction) return nullptr;
  const auto& [ask, answer] = *prediction;
  const std::uint32_t choice = script::choice_of(ask, answer);
  Json out{{"guess", choice == 0 ? answer : ask.choices[choice - 1]}, {"choices", ask.choices}};
  add_verdict(ask, answer, out);
  return out;
}

Json parts_json(const gui::OpenLesson& lesson) {
  const std::vector<bool> done = lesson.engine.done();
  Json out = Json::array();
  for (std::size_t i = 0; i < lesson.engine.lab().parts().size(); ++i) {
    const course::Part& part = lesson.engine.lab().parts()[i];
    out.push_back({{"name", part.name},
                   {"told", part.paragraphs},
                   {"reached", static_cast<bool>(done[i])},
                   {"has_way", part.task.has_solution}});
  }
  return out;
}

// The words with which a command in the lab's text can begin.
Json command_names_json() {
  Json out = Json::array({"as", "etcdctl"});
  for (const script::CommandRow& row : script::command_table()) {
    out.push_back(std::string(row.name));
    if (!row.alias.empty()) out.push_back(std::string(row.alias));
  }
  return out;
}

Json focus_json(const PageSession& session) {
  const auto focus = session.lab_player().focus();
  if (!focus) return nullptr;
  return {{"view", focus->view},
          {"ref", focus->member == 0 ? Json() : json_of(scene::focused_item(*focus))}};
}

Json conditions_json(const gui::TaskState& task) {
  Json out = Json::array();
  for (const course::GoalCondition& one : task.conditions)
    out.push_back({{"name", one.name}, {"holds", one.holds}});
  return out;
}

Json controls_json(const gui::LabState& lab) {
  static constexpr std::array kEmphases{"waiting", "plain", "primary"};
  const gui::GuideControls controls = gui::guide_controls(lab);
  return {{"onward", controls.onward},
          {"onward_emphasis", kEmphases.at(static_cast<std::size_t>(controls.onward_emphasis))},
          {"goal_heading", controls.goal_heading},
          {"goal_state", controls.goal_state},
          {"skip_question", controls.skip_question},
          {"hint", controls.hint},
          {"hint_note", gui::kHintNote},
          {"advice", controls.advice},
          {"restart", controls.restart},
          {"show_solution", controls.show_solution},
          {"solution_note", gui::kSolutionNote},
          {"skip_task", controls.skip_task},
          {"faulty_line", controls.faulty_line}};
}

// What resume() needs in order to return to this step after a reload.
Json place_json(PageSession& session) {
  const gui::OpenLesson& lesson = *session.lesson();
  const course::Attempt& attempt = session.lesson()->engine.recorder().attempt();
  return {{"part", session.lab().part()},
          {"attempt", attempt.number},
          {"checksum", attempt.checksum},
          {"told", lesson.narration_lines.size()},
          {"asks", session.lab().question.has_value()},
          {"task", session.lab().task || session.lab().shows_way},
          {"acted", session.lab().task && lesson.engine.has_acts()},
          {"step", session.lab().task ? Json(session.position()) : Json()}};
}

Json lab_state_json(PageSession& session) {
  using State = gui::TaskState::State;
  static constexpr std::array kStates{"free", "open", "done", "undone"};
  session.run_deferred();
  gui::OpenLesson& lesson = *session.lesson();
  const gui::LabState& lab = session.lab();
  const gui::TaskState task = lab.task.value_or(gui::TaskState{.state = State::Free});
  const bool is_open = task.state == State::Open || task.state == State::Undone;
  return {{"title", lesson.engine.lab().title()},
          {"name", lab.record_name()},
          {"number", lab.number},
          {"place", place_json(session)},
          {"parts", parts_json(lesson)},
          {"part", lab.part()},
          {"said", lab.narration_text},
          {"given", lab.given},
          {"question", question_json(session)},
          {"task", lab.task ? kStates.at(static_cast<std::size_t>(task.state)) : ""},
          {"conditions", conditions_json(task)},
          {"controls", controls_json(lab)},
          {"worth", task.worth},
          {"kept", task.is_kept},
          {"why_open", is_open ? task.closing : ""},
          {"advice", task.advice_label},
          {"struggle", session.lab_player().struggle()},
          {"folder", lab.source},
          {"held_at", task.done_at.position},
          {"prediction", prediction_json(session)},
          {"position", text("Lab {}", lab.number)},
          {"commands", command_names_json()},
          {"topic", lab.name},
          {"hints", lab.hints},
          {"hint_count", lab.hint_count},
          {"earlier", lab.earlier},
          {"reading", lab.reading},
          {"layout", lab.layout},
          {"faulty_line", task.faulty_line},
          {"closing", lines_in(is_open ? std::string_view() : std::string_view(task.closing))},
          {"too_much", lesson.engine.lab().over_limits()},
          {"undone", is_open ? lesson.engine.lab().left_undone() : ""},
          {"focus", focus_json(session)},
          {"part_over", lab.is_part_over},
          {"over", lab.is_over()}};
}

Json grade_json(PageSession& session) {
  const auto grade = session.lab_player().grade_lab();
  if (!grade) return {{"error", grade.error().detail}};
  Json parts = Json::array();
  for (const course::PartGrade& one : grade->parts) {
    Json lost = Json::array();
    for (const course::LostPoint& point : one.lost) {
      lost.push_back({{"why", point.why}, {"step", point.step}});
    }
    parts.push_back({{"name", one.name},
                     {"points", one.points},
                     {"most", one.max_points},
                     {"lost", std::move(lost)}});
  }
  const gui::OpenLesson& lesson = *session.lesson();
  // The grade may be that of another edition.
  const auto withheld =
      lesson.engine.lab().in_edition(grade->edition).and_then([&](const auto& lab) {
        return course::withheld_points(lab, lesson.engine.record());
      });
  if (!withheld) return {{"error", withheld.error().detail}};
  for (std::size_t i = 0; i < withheld->size(); ++i) {
    parts[i]["awaiting"] = (*withheld)[i].answered;
    parts[i]["unanswered"] = (*withheld)[i].unanswered;
  }
  return {{"points", grade->points()}, {"most", grade->max_points()}, {"parts", std::move(parts)}};
}

// The position of the attempt that the place was in, from 1. It may have grown since, and another tab may have added a
// later one. 0 = the latest.
std::size_t attempt_at(PageSession& session, const Json& place) {
  const course::Lesson& lesson = session.lesson()->engine;
  const std::size_t part = session.lab().part();
  const course::PartRecord all = lesson.record().of_edition(lesson.lab().edition()).part(part);
  for (std::size_t at = all.attempts.size(); at > 0; --at) {
    const course::Attempt& one = all.attempts[at - 1];
    if (one.number != place.value("attempt", 0U)) continue;
    course::Attempt so_far{.worlds = one.worlds};
    for (const script::Command& command : one.commands) {
      so_far.checksum = course::checksum_with(part, so_far, command);
      if (so_far.checksum == place.value("checksum", std::string())) return at;
    }
  }
  return 0;
}

// Replays the part up to a place_json(). The record has the student's answers and commands.
void resume(PageSession& session, const Json& place) {
  const gui::LabState& lab = session.lab();
  const bool at_task = place.value("task", false);
  const auto is_behind = [&] {
    return at_task || place.value("asks", false) ||
           session.lesson()->narration_lines.size() < place.value("told", std::size_t{0});
  };
  // A question that was answered for good does not stop the lab, so the student who left it there stays there.
  const auto is_there = [&] {
    return !at_task && lab.question &&
           session.lesson()->narration_lines.size() >= place.value("told", std::size_t{0});
  };
  while (!lab.task && !lab.is_part_over && is_behind() && !is_there() &&
         session.lab_player().continue_lab()) {
  }
  if (at_task && (place.value("acted", false) || !lab.task))
    session.lab_player().look_back(lab.part(), 0, attempt_at(session, place));
  const Json step = place.value("step", Json());
  if (lab.task && step.is_number_unsigned()) session.scrub(step.get<std::size_t>());
}

Json open(PageSession& session, const Json& question) {
  const auto found = course::find_lab(question.at("lab").get<std::string>());
  if (!found) return {{"error", found.error().detail}};
  const auto record = question.value("record", std::string());
  // The lab that is open, which may be someone else's, must not write into the new record.
  session.lab_player().keep_record();
  const std::string file = found->record_name() + ".json";
  if (!record.empty()) page_files()[file] = record;
  const auto opened = session.files().open_lab(found->folder, gui::Stepping::Reader, file);
  if (!opened) return {{"error", opened.error().detail}};
  const std::vector<bool>& done = session.lab().done;
  const auto first_open = static_cast<std::size_t>(std::ranges::find(done, false) - done.begin());
  // A record in which all parts are done names the part after the last.
  if (!session.lab_player().begin_part(question.value("part", first_open)))
    session.lab_player().begin_part(0);
  if (question.contains("resume")) resume(session, question.at("resume"));
  // Only the record is known of an attempt that another release has made, perhaps in another edition.
  const std::size_t left = question.value("left", done.size());
  if (session.lab_player().has_unfinished_attempt(left)) session.lab_player().look_back(left, 0);
  return lab_state_json(session);
}

Json parts_done_json(const course::Lab& lab, const Json& records) {
  const auto bytes = records.value(lab.record_name(), std::string());
  if (bytes.empty()) return Json::array();
  const auto record = course::LabRecord::read(kRecordFile, bytes, lab.record_name());
  const auto progress = course::LabProgress::open(lab.folder);
  if (!record || !progress) return Json::array();
  Json out = Json::array();
  for (const bool is_done : course::parts_done_on_map(*progress, *record)) out.push_back(is_done);
  return out;
}

Json add_record(PageSession& session, const std::string& bytes) {
  const course::LabRecord& own = session.lesson()->engine.record();
  const auto both = course::combine_stored(
      {{kRecordFile, course::to_json({.student = own.student()})}, {"the record", bytes}});
  const auto added = both.and_then([&](const course::RecordText& all) {
    return course::LabRecord::read(kRecordFile, course::to_json(all), session.lab().record_name());
  });
  if (!added) return {{"error", added.error().detail}};
  session.lab_player().add_record(*added);
  return lab_state_json(session);
}

void answer_question(PageSession& session, const std::string& answer) {
  const auto& ask = session.lab().question;
  if (!ask) return;
  if (answer == course::kNoAnswer) {
    session.lab_player().answer_lab(0);
  } else {
    session.lab_player().answer_lab_with_text(answer);
  }
}

}  // namespace

Json lab_answer(PageSession& session, const Json& question) {
  const auto operation = question.value("do", std::string());
  if (operation == "open") return open(session, question);
  if (session.lesson() == nullptr) return nullptr;
  if (operation == "part") session.lab_player().begin_part(question.at("part").get<std::size_t>());
  if (operation == "on") session.lab_player().continue_lab();
  if (operation == "answer") answer_question(session, question.at("words").get<std::string>());
  if (operation == "again") session.lab_player().begin_task_again();
  if (operation == "back") session.lab_player().follow_advice();
  if (operation == "review") {
    session.lab_player().look_back(question.at("part").get<std::size_t>(),
                                   question.at("step").get<std::size_t>());
  }
  if (operation == "hint") session.lab_player().show_hint();
  if (operation == "show") session.lab_player().show_way();
  if (operation == "add") return add_record(session, question.at("record").get<std::string>());
  if (operation == "grade") return grade_json(session);
  if (operation == "record") {
    session.lab_player().keep_record();
    const std::string& file = session.lesson()->engine.record().file();
    return {{"text", page_files().contains(file) ? page_files()[file] : ""}};
  }
  if (operation == "leave") {
    // Steps that are not in the record keep the lab open.
    if (!session.switcher().close_run(session.switcher().current_run().id))
      session.files().begin_again();
    return nullptr;
  }
  return lab_state_json(session);
}

Json combined_records(const Json& question) {
  std::vector<course::StoredRecord> records;
  for (const Json& one : question.at("records"))
    records.push_back({.name = "the record", .bytes = one.get<std::string>(), .is_own = true});
  if (question.contains("file"))
    records.push_back({.name = "the file", .bytes = question.at("file").get<std::string>()});
  auto all = course::combine_stored(records, question.value("student", std::string()));
  if (!all && all.error().code == Errc::InvalidArgument) return {{"refused", all.error().detail}};
  if (!all) return {{"error", all.error().detail}};
  const auto name = question.value("lab", std::string());
  if (!name.empty()) *all = course::only_lab(std::move(*all), name);
  Json out{{"text", course::to_json(*all)}, {"student", all->student}, {"labs", Json::array()}};
  for (const auto& [lab, parts] : all->labs) {
    const auto is_begun = [](const auto& part) { return !part.second.attempts.empty(); };
    if (std::ranges::any_of(parts, is_begun)) out["labs"].push_back(lab);
  }
  if (name.empty()) return out;
  if (const auto lab = course::find_lab(name))
    out["done"] = parts_done_json(*lab, Json::object({{lab->record_name(), out["text"]}}));
  return out;
}

Json tracks_json(const Json& records) {
  Json out = Json::array();
  for (const course::Track& track : course::course_map(course::all_labs())) {
    Json labs = Json::array();
    for (const course::TrackLab& one : track.labs) {
      Json after = Json::array();
      for (const auto& needed : one.needs) after.push_back(text("Lab {}", needed));
      labs.push_back({{"number", one.lab.number},
                      {"name", one.lab.name},
                      {"title", one.title},
                      {"needs", one.needs},
                      {"after", after},
                      {"prerequisites", course::prerequisites_of(one)},
                      {"done", parts_done_json(one.lab, records)}});
    }
    out.push_back({{"name", std::string(track.name)},
                   {"title", std::string(track.title)},
                   {"labs", std::move(labs)}});
  }
  return out;
}

Json labs_json() {
  Json out = Json::array();
  for (const course::Lab& one : course::all_labs()) {
    const std::string title = course::course_map({one}).front().labs.front().title;
    out.push_back({{"number", one.number},
                   {"name", one.name},
                   {"title", title},
                   {"position", text("Lab {}", one.number)}});
  }
  return out;
}

}  // namespace orrery::browser
