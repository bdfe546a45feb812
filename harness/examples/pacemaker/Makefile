# `make check` runs the tests. Needs votesim, and Debian's pacemaker-dev, libcmocka-dev and pkg-config.
VOTESIM = votesim-services votesim-time
VOTESIM_CFLAGS = $(shell pkg-config --cflags $(VOTESIM))
VOTESIM_LIBS = $(shell pkg-config --libs $(VOTESIM)) -Wl,-rpath,$(shell pkg-config --variable=libdir votesim)
CFLAGS = -g -Wall -Wextra $(VOTESIM_CFLAGS) $(shell pkg-config --cflags pacemaker-cluster glib-2.0 libxml-2.0)
# votesim comes first, so that its functions take the place of corosync's.
LDLIBS = $(VOTESIM_LIBS) $(shell pkg-config --libs pacemaker-cluster glib-2.0 libxml-2.0) -lcmocka

check: test_controller
	./test_controller

test_controller: test_controller.o controller.o
test_controller.o controller.o: controller.h

clean:
	rm -f test_controller *.o

.PHONY: check clean
