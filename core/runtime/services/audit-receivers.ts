import { createSecretFileReader, type Env } from "#core/kernel/env.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import type { TargetPolicy } from "#core/kernel/network/target-policy.ts";
import { sendHttp } from "#core/monitoring/channels/index.ts";
import type { AuditReceiver } from "#core/platform/audit/index.ts";

/** The receivers of audit entries that the settings name. */
export function createAuditReceivers(env: Env, targets: TargetPolicy): AuditReceiver[] {
  const receivers: AuditReceiver[] = [];
  if (env.SNAPKEEP_AUDIT_STDOUT === true) receivers.push({ name: "standard output", send: print });
  if (env.SNAPKEEP_AUDIT_URL !== undefined)
    receivers.push(createWebhookReceiver(env, env.SNAPKEEP_AUDIT_URL, targets));
  return receivers;
}

function createWebhookReceiver(env: Env, firstUrl: string, targets: TargetPolicy): AuditReceiver {
  const readUrl = createSecretFileReader(env, "SNAPKEEP_AUDIT_URL");
  const readAuthorization = createSecretFileReader(env, "SNAPKEEP_AUDIT_AUTHORIZATION");
  // The rest of the URL can be a secret, and replacing that must not send the whole log again.
  const name = new URL(firstUrl).host;
  async function send(body: string): Promise<void> {
    const url = readUrl() ?? firstUrl;
    // Another receiver has to get the log from its beginning.
    if (new URL(url).host !== name)
      throw createConflictError("SNAPKEEP_AUDIT_URL_FILE now names another host. Restart Snapkeep.");
    const authorization = readAuthorization();
    const headers = {
      "content-type": "application/x-ndjson",
      ...(authorization === undefined ? {} : { authorization }),
    };
    const secrets = [authorization, authorization?.split(" ").at(-1)];
    await sendHttp(url, { headers, body, secrets, caFile: env.SNAPKEEP_AUDIT_CA_FILE }, targets);
  }
  return { name, send };
}

const print = (lines: string): Promise<void> =>
  new Promise((resolve, reject) => {
    process.stdout.write(lines, (error) => (error ? reject(error) : resolve()));
  });
