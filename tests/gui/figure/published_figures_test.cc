// Checks every figure in docs/figures: its captions are true, it holds still on one screen, and its still is current.
// ORRERY_REWRITE=1 writes the stills, and ORRERY_PRINT_STEPS=1 prints each caption with its listings.
#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <utility>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "gui/scene/base/picture_svg.h"
#include "gui/scene/base/word_wrap.h"
#include "platform/files.h"
#include "source_dir.h"
#include "tests/gui/figure/figure_check.h"
#include "tests/gui/figure/figure_markdown.h"
#include "tests/gui/figure/figure_still.h"
#include "tests/gui/scene/legibility_check.h"

namespace orrery::gui {
namespace {

constexpr std::uintmax_t kMaxBytesOfStills = 6'000'000;

std::string figure_path(const std::string& name) {
  return ORRERY_SOURCE_DIR "/docs/figures/" + name;
}

// Relative to docs/figures, without the extension.
std::vector<std::string> figure_files(std::string_view extension) {
  std::vector<std::string> out;
  std::error_code error;
  const std::string folder = figure_path("");
  for (const auto& entry : std::filesystem::recursive_directory_iterator(folder, error)) {
    const std::string name = entry.path().string().substr(folder.size());
    if (name.ends_with(extension)) out.push_back(name.substr(0, name.size() - extension.size()));
  }
  std::ranges::sort(out);
  return out;
}

void expect_readable(const FigureListing& listing) {
  EXPECT_LE(listing.rows.size(), 12U) << listing.function << " is too long; choose with `line`";
  for (const ListedStatement& row : listing.rows) {
    EXPECT_THAT(row.statement.code, testing::Not(testing::ContainsRegex(
                                        "SafetyRule|has_bug|release_does|guards|without_rule")));
    EXPECT_THAT(row.statement.comment, testing::Not(testing::ContainsRegex("[0-9]{7}|unknown")));
    if (row.look != ListedStatement::Look::Lit) continue;
    EXPECT_THAT(
        row.statement.code,
        testing::Not(testing::ContainsRegex(R"(^(return( true| out| \{\})?;|check\(|\}$))")))
        << listing.function << " lights a line that does no work; name another with `at`";
  }
}

void expect_each_step_to_show_something(const Figure& figure) {
  std::string before;
  bool shows_switch = false;
  for (const FigureFrame& frame : figure.frames()) {
    if (frame.caption == figure.caption()) before.clear();  // the start, with the switch off
    std::string drawn;
    for (const scene::Diagram& one : frame.diagrams) drawn += scene::diagram_text(one);
    EXPECT_TRUE(std::exchange(before, drawn) != drawn || !frame.listings.empty())
        << "this step repeats the drawing before it, and has no listing: " << frame.caption;
    for (const FigureListing& listing : frame.listings) {
      expect_readable(listing);
      if (std::getenv("ORRERY_PRINT_STEPS") != nullptr)
        std::cout << frame.caption << '\n' << listing_as_markdown(listing) << '\n';
      for (const ListedStatement& row : listing.rows)
        shows_switch = shows_switch || row.statement.edit != plain_code::Statement::Edit::Kept;
    }
  }
  EXPECT_TRUE(shows_switch || figure.definition().rule.empty())
      << "the switch changes no visible line";
}

// In pixels: a figure's width, and the height that is left below its buttons.
struct FigureScreen {
  double width = 0;
  double height = 0;
};

constexpr FigureScreen kLaptopScreen{1'046, 620};  // 1366x768, with the site's header and rail
constexpr FigureScreen kPhoneScreen{350, 440};     // 360x640, with four rows of buttons

// Of panes that fill each row from the left.
double height_of_panes(const std::vector<FigurePane>& panes, double width) {
  double height = 0;
  double left = 0;
  for (const FigurePane& pane : panes) {
    if (left == 0) height += pane.picture.size.height();
    left += pane.picture.size.width() + kPaneGap;
    if (left >= width) left = 0;
  }
  return height;
}

// On a phone, the code comes before the drawings, which may need scrolling.
void expect_to_hold_still(const Figure& figure, FigureScreen screen) {
  const scene::Metrics metrics{.measurer = &scene::svg_measurer()};
  const double titles = figure.definition().sides.empty() ? 0 : 28;
  std::vector<FigureFrame> frames = figure.frames();
  frames.emplace_back();
  const double first = height_of_panes(figure.draw(screen.width, metrics), screen.width);
  for (const FigureFrame& frame : figure.frames()) {
    frames.back() = frame;
    const std::vector<FigurePane> panes = lay_out_frame(frames, "", false, screen.width, metrics);
    ASSERT_EQ(height_of_panes(panes, screen.width), first) << frame.caption;
    EXPECT_EQ(scene::LegibilityCheck(panes.front().picture, *metrics.measurer).elided(),
              scene::Flaws())
        << "at a width of " << screen.width;
    const double code = panes.back().code.empty() ? 0 : panes.back().picture.size.height();
    const auto lines = scene::wrapped(*metrics.measurer, frame.caption, scene::Face::BodyMedium,
                                      screen.width - 32);
    const double caption = 16 + 21 * static_cast<double>(lines.size());
    ASSERT_LE(caption + (is_code_folded_at(screen.width, metrics) ? code : titles + first),
              screen.height)
        << "at a width of " << screen.width << ", this step leaves the screen: " << frame.caption;
  }
}

class PublishedFigure : public testing::TestWithParam<std::string> {};

TEST_P(PublishedFigure, IsTrueAndHasACurrentStill) {
  const std::string path = figure_path(GetParam());
  const auto figure = platform::read_file(path + ".figure")
                          .and_then([&](const std::string& contents) {
                            return parse_figure(path + ".figure", contents);
                          })
                          .and_then(Figure::open);
  ASSERT_TRUE(figure) << figure.error().detail;
  for (const std::string& problem : problems_of(*figure)) ADD_FAILURE() << problem;
  if (figure->definition().views.empty()) {
    expect_each_step_to_show_something(*figure);
    expect_to_hold_still(*figure, kLaptopScreen);
    expect_to_hold_still(*figure, kPhoneScreen);
  }
  const std::string still = still_of(*figure);
  if (platform::read_file(path + ".svg").value_or("") == still) return;
  ASSERT_NE(std::getenv("ORRERY_REWRITE"), nullptr)
      << path << ".svg is stale; ORRERY_REWRITE=1 build/bin/figure_test writes it";
  EXPECT_TRUE(platform::write_file(path + ".svg", still));
}

INSTANTIATE_TEST_SUITE_P(Docs, PublishedFigure, testing::ValuesIn(figure_files(".figure")),
                         [](const auto& one) {
                           std::string name = one.param;
                           std::ranges::replace_if(
                               name, [](unsigned char c) { return std::isalnum(c) == 0; }, '_');
                           return name;
                         });
GTEST_ALLOW_UNINSTANTIATED_PARAMETERIZED_TEST(PublishedFigure);

TEST(PublishedStills, HaveDefinitionsAndStaySmall) {
  std::uintmax_t bytes = 0;
  for (const std::string& name : figure_files(".svg")) {
    EXPECT_TRUE(platform::file_exists(figure_path(name + ".figure")))
        << name << ".svg is left over";
    bytes += std::filesystem::file_size(figure_path(name + ".svg"));
  }
  EXPECT_LE(bytes, kMaxBytesOfStills);
}

}  // namespace
}  // namespace orrery::gui
