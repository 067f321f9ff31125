// Lists and limits, without zod: the browser imports these.

/** The maximum size of a value on a page. By default, Consul itself rejects values over 512 KB. */
export const shownValueBytesMax = 1024 * 1024;
/** Stands in place of a secret inside a value, whatever its length. */
export const maskText = "••••••••";
/** The longest name of a folder that can be downloaded. */
export const folderCharsMax = 2_000;
export const revealReasonCharsMax = 300;
/** How long a page shows a revealed value, in seconds. */
export const revealSeconds = 60;

type Namespace = { partition?: string; namespace?: string };

/** The location of a key in Consul Enterprise: `partition default, namespace team-a`. */
export const formatNamespace = ({ partition, namespace }: Namespace): string =>
  `partition ${partition || "default"}, namespace ${namespace || "default"}`;

/** Whether the key is outside of the default partition and namespace. */
export const isOutsideDefaultNamespace = ({ partition, namespace }: Namespace): boolean =>
  [partition, namespace].some((name) => name !== undefined && name !== "" && name !== "default");

/** Whether several partitions or namespaces have the key, so that its ID contains one of them. */
export const isNamespacedKeyId = (keyId: string): boolean => keyId.includes(".");

/**
 * The prefix that a search looks for; null for a pattern that finds something else than a prefix. If no key starts with
 * a prefix, the search looks for it inside the names.
 */
export function parsePrefixPattern(pattern: string): string | null {
  const prefix = pattern.replace(/\*+$/, "");
  return /[*?]/.test(prefix) ? null : prefix;
}

/** The pattern that finds a text anywhere in a name. A trailing backslash must not escape the `*` after it. */
export const toSubstringPattern = (text: string): string =>
  `*${text.replace(/\\.?/gs, (sequence) => (sequence.length === 1 ? "\\\\" : sequence))}*`;
