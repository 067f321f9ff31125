import { type Action, type Command, exitCodesText, fileText } from "./commands/definition.ts";
import { actionsOf, commandGroups } from "./commands/index.ts";

type Row = readonly [left: string, right: string];

const words = (...parts: string[]): string => parts.filter((part) => part !== "").join(" ");
const paragraphs = (...parts: string[]): string => `${parts.filter((part) => part !== "").join("\n\n")}\n`;

function columns(rows: readonly Row[], alignedRows: readonly Row[] = rows): string {
  const width = Math.max(...alignedRows.map(([left]) => left.length));
  return rows.map(([left, right]) => `  ${left.padEnd(width)}  ${right}`.trimEnd()).join("\n");
}

export function generalHelp(): string {
  const groups = commandGroups.map((group) =>
    Object.entries(group).map(([name, command]): Row => [shortUsage(name, command), command.summary]),
  );
  const rest: Row[] = [
    ["snapkeep COMMAND --help", "flags and examples; --json works wherever a command prints data"],
    ["snapkeep --version", ""],
  ];
  return paragraphs(
    "snapkeep inspects and restores Consul snapshots from the command line, and administers Snapkeep.",
    ...[...groups, rest].map((rows) => columns(rows, groups.flat())),
    `${fileText}\n${exitCodesText}`,
  );
}

function shortUsage(name: string, command: Command): string {
  if (!("actions" in command)) return words("snapkeep", name, command.usage[0]?.replace(/^--.*/, "…") ?? "");
  const [firstAction = "", ...otherActions] = Object.keys(command.actions);
  return words("snapkeep", name, otherActions.length === 0 ? firstAction : "…");
}

export function commandHelp(name: string, command: Command): string {
  const actions = actionsOf(name, command);
  const examples = command.examples.map((line) => `  ${line}`.trimEnd()).join("\n");
  const [firstAction] = actions;
  const top =
    firstAction !== undefined && actions.length === 1
      ? [usageOf(...firstAction), command.about, flagsOf(firstAction[1])]
      : [
          ...actions.map(([call, action]) =>
            `${usageOf(call, action)}\n  ${action.summary}\n${flagsOf(action)}`.trimEnd(),
          ),
          command.about,
        ];
  return paragraphs(...top, examples, command.notes);
}

function usageOf(call: string, { usage, flags }: Action): string {
  const flagsHint = Object.keys(flags).length === 0 ? "" : "[FLAGS]";
  return usage.map((line) => words("snapkeep", call, line, flagsHint)).join("\n");
}

const flagsOf = ({ flags }: Action): string =>
  columns(Object.entries(flags).map(([name, { value = "", text }]) => [words(`--${name}`, value), text]));
