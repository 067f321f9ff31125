import { unescape as decoded } from "node:querystring";
import { AppError, type ErrorCode } from "../errors.ts";
import { toShortPrintableLine } from "./clean-text.ts";

const redactedText = "[redacted]";
/** Shorter secrets are only removed as whole words, because many other words contain them. */
const lettersLeast = 4;
/**
 * Shorter parts of an address are usually a version or a folder. They are only removed with the whole
 * address.
 */
const partLettersLeast = 6;

/**
 * Credentials by the names they have in requests. Only the service's library knows their values. A value ends before an
 * escaped quote, so that JSON stays valid.
 */
const namedCredential =
  /((?:x-amz-(?:security-token|signature|credential)|x-consul-token|authorization|\bsig|\bsignature)["']?\s*[:=]\s*["']?)((?:(?:basic|bearer|digest|sharedkey)\s+)?(?:\\[^\s"]|[^\s"'&<>,;\\])+)/gi;
/** No library generates such a credential, but sentences go on like this: "error validating signature: invalid key". */
const plainWord = /^(?:[A-Z]?[a-z]{1,14}|[A-Z]{2,4})[.:]?$/;

export type SecretsToRedact = readonly (string | null | undefined)[];

/**
 * Returns another server's text without the secrets that Snapkeep sent to it: in plain text, percent-encoded,
 * escaped for JSON or HTML, and in the Base64 of a header. Every text from another server must pass through
 * here before it is stored, shown or logged. Recognize an error first, because any word can be a secret.
 * @param phrases the server's own words that were recognized in the text. They stay whole: "No cluster leader" doesn't
 * repeat the password "leader", and "No cluster [redacted]" would give it away.
 */
export function redactSentSecrets(
  text: string,
  secrets: SecretsToRedact,
  phrases: readonly string[] = [],
): string {
  const values = secrets.filter((secret): secret is string => Boolean(secret?.trim()));
  const longestFirst = values.flatMap((secret) => [secret, ...listBase64Forms(secret)]);
  const patterns = longestFirst.sort((a, b) => b.length - a.length).map(toPattern);
  const isInPhrase = (start: number, end: number): boolean =>
    phrases.some((phrase) =>
      text.slice(Math.max(0, end - phrase.length), start + phrase.length).includes(phrase),
    );
  const clean =
    patterns.length === 0
      ? text
      : text.replace(new RegExp(patterns.join("|"), "g"), (secret, start: number) =>
          isInPhrase(start, start + secret.length) ? secret : redactedText,
        );
  return clean.replace(namedCredential, (whole, name: string, value: string) =>
    name.endsWith(": ") && plainWord.test(value) ? whole : `${name}${redactedText}`,
  );
}

function toPattern(secret: string): string {
  const pattern = [...secret]
    .map((letter) => (/[A-Za-z0-9]/.test(letter) ? letter : toEncodingsPattern(letter)))
    .join("");
  return secret.length < lettersLeast ? `(?<![A-Za-z0-9])${pattern}(?![A-Za-z0-9])` : pattern;
}

/** All ways to write a letter in URLs, JSON and HTML. */
function toEncodingsPattern(letter: string): string {
  const toHexPattern = (code: number, digits: number) =>
    code
      .toString(16)
      .padStart(digits, "0")
      .replace(/[a-f]/g, (digit) => `[${digit}${digit.toUpperCase()}]`);
  const bytes = [...Buffer.from(letter)];
  const code = letter.codePointAt(0) ?? 0;
  const plain = RegExp.escape(letter);
  const entity = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;", "'": "&apos;" }[letter];
  const forms = [
    // Longer forms first: some begin with the letter itself.
    ...(entity === undefined ? [] : [entity]),
    `&#(?:0*${code}|[xX]0*${toHexPattern(code, 1)});`,
    ...["%", "%25"].map((sign) => bytes.map((byte) => `${sign}${toHexPattern(byte, 2)}`).join("")),
    `\\\\u${toHexPattern(code, 4)}`,
    `\\\\?${plain}`,
    ...(letter === " " ? ["\\+"] : []),
  ];
  return `(?:${forms.join("|")})`;
}

/**
 * The part of a secret's Base64 form that doesn't depend on the text before and after it, for each of the
 * three possible offsets.
 */
function listBase64Forms(secret: string): string[] {
  const bytes = Buffer.from(secret);
  return [0, 1, 2]
    .map((before) => {
      const text = Buffer.concat([Buffer.alloc(before), bytes]).toString("base64");
      return text.slice([0, 2, 3][before], Math.floor(((before + bytes.length) * 4) / 3));
    })
    .filter((stablePart) => stablePart.length >= 2 * lettersLeast);
}

/** The secret parts of a URL: everything after the host, and the user name and password. */
export function extractUrlSecrets(address: string): string[] {
  if (!URL.canParse(address)) return [address];
  const { pathname, search, searchParams, username, password } = new URL(address);
  const path = decoded(pathname);
  const parts = [...path.split("/"), ...searchParams.values()].filter(
    (part) => part.length >= partLettersLeast,
  );
  return [path, `${path}${search}`, search, ...parts, decoded(username), decoded(password)].filter(
    (part) => part !== "/",
  );
}

/**
 * Creates an error with Snapkeep's message. The other server's words are kept separately, for administrators
 * and the log.
 * @param foreign.said the original text; `secrets`: everything secret that was sent to the server.
 */
export function createRedactedRemoteError(
  { code, userMessage, retryable }: { code: ErrorCode; userMessage: string; retryable?: boolean },
  foreign: { said: string; secrets: SecretsToRedact; cause?: unknown },
): AppError {
  const redact = (text: string) => redactSentSecrets(text, foreign.secrets);
  const { cause } = foreign;
  return new AppError(code, userMessage, {
    retryable,
    said: toShortPrintableLine(redact(foreign.said)),
    ...(cause instanceof Error ? { cause: copyErrorWithCleanText(cause, redact) } : {}),
  });
}

/** The log includes all properties that libraries add to an error. */
function copyErrorWithCleanText(
  { name, message, stack = "" }: Error,
  clean: (text: string) => string,
): Error {
  return Object.assign(new Error(clean(message)), { name: clean(name), stack: clean(stack) });
}
