orrery_library(etcdctl
  SOURCES
    etcdctl.cc go_printable.cc go_text.cc print_endpoints.cc print_fields.cc print_json.cc print_services.cc
    print_simple.cc print_tables.cc output_table_rows.cc
  USES base proto datadir server client language)
