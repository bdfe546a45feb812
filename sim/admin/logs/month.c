/*
 * The short names of months in the languages of many administrators, as glibc has them: journalctl and syslog write
 * them in the locale's. None of these means two months.
 */
#include "sim/admin/logs/month.h"

#include <string.h>

static const char *const names[] = {
	" jan janv ene gen sty led янв tammi oca січ ian яну Ιαν 1月 1월 ",
	" feb févr fev lut úno фев helmi Şub febr лют Φεβ 2月 2월 ",
	" mar mär mars mrt bře мар maalis márc бер Μαρ 3月 3월 ",
	" apr avril abr kwi dub апр april huhti nis ápr кві Απρ 4月 4월 ",
	" may mai mag mei maj kvě мая touko máj тра май Μαΐ 5月 5월 ",
	" jun juin giu cze čen июн juni kesä haz jún чер iun юни Ιουν 6月 6월 ",
	" jul juil lug lip čec июл juli heinä tem júl лип iul юли Ιουλ 7月 7월 ",
	" aug août ago sie srp авг elo ağu сер Αυγ 8月 8월 ",
	" sep sept set wrz zář сен syys eyl szept вер сеп Σεπ 9月 9월 ",
	" oct okt ott out paź říj окт loka eki жов Οκτ 10月 10월 ",
	" nov lis ноя marras kas лис ное Νοε 11月 11월 ",
	" dec dez déc dic gru pro дек des joulu ara гру Δεκ 12月 12월 ",
};

static char lower_character(char c)
{
	return c >= 'A' && c <= 'Z' ? (char)(c - 'A' + 'a') : c;
}

unsigned month_of(const char *name, size_t size)
{
	char word[24] = " ";

	if (size > 0 && name[size - 1] == '.')
		size--;
	if (size == 0 || size + 3 > sizeof word)
		return 0;
	for (size_t i = 0; i < size; i++)
		word[i + 1] = lower_character(name[i]);
	word[size + 1] = ' ';
	for (unsigned month = 0; month < 12; month++)
		if (strstr(names[month], word))
			return month + 1;
	return 0;
}
