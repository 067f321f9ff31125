import {
  type CommandDefinition,
  defineFormatFlags,
  defineToggleFlag,
  defineValueFlag,
  exitCodesText,
  fileText,
} from "./definition.ts";
import { folderFlags, latestFlags, sourceFlags } from "./sources.ts";

// The commands for archives. With a file, they need no Snapkeep server.

const notes = `${fileText}\n${exitCodesText}`;

export const verifyCommand = {
  summary: "check that archives are complete and intact",
  usage: ["FILE…"],
  about:
    "Checks gzip, tar, both checksums and every record. Reports each problem with a code, a position and a description.",
  flags: {
    ...sourceFlags,
    ...defineFormatFlags(["pretty", "json"], "one JSON object per file and line"),
  },
  examples: [
    "snapkeep verify backups/*.snap",
    "snapkeep verify latest --in /mnt/copies --datacenter dc1 --recovery-key kit.txt",
    'curl -s "$CONSUL_HTTP_ADDR/v1/snapshot" | snapkeep verify -',
    "snapkeep verify --json backup.snap | jq -r '.findings[].code'",
  ],
  notes,
} as const satisfies CommandDefinition;

export const inspectCommand = {
  summary: "like consul snapshot inspect, with more details",
  usage: ["FILE"],
  about: "A state.bin from Consul's raft folder is read together with the meta.json next to it.",
  flags: {
    "kv-details": defineToggleFlag("sizes per key prefix"),
    "kv-depth": defineValueFlag("N", "number of path segments in a prefix (default 2)"),
    "kv-filter": defineValueFlag("PREFIX", "only keys that start with PREFIX"),
    ...sourceFlags,
    ...defineFormatFlags(
      ["pretty", "json", "full"],
      "exactly what consul snapshot inspect -format=json prints",
      "full has all details as JSON",
    ),
  },
  examples: [
    "snapkeep inspect backup.snap",
    "snapkeep inspect --kv-details --kv-depth 1 --json backup.snap",
    "snapkeep inspect /opt/consul/raft/snapshots/2-13-1602222343947/state.bin",
  ],
  notes,
} as const satisfies CommandDefinition;

export const diffCommand = {
  summary: "compare two snapshots",
  usage: ["FILE FILE"],
  about: `Lists what was added (+), changed (~) and removed (-) from the first snapshot to the second.
Exits with 1 if there are differences.`,
  flags: {
    type: {
      ...defineValueFlag("KIND", "only records of this type: kv, services, tokens, …; can be repeated"),
      multiple: true,
    },
    prefix: defineValueFlag("PREFIX", "only keys that start with PREFIX"),
    "include-churn": defineToggleFlag(
      "also list automatic changes by Consul and records rewritten unchanged (=)",
    ),
    values: defineToggleFlag("show what changed in each record; secrets appear as fingerprints"),
    reveal: defineToggleFlag("with --values: show secrets in plain text"),
    ...sourceFlags,
    ...defineFormatFlags(
      ["pretty", "json", "jsonl"],
      "one JSON object",
      "jsonl has one line per difference, and a last line with the overall result",
    ),
  },
  examples: [
    "snapkeep diff monday.snap tuesday.snap",
    "snapkeep diff --prefix checkout/ --values monday.snap tuesday.snap",
    "consul snapshot save /dev/stdout | snapkeep diff monday.snap -",
  ],
  notes,
} as const satisfies CommandDefinition;

export const browseCommand = {
  summary: "list keys, values and records, or export keys",
  usage: [
    "FILE [PREFIX]",
    "FILE [PREFIX] --export",
    "FILE --search PATTERN",
    "FILE --get KEY",
    "FILE --records KIND",
  ],
  about: "Lists the direct children of PREFIX with key counts and value sizes.",
  flags: {
    export: defineToggleFlag(
      "write all keys that start with PREFIX, with their values, for consul kv import",
    ),
    search: defineValueFlag(
      "PATTERN",
      "search all keys: * matches anything including /, ? one character; else a prefix",
    ),
    get: defineValueFlag("KEY", "print the exact bytes of a value"),
    "get-id": defineValueFlag(
      "KEYID",
      "like --get, for keys that can't be typed; takes the keyId from --json",
    ),
    records: defineValueFlag(
      "KIND",
      "services, tokens, policies, config-entries, …; secrets appear as fingerprints",
    ),
    reveal: defineToggleFlag("with --records: show secrets in plain text"),
    ...sourceFlags,
    ...defineFormatFlags(["pretty", "json"], "one JSON object"),
  },
  examples: [
    "snapkeep browse backup.snap checkout/",
    "snapkeep browse backup.snap checkout/ --export | consul kv import -",
    "snapkeep browse backup.snap --search 'checkout/*_key'",
    "snapkeep browse backup.snap --get checkout/db/url > url.txt",
    "snapkeep browse backup.snap --records tokens",
  ],
  notes: `--export leaves out keys that consul kv import can't write, names them, and then exits with 1.\n\n${notes}`,
} as const satisfies CommandDefinition;

export const drillCommand = {
  summary: "test a restore in a temporary Consul server",
  usage: ["FILE"],
  about: `Starts a temporary Consul server on this host, restores FILE into it, compares every record, reads a sample of keys,
and removes the server with its data. It listens on loopback only and joins no cluster. Uses CONSUL_BIN, or consul
on the PATH; use the same version as your cluster.`,
  flags: {
    ...sourceFlags,
    ...defineFormatFlags(
      ["pretty", "json"],
      "one JSON object with result, counts per type, versions and durations",
    ),
  },
  examples: [
    "snapkeep drill backup.snap",
    "CONSUL_BIN=/opt/consul-1.21/consul snapkeep drill s-7f3k2m9qa0b1",
    'curl -s "$CONSUL_HTTP_ADDR/v1/snapshot" | snapkeep drill --json -',
  ],
  notes: `Needs free space of four times the state size in TMPDIR. Stops after SNAPKEEP_DRILL_TIMEOUT_MS (default 10 minutes).
Exits with 0 only if the restore is proven, and with 1 if there are differences or Consul rejects the archive.

${notes}`,
} as const satisfies CommandDefinition;

export const restoreCommand = {
  summary: "replace the data of a datacenter and verify the result",
  usage: ["FILE"],
  about: `Replaces all data of a datacenter with FILE. Verifies FILE, saves a safety snapshot of the current data, sends FILE to
Consul and compares the result. Works without a Snapkeep server. Reads Consul's variables: CONSUL_HTTP_ADDR (default
http://127.0.0.1:8500), CONSUL_HTTP_TOKEN or CONSUL_HTTP_TOKEN_FILE, CONSUL_HTTP_SSL, CONSUL_CACERT, …`,
  flags: {
    datacenter: defineValueFlag(
      "NAME",
      "default: the agent's datacenter; it also chooses the snapshot for latest",
    ),
    dc: defineValueFlag("NAME", "same as --datacenter; -dc works too"),
    confirm: defineValueFlag("NAME", "confirm with the datacenter name; the command then asks nothing"),
    accept: defineValueFlag("NAMES", "the warnings that don't stop the restore, such as vault,workloads"),
    strict: defineToggleFlag("also stop for routine warnings that --accept doesn't name, such as age"),
    rollback: defineToggleFlag(
      "FILE is the last restore's safety snapshot: only stop for tokens revoked since",
    ),
    "safety-out": defineValueFlag(
      "FILE",
      "where to save the safety snapshot; default ./before-restore-DC-TIME.snap",
    ),
    "without-safety": defineValueFlag("REASON", "skip the safety snapshot, if no snapshot can be taken"),
    "token-after": defineValueFlag(
      "FILE",
      "management token from the snapshot, to verify the result if the current one stops working",
    ),
    "repair-nodes": defineToggleFlag(
      "afterwards, update the IDs and addresses of rebuilt nodes; needs node:write",
    ),
    "repair-only": defineToggleFlag(
      "only repair the nodes, after an earlier restore of FILE; exits with 1 if that fails",
    ),
    "end-sessions": defineToggleFlag(
      "with a repair: also end the old hosts' sessions that have no TTL; needs session:write",
    ),
    // --address and --token-file are left out, because users would take them for those of Consul.
    ...folderFlags,
    cluster: latestFlags.cluster,
    ...defineFormatFlags(
      ["pretty", "json"],
      "one JSON object with outcome, text, verdict and counts per type",
    ),
  },
  examples: [
    "snapkeep restore backup.snap",
    "snapkeep restore latest --in /mnt/copies --recovery-key kit.txt --token-after old-token --repair-nodes",
    "snapkeep restore --token-after old-token -dc dc1 --confirm dc1 backup.snap",
  ],
  notes: `Exit codes: 0 restored and verified. 1 no data was replaced: invalid file, no leader, rejected by Consul, no safety
snapshot, or an unaccepted warning. 2 usage error, nothing was sent. 3 data was sent, but the datacenter doesn't
provably match FILE, or --repair-nodes failed: check it before you do anything else. 130 and 143 after Ctrl-C and SIGTERM.`,
} as const satisfies CommandDefinition;
