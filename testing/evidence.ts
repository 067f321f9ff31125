import { appendFileSync } from "node:fs";
import path from "node:path";

// Records for the last check of a test run (scripts/lib/checks/secrets-check.ts): all logs and all secrets. No secret may
// occur in a log or in the code for browsers.

const folder = process.env.TEST_EVIDENCE;

function keep(kind: "log" | "secrets", text: string): void {
  if (folder !== undefined) appendFileSync(path.join(folder, `${process.pid}.${kind}`), text);
}

export function keepLog(text: string): void {
  keep("log", text);
}

/** @returns the secret, so that it can be recorded where it is created. */
export function noteSecret<T extends string>(secret: T): T {
  keep("secrets", `${JSON.stringify(secret)}\n`);
  return secret;
}
