# The Python package in build/python, and its installed copy. pip builds it with setup.py instead.
set(package "${PROJECT_BINARY_DIR}/python/pcoll_torch")
set(source "${CMAKE_CURRENT_SOURCE_DIR}/pcoll_torch")
file(GLOB_RECURSE modules RELATIVE "${source}" CONFIGURE_DEPENDS pcoll_torch/*.py pcoll_torch/py.typed)
foreach(name IN LISTS modules)
  set(module "${source}/${name}")
  add_custom_command(OUTPUT "${package}/${name}"
    COMMAND ${CMAKE_COMMAND} -E copy "${module}" "${package}/${name}" DEPENDS "${module}" VERBATIM)
  list(APPEND copies "${package}/${name}")
endforeach()

add_library(pcoll_torch MODULE gate.c ${copies})
target_link_libraries(pcoll_torch PRIVATE pcs_rules pcoll_core pcs_warnings pcs_sanitizer)
set_target_properties(pcoll_torch PROPERTIES OUTPUT_NAME gate LIBRARY_OUTPUT_DIRECTORY "${package}")

install(TARGETS pcoll_torch DESTINATION libexec/pcollsim/python/pcoll_torch)
install(DIRECTORY pcoll_torch DESTINATION libexec/pcollsim/python
  FILES_MATCHING PATTERN "*.py" PATTERN py.typed PATTERN __pycache__ EXCLUDE)
