// Lists and limits, without zod: the browser imports these.

/** The prefix of all tokens, so that secret scanners and our own logs recognize them. */
export const tokenPrefix = "skt_";
/** `skt_` and this many characters are stored unencrypted, to tell tokens apart. */
export const shownChars = 10;
export const lifeDaysMax = 3_650;
