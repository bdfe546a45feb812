"""Mutation testing with mutants generated from the core's source.

usage: python3 -m harness.mutation.systematic [-j N] [-k TEXT] [--rules] [--again survivors] [--write]

Each mutant (harness/mutation/systematic/points.py) goes through the test stages (harness/mutation/systematic/judges.py) until one kills
it. With --rules, testing continues until one of the checker's rules kills it, so that the table shows what the rules
detect without expectations. Outcomes are stored in build/systematic/results.jsonl: an interrupted run resumes, and the
outcomes for a file of the core stay valid until that file changes.
After a change to the checker, the scenarios or the fuzzers, use --again survivors to retest the survivors, or
--again all to start over.

harness/mutation/mutants/survivors.txt gives the reason why each survivor is not killed. The exit status is 1 if a survivor is
missing from that file, or a listed mutant is killed. --write writes mutants.md and mutants-survivors.tsv in reports/results.
"""

import argparse
import concurrent.futures
import os
import sys

from harness.support import make
from . import judges, points, results, schemata, table


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("-j", "--jobs", type=int, default=os.cpu_count())
    parser.add_argument("-k", "--only", default="", help="test only mutants whose name contains this text")
    parser.add_argument("--rules", action="store_true", help="keep testing a mutant until a rule kills it")
    parser.add_argument("--again", choices=["survivors", "all"], help="discard the stored outcomes of these mutants")
    parser.add_argument("--write", action="store_true", help="write mutants.md and mutants-survivors.tsv in reports/results")
    options = parser.parse_args()
    walks = points.walk()
    mutants = [mutant for walk in walks for mutant in walk.mutants]
    make("all")
    store = results.Store(os.path.join(schemata.FOLDER, "results.jsonl"), results.fingerprint())
    store.forget(options.again, [mutant for mutant in mutants if options.only in mutant.name])
    chosen = [mutant for mutant in mutants if options.only in mutant.name and store.wants(mutant, options.rules)]
    if chosen:
        print(f"{len(mutants)} mutants, {len(chosen)} to test", flush=True)
        programs = schemata.build(walks, jobs=options.jobs)
        every = judges.Judges(programs, schemata.build_tests(programs),
                              schemata.build_fuzzers(programs, options.jobs))
        print(f"{len(every.recordings.exact)} recordings are reproduced exactly", flush=True)
        # The slow look comes last: it kills few, and who wants numbers early need not wait for it.
        for looks in (judges.Judges.LOOKS[:-1], judges.Judges.LOOKS):
            with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
                for done, _ in enumerate(pool.map(lambda mutant: store.examine(every, mutant, options.rules, looks), chosen), 1):
                    if done % 50 == 0 or done == len(chosen):
                        print(f"{done} of {len(chosen)}", flush=True)
        for walk in walks:
            store.same_code(walk, options.jobs)
    reasons = table.reasons()
    mistakes = table.mistakes(mutants if not options.only else [], store, reasons)
    print(table.summary(mutants, store, reasons))
    if options.write:
        table.write(mutants, store, reasons)
    for mistake in mistakes:
        print(mistake)
    return 1 if mistakes else 0


if __name__ == "__main__":
    sys.exit(main())
