# Spellings of earlier releases, translated before anything else reads them.
file(GLOB sources CONFIGURE_DEPENDS *.c)
pcs_add_library(pcs_compat ${sources})
target_link_libraries(pcs_compat PUBLIC pcs_text)
