import type { Client } from "pg";
import { createPostgresqlError, noChannelBindingCode } from "./faults.ts";

/**
 * Connects like libpq with `channel_binding=require`. The driver only prefers it: it would still send the password to a
 * server that asks for it in another way, and trust one that asks for none.
 */
export async function connectWithChannelBinding(client: Client): Promise<void> {
  const { connection } = client;
  let isBound = false;
  // These listeners run before the driver's, which writes nothing to a destroyed stream.
  const refuseServer = (): void =>
    void connection.stream.destroy(createPostgresqlError(noChannelBindingCode));
  connection.on("authenticationCleartextPassword", refuseServer);
  connection.on("authenticationMD5Password", refuseServer);
  connection.on("authenticationSASL", ({ mechanisms }: { mechanisms: string[] }) => {
    if (!mechanisms.includes("SCRAM-SHA-256-PLUS")) refuseServer();
  });
  // The driver fails if the server's proof in this message is wrong.
  connection.on("authenticationSASLFinal", () => {
    isBound = true;
  });
  await client.connect();
  if (!isBound) throw createPostgresqlError(noChannelBindingCode);
}
