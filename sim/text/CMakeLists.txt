# Text that others wrote, and messages about it. Knows nobody.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.c)
pcs_add_library(pcs_text ${sources})
target_link_libraries(pcs_text PRIVATE PkgConfig::YAML PkgConfig::ZLIB m)
