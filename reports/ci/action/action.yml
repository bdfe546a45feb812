name: votesim
description: Runs `votesim test`, and publishes annotations, a summary and reports. With a votesim.yaml, it needs no input.
inputs:
  scenarios:
    description: Files and directories to run. `auto` means those of votesim.yaml, or else `scenarios`. If it and `probe` are empty, votesim is only installed, for the steps that follow.
    default: auto
  options:
    description: More options of `votesim run`, for both cores. A --coverage-exclude applies to the sum, and a --shard also to the probe of votesim.yaml.
    default: ""
  strict:
    description: Whether the warnings preempted, misaligned and client-rule also fail a run. Other warnings always do.
    default: "true"
  coverage-min:
    description: The least coverage that passes, such as lines=80 or flags=100. Separate several with spaces. It applies to the sum of the probe, the scenarios, and votesim-results/*.info.
    default: ""
  real-core:
    description: Whether the scenarios also run on corosync's own votequorum, which needs x86-64 or arm64.
    default: "true"
  programs:
    description: Whether votesim gets virtual nodes, and runs the scenarios' programs. `auto` means that it does if there is a votesim.yaml. Pacemaker and real corosync also need user namespaces, which Docker forbids by default.
    default: auto
  probe:
    description: Arguments of `votesim probe`, such as "-- ./mydaemon --foreground". It needs `programs`, and replaces the probe of votesim.yaml.
    default: ""
  packages:
    description: Packages to install first, with apt-get, dnf or zypper.
    default: ""
  artifact:
    description: The name of the artifact with the reports. Each job of a workflow needs its own.
    default: votesim
runs:
  using: composite
  steps:
    - name: install packages
      shell: bash
      env:
        VOTESIM_CI_REAL_CORE: ${{ inputs.real-core }}
        VOTESIM_CI_PACKAGES: ${{ inputs.packages }}
      run: bash "$GITHUB_ACTION_PATH/steps.sh" packages
    - name: identify the build
      id: build
      shell: bash
      env:
        VOTESIM_CI_PROGRAMS: ${{ inputs.programs }}
        VOTESIM_CI_REAL_CORE: ${{ inputs.real-core }}
        VOTESIM_CI_PACKAGES: ${{ inputs.packages }}
      run: |
        key=$(bash "$GITHUB_ACTION_PATH/steps.sh" key)
        echo "key=$key" >> "$GITHUB_OUTPUT"
        echo "prefix=$RUNNER_TEMP/$key" >> "$GITHUB_OUTPUT"
    - name: restore votesim from the cache
      uses: actions/cache/restore@v6
      id: cache
      with:
        path: ${{ steps.build.outputs.prefix }}
        key: ${{ steps.build.outputs.key }}
    - name: build votesim
      if: steps.cache.outputs.cache-hit != 'true'
      shell: bash
      env:
        VOTESIM_PREFIX: ${{ steps.build.outputs.prefix }}
        VOTESIM_CI_PROGRAMS: ${{ inputs.programs }}
        VOTESIM_CI_REAL_CORE: ${{ inputs.real-core }}
      run: bash "$GITHUB_ACTION_PATH/steps.sh" build
    # Saved at once, so that a failing scenario does not cost the build.
    - name: save votesim to the cache
      if: steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@v6
      with:
        path: ${{ steps.build.outputs.prefix }}
        key: ${{ steps.build.outputs.key }}
    - name: make votesim available to later steps
      shell: bash
      env:
        VOTESIM_PREFIX: ${{ steps.build.outputs.prefix }}
      run: |
        echo "$VOTESIM_PREFIX/bin" >> "$GITHUB_PATH"
        bash "$GITHUB_ACTION_PATH/steps.sh" environment >> "$GITHUB_ENV"
    - name: votesim test
      id: run
      if: inputs.scenarios != '' || inputs.probe != ''
      shell: bash
      env:
        VOTESIM_CI_SCENARIOS: ${{ inputs.scenarios }}
        VOTESIM_CI_PROBE: ${{ inputs.probe }}
        VOTESIM_CI_OPTIONS: ${{ inputs.options }}
        VOTESIM_CI_STRICT: ${{ inputs.strict }}
        VOTESIM_CI_COVERAGE_MIN: ${{ inputs.coverage-min }}
        VOTESIM_CI_REAL_CORE: ${{ inputs.real-core }}
        VOTESIM_CI_PROGRAMS: ${{ inputs.programs }}
      run: bash "$GITHUB_ACTION_PATH/steps.sh" run
    - name: keep the reports
      if: always() && steps.run.outcome != 'skipped'
      uses: actions/upload-artifact@v7
      with:
        name: ${{ inputs.artifact }}
        path: votesim-results
