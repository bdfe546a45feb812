/* Threads and children that wake each other in many ways, all printing: the order of their lines is the schedule. */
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
static int round_now;

static void say(const char *who, long number, const char *what)
{
	struct timespec now;

	clock_gettime(CLOCK_REALTIME, &now);
	printf("%ld.%03ld %s %ld %s\n", (long)now.tv_sec, now.tv_nsec / 1000000, who, number, what);
}

/* All wait for one word, and all hear it at once. */
static void *listen_to_rounds(void *ctx)
{
	long number = (long)ctx;

	for (int heard = 0; heard < ROUNDS; heard++) {
		pthread_mutex_lock(&mutex);
		while (round_now <= heard)
			pthread_cond_wait(&changed, &mutex);
		pthread_mutex_unlock(&mutex);
		say("thread", number, "hears a round");
		sem_wait(&tokens);
		say("thread", number, "has a token");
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
			say("child", number, "has waited in vain");
		if (read(from, &byte, 1) != 1)
			break;
		say("child", number, "passes it on");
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
		say("command", 0, line);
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
		pthread_create(&threads[i], NULL, listen_to_rounds, (void *)i);
	for (int i = 0; i < ROUNDS; i++) {
		usleep(10000);
		pthread_mutex_lock(&mutex);
		round_now++;
		pthread_cond_broadcast(&changed);
		pthread_mutex_unlock(&mutex);
		(void)!write(ring[0][1], "", 1);
		say("main", i, "has begun a round");
	}
	run_command();
	for (int i = 0; i < THREADS; i++)
		pthread_join(threads[i], NULL);
	while (wait(&status) > 0)
		say("main", WEXITSTATUS(status), "has ended");
	return 0;
}
