import { addressingStyles } from "#core/engine/storage/names.ts";
import {
  type CommandDefinition,
  defineChoiceFlag,
  defineTextOrJsonFlags,
  defineToggleFlag,
  defineValueFlag,
  exitCodesText,
} from "./definition.ts";

// The commands that run and maintain an installation.

const addressFlags = {
  port: defineValueFlag("N", "port to listen on (default SNAPKEEP_PORT, else 8680)"),
  host: defineValueFlag(
    "ADDRESS",
    "address to listen on (default SNAPKEEP_HOST, else 127.0.0.1); 0.0.0.0 for all",
  ),
} as const;

/** scripts/snapkeep.mjs runs it. */
export const serveCommand = {
  summary: "run the server",
  usage: [""],
  about: "Runs the server until it is stopped.",
  flags: addressFlags,
  examples: ["snapkeep serve --port 9000"],
  notes:
    "All other settings are environment variables: SNAPKEEP_DATA, SNAPKEEP_SETTINGS, CONSUL_HTTP_ADDR, …",
} as const satisfies CommandDefinition;

/** scripts/snapkeep.mjs runs it. */
export const demoCommand = {
  summary: "try Snapkeep with a temporary Consul",
  usage: [""],
  about: `Starts temporary Consul servers and a Snapkeep with a sample week, and prints its address and password. It ignores
the settings of a Snapkeep on this host. Ctrl-C removes it.`,
  flags: { ...addressFlags, once: defineToggleFlag("take first snapshots instead of the week, and exit") },
  examples: ["snapkeep demo"],
  notes: `Uses CONSUL_BIN, or consul on the PATH. With CONSUL_HTTP_ADDR, it takes snapshots of that cluster instead, and changes
nothing there.`,
} as const satisfies CommandDefinition;

export const serviceCommand = {
  summary: "run the server as a systemd service",
  about: `Creates the user snapkeep, the unit and /etc/snapkeep.env, allows the folders that are in use, starts the service and
prints the setup link. Needs root. A new /etc/snapkeep.env gets this shell's SNAPKEEP_* and CONSUL_* settings.

Run it again after you add a folder or move Node. It keeps everything that you have edited, and restarts the service
only if it has changed something.`,
  actions: {
    install: {
      summary: "create and start the service",
      usage: [""],
      flags: {
        "dry-run": defineToggleFlag("show what it would do, and change nothing"),
        "no-start": defineToggleFlag("don't enable, start or restart the service"),
        ...addressFlags,
      },
    },
  },
  examples: [
    "sudo snapkeep service install",
    'sudo env "PATH=$PATH" snapkeep service install   # with a Node from nvm',
  ],
  notes: "Exit codes: 0 success. 1 a step has failed, or the service isn't ready. 2 nothing was changed.",
} as const satisfies CommandDefinition;

export const doctorCommand = {
  summary: "check this installation: key, database, disk, clusters, clock",
  usage: [""],
  about: `Checks the installation in SNAPKEEP_DATA, whether or not the server runs: data folder, server, database, key, disk
space, and the leader, token and clock of each cluster. Doesn't change anything.`,
  flags: defineTextOrJsonFlags("one JSON object per check and line"),
  examples: ["SNAPKEEP_DATA=/var/lib/snapkeep snapkeep doctor"],
  notes: `Exits with 1 if a check fails (✗).\n${exitCodesText}`,
} as const satisfies CommandDefinition;

export const backupCommand = {
  summary: "back up Snapkeep to one file; --restore creates a data folder from it",
  usage: ["FILE", "--restore FILE", "--restore DESTINATION"],
  about: `Writes the database, archived audit entries, the instance key and all archives to FILE (tar). Works while the server
runs. An existing FILE is replaced only after the new one is complete.

DESTINATION is a destination of Snapkeep: a folder, s3://bucket/prefix/ or azure://account/container/prefix/. Its latest
complete backup is restored. Archives are downloaded when they are needed. Credentials, region and endpoint come from AWS_*
and AZURE_STORAGE_* variables. The prefix is read as a folder, or as snapkeep/ if it is empty. If that has no backup, the
prefix is used as typed.`,
  flags: {
    restore: defineToggleFlag("restore into SNAPKEEP_DATA, which must have no snapkeep.db"),
    rehearsal: defineToggleFlag(
      "for a test beside production: it runs no schedules, sends nothing, and only reads destinations and Consul",
    ),
    "without-archives": defineToggleFlag("skip the archives, which make up most of the size"),
    "recovery-key": defineValueFlag("FILE", "the recovery kit's key file, if the destination is encrypted"),
    prefix: defineValueFlag(
      "TEXT",
      "the destination's exact prefix, instead of the one in DESTINATION; can be empty",
    ),
    "addressing-style": defineChoiceFlag(addressingStyles, "the bucket's addressing style (default auto)"),
    installation: defineValueFlag(
      "NAME",
      "the installation to restore, as listed by this command (required if there are several)",
    ),
    at: defineValueFlag(
      "TIME",
      'restore the latest backup up to this time in UTC, such as "2026-12-24 03:10"',
    ),
    ...defineTextOrJsonFlags("one JSON object with the result, and the text in lines"),
  },
  examples: [
    "snapkeep backup /mnt/backup/snapkeep.tar",
    "SNAPKEEP_DATA=/var/lib/snapkeep snapkeep backup --restore /mnt/backup/snapkeep.tar",
    "SNAPKEEP_DATA=/var/lib/snapkeep snapkeep backup --restore s3://acme-consul/snapkeep/",
  ],
  notes: `FILE contains all secrets of your clusters and lets anyone sign in as any user. Protect it like the data folder. A key
set through SNAPKEEP_SECRET is not included. Store it separately.

Exits with 1 if archives are missing from the archive folder. An existing FILE then stays, beside FILE.incomplete.
${exitCodesText}`,
} as const satisfies CommandDefinition;

export const recordsCommand = {
  summary: "move Snapkeep's database to PostgreSQL",
  usage: ["--to URL"],
  about: `Moves Snapkeep's database from the file in SNAPKEEP_DATA to PostgreSQL 15 or later. Stop the server first. DATABASE has to
exist and to be empty. The next start uses it, but only if every row arrived and the audit log verifies as before. The file
stays unchanged. Snapkeep doesn't back up a PostgreSQL database: schedule pg_dump.`,
  flags: {
    to: defineValueFlag("URL", "postgresql://USER:PASSWORD@HOST/DATABASE"),
    ...defineTextOrJsonFlags("one JSON object with the rows per table, and the text in lines"),
  },
  examples: [
    "SNAPKEEP_DATA=/var/lib/snapkeep snapkeep records --to postgresql://snapkeep:secret@db.example.com/snapkeep",
  ],
  notes: exitCodesText,
} as const satisfies CommandDefinition;

export const keyCommand = {
  summary: "replace the instance key",
  about: `Replaces the instance key, encrypts all stored secrets again, and ends all sessions. Stop the server first, on all hosts.
Afterwards, it lists the backups that need the old key, and the secrets to replace. If it is interrupted, run it again.

With secret.key, it creates the new key. With SNAPKEEP_SECRET, supply it as SNAPKEEP_NEW_SECRET or
SNAPKEEP_NEW_SECRET_FILE, and then start the server with that value as SNAPKEEP_SECRET.`,
  actions: {
    rotate: {
      summary: "replace the instance key",
      usage: [""],
      flags: defineTextOrJsonFlags("one JSON object with the counts, and the text in lines"),
    },
  },
  examples: [
    "SNAPKEEP_DATA=/var/lib/snapkeep snapkeep key rotate",
    "openssl rand -base64 32 > new.key && SNAPKEEP_NEW_SECRET_FILE=new.key snapkeep key rotate",
  ],
  notes: exitCodesText,
} as const satisfies CommandDefinition;

export const completionCommand = {
  summary: "print the completion for bash, zsh or fish",
  about: "Prints a script that completes commands, flags and their values. Save it again after an upgrade.",
  actions: {
    bash: { summary: "the script for bash", usage: [""], flags: {} },
    zsh: { summary: "the script for zsh", usage: [""], flags: {} },
    fish: { summary: "the script for fish", usage: [""], flags: {} },
  },
  examples: [
    "source <(snapkeep completion bash)   # in ~/.bashrc",
    "source <(snapkeep completion zsh)    # in ~/.zshrc, after compinit",
    "snapkeep completion fish > ~/.config/fish/completions/snapkeep.fish",
  ],
  notes: "",
} as const satisfies CommandDefinition;
