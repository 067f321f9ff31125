/** Stores an entry as the most recently used one, and drops the least recently used entries beyond `sizeMax`. */
export function setRecentlyUsed<Key, Value>(
  cache: Map<Key, Value>,
  key: Key,
  value: Value,
  sizeMax: number,
): void {
  // A map keeps the order of insertion, so inserting an entry again moves it to the end.
  cache.delete(key);
  cache.set(key, value);
  for (const oldestKey of cache.keys()) {
    if (cache.size <= sizeMax) return;
    cache.delete(oldestKey);
  }
}
