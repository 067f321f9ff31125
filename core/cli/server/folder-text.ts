import { findFolderNameFault } from "#core/kernel/consul/key-folders.ts";
import { formatCount } from "#core/kernel/text/format-text.ts";
import { requirePositionals } from "../arguments.ts";
import { UsageError } from "../exit.ts";
import { escapeForTerminal } from "../terminal/escape.ts";

/** Without --all, a list of keys ends after this many. */
export const printedKeysMax = 100;

/** @throws UsageError */
export function requireFolderArgument(positionals: readonly string[]): string {
  const [folder = ""] = requirePositionals(positionals, 1, 1, "one folder, such as config/orders/");
  const fault = findFolderNameFault(folder);
  if (fault !== null) throw new UsageError(escapeForTerminal(fault));
  return folder;
}

/** Always with the cluster, because a folder's token doesn't know whether there are others. */
export const formatFolderDatacenter = (dc: { clusterName: string; datacenter: string }): string =>
  `${dc.clusterName}/${dc.datacenter}`;

/** A key's name within its folder. The key that is named like the folder keeps its whole name. */
export const formatKeyInFolder = (name: string, folder: string): string =>
  escapeForTerminal((name.startsWith(folder) && name.slice(folder.length)) || name);

export const describeUnprintedKeys = (count: number): string =>
  `and ${formatCount(count)} more, which --all lists`;
