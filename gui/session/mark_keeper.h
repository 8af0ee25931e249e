// MarkKeeper makes marks from what is on the screen, and brings that screen back when the user jumps to one.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "gui/scene/actions/context_actions.h"
#include "gui/session/mark_screen.h"
#include "script/console/syntax/command.h"

namespace orrery::gui {

class Controller;

// A front end takes these view actions itself, and passes the others to Presenter::apply():
//   marks edit NAME     ask for a title and a note     marks present   show the Lecture layout
//   marks add           mark_here(), and say so        marks leave     leave it
//   marks menu          list export_choices()          marks export FORM   pdf, svg, png, page or report
inline bool is_mark_action(std::string_view action) {
  return action.starts_with("marks ");
}

// The name of the mark that this line of a scenario makes; empty for any other line.
std::string mark_name_in(const std::string& line);

class MarkKeeper {
 public:
  explicit MarkKeeper(Controller& host) : host_(host) {}

  // Without a source, a mark has only its step.
  void set_view_source(std::function<ShownView()> source) { view_source_ = std::move(source); }
  // Of the panels on screen, the view that the user has last pointed at, or else the one that the headline is about.
  std::string view_to_mark(const std::vector<std::string>& shown, std::string_view touched) const;

  // -- Actions
  // Marks the cursor's step, with the headline as its title. Returns the mark's name, or nothing if that failed.
  std::string mark_here();
  bool rewrite(const std::string& name, const std::string& title, const std::string& note);
  // Makes a mark of each event that Why? lists, and returns to the cursor.
  void keep_answer();

  // -- Menus
  // What can be done with all marks, and then the marks in time order.
  std::vector<scene::Choice> choices() const;
  // The actions of the mark to which this command jumps, or whose row this view action chooses; none for any other.
  std::vector<scene::Choice> choices_of(std::string_view command) const;
  static std::vector<scene::Choice> export_choices();

  // -- For the controller
  // Completes the mark that a `mark` command has just made.
  void follow_mark(const script::Arguments& arguments, const std::string& unused_name);
  // Shows what the mark kept. requires: the cursor has just arrived at it
  void show(const script::TimelineMark& mark);

  // The view of the mark that was shown last, for the front end to put in front. The count grows with each.
  const ShownView& shown_view() const { return shown_view_; }
  std::uint64_t showings() const { return showings_; }

 private:
  Controller& host_;
  std::function<ShownView()> view_source_;
  ShownView shown_view_;
  std::uint64_t showings_ = 0;
};

}  // namespace orrery::gui
