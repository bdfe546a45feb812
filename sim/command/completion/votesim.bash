# Completion for bash: `votesim --complete` tells what may stand next.

_votesim() {
	local word=${COMP_WORDS[COMP_CWORD]} before=("${COMP_WORDS[@]:1:COMP_CWORD-1}") given= offered
	COMPREPLY=()
	# --format=page comes as three words.
	if [ "$word" = = ]; then
		word=
	elif [ ${#before[@]} -gt 0 ] && [ "${before[-1]}" = = ]; then
		unset 'before[-1]'
	fi
	if [[ $word == -* ]]; then
		before=("${before[@]:0:1}")
	elif [ "${before[0]-}" = rules ]; then
		before=(rules) # ids
	elif [ "${before[*]}" = help ]; then
		before=()
	elif [ ${#before[@]} -gt 0 ] && [[ ${before[-1]} != -* ]]; then
		return # files, by the option below
	fi
	offered=$(votesim --complete "${before[@]}" 2>/dev/null)
	[[ $offered != *= ]] || compopt -o nospace 2>/dev/null
	[[ $word != *,* ]] || given=${word%,*},
	mapfile -t COMPREPLY < <(compgen -P "$given" -W "$offered" -- "${word##*,}")
}
complete -o default -F _votesim votesim
