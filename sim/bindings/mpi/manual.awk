# Makes the manual page pcoll(3) out of pcoll.h: awk -v version=1.0.0 -f manual.awk pcoll.h
#
# The first comment is the description. A comment that begins with two stars stands before the
# declaration that it explains. Parts of enums and structs are explained beside them: these are shown
# as they are written.

function escape(text) {
    gsub(/\\/, "\\e", text)
    gsub(/-/, "\\-", text)
    gsub(/(^|\n)\./, "&\\\\\\&", text)
    return text
}

function show(code) {
    print ".PP\n.nf\n" escape(code) "\n.fi"
}

# Paragraphs, indented code, parameters.
function explain(comment,    lines, n, i, line, code) {
    n = split(comment, lines, "\n")
    print ".PP"
    for (i = 1; i <= n; i++) {
        line = lines[i]
        gsub(/@p /, "", line)
        if (line ~ /^    /) {
            code = line
            while (lines[i + 1] ~ /^    /) code = code "\n" lines[++i]
            show(code)
        } else if (line == "") {
            print ".PP"
        } else if (match(line, /^@param +[a-z_]+/)) {
            print ".TP\n.I " substr(line, 8, RLENGTH - 7)
            line = substr(line, RLENGTH + 1)
            sub(/^ +/, "", line)
            print escape(line)
        } else {
            if (sub(/^@return /, "Returns ", line)) print ".PP"
            sub(/^ +/, "", line)
            print escape(line)
        }
    }
}

function declare(code, comment,    name, section_now) {
    name = code
    section_now = "FUNCTIONS"
    if (code ~ /^(enum|struct) [a-z_]+( \{|;)/) section_now = "TYPES"
    if (section_now == "TYPES") sub(/( \{|;).*/, "", name)
    else { sub(/\(.*/, "()", name); sub(/.*[ *]/, "", name) }
    gsub(/\/\*\*<?/, "/*", code)
    if (section_now != section) print ".SH " section_now
    section = section_now
    print ".SS " name
    show(code)
    if (comment != "") explain(comment)
}

BEGIN {
    print ".TH PCOLL 3 \"\" \"pcoll " version "\" \"Library Functions\""
}
/^\/\*/ { comment = ""; is_comment = 1; is_doc = /^\/\*\*/ }
is_comment {
    line = $0
    sub(/^(\/\*\*?| \*\/| \*| +) ?/, "", line)
    sub(/ *\*\/$/, "", line)
    if (line != "" || comment != "") comment = comment == "" ? line : comment "\n" line
    if (/\*\/$/) {
        is_comment = 0
        sub(/\n+$/, "", comment)
        if (!is_doc && !is_described) {
            is_described = 1
            name = comment
            sub(/\n.*/, "", name)
            sub(/: /, " \\- ", name)
            sub(/\.$/, "", name)
            print ".SH NAME\n" name "\n.SH SYNOPSIS\n.B #include <pcoll.h>\n.SH DESCRIPTION"
            sub(/^[^\n]*\n+/, "", comment)
            explain(comment)
        }
        if (!is_doc) comment = ""
    }
    next
}
/^(enum|struct|int|const char|static inline)/ { code = ""; is_code = 1 }
is_code {
    if (sub(/^static inline /, "")) is_inline = 1
    else if (is_inline) sub(/^              /, "")
    if (is_inline && sub(/\)$/, ");")) is_inline = 0
    code = code == "" ? $0 : code "\n" $0
    if (/^[^ ].*;$/ || /\);$/) {
        declare(code, comment)
        comment = ""
        is_code = 0
    }
}
END { print ".SH SEE ALSO\n.BR pcollsim (1)" }
