#include "course/gradebook/test_reports.h"

#include <algorithm>

#include "base/json.h"
#include "base/strings/markup.h"
#include "base/text.h"

namespace orrery::course {

namespace {

std::vector<CohortCheck> tests_of(const CohortRow& row) {
  std::vector<CohortCheck> out;
  for (std::size_t i = 0; i < row.parts.size(); ++i) {
    const CohortPart& part = row.parts[i];
    for (CohortCheck check : part.checks) {
      check.name = text("{}: {}", part.function, check.name);
      out.push_back(std::move(check));
    }
    if (!part.checks.empty()) continue;
    out.push_back({.name = part.function.empty() ? text("Part {}", i + 1) : part.function,
                   .points = part.points,
                   .max_points = part.max_points,
                   .why = part.lost});
  }
  return out;
}

std::string summary_of(const CohortRow& row) {
  const std::string first =
      row.error.empty() ? text("{} of {} points", row.points(), row.max_points()) : row.error;
  return text("{}\n{}", first, row.notes);
}

std::string junit_suite(const std::string& title, const CohortRow& row) {
  const std::string suite = xml_text(text("{} ({})", title, row.name));
  const std::vector<CohortCheck> tests = tests_of(row);
  std::string cases;
  std::size_t failures = 0;
  for (const CohortCheck& test : tests) {
    cases += text(R"(    <testcase classname="{}" name="{}")", suite, xml_text(test.name));
    if (test.points == test.max_points) {
      cases += "/>\n";
      continue;
    }
    ++failures;
    cases += text(">\n      <failure message=\"{} of {} points\">{}</failure>\n    </testcase>\n",
                  test.points, test.max_points, xml_text(test.why));
  }
  const std::size_t errors = row.error.empty() ? 0 : 1;
  if (errors > 0) {
    cases += text(
        "    <testcase classname=\"{}\" name=\"Submission\">\n"
        "      <error message=\"It could not be graded\">{}</error>\n    </testcase>\n",
        suite, xml_text(row.error));
  }
  return text(
      "  <testsuite name=\"{}\" tests=\"{}\" failures=\"{}\" errors=\"{}\">\n"
      "    <properties>\n"
      "      <property name=\"points\" value=\"{}\"/>\n"
      "      <property name=\"of\" value=\"{}\"/>\n"
      "    </properties>\n{}"
      "    <system-out>{}</system-out>\n"
      "  </testsuite>\n",
      suite, tests.size() + errors, failures, errors, row.points(), row.max_points(), cases,
      xml_text(summary_of(row)));
}

}  // namespace

std::string gradescope_results(const CohortRow& row) {
  Json tests = Json::array();
  for (const CohortCheck& test : tests_of(row)) {
    tests.push_back({{"name", test.name},
                     {"score", test.points},
                     {"max_score", test.max_points},
                     {"status", test.points == test.max_points ? "passed" : "failed"},
                     {"output", test.why}});
  }
  // The formats keep Gradescope from rendering a student's text as HTML.
  const Json results{{"score", row.points()},      {"output", summary_of(row)},
                     {"output_format", "text"},    {"test_output_format", "text"},
                     {"test_name_format", "text"}, {"tests", tests}};
  return results.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

std::string junit_report(const std::string& title, const std::vector<CohortRow>& rows) {
  std::string out = text("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"{}\">\n",
                         xml_text(title));
  for (const CohortRow& row : rows) out += junit_suite(title, row);
  return out + "</testsuites>\n";
}

}  // namespace orrery::course
