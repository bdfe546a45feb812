/* The list holds paths, not inode numbers: under --watch an editor frees those, and an output may get one next. */
#include "sim/base/input_files.h"

#include <stdint.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/text_set.h"

static _Thread_local bool is_collecting;
static struct texts paths; /* each with its NUL */

void input_files_begin(void)
{
	is_collecting = true;
}

void input_files_end(void)
{
	is_collecting = false;
	texts_free(&paths);
}

void input_files_add(const char *path)
{
	if (is_collecting)
		(void)texts_number(&paths, path, strlen(path) + 1);
}

const char *input_files_get(uint32_t number)
{
	return number < paths.count ? texts_get(&paths, number, &(size_t){0}) : NULL;
}

static bool is_same_inode(const struct stat *one, const struct stat *other)
{
	return S_ISREG(one->st_mode) && one->st_dev == other->st_dev && one->st_ino == other->st_ino;
}

const char *input_files_find(const char *path)
{
	struct stat file, input;

	if (!is_collecting || stat(path, &file) != 0)
		return NULL;
	for (uint32_t i = 0; i < paths.count; i++) {
		size_t size;
		const char *name = texts_get(&paths, i, &size);
		const bool is_stdin = strcmp(name, "-") == 0;

		if ((is_stdin ? fstat(STDIN_FILENO, &input) : stat(name, &input)) == 0 &&
		    is_same_inode(&file, &input))
			return is_stdin ? path : name;
	}
	return NULL;
}

bool is_same_file(const char *path, const char *other)
{
	struct stat one, two;

	return stat(path, &one) == 0 && stat(other, &two) == 0 && is_same_inode(&one, &two);
}
