/** `shop/` for `shop/cart/ttl`. Empty if the key has no folder. */
export const getTopFolder = (key: string): string => key.slice(0, key.indexOf("/") + 1);

/** `shop/cart/` for `shop/cart/ttl`, and for `shop/cart/` itself. Empty if the key has no folder. */
export const getDeepestFolder = (key: string): string => key.slice(0, key.lastIndexOf("/") + 1);

/** The innermost folder that contains both a folder and a name. */
export function findCommonFolder(folder: string, name: string): string {
  if (name.startsWith(folder)) return folder;
  let length = 0;
  while (folder[length] === name[length]) length += 1;
  return getDeepestFolder(folder.slice(0, length));
}

/**
 * Checks the name of a folder that is reverted or given to a token. It is never corrected silently, because Consul
 * treats `a//b/` and `/a/b/` as other folders than `a/b/`.
 * @returns what is wrong, with the name that was probably meant. null: it is valid.
 */
export function findFolderNameFault(name: string): string | null {
  const segments: string[] = [];
  // `orders/*` means the keys in `orders/`, and not a folder with a star as its name.
  for (const segment of name.replace(/(?<!\*)\*+$/, "").split("/"))
    if (segment === "..") segments.pop();
    else if (segment !== "" && segment !== ".") segments.push(segment);
  if (segments.join("").trim() === "") return "Enter a folder below the root, such as config/orders/.";
  if (/[\p{Cs}\ufffd]/u.test(name)) return "The name of a folder must be valid UTF-8.";
  if (name === `${segments.join("/")}/`) return null;
  const rule = name.startsWith("/")
    ? "doesn't start with a slash"
    : name.endsWith("/")
      ? "has no //, . or .. in it"
      : name.endsWith("*")
        ? "has no wildcard"
        : "ends with a slash";
  return `The name of a folder ${rule}. Did you mean ${segments.join("/").trim().replace(/\/$/, "")}/?`;
}

/** For a form, which shows the name afterwards. */
export const addFinalSlash = (name: string): string => (/[^/*]$/.test(name) ? `${name}/` : name);

/** Whether a key or a folder is one of these folders, or lies inside one. */
export const isInFolders = (name: string, folders: readonly string[]): boolean =>
  folders.some((folder) => name.startsWith(folder));

/** Whether two lists of folders can have a key in common. */
export const doFoldersOverlap = (folders: readonly string[], otherFolders: readonly string[]): boolean =>
  folders.some((folder) => isInFolders(folder, otherFolders)) ||
  otherFolders.some((folder) => isInFolders(folder, folders));

/** Sorted, and without those that another one contains. */
export const listOutermostFolders = (folders: readonly string[]): string[] =>
  [...new Set(folders)]
    .filter((folder) => !folders.some((other) => other !== folder && folder.startsWith(other)))
    .sort();

/** A folder, and all folders around it except the root. */
export const listEnclosingFolders = (folder: string): string[] =>
  [...folder.matchAll(/\//g)].map(({ index }) => folder.slice(0, index + 1));

/** For a revert, a channel and a team. */
export const foldersMax = 50;
