// Lists and limits, without zod: the browser imports these.

/** The prefix of all tokens, so that secret scanners and our own logs recognize them. */
export const tokenPrefix = "skt_";
/** Commands recognize a folder's token by this, because it can't ask the server what it is. */
export const folderTokenPrefix = `${tokenPrefix}folder_`;
/** The prefix and this many further characters are stored unencrypted, to tell tokens apart. */
export const shownChars = 6;
export const lifeDaysMax = 3_650;
export const lifeDaysDefault = 90;
export const expiryWarningDays = 14;
export const tokenAuditFields = ["name", "prefix", "grants", "expiresAt", "revokedAt"];
