// Presenter plays a run's marks in the Lecture layout, for both front ends. It shows the current mark as a slide, and
// the row of marks below it. While the presenter tries something, the usual controls take the slide's place.
//   marks next       play on to the next mark        marks try      bring back the usual controls
//   marks previous   go back by a mark, or return to the current one after stepping or trying
//   marks go NAME    show this mark                  marks step     one step, with the slide's view
//   marks tick       the next stop, while is_playing(); the front end applies it after kMarkTickMillis
//   marks start, stop   the front end has entered or left the Lecture layout
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "gui/session/mark_screen.h"
#include "gui/session/open_run.h"
#include "script/console/syntax/command.h"

namespace orrery::gui {

class Controller;

inline constexpr std::string_view kSlidePanel = "slide";
inline constexpr std::string_view kMarkRowPanel = "mark-row";
inline constexpr int kMarkTickMillis = 350;

class Presenter {
 public:
  explicit Presenter(Controller& host) : host_(host) {}

  // Unknown actions change nothing.
  void apply(std::string_view action);

  // Whether the Lecture layout is shown and has marks to play. Otherwise it shows the cluster, or a lab.
  bool is_presenting() const;
  bool shows_slide() const { return is_presenting() && !is_trying_; }
  bool is_playing() const { return is_presenting() && !stops_.empty(); }
  // The view of the current mark. requires: is_presenting()
  ShownView slide_view() const;

  // Both are empty unless is_presenting().
  scene::Picture draw_slide(const scene::Scene& scene) const;
  scene::Picture draw_row(const scene::Scene& scene) const;

  // The cursor has come to this mark, by any route.
  void arrive_at(const std::string& name);
  // The mark whose screen is shown; empty if the cursor has moved since.
  std::string shown_mark() const;
  // A run has been opened. In a lecture, a mark at its cursor is the slide at which it was left.
  void resume();

  // Whatever is tried in a lecture runs on a branch. If what comes next could change the lesson's own, these start one.
  void prepare_for(const script::Command& command);
  void prepare_for_edit();

 private:
  std::size_t current_index(const std::vector<script::TimelineMark>& marks) const;
  bool is_at_mark() const;
  bool is_on_lesson() const;
  void leave_lesson(std::size_t fork);
  void start();
  void stop();
  void go_to(const std::string& name);
  void play_to(const script::TimelineMark& mark);
  void next();
  void previous();
  void tick();

  Controller& host_;
  bool is_in_lecture_ = false;
  bool is_trying_ = false;
  RunId run_ = 0;
  std::string current_;              // the mark that is shown, or that is being played to
  std::size_t lesson_branches_ = 0;  // those that the run had then; later ones are experiments
  std::vector<std::size_t> stops_;   // on the way to it, the next one last
};

}  // namespace orrery::gui
