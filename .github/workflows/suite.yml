name: Test suite

on:
  workflow_call:
    inputs:
      suite:
        description: The option of npm test, all or long
        type: string
        required: true
      parts:
        description: The numbers of the jobs as a JSON list, from 1 without gaps
        type: string
        required: true

permissions:
  contents: read

jobs:
  test:
    name: npm test -- --${{ inputs.suite }}, part ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(inputs.parts) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      # The tests fetch MinIO with it.
      - uses: mamba-org/setup-micromamba@v3
      - name: Allow user namespaces, for small disks and Chromium's sandbox
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: npm test -- "--$SUITE" "$PART"
        env:
          SUITE: ${{ inputs.suite }}
          PART: ${{ matrix.part }}/${{ strategy.job-total }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-results-${{ inputs.suite }}-${{ matrix.part }}
          path: test-results
          retention-days: 7
