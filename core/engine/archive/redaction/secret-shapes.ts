// Values that are secret whatever their field is called. Browser-safe.
import { isReference } from "./secret-labels.ts";

/** A part of a text, from its first character to the one after its last. */
export type TextSpan = readonly [start: number, end: number];

type Shape = {
  /** A text must hold the mark before the pattern is tried: finding a few letters is much faster than any pattern. */
  readonly mark: string;
  /** The secret goes from the start of the first group to the end of the match. Each pattern takes linear time. */
  readonly pattern: RegExp;
  /** Such a match stays readable inside a text. */
  readonly except?: RegExp;
};

/** As in "Basic authentication". */
const ordinaryWord = /^[A-Za-z][a-z]+\.?$/;

/** These also redact a field in an index, so another shape here would make equal records differ between indexes. */
const indexedShapes: readonly Shape[] = [
  { mark: "PRIVATE KEY-----", pattern: /-----BEGIN [A-Z ]*PRIVATE KEY-----(.*?)(?=-----|$)/dgs },
  // user:password@ in an address. People forget to encode an @ in the password.
  { mark: "@", pattern: /:\/\/[^/?#\s@:]*:([^/?#\s@]+(?:@[^/?#\s@"',;]+)*)(?=@)/dg },
  { mark: "Bearer ", pattern: /\bBearer ([\w.~+/-]{8,}=*)/dg, except: ordinaryWord },
  { mark: "Basic ", pattern: /\bBasic ([\w.~+/-]{8,}=*)/dg, except: ordinaryWord },
  // Vault's tokens.
  { mark: "hv", pattern: /\b(hv[sbr]\.[\w-]{20,})/dg },
  // A signed JSON web token: header, claims, signature. The search starts at the first dot and looks back, because
  // starting at each "eyJ" would read a long text of "eyJ-" again and again.
  { mark: ".eyJ", pattern: /\.(?<=\b(eyJ[\w-]{10,})\.)eyJ[\w-]{10,}\.[\w-]{10,}/dg },
];

const shapes: readonly Shape[] = [
  ...indexedShapes,
  { mark: "KEY BLOCK-----", pattern: /-----BEGIN PGP PRIVATE KEY BLOCK-----(.*?)(?=-----|$)/dgs },
  // The hashes of passwords, as htpasswd, /etc/shadow and LDAP store them.
  { mark: "$", pattern: /(\$(?:apr1|2[abxy]|[156y]|scrypt|pbkdf2[\w-]{0,10})\$[\w./$+]{12,})/dg },
  { mark: "$argon2", pattern: /(\$argon2(?:id|i|d)\$[\w/$+=,]{12,})/dg },
  { mark: "SHA", pattern: /\{S?SHA\d{0,3}\}([\w/+]{12,}=*)/dg },
  // An address whose password has a / or a #, and one with a token in place of the user.
  { mark: "@", pattern: /:\/\/[^/?#\s@:]*:(?!\d{1,5}[/?#])([^\s@"',;]{1,200})(?=@)/dg },
  { mark: "@", pattern: /:\/\/([\w-]{16,})(?=@)/dg },
  // The addresses of Go's MySQL driver and of Oracle's JDBC driver.
  { mark: "@tcp(", pattern: /(?=@tcp\()(?<=\w:([^\s:"']{1,200}))/dg },
  { mark: "jdbc:oracle:", pattern: /jdbc:oracle:\w{1,10}:\w{1,200}\/([^\s@]{1,200})(?=@)/dg },
  // The tokens of GitHub, GitLab, Slack and Stripe.
  { mark: "", pattern: /\b((?:gh[pousr]_|github_pat_|glpat-|xox[abpr]-|[sr]k_live_)[\w-]{6,})/dg },
  { mark: "hooks.slack.com", pattern: /hooks\.slack\.com\/services\/([\w/]{8,})/dg },
];

/** Whether a field's text contains a format of secrets that an index redacts. */
export function hasSecretPattern(text: string): boolean {
  if (text.length < 12) return false;
  for (const { mark, pattern } of indexedShapes) {
    if (text.includes(mark) && text.search(pattern) >= 0) return true;
  }
  return false;
}

/** The parts of a text that have a known format of secrets. They can overlap. */
export function findSecretsByPattern(text: string): TextSpan[] {
  const spans: TextSpan[] = [];
  for (const { mark, pattern, except } of shapes) {
    if (!text.includes(mark)) continue;
    for (const match of text.matchAll(pattern)) {
      const span: TextSpan = [match.indices?.[1]?.[0] ?? match.index, match.index + match[0].length];
      const secret = text.slice(...span);
      if (!isReference(secret) && !except?.test(secret)) spans.push(span);
    }
  }
  return spans;
}

/**
 * Whether a JSON web key set, as JSON or base64, contains more than public keys: a private part ("d") or a shared key
 * ("k"). An unreadable key set counts as private.
 */
export function mayHoldPrivateKeys(keySet: string): boolean {
  try {
    const text = keySet.trimStart().startsWith("{") ? keySet : atob(keySet);
    const parsed: unknown = JSON.parse(text);
    if (typeof parsed !== "object" || parsed === null || !("keys" in parsed)) return true;
    if (!Array.isArray(parsed.keys)) return true;
    return parsed.keys.some(
      (key: unknown) => typeof key !== "object" || key === null || "d" in key || "k" in key,
    );
  } catch {
    return true;
  }
}
