# Merges the output of several `votesim run --github`: each finding once, with the cores that have it.
# GitHub shows ten annotations of each level for a step, so the tenth counts the rest.
# usage: awk -f annotations.awk core=NAME FILE [core=NAME FILE]...

BEGIN { split("error warning notice", levels, " ") }

{ level = substr($1, 3) }

/^::[a-z]+ title=votesim::and [0-9]+ more / {
	total = written[core, level] + $3
	if (total > most[level]) most[level] = total
	next
}

{
	written[core, level]++
	# Only one core runs with --strict, and the details and commands that follow a finding differ.
	finding = substr($0, length($1) + 1)
	sub(/::warning /, "::", finding)
	sub(/: expected [^%]*%0Agot /, ": ", finding)
	sub(/%0A(events|instances|stack|debug|seed|reproduce) .*/, "", finding)
	if (!(finding in cores)) {
		lines[finding] = $0
		order[level, ++count[level]] = finding
		cores[finding] = "on " core
	} else if (!index(cores[finding], core)) {
		cores[finding] = cores[finding] " and on " core
	}
}

END {
	for (i = 1; i in levels; i++) {
		level = levels[i]
		total = most[level] > count[level] ? most[level] : count[level]
		shown = total > 10 && count[level] > 9 ? 9 : count[level]
		for (k = 1; k <= shown; k++) print lines[order[level, k]] "%0A" cores[order[level, k]]
		if (total > shown) print "::" level " title=votesim::and " (most[level] ? "at least " : "") (total - shown) " more " level "s: see the job's summary"
	}
}
