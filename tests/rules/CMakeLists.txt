pcs_add_criterion_test(unit rule_spelling PARTS compare SOURCES spelling.c LIBS pcs_rules)
