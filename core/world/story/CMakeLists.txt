orrery_library(story
  SOURCES
    carries.cc chronicle.cc disks.cc lately.cc press.cc scene.cc story.cc words.cc
    see/acts.cc see/arrivals.cc see/clients.cc see/elections.cc see/links.cc see/log.cc see/log_work.cc see/programs.cc see/store.cc
    see/watches.cc see/work.cc
    traces/csv.cc traces/formats.cc traces/json_lines.cc traces/mermaid.cc traces/perfetto.cc traces/requests.cc traces/run_trace.cc
    traces/shiviz.cc traces/svg.cc traces/tables.cc
    why/because.cc why/obstacles.cc why/refusals.cc why/trail.cc why/trail_clients.cc why/trail_lanes.cc why/trail_programs.cc why/why.cc
  USES base proto raft datadir server client sim check)
