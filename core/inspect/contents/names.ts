// Lists and limits, without zod: the browser imports these.

/** The maximum size of a value on a page. By default, Consul itself rejects values over 512 KB. */
export const shownValueBytesMax = 1024 * 1024;
/** Stands in place of a secret inside a value, whatever its length. */
export const maskText = "••••••••";
/** The longest name of a folder that can be downloaded. */
export const folderCharsMax = 2_000;
export const revealReasonCharsMin = 3;
export const revealReasonCharsMax = 300;
/** How long a page shows a revealed value, in seconds. */
export const revealSeconds = 60;

type Namespace = { partition?: string | undefined; namespace?: string | undefined };

/** The location of a key in Consul Enterprise: `partition default, namespace team-a`. */
export const formatNamespace = ({ partition, namespace }: Namespace): string =>
  `partition ${partition || "default"}, namespace ${namespace || "default"}`;

/** Whether the key is outside of the default partition and namespace. */
export const isOutsideDefaultNamespace = ({ partition, namespace }: Namespace): boolean =>
  [partition, namespace].some((name) => name !== undefined && name !== "" && name !== "default");

/** Whether several partitions or namespaces have the key, so that its ID contains one of them. */
export const isNamespacedKeyId = (keyId: string): boolean => keyId.includes(".");
