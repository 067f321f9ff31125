/**
 * Replaces the character 0 in entries of the audit log that come from SQLite. PostgreSQL can't store that character, but the hash of an
 * entry covers it. So the audit log reads this noncharacter as the character 0, and never writes it itself.
 */
export const hashedNull = "\uffff";
