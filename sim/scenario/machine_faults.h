/* Faults of a node's machine: its disk, its clock, and the scheduling of its threads. */
#ifndef SIM_SCENARIO_MACHINE_FAULTS_H
#define SIM_SCENARIO_MACHINE_FAULTS_H

#include <stdint.h>

/* What a power loss does to the changes that were not flushed to disk. */
/* Begins the line of a node's log that says what a power loss has cost its disk. */
#define DISCARDED_TEXT "votesim: the power loss discards "

enum unsynced {
	UNSYNCED_NOT_GIVEN, /* a step follows its cluster; a cluster loses them if it has programs */
	UNSYNCED_KEPT,
	UNSYNCED_SOME,
	UNSYNCED_LOST,
	UNSYNCED_COUNT
};

#define WRITEBACK_NEVER UINT64_MAX
#define WRITEBACK_LINUX_NS 30000000000ull /* vm.dirty_expire_centisecs */

/* Of ext4's commits, and of Linux's flusher threads. */
static inline uint64_t writeback_period_ns(uint64_t writeback_ns)
{
	const uint64_t default_ns = 5000000000;

	return writeback_ns < default_ns ? writeback_ns : default_ns;
}

/* The worst case: data expires, waits for the flusher, and then for the commit of its file's size. */
static inline uint64_t writeback_latest_ns(uint64_t writeback_ns)
{
	return writeback_ns + 2 * writeback_period_ns(writeback_ns);
}

#define MEMORY_DEFAULT_BYTES (4ull << 30)

enum disk_error { DISK_WORKS, DISK_EIO, DISK_EROFS, DISK_ERROR_COUNT };

struct disk_fault { /* a `disk` step changes only what it has */
	bool has_slow, has_full, has_error;
	bool is_full;
	enum disk_error error;
	uint64_t slow_ns; /* of each flush */
};

#define CLOCK_RATE_ONE_PPM 1000000
#define DRIFT_MIN_PPM (-900000)

struct clock_fault {
	int64_t jump_ns; /* of the time of day */
	bool has_drift;
	int32_t drift_ppm;
};

/* The virtual time that passes while a clock with this drift counts a duration, in any unit; rounded up. */
static inline uint64_t duration_with_drift(uint64_t duration, int32_t drift_ppm)
{
	const uint64_t rate_ppm = (uint32_t)(CLOCK_RATE_ONE_PPM + drift_ppm);

	if (!drift_ppm)
		return duration;
	return duration / rate_ppm * CLOCK_RATE_ONE_PPM +
	       (duration % rate_ppm * CLOCK_RATE_ONE_PPM + rate_ppm - 1) / rate_ppm;
}

enum preemption {
	PREEMPT_NOT_GIVEN, /* off, except in a search */
	PREEMPT_OFF,
	PREEMPT_ON,
	PREEMPT_BY_OPTION, /* --preempt */
};

#define DATE_TEXT_SIZE 16

struct scenario;
struct step;

extern const char *const unsynced_names[UNSYNCED_COUNT];
extern const char *const disk_error_names[DISK_ERROR_COUNT];

/* For the power loss of a `crash` step; NULL: for any other, such as fencing. Never UNSYNCED_NOT_GIVEN. */
enum unsynced unsynced_of(const struct scenario *scenario, const struct step *step);
/* Does a step wipe the disk, or can it lose the ring id, which corosync stores without a flush? */
bool step_loses_ring_id(const struct scenario *scenario, const struct step *step);
/* Does it ask for the loss of unsynced changes by a key, or has it a `disk` step? */
bool scenario_has_disk_faults(const struct scenario *scenario);
/* Has it a power loss with `unsynced: some`? */
bool scenario_keeps_some_unsynced(const struct scenario *scenario);
/* For a recording: sets the keys that the scenario leaves to the defaults. */
void scenario_pin_power_loss(struct scenario *scenario);
/* After how long unflushed data expires; 0: never. */
uint64_t scenario_writeback_ns(const struct scenario *scenario);
/* For a search without programs: gives a scenario that can lose unsynced changes the writeback of Linux. */
void scenario_assume_writeback(struct scenario *scenario);
uint64_t scenario_memory_bytes(const struct scenario *scenario);
/* The date on which the nodes start, as YYYY-MM-DD. Returns `text`. */
const char *scenario_date_text(const struct scenario *scenario, char text[DATE_TEXT_SIZE]);
/* Midnight UTC of that date, since 1970. */
uint64_t scenario_epoch_ns(const struct scenario *scenario);
uint32_t days_in_month(uint32_t year, uint32_t month);
bool scenario_preempts(const struct scenario *scenario);
/* The bounds of the virtual time in which a node counts this duration, with any drift of the scenario or none. */
uint64_t shortest_with_drift(const struct scenario *scenario, uint64_t duration);
uint64_t longest_with_drift(const struct scenario *scenario, uint64_t duration);

#endif
