#!/bin/sh
# Installs or updates the machine whose folder `swarm init` has put this script into.
# It restarts nothing, and leaves the machine's data alone. See docs/how_to/deploy.md.
set -eu
umask 022
cd "$(dirname "$0")"

fail() { echo "install.sh: $*" >&2; exit 2; }
installed() { sed -n "s/^$1=\"\(.*\)\"$/\1/p" /etc/fleet/fleet.env 2>/dev/null || true; }
roster_number() { sed -n 's/^ "number": \([0-9]*\),$/\1/p' "$1"; }

# put FILE MODE GROUP: replace /FILE in one step, because running nodes reload their keys and certificates.
put() {
  install -D -m "$2" -g "$3" "$1" "/$1.new"
  if ! cmp -s "$1" "/$1"; then
    case $1 in etc/fleet/keys/*|etc/fleet/tls/*) ;; *) changed="$changed /$1" ;; esac
    case $1 in *.yaml|*.env) [ ! -f "/$1" ] || cp -p "/$1" "/$1.old" ;; esac
  fi
  mv "/$1.new" "/$1"
}

has_gateway_packages() {
  bash -c 'source "$0" && python3 -s -c "from robot_swarm_orch.gateway import packages
raise SystemExit(not packages.are_installed())"' "$ROS_SETUP"
}

has_numba() {
  bash -c 'source "$0" && python3 -s -c "import numba"' "$ROS_SETUP" 2>/dev/null
}

# page NAME: print the path of a page of the manual on this machine.
page() {
  bash -c 'source "$0" && python3 -s -c "import sys; from robot_swarm_orch import about
print(about.resolve_pages(sys.argv[1]))" "$1"' "$ROS_SETUP" "$1" 2>/dev/null || echo "$1"
}

start=true force=false changed=
for option; do
  case $option in
    --no-start) start=false ;;
    --force) force=true ;;
    *) fail "usage: sudo sh install.sh [--no-start] [--force]" ;;
  esac
done
[ -f etc/fleet/fleet.env ] || fail "run the copy in a machine's folder from 'swarm init'"
. etc/fleet/fleet.env
[ "$(id -u)" = 0 ] || fail "run it with sudo"
[ -r "$ROS_SETUP" ] ||
  fail "$ROS_SETUP is missing: install the Debian package, or use 'swarm init --setup FILE'"

old_units=$(installed UNITS)
if $force; then
  :
elif [ "$(installed FLEET_ID)" = "$FLEET_ID" ]; then
  [ "$(installed MACHINE)" = "$MACHINE" ] ||
    fail "this machine is $(installed MACHINE), but the folder is for $MACHINE: copy the right one"
  [ ! -f /etc/fleet/keys/roster ] ||
    [ "$(roster_number etc/fleet/keys/roster)" -ge "$(roster_number /etc/fleet/keys/roster)" ] ||
    fail "this machine has a newer roster: run 'swarm init', and copy the folder again"
elif [ -e /etc/fleet/keys ] || [ -n "$(ls -A /var/lib/fleet 2>/dev/null)" ]; then
  fail "this machine has keys or data of another installation: stop it, and move /etc/fleet and" \
    "/var/lib/fleet away. With --force, its settings and keys are replaced, and its data is kept"
fi

# Where the Debian package has a file, that one counts, so that upgrades replace it.
for file in etc/sysusers.d/* etc/sysctl.d/* etc/systemd/system/*; do
  [ -f "/usr/lib/${file#etc/}" ] || put "$file" 644 root
done
systemd-sysusers fleet.conf
put etc/fleet/fleet.env 644 root
while IFS= read -r file; do
  case $file in *.key) put "$file" 640 fleet ;; *) put "$file" 644 root ;; esac
done <<FILES
$(find etc/fleet -type f)
FILES

users=var/lib/fleet/gateway/users.json
install -d -o fleet -g fleet /var/lib/fleet
# Earlier releases kept the gateway's data here. It stays in use until the new folder exists.
earlier=/var/lib/fleet/.ros/robot_swarm_orch/$SWARM_SITE/gateway
if [ -f $users ] && [ -d "$earlier" ] && [ ! -d /var/lib/fleet/gateway ]; then
  [ -e "$earlier/users.json" ] || install -m 600 -o fleet -g fleet $users "$earlier"
elif [ -f $users ] && [ ! -e /$users ]; then
  install -d -m 700 -o fleet -g fleet /var/lib/fleet/gateway
  install -m 600 -o fleet -g fleet $users /$users
fi

# So that `sudo swarm` works without a sourced ROS.
if [ ! -e /usr/local/bin/swarm ]; then
  mkdir -p /usr/local/bin
  cat > /usr/local/bin/swarm <<'COMMAND'
#!/bin/bash
set_up() { source "$(source /etc/fleet/fleet.env && echo "$ROS_SETUP")"; }
set_up && PYTHONSAFEPATH=1 exec python3 -m robot_swarm_orch.cli "$@"
COMMAND
  chmod 755 /usr/local/bin/swarm
fi

now=
if [ -d /run/systemd/system ]; then
  now=--now
  systemctl daemon-reload
  sysctl --quiet --load etc/sysctl.d/60-fleet.conf ||
    echo "install.sh: the kernel settings were not applied; in a container, set them on the host" >&2
fi
for unit in $old_units; do
  case " $UNITS " in *" $unit "*) ;; *) systemctl --quiet disable $now "$unit" ;; esac
done
case " $old_units " in *" swarm-gateway.service "*)
  [ -f etc/fleet/gateway.yaml ] || rm -f /etc/fleet/tls/gateway.key /etc/fleet/tls/gateway.crt ;;
esac
$start || now=
systemctl --quiet enable $now $UNITS

echo "Installed $MACHINE of the site $SWARM_SITE. Logs: journalctl --unit 'swarm-*' --follow"
if [ -n "$old_units" ] && [ -n "$changed" ]; then
  echo "Changed:$changed"
  echo "To apply that, on one machine at a time: sudo systemctl restart $UNITS"
elif [ -z "$now" ]; then
  echo "Nothing was started. To start: sudo systemctl start $UNITS"
fi
if [ -f etc/fleet/coordinator.yaml ] && ! has_numba; then
  echo "install.sh: Numba cannot be imported, so traffic planning on two-way lanes is slow. Install it as" \
    "in $(page docs/installation.md#numba-on-coordinators), and then 'sudo systemctl restart swarm-coordinator'" >&2
fi
if [ -f etc/fleet/gateway.yaml ] && ! has_gateway_packages; then
  echo "install.sh: the web UI cannot start without its Python packages. Run the 'pip install' of" \
    "$(page docs/reference/installed_files.md), and then 'sudo systemctl restart swarm-gateway'" >&2
fi
