#include "sim/base/text.h"

#include <errno.h>
#include <stdarg.h>

#include "sim/base/ensure.h"

char *text_format(const char *format, ...)
{
	va_list arguments;
	char *text;

	va_start(arguments, format);
	ALWAYS_GETS(vasprintf(&text, format, arguments) >= 0);
	va_end(arguments);
	return text;
}

bool fail_with(char *why, size_t why_size, const char *format, ...)
{
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(why, why_size, format, arguments);
	va_end(arguments);
	return false;
}

bool fail_with_errno(char *why, size_t why_size, const char *format, ...)
{
	int error = errno;
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(why, why_size, format, arguments);
	va_end(arguments);
	return fail_with(why + strlen(why), why_size - strlen(why), ": %s", strerror(error));
}

FILE *text_open(struct text_stream *stream)
{
	*stream = (struct text_stream){0};
	stream->file = open_memstream(&stream->text, &stream->size);
	if (!stream->file)
		memory_out();
	return stream->file;
}

char *text_close(struct text_stream *stream)
{
	if (fclose(stream->file) != 0)
		memory_out();
	return stream->text;
}
