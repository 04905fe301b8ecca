pcs_add_library(pcs_kinds host_costs.c kinds.c)
target_link_libraries(pcs_kinds PUBLIC m)

add_subdirectory(rules)
