/* usage: relay ROUNDS. Two threads wake each other in turn, without any timeout. */
#include <pthread.h>
#include <semaphore.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static int questions[2];
static sem_t answers;

static void *answer(void *ctx)
{
	char byte;

	while (read(questions[0], &byte, 1) == 1)
		sem_post(&answers);
	return ctx;
}

int main(int count, char **arguments)
{
	int rounds = count > 1 ? atoi(arguments[1]) : 1;
	pthread_t thread;

	sem_init(&answers, 0, 0);
	(void)!pipe(questions);
	pthread_create(&thread, NULL, answer, NULL);
	for (int i = 0; i < rounds; i++) {
		(void)!write(questions[1], "", 1);
		sem_wait(&answers);
	}
	printf("%d answers\n", rounds);
	return 0;
}
