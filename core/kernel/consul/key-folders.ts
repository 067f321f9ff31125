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
