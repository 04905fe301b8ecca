# Fitting networks and costs to benchmarks. Whoever links this also links pcs_built_in.
file(GLOB sources CONFIGURE_DEPENDS *.c)
pcs_add_library(pcs_fit ${sources})
target_link_libraries(pcs_fit PUBLIC pcs_simulate pcs_analysis)
