# `make check` runs the tests; `make coverage` also writes gcov's report for guard.c to coverage.html.
# Needs votesim, and Debian's libvotequorum-dev, libcmocka-dev, pkg-config and gcovr. STATIC=1 links libvotesim statically.
CFLAGS = -g -Wall -Wextra --coverage
VOTESIM_CFLAGS = $(shell pkg-config --cflags votesim)
VOTESIM_LIBDIR = $(shell pkg-config --variable=libdir votesim)
VOTESIM_LIBS = $(if $(STATIC),$(VOTESIM_LIBDIR)/libvotesim.a -lyaml,$(shell pkg-config --libs votesim) -Wl,-rpath,$(VOTESIM_LIBDIR))
CPPFLAGS = $(VOTESIM_CFLAGS)
LDFLAGS = --coverage
LDLIBS = $(VOTESIM_LIBS) -lcmocka

check: test_guard
	rm -f *.gcda
	./test_guard

coverage: check
	gcovr --filter guard.c --print-summary --html-details coverage.html

test_guard: test_guard.o guard.o
test_guard.o guard.o: guard.h

clean:
	rm -f test_guard *.o *.gcda *.gcno coverage.*

.PHONY: check coverage clean
