// Words the errors for a misspelled term, and for a term that is asked of the wrong kind of subject.
#pragma once

#include <string>
#include <string_view>

#include "script/language/expression/expression_terms.h"

namespace orrery::script {

// The kind that a name such as n1, c2 or w3 has by convention, or None.
Kind kind_by_name(std::string_view name);

// The term that was probably meant, or null. `subject` is the kind before the dot, or None if that is unknown.
const TermRow* nearest_term(std::string_view name, Kind subject);

// The error for an expression such as `w1.term`. It names the kind of subject that has the term, and the terms that
// `name` has instead.
// requires: `kind` is Member, Client or Watch
std::string invalid_subject_text(const TermRow& row, std::string_view name, Kind kind);

}  // namespace orrery::script
