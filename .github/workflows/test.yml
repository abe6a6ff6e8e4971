# Every pull request and every commit on main: the checks, a strict build, and the tests of make test-all, without credentials.
name: test
on:
  pull_request:
  push:
    branches: [main]
permissions: {}
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true
jobs:
  # In Debian, where the tests install the servers that they run, and on the Python of benchmarks/counts.json.
  test:
    strategy:
      fail-fast: false
      matrix:
        stage: [checks, test, test-slow, test-servers]
    runs-on: ubuntu-24.04
    container:
      image: docker.io/library/python:3.14-slim-bookworm
      options: --init # reaps the processes that tests kill
    timeout-minutes: 60
    permissions:
      contents: read
    steps:
      - run: apt-get update -qq && apt-get install -qq --yes --no-install-recommends git make openssl >/dev/null
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
          fetch-depth: 0 # past commits tell which files were private
      # The checkout belongs to the runner's user, not to the container's.
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run "$STAGE"
        env:
          STAGE: ${{ matrix.stage }}

  # Argo CD and Traefik run in a network namespace, which a container can't make.
  isolated:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
          fetch-depth: 0 # past commits tell which files were private
      - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405 # v6.2.0
        with:
          python-version-file: .python-version
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: sudo apt-get update -qq && sudo apt-get install -qq --yes nginx prometheus redis-server
      - run: make programs
      - run: KUBEFOLIO_REQUIRE_SERVERS=1 tests/isolated/enter .venv/bin/python -m pytest tests/isolated

  # pip installs the wheel, then try, init, serve and build. Untested: this job hasn't run on either system yet.
  laptop:
    strategy:
      fail-fast: false
      matrix:
        system: [macos-latest, windows-latest]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 15
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
          fetch-depth: 0 # past commits tell which files were private
      - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405 # v6.2.0
        with:
          python-version-file: .python-version
      - run: python -m pip install --require-hashes -r requirements/test.txt
      - run: python -m pip install --no-deps --editable .
      - run: python -m pytest tests/test_wheel.py

  # Known flaws in what is locked, asked of a public database; on its own, since a new one is no fault of the change.
  audit:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
          fetch-depth: 0 # past commits tell which files were private
      - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405 # v6.2.0
        with:
          python-version-file: .python-version
      - run: make audit

  # What the pages of a pull request look like: the published site as an artifact, built from the snapshot in Git.
  preview:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
          fetch-depth: 0 # past commits tell which files were private
      - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405 # v6.2.0
        with:
          python-version-file: .python-version
      - run: make published
      - id: upload
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: site
          path: .cache/published/current/site
          retention-days: 7
          if-no-files-found: error
      - name: Say where it is
        env:
          ARTIFACT: ${{ steps.upload.outputs.artifact-url }}
        run: echo "The site of this pull request is [an artifact](${ARTIFACT})." >>"$GITHUB_STEP_SUMMARY"
