import type { z } from "zod";
import { AppError } from "../errors.ts";

type Issue = z.core.$ZodRawIssue;

const types: Record<string, string> = {
  string: "text",
  number: "a number",
  int: "a whole number",
  boolean: "true or false",
  array: "a list",
  object: "an object",
};
const formats: Record<string, string> = {
  datetime: "a time such as 2026-07-23T03:00:00Z",
  date: "a day such as 2026-07-23",
  email: "an email address",
  url: "a URL",
};
const units: Record<string, readonly [string, string]> = {
  string: ["character", "characters"],
  array: ["entry", "entries"],
};

function describeLimit(bound: string, limit: number | bigint, origin: string): string {
  const unit = units[origin]?.[limit === 1 ? 0 : 1];
  return unit === undefined ? `must be ${bound} ${limit}` : `must have ${bound} ${limit} ${unit}`;
}

/** What is wrong, as the rest of a sentence that begins with the field. Never repeats the value: it may be a secret. */
function describeIssue(issue: Issue): string {
  switch (issue.code) {
    case "invalid_type":
      return issue.input === undefined
        ? "is required"
        : `must be ${types[issue.expected] ?? "of another type"}`;
    case "too_big":
      return describeLimit(issue.inclusive === false ? "less than" : "at most", issue.maximum, issue.origin);
    case "too_small":
      if (issue.minimum === 1 && issue.origin in units) return "can't be empty";
      return describeLimit(issue.inclusive === false ? "more than" : "at least", issue.minimum, issue.origin);
    case "invalid_value":
      return `must be ${issue.values.map(String).join(" or ")}`;
    case "invalid_format":
      return issue.format in formats ? `must be ${formats[issue.format]}` : "has the wrong format";
    case "unrecognized_keys":
      return `has no field ${issue.keys.map((key) => `"${key}"`).join(" or ")}`;
    case "invalid_union":
      return Array.isArray(issue.options) ? `must be ${issue.options.join(" or ")}` : "has the wrong format";
    default:
      return "is invalid";
  }
}

/** @param words a schema's own sentence, or the rest of one in lower case. */
type InputFault = { path: string[]; words: string };

/** Parses input of users, and describes its first fault in Snapkeep's words. */
export function tryParseInput<Schema extends z.ZodType>(
  schema: Schema,
  raw: unknown,
): { data: z.output<Schema>; fault: null } | { fault: InputFault } {
  const parsed = schema.safeParse(raw, { error: describeIssue });
  if (parsed.success) return { data: parsed.data, fault: null };
  const [issue] = parsed.error.issues;
  return { fault: { path: issue?.path.map(String) ?? [], words: issue?.message ?? "is invalid" } };
}

/** All faults of an input, where a second attempt costs more than a form's. */
export function listInputFaults(schema: z.ZodType, raw: unknown): InputFault[] {
  const issues = schema.safeParse(raw, { error: describeIssue }).error?.issues ?? [];
  return issues.map(({ path, message }) => ({ path: path.map(String), words: message }));
}

export function describeInputFault({ path, words }: InputFault): string {
  const subject = path.length === 0 ? "The input" : `"${path.join(".")}"`;
  return /^(?:is|must|has|can't) /.test(words) ? `${subject} ${words}.` : words;
}

/** @throws AppError `invalid_input` with the field. */
export function parseInput<Schema extends z.ZodType>(schema: Schema, raw: unknown): z.output<Schema> {
  const read = tryParseInput(schema, raw);
  if (read.fault === null) return read.data;
  const field = read.fault.path.join(".");
  throw new AppError("invalid_input", describeInputFault(read.fault), { ...(field === "" ? {} : { field }) });
}
