# run.sh links the harnesses with libFuzzer. Here they are only compiled, so that they stay valid.
file(GLOB harnesses CONFIGURE_DEPENDS *.c)
add_library(fuzz_harnesses OBJECT ${harnesses})
target_include_directories(fuzz_harnesses PRIVATE "${PROJECT_SOURCE_DIR}")
