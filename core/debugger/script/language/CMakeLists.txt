orrery_library(language
  SOURCES
    arguments.cc grammar.cc expression/cancellation.cc expression/evaluate.cc expression/expression_check.cc expression/expression_lexer.cc
    expression/expression_parser.cc expression/expression_terms.cc expression/expression_text.cc
    expression/term_suggestions.cc text/document_kind.cc text/duration.cc text/encoding.cc
    text/placeholders.cc text/result_reference.cc text/scanner.cc
    text/source_location.cc
  USES base server client external_node)
