#include "gui/scene/base/color.h"

#include <array>

namespace orrery::scene {
namespace {

struct ColorRow {
  std::uint32_t light;
  std::uint32_t dark;
};

// In the order of the Color enum.
constexpr std::array<ColorRow, kColors> kColorTable{{
    {0x00000000, 0x00000000},  // None
    {0xfff6f7f9, 0xff14171b},  // Page
    {0xffffffff, 0xff1e2329},  // Card
    {0xff8a929c, 0xff6f7a87},  // Frame
    {0xffd5dae1, 0xff3b444f},  // Line
    {0xffc3cad4, 0xff4a5563},  // Wire
    {0xffebeef2, 0xff2a3038},  // Faint
    {0xff1b1f24, 0xffedf0f3},  // Text
    {0xff565f6b, 0xffaab4c0},  // Muted
    {0xff0072b2, 0xff56b4e9},  // Accent
    {0xffffffff, 0xff10151a},  // OnAccent
    {0xffb34700, 0xffe69f00},  // Warn
    {0xff007a5a, 0xff3ccb9b},  // Good
    {0xffc24a00, 0xffff9a5c},  // Bad
    {0xffdff3ec, 0xff173d31},  // AddedTint
    {0xfffff3cf, 0xff463b14},  // ChangedTint
    {0xfffde8da, 0xff4a2a17},  // RemovedTint
    {0xffe2effa, 0xff1d3a4d},  // SelectedTint
    {0xff1b1f24, 0xffedf0f3},  // OnTerm
    {0xffeceef0, 0xff33383f},  // Term0
    {0xffdcecea, 0xff23403f},  // Term1
    {0xfff1ecdb, 0xff423c27},  // Term2
    {0xffe7e3f5, 0xff3a3555},  // Term3
    {0xffe4efd5, 0xff31412a},  // Term4
    {0xfff5e1ee, 0xff4a3045},  // Term5
    {0xfff7f0c4, 0xff403d18},  // Term6
    {0xffdde3ea, 0xff323c49},  // Term7
    {0xffeadfd6, 0xff463a33},  // Term8
    {0xff7a32b0, 0xffd2a8ff},  // CodeKeyword
    {0xff00695c, 0xff6fd6c2},  // CodeType
    {0xff8a4b00, 0xffe8bd7a},  // CodeLiteral
    {0xff2f353d, 0xff07090b},  // Black
    {0xfff3f5f7, 0xffedf0f3},  // OnBlack
}};

// In the order of Face.
constexpr std::array<Font, kNamedFaces> kFaceTable{{
    {13, 400},        // Normal
    {11, 400},        // Small
    {13, 700},        // Bold
    {16, 700},        // Title
    {13, 400, true},  // Mono
    {11, 400, true},  // MonoSmall
    {13, 400},        // Label
    {13, 600},        // LabelStrong
    {15, 400},        // Body
    {15, 500},        // BodyMedium
    {15, 600},        // BodyStrong
    {18, 700},        // Name
    {20, 600},        // Sentence
    {34, 700},        // Headline
    {18, 400},        // Lead
    {12, 400},        // Dense
    {12, 600},        // DenseStrong
    {11, 600},        // SmallStrong
    {12, 400, true},  // MonoDense
    {12, 700, true},  // MonoStrong
}};

}  // namespace

std::uint32_t colour(Color color, Mode mode) {
  const ColorRow& row = kColorTable[static_cast<std::size_t>(color)];
  return mode == Mode::Light ? row.light : row.dark;
}

Face enlarged_face(Face face, std::size_t size) {
  return static_cast<Face>(static_cast<std::size_t>(face) + size * kNamedFaces);
}

Font type_of(Face face) {
  Font out = kFaceTable[static_cast<std::size_t>(face) % kNamedFaces];
  out.pixels = out.pixels * kFacePercents[static_cast<std::size_t>(face) / kNamedFaces] / 100;
  return out;
}

}  // namespace orrery::scene
