/** A flag, for the parser, the help and the completion. */
export type CommandFlag = {
  readonly type: "string" | "boolean";
  readonly multiple?: boolean;
  /** The name of its value in the help. The shells complete FILE with file names. */
  readonly value?: string;
  readonly choices?: readonly string[];
  readonly text: string;
};

/** What follows the name of a command, or of one of its actions. */
export type CommandAction = {
  readonly summary: string;
  /** One line for each way to call it, without the flags that are optional. The shells complete FILE and FOLDER. */
  readonly usage: readonly string[];
  readonly flags: { readonly [name: string]: CommandFlag };
};

export type CommandDefinition = (
  | CommandAction
  | { readonly summary: string; readonly actions: { readonly [name: string]: CommandAction } }
) & {
  /** The help between the usage and the flags. */
  readonly about: string;
  readonly examples: readonly string[];
  /** The end of the help. */
  readonly notes: string;
};

export const defineToggleFlag = (text: string) => ({ type: "boolean", text }) as const;

export const defineValueFlag = (value: string, text: string) => ({ type: "string", value, text }) as const;

export const defineChoiceFlag = <const Choices extends readonly string[]>(choices: Choices, text: string) =>
  ({ type: "string", value: choices.join("|"), choices, text }) as const;

/**
 * The flags of everything that prints data.
 * @param formats the first one is the default
 */
export const defineFormatFlags = <const Formats extends readonly [string, ...string[]]>(
  formats: Formats,
  json: string,
  others = "json is the same as --json",
) => ({ json: defineToggleFlag(json), format: defineChoiceFlag(formats, others) });

export const defineTextOrJsonFlags = (json: string) => defineFormatFlags(["text", "json"], json);

export const exitCodesText = `Exit codes: 0 success, 1 invalid archive or differences found, 2 usage error or unreadable input,
130 interrupted (Ctrl-C), 141 output closed.`;

export const fileText = `FILE is a path, - for stdin, the ID of a snapshot, or latest. A snapshot that isn't stored on this host is downloaded
from SNAPKEEP_ADDR with SNAPKEEP_TOKEN. Read-only; safe to run next to the server.`;
