/** `shop/` for `shop/cart/ttl`. Empty if the key has no folder. */
export const getTopFolder = (key: string): string => key.slice(0, key.indexOf("/") + 1);
