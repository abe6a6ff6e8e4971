# Every night: all tests, load and pixels included, with the newest versions that pyproject.toml allows.
name: nightly
on:
  schedule:
    - cron: "47 2 * * *"
  workflow_dispatch:
permissions: {}
concurrency:
  group: nightly
  cancel-in-progress: true
jobs:
  newest:
    strategy:
      fail-fast: false
      matrix:
        stage: [checks, test, test-slow, test-servers, test-nightly]
    runs-on: ubuntu-24.04
    container:
      image: docker.io/library/python:3.14-slim
      options: --init # reaps the processes that tests kill
    timeout-minutes: 300 # test-nightly runs one test at a time, for hours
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
      - run: make newest
      - run: make "$STAGE" KUBEFOLIO_REQUIRE_SERVERS=1
        env:
          STAGE: ${{ matrix.stage }}

  # The oldest and the newest Python, without root: tests of servers that only Debian's packages bring are skipped.
  python:
    strategy:
      fail-fast: false
      matrix:
        python: ["3.14", "3.15"]
        stage: [test, test-slow, test-servers]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
          fetch-depth: 0 # past commits tell which files were private
      - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405 # v6.2.0
        with:
          python-version: ${{ matrix.python }}
      - run: make "$STAGE"
        env:
          STAGE: ${{ matrix.stage }}
      - if: matrix.stage == 'test'
        run: .venv/bin/python -m pytest -m nightly tests/test_wheel.py

  # The newest release of each engine has to build the same site.
  engines:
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
      - run: make newest engines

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
      - run: KUBEFOLIO_REQUIRE_SERVERS=1 tests/isolated/enter .venv/bin/python -m pytest -m nightly tests/isolated

  # Real containers on cgroup v2. The runner has kind and buildah. This job hasn't run yet.
  node:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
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
      - run: sudo apt-get update -qq && sudo apt-get install -qq --yes debian-archive-keyring mmdebstrap
      - run: kind create cluster --name nightly --wait 5m
      - run: conda create --yes --quiet --prefix "$RUNNER_TEMP/micromamba" --override-channels -c conda-forge micromamba
      - run: sudo env "PATH=$PATH:$RUNNER_TEMP/micromamba/bin" make node-test KIND=nightly
