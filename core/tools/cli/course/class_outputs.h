// Reads a class's submissions and writes its grade files, for one lab or for several.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "cli/commands.h"
#include "course/authoring/zip_writer.h"
#include "course/gradebook/class_table.h"
#include "course/gradebook/plagiarism.h"
#include "course/gradebook/submissions.h"
#include "course/lab_catalog.h"

namespace orrery::cli {

// Reads what --class names. Errors: it does not exist, or holds no submission.
Result<course::Download> class_download(const GradeOptions& options,
                                        const std::vector<course::Lab>& labs,
                                        const course::ExpectedWork& expected);
std::vector<course::Owner> owners_of(const std::vector<course::StudentSubmission>& students);
std::vector<course::SimilarSubmissions> similar_work(const course::Lab& lab,
                                                     const std::vector<course::CohortRow>& rows);

struct ClassOutputs {
  std::string title;
  std::string csv;
  std::string more_html;  // follows the table of grades in the report
  std::string summary;    // follows it on the terminal
};

// Writes the requested files, prints the grades and returns the exit status. requires: a row for each student
int write_class_outputs(const GradeOptions& options, const course::Download& download,
                        const std::vector<course::CohortRow>& rows, const ClassOutputs& outputs);

// Skips the files that were not asked for.
Result<void> write_requested(
    const std::vector<std::pair<platform::OutputFile, std::string>>& files);
// File names and compiler messages come from students, and a terminal would obey escape sequences in them.
std::string without_controls(std::string text);

}  // namespace orrery::cli
