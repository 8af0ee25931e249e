// Embeds a saved run in an HTML page and extracts it again. The run is stored in an element that browsers do not
// display, escaped so that it cannot open a tag. The page is therefore valid for any run, and can be loaded like a
// saved run.
#pragma once

#include <string>
#include <string_view>

namespace orrery::lang {

// What a page shows as these words, whatever they are.
std::string html_text(std::string_view words);
// The element with the run's text. Under another id it's there for the page's own scripts alone.
std::string embed_run(std::string_view run, std::string_view id = "orrery-run");
// The run's text out of a page; bytes that are no page are a run themselves.
std::string run_within(std::string_view bytes);

}  // namespace orrery::lang
