# For a runner inside the cluster, without a Docker daemon: buildah, without root, in the job's own pod. The runner's pods
# need no rights in the cluster; the site is built from the snapshot in Git. The tag of buildah's image is not a digest:
# pin it when you mirror it. GITOPS_TOKEN is a masked and protected variable, seen on main only. The SBOM is in the images.
stages: [test, image, deploy]

default:
  image: docker.io/library/python:3.14-slim
  interruptible: true

variables:
  SITE_IMAGE: $CI_REGISTRY_IMAGE/site
  BUILDER_IMAGE: $CI_REGISTRY_IMAGE/builder
  GIT_DEPTH: "0" # past commits tell which files were private

workflow:
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH

# On the Python of benchmarks/counts.json.
test:
  stage: test
  image: docker.io/library/python:3.14-slim-bookworm
  parallel:
    matrix:
      - STAGE: [checks, test, test-slow, test-servers]
  timeout: 90m
  rules:
    - if: $CI_PIPELINE_SOURCE != "schedule"
  before_script:
    - apt-get update -qq && apt-get install -qq --yes --no-install-recommends make git openssl >/dev/null
  script:
    - .ci/run "$STAGE"

# On a schedule, for which one a night is enough: all tests, load and pixels included, with the newest versions that
# pyproject.toml allows.
newest:
  stage: test
  parallel:
    matrix:
      - STAGE: [checks, test, test-slow, test-servers, test-nightly]
  timeout: 5h # test-nightly runs one test at a time, for hours
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  before_script:
    - apt-get update -qq && apt-get install -qq --yes --no-install-recommends make git openssl >/dev/null
  script:
    - make newest
    - make "$STAGE" KUBEFOLIO_REQUIRE_SERVERS=1

# Other engines than MkDocs: a failure is seen, and stops nothing.
engines:
  stage: test
  allow_failure: true
  before_script:
    - apt-get update -qq && apt-get install -qq --yes --no-install-recommends make git >/dev/null
  script:
    - make newest engines

# What the pages of a merge request look like: to be browsed from the merge request itself.
preview:
  stage: test
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  before_script:
    - apt-get update -qq && apt-get install -qq --yes --no-install-recommends make git >/dev/null
  script:
    - make published
    - cp -rL .cache/published/current/site preview
  artifacts:
    expose_as: The site of this merge request
    paths: [preview/index.html, preview/]
    expire_in: 1 week

# Both images, pushed by digest. vfs and chroot need neither privileges nor a device of the node.
images:
  stage: image
  image: quay.io/buildah/stable:v1.43.0
  interruptible: false
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  variables:
    STORAGE_DRIVER: vfs
    BUILDAH_ISOLATION: chroot
  script:
    - buildah login --username "$CI_REGISTRY_USER" --password-stdin "$CI_REGISTRY" <<<"$CI_REGISTRY_PASSWORD"
    - mkdir digests
    - |
      build() {
        buildah bud --target "$1" --tag "$2:$CI_COMMIT_SHA" \
          ${KUBEFOLIO_ALIAS_KEY:+"--secret=id=alias-key,env=KUBEFOLIO_ALIAS_KEY"} \
          --build-arg "SNAPSHOT=${SNAPSHOT:-}" --build-arg "SITE_URL=${SITE_URL:-http://127.0.0.1:8080/}" \
          --build-arg "REVISION=$CI_COMMIT_SHA" --build-arg "SOURCE=$CI_PROJECT_URL" .
        buildah push --digestfile "digests/$1" "$2:$CI_COMMIT_SHA"
      }
      build site "$SITE_IMAGE"
      build builder "$BUILDER_IMAGE"
  artifacts:
    paths: [digests/]
    expire_in: 1 day

# The digest into deploy/values.yaml of this repository, from where Argo CD takes it.
digest:
  stage: deploy
  interruptible: false
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  before_script:
    - apt-get update -qq && apt-get install -qq --yes --no-install-recommends git >/dev/null
  script:
    - |
      image=$(grep -q '^mode: image' deploy/values.yaml && echo site || echo builder)
      sed -i "s|^  tag: .*|  tag: ${CI_COMMIT_SHA}@$(cat "digests/$image")|" deploy/values.yaml
      git config user.name "$GITLAB_USER_NAME" && git config user.email "$GITLAB_USER_EMAIL"
      git commit --all --message "deps: the site of $CI_COMMIT_SHA [skip ci]" || exit 0
      git push "https://gitlab-ci:${GITOPS_TOKEN}@${CI_SERVER_HOST}/${CI_PROJECT_PATH}" "HEAD:$CI_DEFAULT_BRANCH"
