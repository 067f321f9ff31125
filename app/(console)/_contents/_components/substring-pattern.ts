/** The pattern that finds a text anywhere in a name. A trailing backslash must not escape the `*` after it. */
export const toSubstringPattern = (text: string): string =>
  `*${text.replace(/\\.?/gs, (sequence) => (sequence.length === 1 ? "\\\\" : sequence))}*`;
