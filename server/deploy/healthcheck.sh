#!/bin/bash
# Checks whether this container's member or console responds. Pass /api/health/ready to check the console's readiness.
if [ -f "$ZOOCFGDIR/zoo.cfg" ]; then exec zkProbe; fi
path=${1:-/api/health} port=${ZOODECK_PORT:-3000}
# Kubernetes sets tcp://ADDRESS:PORT for a service of this name.
exec 3<>"/dev/tcp/localhost/${port##*:}" || exit 1
printf 'GET %s HTTP/1.0\r\nHost: localhost\r\n\r\n' "$path" >&3
read -r -t 5 _ status _ <&3
echo "$path: $status"
[ "$status" = 200 ]
