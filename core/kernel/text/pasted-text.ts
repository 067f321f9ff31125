/**
 * Removes quotes around a value. Env files of Docker and systemd keep them, unlike a shell, and so does
 * pasted text.
 */
export function stripQuotes(text: string): string {
  const trimmed = text.trim();
  const inside = /^(["'`])(.*)\1$/s.exec(trimmed)?.[2];
  return inside === undefined ? trimmed : inside.trim();
}

/** An address as stored and shown: without quotes, and with a lower-case scheme. */
export function tidyAddress(text: string): string {
  return stripQuotes(text).replace(/^[a-z][a-z0-9+.-]*:\/\//i, (scheme) => scheme.toLowerCase());
}

/** Also finds a `token=` whose `?` was escaped or lost on the way. */
export const hasTokenParameter = (address: string): boolean => /(?:[?&#]|%3F|%26)token=/i.test(address);

/** Repairs PEM that was copied with the indentation of a YAML file, or has lost its line breaks. Valid PEM stays as it is. */
export function repairPastedPem(text: string): string {
  return text.replace(
    /(-----BEGIN [A-Z ]+-----)([A-Za-z0-9+/=\s]+)(-----END [A-Z ]+-----)/g,
    (block, begin: string, body: string, end: string) =>
      body.endsWith("\n") ? block : `\n${begin}\n${body.trim().replace(/\s+/g, "\n")}\n${end}\n`,
  );
}
