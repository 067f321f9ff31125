import { redactSentSecrets, type SecretsToRedact } from "#core/kernel/text/foreign-text.ts";
import { refusalPatterns } from "../errors/consul-refusals.ts";
import { consulErrorPatterns, forwardingPrefix, stripForwardingPrefix } from "../errors/consul-texts.ts";
import { envoyText } from "../errors/gateway-responses.ts";

/** What surrounds the errors of a transaction. Callers parse it after the redaction. */
const transactionJson = /"\w+":\s*(?:\d+|null|true|false)?/g;

const patterns = [...consulErrorPatterns, ...refusalPatterns, envoyText].map(
  ({ source, ignoreCase }) => new RegExp(source, ignoreCase ? "gi" : "g"),
);

/**
 * Removes secrets from a response, and leaves the words whole by which Snapkeep recognizes an error. So `hasConsulErrorText`
 * and `toConsulResponseError` find the same in the result as in what Consul has sent.
 */
export function redactConsulResponse(text: string, secrets: SecretsToRedact): string {
  const original = stripForwardingPrefix(text);
  const phrases = [
    ...(text.match(forwardingPrefix) ?? []),
    ...((text.includes('"OpIndex":') && text.match(transactionJson)) || []),
    ...patterns.flatMap((pattern) => original.match(pattern) ?? []),
  ];
  return redactSentSecrets(text, secrets, [...new Set(phrases)]);
}
