// Answers the request `bugs`, with which the web app's gallery searches etcd's bugs and the common questions.
#pragma once

#include <nlohmann/json_fwd.hpp>

namespace orrery::browser {

class PageSession;

nlohmann::json bugs_answer(PageSession& session, const nlohmann::json& question);

}  // namespace orrery::browser
