/* Statically linked programs are loaded in this one, by the library that is loaded before it. */
int main(void)
{
	return 126; /* it was not */
}
