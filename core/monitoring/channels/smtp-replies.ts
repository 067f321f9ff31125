const ignore = (): void => undefined;
const startOfData = 354;
const wrongPassword = 535;

/**
 * Records the codes of a mail server's replies. Nodemailer's error only has the last one, and none if the server has
 * refused the greeting and then closed the connection.
 */
export function recordSmtpReplies() {
  const codes: number[] = [];
  const debug = (entry: { tnx?: string }, line: string): void => {
    if (entry.tnx === "server") codes.push(Number.parseInt(line, 10));
  };
  const logger = {
    debug,
    level: ignore,
    trace: ignore,
    info: ignore,
    warn: ignore,
    error: ignore,
    fatal: ignore,
  };
  return {
    transportOptions: { transactionLog: true, logger },
    /**
     * Postfix only refuses a greeting once it knows the recipients, and an unknown name with 450. So any refusal between
     * the server's first reply and the mail's data can mean it. A refused sign-in never counts, because a second attempt
     * could lock the account.
     */
    mayRefuseGreeting: (fault: { code?: string }): boolean =>
      codes.slice(1).some((code) => code >= 400) &&
      !codes.includes(startOfData) &&
      !codes.includes(wrongPassword) &&
      fault.code !== "EAUTH",
  };
}
