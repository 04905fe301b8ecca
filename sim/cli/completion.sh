#compdef pcollsim
# Completion of pcollsim for bash and zsh: what can stand where is asked of the program.

_pcollsim_names() {
    pcollsim info "$1" | sed -n '/^$/q; s/^  \([^ ][^ ]*\).*/\1/p'
}

# _pcollsim_setting KEY=A,B: the keys with their endings, or after the sign the values of that key
_pcollsim_setting() {
    case $1 in
        platform=* | platform.preset=*) _pcollsim_names presets ;;
        preset=*) _pcollsim_names presets && _pcollsim_names costs ;;
        costs.preset=*) _pcollsim_names costs ;;
        *=*) pcollsim info "${1%%=*}" | sed -n 's/^        \([^ ][^ ]*\) .*/\1/p' ;;
        *compute.* | *delay.*) pcollsim info distributions |
            sed -n 's/^      \([a-z_]*\) .*/\1=/p' | while read -r name; do echo "${1%.*}.$name"; done ;;
        *) pcollsim info keys | sed -n '/^  [a-z_.]*$/{s/ *\(.*\)/\1=/p; s/.*\.//p;}'
            _pcollsim_setting delay. | cut -d. -f2 ;;
    esac
}

# _pcollsim_words COMMAND PREVIOUS WORD: what WORD can become, but for files. Of a word such as
# KEY=A,B, these are the candidates for the last part.
_pcollsim_words() {
    case $1:$2:$3 in
        :*) pcollsim --help |
            sed -n '/^Env/q; s/^  \([a-z]*\) .*/\1/p; s/.* \(--[a-z]*\) .*/\1/p' ;;
        *:*:--*=*) _pcollsim_words "$1" "${3%%=*}" "${3#*=}" ;;
        *:--set:* | *:--vary:* | *:--where:* | *:--baseline:*=*) _pcollsim_setting "$3" ;;
        *:--baseline:*) _pcollsim_setting kind= && _pcollsim_setting '' ;;
        *:--by:* | *:--axis:* | *:--lines:*) _pcollsim_setting "$3" | tr -d = ;;
        *:--platform:*) _pcollsim_names presets && _pcollsim_setting platform.model= ;;
        *:--plot:*) _pcollsim_names figures ;;
        *:*:-*) pcollsim "$1" --help | sed -n 's/^  \(-., \)\{0,1\}\(--[a-z-]*\).*/\2/p' | sort ;;
        *) # The help shows an option's argument after a single blank.
            pcollsim "$1" --help | grep -qE -- "^  (-., )?$2(, --[a-z-]+)? [^ ]" ||
                case $1 in
                    run | compare) _pcollsim_names scenarios ;;
                    sweep) _pcollsim_names sweeps ;;
                    info) pcollsim info | cut -d' ' -f3 | grep -v WORD ;;
                    validate) _pcollsim_names experiments ;;
                esac ;;
    esac 2> /dev/null
}

# _pcollsim_takes_file PREVIOUS WORD: whether a file can stand there
_pcollsim_takes_file() {
    case $1:$2 in
        *:--*=*) _pcollsim_takes_file "${2%%=*}" "${2#*=}" ;;
        *:*file=* | *:*layers=* | *:*/*) true ;;
        --set:* | --vary:* | --where:* | --baseline:* | --by:* | --axis:* | --lines:* | --plot:*)
            false ;;
    esac
}

if [ -n "${ZSH_VERSION:-}" ]; then # which runs this file to complete a word
    if [ "$CURRENT" = 2 ]; then
        compadd -- $(_pcollsim_words '' '' "${words[2]}")
    else
        set -- $(_pcollsim_words "${words[2]}" "${words[CURRENT - 1]}" "${words[CURRENT]}")
        compset -P '*[=,]'
        for _pcollsim_word; do
            compadd -S "$([ "${_pcollsim_word%=}" = "$_pcollsim_word" ] && echo ' ')" -- "$_pcollsim_word"
        done
        ! _pcollsim_takes_file "${words[CURRENT - 1]}" "${words[CURRENT]}" || _files
    fi
else
    # bash divides words at "=" and replaces only the last part, so the parts are joined again.
    _pcollsim() {
        local line="${COMP_WORDS[*]:0:COMP_CWORD + 1}." words command=
        line=${line// = /=}
        read -ra words <<< "${line/% =./=.}"
        local word=${words[-1]%.} previous=${words[-2]}
        local own=${word##*=}
        [ "${#words[@]}" = 2 ] || command=${words[1]}
        mapfile -t COMPREPLY < <(
            compgen -P "${own%"${own##*,}"}" \
                -W "$(_pcollsim_words "$command" "$previous" "$word" | sort -u)" -- "${own##*,}"
            [ -n "$command" ] && _pcollsim_takes_file "$previous" "$word" && compgen -f -- "$own")
        [[ ${COMPREPLY[*]} != *= ]] || compopt -o nospace +o filenames 2> /dev/null
    }
    complete -o filenames -F _pcollsim pcollsim
fi
