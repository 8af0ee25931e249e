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
#include "gui/scene/base/geometry.h"
#include "gui/scene/base/icon.h"

namespace orrery::scene {

// What a thing on the screen stands for; what the inspector shows.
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
  };
  Kind kind = Kind::Nothing;
  std::uint32_t member = 0;
  std::uint64_t number = 0;
  std::string text = {};

  friend bool operator==(const Ref&, const Ref&) = default;
};

enum class Align : std::uint8_t { Left, Centre, Right };
// Where words that do not fit are cut.
enum class Elision : std::uint8_t { Right, Middle };

// What is painted; shapes lie over those before them.
struct Shape {
  enum class Kind : std::uint8_t { Box, Round, Ellipse, Line, Words, Arc, Icon };
  Kind kind = Kind::Box;
  Rect at = {};              // Line: from its top left to its bottom right, signs kept
  Color fill = Color::None;  // Words: unused
  Color pen = Color::None;   // Words and Icon: their colour
  double width = 1;          // of the pen
  bool dashed = false;       // the pen
  bool hatched = false;      // over the fill
  std::string words =
      {};  // one line in the middle of its height, cut to fit; a line's end in it is a blank
  Face face = Face::Normal;
  Align align = Align::Left;
  Elision cut = Elision::Right;
  bool dotted = false;  // the pen, with round dots
  double radius = 4;    // Round: of its corners
  double share = 1;     // Arc: how much of a full turn, from the top
  Icon icon = Icon::None;
  double angle = 0;        // Icon: turned clockwise. units: degrees
  double alpha = 1;        // 0 = not seen
  bool drains = false;     // in motion, what it takes the place of empties from the top
  double drained = 0;      // how much of it is empty, from the top
  std::int32_t part = -1;  // of Picture::parts; -1 = of none

  friend bool operator==(const Shape&, const Shape&) = default;
};

// Shapes that are one thing from one picture to the next.
struct ShapeGroup {
  std::string name;
  // Where it comes from, if it is new; where it has gone, if nothing is drawn of it any more.
  std::optional<Point> elsewhere = {};
  bool quiet = false;  // changes constantly, so changes are not announced
};

// Something that can be pointed at.
struct Item {
  Rect area = {};
  std::string name = {};  // a full sentence: tool tip, accessible name, text twin
  Ref ref = {};
  std::string command = {};      // what Enter and a double click do; empty = nothing
  std::string with_shift = {};   // with on_press: instead of it while Shift is held
  bool on_press = false;         // painting: a press, or dragging over it, does it
  Line along = {};               // a thing that is long and thin can be pointed at everywhere
  std::string view_action = {};  // for apply_view_action(), on a single click or Enter
  bool is_button = false;        // a single click runs `command`
};

// A text box that the view has drawn. When the user clicks it, the host puts a native editor over
// `area` and applies the view action `verb + " " + text` after every edit.
struct TextField {
  Rect area = {};
  std::string verb = {};  // "filter" or "lookup"
  std::string text = {};
  std::string placeholder = {};  // also the editor's accessible name
};

struct Picture {
  Size size;  // of the whole, not only of what was made
  std::vector<Shape> shapes = {};
  std::vector<Item> items = {};
  std::vector<ShapeGroup> parts = {};
  std::string subtitle = {};  // for the panel's header, beside its title
  std::vector<TextField> fields = {};
  // The view action for each gesture that would change something: "up", "down", "left", "right",
  // "page-up", "page-down", "home", "end", "zoom-in", "zoom-out" and "zoom-reset". The view supplies
  // them because only it knows how far it can scroll.
  std::map<std::string, std::string> gestures = {};

  void box(const Rect& at, Color fill, Color pen = Color::None);
  void round(const Rect& at, Color fill, Color pen = Color::None, double width = 1,
             double radius = 4);
  void circle(Point centre, double radius, Color fill, Color pen = Color::None, double width = 1);
  void line(Point from, Point to, Color pen, double width = 1, bool dashed = false);
  void words(const Rect& at, const std::string& words, Color pen = Color::Text,
             Face face = Face::Normal, Align align = Align::Left);
  // Words that are a thing to point at, too.
  void say(const Rect& at, const std::string& said, Color pen, Face face = Face::Normal);
  void icon(Icon icon, Point centre, double side, Color pen, double width = 1.6);
  void add(Shape shape);
  void item(Item item) { items.push_back(std::move(item)); }
  // What is added from here on belongs to it.
  void begin(ShapeGroup part) { parts.push_back(std::move(part)); }

  // The last item whose area holds the point, else the last that passes by it; -1 = none.
  int item_at(Point point) const;
  // Every item's name, a line each: what Ctrl-C copies and what a screen reader reads.
  std::string text_twin() const;
};

// What changed between two worlds: a glyph and a tint, the same in every view.
enum class Change : std::uint8_t { Same, Added, Changed, Removed };
std::string glyph(Change change);
// "+ hello"; what is the same has none.
std::string with_glyph(Change change, const std::string& words);
Color tint(Change change);

template <class T>
Change change_of(const T* before, const T* now) {
  if (before == nullptr) return now == nullptr ? Change::Same : Change::Added;
  if (now == nullptr) return Change::Removed;
  return *before == *now ? Change::Same : Change::Changed;
}

}  // namespace orrery::scene
