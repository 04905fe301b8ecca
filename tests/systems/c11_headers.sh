# c11_headers.sh DIRECTORY: each installed header is strict C11, with the mpi.h in that directory.
# So users' programs need no new compiler.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"

cmake --install "$PCS_BUILD" --prefix prefix > out
find prefix -name '*.h' > headers
says headers '/pcoll\.h$'
while read -r header; do
    cc -std=c11 -pedantic-errors -Wall -Wextra -Werror -fsyntax-only -isystem "$1" -isystem "$1/.." \
        -include "$header" -x c - <<< 'int version = PCOLL_VERSION;' || fail "$header is not C11"
done < headers
exit "$failed"
