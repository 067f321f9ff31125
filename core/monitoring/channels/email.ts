import { createTransport } from "nodemailer";
import { readCaFile } from "#core/kernel/ca-file.ts";
import { cleanText } from "#core/kernel/clean-text.ts";
import { minuteMs } from "#core/kernel/durations.ts";
import { AppError } from "#core/kernel/errors.ts";
import { foreignFailure, withoutSecrets } from "#core/kernel/foreign-text.ts";
import { connectionFault, faultWords, isNeverConnected } from "#core/kernel/network-faults.ts";
import { sentence } from "#core/kernel/sentence.ts";
import { literalAddress, type TargetPolicy } from "#core/kernel/target-policy.ts";
import { noteOtherCa, secureContextOf } from "#core/kernel/trust.ts";
import { mailboxesIn } from "./mailboxes.ts";
import { headline, lines, linkLines, type Message, type Try } from "./message.ts";

/**
 * RFC 5321, 4.5.3.2: five minutes for the greeting, ten for the response to a message. With shorter timeouts, Snapkeep
 * would send a mail again that the server was about to accept.
 */
const patience = {
  greetingTimeout: 5 * minuteMs,
  connectionTimeout: 7 * minuteMs,
  socketTimeout: 10 * minuteMs,
};
/**
 * Enough for about a hundred alerts. Further alerts are only counted, so that no server rejects the mail for its size.
 */
const textBytesMax = 100_000;

export type EmailConfig = {
  host: string;
  port: number;
  /** tls: from the first byte; starttls: required; none: no encryption, for a relay on the Snapkeep host. */
  encryption: "tls" | "starttls" | "none";
  username?: string | undefined;
  password?: string | undefined;
  from: string;
  to: string;
  caFile?: string | undefined;
};

/**
 * Sends a plain-text mail over SMTP. Each attempt has the same Message-ID, so that mail servers and programs recognize
 * duplicates.
 * @returns the recipients that the server refused while it accepted others, or null.
 */
export async function email(
  config: EmailConfig,
  message: Message,
  targets: TargetPolicy,
  { signal }: Pick<Try, "signal">,
): Promise<string | null> {
  const { host, port, encryption, username, password, from, to } = config;
  const ca = readCaFile(config.caFile);
  const transport = createTransport({
    host: await addressOf(host, targets),
    port,
    secure: encryption === "tls",
    requireTLS: encryption === "starttls",
    ignoreTLS: encryption === "none",
    tls: {
      ...(literalAddress(host) === null ? { servername: host } : {}),
      ...(encryption === "none" ? {} : { secureContext: secureContextOf({ ca }) }),
    },
    ...(username ? { auth: { user: username, pass: password ?? "" } } : {}),
    ...patience,
    disableFileAccess: true,
    disableUrlAccess: true,
  });
  try {
    const text = [headline(message), ...lines(message, textBytesMax), "", ...linkLines(message)].join("\n");
    const messageId = `<${message.id}@${domainOf(from)}>`;
    const sent = await transport.sendMail({
      from: mailboxesIn(from)[0] ?? from,
      to: mailboxesIn(to),
      subject: headline(message),
      text,
      messageId,
      ...(signal === undefined ? {} : { signal }),
    });
    return refusedIn(sent, config);
  } catch (cause) {
    throw failed(config, cause, ca);
  } finally {
    transport.close();
  }
}

const domainOf = (address: string): string => /@([\w.-]+)[^@]*$/.exec(address)?.[1] ?? "snapkeep.invalid";

type SmtpFault = Error & { code?: string; originalCode?: string; responseCode?: number };

/** The types of nodemailer leave the reasons out. */
function refusedIn(
  sent: { rejected: readonly unknown[]; rejectedErrors?: SmtpFault[] },
  { host, password }: EmailConfig,
): string | null {
  if (sent.rejected.length === 0) return null;
  const said = sent.rejectedErrors?.map(({ message }) => message).join("; ") ?? "";
  const why = cleanText(withoutSecrets(said, [password]));
  return `${host} refused ${sent.rejected.map(String).join(", ")}. ${sentence(why)}`.trim();
}

function failed({ host, password }: EmailConfig, cause: unknown, ca: string | undefined): AppError {
  const { originalCode, code, message, responseCode } = cause as SmtpFault;
  // The library puts a code of its own over that of the network.
  const fault = { ...(cause as SmtpFault), message, code: originalCode ?? code };
  noteOtherCa(fault, ca);
  const why = responseCode === undefined ? connectionFault(fault) : null;
  const isOver = responseCode !== undefined || isNeverConnected(fault) || settled.has(code ?? "");
  const userMessage = `${host} did not accept the email${why === null ? "" : `: ${why}`}.`;
  return foreignFailure(
    { code: isOver ? "conflict" : "outcome_unknown", userMessage },
    { said: why === null ? message : "", secrets: [password], cause },
  );
}

/** Errors before the mail itself is sent: names, TLS, sign-in, recipients. */
const settled: ReadonlySet<string> = new Set(["EDNS", "ETLS", "EAUTH", "EENVELOPE"]);

/** Returns the checked address, so that the connection can't go to another one. */
async function addressOf(host: string, targets: TargetPolicy): Promise<string> {
  const literal = literalAddress(host);
  const refusal = literal === null ? null : targets.refusal(literal);
  if (refusal !== null)
    throw new AppError({
      code: "conflict",
      userMessage: `Connections to ${host} are not allowed: ${refusal}.`,
    });
  if (literal !== null) return literal;
  return new Promise((resolve, reject) => {
    targets.lookup(host, { all: false }, (error, address) => {
      if (error === null && typeof address === "string") return resolve(address);
      const isRefused = error?.code === "ETARGETREFUSED";
      const why = isRefused
        ? error.message
        : error === null
          ? "the hostname has no IP address"
          : faultWords(error);
      reject(new AppError({ code: "conflict", userMessage: `Can't connect to ${host}: ${sentence(why)}` }));
    });
  });
}
