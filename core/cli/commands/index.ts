import type { Action, Command } from "./definition.ts";
import { browse, diff, drill, inspect, restore, verify } from "./files.ts";
import { backup, completion, demo, doctor, key, records, serve, service } from "./host.ts";
import { audit, changes, destination, evidence, importCommand, release, token, user } from "./records.ts";
import { download, list, take } from "./server.ts";

type Commands = { readonly [name: string]: Command };

/** All commands, in the groups and the order of the help. */
export const commandGroups: readonly Commands[] = [
  { take, list, download },
  { verify, inspect, diff, browse, drill, restore },
  { changes, token, user, audit, evidence, destination, release, import: importCommand },
  { demo, serve, service, doctor, backup, records, key, completion },
];

export const commandTable: Commands = Object.assign({}, ...commandGroups);

/** The ways to call a command, each with its words after `snapkeep`: `verify`, or `token list`. */
export function listCommandActions(name: string, command: Command): [words: string, action: Action][] {
  if (!("actions" in command)) return [[name, command]];
  return Object.entries(command.actions).map(([word, action]) => [`${name} ${word}`, action]);
}

export const allActions = Object.entries(commandTable).flatMap(([name, command]) =>
  listCommandActions(name, command),
);
