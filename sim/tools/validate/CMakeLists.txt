# Repeating published experiments. Whoever links this also links pcs_built_in.
file(GLOB sources CONFIGURE_DEPENDS *.c)
pcs_add_library(pcs_validate ${sources})
target_link_libraries(pcs_validate PUBLIC pcs_simulate)
