# shellcheck shell=bash
# Loads the bash files zookeeper-env.sh and java.env from $ZOOCFGDIR, like Apache's zkEnv.sh. The other scripts here
# source it, and yours may too. If a file fails to load, the script exits, because one of its flags may be the one that
# requires authentication.

[ -z "$BASH_VERSION" ] || set +o posix
if [ $# -gt 1 ] && [ "$1" = --config ]; then
  ZOOCFGDIR=$2
  shift 2
fi
: "${ZOOBINDIR:=.}"
# As in Apache: use ../conf relative to the script, or else ./conf.
if [ -z "$ZOOCFGDIR" ]; then
  ZOOCFGDIR=conf
  for zoodeck_name in "${ZOOCFG:-zoo.cfg}" java.env zookeeper-env.sh; do
    [ ! -f "$ZOOBINDIR/../conf/$zoodeck_name" ] || ZOOCFGDIR=$ZOOBINDIR/../conf
  done
fi

zoodeck_refuse() {
  echo "$zoodeck_file failed to load${1:+: $1}. Nothing is started, because a setting in it may be missing." >&2
  exit 1
}

# Called for each failing command in the file. Only failures that lose a setting are fatal, so ulimit may fail.
zoodeck_failed() {
  zoodeck_line=$3
  case $1:$2 in
    126:* | 127:*) ;;
    *:.\ * | *:source\ *)
      eval "set -- $1 ${2#* }" 2>/dev/null
      # A sourced file may have loaded even though its last command failed.
      [ "$1" != 1 ] || [ ! -r "$2" ] || return 0
      set -- "$1" "$2 cannot be read" "$zoodeck_line"
      ;;
    *:*JVMFLAGS*=*) ;;
    *) return 0 ;;
  esac
  zoodeck_refuse "line $3: $2"
}

# A file that fails stops the start, because a missing setting may be the one that requires authentication.
for zoodeck_file in "$ZOOCFGDIR/zookeeper-env.sh" "$ZOOCFGDIR/java.env"; do
  [ -f "$zoodeck_file" ] || continue
  [ -r "$zoodeck_file" ] || zoodeck_refuse 'it cannot be read'
  # Strip the byte order mark and the Windows line endings that some editors add.
  zoodeck_text=$(sed -e "1s/^$(printf '\357\273\277')//" -e "s/$(printf '\r')\$//" "$zoodeck_file")
  if [ -n "$BASH_VERSION" ]; then
    bash -n -c "$zoodeck_text" || zoodeck_refuse
    trap 'zoodeck_failed $? "$BASH_COMMAND" "$LINENO"' ERR
    if [ "$zoodeck_text" = "$(cat "$zoodeck_file")" ]; then
      # shellcheck disable=SC1090 -- the operator chooses the file
      . "$zoodeck_file"
    else
      eval "$zoodeck_text"
    fi
    trap - ERR
  else
    # Other shells do not report which command failed, so every failure is fatal.
    trap 'zoodeck_refuse "install bash, for which it is written"' EXIT
    set -e
    eval "$zoodeck_text
:"
    set +e
    trap - EXIT
  fi
done
case ${ZOOCFG:=zoo.cfg} in
  # Git Bash has drive letters.
  /* | [A-Za-z]:[\\/]*) ;;
  *) ZOOCFG=$ZOOCFGDIR/$ZOOCFG ;;
esac
