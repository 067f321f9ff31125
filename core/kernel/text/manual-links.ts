import type { ErrorCode } from "../errors.ts";

/**
 * Links to the section of the manual about an alert or an error code. Notifications and tickets keep these addresses, so
 * they don't contain headings, which can change.
 */
export const buildManualTopicHref = (kind: "alert" | "error", name: string): string =>
  `/manual/${kind}/${name}`;

export type ExplainedErrorCode = Extract<
  ErrorCode,
  `${"consul" | "storage" | "archive" | "outcome"}_${string}` | "forbidden" | "rate_limited" | "internal"
>;

/** Whether the manual explains an error. The messages of the others, such as an invalid input, are enough. */
export const isErrorExplainedInManual = (code: string): code is ExplainedErrorCode =>
  /^(?:consul_|storage_|archive_|outcome_|forbidden$|rate_limited$|internal$)/.test(code);

/** Links to the row of a check in the manual's table. */
export const buildManualCheckHref = (table: "preflight" | "warnings-of-a-plan", name: string): string =>
  `/manual/checks#${table}-${name}`;
