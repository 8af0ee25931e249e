// SharedPage: a run as one page that anybody can read: what happened, a picture of it, the script, and the run itself.
//   used by: cli (orrery share), gradebook/feedback.cc    uses: console (runs, ledger), story
//   ideas:   nothing in it is fetched: a page from a mail shows the same in ten years. Orrery loads the run out of it
//            (script/console/runs/embedded_run.h). With the shell that labs/page makes, the cluster lives in the page and
//            goes on from there; the text stays for browsers that run nothing.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "base/result.h"
#include "sim/timeline.h"

namespace orrery::lab {

// As text, up to the timeline's cursor. `title`: what the run is called.
std::string shared_page(const std::string& title, const sim::Timeline& timeline);

// What such a page tells, for one that tells of several runs. `level`: of its headlines, 2 = <h2>.
std::string told_run(const sim::Timeline& timeline, int level);
// Around a body of HTML. `more_style`: behind that of shared pages.
std::string whole_page(const std::string& title, const std::string& body,
                       std::string_view more_style = {});

// `shell`: gui/browser's page. It opens at the step `at`. Errors: this is no such shell.
Result<std::string> living_page(std::string_view shell, const std::string& title,
                                const sim::Timeline& timeline, std::size_t at);

// The step to look at first: the one that broke a claim, else where a remark of the run's stands, else the last.
std::size_t moment_that_matters(const sim::Timeline& timeline);

// What a reader could learn from the run that nobody typed into it: of opened directories and of programs from outside.
// A sentence; empty = nothing.
std::string data_within(const sim::Timeline& timeline);

}  // namespace orrery::lab
