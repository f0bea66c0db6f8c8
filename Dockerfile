# Govern in one container, with its data and its backups in the volume /data. compose.yaml adds HTTPS.
# The tag names Debian 12, which has the client for the PostgreSQL of compose.yaml. Keep the two at one version.
ARG BASE=python:3.15-slim-bookworm

FROM ${BASE} AS system
# Pango and the fonts make PDF files; PostgreSQL's client makes backups where that is the database.
RUN apt-get update \
    && apt-get install -y --no-install-recommends \
        postgresql-client-15 \
        libpango-1.0-0 libpangoft2-1.0-0 libharfbuzz-subset0 fonts-dejavu-core fonts-noto-core \
    && rm -rf /var/lib/apt/lists/*
# The base image has no compiled standard library, and Govern's account cannot write one.
RUN python3 -m compileall -q -x '/(test|site-packages)/' "$(python3 -c 'import sysconfig; print(sysconfig.get_path("stdlib"))')"

FROM system AS build
RUN python3 -m venv /opt/govern
WORKDIR /source
# The locked packages come first, so that a change of the code does not install them again.
COPY requirements.txt requirements-oidc.txt requirements-pades.txt ./
RUN /opt/govern/bin/pip install --no-cache-dir --no-deps --require-hashes \
    -r requirements.txt -r requirements-oidc.txt -r requirements-pades.txt
COPY . .
RUN /opt/govern/bin/pip install --no-cache-dir --no-deps --no-build-isolation .

FROM system
RUN useradd --uid 10001 --user-group --create-home govern \
    && install -d -o govern -g govern -m 700 /data
COPY --from=build /opt/govern /opt/govern
ENV PATH=/opt/govern/bin:/usr/local/bin:/usr/bin:/bin \
    GOVERN_INSTANCE=/data/instance \
    GOVERN_CONTAINER=1 \
    PYTHONUNBUFFERED=1
USER 10001:10001
WORKDIR /data
VOLUME /data
EXPOSE 8000
# The start period leaves time for an upgrade of the data.
HEALTHCHECK --interval=30s --timeout=10s --start-period=10m \
    CMD ["python3", "-c", "import urllib.request; urllib.request.urlopen('http://127.0.0.1:8000/health', timeout=8)"]
ENTRYPOINT ["govern"]
CMD ["run", "--host", "0.0.0.0"]
