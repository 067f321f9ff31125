import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import { toRepoPath } from "../paths.ts";
import { createFailedResult, createPassedResult, type TestResult } from "../tests/test-reports.ts";

/** The plain text of each form of a secret. */
type Secrets = Map<string, string>;

const secretCharsMin = 8;

function listFilesBelow(folder: string): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((name) => path.join(folder, name))
    .filter((file) => statSync(file).isFile());
}

/** Reads the secrets that tests recorded, without duplicates, also in the forms that they have in JSON and URLs. */
export function readSecrets(files: string[]): Secrets {
  const lines = files.flatMap((file) =>
    readFileSync(file, "utf8")
      .split("\n")
      .filter((line) => line !== ""),
  );
  const plain = [...new Set(lines)]
    .map((line): string => JSON.parse(line))
    .filter((text) => text.length >= secretCharsMin);
  return new Map(
    plain.flatMap((text) =>
      [text, JSON.stringify(text).slice(1, -1), encodeURIComponent(text)].map((form) => [form, text]),
    ),
  );
}

/** Finds secrets in files. The result only contains the first characters of each secret. */
export function findSecrets(
  secrets: Secrets,
  files: string[],
): { file: string; hint: string; near: string }[] {
  return files.flatMap((file) => {
    // The first start intentionally prints the setup token for the administrator.
    const text = readFileSync(file, "utf8").replaceAll(/^Setup (?:token|link): \S+$/gm, "");
    return [...secrets]
      .filter(([form]) => text.includes(form))
      .map(([form, plain]) => ({
        file,
        hint: `${plain.slice(0, 4)}…`,
        near: extractTextBefore(text, form, secrets),
      }));
  });
}

/** The text before a secret, without other secrets. */
function extractTextBefore(text: string, form: string, secrets: Secrets): string {
  const at = text.indexOf(form);
  const before = text.slice(Math.max(0, at - 160), at).replaceAll("\n", " ");
  return [...secrets.keys()].reduce((words, secret) => words.replaceAll(secret, "…"), before);
}

/** Scans all logs of the run and all that browsers get for every secret that the tests used. */
export function checkSecrets(name: string, evidence: string): TestResult {
  const left = listFilesBelow(evidence);
  const secrets = readSecrets(left.filter((file) => file.endsWith(".secrets")));
  const logs = left.filter((file) => file.endsWith(".log"));
  const browserCode = listFilesBelow(toRepoPath(".next", "static"));
  if (secrets.size === 0 || logs.length === 0 || browserCode.length === 0)
    return createFailedResult(
      name,
      `There is nothing to look at: ${secrets.size} secrets, ${logs.length} logs, ${browserCode.length} files for browsers.`,
    );
  const leaks = findSecrets(secrets, [...logs, ...browserCode]);
  if (leaks.length === 0) return createPassedResult();
  const words = leaks
    .slice(0, 20)
    .map(({ file, hint, near }) => `${path.basename(file)}: ${hint} after …${near}`);
  return createFailedResult(name, `${leaks.length} found.\n${words.join("\n")}`);
}
