# Two images from one file:
#   docker build --target site --build-arg SNAPSHOT=snapshot.age -t portfolio .       the site, built from a snapshot
#   docker build --target builder -t portfolio-builder .                              what builds it in the cluster
# An encrypted snapshot also needs its key: --secret id=alias-key,env=KUBEFOLIO_ALIAS_KEY
# Without SNAPSHOT the site shows the built-in example. 'make pin-images' looks the digests up again.
ARG PYTHON_IMAGE=docker.io/library/python:3.15-slim@sha256:65a65fc7b30b06cb6df4930fd4650697cb23f4c2698ab81fc87e4b031bc36928
ARG NGINX_IMAGE=docker.io/nginx/nginx-unprivileged:1.30-alpine

# hadolint ignore=DL3006
FROM ${PYTHON_IMAGE} AS install
ENV PATH=/opt/kubefolio/bin:$PATH UV_COMPILE_BYTECODE=1 UV_LINK_MODE=copy UV_NO_CACHE=1
WORKDIR /src
COPY requirements requirements
RUN python3 -m venv /opt/uv \
  && /opt/uv/bin/pip install --no-cache-dir --disable-pip-version-check --require-hashes -r requirements/uv.txt \
  && python3 -m venv --without-pip /opt/kubefolio \
  && /opt/uv/bin/uv pip install --python /opt/kubefolio --require-hashes -r requirements/site.txt \
  && /opt/uv/bin/uv pip install --python /opt/uv --require-hashes -r requirements/sbom.txt
COPY pyproject.toml README.md LICENSE ./
COPY plugins plugins
COPY hooks hooks
COPY guide guide
COPY tools/project.py tools/
COPY deploy/chart deploy/chart
COPY examples/homelab/snapshot.json examples/homelab/history.jsonl examples/homelab/
RUN /opt/uv/bin/uv pip install --python /opt/kubefolio --no-deps \
    --require-build-hashes --build-constraints requirements/build.txt . \
  && /opt/uv/bin/cyclonedx-py environment /opt/kubefolio --output-reproducible --of JSON -o /opt/kubefolio/sbom.cdx.json

# hadolint ignore=DL3006
FROM ${PYTHON_IMAGE} AS builder
ARG VERSION=unknown
ARG REVISION=unknown
ARG SOURCE=https://github.com/example/portfolio
LABEL org.opencontainers.image.title="kubefolio builder" \
  org.opencontainers.image.description="Reads a cluster and publishes its site into a folder" \
  org.opencontainers.image.licenses="Apache-2.0" \
  org.opencontainers.image.version="${VERSION}" \
  org.opencontainers.image.revision="${REVISION}" \
  org.opencontainers.image.source="${SOURCE}"
ENV PATH=/opt/kubefolio/bin:$PATH PYTHONDONTWRITEBYTECODE=1 HOME=/tmp XDG_CACHE_HOME=/tmp/cache
# What reads a GitOps repository, and pushes a snapshot. Debian drops a version as soon as there is a newer one.
# hadolint ignore=DL3008
RUN apt-get update \
  && apt-get install --yes --no-install-recommends ca-certificates git openssh-client \
  && rm -rf /var/lib/apt/lists/*
COPY --from=install /opt/kubefolio /opt/kubefolio
USER 10101:10101
WORKDIR /tmp
EXPOSE 9180
# PID 1 would lose a SIGTERM while Python starts. A blocked one waits until kubefolio takes it.
ENTRYPOINT ["env", "--block-signal=TERM", "kubefolio"]
CMD ["build", "--help"]

FROM install AS build
COPY . .
ARG SNAPSHOT=""
ARG EDITION=public
ARG SITE_URL=http://127.0.0.1:8080/
ENV KUBEFOLIO_FROM=${SNAPSHOT} KUBEFOLIO_EDITION=${EDITION} SITE_URL=${SITE_URL}
# With the gate: what must not be published ends the build here.
RUN --mount=type=secret,id=alias-key \
  KUBEFOLIO_ALIAS_KEY_FILE=/run/secrets/alias-key kubefolio build --unattended --into /srv/kubefolio

# A configuration that nginx refuses stops the build. Its access log is /dev/stdout, which this user may not open in CI.
# hadolint ignore=DL3006
FROM ${NGINX_IMAGE} AS checked
COPY nginx.conf /etc/nginx/nginx.conf
USER 10101:10101
RUN nginx -e stderr -t >/dev/null

# hadolint ignore=DL3006
FROM ${NGINX_IMAGE} AS site
ARG VERSION=unknown
ARG REVISION=unknown
ARG SOURCE=https://github.com/example/portfolio
LABEL org.opencontainers.image.title="kubefolio site" \
  org.opencontainers.image.description="A site about a Kubernetes cluster, built from facts" \
  org.opencontainers.image.licenses="Apache-2.0" \
  org.opencontainers.image.version="${VERSION}" \
  org.opencontainers.image.revision="${REVISION}" \
  org.opencontainers.image.source="${SOURCE}"
COPY --from=checked /etc/nginx/nginx.conf /etc/nginx/nginx.conf
COPY --from=install /opt/kubefolio/sbom.cdx.json /usr/share/doc/kubefolio/
COPY --from=build /srv/kubefolio /srv/kubefolio
USER 10101:10101
EXPOSE 8080 8081
STOPSIGNAL SIGQUIT
ENTRYPOINT ["nginx", "-e", "stderr", "-g", "daemon off;"]
