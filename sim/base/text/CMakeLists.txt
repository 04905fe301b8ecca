# Files, paths, tables and messages. It depends on no other part.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.c)
pcs_add_library(pcs_text ${sources})
target_link_libraries(pcs_text PRIVATE PkgConfig::SMARTCOLS PkgConfig::YAML PkgConfig::ZLIB m)
