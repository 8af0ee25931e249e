// Gradebook: a class's points as Moodle and Canvas import them.
//   used by: cli (grade --class)    uses: class_table.h, lms_file_names.h
//   ideas:   whom a row is about, the platform's own number says, where it has handed the files out; otherwise the
//            e-mail address or the student number that is in the record. An import takes an empty cell for a wish: it
//            clears earlier points, or gives the row to the student above. So whoever can't be told, or has no points
//            for a reason that a person should look at, isn't in the file, and is named beside it.
//   from: Moodle mod/assign/feedback/offline (importgradeslib.php, locallib.php: process_import_grades), comments
//         (set_editor_text) and grade/import/csv/classes/load_data.php (prepare_import_grade_data); Canvas
//         lib/gradebook_importer.rb (header?, process_student, no_change_to_value?)
#pragma once

#include <string>
#include <vector>

#include "course/gradebook/class_table.h"
#include "course/gradebook/lms_file_names.h"

namespace orrery::lab {

struct Gradebook {
  std::string csv;
  std::vector<std::string> left_out = {};  // "ben: neither an e-mail address is known ..."
};

// requires: an owner for each row
Gradebook moodle_gradebook(const std::vector<CohortRow>& rows, const std::vector<Owner>& owners);
// `title`: of the assignment; one that Canvas doesn't know it offers to make.
Gradebook canvas_gradebook(const std::string& title, const std::vector<CohortRow>& rows,
                           const std::vector<Owner>& owners);

}  // namespace orrery::lab
