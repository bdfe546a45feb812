#!/bin/sh
# Installs exactly the packages of each package-lock.json into the node_modules next to it.
# usage: harness/make/npm.sh [DIRECTORY…]     (default: every directory with a lock file under reports/ and harness/)
#
# node_modules keeps a copy of its lock file, so an up-to-date directory is skipped. If npm's registry is
# unreachable, the script warns and succeeds: `support.npm` then skips the tests that need it, which fails `make test-all`.
# Packages' install scripts are not run.
set -eu

cd "$(dirname "$0")/../.."
[ $# -gt 0 ] || set -- $(find reports harness -name node_modules -prune -o -name package-lock.json -printf '%h\n' | sort)

# Errors that mean no route, a blocking proxy, or an untrusted certificate.
unreachable='\b(E(NOTFOUND|AI_AGAIN|CONNREFUSED|CONNRESET|CONNABORTED|TIMEDOUT|NETUNREACH|HOSTUNREACH|SOCKETTIMEDOUT|NOTCACHED|PROTO|407|50[0-9])|ERR_SOCKET_TIMEOUT|SELF_SIGNED_CERT_IN_CHAIN|DEPTH_ZERO_SELF_SIGNED_CERT|UNABLE_TO_[A-Z_]+|CERT_[A-Z_]+)\b'
# Make node trust the host's certificates, because a proxy may use its own.
[ -n "${NODE_EXTRA_CA_CERTS:-}" ] || [ ! -r /etc/ssl/certs/ca-certificates.crt ] ||
	export NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt

log=$(mktemp)
trap 'rm -f "$log"' EXIT
for directory; do
	made_from=$directory/node_modules/.made-from.json
	cmp -s "$directory/package-lock.json" "$made_from" && continue
	command -v npm >/dev/null || {
		echo "npm: not found, so the packages of $directory were not installed; install Node.js 26 or later" >&2
		continue
	}
	echo "npm: installing the packages of $directory"
	if (cd "$directory" && npm ci --engine-strict --ignore-scripts --no-audit --no-fund --fetch-retry-mintimeout=2000) >"$log" 2>&1; then
		cp "$directory/package-lock.json" "$made_from"
	elif grep -qE "$unreachable" "$log"; then
		rm -rf "$directory/node_modules"
		echo "npm: the registry cannot be reached, so the packages of $directory were not installed: $(grep -oE "$unreachable" "$log" | head -n 1)" >&2
	else
		rm -rf "$directory/node_modules"
		grep -E '^npm (error|ERR!)' "$log" >&2 || tail -n 5 "$log" >&2
		echo "npm: npm ci failed in $directory" >&2
		exit 2
	fi
done
