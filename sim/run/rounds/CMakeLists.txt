# The round-level model. It calibrates on the built-in machine, so programs also link pcs_built_in.
file(GLOB sources CONFIGURE_DEPENDS *.c)
pcs_add_library(pcs_rounds ${sources})
target_link_libraries(pcs_rounds PUBLIC pcs_run pcs_platforms)
