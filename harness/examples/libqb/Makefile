# `make check` runs the tests. Needs votesim, and Debian's libqb-dev, libquorum-dev, libcmap-dev, libcmocka-dev and pkg-config.
VOTESIM = votesim-services votesim-time
VOTESIM_CFLAGS = $(shell pkg-config --cflags $(VOTESIM))
VOTESIM_LIBS = $(shell pkg-config --libs $(VOTESIM)) -Wl,-rpath,$(shell pkg-config --variable=libdir votesim)
CFLAGS = -g -Wall -Wextra $(VOTESIM_CFLAGS) $(shell pkg-config --cflags libqb)
# votesim comes first, so that its functions take the place of corosync's.
LDLIBS = $(VOTESIM_LIBS) $(shell pkg-config --libs libqb) -lcmocka

check: test_writer
	./test_writer

test_writer: test_writer.o writer.o
test_writer.o writer.o: writer.h

clean:
	rm -f test_writer *.o

.PHONY: check clean
