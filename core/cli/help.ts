import {
  type CommandAction,
  type CommandDefinition,
  exitCodesText,
  fileText,
} from "./commands/definition.ts";
import { commandGroups, listCommandActions } from "./commands/index.ts";

type Row = readonly [left: string, right: string];

const joinWithSpaces = (...parts: string[]): string => parts.filter((part) => part !== "").join(" ");
const joinParagraphs = (...parts: string[]): string =>
  `${parts.filter((part) => part !== "").join("\n\n")}\n`;

function formatColumns(rows: readonly Row[], alignedRows: readonly Row[] = rows): string {
  const width = Math.max(...alignedRows.map(([left]) => left.length));
  return rows.map(([left, right]) => `  ${left.padEnd(width)}  ${right}`.trimEnd()).join("\n");
}

export function formatGeneralHelp(): string {
  const groups = commandGroups.map((group) =>
    Object.entries(group).map(([name, command]): Row => [formatShortUsage(name, command), command.summary]),
  );
  const rest: Row[] = [
    ["snapkeep COMMAND --help", "flags and examples; --json works wherever a command prints data"],
    ["snapkeep --version", ""],
  ];
  return joinParagraphs(
    "snapkeep inspects and restores Consul snapshots from the command line, and administers Snapkeep.",
    ...[...groups, rest].map((rows) => formatColumns(rows, groups.flat())),
    `${fileText}\n${exitCodesText}`,
  );
}

function formatShortUsage(name: string, command: CommandDefinition): string {
  if (!("actions" in command))
    return joinWithSpaces("snapkeep", name, command.usage[0]?.replace(/^--.*/, "…") ?? "");
  const [firstAction = "", ...otherActions] = Object.keys(command.actions);
  return joinWithSpaces("snapkeep", name, otherActions.length === 0 ? firstAction : "…");
}

export function formatCommandHelp(name: string, command: CommandDefinition): string {
  const actions = listCommandActions(name, command);
  const examples = command.examples.map((line) => `  ${line}`.trimEnd()).join("\n");
  const [firstAction] = actions;
  const top =
    firstAction !== undefined && actions.length === 1
      ? [formatUsage(...firstAction), command.about, formatFlags(firstAction[1])]
      : [
          ...actions.map(([call, action]) =>
            `${formatUsage(call, action)}\n  ${action.summary}\n${formatFlags(action)}`.trimEnd(),
          ),
          command.about,
        ];
  return joinParagraphs(...top, examples, command.notes);
}

function formatUsage(call: string, { usage, flags }: CommandAction): string {
  const flagsHint = Object.keys(flags).length === 0 ? "" : "[FLAGS]";
  return usage.map((line) => joinWithSpaces("snapkeep", call, line, flagsHint)).join("\n");
}

const formatFlags = ({ flags }: CommandAction): string =>
  formatColumns(
    Object.entries(flags).map(([name, { value = "", text }]) => [joinWithSpaces(`--${name}`, value), text]),
  );
