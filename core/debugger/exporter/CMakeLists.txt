orrery_library(exporter
  SOURCES
    csv.cc formats.cc json_lines.cc mermaid.cc perfetto.cc requests.cc run_trace.cc shiviz.cc svg.cc tables.cc
  USES narration)
