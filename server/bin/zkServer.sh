#!/bin/sh
# zkServer under Apache's name. Like Apache's script, it looks for a bare file name in the configuration folder first.
ZOOBINDIR=$(dirname "$0") ZOODECK_APACHE_NAME=1 exec "$(dirname "$(readlink -f "$0")")/zkServer" "$@"
