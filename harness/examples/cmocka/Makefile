# `make check` runs the tests; `make coverage` also writes gcov's report for guard.c to coverage.html.
# `make flag-coverage` reports which tracking flags the tests exercise, and fails below FLAGS_MIN percent.
# Needs votesim, and Debian's libvotequorum-dev, libcmocka-dev, pkg-config and gcovr. STATIC=1 links libvotesim statically.
CFLAGS = -g -Wall -Wextra --coverage
VOTESIM_CFLAGS = $(shell pkg-config --cflags votesim)
VOTESIM_LIBDIR = $(shell pkg-config --variable=libdir votesim)
VOTESIM_LIBS = $(if $(STATIC),$(VOTESIM_LIBDIR)/libvotesim.a -lyaml,$(shell pkg-config --libs votesim) -Wl,-rpath,$(VOTESIM_LIBDIR))
CPPFLAGS = $(VOTESIM_CFLAGS)
LDFLAGS = --coverage
LDLIBS = $(VOTESIM_LIBS) -lcmocka
FLAGS_MIN = 10
VOTESIM = votesim

check: test_guard
	rm -f *.gcda
	./test_guard

coverage: check
	gcovr --filter guard.c --print-summary --html-details coverage.html

flag-coverage: test_guard
	rm -rf sessions
	VOTESIM_SAVE=sessions ./test_guard
	$(VOTESIM) run -q --coverage flags --coverage-min flags=$(FLAGS_MIN) sessions

test_guard: test_guard.o guard.o
test_guard.o guard.o: guard.h

clean:
	rm -rf test_guard *.o *.gcda *.gcno coverage.* sessions flags

.PHONY: check coverage flag-coverage clean
