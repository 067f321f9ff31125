import { findFolderNameFault } from "#core/kernel/consul/key-folders.ts";
import { formatCount } from "#core/kernel/text/format-text.ts";
import { requirePositionals } from "../arguments.ts";
import { UsageError } from "../exit.ts";
import { escapeForTerminal } from "../terminal/escape.ts";

/** Without --all, a list of keys ends after this many. */
export const printedKeysMax = 100;

/** @throws UsageError */
export function requireFolderArguments(positionals: readonly string[], countMax: number): string[] {
  const count = countMax === 1 ? "one folder" : `1 to ${countMax} folders`;
  const folders = requirePositionals(positionals, 1, countMax, `${count}, such as config/orders/`);
  for (const fault of folders.map(findFolderNameFault))
    if (fault !== null) throw new UsageError(escapeForTerminal(fault));
  return [...folders];
}

/** Always with the cluster, because a folder's token doesn't know whether there are others. */
export const formatFolderDatacenter = (dc: { clusterName: string; datacenter: string }): string =>
  `${dc.clusterName}/${dc.datacenter}`;

/** A key's name within its folder. It keeps its whole name if the rest is empty, or would look like a whole name. */
export function formatKeyInFolder(name: string, folder: string): string {
  const rest = name.startsWith(folder) ? name.slice(folder.length) : "";
  return escapeForTerminal(rest === "" || rest.startsWith(folder) ? name : rest);
}

export const describeUnprintedKeys = (count: number): string =>
  `and ${formatCount(count)} more, which --all lists`;
