#!/bin/bash
# One node of Kubernetes in namespaces of its own, with no route out. It needs root and cgroup v1.
#   node.sh FOLDER run            run it until standard input is closed, and then remove it
#   node.sh FOLDER in COMMAND...  run a command on it
#   node.sh FOLDER stop-apiserver, and start-apiserver
# FOLDER has the programs in bin/ and Debian's packages in root/. The rest of the root file system is read-only.
set -euo pipefail
self=$(realpath "$0")
work=$1
step=$2
shift 2
state=$work/state
address=192.168.77.10
libraries=$work/root/usr/lib/x86_64-linux-gnu
environment=(
  PATH="$work/bin:/usr/sbin:/usr/bin:/sbin:/bin"
  HOME="$state/home"
  TMPDIR="$state/tmp"
  LANG=C.UTF-8
  KUBECONFIG="$state/kubeconfig"
  LD_LIBRARY_PATH="$libraries"
  XTABLES_LIBDIR="$libraries/xtables"
)

retry() {
  local deadline=$((SECONDS + 180))
  while [ "$SECONDS" -lt "$deadline" ]; do
    "$@" >/dev/null 2>&1 && return 0 # in a trap, a bare return has the script's status
    sleep 0.5
  done
  echo "gave up on: $*" >&2
  return 1
}

start() {
  "$@" >>"$state/log/$1.log" 2>&1 </dev/null &
  echo $! >"$state/$1.pid"
}

make_cgroup() {
  mkdir "$1"
  for file in cpuset.cpus cpuset.mems; do # a cpuset is unusable without them
    if [ -e "$1/$file" ]; then
      cat "$1/../$file" >"$1/$file"
    fi
  done
}

# One child below the caller's cgroup, in each hierarchy.
make_cgroups() {
  while IFS=: read -r _ hierarchy path; do
    hierarchy=${hierarchy#name=}
    hierarchy=${hierarchy:-unified}
    [ -d "/sys/fs/cgroup/$hierarchy" ] || continue
    cgroup=/sys/fs/cgroup/$hierarchy${path%/}/kubefolio-node-$$
    echo "$hierarchy $cgroup" >>"$state/cgroups"
    make_cgroup "$cgroup"
  done </proc/self/cgroup
}

join_cgroups() {
  while read -r _ cgroup; do
    echo "$BASHPID" >"$cgroup/$1/cgroup.procs"
  done <"$state/cgroups"
}

remove_cgroups() {
  while read -r _ cgroup; do
    [ ! -d "$cgroup" ] || retry find "$cgroup" -depth -type d -exec rmdir {} +
  done <"$state/cgroups"
}

# Only the node's own cgroup is visible, as the root of each hierarchy.
contain_cgroups() {
  while read -r hierarchy cgroup; do
    mkdir -p "cgroup/$hierarchy"
    mount --bind "$cgroup" "cgroup/$hierarchy"
  done <cgroups
  umount --recursive /sys
  mount -t sysfs -o ro sysfs /sys
  mount -t tmpfs tmpfs /sys/fs/cgroup
  while read -r hierarchy _; do
    mkdir "/sys/fs/cgroup/$hierarchy"
    mount --move "cgroup/$hierarchy" "/sys/fs/cgroup/$hierarchy"
    make_cgroup "/sys/fs/cgroup/$hierarchy/system"
    echo $$ >"/sys/fs/cgroup/$hierarchy/system/cgroup.procs"
  done <cgroups
}

# /proc/sys is read-only, but for net/, which belongs to the namespace. Plain files have what the kubelet would set.
contain_kernel() {
  mount --bind /proc/sys /proc/sys
  mount --bind /proc/sys/net /proc/sys/net
  mount -o remount,bind,ro /proc/sys
  while read -r name value; do
    mkdir -p "sysctl/${name%/*}"
    echo "$value" >"sysctl/$name"
    mount --bind "sysctl/$name" "/proc/sys/$name"
  done <<END
vm/overcommit_memory 1
vm/panic_on_oom 0
kernel/panic 10
kernel/panic_on_oops 1
kernel/keys/root_maxkeys 1000000
kernel/keys/root_maxbytes 25000000
END
  mount --bind /dev/null /dev/kmsg
}

# Some paths below these folders can't be configured.
contain_files() {
  mount -t tmpfs tmpfs /run
  mount -t tmpfs tmpfs /var/lib # images and volumes take 3 GB, and go with the namespace
  mount --bind log /var/log
  mount --bind hosts /etc/hosts
  mount --bind resolv.conf /etc/resolv.conf
  mount -o remount,bind,ro /
  mount --make-rshared /
}

# There are routes to pods and Services, and no default one.
make_network() {
  hostname node-1
  # With redirects, a pod isn't told that a Service has no endpoints, and waits.
  echo 0 >/proc/sys/net/ipv4/conf/all/send_redirects
  echo 0 >/proc/sys/net/ipv4/conf/default/send_redirects
  ip link set lo up
  ip address add "$address/32" dev lo
  ip link add cni0 type bridge
  ip link set cni0 address 02:00:00:00:77:01
  ip address add 10.244.0.1/24 dev cni0
  ip link set cni0 up
  ip route add 10.96.0.0/16 dev cni0
  echo 1 >/proc/sys/net/ipv4/ip_forward
  echo 1 >/proc/sys/net/bridge/bridge-nf-call-iptables
}

configure() {
  token=$(openssl rand -hex 16)
  echo "$token,admin,1,system:masters" >tokens.csv
  openssl genrsa -out accounts.key 2048
  openssl req -x509 -newkey rsa:2048 -nodes -keyout client.key -out client.crt -subj /CN=apiserver 2>log/openssl.log
  for template in "${self%/*}"/config/*; do
    sed -e "s|@WORK@|$work|g" -e "s|@ADDRESS@|$address|g" -e "s|@TOKEN@|$token|g" "$template" >"${template##*/}"
  done
  mkdir cni
  mv pods.conflist cni
}

start_apiserver() {
  start kube-apiserver \
    --etcd-servers=http://127.0.0.1:2379 \
    --cert-dir="$state/certs" \
    --advertise-address="$address" \
    --bind-address="$address" \
    --token-auth-file="$state/tokens.csv" \
    --authorization-mode=RBAC \
    --service-account-issuer=https://kubernetes.default.svc \
    --service-account-signing-key-file="$state/accounts.key" \
    --service-account-key-file="$state/accounts.key" \
    --service-cluster-ip-range=10.96.0.0/16 \
    --kubelet-client-certificate="$state/client.crt" \
    --kubelet-client-key="$state/client.key" \
    --kubelet-preferred-address-types=InternalIP
  retry kubectl get --raw /readyz
}

start_kubernetes() {
  start etcd --data-dir=/var/lib/etcd --unsafe-no-fsync
  start containerd --config=containerd.toml
  start coredns -conf Corefile
  start_apiserver
  # However busy the machine is, or however long the API server is unreachable, the node isn't given up.
  start kube-controller-manager \
    --kubeconfig=kubeconfig \
    --secure-port=0 \
    --leader-elect=false \
    --node-monitor-grace-period=1h \
    --root-ca-file=certs/apiserver.crt \
    --service-account-private-key-file=accounts.key \
    --flex-volume-plugin-dir=flex
  start kube-scheduler --kubeconfig=kubeconfig --secure-port=0 --leader-elect=false
  start kubelet --config=kubelet.yaml --kubeconfig=kubeconfig --node-ip="$address"
  # The limits of conntrack are the machine's, so they stay.
  start kube-proxy \
    --kubeconfig=kubeconfig \
    --cluster-cidr=10.244.0.0/24 \
    --conntrack-max-per-core=0 \
    --conntrack-tcp-timeout-established=0 \
    --conntrack-tcp-timeout-close-wait=0 \
    --oom-score-adj=0
  retry kubectl wait --for=condition=Ready node/node-1 --timeout=1s
  retry kubectl get serviceaccount default
}

case $step in
  run)
    mkdir "$state" "$state/log" "$state/home" "$state/tmp"
    touch "$state/cgroups"
    trap remove_cgroups EXIT
    make_cgroups
    (
      join_cgroups .
      echo "$BASHPID" >"$state/unshare.pid"
      exec env -i "${environment[@]}" \
        unshare --net --mount --pid --uts --ipc --cgroup --fork --kill-child --mount-proc "$self" "$work" init
    )
    ;;
  init) # When this process ends, the kernel ends all others, and the mounts and the network go with them.
    [ $$ = 1 ]
    mount --make-rprivate /
    mount --bind "$work" "$work"
    cd "$state"
    configure
    contain_cgroups
    contain_kernel
    contain_files
    make_network
    start_kubernetes
    touch ready
    cat >/dev/null
    ;;
  in)
    join_cgroups system
    init=$(pgrep --parent "$(cat "$state/unshare.pid")")
    exec nsenter --target "$init" --net --mount --pid --uts --ipc --cgroup env -i "${environment[@]}" "$@"
    ;;
  stop-apiserver)
    "$self" "$work" in kill -KILL "$(cat "$state/kube-apiserver.pid")"
    ;;
  start-apiserver)
    "$self" "$work" in "$self" "$work" apiserver
    ;;
  apiserver)
    start_apiserver
    ;;
esac
