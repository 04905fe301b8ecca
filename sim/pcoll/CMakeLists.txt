# The algorithms. Nothing here knows SimGrid or GSL.
file(GLOB sources CONFIGURE_DEPENDS *.c core/*.c group/*.c schedule/*.c)
pcs_add_library(pcoll_core ${sources})
target_include_directories(pcoll_core SYSTEM PRIVATE "${RANDOM123_INCLUDE_DIR}")

# The collectives of a rank. Who links them chooses the machine that they run on: sim/machine.
file(GLOB sources CONFIGURE_DEPENDS net/*.c)
pcs_add_library(pcoll_net ${sources})
target_link_libraries(pcoll_net PUBLIC pcoll_core)

# Sparse allreduce: blocking code on messages.
file(GLOB sources CONFIGURE_DEPENDS sparse/*.c)
pcs_add_library(pcoll_sparse ${sources})
target_link_libraries(pcoll_sparse PUBLIC pcoll_net m)
