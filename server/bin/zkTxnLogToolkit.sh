#!/bin/sh
# Prints, repairs or truncates a transaction log: zkTxnLogToolkit.sh --help.
exec "$(dirname "$(readlink -f "$0")")/zkData" toolkit txn-log "$@"
