/* The process into which the preloaded library maps a statically linked program: see static_program.h. */
int main(void)
{
	return 126; /* reached only if the library was not loaded */
}
