// Exports a class's points in the import formats of Moodle and Canvas.
//
// A student is identified by the platform's ID if the files came from the platform, and otherwise by the email
// address or student number in the record. Empty cells are unsafe: an import may clear earlier points or assign the
// row to the student above. Students who cannot be identified, or whose missing points need a teacher's attention,
// are therefore left out of the file and listed separately.
//   from: Moodle mod/assign/feedback/offline (importgradeslib.php, locallib.php: process_import_grades), comments
//            (set_editor_text) and grade/import/csv/classes/load_data.php (prepare_import_grade_data); Canvas
//            lib/gradebook_importer.rb (header?, process_student, no_change_to_value?)
#pragma once

#include <string>
#include <vector>

#include "course/gradebook/class_table.h"
#include "course/gradebook/lms_file_names.h"

namespace orrery::course {

struct Gradebook {
  std::string csv;
  std::vector<std::string> left_out = {};  // "ben: neither an e-mail address is known ..."
  std::vector<std::string> warnings = {};  // about rows that are in the file
};

// requires: an owner for each row
Gradebook moodle_gradebook(const std::vector<CohortRow>& rows, const std::vector<Owner>& owners);
// `title` is the assignment's name. Canvas offers to create an assignment that it does not know.
Gradebook canvas_gradebook(const std::string& title, const std::vector<CohortRow>& rows,
                           const std::vector<Owner>& owners);

// Puts the roster's ID in place of the one that each student typed, or notes why nobody is credited. Compare
// submissions first, which needs the typed one.
std::vector<CohortRow> with_roster_ids(std::vector<CohortRow> rows,
                                       const std::vector<Owner>& owners);

}  // namespace orrery::course
