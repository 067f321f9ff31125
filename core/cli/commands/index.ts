import {
  auditCommand,
  changesCommand,
  destinationCommand,
  evidenceCommand,
  importCommand,
  releaseCommand,
  tokenCommand,
  userCommand,
} from "./database.ts";
import type { CommandAction, CommandDefinition } from "./definition.ts";
import {
  browseCommand,
  diffCommand,
  drillCommand,
  inspectCommand,
  restoreCommand,
  verifyCommand,
} from "./files.ts";
import {
  backupCommand,
  completionCommand,
  demoCommand,
  doctorCommand,
  keyCommand,
  recordsCommand,
  serveCommand,
  serviceCommand,
} from "./host.ts";
import { downloadCommand, listCommand, logCommand, revertCommand, takeCommand } from "./server.ts";

type Commands = { readonly [name: string]: CommandDefinition };

/** All commands, in the groups and the order of the help. */
export const commandGroups: readonly Commands[] = [
  { take: takeCommand, log: logCommand, revert: revertCommand, list: listCommand, download: downloadCommand },
  {
    verify: verifyCommand,
    inspect: inspectCommand,
    diff: diffCommand,
    browse: browseCommand,
    drill: drillCommand,
    restore: restoreCommand,
  },
  {
    changes: changesCommand,
    token: tokenCommand,
    user: userCommand,
    audit: auditCommand,
    evidence: evidenceCommand,
    destination: destinationCommand,
    release: releaseCommand,
    import: importCommand,
  },
  {
    demo: demoCommand,
    serve: serveCommand,
    service: serviceCommand,
    doctor: doctorCommand,
    backup: backupCommand,
    records: recordsCommand,
    key: keyCommand,
    completion: completionCommand,
  },
];

export const commandTable: Commands = Object.assign({}, ...commandGroups);

/** The ways to call a command, each with its words after `snapkeep`: `verify`, or `token list`. */
export function listCommandActions(
  name: string,
  command: CommandDefinition,
): [words: string, action: CommandAction][] {
  if (!("actions" in command)) return [[name, command]];
  return Object.entries(command.actions).map(([word, action]) => [`${name} ${word}`, action]);
}

export const allActions = Object.entries(commandTable).flatMap(([name, command]) =>
  listCommandActions(name, command),
);
