#!/bin/sh
# Writes a Slurm cluster's queue, nodes, configuration and recent history into one file for Switchyard.
# It only reads from Slurm, and keeps no commands, paths or comments.
# The next line reruns a copy that was saved with Windows line endings. Its final comment absorbs the carriage return.
if [ -f "$0" ] && [ "$(head -n 1 "$0")" = "$(printf '#!/bin/sh\r')" ]; then tr -d '\r' <"$0" | sh -s -- "$@"; exit; fi #

usage() {
  echo "usage: sh switchyard-snapshot.sh [-a] [-d DAYS] FILE
  -a       anonymize user, group, account, job, reservation and QOS names, and remove node reasons;
           cluster, partition, node, switch, feature and license names are kept
  -d DAYS  days of sacct history (default 60; 0 for none)
  FILE     output file, or - for standard output; an existing file keeps its permissions and is only
           replaced by a complete snapshot, and a new file is readable only by you" >&2
  exit "$1"
}

fail() {
  echo "switchyard-snapshot: $1; nothing was written" >&2
  exit 1
}

anonymous=0 days=60
while getopts ad:h option; do
  case $option in
    a) anonymous=1 ;;
    d) days=$OPTARG ;;
    h) usage 0 ;;
    *) usage 2 ;;
  esac
done
shift $((OPTIND - 1))
[ $# -eq 1 ] || usage 2
case $days in '' | *[!0-9]*) usage 2 ;; esac
case $1 in - | /*) file=$1 ;; *) file=./$1 ;; esac
[ "$file" = - ] || [ -f "$file" ] || [ ! -e "$file" ] || fail "$file is not a regular file"
command -v scontrol >/dev/null || fail "scontrol is not on the PATH (cron uses a minimal PATH)"

export LC_ALL=C SLURM_TIME_FORMAT=%s SLURM_BITSTR_LEN=0
unset SLURM_JSON SLURM_YAML
umask 077
work=$(mktemp -d) || fail "can't create a temporary directory"
aside=$file.$$.tmp
[ "$file" != - ] || aside=$work/out
trap 'rm -rf "$work" "$aside"' EXIT
trap 'exit 1' HUP INT TERM

# Each line of output gets its section in front, so that no text in it can pass for the start of another.
section() {
  name=$1 need=$2
  shift 2
  if "$@" >"$work/part" 2>"$work/error" </dev/null; then
    awk -v name="$name" '{ print name, $0 }' "$work/part" >>"$work/all" || fail "$work is full"
  elif [ "$need" = needed ]; then
    fail "$* failed: $(cat "$work/error")"
  elif [ "$need" = wanted ]; then
    echo "failed $1 ($name)" >>"$work/all"
  fi
}

section configuration wanted scontrol show config
cluster=$(awk '$2 == "ClusterName" { print $4 }' "$work/all")
section topology optional scontrol show topology
# With a topology.yaml, that shows only the default topology, and this shows all of them.
section topoconf optional scontrol show topoconf
section partitions wanted scontrol -a show partition
section reservations wanted scontrol show reservation
section licences optional scontrol show licenses
# Nodes come before jobs: a job that ends in between is still listed, and explains what its nodes report.
section nodes needed scontrol -a -d show node
moment=$(date '+Time=%s Zone=%z')
section jobs needed scontrol -a -d show job
limits=GrpJobs,GrpTRES,GrpTRESMins,GrpTRESRunMins,GrpWall,MaxTRES,MaxTRESPerNode,MaxTRESMins,MaxWall
of_qos=MaxTRESPU,MaxJobsPU,MaxTRESPA,MaxJobsPA,MinTRES
# Older releases refuse these columns.
for columns in LimitFactor MaxTRESRunMinsPU,MaxTRESRunMinsPA; do
  sacctmgr -P show qos "format=$columns" >/dev/null 2>&1 </dev/null && of_qos=$of_qos,$columns
done
section qos wanted sacctmgr -P show qos \
  "format=Name,Priority,GraceTime,Preempt,PreemptExemptTime,PreemptMode,Flags,UsageFactor,$limits,$of_qos"
section associations wanted sacctmgr -P show assoc ${cluster:+"cluster=$cluster"} \
  "format=Cluster,Account,User,Partition,ParentName,Share,$limits,MaxJobs"
segment=$(sacct -e 2>/dev/null </dev/null | grep -q SegmentSize && echo ,SegmentSize)
[ "$days" -eq 0 ] || section history wanted sacct -a -X -P -S "now-${days}days" -E now \
  -o "JobIDRaw,User,Account,Partition,QOS,Submit,Start,ElapsedRaw,Timelimit,State,AllocTRES$segment"

# A copy is the portable way to take over a file's group and permissions.
if [ "$file" != - ] && [ -f "$file" ]; then
  cp -p "$file" "$aside" || fail "$file can't be copied to $aside"
fi

awk -v anonymous="$anonymous" -v moment="$moment" '
function allow(name, keys,    all, count) {
  for (count = split(keys, all, " "); count; count--) kept[name, all[count]] = 1
  first[name] = all[1]
}
function replaced(kind, name) {
  if (!anonymous || name == "" || (name == "root" && kind != "job")) return name
  if (!((kind, name) in known)) known[kind, name] = kind (++total[kind])
  return known[kind, name]
}
function shape(keys, pattern,    all, count) {
  for (count = split(keys, all, " "); count; count--) shapes[all[count]] = pattern
}
# Slurm may add a name to any value, so only the start that has the expected shape is kept. The default is a number or a time.
function safe_part(key, value) {
  return match(value, key in shapes ? shapes[key] : NUMBER) ? substr(value, 1, RLENGTH) : ""
}
function value_of(key, value,    names, count, at, sign) {
  if (!anonymous || (key ~ /^Allow/ && value == "ALL")) return value
  if (!(key in kinds)) return safe_part(key, value)
  count = split(value, names, ",")
  value = ""
  for (at = 1; at <= count; at++) {
    sign = sub(/^-/, "", names[at]) ? "-" : ""
    value = value (at > 1 ? "," : "") sign replaced(kinds[key], names[at])
  }
  return value
}
function flush() {
  if (record != "") print substr(record, 2)
  record = ""
}
function pairs(    at, key, value) {
  for (at = 1; at <= NF; at++) {
    key = substr($at, 1, index($at, "=") - 1)
    value = substr($at, length(key) + 2)
    if (key == "JobName") {
      value = substr($0, index($0, "JobName=") + 8)
      sub(/ SLUID=[^ ]*$/, "", value)
      gsub(/=/, ":", value)
      record = record " JobName=" replaced("job", value)
      naming = 1
      return
    }
    if (key == "Reason" && section == "nodes") {
      value = substr($0, index($0, "Reason="))
      sub(/ \[[^ ]*@[^ ]*\] *$/, "", value)
      if (!anonymous) record = record " " value
      texts = 1
      return
    }
    if (!((section, key) in kept) || value ~ /^(\(null\)|N\/A|None|Unknown|\*)?$/) continue
    if (key == "UserId") sub(/\(.*/, "", value)
    record = record " " key "=" value_of(key, value)
  }
}
BEGIN {
  allow("jobs", "JobId ArrayJobId ArrayTaskId ArrayTaskThrottle HetJobId HetJobOffset UserId Priority Nice Account QOS " \
    "JobState Reason Dependency Requeue RunTime TimeLimit SubmitTime EligibleTime StartTime EndTime SuspendTime " \
    "Partition ReqNodeList ExcNodeList NodeList SchedNodeList NumNodes NumCPUs NumTasks CPUs/Task TRES ReqTRES " \
    "AllocTRES Socks/Node NtasksPerN:B:S:C Nodes CPU_IDs Mem GRES GRES_IDX MinCPUsNode MinMemoryNode MinMemoryCPU " \
    "Features Reservation OverSubscribe Exclusive Licenses CpusPerTres MemPerTres TresPerJob TresPerNode " \
    "TresPerSocket TresPerTask TimeMin ReqB:S:C:T SegmentSize Switches Contiguous Deadline CoreSpec ThreadSpec " \
    "MinTmpDiskNode GresEnforceBind SpreadSegments ConsolidateSegments")
  allow("nodes", "NodeName CoresPerSocket CPUAlloc CPUEfctv CPUTot AvailableFeatures Gres GresUsed RealMemory " \
    "AllocMem MemSpecLimit Sockets State ThreadsPerCore Partitions CfgTRES AllocTRES Weight TmpDisk Topology")
  allow("partitions", "PartitionName Default QoS DefaultTime GraceTime MaxNodes MaxTime Nodes PriorityJobFactor " \
    "PriorityTier OverSubscribe PreemptMode State TRESBillingWeights Exclusive ExclusiveUser ExclusiveTopo LLN " \
    "MaxCPUsPerNode MaxCPUsPerSocket MaxMemPerCPU MaxMemPerNode MinNodes OverTimeLimit ReqResv SelectTypeParameters " \
    "AllowGroups AllowAccounts DenyAccounts AllowQos DenyQos RootOnly Topology")
  allow("reservations", "ReservationName StartTime EndTime Nodes Flags CoreIDs Users Accounts Groups")
  allow("licences", "LicenseName Total Used Free Reserved LastDeficit")
  allow("topology", "SwitchName BlockName AggregatedBlock Nodes Switches BlockSize")
  kinds["UserId"] = kinds["User"] = kinds["Users"] = "user"
  kinds["Account"] = kinds["Accounts"] = kinds["ParentName"] = kinds["Par Name"] = "account"
  kinds["QOS"] = kinds["QoS"] = kinds["Name"] = kinds["Preempt"] = "qos"
  kinds["AllowAccounts"] = kinds["DenyAccounts"] = "account"
  kinds["AllowQos"] = kinds["DenyQos"] = "qos"
  kinds["AllowGroups"] = kinds["Groups"] = "group"
  kinds["Reservation"] = kinds["ReservationName"] = "reservation"
  NUMBER = "^(UNLIMITED|INFINITE|NONE|None|Unknown|Partition_Limit|parent|YES|Yes|NO|No|[-0-9:.,*/_%@+]+([KMGTP][-0-9:]*)?)"
  shape("State JobState", "^[-A-Z_+*~#!%$@^]+")
  shape("Reason", "^(Job.s_(account|QOS)_not_permitted|(launch|user_env_retrieval)_failed_requeued_held|" \
    "job_requeued_in_held_state|Nodes_required_for_job_are_DOWN|[A-Z][A-Za-z]+)")
  shape("Flags PreemptMode OverSubscribe Exclusive SelectTypeParameters", "^[A-Za-z0-9_,:=]+")
  shape("Dependency", "^((after[a-z]*|singleton)[0-9:_*+]*([(](unfulfilled|failed)[)])?[,?]?)+")
  # These hold the names that -a keeps.
  shape("Cluster Partition Partitions PartitionName NodeName Nodes NodeList ReqNodeList ExcNodeList SchedNodeList " \
    "SwitchName Switches BlockName AggregatedBlock Topology Features AvailableFeatures Licenses LicenseName Gres GresUsed " \
    "GRES GRES_IDX TRES ReqTRES AllocTRES CfgTRES TRESBillingWeights CpusPerTres MemPerTres TresPerJob TresPerNode " \
    "TresPerSocket TresPerTask GrpTRES GrpTRESMins GrpTRESRunMins MaxTRES MaxTRESPerNode MaxTRESMins MaxTRESPU MaxTRESPA " \
    "MinTRES MaxTRESRunMinsPU MaxTRESRunMinsPA", "^[^ ]+")
  print "# switchyard-snapshot 1 " moment
}
$1 != section {
  flush()
  section = $1
  columns = naming = texts = 0
  if (section != "failed") print "[" section "]"
}
{ $0 = substr($0, length(section) + 2) }
section == "failed" { print "# failed: " $0; next }
section == "topoconf" { print; next }
section == "configuration" {
  if ($1 ~ /^(ClusterName|Scheduler[TP][ya]|SelectType|Priority|Preempt|FairShare|KillWait|MessageTimeout)/ ||
    $1 ~ /^(OverTimeLimit|Licenses|TopologyPlugin|TopologyParam|AccountingStorageEnforce|SLURM_VERSION)$/)
    if (NF > 2 && $3 != "(null)" && $1 != "PrioritySiteFactorParameters") { $1 = $1; print }
  next
}
section == "qos" || section == "associations" || section == "history" {
  if (!columns) { columns = split($0, header, "|"); print; next }
  if (section == "history" && /\|(PENDING|RUNNING|SUSPENDED)\|/) next
  sub(/CANCELLED by [^|]*/, "CANCELLED")
  split($0, field, "|")
  for (at = 1; at <= columns; at++) printf "%s%s", value_of(header[at], field[at]), (at < columns ? "|" : "\n")
  next
}
# Names, commands and comments may go over several lines.
naming && !/^   UserId=/ { next }
{ naming = 0 }
section == "jobs" ? /^JobId=[0-9]+ .*JobName=/ : index($0, first[section] "=") == 1 || /^(BlockName|AggregatedBlock)=/ { flush(); texts = 0 }
/^ *(Command|SubmitLine|WorkDir|[A-Za-z]*Comment|Extra)=/ { texts = 1 }
section == "topology" && !/^(SwitchName|BlockName|AggregatedBlock)=/ { next }
!texts || NF == 1 && /^   (CpusPerTres|MemPerTres|TresPer[A-Za-z]+|SegmentSize|Switches|Topology)=/ ||
  /^   SegmentSize=[0-9]+( (Spread|Consolidate)Segments=Yes)+ *$/ { pairs() }
END {
  flush()
  print "[end]"
}' "$work/all" >"$aside" || fail "$aside can't be written"

if [ "$file" = - ]; then
  cat "$aside"
else
  mv -f "$aside" "$file" || fail "$file can't be replaced"
fi
