/**
 * The UUIDs that Consul's state store accepts: 36 characters, whole bytes in hex, up to four hyphens anywhere. A
 * stricter check would reject snapshots that Consul can load.
 */
export function isStoredUuid(text: string): boolean {
  if (text.length !== 36) {
    return false;
  }
  const digits = text.replaceAll("-", "");
  return digits.length >= 32 && digits.length % 2 === 0 && /^[0-9a-f]+$/i.test(digits);
}
