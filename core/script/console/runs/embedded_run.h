// EmbeddedRun: a saved run inside a page that a browser shows.
//   used by: saved_run_reader.cc, lab (the page)    uses: nothing
//   ideas:   the run stands in an element that browsers keep and do not show, as text in which no tag can begin; so the
//            page of any run is a page, and whoever reads runs finds it there.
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
