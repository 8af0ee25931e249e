// Writes grades in the formats that autograders and CI servers read. A lab part is one test, and so is each rule of a
// function or Raft node.
//   from: Gradescope's "Autograder Specifications" (results.json); junit-10.xsd of Jenkins's xUnit plugin
#pragma once

#include <string>
#include <vector>

#include "course/gradebook/class_table.h"

namespace orrery::course {

std::string gradescope_results(const CohortRow& row);

// One test suite for each row. JUnit has no points, so they are the suite's properties.
std::string junit_report(const std::string& title, const std::vector<CohortRow>& rows);

}  // namespace orrery::course
