// Picture is a toolkit-independent display list: the shapes to paint and the items that the user can point at.
//
// A view is a function from the current world, the previous world and the available space to a Picture. Painting, hit
// testing, tooltips, text alternatives, keyboard focus and accessible names all come from that one list, so they
// cannot disagree. A draw_ function emits only what is visible. Shapes can belong to named parts, which animation.h
// moves between pictures.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "gui/scene/base/color.h"
#include "gui/scene/base/framing.h"
#include "gui/scene/base/geometry.h"
#include "gui/scene/base/icon.h"

namespace orrery::scene {

// Identifies the object in the world that an item represents, for selection and for the inspector.
struct Ref {
  enum class Kind : std::uint8_t {
    Nothing,
    Member,    // member
    Lane,      // member, text = the lane
    Message,   // text = its id
    Entry,     // member, number = index
    Revision,  // member, number = main, text = key
    Watcher,   // member, text = "s3/0"
    Link,      // text = "n1->n2"
    Client,    // number
    File,      // member, text = path
    Record,    // of the log: member, text = path, number = offset
    Page,      // of the store: member, number
    Step,      // number = position
    Action,    // text
    Lease,     // member, number = id
    Request,   // text = its name in trace, member = its endpoint, number = its entry or 0
  };
  Kind kind = Kind::Nothing;
  std::uint32_t member = 0;
  std::uint64_t number = 0;
  std::string text = {};

  friend bool operator==(const Ref&, const Ref&) = default;
};

enum class Align : std::uint8_t { Left, Centre, Right };
// Where text that does not fit is elided.
enum class Elision : std::uint8_t { Right, Middle };

// A drawing primitive. Later shapes are painted over earlier ones.
struct Shape {
  enum class Kind : std::uint8_t { Box, Round, Ellipse, Line, Text, Arc, Icon };
  Kind kind = Kind::Box;
  Rect at = {};              // Line: from its top left to its bottom right, signs kept
  Color fill = Color::None;  // Words: unused
  Color pen = Color::None;   // Words and Icon: their colour
  double width = 1;          // of the pen
  bool dashed = false;       // the pen
  std::string text = {};     // one vertically centered line, elided to fit; newlines become spaces
  Face face = Face::Normal;
  Align align = Align::Left;
  Elision cut = Elision::Right;
  bool dotted = false;  // the pen, with round dots
  double radius = 4;    // Round: of its corners
  double share = 1;     // Arc: how much of a full turn, from the top
  Icon icon = Icon::None;
  double angle = 0;        // Icon: turned clockwise. units: degrees
  double alpha = 1;        // 0 = not seen
  bool drains = false;     // when animated, the shape that it replaces drains from the top
  double drained = 0;      // how much of it is empty, from the top
  std::int32_t part = -1;  // index into Picture::parts; -1 = none

  friend bool operator==(const Shape&, const Shape&) = default;
};

// A group of shapes that keeps its identity from one picture to the next.
struct ShapeGroup {
  std::string name;
  // Where the group enters from when it is new, or leaves to when it has no shapes left.
  std::optional<Point> elsewhere = {};
  bool quiet = false;  // changes constantly, so changes are not announced
};

// A region that the user can point at and select.
struct Item {
  Rect area = {};
  std::string name = {};  // a full sentence: tool tip, accessible name, text twin
  Ref ref = {};
  std::string command = {};      // what Enter and a double click do; empty = nothing
  Line along = {};               // for a long thin item, the line to hit-test along
  std::string view_action = {};  // for apply_view_action(), on a single click or Enter
  bool is_button = false;        // a single click runs `command`
  // Dragging from an item with `drag` onto one with `drop` applies the view action "DRAG over DROP X", and releasing
  // the button there applies "DRAG to DROP X". X is how far across that item the pointer is, in thousandths.
  std::string drag = {};
  std::string drop = {};
};

// A text box that the view has drawn. When the user clicks it, the host puts a native editor over
// `area` and applies the view action `verb + " " + text` after every edit.
struct TextField {
  Rect area = {};
  std::string verb = {};  // "filter" or "lookup"
  std::string text = {};
  std::string placeholder = {};  // also the editor's accessible name
  bool takes_sentence = false;   // the action is applied on Enter instead, and the text is prose
  bool wants_focus = false;      // the user has asked for it, so the host opens its editor at once
  std::string draft_verb = {};  // of a sentence: if set, it takes the verb's place after every edit
};

struct Picture {
  Size size;  // of the whole picture, not only the visible part
  std::vector<Shape> shapes = {};
  std::vector<Item> items = {};
  std::vector<ShapeGroup> parts = {};
  std::string subtitle = {};  // for the panel's header, beside its title
  std::vector<TextField> fields = {};
  // The view action for each gesture that would change something: "up", "down", "left", "right",
  // "page-up", "page-down", "home", "end", "zoom-in", "zoom-out", "zoom-reset", "delete", and "paste", to which
  // the host appends the clipboard's text. The view supplies them because only it knows how far it can scroll.
  // With "step" or "back", the view takes over that button of the toolbar.
  std::map<std::string, std::string> gestures = {};
  Framing framing = {};  // the host stores it in ViewState::drawn

  void box(const Rect& at, Color fill, Color pen = Color::None);
  void round(const Rect& at, Color fill, Color pen = Color::None, double width = 1,
             double radius = 4);
  void circle(Point centre, double radius, Color fill, Color pen = Color::None, double width = 1);
  void line(Point from, Point to, Color pen, double width = 1, bool dashed = false);
  void text(const Rect& at, const std::string& text, Color pen = Color::Text,
            Face face = Face::Normal, Align align = Align::Left);
  // Adds text that is also an item.
  void say(const Rect& at, const std::string& label, Color pen, Face face = Face::Normal);
  void icon(Icon icon, Point centre, double side, Color pen, double width = 1.6);
  void add(Shape shape);
  void item(Item item) { items.push_back(std::move(item)); }
  // Starts a group. The shapes added next belong to it.
  void begin(ShapeGroup part) { parts.push_back(std::move(part)); }
  // The shapes added next belong to no group, and are never animated.
  void end_part() { begin({.name = {}, .quiet = true}); }

  // A view is empty while the run has nothing of its kind, such as a lease. Its panel is then left out.
  // Nothing may begin another group afterwards.
  void mark_empty() { begin({.name = "empty", .quiet = true}); }
  bool is_empty() const { return !parts.empty() && parts.back().name == "empty"; }

  // The last item that contains the point, or else the last whose line passes near it. Returns -1 if there is none.
  int item_at(Point point) const;
  // The picture as text, one item name per line, for copying and for screen readers.
  std::string text_twin() const;
};

// What changed between two worlds: a glyph and a tint, the same in every view.
enum class ItemChange : std::uint8_t { Same, Added, Changed, Removed };
std::string glyph(ItemChange change);
Color tint(ItemChange change);

template <class T>
ItemChange change_of(const T* before, const T* now) {
  if (before == nullptr) return now == nullptr ? ItemChange::Same : ItemChange::Added;
  if (now == nullptr) return ItemChange::Removed;
  return *before == *now ? ItemChange::Same : ItemChange::Changed;
}

}  // namespace orrery::scene
