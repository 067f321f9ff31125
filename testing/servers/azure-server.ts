import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { connect } from "node:net";
import path from "node:path";
import {
  ContainerClient,
  ContainerSASPermissions,
  generateBlobSASQueryParameters,
  StorageSharedKeyCredential,
} from "@azure/storage-blob";
import { noteSecret } from "../evidence.ts";
import { reservePorts } from "../free-ports.ts";
import { makeTempFolder, registerChild, removeTempFolder } from "../leftovers.ts";
import { nodeFlags } from "../node-flags.ts";
import { pathOfProgram } from "../programs/find-program.ts";
import { waitFor } from "../wait-for.ts";
import type { Issued } from "./certificates.ts";

export type AzureServer = {
  /** Includes the account in the path. */
  endpoint: string;
  accountKey: string;
  createContainer(name: string): Promise<void>;
  /** The names of all blobs there. */
  blobs(container: string): Promise<string[]>;
  /** A signature for a container. */
  sas(container: string, options: { rights: string; endsAt: Date }): string;
  stop(): void;
};

const account = "snapkeeptest";

/**
 * An Azurite, which verifies signatures like Azure. It has no blob versions and no locks.
 * @param tls makes it use HTTPS and accept tokens. It checks their audience and lifetime, but no signature or role.
 */
export async function startAzureServer(tls?: Issued): Promise<AzureServer> {
  const program = await pathOfProgram("azurite");
  const folder = makeTempFolder("snapkeep-azure-");
  const block = await reservePorts(1);
  const origin = `${tls === undefined ? "http" : "https"}://127.0.0.1:${block.ports[0]}`;
  const accountKey = noteSecret(randomBytes(64).toString("base64"));
  const listen = ["--blobHost", "127.0.0.1", "--blobPort", String(block.ports[0])];
  if (tls !== undefined) {
    writeFileSync(path.join(folder, "cert.pem"), tls.certPem);
    writeFileSync(path.join(folder, "key.pem"), tls.keyPem);
    listen.push("--oauth", "basic", "--cert", "cert.pem", "--key", "key.pem");
  }
  // Without this flag, it rejects the protocol version of our library, which is newer.
  const child = spawn(
    process.execPath,
    [...nodeFlags, program, ...listen, "--silent", "--skipApiVersionCheck", "--location", folder],
    {
      cwd: folder,
      env: { NODE_ENV: "test", PATH: process.env.PATH, AZURITE_ACCOUNTS: `${account}:${accountKey}` },
      stdio: "ignore",
    },
  );
  registerChild(child);
  await waitFor("Azurite to answer", async () => {
    const socket = connect(Number(block.ports[0]), "127.0.0.1");
    await once(socket, "connect");
    socket.destroy();
    return true;
  });
  const endpoint = `${origin}/${account}`;
  const credential = new StorageSharedKeyCredential(account, accountKey);
  const clientOf = (container: string) => new ContainerClient(`${endpoint}/${container}`, credential);
  return {
    endpoint,
    accountKey,
    createContainer: async (name) => void (await clientOf(name).create()),
    async blobs(container) {
      const names: string[] = [];
      for await (const { name } of clientOf(container).listBlobsFlat()) names.push(name);
      return names;
    },
    sas: (containerName, { rights, endsAt }) =>
      noteSecret(
        generateBlobSASQueryParameters(
          { containerName, permissions: ContainerSASPermissions.parse(rights), expiresOn: endsAt },
          credential,
        ).toString(),
      ),
    stop() {
      child.kill("SIGKILL");
      block.release();
      removeTempFolder(folder);
    },
  };
}
