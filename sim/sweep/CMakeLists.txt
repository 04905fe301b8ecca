# Planning, running and collecting sweeps. Whoever links this also links pcs_built_in.
file(GLOB sources CONFIGURE_DEPENDS *.c)
pcs_add_library(pcs_sweep ${sources})
target_link_libraries(pcs_sweep PUBLIC Threads::Threads pcs_simulate PRIVATE pcs_migrate PkgConfig::MD)
