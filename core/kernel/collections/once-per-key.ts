/** Remembers each result for as long as the returned function lives, so create it for one request. */
export function memoizeByKey<Input extends unknown[], Result>(
  keyOf: (...input: Input) => unknown,
  calculate: (...input: Input) => Result,
): (...input: Input) => Result {
  const results = new Map<unknown, Result>();
  return (...input) => results.getOrInsertComputed(keyOf(...input), () => calculate(...input));
}

/** The same for a function whose only argument is the key. */
export function memoize<Key, Result>(calculate: (key: Key) => Result): (key: Key) => Result {
  return memoizeByKey(
    (key: Key) => key,
    (key) => calculate(key),
  );
}
