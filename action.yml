name: kubefolio
description: Check a site about your cluster, or comment on a pull request with what it changes in the cluster
inputs:
  command:
    description: "check; readme, to fail if its tables are out of date; or diff in a GitOps repository"
    default: check
  arguments:
    description: "What follows the command, as in --strict --from snapshot.age"
    default: ""
  folder:
    description: "The folder of mkdocs.yml, or of the GitOps repository"
    default: .
runs:
  using: composite
  steps:
    - name: Know the command
      shell: bash
      env:
        COMMAND: ${{ inputs.command }}
      run: |
        case "$COMMAND" in
          check | readme | diff) ;;
          *) echo "::error::command: choose check, readme or diff" && exit 2 ;;
        esac
    - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405 # v6.2.0
      with:
        python-version: "3.15"
        update-environment: false
      id: python
    - name: Install kubefolio
      shell: bash
      env:
        PYTHON: ${{ steps.python.outputs.python-path }}
      run: |
        "$PYTHON" -m venv "$RUNNER_TEMP/kubefolio"
        cd "$GITHUB_ACTION_PATH"
        pip=("$RUNNER_TEMP/kubefolio/bin/pip" install --quiet --disable-pip-version-check --require-hashes)
        "${pip[@]}" -r requirements/site.txt -r requirements/build.txt
        "${pip[0]}" install --quiet --disable-pip-version-check --no-deps --no-build-isolation .
    # Each problem stands at its line of the pull request.
    - name: Check
      if: inputs.command == 'check' || inputs.command == 'readme'
      shell: bash
      working-directory: ${{ inputs.folder }}
      env:
        COMMAND: ${{ inputs.command }}
        ARGUMENTS: ${{ inputs.arguments }}
      run: |
        command=(check)
        [ "$COMMAND" != readme ] || command=(readme --check)
        code=0
        # shellcheck disable=SC2086  # several words
        "$RUNNER_TEMP/kubefolio/bin/kubefolio" "${command[@]}" -o json $ARGUMENTS >"$RUNNER_TEMP/found.json" || code=$?
        # An annotation must begin its line, and on a runner with a terminal, the progress is still on this one.
        echo
        folder=$(git rev-parse --show-prefix) jq --raw-output 'def escape: gsub("%"; "%25") | gsub("\n"; "%0A");
          .findings[]
          | (env.folder + (.file // "mkdocs.yml") | escape | gsub(","; "%2C") | gsub(":"; "%3A")) as $file
          | {error: "error", warning: "warning", unverified: "warning"}[.level] as $level
          | if $level then "::\($level) file=\($file),line=\(.line // 1)::\(.text | escape)"
            else "\(.area // ""): \(.text)" end' "$RUNNER_TEMP/found.json"
        exit "$code"
    # Needs the whole history (fetch-depth: 0). With pull-requests: write, it becomes a comment, which each push updates.
    - name: Diff
      if: inputs.command == 'diff'
      shell: bash
      working-directory: ${{ inputs.folder }}
      env:
        ARGUMENTS: ${{ inputs.arguments || 'HEAD^1 HEAD' }}
        GH_TOKEN: ${{ github.token }}
        PULL_REQUEST: ${{ github.event.pull_request.number }}
      run: |
        # shellcheck disable=SC2086  # several words
        "$RUNNER_TEMP/kubefolio/bin/kubefolio" diff -o markdown $ARGUMENTS >"$RUNNER_TEMP/changes.md"
        cat "$RUNNER_TEMP/changes.md" >>"$GITHUB_STEP_SUMMARY"
        # All workflows comment as the same user, so ours is found by its first line.
        MARKER="<!-- kubefolio diff /$(git rev-parse --show-prefix) -->"
        export MARKER
        comment() {
          issues="repos/$GITHUB_REPOSITORY/issues"
          ours='.[] | select(.user.type == "Bot" and (.body | startswith(env.MARKER))) | .id'
          id=$(gh api --paginate "$issues/$PULL_REQUEST/comments" --jq "$ours" | tail -n 1) || return
          request=(--method POST "$issues/$PULL_REQUEST/comments")
          [ -z "$id" ] || request=(--method PATCH "$issues/comments/$id")
          { echo "$MARKER" && cat "$RUNNER_TEMP/changes.md"; } | gh api --silent "${request[@]}" --field body=@-
        }
        [ -z "$PULL_REQUEST" ] || comment ||
          echo "::notice::To have this as a comment, give the job the permission pull-requests: write"
