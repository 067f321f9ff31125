import { snapshotStates } from "#core/backup/snapshots/names.ts";
import {
  type CommandDefinition,
  defineChoiceFlag,
  defineTextOrJsonFlags,
  defineToggleFlag,
  defineValueFlag,
} from "./definition.ts";
import { latestFlags, serverFlags } from "./sources.ts";

// The commands that ask the running server.

const serverText = `On the Snapkeep host, access to the data folder is the only permission you need. From other hosts, use an address and
an API token.`;

const datacenterFlags = {
  cluster: defineValueFlag("NAME", "needed if several clusters have the datacenter"),
  datacenter: defineValueFlag("NAME", "needed if there are several datacenters"),
} as const;

export const takeCommand = {
  summary: "take a snapshot, wait for it, and print its ID",
  usage: [""],
  about: "Asks the running server to take a snapshot, waits until it is verified, and prints its ID.",
  flags: {
    note: defineValueFlag("TEXT", "a note for the snapshot"),
    folder: defineValueFlag(
      "PATH/",
      "lets you revert this folder even if it has no keys yet; needs the restorer or folder role",
    ),
    pin: defineToggleFlag("keep the snapshot until a user unpins it"),
    stale: defineToggleFlag("let any server respond, also without a leader; recent writes may be missing"),
    ...datacenterFlags,
    ...serverFlags,
    ...defineTextOrJsonFlags("the snapshot as a JSON object, also if it has failed"),
  },
  examples: [
    'id=$(snapkeep take --note "before release 42") && ./deploy.sh',
    "SNAPKEEP_TOKEN=skt_… snapkeep take --address https://snapkeep.example.com --datacenter dc1",
  ],
  notes: `${serverText} It needs the operator role, or a folder's token, which can't use --pin or --stale.

Exit codes: 0 the snapshot is verified, or stale with --stale. 1 it isn't good, or its result is unknown. 2 usage error,
or the server can't be reached or refuses the request. After Ctrl-C (130), the server continues.`,
} as const satisfies CommandDefinition;

export const logCommand = {
  summary: "show what changed in a folder of keys",
  usage: ["PATH/"],
  about: `Shows how a folder differs from the latest snapshot now, and then its changes from snapshot to snapshot, newest first.
Restores stand between them. + is an added key, ~ a changed one, and - a deleted one.`,
  flags: {
    since: defineValueFlag("SPAN", "30m, 24h, 7d, 1w or a time such as 2026-07-23T03:00:00Z (default 24h)"),
    values: defineToggleFlag("also show the values, with secrets redacted; the audit log records this"),
    all: defineToggleFlag("list every key of a step, and not only the first 100"),
    ...datacenterFlags,
    ...serverFlags,
    ...defineTextOrJsonFlags("the log as a JSON object"),
  },
  examples: ["snapkeep log config/orders/", "snapkeep log config/orders/ --since 7d --values"],
  notes: `${serverText} It needs the viewer role. --values needs a token with the folder or restorer role.

Exit codes: 0 the log was printed. 2 usage error, or the server can't be reached or refuses the request.`,
} as const satisfies CommandDefinition;

export const revertCommand = {
  summary: "revert folders of keys to a snapshot",
  usage: ["PATH/… --to ID|AGE|TIME"],
  about: `Makes a folder what it was in a snapshot, and changes nothing outside of it. It also deletes the keys that were added
since. Without --yes, it prints the plan, and asks if there is a terminal. Several folders get one plan.
A restorer can undo it in the console.`,
  flags: {
    to: defineValueFlag(
      "ID|AGE|TIME",
      "a snapshot, or the latest one up to an age such as 2h or a time with its zone",
    ),
    only: {
      ...defineValueFlag("KEY…", "only these keys, as the plan prints them or by their full names"),
      multiple: true,
    },
    reason: defineValueFlag("TEXT", "why, for the audit log"),
    yes: defineToggleFlag("don't ask"),
    accept: defineChoiceFlag(["reverted"], "also write what a later revert or restore undid"),
    all: defineToggleFlag("list every key of the plan, and not only the first 100"),
    ...datacenterFlags,
    ...serverFlags,
    ...defineTextOrJsonFlags("the revert as a JSON object"),
  },
  examples: [
    "snapkeep revert config/orders/ --to 2h",
    "snapkeep revert config/orders/ flags/orders/ --to 2h",
    "snapkeep revert config/orders/ --to 2h --only log_level flags/new",
    'snapkeep revert config/orders/ --to "$id" --reason "smoke test failed" --yes',
  ],
  notes: `It needs an address and an API token with the folder or restorer role.

Exit codes: 0 the whole folder matches the snapshot, or all keys of --only do. 1 it differs, the plan wasn't
confirmed, or approval is pending. 2 usage error, or the server can't be reached or refuses the request. 3 the result is
unknown. 4 an earlier revert has undone these changes, and its snapshot's ID is the only output.
After Ctrl-C (130), the server continues.`,
} as const satisfies CommandDefinition;

export const listCommand = {
  summary: "list snapshots, newest first",
  usage: [""],
  about: "Lists the snapshots of the running server, newest first.",
  flags: {
    cluster: defineValueFlag("NAME", "only snapshots of this cluster"),
    datacenter: defineValueFlag("NAME", "only snapshots of this datacenter"),
    state: {
      ...defineValueFlag("STATE", "only snapshots in this state: verified, stale, failed, corrupt, …"),
      choices: snapshotStates,
    },
    limit: defineValueFlag("N", "maximum number of snapshots (default 20)"),
    ...serverFlags,
    ...defineTextOrJsonFlags("a JSON list"),
  },
  examples: [
    "snapkeep list --datacenter dc1",
    "snapkeep list --state verified --limit 1 --json | jq -r '.[].id'",
  ],
  notes: `${serverText} It needs the viewer role.

Exit codes: 0 success. 2 usage error, or the server can't be reached or refuses the request.`,
} as const satisfies CommandDefinition;

export const downloadCommand = {
  summary: "save the archive of a snapshot",
  usage: ["ID|latest [FILE]"],
  about: `Downloads an archive from the running server, checks its checksum, and prints the name of the file. FILE can be a folder,
and its default is ID.snap. No file is overwritten.`,
  flags: {
    ...latestFlags,
    ...serverFlags,
    ...defineTextOrJsonFlags("the snapshot as a JSON object, with its file"),
  },
  examples: ["snapkeep download s-7f3k2m9qa0b1", "snapkeep download latest backup.snap --datacenter dc1"],
  notes: `It needs an address and an API token with the restorer role.

Exit codes: 0 success. 1 the checksum is wrong. 2 usage error, or the server can't be reached or refuses the request.`,
} as const satisfies CommandDefinition;
