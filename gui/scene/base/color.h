// Defines the named colors and text styles that pictures use, and their values in the light and dark themes. Pictures
// never contain RGB values. The hues are safe for color-blind readers, and no meaning depends on hue alone.
//   from: Okabe and Ito, Color Universal Design
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "gui/scene/base/geometry.h"

namespace orrery::scene {

enum class Color : std::uint8_t {
  None,
  Page,    // behind everything
  Card,    // behind things
  Frame,   // around things that must be told apart
  Line,    // hairlines between areas and around cards
  Wire,    // links between members
  Faint,   // grids, gauge grounds
  Text,    // words and strong lines
  Muted,   // secondary text, still with 4.5:1 contrast
  Accent,  // what happens now, what is selected, and links
  OnAccent,
  Warn,
  Good,          // commit bars, and verdicts such as a lab's
  Bad,           // a fault or harm
  AddedTint,     // also the background of good news
  ChangedTint,   // also the background of the current line of code
  RemovedTint,   // also the background of bad news
  SelectedTint,  // the background of what Accent marks
  OnTerm,        // words on a term's fill
  Term0,         // before the first election; the term colors that follow repeat
  Term1,
  Term2,
  Term3,
  Term4,
  Term5,
  Term6,
  Term7,
  Term8,
  CodeKeyword,
  CodeType,
  CodeLiteral,
  Black,  // in both themes, for the nodes of a red-black tree
  OnBlack,
};

inline constexpr std::size_t kColors = static_cast<std::size_t>(Color::OnBlack) + 1;
inline constexpr std::uint64_t kTermColors = 8;

// In Raft views, a pale tint shows the term, whose number is always printed too.
constexpr Color term_color(std::uint64_t term) {
  const std::uint64_t turn = term == 0 ? 0 : 1 + (term - 1) % kTermColors;
  return static_cast<Color>(static_cast<std::uint64_t>(Color::Term0) + turn);
}

enum class Mode : std::uint8_t { Light, Dark };

// 0xAARRGGBB
std::uint32_t colour(Color color, Mode mode);

enum class Face : std::uint8_t {
  // For panels with much content.
  Normal,
  Small,
  Bold,
  Title,
  Mono,
  MonoSmall,
  // The styles of the Story view, the guide and the lecture view, from smallest to largest.
  Label,
  LabelStrong,
  Body,
  BodyMedium,
  BodyStrong,
  Name,      // a member's name
  Sentence,  // narration
  Headline,
  Lead,  // below it
  // For the dense rows of the debugger's views.
  Dense,
  DenseStrong,
  SmallStrong,
  MonoDense,
  MonoStrong,
};

// Each of these styles comes in several sizes, so that a view can be scaled to its panel (fitting.h). The larger
// faces have no names, and follow the named ones.
inline constexpr std::size_t kNamedFaces = static_cast<std::size_t>(Face::MonoStrong) + 1;
inline constexpr std::array kFacePercents{100, 110, 120, 130, 140, 150, 160, 180, 200};
inline constexpr std::size_t kFaces = kNamedFaces * kFacePercents.size();
static_assert(kFaces <= 256);

// requires: `face` has a name, and `size` is an index into kFacePercents
Face enlarged_face(Face face, std::size_t size);

// Inter, else DejaVu Sans; or DejaVu Sans Mono.
struct Font {
  int pixels = 13;   // with the text at 100 %
  int weight = 400;  // as in CSS: 400 = normal, 700 = bold
  bool mono = false;
};

Font type_of(Face face);

}  // namespace orrery::scene
