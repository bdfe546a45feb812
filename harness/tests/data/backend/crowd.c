/* Threads and child processes that wake each other in many ways. The order of their output shows the schedule. */
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define THREADS 6
#define ROUNDS 4

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t changed = PTHREAD_COND_INITIALIZER;
static sem_t tokens;
static int current_round;

static void report(const char *who, long number, const char *what)
{
	struct timespec now;

	clock_gettime(CLOCK_REALTIME, &now);
	printf("%ld.%03ld %s %ld %s\n", (long)now.tv_sec, now.tv_nsec / 1000000, who, number, what);
}

/* All threads wait on one condition variable, and a broadcast wakes them together. */
static void *follow_rounds(void *ctx)
{
	long number = (long)ctx;

	for (int seen = 0; seen < ROUNDS; seen++) {
		pthread_mutex_lock(&mutex);
		while (current_round <= seen)
			pthread_cond_wait(&changed, &mutex);
		pthread_mutex_unlock(&mutex);
		report("thread", number, "sees a new round");
		sem_wait(&tokens);
		report("thread", number, "has a token");
		usleep(number % 2 ? 3000 : 5000);
		sem_post(&tokens);
	}
	return NULL;
}

static void child(long number, int from, int to)
{
	struct pollfd ready = {.fd = from, .events = POLLIN};
	unsigned char byte = 0, random[2];

	for (int i = 0; i < ROUNDS; i++) {
		if (poll(&ready, 1, 7) == 0)
			report("child", number, "timed out");
		if (read(from, &byte, 1) != 1)
			break;
		report("child", number, "passes it on");
		(void)!write(to, &byte, 1);
		getrandom(random, sizeof random, 0);
		printf("child %ld draws %02x%02x\n", number, random[0], random[1]);
	}
	exit((int)number);
}

static void run_command(void)
{
	char line[100];
	FILE *command = popen("for i in 1 2 3; do echo $i; sleep 0.01; done; date +%T.%N", "r");

	while (fgets(line, sizeof line, command)) {
		line[strcspn(line, "\n")] = '\0';
		report("command", 0, line);
	}
	pclose(command);
}

int main(void)
{
	int ring[4][2], status;
	pthread_t threads[THREADS];

	sem_init(&tokens, 0, 2);
	for (int i = 0; i < 4; i++)
		(void)!pipe(ring[i]);
	for (long i = 0; i < 3; i++)
		if (fork() == 0)
			child(i + 1, ring[i][0], ring[i + 1][1]);
	for (long i = 0; i < THREADS; i++)
		pthread_create(&threads[i], NULL, follow_rounds, (void *)i);
	for (int i = 0; i < ROUNDS; i++) {
		usleep(10000);
		pthread_mutex_lock(&mutex);
		current_round++;
		pthread_cond_broadcast(&changed);
		pthread_mutex_unlock(&mutex);
		(void)!write(ring[0][1], "", 1);
		report("main", i, "starts a round");
	}
	run_command();
	for (int i = 0; i < THREADS; i++)
		pthread_join(threads[i], NULL);
	while (wait(&status) > 0)
		report("main", WEXITSTATUS(status), "exited");
	return 0;
}
