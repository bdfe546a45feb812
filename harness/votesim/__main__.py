"""`python3 -m votesim` runs the votesim program of this package."""

import os
import sys

from .exceptions import VotesimError
from .locate import program_path


def main() -> int:
    try:
        os.execv(program_path(), ["votesim", *sys.argv[1:]])
    except (VotesimError, OSError) as error:
        print(f"votesim: {error}", file=sys.stderr)
    return 2


if __name__ == "__main__":
    sys.exit(main())
