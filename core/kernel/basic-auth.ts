/** @param pair `user:password`; without a colon, a user without a password, as in CONSUL_HTTP_AUTH. */
export function basicAuth(pair: string): string {
  return `Basic ${Buffer.from(pair.includes(":") ? pair : `${pair}:`).toString("base64")}`;
}
