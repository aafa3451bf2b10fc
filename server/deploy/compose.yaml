# Three ZooKeeper members and the console (docs/deploy/containers.md):
#   docker compose -f server/deploy/compose.yaml up
# The console alone, for an ensemble that runs elsewhere:
#   ZOODECK_CONNECT=zk-a:2181,zk-b:2181 docker compose -f server/deploy/compose.yaml up console
name: zoodeck

x-zoodeck: &zoodeck
  image: zoodeck
  build:
    context: ../..
  read_only: true
  cap_drop: [ALL]
  security_opt: ['no-new-privileges:true']
  restart: unless-stopped
  stop_grace_period: 1m

x-ensemble: &ensemble
  ZOO_SERVERS: >-
    server.1=zk1:2888:3888;2181
    server.2=zk2:2888:3888;2181
    server.3=zk3:2888:3888;2181
  # zookeeper.db.autocreate=false: a member that lost its volumes has no vote. A new ensemble starts once all are empty.
  ZOO_CFG_EXTRA: db.autocreate=false db.initializeWhenAllEmpty=true
  ZOO_4LW_COMMANDS_WHITELIST: mntr,conf,envi,hash,cons,dump,ruok
  ZOO_AUTOPURGE_PURGEINTERVAL: 24

services:
  console:
    <<: *zoodeck
    environment:
      ZOODECK_CONNECT: ${ZOODECK_CONNECT:-zk1:2181,zk2:2181,zk3:2181}
      # Anyone who reaches the port can change the ensemble's data, so it is published only to this machine.
      ZOODECK_REQUIRE_LOGIN: 'false'
    ports: ['127.0.0.1:3000:3000']
    volumes: ['console:/data']

  zk1:
    <<: *zoodeck
    environment: { <<: *ensemble, ZOO_MY_ID: 1 }
    ports: ['127.0.0.1:2181:2181']
    volumes: ['zk1-data:/data', 'zk1-log:/datalog']

  zk2:
    <<: *zoodeck
    environment: { <<: *ensemble, ZOO_MY_ID: 2 }
    ports: ['127.0.0.1:2182:2181']
    volumes: ['zk2-data:/data', 'zk2-log:/datalog']

  zk3:
    <<: *zoodeck
    environment: { <<: *ensemble, ZOO_MY_ID: 3 }
    ports: ['127.0.0.1:2183:2181']
    volumes: ['zk3-data:/data', 'zk3-log:/datalog']

volumes:
  console:
  zk1-data:
  zk1-log:
  zk2-data:
  zk2-log:
  zk3-data:
  zk3-log:
