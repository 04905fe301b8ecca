# Sourced by bootstrap.sh, in the root of the source tree. It checks the compilers and CMake, and
# creates newer ones from conda-forge. They build against the system's libraries, because
# conda-forge has no SimGrid.
toolchain=$PWD/build/toolchain

# is_current_compiler COMMAND...
is_current_compiler() {
    "$@" -E -x c cmake/required_compiler.h > /dev/null 2>&1
}

# Lists the tools that are too old or missing. The presets state which CMake is needed.
old_tools() {
    for compiler in "${CC:-cc}" "${CXX:-c++}"; do
        # shellcheck disable=SC2086 # A compiler can have arguments, as in "ccache g++".
        is_current_compiler $compiler || printf ', %s' "$compiler"
    done
    cmake --list-presets > /dev/null 2>&1 || printf ', cmake'
}

# can_use_compiler COMMAND: it is current, or it is a name that the toolchain takes over in PATH.
can_use_compiler() {
    case " $1 " in
        *' cc '* | *' gcc '* | *' c++ '* | *' g++ '*) return ;;
    esac
    # shellcheck disable=SC2086 # as above
    is_current_compiler $1
}

# has_old_compiler CACHE: CMake keeps the compilers of a directory's first configuration.
has_old_compiler() {
    [ -e "$1" ] || return 1
    for language in C CXX; do
        compiler=$(sed -n "s/^CMAKE_${language}_COMPILER:[A-Z]*=//p" "$1")
        arguments=$(sed -n "s/^CMAKE_${language}_COMPILER_ARG1:[A-Z]*=//p" "$1")
        # shellcheck disable=SC2086 # a list of words
        [ -z "$compiler" ] || is_current_compiler "$compiler" $arguments || return 0
    done
    return 1
}

# Only the tools go to $toolchain/bin, so that the environment hides no other program of the system.
create_toolchain() {
    processor=$(uname -m)
    target=$processor-conda-linux-gnu
    bash cmake/conda_environment.sh "$toolchain/environment" \
        "gxx_impl_linux-${processor#x86_}=16" cmake=4.4
    # GCC must not add the environment to each run path. As with the system's linker, other run
    # paths must not take precedence over LD_LIBRARY_PATH.
    sed -i 's/-rpath .*}/--enable-new-dtags}/' "$toolchain/environment/lib/gcc/$target"/*/specs

    mkdir -p "$toolchain/bin"
    for name in cc gcc c++ g++; do
        cat > "$toolchain/bin/$name" << END
#!/bin/sh
exec "\${0%/*}/../environment/bin/$target-$name" --sysroot=/ "\$@"
END
        chmod +x "$toolchain/bin/$name"
    done
    for name in gcc-ar gcc-nm gcc-ranlib gcov; do
        ln -sf "../environment/bin/$target-$name" "$toolchain/bin/$name"
    done
    for name in cmake cpack ctest; do
        ln -sf "../environment/bin/$name" "$toolchain/bin"
    done
}
