find_program(PCS_GIT git)
mark_as_advanced(PCS_GIT)
set(header "${CMAKE_CURRENT_BINARY_DIR}/include/pcs_commit.h")
# A target of its own is always out of date: the commit changes without any file of ours changing.
add_custom_target(pcs_commit
  COMMAND ${CMAKE_COMMAND} -D "SOURCE=${PROJECT_SOURCE_DIR}" -D "HEADER=${header}"
    -D "GIT=$<$<BOOL:${PCS_GIT}>:${PCS_GIT}>" -P "${PROJECT_SOURCE_DIR}/cmake/GitVersion.cmake"
  BYPRODUCTS "${header}" COMMENT "" VERBATIM)

pcs_add_library(pcs_version installed.c releases.c result_names.c stored_format.c version.c)
target_link_libraries(pcs_version PUBLIC pcs_text PRIVATE PkgConfig::MD)
target_include_directories(pcs_version PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/include")
target_compile_definitions(pcs_version PRIVATE
  PCS_VERSION="${PROJECT_VERSION}" PCS_SIMGRID_VERSION="${SMPI_VERSION}")
add_dependencies(pcs_version pcs_commit)
