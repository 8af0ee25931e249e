orrery_library(lang
  SOURCES
    arguments.cc command_text.cc
    completion.cc grammar.cc help.cc lookalikes.cc matcher.cc parser.cc script.cc table.cc txn_text.cc
    expression/evaluate.cc expression/expression_check.cc expression/expression_lexer.cc
    expression/expression_parser.cc expression/expression_terms.cc expression/expression_text.cc
    text/duration.cc text/encoding.cc text/placeholders.cc text/scanner.cc text/source.cc
    typed/filters.cc typed/pattern.cc typed/programs.cc typed/shell.cc typed/shell_text.cc
  USES base server client)
