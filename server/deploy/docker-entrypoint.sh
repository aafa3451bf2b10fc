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

# Splits at whitespace, without glob expansion.
lines_of() (
  set -f
  for line in $1; do echo "$line"; done
)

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
  lines_of "${ZOO_CFG_EXTRA:-}"
}

server_lines() {
  servers=${ZOO_SERVERS:-server.1=localhost:2888:3888;2181}
  lines_of "$servers"
  # Lists from before ZooKeeper 3.5 name no client port.
  case "$servers ${ZOO_CFG_EXTRA:-}" in
    *\;[0-9A-Za-z[]* | *lientPort=*) ;;
    *) echo clientPort=2181 ;;
  esac
}

# The grammar of a server line, for awk. A server ignores a line with any other key, and so would miss a member.
server_grammar='
function is_member(value,   host, address) {
  host = "[^]:;|,=\"\047[]+"
  address = host ":[0-9]+:[0-9]+(:[A-Za-z]+)?"
  gsub(/\[[0-9A-Za-z:.%]+\]/, "ipv6", value)
  return value ~ ("^" address "([|]" address ")*(;((" host ":)?[0-9]+)?)*$")
}'

# Prints the lines of a server list that are not understood. Comments, punctuation and other settings may be among them.
unknown_lines() { # LIST
  printf '%s\n' "$1" | sed -E 's/(^|[[:space:]])#[^:]*$//' | { lines_of "$(cat)"; } | tr '\r' '\n' \
    | LC_ALL=C awk "$server_grammar"'
    { line = $0; gsub(/\\/, "", line); sub(/(\302\240|\343\200\200)+$/, "", line) }
    line !~ /[0-9A-Za-z]/ || line ~ /^[#!]/ { next }
    # This would join the next line.
    /\\$/ { print; next }
    line ~ /^(secureC|c)lientPort(Address)?=/ { next }
    sub(/^server\.[0-9]+[=:]/, "", line) { if (is_member(line)) members++; else print; next }
    line ~ /^(group|weight)\.[0-9]+[=:]/ { next }
    line ~ /^[0-9A-Za-z._-]*[A-Za-z]=/ && line !~ /:[0-9]+:[0-9]/ { settings = settings $0 "\n"; next }
    { print }
    END { if (members == 0) printf "%s", settings }'
}

# Prints the list that was meant, or nothing if that is not certain.
corrected_servers() { # LIST
  printf '%s\n' "$1" | sed -E 's/(^|[[:space:]])#[^:]*$//' | tr '\t\r\n' '   ' | LC_ALL=C awk "$server_grammar"'
    function add(word,   id, name) {
      if (word ~ /^[0-9A-Za-z._-]*[A-Za-z]=/ && word !~ /:[0-9]+:[0-9]/ || word ~ /^(group|weight)\./) {
        others = others " " word
        if ($0 !~ /:[0-9]+:[0-9]/) unsure = 1
        return
      }
      id = ++count
      # Beside addresses, a bare word may be a remark or a port.
      if (word !~ /[:=]/ && ($0 ~ /:/ || word ~ /^[0-9]+$/)) unsure = 1
      if (match(tolower(word), /^([a-z._-]*[0-9]+=|server\.[0-9]+:)/)) {
        id = substr(word, 1, RLENGTH); gsub(/[^0-9]/, "", id); word = substr(word, RLENGTH + 1)
      }
      # The form of Bitnami: host:2888:3888[:role]::id.
      if (match(word, /::[0-9]+$/)) { id = substr(word, RSTART + 2); word = substr(word, 1, RSTART - 1) }
      if (word ~ /^([^:;]+|\[[^]]+\])(;|$)/) sub(/;|$/, ":2888:3888&", word)
      else if (word ~ /^([^:;]+|\[[^]]+\]):[0-9]+$/ && !sub(/:2888$/, "&:3888", word)) {
        match(word, /:[0-9]+$/); word = substr(word, 1, RSTART - 1) ":2888:3888;" substr(word, RSTART + 1)
      }
      name = word; sub(/;.*/, "", name)
      if (!is_member(word) || word ~ /[^!-~]|[${}%<>\/]/ || id + 0 > 255 || (id in taken) || (name in taken)) unsure = 1
      taken[id]; taken[name]
      list = list " server." id "=" word
    }
    {
      pairs = split("： : ； ; ， , 、 , ＝ = ． . 。 . ０ 0 １ 1 ２ 2 ３ 3 ４ 4 ５ 5 ６ 6 ７ 7 ８ 8 ９ 9", wide, " ")
      for (at = 1; at < pairs; at += 2) gsub(wide[at], wide[at + 1])
      gsub(/\302\240|\343\200\200|\357\273\277|\342\200\213|“|”|‘|’|["\047]|\\[nr]|ZOO_SERVERS[=:]/, " "); gsub(/\\/, "")
      if ($0 !~ /^ *\[[0-9A-Fa-f:.]+\]/ && sub(/^ *\[/, "")) sub(/\] *$/, "")
      gsub(/ *= */, "="); gsub(/ *: */, ":"); gsub(/ *; */, ";"); gsub(/,/, " ")
      for (at = 1; at <= NF; at++) {
        if ($at !~ /[0-9A-Za-z]/) continue
        # A semicolon begins either a client address or the next member.
        parts = split($at, part, ";"); word = part[1]
        for (next_part = 2; next_part <= parts; next_part++) {
          if (part[next_part] ~ /^[0-9]*$/ || is_member(substr(word, index(word, "=") + 1) ";" part[next_part])) word = word ";" part[next_part]
          else { add(word); word = part[next_part] }
        }
        sub(/;+$/, "", word); add(word)
      }
    }
    END { if (count > 0 && !unsure) print substr(list others, 2) }'
}

refuse_servers() { # LIST UNKNOWN_LINES [LAST_ADVICE]
  say "ZOO_SERVERS cannot be used: $(printf '%s\n' "$2" | head -n 1 | sed -E 's/\\(.)/\1/g') is not a line of the form server.N=host:2888:3888[;2181]."
  corrected=$(corrected_servers "$1")
  if [ -n "$corrected" ]; then
    say "Set it to this value, in which spaces separate the members: $corrected"
  else
    say 'Separate the members with spaces, as in: server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=zk3:2888:3888;2181'
  fi
  case $1 in *\"* | *\'*) say 'Quotes became part of the value. Remove them from a Compose list (- ZOO_SERVERS=…) or an env file.' ;; esac
  [ -n "${ZOO_MY_ID:-}" ] || say "Also set ZOO_MY_ID to this member's N${ZOO_SERVER_ID:+: ZOO_SERVER_ID is not read}."
  [ -z "${3:-}" ] || say "$3"
  exit 1
}

check_servers() {
  unknown=$(unknown_lines "${ZOO_SERVERS:-}")
  [ -z "$unknown" ] || refuse_servers "$ZOO_SERVERS" "$unknown"
}

# A zoo.cfg that stays as it is may still have the lines that an earlier start copied into it.
check_kept_config() {
  ! grep -q '^dynamicConfigFile=' "$config" || return 0
  for list in "${ZOO_SERVERS:-}" "$(cat "$servers_before" 2>/dev/null || true)"; do
    unknown=$(unknown_lines "$list")
    if [ -n "$unknown" ] && grep -qxF -e "$unknown" "$config"; then
      refuse_servers "$list" "$unknown" "$config has this line, and is not generated again. Correct it there too, or delete the file."
    fi
  done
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
    if [ ! -f "$settings_before" ] || [ ! -f "$servers_before" ] || edited; then
      check_kept_config
      return 0
    fi
    if [ "$(cat "$servers_before")" = "$servers" ] && grep -q '^dynamicConfigFile=' "$config"; then
      changed=$(grep -E '^(dynamicConfigFile|clientPort)=' "$config")
    fi
  fi
  [ -n "${changed:-}" ] || check_servers
  if [ -f "$config" ]; then
    [ "$(cat "$settings_before" "$servers_before")" != "$(printf '%s\n' "$settings" "$servers")" ] || return 0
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
