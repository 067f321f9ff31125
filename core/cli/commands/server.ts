import { snapshotStates } from "#core/backup/snapshots/names.ts";
import { type Command, textOrJson, toggle, valued } from "./definition.ts";

// The commands that ask the running server.

const serverFlags = {
  address: valued("URL", "the address of Snapkeep (default SNAPKEEP_ADDR, else the server on this host)"),
  "token-file": valued("FILE", "a file with the API token (default: the token in SNAPKEEP_TOKEN)"),
} as const;

const serverText = `On the Snapkeep host, access to the data folder is the only permission you need. From other hosts, use an address and
an API token.`;

export const take = {
  summary: "take a snapshot, wait for it, and print its ID",
  usage: [""],
  about: "Lets the running server take a snapshot, waits until it is verified, and prints its ID.",
  flags: {
    note: valued("TEXT", "why it was taken"),
    pin: toggle("keep it until a user unpins it"),
    cluster: valued("NAME", "needed if several clusters have the datacenter"),
    datacenter: valued("NAME", "needed if there are several"),
    ...serverFlags,
    ...textOrJson("the snapshot as a JSON object, also if it has failed"),
  },
  examples: [
    'id=$(snapkeep take --note "before release 42") && ./deploy.sh',
    "SNAPKEEP_TOKEN=skt_… snapkeep take --address https://snapkeep.example.com --datacenter dc1",
  ],
  notes: `${serverText} It needs the role operator.

Exit codes: 0 the snapshot is verified. 1 it isn't good, or its result is unknown. 2 usage error, or the server can't be
reached or refuses the request. After Ctrl-C (130), the server continues.`,
} as const satisfies Command;

export const list = {
  summary: "list snapshots, newest first",
  usage: [""],
  about: "Lists the snapshots of the running server, newest first.",
  flags: {
    cluster: valued("NAME", "only those of this cluster"),
    datacenter: valued("NAME", "only those of this datacenter"),
    state: {
      ...valued("STATE", "only those in this state: verified, stale, failed, corrupt, …"),
      choices: snapshotStates,
    },
    limit: valued("N", "at most this many (default 20)"),
    ...serverFlags,
    ...textOrJson("a JSON list"),
  },
  examples: [
    "snapkeep list --datacenter dc1",
    "snapkeep list --state verified --limit 1 --json | jq -r '.[].id'",
  ],
  notes: `${serverText} It needs the role viewer.

Exit codes: 0 success. 2 usage error, or the server can't be reached or refuses the request.`,
} as const satisfies Command;
