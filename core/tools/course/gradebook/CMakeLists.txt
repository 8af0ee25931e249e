orrery_library(gradebook
  SOURCES
    class_report.cc course_gradebook.cc class_table.cc feedback.cc gradebook.cc folder_layout.cc reference_solution.cc
    test_reports.cc lms_file_names.cc plagiarism.cc roster.cc submissions.cc csv_reader.cc roster_table.cc
    roster_match.cc student_name.cc
  USES base narration console exporter platform course function_grader raft_grader)
