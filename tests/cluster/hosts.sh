#!/bin/bash
# hosts.sh - a cluster on one Linux machine, for tests of --mpi. Needs root and iproute2;
# `cut` needs nftables, and `delay` vde-switch and vde-wirefilter.
#
# Each host has its own network, name, /tmp, /run, /dev/shm and home (/srv/home). All see
# $LAB/shared as /srv/shared, whose bin/ is on their PATH: install Cairn there.
# UCX is told to use TCP, since it would take the hosts for one.
# The bridge is in a namespace of its own and has no route out. The machine is not changed.
#
#   export LAB=$PWD/lab
#   hosts.sh up 4                   node1 to node4
#   hosts.sh node1 'cd /srv/shared && mpirun -H node1,node2 cairn check MODEL --mpi'
#   hosts.sh delay 10               whole ms on each link: 20 ms from host to host
#   hosts.sh cut node2              drops its packets; `mend` ends all cuts
#   hosts.sh down                   ends every process in the hosts

# shellcheck disable=SC2016 # the scripts in single quotes expand their own arguments
set -eu
: "${LAB:?name a folder for the hosts}"

enter() { nsenter -t "$(cat "$LAB/$1.pid")" -n -u -m "${@:2}"; }
nodes() { awk '/node/ { print $2 }' "$LAB/hosts"; }

create() { # a process that keeps the namespaces alive
  setsid unshare -n -u -m sh -c 'echo $$ >"$0"; exec sleep 14400' "$LAB/$1.pid" <&- &>/dev/null &
  until [ -s "$LAB/$1.pid" ]; do sleep 0.05; done
}

case $1 in
up)
  mkdir -p "$LAB/shared/bin"
  cp "$0" "$LAB/agent"
  { echo 127.0.0.1 localhost; for i in $(seq "$2"); do echo "10.77.0.$i node$i"; done; } >"$LAB/hosts"
  create switch
  enter switch sh -ec 'ip link add lan type bridge; ip link set lan up'
  for n in $(nodes); do
    mkdir -p "$LAB/$n/tmp" "$LAB/$n/home"
    create "$n"
    enter switch ip link add "$n" up master lan type veth peer eth0 netns "$(cat "$LAB/$n.pid")"
    enter "$n" sh -ec '
      hostname $1; ip addr add 10.77.0.${1#node}/24 dev eth0; ip link set eth0 up; ip link set lo up
      mount -n -t tmpfs none /srv; mkdir /srv/lab /srv/shared /srv/home; mount -n --bind "$0" /srv/lab
      cd /srv/lab; mount -n --bind hosts /etc/hosts; mount -n --bind /dev/null /etc/resolv.conf
      mount -n --bind shared /srv/shared; mount -n --bind $1/home /srv/home; mount -n --bind $1/tmp /tmp
      mount -n -t tmpfs none /run; mount -n -t tmpfs none /dev/shm' "$LAB" "$n"
  done ;;
node*) # like ssh, and so also mpirun's launch agent
  enter "$1" env -i LAB=/srv/lab HOME=/srv/home PATH=/srv/shared/bin:/usr/sbin:/usr/bin \
    OMPI_ALLOW_RUN_AS_ROOT=1 OMPI_ALLOW_RUN_AS_ROOT_CONFIRM=1 OMPI_MCA_mpi_yield_when_idle=1 \
    OMPI_MCA_hwloc_base_binding_policy=none OMPI_MCA_plm_rsh_agent=/srv/lab/agent \
    SLURM_CONF=/srv/shared/slurm/slurm.conf UCX_TLS=tcp,self \
    HYDRA_LAUNCHER=rsh HYDRA_LAUNCHER_EXEC=/srv/lab/agent sh -c "cd; ${*:2}" ;;
delay)
  for n in $(nodes); do
    enter switch sh -ec '
      if [ -d "$0/$1.vde" ]; then kill "$(cat "$0/$1.vde/filter")"; sleep 0.5; else
        ip tuntap add a$1 mode tap; ip tuntap add b$1 mode tap; ip link add br$1 up type bridge
        ip link set $1 master br$1; ip link set a$1 up master br$1; ip link set b$1 up master lan
        vde_switch --daemon --hub --tap a$1 --sock "$0/$1.vde"
      fi
      setsid -f sh -c "sleep 14400 | wirefilter --pidfile $0/$1.vde/filter -v $0/$1.vde:tap://b$1 -d $2"' \
      "$LAB" "$n" "$2" </dev/null &>"$LAB/$n.log"
  done ;;
cut)
  enter switch nft "add table bridge cut; add chain bridge cut f { type filter hook forward priority 0; };
    add rule bridge cut f iifname $2 drop; add rule bridge cut f oifname $2 drop" ;;
mend)
  enter switch nft delete table bridge cut ;;
down)
  for n in $(nodes) switch; do
    holder=/proc/$(cat "$LAB/$n.pid")/ns/net
    # shellcheck disable=SC2046 # a list of numbers
    [ "$holder" -ef /proc/self/ns/net ] ||
      kill -KILL $(for p in /proc/[0-9]*; do [ "$p/ns/net" -ef "$holder" ] && echo "${p#/proc/}"; done) || :
    rm -rf "$LAB/$n.pid" "$LAB/$n.vde"
  done ;;
*)
  sed -n '2,15s/^# \?//p' "$0"; exit 2 ;;
esac
