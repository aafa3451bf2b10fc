#!/bin/sh
# The image's entry point (docs/deploy/containers.md). Runs the given command, or the program that the variables configure.
# A ZooKeeper member is set up by the same ZOO_* variables as in the official image.
set -eu

member_variables='MY_ID|SERVERS|CFG_EXTRA|4LW_COMMANDS_WHITELIST|TICK_TIME|INIT_LIMIT|SYNC_LIMIT|MAX_CLIENT_CNXNS'
member_variables="$member_variables|AUTOPURGE_PURGEINTERVAL|AUTOPURGE_SNAPRETAINCOUNT|STANDALONE_ENABLED|ADMINSERVER_ENABLED"

say() {
  echo "docker-entrypoint: $*" >&2
}

# Kubernetes sets these to tcp://… in every pod if a service is named zoodeck or zoodeck-server.
case ${ZOODECK_PORT:-} in tcp://*) unset ZOODECK_PORT ;; esac
case ${ZOODECK_SERVER_PORT:-} in tcp://*) unset ZOODECK_SERVER_PORT ;; esac

if [ $# -eq 0 ]; then
  if [ -n "${ZOODECK_CONNECT:-}${ZOODECK_CONFIG:-}" ]; then
    set -- zoodeck
  elif [ -f "$ZOO_CONF_DIR/zoo.cfg" ] || env | grep -Eq "^ZOO_($member_variables)="; then
    set -- zkServer start-foreground
  else
    set -- zoodeck
  fi
fi
program=${1##*/}

# Variables may name folders that a volume does not have yet.
case $program in
  zoodeck) mkdir -p "$ZOODECK_DATA" ;;
  *) mkdir -p "$ZOO_DATA_DIR" "$ZOO_DATA_LOG_DIR" "$ZOO_LOG_DIR" ;;
esac 2>/dev/null || true

# As root, only change the folders' owner, then continue as the image's user.
case $program in
  zkServer | zkServer.sh | zoodeck)
    if [ "$(id -u)" = 0 ]; then
      find "$ZOO_DATA_DIR" "$ZOO_DATA_LOG_DIR" "$ZOO_LOG_DIR" ! -user 1000 -exec chown -h 1000:1000 {} +
      exec setpriv --reuid=1000 --regid=1000 --clear-groups "$0" "$@"
    fi
    ;;
esac

require_writable() { # FOLDER ADVICE
  [ ! -w "$1" ] || return 0
  say "User $(id -u) cannot write to $1, which belongs to user $(stat -c %u "$1" 2>/dev/null || echo unknown)."
  say "$2"
  exit 1
}

common_settings() {
  cat <<END_OF_SETTINGS
dataDir=$ZOO_DATA_DIR
dataLogDir=$ZOO_DATA_LOG_DIR
tickTime=${ZOO_TICK_TIME:-2000}
initLimit=${ZOO_INIT_LIMIT:-5}
syncLimit=${ZOO_SYNC_LIMIT:-2}
autopurge.snapRetainCount=${ZOO_AUTOPURGE_SNAPRETAINCOUNT:-3}
autopurge.purgeInterval=${ZOO_AUTOPURGE_PURGEINTERVAL:-0}
maxClientCnxns=${ZOO_MAX_CLIENT_CNXNS:-60}
standaloneEnabled=${ZOO_STANDALONE_ENABLED:-true}
admin.enableServer=${ZOO_ADMINSERVER_ENABLED:-true}
END_OF_SETTINGS
  [ -z "${ZOO_4LW_COMMANDS_WHITELIST:-}" ] || echo "4lw.commands.whitelist=$ZOO_4LW_COMMANDS_WHITELIST"
  # Split at whitespace, without glob expansion.
  set -f
  for line in ${ZOO_CFG_EXTRA:-}; do echo "$line"; done
  set +f
}

server_lines() {
  servers=${ZOO_SERVERS:-server.1=localhost:2888:3888;2181}
  for line in $servers; do echo "$line"; done
  # Lists from before ZooKeeper 3.5 name no client port.
  case "$servers ${ZOO_CFG_EXTRA:-}" in
    *\;* | *lientPort=*) ;;
    *) echo clientPort=2181 ;;
  esac
}

# Whether zoo.cfg lacks one of the generated settings. Ignores the changes of a reconfig, which adds backslashes and
# removes the keys that move into the server list.
edited() {
  grep -vE '^(peerType|clientPort|secureClientPort)' "$settings_before" | tr -d '\\' \
    | grep -qvxF "$(tr -d '\\' <"$config")"
}

# Generates zoo.cfg, unless the user provided or edited it. The variables may change while a volume keeps the file, so
# the generated settings are saved next to it. A server list that a reconfig has changed is kept.
write_config() {
  config=$ZOO_CONF_DIR/zoo.cfg
  settings_before=$ZOO_CONF_DIR/.zoo-settings
  servers_before=$ZOO_CONF_DIR/.zoo-servers
  settings=$(common_settings)
  servers=$(server_lines)
  if [ -f "$config" ]; then
    [ -f "$settings_before" ] && [ -f "$servers_before" ] || return 0
    ! edited || return 0
    if [ "$(cat "$servers_before")" = "$servers" ]; then
      [ "$(cat "$settings_before")" != "$settings" ] || return 0
      changed=$(grep -E '^(dynamicConfigFile|clientPort)=' "$config" || true)
    fi
    say "The ZOO_* variables have changed. Writing $config again."
  fi
  require_writable "$ZOO_CONF_DIR" 'Mount a volume or a tmpfs there that this user can write to, or a zoo.cfg of your own.'
  echo "$settings" >"$settings_before"
  echo "$servers" >"$servers_before"
  printf '%s\n' "$settings" "${changed:-$servers}" >"$config"
}

write_id() {
  file=$ZOO_DATA_DIR/myid
  if [ ! -f "$file" ]; then
    echo "${ZOO_MY_ID:-1}" >"$file"
  elif [ -n "${ZOO_MY_ID:-}" ] && [ "$(tr -d '[:space:]' <"$file")" != "$ZOO_MY_ID" ]; then
    say "$file says $(cat "$file"). ZOO_MY_ID=$ZOO_MY_ID is ignored."
  fi
}

hand_over='Start the container once as root (--user root). It then hands the folder over to user 1000.'
case $program in
  zkCli | zkCli.sh | zkData | zkRolling | zkProbe) ;;
  zoodeck)
    require_writable "$ZOODECK_DATA" "$hand_over"
    ;;
  *)
    # Any other command may be a script that starts a member, so prepare the same files as the official image.
    require_writable "$ZOO_DATA_DIR" "$hand_over"
    require_writable "$ZOO_DATA_LOG_DIR" "$hand_over"
    write_config
    write_id
    ;;
esac
exec "$@"
