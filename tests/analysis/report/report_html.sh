# pcollsim report --format html: one complete file; names from files are text, never markup; what is
# missing is said.
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
rm -rf ./*
small_scenario
call 0 run small.yaml -o solo
call 0 run small.yaml --set output.trace=rounds -o rounds

# The file: complete, the same again, without gnuplot, and nothing in it that a browser would fetch.
call 0 report solo --format html -o solo.html
is_empty out
is_empty err
[ "$(tail -1 solo.html)" = '</html>' ] || fail "solo.html is cut off"
(PATH=/nowhere; export PATH; "$pcollsim" report solo --format html > out 2> err) || fail "without gnuplot"
says out 'This page has no plots, because gnuplot is not installed'
call 0 report solo --format html
cmp -s out solo.html || fail "the page differs from one time to another"
grep -o '\(href=\|src=\|url(\|@import\)[^ >]*' solo.html | grep -v '^href="data:,"\|^src="data:image/' > fetched || true
is_empty fetched

# Names with markup, quotes, an ampersand, letters beyond ASCII, and bytes that are no UTF-8.
evil='<script>alert("1")<b>&amp; '"'"'ä'"'"
cp -r solo "$evil"
cp -r solo "$(printf 'bad-\377-byte')"
sed -i "s|^name: .*|name: '<img src=x onerror=alert(1)>\&lt; é'|" "$evil/scenario.yaml"
sed -i '2s|^small|<img src=x onerror=alert(1)>\&lt; é|' "$evil/summary.csv"
call 0 report "$evil" --format html -o evil.html
[ "$(grep -c '<script>' evil.html)" = 1 ] || fail "a name became a script"
! grep -q '<img src=x' evil.html || fail "a name became an image"
says evil.html '^<p class="subject">&#60;img src=x onerror=alert\(1\)&#62;&#38;lt; é · solo · '
says evil.html '<th scope="row">&#60;script&#62;alert\(&#34;1&#34;\)&#60;b&#62;&#38;amp; &#39;ä&#39;</th>'
call 0 report bad-* --format html -o bad.html
iconv -f UTF-8 -t UTF-8 bad.html > /dev/null 2>&1 || fail "bad.html is not UTF-8"
says bad.html '<th scope="row">bad-�-byte</th>'

# A run without calls has no timeline, and says what it lacks.
call 0 report solo --format html
says out 'rank 7'
call 0 report rounds --format html
! grep -q 'rank 7' out || fail "a timeline without steps.csv"
says out '<td>no steps.csv with all steps: no intervals'

# A page that cannot be written leaves nothing.
call 2 report solo --format html -o /dev/null/x.html
says err 'cannot make the directory /dev/null: Not a directory'

exit $failed
