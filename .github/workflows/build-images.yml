# Both images for two architectures, signed, with an SBOM. image.yml and release.yml call it. The strict
# build and the gate run inside the image's build, so that nothing is pushed that must not be published. No credentials of a
# cluster are needed: the site is built from a snapshot.
name: build-images
on:
  workflow_call:
    inputs:
      tag:
        description: Their tag and version, besides the commit
        type: string
        required: true
    secrets:
      KUBEFOLIO_ALIAS_KEY:
        description: Opens the snapshot, if that's encrypted
        required: false
permissions: {}
env:
  REGISTRY: ghcr.io
jobs:
  image:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
      packages: write
      id-token: write # signs as this workflow, without a key
    strategy:
      matrix:
        include:
          - {target: site, suffix: ""}
          - {target: builder, suffix: -builder}
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
          fetch-depth: 0 # past commits tell which files were private
      - uses: docker/setup-qemu-action@96fe6ef7f33517b61c61be40b68a1882f3264fb8 # v4.2.0
        with:
          platforms: arm64
      - uses: docker/setup-buildx-action@37fe631027851001ddb9b187196cc803df7f5f0e # v4.3.0
      - uses: sigstore/cosign-installer@d58896d6a1865668819e1d91763c7751a165e159 # v3.9.2
      - uses: docker/login-action@4907a6ddec9925e35a0a9e82d7399ccc52663121 # v4.1.0
        with:
          registry: ${{ env.REGISTRY }}
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - name: Name the image
        id: name
        env:
          SUFFIX: ${{ matrix.suffix }}
        run: echo "image=${REGISTRY}/${GITHUB_REPOSITORY,,}${SUFFIX}" >>"$GITHUB_OUTPUT"
      - id: build
        uses: docker/build-push-action@53b7df96c91f9c12dcc8a07bcb9ccacbed38856a # v7.3.0
        with:
          context: .
          target: ${{ matrix.target }}
          platforms: linux/amd64,linux/arm64
          push: true
          sbom: true
          provenance: false # it would have GitHub's push event, with commit messages and their authors
          tags: |
            ${{ steps.name.outputs.image }}:${{ github.sha }}
            ${{ steps.name.outputs.image }}:${{ inputs.tag }}
          secrets: |
            alias-key=${{ secrets.KUBEFOLIO_ALIAS_KEY }}
          build-args: |
            SNAPSHOT=${{ vars.SNAPSHOT }}
            SITE_URL=${{ vars.SITE_URL }}
            VERSION=${{ inputs.tag }}
            REVISION=${{ github.sha }}
            SOURCE=${{ github.server_url }}/${{ github.repository }}
      - name: Sign what was pushed
        env:
          IMAGE: ${{ steps.name.outputs.image }}
          DIGEST: ${{ steps.build.outputs.digest }}
        run: cosign sign --yes --recursive "${IMAGE}@${DIGEST}"
      - name: Keep the digest for the next job
        env:
          IMAGE: ${{ steps.name.outputs.image }}
          DIGEST: ${{ steps.build.outputs.digest }}
          TARGET: ${{ matrix.target }}
        run: mkdir digest && echo "${IMAGE}@${DIGEST}" >"digest/${TARGET}"
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: digest-${{ matrix.target }}
          path: digest
          retention-days: 1
