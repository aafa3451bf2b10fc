#!/bin/sh
# Prints the size of each subtree in a snapshot: zkSnapshotRecursiveSummaryToolkit.sh FILE ZNODE DEPTH.
exec "$(dirname "$(readlink -f "$0")")/zkData" toolkit summary "$@"
