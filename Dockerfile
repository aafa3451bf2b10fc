# The console, and a ZooKeeper member that works like the official image (docs/deploy/containers.md):
#   docker build -t zoodeck .
ARG BASE=node:26-bookworm-slim

# The package is the same for every architecture, so the first two stages run on the builder's own, without emulation.
FROM --platform=$BUILDPLATFORM ${BASE} AS package
WORKDIR /source
COPY package.json package-lock.json ./
RUN --mount=type=secret,id=npmrc,target=/root/.npmrc npm ci --ignore-scripts --no-audit --no-fund
COPY . .
RUN npm pack --pack-destination / && mv /zoodeck-*.tgz /zoodeck.tgz

FROM --platform=$BUILDPLATFORM ${BASE} AS install
COPY --from=package /zoodeck.tgz /
RUN npm install --global --offline --prefix /image/opt/zoodeck --no-audit --no-fund /zoodeck.tgz
# Scripts written for the official image call these commands by name. npm's zkServer would only start the script.
RUN cd /image/opt/zoodeck/bin && ln -s ../lib/node_modules/zoodeck/server/bin/*.sh . \
    && ln -sf ../lib/node_modules/zoodeck/server/bin/zkServer .
COPY server/deploy/zkProbe /image/opt/zoodeck/bin/
COPY server/deploy/docker-entrypoint.sh server/deploy/healthcheck.sh /image/
# Group 0 can write too, because OpenShift runs containers as an arbitrary user in that group.
RUN cd /image && mkdir conf data datalog logs && chown 1000:0 conf data datalog logs && chmod 775 conf data datalog logs

FROM ${BASE}
ENV PATH=/opt/zoodeck/bin:$PATH \
    container=oci \
    ZOODECK_HOST=:: \
    ZOODECK_DATA=/data \
    ZOOCFGDIR=/conf \
    ZOO_CONF_DIR=/conf \
    ZOO_DATA_DIR=/data \
    ZOO_DATA_LOG_DIR=/datalog \
    ZOO_LOG_DIR=/logs
COPY --from=install /image /
# The same user that owns the data in the official image.
USER 1000:1000
# As in the official image, `docker exec NAME bin/zkCli.sh` works.
WORKDIR /opt/zoodeck
VOLUME ["/conf", "/data", "/datalog", "/logs"]
EXPOSE 2181 2888 3888 8080 3000
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=10s --timeout=10s --start-period=2m CMD ["/healthcheck.sh"]
ENTRYPOINT ["/docker-entrypoint.sh"]
