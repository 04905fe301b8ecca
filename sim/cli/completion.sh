#compdef pcollsim
# Completion of pcollsim for bash and zsh: what can stand where is asked of the program.

# _pcollsim_words COMMAND WORD: what WORD, behind COMMAND, can become, but for files
_pcollsim_words() {
    case $1:$2 in
        :*) pcollsim --help |
            sed -n '/^Env/q; s/^  \([a-z]*\) .*/\1/p; s/.* \(--[a-z]*\) .*/\1/p' ;;
        *:-*) pcollsim "$1" --help | sed -n 's/^  \(-., \)\{0,1\}\(--[a-z-]*\).*/\2/p' | sort ;;
        run:* | compare:*) pcollsim info scenarios | sed 's/^ *\([^ ]*\).*/\1/' ;;
        sweep:*) pcollsim info sweeps | sed 's/^ *\([^ ]*\).*/\1/' ;;
        validate:*) pcollsim info experiments | sed 's/^ *\([^ ]*\).*/\1/' ;;
    esac 2> /dev/null
}

if [ -n "${ZSH_VERSION:-}" ]; then # which runs this file to complete a word
    if [ "$CURRENT" = 2 ]; then
        compadd -- $(_pcollsim_words '' "${words[2]}")
    else
        compadd -- $(_pcollsim_words "${words[2]}" "${words[CURRENT]}")
        _files
    fi
else
    _pcollsim() {
        local word=${COMP_WORDS[COMP_CWORD]} command=
        [ "$COMP_CWORD" = 1 ] || command=${COMP_WORDS[1]}
        mapfile -t COMPREPLY < <(
            compgen -W "$(_pcollsim_words "$command" "$word")" -- "$word"
            [ -z "$command" ] || compgen -f -- "$word")
    }
    complete -o filenames -F _pcollsim pcollsim
fi
