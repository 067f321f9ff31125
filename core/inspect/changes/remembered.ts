/** Calls a function once for each argument. */
export function memoize<Key, Value extends NonNullable<unknown> | null>(
  find: (key: Key) => Value,
): (key: Key) => Value {
  const cache = new Map<Key, Value>();
  return (key) => {
    const earlier = cache.get(key);
    if (earlier !== undefined) return earlier;
    const value = find(key);
    cache.set(key, value);
    return value;
  };
}
