import pino, { type Logger as PinoLogger } from "pino";

export type Logger = Pick<PinoLogger, "debug" | "info" | "warn" | "error"> & {
  child(bindings: Record<string, unknown>): Logger;
};

// The log redacts values with these names, at each depth that we log.
const secretNames = [
  "token",
  "password",
  "newPassword",
  "currentPassword",
  "recoveryCode",
  "recoveryCodes",
  "secret",
  "clientSecret",
  "accessToken",
  "idToken",
  "refreshToken",
  "setupToken",
  "clientKeyPem",
  "authorization",
  "cookie",
  "set-cookie",
  "setCookies",
  "x-consul-token",
  "X-Consul-Token",
];

/** Writes JSON lines to standard output. Secrets are redacted by name, so never log one inside a text. */
export function createLogger(level: string, destination?: pino.DestinationStream): Logger {
  const paths = secretNames.flatMap((name) => [`["${name}"]`, `*["${name}"]`, `*.*["${name}"]`]);
  const options: pino.LoggerOptions = {
    level,
    base: undefined,
    timestamp: pino.stdTimeFunctions.isoTime,
    formatters: { level: (label) => ({ level: label }) },
    redact: { paths, censor: "[redacted]" },
  };
  return destination === undefined ? pino(options) : pino(options, destination);
}

/**
 * The destination for a log that shares standard output with audit entries. Two streams would cut each other's lines
 * when a pipe is full. If the reader is gone, writes fail, but the server keeps running.
 */
export const getSharedStdout = (): pino.DestinationStream => process.stdout.on("error", () => undefined);
