# What stands in for images from elsewhere. None has code of kubefolio, so all are kept between runs.
FROM localhost/base AS nginx
STOPSIGNAL SIGQUIT

FROM localhost/base AS git
RUN apt-get update \
  && apt-get install --yes --no-install-recommends git openssh-client \
  && rm -rf /var/lib/apt/lists/*

FROM git AS git-sync
COPY bin/busybox git-sync /usr/local/bin/
ENTRYPOINT ["git-sync"]

# With the dependencies here, the site's own Dockerfiles only have to install kubefolio.
FROM git AS python
COPY site.txt /tmp/
RUN pip install --compile --no-cache-dir --requirement /tmp/site.txt
