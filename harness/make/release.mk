# Only a release changes this file: the last commit that did is the release (version.sh).
VERSION = 2.0.0
