// A lab that was rewritten after students took it has several editions. The script names its own in a comment,
// "# Edition 2", and the folder key/edition-1 keeps what is needed to grade the attempts that were made in the first.
#pragma once

#include <cstdint>
#include <string>

#include "base/result.h"
#include "script/console/syntax/script.h"

namespace orrery::course {

// 1 if the script names none.
std::uint32_t edition_of(const script::Script& script);
// The comment that names the edition, as a whole line. Empty for the first edition.
std::string edition_line(std::uint32_t edition);
// The script of another edition of the lab whose script is `file`. Errors: NotFound, if this copy does not have it.
Result<std::string> edition_script(const std::string& file, std::uint32_t edition);

}  // namespace orrery::course
