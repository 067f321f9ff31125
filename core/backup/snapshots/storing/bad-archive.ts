import { describeFindingAdvice, type VerifyReport } from "#core/engine/archive/index.ts";
import { AppError } from "#core/kernel/errors.ts";

/** Turns a failed verification into an error with the words of its first finding. */
export function createBadArchiveError(report: VerifyReport, from: "consul" | "upload"): AppError {
  const first = report.findings[0];
  const text = first?.text ?? "The archive failed verification.";
  if (from === "upload") {
    const advice = first && describeFindingAdvice(first.code);
    const userMessage = advice ? `${text.replace(/\.$/, "")}. ${advice}` : text;
    return new AppError("archive_invalid", userMessage);
  }
  const appended = first?.code === "APPENDED_TEXT";
  return new AppError(
    "consul_broken_stream",
    appended ? text : `Consul sent an incomplete or damaged archive: ${text}`,
    { retryable: true },
  );
}
