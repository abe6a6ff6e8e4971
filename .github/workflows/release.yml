# A tag v1.2.3 publishes that version: images, chart, package, manual and release notes. How to prepare one: CONTRIBUTING.md.
# Untested until the first release: everything but `make dist`. PyPI has to trust this workflow first, with the environment
# pypi (https://docs.pypi.org/trusted-publishers/), and GitHub Pages has to be on, with GitHub Actions as its source.
# The environment github-pages has to allow the tags v*: by default, only the main branch may deploy to it.
name: release
on:
  push:
    tags: ["v*"]
permissions: {}
concurrency:
  group: release
  cancel-in-progress: false
jobs:
  # Builds everything, and opens the demo from the wheel. Fails if the tag isn't the version, or the changelog lacks it.
  dist:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
    outputs:
      version: ${{ steps.version.outputs.version }}
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
          fetch-depth: 0 # past commits tell which files were private
      - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405 # v6.2.0
        with:
          python-version-file: .python-version
      - run: make dist
      - id: version
        run: echo "version=${GITHUB_REF_NAME#v}" >>"$GITHUB_OUTPUT"
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: dist
          path: dist
          retention-days: 7

  images:
    needs: dist
    permissions:
      contents: read
      packages: write
      id-token: write # signs as this workflow, without a key
    uses: ./.github/workflows/build-images.yml # zizmor: ignore[self-repository]
    secrets:
      KUBEFOLIO_ALIAS_KEY: ${{ secrets.KUBEFOLIO_ALIAS_KEY }}
    with:
      tag: ${{ needs.dist.outputs.version }}

  # To oci://ghcr.io/<owner>/charts/kubefolio. Its builder's image is there by now.
  chart:
    needs: images
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      actions: read # downloads this run's artifacts
      contents: read
      packages: write
      id-token: write # signs as this workflow, without a key
    steps:
      - uses: sigstore/cosign-installer@d58896d6a1865668819e1d91763c7751a165e159 # v3.9.2
      - name: Push and sign the chart
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh run download "$GITHUB_RUN_ID" --repo "$GITHUB_REPOSITORY" --name dist --dir dist
          echo "$GH_TOKEN" | helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          echo "$GH_TOKEN" | cosign login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          charts="ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/charts"
          digest=$(helm push dist/chart/*.tgz "oci://$charts" 2>&1 | tee /dev/stderr | sed -n 's/^Digest: //p')
          cosign sign --yes "$charts/kubefolio@$digest"

  # Without a password. The action also uploads an attestation for each file.
  pypi:
    needs: images
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    environment:
      name: pypi
      url: https://pypi.org/p/kubefolio
    permissions:
      actions: read # downloads this run's artifacts
      contents: read
      id-token: write # tells PyPI which workflow this is
    steps:
      - name: Fetch what was built
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh run download "$GITHUB_RUN_ID" --repo "$GITHUB_REPOSITORY" --name dist --dir dist
      - uses: pypa/gh-action-pypi-publish@7245906fb61fa33a13554f9d5fb856fe61758086 # v1.14.3
        with:
          packages-dir: dist/pypi

  notes:
    needs: [chart, pypi]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      actions: read # downloads this run's artifacts
      contents: write
    steps:
      - name: Publish the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh run download "$GITHUB_RUN_ID" --repo "$GITHUB_REPOSITORY" --name dist --dir dist
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag \
            --title "kubefolio ${GITHUB_REF_NAME#v}" --notes-file dist/notes.md dist/pypi/* dist/chart/*

  manual:
    needs: pypi
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      pages: write
      id-token: write # tells GitHub Pages which workflow this is
    environment:
      name: github-pages
      url: ${{ steps.publish.outputs.page_url }}
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
          fetch-depth: 0 # past commits tell which files were private
      - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405 # v6.2.0
        with:
          python-version-file: .python-version
      - id: pages
        uses: actions/configure-pages@45bfe0192ca1faeb007ade9deae92b16b8254a0d # v6.0.0
      - run: make manual
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}/
      - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
        with:
          path: .cache/manual
      - id: publish
        uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
