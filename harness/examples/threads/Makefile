# `make check` runs the tests. Needs votesim, and Debian's libquorum-dev, libcpg-dev, libcmocka-dev and pkg-config.
VOTESIM = votesim-services votesim-time
VOTESIM_CFLAGS = $(shell pkg-config --cflags $(VOTESIM))
VOTESIM_LIBS = $(shell pkg-config --libs $(VOTESIM)) -Wl,-rpath,$(shell pkg-config --variable=libdir votesim)
CFLAGS = -g -Wall -Wextra $(VOTESIM_CFLAGS) -pthread
# votesim comes first, so that its functions take the place of corosync's.
LDLIBS = $(VOTESIM_LIBS) -pthread -lcmocka

check: test_elector
	./test_elector

test_elector: test_elector.o elector.o
test_elector.o elector.o: elector.h

clean:
	rm -f test_elector *.o

.PHONY: check clean
