// Browser-safe.

/**
 * The words of a name in lower case: "stripeAPI_key2" is stripe, api, key. Digits end a word. Joined letters ("monkey")
 * stay one word, so that "keyboard" and "tokenizer" don't match.
 */
export function splitIntoLowercaseParts(name: string): readonly string[] {
  return name
    .replace(/([a-z])([A-Z])/g, "$1 $2")
    .replace(/([A-Z])([A-Z][a-z])/g, "$1 $2")
    .toLowerCase()
    .split(/[^\p{L}]+/u)
    .filter((word) => word !== "");
}
