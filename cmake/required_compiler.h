/*
 * Refuses a compiler that is too old. CMake, bootstrap.sh and setup.py all ask this file.
 * Clang reports itself as GCC 4.
 */
#if __GNUC__ < 16 && __clang_major__ < 22
#error "pcollsim needs GCC 16 or newer, or Clang 22 or newer."
#endif
