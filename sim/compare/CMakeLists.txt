file(GLOB sources CONFIGURE_DEPENDS *.c)
target_sources(pcollsim PRIVATE ${sources})
