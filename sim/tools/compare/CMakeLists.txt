# From a job's description to an answer. Whoever links this also links pcs_built_in.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.c)
pcs_add_library(pcs_compare ${sources})
target_link_libraries(pcs_compare PUBLIC pcs_fit pcs_simulate pcs_analysis pcs_rules)
