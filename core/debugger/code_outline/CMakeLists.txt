# Start reading at probed_copy.h.
orrery_library(code_outline
  SOURCES cpp_tokens.cc cut_functions.cc declarations.cc function_body.cc outline.cc probed_copy.cc macro_uses.cc marked_conditions.cc
  USES base)
