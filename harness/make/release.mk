# The last commit that has changed this line is the release (version.sh).
VERSION = 2.0.0
# What .ci/release and make bench compare this tree with.
PREVIOUS_RELEASE = e06f0fe7
