/* Embeds a file in the votesim binary as the bytes from `name` to `name_end`. */
#ifndef SIM_BASE_EMBEDDED_FILE_H
#define SIM_BASE_EMBEDDED_FILE_H

#define EMBED_FILE(name, path)                           \
	__asm__(".pushsection .rodata\n"                 \
		".global " #name "\n"                    \
		".global " #name "_end\n" #name ":\n"    \
		".incbin \"" path "\"\n" #name "_end:\n" \
		".popsection\n");                        \
	extern const char name[], name##_end[];

#endif
