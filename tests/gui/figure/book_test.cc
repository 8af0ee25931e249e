// Checks the book as a whole, and what only its figures have: diagrams, listings and switches.
#include "gui/session/figure/book.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <regex>
#include <set>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/session/figure/story.h"
#include "platform/files.h"
#include "source_dir.h"
#include "tests/gui/figure/figure_markdown.h"

namespace orrery::gui {
namespace {

using testing::HasSubstr;

std::vector<std::string> chapter_files() {
  std::vector<std::string> out = platform::names_in(book_folder());
  std::erase(out, "README.md");
  return out;
}

// The chapter with the listings that its figures have now.
std::string with_current_listings(std::string_view chapter) {
  std::vector<std::string> out;
  for (const std::string_view paragraph : paragraphs_of_chapter(chapter)) {
    out.emplace_back(paragraph);
    if (!paragraph.starts_with(kStepListing) && !paragraph.starts_with(kSourceListing)) continue;
    const auto current = with_current_listing(paragraph);
    EXPECT_TRUE(current) << current.error().detail;
    if (current) out.back() = *current;
  }
  return joined(out, "\n\n") + "\n";
}

TEST(Book, HasTheListingsOfItsFiguresAsText) {
  for (const std::string& file : chapter_files()) {
    const std::string path = ORRERY_SOURCE_DIR "/docs/book/" + file;
    const std::string chapter = platform::read_file(path).value();
    const std::string current = with_current_listings(chapter);
    if (chapter == current) continue;
    ASSERT_NE(std::getenv("ORRERY_REWRITE"), nullptr)
        << file << " has a stale listing; ORRERY_REWRITE=1 build/bin/figure_test writes it";
    EXPECT_TRUE(platform::write_file(path, current));
  }
}

TEST(Book, TheWindowLeavesOutTheListingsThatItsFiguresShow) {
  for (const std::string& file : chapter_files()) {
    const std::vector<BookBlock> blocks = read_chapter(file).value();
    for (std::size_t at = 1; at < blocks.size(); ++at) {
      const bool follows_figure = blocks[at - 1].kind == BookBlock::Kind::Figure;
      EXPECT_THAT(blocks[at].text, testing::Not(HasSubstr(follows_figure ? "as it ran" : "<!--")))
          << file;
    }
    EXPECT_THAT(blocks.back().text, HasSubstr("[Contents]")) << file;
  }
}

TEST(Book, EachChapterHasAFigureAndQuestionsAndIsInTheContents) {
  const std::string contents = platform::read_file(book_folder() + "/README.md").value();
  ASSERT_FALSE(chapter_files().empty());
  for (const std::string& file : chapter_files()) {
    const std::vector<BookBlock> blocks = read_chapter(file).value();
    EXPECT_GE(std::ranges::count(blocks, BookBlock::Kind::Figure, &BookBlock::kind), 1) << file;
    EXPECT_GE(std::ranges::count(blocks, BookBlock::Kind::Question, &BookBlock::kind), 2) << file;
    EXPECT_THAT(contents, HasSubstr(text("]({})", file)));
  }
}

TEST(Book, NamesOnlyFunctionsThatTheLinkedFileHas) {
  const std::regex link(R"(\[`([\w:]+)`\]\(\.\./\.\./(core/[^)]+)\))");
  for (const std::string& file : chapter_files()) {
    const std::string chapter = platform::read_file(book_folder() + "/" + file).value();
    for (std::sregex_iterator at(chapter.begin(), chapter.end(), link), end; at != end; ++at) {
      const std::string source =
          platform::read_file(ORRERY_SOURCE_DIR "/" + (*at)[2].str()).value_or("");
      EXPECT_NE(source.find((*at)[1].str()), std::string::npos) << file << ": " << at->str();
    }
  }
}

TEST(Book, HasTheSectionThatEachSourceFileLeadsTo) {
  std::set<std::string_view> sections;
  for (const debugger::EmbeddedSource& source : debugger::embedded_sources())
    sections.insert(section_about(source.path));
  sections.erase("");
  EXPECT_GT(sections.size(), 20U);
  for (const std::string_view section : sections) {
    const std::size_t mark = section.find('#');
    const std::vector<BookBlock> blocks = read_chapter(section.substr(0, mark)).value();
    EXPECT_EQ(std::ranges::count(blocks, section.substr(mark + 1), &BookBlock::anchor), 1)
        << section;
  }
}

TEST(Book, KnowsTheFunctionOfEachExercise) {
  std::set<int> labs;
  for (const debugger::ExerciseFunction& function : debugger::exercise_functions())
    labs.insert(lab_solved_by(function.name));
  for (const std::string& lab : platform::names_in(ORRERY_SOURCE_DIR "/labs")) {
    for (const std::string& name :
         platform::names_in(text("{}/labs/{}/hand-out", ORRERY_SOURCE_DIR, lab)))
      EXPECT_TRUE(!name.ends_with(".cc") || labs.contains(std::stoi(lab))) << lab << "/" << name;
  }
}

Result<Figure> figure_with(const std::string& lines) {
  return parse_figure("own.figure",
                      "start\n  cluster 1\n  settle\n  draw keys\nstep Put\n  put a 1\n" + lines)
      .and_then(Figure::open)
      .and_then([](Figure figure) { return figure.use(0).transform([&] { return figure; }); });
}

TEST(Listing, ShowsTheLinesThatRanWithTheirValues) {
  const Figure figure = figure_with("  code Store::end_write\n").value();
  const std::vector<FigurePane> panes = figure.draw(kStillWidth);
  ASSERT_EQ(panes.size(), 2U);
  EXPECT_THAT(panes[0].picture.text_twin(), HasSubstr("a = 1"));
  EXPECT_THAT(panes[1].picture.text_twin(), HasSubstr("1 \u2192 2"));
  EXPECT_LT(figure.debugged_step(), figure.run().timeline().position());
}

TEST(Listing, FailsIfItIsStaleOrDidNotRun) {
  EXPECT_THAT(figure_with("  code no_such_function\n").error().detail, HasSubstr("no function"));
  EXPECT_THAT(figure_with("  code Store::end_write at gone\n").error().detail,
              HasSubstr("with the text"));
  EXPECT_THAT(figure_with("  code Store::delete_key\n").error().detail, HasSubstr("did not run"));
  EXPECT_THAT(figure_with("  code Store::end_write twice\n").error().detail,
              HasSubstr("expected `code"));
  EXPECT_THAT(figure_with("  draw nothing\n").error().detail, HasSubstr("expected one of logs"));
}

TEST(Listing, OfASolutionIsFoldedUntilTheReaderAsks) {
  Figure figure = figure_with("  code maybe_commit\n").value();
  const scene::Picture folded = figure.draw(kStillWidth).back().picture;
  EXPECT_THAT(folded.text_twin(), HasSubstr("solves the exercise of lab 5"));
  ASSERT_TRUE(figure.click(1, folded.items.front()));
  EXPECT_THAT(figure.draw(kStillWidth).back().picture.text_twin(), HasSubstr("commit_to"));
}

constexpr const char* kChosenCommit =
    "  code maybe_commit at commit_to => committed {committed}\n"
    "    line const Term entry_term => {entry_term}\n"
    "    line entry_term !=\n";

TEST(Listing, HasOnlyTheChosenStatementsAndValuesEvenOfASolution) {
  const Figure figure = figure_with(kChosenCommit).value();
  EXPECT_EQ(listing_as_markdown(figure.listings().at(0)),
            "```cpp\n// maybe_commit in replication.cc, as it ran on n1\n"
            "const Term entry_term = raft.log.term_or_zero(on_majority);  // 2\n"
            "if (entry_term != raft.term) return false;\n"
            "raft.log.commit_to(on_majority);" +
                std::string(29, ' ') + "// \u25c0 committed 2 \u2192 3\n```");
  EXPECT_THAT(figure.draw(kStillWidth).back().picture.text_twin(), HasSubstr("entry_term"));
}

TEST(Listing, SaysWhatCouldBeChosen) {
  EXPECT_THAT(figure_with("  line commit_to\n").error().detail, HasSubstr("needs `code` or `bug`"));
  EXPECT_THAT(figure_with("  code maybe_commit\n  line gone\n").error().detail,
              testing::AllOf(HasSubstr("own.figure:8"), HasSubstr("commit_to")));
  EXPECT_THAT(figure_with("  code maybe_commit at commit_to => {gone}\n").error().detail,
              HasSubstr("on_majority = 3"));
  EXPECT_THAT(figure_with("  code maybe_commit => {\n").error().detail, HasSubstr("expected }"));
}

TEST(Listing, FoldsToItsLitStatementOnAPhone) {
  Figure figure = figure_with(kChosenCommit).value();
  const scene::Picture folded = figure.draw(350).back().picture;
  EXPECT_THAT(folded.text_twin(),
              testing::AllOf(HasSubstr("commit_to"), testing::Not(HasSubstr("entry_term"))));
  ASSERT_TRUE(figure.click(1, folded.items.front()));
  EXPECT_THAT(figure.draw(350).back().picture.text_twin(), HasSubstr("entry_term"));
}

TEST(Listing, StaysInSightWithoutItsRunInAStepThatHasNone) {
  Figure figure = open_story(book_folder() + "/../figures/book/handover.figure").value();
  for (std::size_t step = 0; step < figure.controls().size(); ++step) {
    if (figure.controls()[step].label.contains("Scan") ||
        figure.controls()[step].label.contains("k = c")) {
      ASSERT_TRUE(figure.use(figure.controls()[step].index, 0));
    }
  }
  ASSERT_TRUE(figure.listings().empty());
  const FigurePane pane = figure.draw(900).back();
  EXPECT_THAT(pane.picture.text_twin(),
              testing::AllOf(HasSubstr("from an earlier step"), HasSubstr("read_history")));
  EXPECT_TRUE(std::ranges::none_of(pane.code, &CodePaneRow::has_run));
}

TEST(Listing, OfTheLongestCallBeginsWhereTheFunctionHasWorkToDo) {
  const auto listing_of = [](const std::string& code) {
    return figure_with("  cluster 3\n  put a 1\n  settle\n  code maybe_commit" + code)
        .value()
        .listings()
        .at(0);
  };
  const FigureListing commits = listing_of(" at commit_to\n");
  const FigureListing longest = listing_of(" longest\n");
  EXPECT_EQ(longest.step, commits.step);
  EXPECT_LT(longest.place.line, commits.place.line);
}

TEST(Diagram, KeepsItsPartiesAndBandsInPlace) {
  Figure figure = open_story(book_folder() + "/../figures/book/put-propose.figure").value();
  const auto places = [&] {
    std::vector<scene::Rect> out;
    const scene::Picture picture = figure.draw(1'046).front().picture;
    for (const scene::Shape& shape : picture.shapes) {
      if (shape.text == "n3" || shape.text == "entry 4") out.push_back(shape.at);
    }
    return out;
  };
  const std::vector<scene::Rect> opening = places();
  ASSERT_EQ(opening.size(), 2U);
  for (const FigureControl& step : figure.controls()) {
    ASSERT_TRUE(figure.use(step.index));
    EXPECT_EQ(places(), opening) << step.label;
  }
}

TEST(Diagram, ReadsItsMomentsInTheirOrderAtAnyWidth) {
  Figure figure = open_story(book_folder() + "/../figures/book/handover.figure").value();
  const std::size_t rule = figure.controls().size() - 1;
  ASSERT_TRUE(figure.use(rule - 1) && figure.use(rule));
  for (const double width : {340, 700, 1'046}) {
    std::map<std::string, scene::Point> first;
    const scene::Picture picture = figure.draw(width).front().picture;
    for (const scene::Shape& shape : picture.shapes)
      first.try_emplace(shape.text, shape.at.centre());
    const scene::Point move = first.at("move");
    const scene::Point notify = first.at("notify");
    const bool is_in_later_row = move.y() > notify.y();
    EXPECT_TRUE(move.x() > notify.x() || is_in_later_row) << width;
    EXPECT_TRUE(width < 1'000 || !is_in_later_row) << width;
  }
}

TEST(Listing, SummarizesATableByItsFirstSlots) {
  const Figure figure = figure_with("  code Backend::put\n").value();
  EXPECT_THAT(figure.draw(kStillWidth).back().picture.text_twin(),
              testing::Not(HasSubstr("10 items")));
}

TEST(Switch, ReplaysTheSameStepWithoutTheRule) {
  Figure figure = open_story(book_folder() + "/../figures/book/handover.figure").value();
  const std::size_t rule = figure.controls().size() - 1;
  ASSERT_TRUE(figure.use(rule - 1));
  EXPECT_TRUE(figure.run().holds({"test", 1, "violations() == 0"}).value());
  ASSERT_TRUE(figure.use(rule));
  EXPECT_TRUE(figure.controls()[rule - 1].is_current);
  EXPECT_FALSE(figure.controls()[rule].is_current);
  EXPECT_TRUE(figure.run().holds({"test", 1, "violations() > 0"}).value());
}

}  // namespace
}  // namespace orrery::gui
