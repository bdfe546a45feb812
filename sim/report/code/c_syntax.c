#include "sim/report/code/c_syntax.h"

#include <ctype.h>

#include "sim/base/ensure.h"

#define RAW_DELIMITER_MAX 16u

/* In these lists, each word has a space on both sides. */
static const char c_extensions[] = " c h C H cc hh cpp hpp cxx hxx c++ h++ tcc ipp tpp inl inc def y l ";
static const char c_keywords[] =
	" _Alignas _Alignof _Atomic _Bool _Complex _Generic _Noreturn _Static_assert _Thread_local alignas alignof "
	"asm auto bool break case char const constexpr continue default do double else enum extern false float for "
	"goto if inline int long nullptr register restrict return short signed sizeof static static_assert struct "
	"switch thread_local true typedef typeof union unsigned void volatile while ";
static const char cxx_keywords[] =
	" and catch char8_t char16_t char32_t class co_await co_return co_yield concept const_cast consteval "
	"constinit decltype delete dynamic_cast explicit export final friend mutable namespace new noexcept not "
	"operator or override private protected public reinterpret_cast requires static_cast template this throw try "
	"typeid typename using virtual wchar_t xor ";
static const char raw_prefixes[] = " R LR uR UR u8R ";

struct c_lexer {
	const char *at;
	bool is_cxx;
	bool is_line_start, is_after_include; /* but for white space */
};

static bool list_has_word(const char *list, const char *word, size_t length)
{
	char spaced[24];

	if (length + 3 > sizeof spaced)
		return false;
	(void)snprintf(spaced, sizeof spaced, " %.*s ", (int)length, word);
	return strstr(list, spaced) != NULL;
}

static const char *identifier_end(const char *at)
{
	while (isalnum((unsigned char)*at) || *at == '_' || *at == '$' || (unsigned char)*at >= 0x80)
		at++;
	return at;
}

/* A quote within a number separates its digits. */
static const char *number_end(const char *at)
{
	for (;; at++) {
		at = identifier_end(at);
		if (*at != '.' && !(*at == '\'' && isalnum((unsigned char)at[1])) &&
		    !((*at == '+' || *at == '-') && strchr("eEpP", at[-1])))
			return at;
	}
}

/* The length of a backslash that continues its line, with the line break; or 0. */
static size_t continuation_length(const char *at)
{
	return strncmp(at, "\\\n", 2) == 0 ? 2 : strncmp(at, "\\\r\n", 3) == 0 ? 3 : 0;
}

/* Up to the `quote`, or to the end of a line that is not continued. */
static const char *quoted_end(const char *at, char quote)
{
	while (*at && *at != '\n' && *at != quote) {
		if (continuation_length(at))
			at += continuation_length(at);
		else
			at += *at == '\\' && at[1] && !continuation_length(at + 1) ? 2 : 1;
	}
	return at + (*at && *at != '\n');
}

static const char *end_after(const char *at, const char *closing)
{
	const char *found = strstr(at, closing);

	return found ? found + strlen(closing) : at + strlen(at);
}

/* `at` follows R". */
static const char *raw_string_end(const char *at)
{
	const size_t length = strcspn(at, "() \\\n\"");
	char closing[RAW_DELIMITER_MAX + 3];

	if (at[length] != '(' || length > RAW_DELIMITER_MAX)
		return quoted_end(at, '"');
	(void)snprintf(closing, sizeof closing, ")%.*s\"", (int)length, at);
	return end_after(at + length, closing);
}

static enum c_token lex_word(struct c_lexer *lexer)
{
	const char *word = lexer->at, *end = identifier_end(word);
	const size_t length = (size_t)(end - word);

	if (*end == '"' && list_has_word(raw_prefixes, word, length)) {
		lexer->at = raw_string_end(end + 1);
		return C_STRING;
	}
	lexer->at = end;
	if (list_has_word(c_keywords, word, length) || (lexer->is_cxx && list_has_word(cxx_keywords, word, length)))
		return C_KEYWORD;
	return C_PLAIN;
}

static enum c_token lex_token(struct c_lexer *lexer)
{
	const char *at = lexer->at;

	if (*at == '/' && (at[1] == '*' || at[1] == '/')) {
		lexer->at = at[1] == '*' ? end_after(at + 2, "*/") : quoted_end(at, '\n');
		return C_COMMENT;
	}
	if (*at == '"' || *at == '\'' || (*at == '<' && lexer->is_after_include)) {
		lexer->at = *at == '<' ? quoted_end(at + 1, '>') : quoted_end(at + 1, *at);
		return C_STRING;
	}
	if (*at == '#' && lexer->is_line_start) {
		lexer->at = identifier_end(at + 1 + strspn(at + 1, " \t"));
		return C_DIRECTIVE;
	}
	if (isdigit((unsigned char)*at)) {
		lexer->at = number_end(at);
		return C_NUMBER;
	}
	if (identifier_end(at) != at)
		return lex_word(lexer);
	lexer->at++;
	return C_PLAIN;
}

uint8_t *c_syntax_classify(const char *path, const char *source)
{
	const char *dot = strrchr(basename(path), '.');
	struct c_lexer lexer = {source, .is_cxx = !dot || strcmp(dot, ".c") != 0, .is_line_start = true};
	uint8_t *tokens = allocate(strlen(source), sizeof *tokens);

	if (dot && !list_has_word(c_extensions, dot + 1, strlen(dot + 1)))
		return tokens;
	while (*lexer.at) {
		const char *start = lexer.at;
		const enum c_token token = lex_token(&lexer);
		const size_t length = (size_t)(lexer.at - start);

		memset(tokens + (start - source), (int)token, length);
		if (*start != ' ' && *start != '\t') {
			lexer.is_line_start = *start == '\n';
			lexer.is_after_include =
				token == C_DIRECTIVE && memmem(start, length, "include", strlen("include"));
		}
	}
	return tokens;
}
