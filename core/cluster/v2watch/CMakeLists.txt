orrery_library(v2watch SOURCES event_history.cc watcher_hub.cc messages.cc USES base proto)
