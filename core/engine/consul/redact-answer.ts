import { type Secrets, withoutSecrets } from "#core/kernel/foreign-text.ts";
import { refusalPatterns } from "./consul-refusals.ts";
import { forwarded, textPatterns, withoutForwarding } from "./consul-texts.ts";
import { envoyText } from "./gateway-answers.ts";

/** What surrounds the errors of a transaction. Callers parse it after the redaction. */
const transactionJson = /"\w+":\s*(?:\d+|null|true|false)?/g;

const patterns = [...textPatterns, ...refusalPatterns, envoyText].map(
  ({ source, ignoreCase }) => new RegExp(source, ignoreCase ? "gi" : "g"),
);

/**
 * Removes secrets from a response, and leaves the words whole by which Snapkeep recognizes an error. So `hasConsulErrorText`
 * and `toConsulResponseError` find the same in the result as in what Consul has sent.
 */
export function redactAnswer(text: string, secrets: Secrets): string {
  const original = withoutForwarding(text);
  const phrases = [
    ...(text.match(forwarded) ?? []),
    ...((text.includes('"OpIndex":') && text.match(transactionJson)) || []),
    ...patterns.flatMap((pattern) => original.match(pattern) ?? []),
  ];
  return withoutSecrets(text, secrets, [...new Set(phrases)]);
}
