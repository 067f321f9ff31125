import { once } from "node:events";
import net, { type Socket } from "node:net";
import { createConflictError } from "#core/kernel/errors.ts";
import { describeNetworkFault, findInnermostFault } from "#core/kernel/network/network-faults.ts";
import { parseIpLiteral, type TargetPolicy } from "#core/kernel/network/target-policy.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";

/** For each address of a name but the last. Node's quarter of a second would give up on a distant server. */
const attemptMs = 3_000;

/** Says why a host can't be a mail server, or null. It doesn't quote the host, because a URL can contain a password. */
export function describeSmtpHostFault(host: string): string | null {
  if (host.includes("://"))
    return "The SMTP server can't be a URL. Enter only its name or IP address, such as smtp.example.com.";
  if (host.includes(":") && parseIpLiteral(host) === null)
    return "The SMTP server can't include a port. Enter only its name or IP address, and set the port separately.";
  return null;
}

/**
 * Connects to the first address of a mail server that accepts. Nodemailer would resolve the name itself, without the
 * rules for addresses.
 * @throws AppError `conflict`
 */
export async function openSmtpSocket(
  { host, port }: { host: string; port: number },
  targets: TargetPolicy,
  signal: AbortSignal | undefined,
): Promise<Socket> {
  const hostFault = describeSmtpHostFault(host);
  if (hostFault !== null) throw createConflictError(hostFault);
  // Node doesn't look up an IP address.
  const literal = parseIpLiteral(host);
  const refusal = literal === null ? null : targets.findRefusalReason(literal);
  if (refusal !== null) throw createConflictError(`Connections to ${host} are not allowed: ${refusal}.`);
  const socket = net.connect({
    host: literal ?? host,
    port,
    lookup: targets.lookup,
    autoSelectFamily: true,
    autoSelectFamilyAttemptTimeout: attemptMs,
  });
  try {
    await once(socket, "connect", { signal });
    return socket;
  } catch (error) {
    socket.destroy();
    const { code, message } = findInnermostFault(error);
    const why = code === "ETARGETREFUSED" ? String(message) : describeNetworkFault(error);
    throw createConflictError(`Can't connect to ${host}: ${ensureFullStop(why)}`);
  }
}
