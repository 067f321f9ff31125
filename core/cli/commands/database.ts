import { roles, twoFactorScopes } from "#core/platform/access/names.ts";
import {
  type CommandDefinition,
  defineChoiceFlag,
  defineFormatFlags,
  defineTextOrJsonFlags,
  defineToggleFlag,
  defineValueFlag,
  exitCodesText,
} from "./definition.ts";

// The commands that work on Snapkeep's database, also while the server runs.

const notes = `Works on the database in SNAPKEEP_DATA, also while the server runs, and is recorded in the audit log.
Access to that folder is the only permission you need.
${exitCodesText}`;

const grantFlags = {
  role: { ...defineChoiceFlag(roles, roles.join(", ")), value: "ROLE" },
  cluster: defineValueFlag("NAME", "only for this cluster (default: all)"),
  datacenter: defineValueFlag("NAME", "with --cluster: only for this datacenter"),
  folder: {
    ...defineValueFlag(
      "PATH/",
      "for the role folder, with --cluster and --datacenter; repeat it for more folders",
    ),
    multiple: true,
  },
} as const;
const lifeFlags = {
  days: defineValueFlag("N", "days until the token expires (default 90)"),
  never: defineToggleFlag("the token never expires"),
} as const;

export const changesCommand = {
  summary: "what changed from snapshot to snapshot",
  usage: [""],
  about: `Lists what changed from each snapshot to the next, newest first. Then lists the losses that the server last saw,
including those after the latest snapshot, and all deleted keys that the latest snapshot lacks.`,
  flags: {
    since: defineValueFlag(
      "SPAN",
      "30m, 24h, 7d, 1w or a time such as 2026-07-23T03:00:00Z or …+02:00 (default 24h)",
    ),
    datacenter: defineValueFlag("NAME", "only this datacenter"),
    "exit-code": defineToggleFlag("exit with 1 if a snapshot shows a change, or hasn't been compared yet"),
    ...defineTextOrJsonFlags("one JSON object, with all counts by record type"),
  },
  examples: ["snapkeep changes --since 7d --datacenter dc1"],
  notes,
} as const satisfies CommandDefinition;

export const tokenCommand = {
  summary: "API tokens: create, generate, list, revoke",
  about: `create and generate print the new token to stdout once, and everything else to stderr. generate needs no database: its
token works once the settings file has its line under a team.`,
  actions: {
    create: {
      summary: "create a token",
      usage: ["--role ROLE --name NAME"],
      flags: {
        name: defineValueFlag("NAME", "what the token is for"),
        ...grantFlags,
        ...lifeFlags,
        ...defineTextOrJsonFlags("one JSON object, with the token in text"),
      },
    },
    generate: {
      summary: "print a token for a team, and its line for the settings file",
      usage: [""],
      flags: { ...lifeFlags, ...defineTextOrJsonFlags("one JSON object with text and line") },
    },
    list: { summary: "list all tokens", usage: [""], flags: defineTextOrJsonFlags("a JSON list") },
    revoke: { summary: "revoke a token", usage: ["ID|NAME"], flags: {} },
  },
  examples: [
    "snapkeep token create --role operator --name ci",
    'curl -H "Authorization: Bearer $TOKEN" http://127.0.0.1:8680/api/v1/snapshots',
    "",
    "snapkeep token create --role backup --cluster prod --name cron-prod",
    "CONSUL_HTTP_ADDR=http://127.0.0.1:8680 CONSUL_HTTP_TOKEN=$TOKEN consul snapshot save backup.snap",
    "",
    "snapkeep token create --role folder --cluster prod --datacenter dc1 --folder config/orders/ --name orders-ci",
  ],
  notes,
} as const satisfies CommandDefinition;

const passwordFlags = defineTextOrJsonFlags("one JSON object with name and password");

export const userCommand = {
  summary: "users: list, create, reset, the sign-in policy",
  about: "Manages users without signing in, for example if no administrator can.",
  actions: {
    list: { summary: "list all users", usage: [""], flags: defineTextOrJsonFlags("a JSON list") },
    create: {
      summary: "create a user, and print a one-time password",
      usage: ["NAME --role ROLE"],
      flags: {
        ...grantFlags,
        "break-glass": defineToggleFlag("the user can sign in with a password even if others can't"),
        ...passwordFlags,
      },
    },
    reset: { summary: "set a one-time password and end all sessions", usage: ["NAME"], flags: passwordFlags },
    "reset-second-factor": {
      summary: "remove authenticator app and passkeys, e.g. after losing a phone",
      usage: ["NAME"],
      flags: {},
    },
    "revoke-sessions": { summary: "end all sessions of a user", usage: ["NAME"], flags: {} },
    policy: {
      summary: "show or change the sign-in policy",
      usage: [""],
      flags: {
        "two-factor": defineChoiceFlag(twoFactorScopes, "who needs two-factor authentication"),
        "provider-enforces": defineChoiceFlag(
          ["yes", "no"],
          "whether the identity provider enforces two factors",
        ),
        recent: defineValueFlag("MINUTES|off", "when sensitive actions ask for a sign-in again"),
        idle: defineValueFlag("MINUTES|off", "when idle sessions expire"),
        ...defineTextOrJsonFlags("the policy as a JSON object"),
      },
    },
  },
  examples: [
    "snapkeep user create break-glass --role administrator --break-glass",
    "snapkeep user create maria --role folder --cluster prod --datacenter dc1 --folder config/orders/",
    "snapkeep user reset ada",
  ],
  notes,
} as const satisfies CommandDefinition;

export const auditCommand = {
  summary: "the audit log: verify, archive",
  about: `verify reports the first broken entry, and exits with 1 if there is one. With FILE, it checks only those archive files.`,
  actions: {
    verify: {
      summary: "check the hash chain, the archive files and the anchors",
      usage: ["[FILE…]"],
      flags: defineTextOrJsonFlags("one JSON object, or one per FILE and line"),
    },
    archive: {
      summary: "move old segments to archive files",
      usage: ["--keep-days N"],
      flags: {
        "keep-days": defineValueFlag("N", "the number of days to keep in the log"),
        ...defineFormatFlags(["json"], "one JSON object, which is also the default"),
      },
    },
  },
  examples: ["snapkeep audit verify", "snapkeep audit verify .snapkeep/audit/*.jsonl.gz"],
  notes,
} as const satisfies CommandDefinition;

export const evidenceCommand = {
  summary: "write a report for auditors",
  usage: [""],
  about: `Writes a report for auditors: the overall result and its exceptions, then rules, runs, copies, drills, restores,
losses, critical alerts, and who can restore, delete or download snapshots. Without --from and --to, it covers the
previous quarter, but nothing before the installation. The audit log records the SHA-256 of the report.`,
  flags: {
    from: defineValueFlag("DAY", "first day, in UTC, such as 2026-10-01"),
    to: defineValueFlag("DAY", "last day"),
    cluster: defineValueFlag("NAME", "only this cluster"),
    datacenter: defineValueFlag("NAME", "only this datacenter"),
    reviewer: defineValueFlag("NAME", "name for the signature"),
    note: defineValueFlag("TEXT", "text for the end of the report"),
    ...defineFormatFlags(["html", "json"], "the report as a JSON object"),
  },
  examples: ["snapkeep evidence --from 2026-10-01 --to 2026-12-31 > evidence.html"],
  notes,
} as const satisfies CommandDefinition;

export const destinationCommand = {
  summary: "destinations for copies: list, confirm",
  about: `A destination may be the wrong location if Snapkeep finds something unexpected there: an empty folder where copies
were, another installation, or another running instance. Nothing is written or deleted there until that is resolved or you
confirm the location.`,
  actions: {
    list: { summary: "list all destinations", usage: [""], flags: defineTextOrJsonFlags("a JSON list") },
    confirm: { summary: "confirm that a location is the right one", usage: ["NAME"], flags: {} },
  },
  examples: ["snapkeep destination confirm offsite"],
  notes,
} as const satisfies CommandDefinition;

export const releaseCommand = {
  summary: "list or release snapshots that are kept beyond the retention rules",
  usage: [""],
  about: `Lists the snapshots from before Snapkeep's database was restored or copied, and unknown snapshots that it found in
destinations. Once they are released, retention deletes those that no rule keeps. Pin what you need first.`,
  flags: {
    yes: defineToggleFlag("release the listed snapshots"),
    ...defineTextOrJsonFlags("the list as a JSON object"),
  },
  examples: ["snapkeep release", "snapkeep release --yes"],
  notes,
} as const satisfies CommandDefinition;

export const importCommand = {
  summary: "rebuild the snapshot history from archives",
  usage: ["FOLDER|FILE", "agent.json"],
  about: `Rebuilds the snapshot history from archives. Every valid archive in FOLDER and its subfolders is imported, whatever its
name, also from inside of gzip and tar files; all other files are reported. FOLDER can be the archive folder itself: its
archives keep their location and ID. You can run it again: archives that are already in the history are skipped, or get
a cluster if they have none.

From a Consul Enterprise snapshot agent configuration, creates a cluster, a schedule and retention rules, and reports
what was done with each setting.`,
  flags: {
    cluster: defineValueFlag(
      "NAME",
      'cluster the archives belong to (default "imported", for a configuration "consul")',
    ),
    "dry-run": defineToggleFlag(
      "for a configuration: show the result, with old and new values, without changing anything",
    ),
    "reduce-backups": defineToggleFlag(
      "for an existing cluster: accept fewer snapshots, later alerts, other addresses or destination settings",
    ),
    ...defineTextOrJsonFlags("one JSON object per line, for each file or setting"),
  },
  examples: ["snapkeep import /mnt/backup/archives --cluster prod-eu"],
  notes: `Exits with 1 if an archive is invalid or unreadable, or if FILE has none. Valid archives are still imported. With a
configuration, exits with 1 if it needs --reduce-backups, or if its storage or login settings can't be imported.

${notes}`,
} as const satisfies CommandDefinition;
