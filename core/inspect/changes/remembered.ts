/** Calls a function once for each argument. */
export function remembered<Key, Value extends NonNullable<unknown> | null>(
  find: (key: Key) => Value,
): (key: Key) => Value {
  const known = new Map<Key, Value>();
  return (key) => {
    const earlier = known.get(key);
    if (earlier !== undefined) return earlier;
    const found = find(key);
    known.set(key, found);
    return found;
  };
}
