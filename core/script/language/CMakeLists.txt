orrery_library(language
  SOURCES
    arguments.cc command_table.cc command_text.cc completion.cc grammar.cc help.cc matcher.cc parser.cc script.cc
    txn_text.cc unicode_lookalikes.cc expression/evaluate.cc expression/expression_check.cc
    expression/expression_lexer.cc expression/expression_parser.cc expression/expression_terms.cc
    expression/expression_text.cc expression/term_suggestions.cc
    shell/grep_pattern.cc shell/shell_command_translation.cc shell/pipe_filters.cc shell/shell.cc
    shell/etcd_line.cc shell/shell_input.cc shell/shell_operators.cc shell/shell_pipeline.cc
    shell/shell_expansion.cc shell/shell_substitution.cc
    shell/shell_text.cc text/duration.cc text/encoding.cc text/placeholders.cc text/scanner.cc text/source_location.cc
  USES base server client external_node)
