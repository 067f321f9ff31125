import type { Env } from "#core/kernel/env.ts";
import type { TargetPolicy } from "#core/kernel/target-policy.ts";
import { sendHttp } from "#core/monitoring/channels/index.ts";
import type { Receiver } from "#core/platform/audit/index.ts";

/** The receivers of audit entries that the settings name. */
export function auditReceivers(env: Env, targets: TargetPolicy): Receiver[] {
  const { SNAPKEEP_AUDIT_URL: url, SNAPKEEP_AUDIT_AUTHORIZATION: authorization } = env;
  const receivers: Receiver[] = [];
  if (env.SNAPKEEP_AUDIT_STDOUT === true) receivers.push({ name: "standard output", send: print });
  if (url === undefined) return receivers;
  const headers = {
    "content-type": "application/x-ndjson",
    ...(authorization === undefined ? {} : { authorization }),
  };
  const secrets = [authorization, authorization?.split(" ").at(-1)];
  // The rest of the URL can be a secret, and replacing that must not send the whole log again.
  const name = new URL(url).host;
  return [...receivers, { name, send: (body) => sendHttp(url, { headers, body, secrets }, targets) }];
}

const print = (lines: string): Promise<void> =>
  new Promise((resolve, reject) => {
    process.stdout.write(lines, (error) => (error ? reject(error) : resolve()));
  });
