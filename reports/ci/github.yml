# GitHub Actions: copy to .github/workflows/votesim.yml in the repository that has your scenarios.
name: votesim
on: [push, pull_request]
jobs:
  scenarios:
    runs-on: ubuntu-latest
    container: debian:12
    steps:
      - uses: actions/checkout@v4
      - name: install votesim
        run: |
          apt-get update && apt-get install -y --no-install-recommends git ca-certificates gcc make libc6-dev libyaml-dev libxxhash-dev
          git clone --depth 1 "$VOTESIM_REPOSITORY" /tmp/votesim
          make -C /tmp/votesim -j "$(nproc)" install
        env:
          VOTESIM_REPOSITORY: ${{ vars.VOTESIM_REPOSITORY }}
      # The coverage report suggests a command for each gap. With --coverage-min rules=50, the job also fails if coverage is too low.
      - name: run the scenarios
        run: votesim run -j 4 -q --strict --junit votesim.xml --markdown votesim.md --github - --coverage votesim-coverage scenarios/
      - name: show the summary
        if: always()
        run: cat votesim.md >> "$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: votesim
          path: |
            votesim.xml
            votesim-coverage
