#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "gui/scene/real_etcd/divergence_picture.h"

namespace orrery::scene {
namespace {

using testing::Contains;

diagnose::ComparedLog log_in(const std::string& path, const std::string& third) {
  return {.name = "n1",
          .path = path,
          .cells = {{.entry = Index(2), .term = Term(1), .summary = ""},
                    {.entry = Index(3), .term = Term(2), .summary = third}},
          .end = "committed to 3"};
}

std::vector<std::string> texts_of(const diagnose::LogComparison& logs) {
  const Picture picture = draw_diverged(logs, Metrics{}, {1000, 400});
  std::vector<std::string> out;
  for (const Shape& shape : picture.shapes) {
    if (shape.kind == Shape::Kind::Text) out.push_back(shape.text);
  }
  return out;
}

TEST(DivergencePicture, ShowsEachMembersRequestAtTheFirstEntryWhereTheLogsDiverge) {
  const auto texts = texts_of({.parting = Index(3),
                               .members = {log_in("/var/lib/infra1", "puts \"a\""),
                                           log_in("/var/lib/infra2", "puts \"b\"")}});

  for (const char* one : {"the logs diverge here", "puts \"a\"", "puts \"b\"", "2"}) {
    EXPECT_THAT(texts, Contains(one));
  }
}

TEST(DivergencePicture, LabelsEachDataDirectoryWithItsShortestDistinctPathSuffix) {
  const auto apart =
      texts_of({.parting = Index(3),
                .members = {log_in("/var/lib/infra1", "x"), log_in("/var/lib/infra2", "y")}});
  EXPECT_THAT(apart, Contains("infra1"));
  EXPECT_THAT(apart, Contains("infra2"));

  const auto alike = texts_of(
      {.parting = Index(3), .members = {log_in("/host1/data", "x"), log_in("/host2/data/", "y")}});
  EXPECT_THAT(alike, Contains("host1/data"));
  EXPECT_THAT(alike, Contains("host2/data"));
}

}  // namespace
}  // namespace orrery::scene
