#!/bin/sh
# zkCli under Apache's name. It also reads CLIENT_JVMFLAGS and JVMFLAGS from java.env.
[ -n "$BASH_VERSION" ] || ! command -v bash >/dev/null || exec bash "$0" "$@"
bin=$(dirname "$(readlink -f "$0")")
ZOOBINDIR=$(dirname "$0")
# shellcheck source=server/bin/zkEnv.sh
. "$bin/zkEnv.sh"
CLIENT_JVMFLAGS="$CLIENT_JVMFLAGS $JVMFLAGS" exec "$bin/zkCli" "$@"
