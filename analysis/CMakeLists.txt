file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.c *.cpp)
pcs_add_library(pcs_analysis ${sources})
target_link_libraries(pcs_analysis PUBLIC pcs_kinds pcs_scenario pcs_text pcs_version GSL::gsl m
  PRIVATE pcs_migrate pcs_platforms pcs_rules pcs_workloads PkgConfig::MD)

# What is the same on all pages is a file to edit, and an array in the program.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS html/head.html)
file(READ html/head.html head HEX)
string(REGEX REPLACE "(..)" "0x\\1," head "${head}")
file(CONFIGURE OUTPUT head.inc CONTENT "${head}")
target_include_directories(pcs_analysis PRIVATE "${CMAKE_CURRENT_BINARY_DIR}")
