file(GLOB sources CONFIGURE_DEPENDS *.c)
pcs_add_library(pcs_schedule_file ${sources})
target_link_libraries(pcs_schedule_file PUBLIC pcoll_core pcs_text PRIVATE m)
