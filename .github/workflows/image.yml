# main, every night and on demand: both images are built; then the digest goes into deploy/values.yaml, from where Argo CD
# takes it.
name: image
on:
  push:
    branches: [main]
    # The commit of the digest itself builds nothing.
    paths-ignore: [deploy/values.yaml]
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:
permissions: {}
concurrency:
  group: image-${{ github.ref }}
  cancel-in-progress: false
jobs:
  image:
    if: github.ref == format('refs/heads/{0}', github.event.repository.default_branch)
    permissions:
      contents: read
      packages: write
      id-token: write # signs as this workflow, without a key
    uses: ./.github/workflows/build-images.yml # zizmor: ignore[self-repository]
    secrets:
      KUBEFOLIO_ALIAS_KEY: ${{ secrets.KUBEFOLIO_ALIAS_KEY }}
    with:
      tag: latest-good

  # The digest, into the GitOps repository: this one, or the one that the variable GITOPS_REPOSITORY names, with a token
  # that may write there and nothing else.
  commit:
    needs: image
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      actions: read # downloads this run's artifacts
      contents: write
    env:
      GITOPS: ${{ vars.GITOPS_REPOSITORY || github.repository }}
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          repository: ${{ env.GITOPS }}
          token: ${{ secrets.GITOPS_TOKEN || github.token }}
          persist-credentials: false
      - name: Fetch the digests
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh run download "$GITHUB_RUN_ID" --repo "$GITHUB_REPOSITORY" --pattern 'digest-*' --dir /tmp/digests
      - name: Write and push them
        env:
          TOKEN: ${{ secrets.GITOPS_TOKEN || github.token }}
        run: |
          image=$(grep -q '^mode: image' deploy/values.yaml && echo site || echo builder)
          digest=$(cut -d @ -f 2 "/tmp/digests/digest-$image/$image")
          sed -i "s|^  tag: .*|  tag: ${GITHUB_SHA}@${digest}|" deploy/values.yaml
          git config user.name "github-actions[bot]"
          git config user.email "41898282+github-actions[bot]@users.noreply.github.com"
          git commit --all --message "deps: the site of ${GITHUB_SHA}" || exit 0
          git push "https://x-access-token:${TOKEN}@github.com/${GITOPS}" HEAD
