/** A text in parts. Every second part matches a word of the search. */
export type MarkedText = readonly string[];

/** A heading of the manual, with the title of its page. A search adds the line that matches best. */
export type ManualSection = { href: string; heading: string; page: string; line?: MarkedText };

/** The search ignores the rest of a longer text. */
export const searchCharsMax = 200;
