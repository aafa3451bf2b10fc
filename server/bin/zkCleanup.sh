#!/bin/sh
# Removes old snapshots and the logs that only they need: zkCleanup.sh -n COUNT. See docs/server/server.md.
[ -n "$BASH_VERSION" ] || ! command -v bash >/dev/null || exec bash "$0" "$@"
bin=$(dirname "$(readlink -f "$0")")
ZOOBINDIR=$(dirname "$0")
# shellcheck source=server/bin/zkEnv.sh
. "$bin/zkEnv.sh"
ZOOCFG=$ZOOCFG exec "$bin/zkData" toolkit cleanup "$@"
