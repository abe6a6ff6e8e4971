# Composite actions that stand in for other people's: the inputs and outputs that our workflows use, and one script each.
# A script has each input as $INPUT_NAME. $FORGE is the folder of what GitHub would keep.
actions/checkout:
  inputs: {fetch-depth: "1", persist-credentials: "true"}
  run: |
    depth=()
    [ "$INPUT_FETCH_DEPTH" = 0 ] || depth=(--depth "$INPUT_FETCH_DEPTH")
    git init --quiet
    git remote add origin "file://$FORGE/origin"
    git fetch --quiet "${depth[@]}" origin "$GITHUB_REF"
    git checkout --quiet FETCH_HEAD
actions/setup-python:
  inputs: {python-version: "", update-environment: "true"}
  outputs: [python-path]
  run: |
    "python$INPUT_PYTHON_VERSION" -m venv "$RUNNER_TEMP/python"
    echo "python-path=$RUNNER_TEMP/python/bin/python" >>"$GITHUB_OUTPUT"
    [ "$INPUT_UPDATE_ENVIRONMENT" = false ] || echo "$RUNNER_TEMP/python/bin" >>"$GITHUB_PATH"
actions/configure-pages:
  outputs: [base_url]
  run: echo "base_url=$PAGES_URL" >>"$GITHUB_OUTPUT"
actions/upload-pages-artifact:
  inputs: {path: "", include-hidden-files: ""}
  run: cp -R "$INPUT_PATH" "$FORGE/artifact"
actions/deploy-pages:
  outputs: [page_url]
  run: |
    mv "$FORGE/artifact" "$FORGE/pages"
    echo "page_url=$PAGES_URL/" >>"$GITHUB_OUTPUT"
actions/cache/restore:
  inputs: {path: "", key: "", restore-keys: ""}
  run: |
    [ ! -e "$FORGE/cache" ] || install -D "$FORGE/cache" "$INPUT_PATH"
actions/cache/save:
  inputs: {path: "", key: ""}
  run: cp "$INPUT_PATH" "$FORGE/cache"
docker/setup-qemu-action:
  inputs: {platforms: ""}
  run: "true"
docker/setup-buildx-action:
  run: "true"
docker/login-action:
  inputs: {registry: "", username: "", password: ""}
  run: buildah login --username "$INPUT_USERNAME" --password-stdin "$INPUT_REGISTRY" <<<"$INPUT_PASSWORD"
docker/build-push-action:
  inputs: {context: "", file: "", build-args: "", secrets: "", platforms: "", push: "false", provenance: "", tags: "", target: "", outputs: ""}
  outputs: [digest]
  run: |
    export SECRET="${INPUT_SECRETS#*=}"
    options=(${INPUT_TAGS:+--tag "$INPUT_TAGS"} ${INPUT_TARGET:+--target "$INPUT_TARGET" --output "$INPUT_OUTPUTS"})
    for argument in $INPUT_BUILD_ARGS; do options+=(--build-arg "$argument"); done
    buildah bud --file "$INPUT_FILE" ${SECRET:+--secret "id=${INPUT_SECRETS%%=*},env=SECRET"} "${options[@]}" "$INPUT_CONTEXT"
    [ "$INPUT_PUSH" = true ] || exit 0
    buildah push --digestfile "$RUNNER_TEMP/digest" "$INPUT_TAGS"
    echo "digest=$(cat "$RUNNER_TEMP/digest")" >>"$GITHUB_OUTPUT"
