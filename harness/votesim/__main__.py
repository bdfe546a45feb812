"""`python3 -m votesim` runs the votesim program of this package. With --cflags or --libs, it prints the flags for a test in C."""

import os
import sys

from .exceptions import VotesimError
from .locate import library_path, program_path


def compiler_flags() -> dict[str, str]:
    """The header is beside the directory of the library, in a wheel, in a build and in an installation."""
    directory = os.path.dirname(library_path())
    return {"--cflags": f"-I{os.path.join(os.path.dirname(directory), 'include')}", "--libs": f"-L{directory} -Wl,-rpath,{directory} -lvotesim"}


def main() -> int:
    try:
        if sys.argv[1:] and set(sys.argv[1:]) <= {"--cflags", "--libs"}:
            print(*(compiler_flags()[option] for option in sys.argv[1:]))
            return 0
        os.execv(program_path(), ["votesim", *sys.argv[1:]])
    except (VotesimError, OSError) as error:
        print(f"votesim: {error}", file=sys.stderr)
    return 2


if __name__ == "__main__":
    sys.exit(main())
