/** Remembers each result for as long as the returned function lives, so create it for one request. */
export function memoizeByKey<Input extends unknown[], Result>(
  keyOf: (...input: Input) => string,
  calculate: (...input: Input) => Result,
): (...input: Input) => Result {
  const results = new Map<string, { result: Result }>();
  return (...input) => {
    const key = keyOf(...input);
    const entry = results.get(key) ?? { result: calculate(...input) };
    results.set(key, entry);
    return entry.result;
  };
}
