const toHeader = (pair: Buffer): string => `Basic ${pair.toString("base64")}`;

/** @param pair `user:password`; without a colon, a user without a password, as in CONSUL_HTTP_AUTH. */
export const toBasicAuthHeader = (pair: string): string =>
  toHeader(Buffer.from(pair.includes(":") ? pair : `${pair}:`));

/** The header for the user and password in a URL, or null if it has neither. As for curl, each `%XX` is one byte. */
export function extractBasicAuthHeader({ username, password }: URL): string | null {
  if (username === "" && password === "") return null;
  const toByte = (_: string, hex: string) => String.fromCharCode(Number.parseInt(hex, 16));
  return toHeader(Buffer.from(`${username}:${password}`.replace(/%([0-9a-f]{2})/gi, toByte), "latin1"));
}
