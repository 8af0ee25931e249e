// Embeds a saved run in an HTML page and extracts it again. The run is stored in an element that browsers do not
// display, escaped so that it cannot open a tag. The page is therefore valid for any run, and can be loaded like a
// saved run.
#pragma once

#include <string>
#include <string_view>

namespace orrery::script {

// Builds the element that holds the run. With a different id, only the page's own scripts use it.
std::string embed_run(std::string_view run, std::string_view id = "orrery-run");
// Extracts the run from a page, also after a browser has saved it again. Other input is returned unchanged.
std::string run_within(std::string_view bytes);
// Whether the name is that of a saved run or a page: *.orrery, *.html or *.htm, in any letter case.
bool names_saved_run(std::string_view file);

}  // namespace orrery::script
