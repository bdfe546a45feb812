# Groups C files into compilation units, so that a build parses each header a few dozen times instead of a thousand.
# usage: awk -f units.awk -v build=DIR -v most=N -v hot='SOURCE...' SOURCE...
#
# Writes DIR/DIRECTORY/unit-NAME.c, which includes up to N files of one directory, and prints `UNIT_<source> := <unit>`
# for make. Nothing is renamed: files whose private names collide go into different units. Hot files are grouped apart, and
# so are tests, whose main() becomes NAME_test_main(), for test_main.c.
#
# The scan relies on clang-format: a declaration at file scope begins in the first column.

function declare(file, name) {
	if (name != "" && !((file, name) in declares)) {
		declares[file, name] = 1
		declared_in[name] = declared_in[name] " " file
	}
}

function last_word(text,    word, count) {
	gsub(/[^A-Za-z0-9_]/, " ", text)
	count = split(text, word, " ")
	return word[count]
}

# The names in `static int a[2], b = 1;`, `static void (*a)(int);` or `static int a(int b, int c)`.
function declare_declarators(file, line,    parts, count, i) {
	if (line ~ /__attribute__|lignas|\[/)
		gsub(/__attribute__\(\(([^()]|\([^()]*\))*\)\)|(_A|a)lignas\([^()]*\)|\[[^]]*\]/, "", line)
	if (index(line, "(*"))
		sub(/^[^(=]*\(\*/, "", line)
	sub(/[({)].*/, "", line)
	count = split(line, parts, ",")
	for (i = 1; i <= count; i++) {
		sub(/=.*/, "", parts[i])
		declare(file, last_word(parts[i]))
	}
}

# Notes what the file declares, and what it sees: itself and the headers that it includes, directly or not.
function scan(file,    line, in_enum, word, directory, count, included, i, rest) {
	if (file in headers)
		return
	add_headers(file, file)
	directory = file
	sub(/[^\/]*$/, "", directory)
	while ((getline line < file) > 0) {
		if (!in_enum && line !~ /^[#}A-Za-z_].|^\[\[|^\t(struct|union|enum) [A-Za-z0-9_]+ [{:]/)
			continue
		if (line ~ /^#include "/) {
			split(line, word, "\"")
			included[++count] = (word[2] ~ /\// ? "" : directory) word[2]
		} else if (line ~ /^#define /) {
			split(line, word, /[ \t(]+/)
			declare(file, word[2])
			macros[file] = macros[file] "#undef " word[2] "\n"
		} else if (line !~ /^#/) {
			gsub(/\[\[[^]]*\]\]/, "", line)
			sub(/\/\*.*|".*/, "", line)
			sub(/ : [a-z0-9_ ]+ \{/, " {", line)
			if (match(line, /(struct|union|enum) [A-Za-z0-9_]+ \{/))
				declare(file, "tag:" last_word(substr(line, RSTART, RLENGTH)))
			else if (!in_enum && line !~ /^(struct|union|enum) [A-Za-z0-9_]*(;| ?\{)|^(static|typedef)[a-z ]*\{|^(_S|s)tatic_assert/)
				declare_declarators(file, line)
			if (line ~ /enum( [A-Za-z0-9_]+)? \{/)
				in_enum = 1
			for (rest = in_enum ? line : ""; match(rest, /(^\t|[{,] ?)[A-Za-z_][A-Za-z0-9_]*/); ) {
				i = substr(rest, RSTART, RLENGTH)
				rest = substr(rest, RSTART + RLENGTH)
				declare(file, last_word(i))
			}
			if (in_enum && sub(/.*\}/, "", line)) {
				in_enum = 0
				declare_declarators(file, line)
			}
		}
	}
	close(file)
	for (i = 1; i <= count; i++) {
		scan(included[i])
		add_headers(file, headers[included[i]])
	}
}

function add_headers(file, list,    header, count, i) {
	count = split(list, header, " ")
	for (i = 1; i <= count; i++)
		if (!((file, header[i]) in sees)) {
			sees[file, header[i]] = 1
			headers[file] = headers[file] " " header[i]
		}
}

# Two files or headers are rivals if both declare one name, unless one includes the other.
function find_rivals(    name, place, count, i, j) {
	for (name in declared_in) {
		count = name == "main" ? 0 : split(declared_in[name], place, " ")
		for (i = 1; i <= count; i++)
			for (j = 1; j <= count; j++)
				if (!((place[i], place[j]) in sees) && !((place[j], place[i]) in sees))
					rivals[place[i]] = rivals[place[i]] " " place[j]
	}
}

function fits(file, unit,    member, count, header, rival, i, j, k) {
	count = split(members[unit], member, " ")
	if (count >= most)
		return 0
	for (i = split(headers[file], header, " "); i > 0; i--)
		for (j = split(rivals[header[i]], rival, " "); j > 0; j--)
			for (k = 1; k <= count; k++)
				if ((member[k], rival[j]) in sees && !((member[k], header[i]) in sees))
					return 0
	return 1
}

function assign(file,    group, i) {
	group = file
	sub(/[^\/]*$/, (file ~ /_test\.c$/ ? "tests" : index(" " hot " ", " " file " ") ? "hot" : ""), group)
	for (i = 1; (group, i) in members && !fits(file, group SUBSEP i); i++)
		;
	if (!((group, i) in members))
		units[++unit_count] = group SUBSEP i
	members[group, i] = members[group, i] " " file
}

# An unchanged file keeps its time, so that make leaves its object alone.
function write_if_changed(path, text,    line, old) {
	while ((getline line < path) > 0)
		old = old line "\n"
	close(path)
	if (old != text) {
		printf "%s", text > path
		close(path)
	}
}

function write_unit(unit,    member, count, i, name, text, test) {
	count = split(members[unit], member, " ")
	if (count == 1 && member[1] !~ /_test\.c$/)
		return
	name = substr(member[1], 1, length(member[1]) - 2)
	sub(/[^\/]*$/, "unit-&", name)
	for (i = 1; i <= count; i++) {
		test = member[i]
		if (sub(/_test\.c$/, "_test_main", test))
			text = text "#undef main\n#define main(...) " last_word(test) "(int argc __attribute__((unused)), char **argv __attribute__((unused)))\n"
		text = text "#include \"" member[i] "\"\n" macros[member[i]]
		print "UNIT_" member[i] " := " name
	}
	write_if_changed(build "/" name ".c", text)
}

BEGIN {
	for (i = 1; i < ARGC; i++)
		scan(ARGV[i])
	find_rivals()
	for (i = 1; i < ARGC; i++)
		assign(ARGV[i])
	for (i = 1; i <= unit_count; i++)
		write_unit(units[i])
}
