# shellcheck shell=bash
# A clean root of this Debian release in $root, with the packages of build/packages in its /root. It is deleted on exit.
# Set $name, the prefix of messages, before sourcing this.

fail() {
  echo "${name:?}: $1" >&2
  exit 1
}

[ "$(id -u)" = 0 ] || fail "run this as root"
command -v debootstrap >/dev/null || fail "debootstrap is missing; run packaging/setup --ci"
compgen -G 'build/packages/*.deb' >/dev/null || fail "there are no packages; run packaging/package"
codename=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
# shellcheck disable=SC2016 # apt expands the field
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' "Codename: $codename" | sed -n 1p)
[ -n "$mirror" ] || fail "apt knows no Debian mirror for $codename; run apt-get update"

work=$(mktemp -d "${TMPDIR:-/var/tmp}/tekil-$name.XXXXXX")
trap 'rm -rf --one-file-system "$work"' EXIT
root=$work/root

# logged COMMAND…: shows the output only after a failure.
logged() {
  "$@" >"$work/log" 2>&1 || { tail -n 60 "$work/log" >&2 && fail "the last step failed"; }
}

# in_root [--net] COMMAND…: every mount and process ends with the command. With --net, it has only its own loopback.
in_root() {
  local options=(--mount --ipc --pid --fork --kill-child --root="$root" --mount-proc)
  if [ "$1" = --net ]; then options+=("$1") && shift; fi
  # Without $container, installing Debian 13's procps applies this root's sysctl settings to the host.
  unshare "${options[@]}" env -i container=tekil HOME=/root LANG=C.UTF-8 PATH=/usr/local/bin:/usr/sbin:/usr/bin \
    DEBIAN_FRONTEND=noninteractive "$@"
}

echo "$name: debootstrap"
logged unshare --mount debootstrap --variant=minbase --include=iproute2 "$codename" "$root" "$mirror"
cp /etc/hosts "$root/etc/hosts"
apt-config dump | grep -E '^Acquire::(https?::Proxy|Check-)' >"$root/etc/apt/apt.conf.d/90host" || true
echo force-unsafe-io >"$root/etc/dpkg/dpkg.cfg.d/test"
install -m 644 build/packages/*.deb "$root/root"
printf '#!/bin/sh\nexit 101\n' | install /dev/stdin "$root/usr/sbin/policy-rc.d"
install -m 644 tests/install/follow.bash "$root/opt"
