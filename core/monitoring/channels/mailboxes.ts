import parseAddresses, { type MailboxAddress } from "nodemailer/lib/addressparser";

/**
 * The mailboxes in the sender or the recipients of a channel, as a user has typed them. Nodemailer refuses an address
 * with quotes around it or a remark after it, but a channel that was saved like that must still get its alerts. An
 * entry without any address stays as text, so that Nodemailer reports it.
 */
export function parseMailboxes(field: string): (MailboxAddress | string)[] {
  return parseAddresses(field, { flatten: true }).flatMap<MailboxAddress | string>((mailbox) => {
    if (mailbox.address !== "") return [mailbox];
    const addresses = extractAddresses(mailbox.name);
    return addresses.length > 0 ? addresses : [mailbox.name];
  });
}

/** If some are in angle brackets, the others are only part of a name or a remark. */
function extractAddresses(entry: string): string[] {
  const words = entry.match(/<[^<>]*>/g)?.join("") ?? entry;
  return words.split(/[\s<>()",;]/).filter((word) => /^[^@]+@[^@]+$/.test(word));
}
